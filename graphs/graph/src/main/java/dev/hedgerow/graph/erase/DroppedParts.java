package dev.hedgerow.graph.erase;

import dev.hedgerow.graph.erase.Subject.PropertyRef;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.store.Reader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds everything that has ever stored the values of the types and properties that a plan drops.
 */
final class DroppedParts {
    private static final int NAMED_MAX = 5;

    private final GraphContext graph;
    private final TypeHistory history;

    DroppedParts(GraphContext graph, TypeHistory history) {
        this.graph = graph;
        this.history = history;
    }

    /** Empty if the steps drop nothing. */
    Optional<Subject> of(List<SchemaStep> steps) {
        var names = new LinkedHashSet<String>();
        var types = new TreeSet<Integer>();
        var properties = new LinkedHashSet<PropertyRef>();
        for (SchemaStep step : steps) {
            if (step instanceof SchemaStep.DropType drop) {
                names.add(drop.type().name());
                types.addAll(history.numbers(drop.type().number()));
            } else if (step instanceof SchemaStep.DropProperty drop) {
                names.add(drop.type().name() + "." + drop.property().name());
                history.numbers(drop.type().number())
                        .forEach(type -> properties.addAll(forms(type, drop)));
            }
        }
        // edges of any time have the keys of their ends
        for (EntityType type : history.types()) {
            if (type instanceof EdgeType edge
                    && (types.contains(edge.from().number())
                            || types.contains(edge.to().number()))) {
                types.add(edge.number());
            }
        }
        String description =
                names.stream().limit(NAMED_MAX).collect(Collectors.joining(", "))
                        + (names.size() > NAMED_MAX
                                ? " and %d more".formatted(names.size() - NAMED_MAX)
                                : "");
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Subject(
                                description,
                                List.of(),
                                List.copyOf(types),
                                List.copyOf(properties),
                                List.of()));
    }

    /**
     * The numbers that a property has had in a type: before and after conversions, and before an
     * earlier drop. Under another type number, any of its names identifies it.
     */
    private List<PropertyRef> forms(int type, SchemaStep.DropProperty drop) {
        var lastNames = new TreeMap<Integer, String>();
        var replaced = new HashMap<Integer, Integer>();
        for (EntityType version : history.of(type)) {
            version.properties().forEach(each -> lastNames.put(each.number(), each.name()));
            version.shape()
                    .conversions()
                    .forEach((number, conversion) -> replaced.put(number, conversion.replaces()));
        }
        var numbers = new TreeSet<Integer>();
        Set<String> names = new HashSet<>(List.of(drop.property().name()));
        if (type == drop.type().number()) {
            numbers.add(drop.property().number());
        } else {
            for (PropertyRef own : forms(drop.type().number(), drop)) {
                history.of(own.type()).stream()
                        .flatMap(version -> version.shape().find(own.number()).stream())
                        .forEach(each -> names.add(each.name()));
            }
        }
        lastNames.forEach((number, name) -> {
            if (names.contains(name)) {
                numbers.add(number);
            }
        });
        for (int known = 0; known < numbers.size(); ) {
            known = numbers.size();
            replaced.forEach((number, earlier) -> {
                if (earlier != 0 && (numbers.contains(number) || numbers.contains(earlier))) {
                    numbers.addAll(List.of(number, earlier));
                }
            });
        }
        return numbers.stream().map(number -> new PropertyRef(type, number)).toList();
    }

    /**
     * Why the values cannot be erased.
     *
     * @param dropping a branch that is about to drop them
     */
    List<Violation> obstacles(Reader reader, Subject subject, Optional<String> dropping) {
        var obstacles = new ArrayList<Violation>();
        for (PropertyRef property : subject.properties()) {
            history.of(property.type()).stream()
                    .flatMap(type ->
                            type.key().stream()
                                    .filter(part -> part.number() == property.number())
                                    .map(part -> type.name() + "." + part.name()))
                    .findFirst()
                    .ifPresent(name ->
                            obstacles.add(
                                    new Violation(
                                            name,
                                            "earlier commits have it as a key",
                                            "drop it softly, or erase the nodes or the whole type")));
        }
        for (Reader.Entry entry : reader.stream(GraphKeys.branches(graph.id()))) {
            var branch = BranchRecord.decode(entry.key().tuple().string(2), entry.tuple());
            if (!dropping.equals(Optional.of(branch.name()))
                    && has(graph.rows(branch.schemaVersion()).schema(), subject)) {
                obstacles.add(
                        new Violation(
                                subject.description(),
                                "the branch '%s' still has it".formatted(branch.name()),
                                "drop it there softly, or delete that branch"));
            }
        }
        return obstacles;
    }

    private static boolean has(Schema schema, Subject subject) {
        return subject.types().stream().anyMatch(type -> schema.find(type).isPresent())
                || subject.properties().stream()
                        .anyMatch(each ->
                                schema.find(each.type())
                                        .flatMap(type -> type.shape().find(each.number()))
                                        .isPresent());
    }
}
