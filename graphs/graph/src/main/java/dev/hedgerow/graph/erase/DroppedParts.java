package dev.hedgerow.graph.erase;

import dev.hedgerow.graph.erase.Subject.PropertyRef;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.store.Reader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
                properties.addAll(
                        forms(
                                new PropertyRef(drop.type().number(), drop.property().number()),
                                drop.property().name()));
            }
        }
        // relationships of any time have the keys of their ends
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
                                List.of(),
                                List.of()));
    }

    /**
     * The numbers that a property has had: before and after conversions and changes of the key, and
     * before an earlier drop. A property that had its name and was renamed is another one.
     */
    private Set<PropertyRef> forms(PropertyRef last, String name) {
        List<Integer> types = history.numbers(last.type());
        List<EntityType> versions =
                history.versions().stream()
                        .flatMap(schema ->
                                types.stream().flatMap(type -> schema.find(type).stream()))
                        .toList();
        Set<List<PropertyRef>> links = links(versions);
        Set<PropertyRef> own = TypeHistory.connected(last, links);
        var forms = new LinkedHashSet<>(own);
        var seen = new HashSet<>(own);
        // newest first, so a lineage is met under its last name
        for (EntityType type : versions.reversed()) {
            for (Property property : type.properties()) {
                var ref = new PropertyRef(type.number(), property.number());
                if (!seen.contains(ref)) {
                    Set<PropertyRef> other = TypeHistory.connected(ref, links);
                    seen.addAll(other);
                    if (property.name().equals(name)
                            && versions.stream()
                                    .noneMatch(each -> hasAny(each, own) && hasAny(each, other))) {
                        forms.addAll(other);
                    }
                }
            }
        }
        forms.removeIf(form -> versions.stream().noneMatch(each -> hasAny(each, Set.of(form))));
        return forms;
    }

    /**
     * All forms of a property, found by its newest name, and those of the dropped properties from
     * which it was computed.
     */
    Set<PropertyRef> forms(PropertyRef property) {
        EntityType last = newestWith(property);
        var forms = new ArrayList<>(named(property));
        for (int i = 0; i < forms.size(); i++) {
            inputs(forms.get(i))
                    .map(this::named)
                    .filter(input -> !hasAny(last, input))
                    .flatMap(Set::stream)
                    .filter(form -> !forms.contains(form))
                    .forEach(forms::add);
        }
        return new LinkedHashSet<>(forms);
    }

    private Set<PropertyRef> named(PropertyRef property) {
        return forms(property, newestWith(property).shape().property(property.number()).name());
    }

    private EntityType newestWith(PropertyRef property) {
        return history.of(property.type()).reversed().stream()
                .filter(type -> hasAny(type, Set.of(property)))
                .findFirst()
                .orElseThrow();
    }

    private Stream<PropertyRef> inputs(PropertyRef result) {
        RowDefinition shape = newestWith(result).shape();
        RowDefinition.Conversion conversion = shape.conversions().get(result.number());
        if (conversion == null) {
            return Stream.empty();
        }
        return history.versions().stream()
                .filter(schema -> schema.version() == conversion.from())
                .flatMap(schema ->
                        history.numbers(result.type()).stream()
                                .flatMap(type -> schema.find(type).stream()))
                .flatMap(owner ->
                        conversion
                                .inputs(
                                        owner,
                                        shape.property(result.number()),
                                        graph.history().expressions())
                                .stream()
                                .map(number -> new PropertyRef(owner.number(), number)));
    }

    /** The pairs of properties of which one has got the values of the other. */
    private Set<List<PropertyRef>> links(List<EntityType> versions) {
        var links = new LinkedHashSet<List<PropertyRef>>();
        for (EntityType type : versions) {
            type.shape()
                    .conversions()
                    .forEach((number, conversion) -> {
                        if (number != RowDefinition.ROWS && conversion.replaces() != 0) {
                            links.add(
                                    List.of(
                                            new PropertyRef(type.number(), number),
                                            new PropertyRef(type.number(), conversion.replaces())));
                        }
                    });
        }
        for (TypeHistory.Copy copy : history.copies()) {
            // a copy keeps the numbers; later ones are given in each type independently
            for (int number = 1; number < copy.before().shape().next().property(); number++) {
                links.add(
                        List.of(
                                new PropertyRef(copy.before().number(), number),
                                new PropertyRef(copy.after().number(), number)));
            }
        }
        return links;
    }

    private static boolean hasAny(EntityType type, Set<PropertyRef> properties) {
        return properties.stream()
                .anyMatch(each ->
                        each.type() == type.number()
                                && type.shape().find(each.number()).isPresent());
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
                                            "earlier commits use it as a key",
                                            "drop it without erasing its history, or erase the nodes or the whole type")));
        }
        for (Reader.Entry entry : reader.stream(GraphKeys.branches(graph.id()))) {
            var branch = BranchRecord.decode(entry.key().tuple().string(2), entry.tuple());
            if (!dropping.equals(Optional.of(branch.name()))
                    && has(graph.rows(branch.schemaVersion()).schema(), subject)) {
                obstacles.add(
                        new Violation(
                                subject.description(),
                                "the branch '%s' still has it".formatted(branch.name()),
                                "drop it on that branch first, or delete that branch"));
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
