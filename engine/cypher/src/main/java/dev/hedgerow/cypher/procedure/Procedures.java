package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphVocabulary;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The procedures that queries can call. */
@FunctionalInterface
public interface Procedures {
    /** The procedure with a name, which has to have the right case. */
    Optional<Procedure> find(String name);

    /** The procedures that every graph has. They list names, as tools for Neo4j expect. */
    List<Procedure> BUILT_IN =
            List.of(
                    names(
                            "db.labels",
                            "The node types and interfaces of the schema.",
                            "label",
                            GraphVocabulary::labels),
                    names(
                            "db.relationshipTypes",
                            "The edge types of the schema.",
                            "relationshipType",
                            GraphVocabulary::relationshipTypes),
                    names(
                            "db.propertyKeys",
                            "The names of all properties of the schema.",
                            "propertyKey",
                            Procedures::properties));

    /** Finds the {@link #BUILT_IN} procedures. */
    Procedures STANDARD =
            name -> BUILT_IN.stream().filter(each -> each.name().equals(name)).findFirst();

    private static Procedure names(
            String name,
            String description,
            String column,
            Function<GraphVocabulary, Collection<String>> names) {
        return new Procedure(
                name,
                description,
                List.of(),
                List.of(new Procedure.Field(column, "STRING", false)),
                (graph, _) -> rows(graph, names));
    }

    private static List<List<@Nullable Object>> rows(
            GraphData graph, Function<GraphVocabulary, Collection<String>> names) {
        return new TreeSet<>(names.apply(graph.vocabulary()))
                .stream().map(each -> List.<@Nullable Object>of(each)).toList();
    }

    private static Collection<String> properties(GraphVocabulary vocabulary) {
        var names = new TreeSet<>(vocabulary.nodeProperties());
        names.addAll(vocabulary.relationshipProperties());
        return names;
    }
}
