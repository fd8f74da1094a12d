package dev.hedgerow.cypher.apoc;

import static dev.hedgerow.cypher.apoc.MetaProcedures.MAX_RELS;
import static dev.hedgerow.cypher.apoc.MetaProcedures.SAMPLE;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.apoc.MetaProcedures.Declared;
import dev.hedgerow.cypher.ast.Keywords;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.procedure.PropertyCensus;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code apoc.meta.nodeTypeProperties} and {@code apoc.meta.relTypeProperties}. */
final class TypeProperties {
    private TypeProperties() {}

    static void nodeTypes(Call call) {
        var _ = call.options(0, SAMPLE, MAX_RELS);
        PropertyCensus.ofNodes(call, TypeProperties::storedType)
                .forEach((labels, census) -> {
                    if (!labels.isEmpty()) {
                        observed(
                                call,
                                List.of(PropertyCensus.title(labels), labels),
                                true,
                                labels,
                                census);
                    }
                });
    }

    static void relationshipTypes(Call call) {
        var _ = call.options(0, SAMPLE, MAX_RELS);
        GraphData graph = call.graph();
        PropertyCensus.ofRelationships(
                        call,
                        each ->
                                List.of(
                                        List.of(graph.type(each)),
                                        PropertyCensus.sorted(graph.labels(graph.source(each))),
                                        PropertyCensus.sorted(graph.labels(graph.target(each)))),
                        TypeProperties::storedType)
                .forEach((key, census) ->
                        observed(
                                call,
                                List.of(
                                        PropertyCensus.title(key.getFirst()),
                                        key.get(1),
                                        key.get(2)),
                                false,
                                key.getFirst(),
                                census));
    }

    private static void observed(
            Call call,
            List<Object> first,
            boolean isOfNodes,
            List<String> labels,
            PropertyCensus census) {
        if (census.properties().isEmpty()) {
            call.emit(
                    Stream.concat(
                                    first.stream(),
                                    Stream.of(null, null, false, 0L, census.entities()))
                            .toArray());
        }
        census.properties()
                .forEach((name, property) -> {
                    boolean isRequired =
                            labels.stream()
                                    .anyMatch(label ->
                                            Declared.of(call, isOfNodes, label, name).required());
                    call.emit(
                            Stream.concat(
                                            first.stream(),
                                            Stream.of(
                                                    name,
                                                    property.types(),
                                                    isRequired,
                                                    property.count(),
                                                    census.entities()))
                                    .toArray());
                });
    }

    /** Such as {@code Long}, {@code LocalDateTime} or {@code StringArray}. */
    private static String storedType(@Nullable Object value) {
        return switch (value) {
            case Long _ -> "Long";
            case Double _ -> "Double";
            case List<?> list -> storedType(list.isEmpty() ? "" : list.getFirst()) + "Array";
            case null, default ->
                    Stream.of(ApocTypes.name(value).split("_", -1))
                            .map(word -> word.charAt(0) + Keywords.lower(word.substring(1)))
                            .collect(Collectors.joining());
        };
    }
}
