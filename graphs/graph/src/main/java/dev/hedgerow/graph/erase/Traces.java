package dev.hedgerow.graph.erase;

import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.baseline.Baseline;
import dev.hedgerow.graph.baseline.ImportMappings;
import dev.hedgerow.graph.storage.EntityKeyCodec;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Recognizes a {@link Subject} in keys, rows and texts. */
public final class Traces {
    private final Subject subject;
    private final Set<Ref> rows = new HashSet<>();
    private final Set<Ref> changed = new HashSet<>();
    private final Map<Integer, EntityType> affected = new TreeMap<>();
    private final Map<Integer, Set<Integer>> properties = new HashMap<>();
    private final Map<Integer, Set<Integer>> rules = new HashMap<>();
    private final Set<String> propertyNames = new HashSet<>();
    private final Set<String> typeNames = new HashSet<>();
    private final Words keyWords = new Words();
    private final Set<String> keyTexts = new HashSet<>();

    Traces(Subject subject, TypeHistory schemas) {
        this.subject = subject;
        rows.addAll(subject.nodes());
        rows.addAll(subject.edges());
        subject.earlier().forEach(each -> changed.add(each.row()));
        for (Subject.PropertyRef property : subject.properties()) {
            properties
                    .computeIfAbsent(property.type(), _ -> new HashSet<>())
                    .add(property.number());
            schemas.of(property.type()).forEach(type -> addProperty(type, property.number()));
        }
        subject.types()
                .forEach(type -> schemas.of(type).forEach(each -> typeNames.add(each.name())));
        subject.words().forEach(keyWords::add);
        for (NodeRef node : subject.nodes()) {
            List<Object> key =
                    EntityKeyCodec.decode(schemas.of(node.type()).getLast().key(), node.key());
            keyTexts.add(new EntityKey.NodeKey("", key).toString());
            key.stream()

                    // Searching each text for the thousands of opaque ids of a batch would take too
                    // long.
                    .filter(_ -> subject.batch().isEmpty())
                    .map(String::valueOf)
                    .forEach(keyWords::add);
        }
        Stream.concat(subject.edges().stream(), changed.stream())
                .forEach(each -> addConflicts(each, schemas));
        schemas.types().stream()
                .filter(this::isAffected)
                .forEach(type -> affected.put(type.number(), type));
    }

    /** The id of a relationship's conflict has the key of its source. */
    private void addConflicts(Ref row, TypeHistory schemas) {
        EntityType type = schemas.of(row.type()).getLast();
        List<Object> key =
                row instanceof EdgeRef edge
                        ? EntityKeyCodec.decode(((EdgeType) type).from().key(), edge.from())
                        : EntityKeyCodec.decode(type.key(), row.tuple());
        keyTexts.add(new EntityKey.NodeKey("", key).toString());
    }

    private void addProperty(EntityType type, int number) {
        type.shape().find(number).map(Property::name).ifPresent(propertyNames::add);
        for (Constraint rule : type.constraints()) {
            if (rule.properties().contains(number)) {
                rules.computeIfAbsent(type.number(), _ -> new HashSet<>()).add(rule.number());
            }
        }
    }

    private boolean isAffected(EntityType type) {
        Set<Integer> numbers =
                type instanceof EdgeType edge
                        ? new HashSet<>(List.of(edge.from().number(), edge.to().number()))
                        : Set.of(type.number());
        return hasType(type.number())
                || type.number() == Schema.BASELINE.number()
                || type.number() == Schema.DATASET.number()
                || properties.containsKey(type.number())
                || Stream.concat(rows.stream(), changed.stream())
                        .anyMatch(row -> row.type() == type.number())
                || subject.nodes().stream().anyMatch(node -> numbers.contains(node.type()));
    }

    /**
     * The types whose keys or rows can have a trace: relationships first, so that none loses its
     * end.
     */
    List<EntityType> types() {
        return affected.values().stream()
                .sorted(Comparator.comparing(type -> type instanceof NodeType))
                .toList();
    }

    /** False if earlier batches had further nodes. */
    public boolean hasAllNodes() {
        return subject.batch().map(Subject.Batch::isFirst).orElse(true);
    }

    /** Whether single rows, or their earlier values, are erased. */
    boolean erasesSingleRows() {
        return !rows.isEmpty() || !changed.isEmpty();
    }

    boolean changesRowsOf(int type) {
        return changed.stream()
                .anyMatch(row -> row.type() == type || type == Schema.BASELINE.number());
    }

    /** Whether a row that stays loses earlier values. */
    boolean changes(Ref row) {
        return changed.contains(row);
    }

    /** False if the erasure only removes properties from all rows. */
    boolean hasRows() {
        return erasesSingleRows() || !subject.types().isEmpty();
    }

    boolean hasType(int type) {
        return subject.types().contains(type);
    }

    /** Whether all entries of an index or a unique constraint go. */
    boolean hasRule(int type, long rule) {
        return hasType(type) || rules.getOrDefault(type, Set.of()).contains(Math.toIntExact(rule));
    }

    /** Whether the node or relationship goes. */
    boolean has(Ref ref) {
        return hasType(ref.type())
                || switch (ref) {
                    case NodeRef node when node.type() == Schema.BASELINE.number() ->
                            has(Baseline.subject(node));
                    case NodeRef node -> rows.contains(node);
                    case EdgeRef edge when rows.contains(edge) -> true;
                    case EdgeRef edge ->
                            affected.get(edge.type()) instanceof EdgeType type
                                    && (has(new NodeRef(type.from().number(), edge.from()))
                                            || has(new NodeRef(type.to().number(), edge.to())));
                };
    }

    /** The stored row without the erased properties; empty if it has none of them. */
    Optional<byte[]> stripped(Ref ref, byte[] row) {
        if (ref.type() == Schema.DATASET.number()) {
            return ImportMappings.withoutKeys(row);
        }
        boolean isBaseline = ref.type() == Schema.BASELINE.number();
        Set<Integer> numbers = properties.get((isBaseline ? Baseline.subject(ref) : ref).type());
        if (numbers == null || row.length == 0) {
            return Optional.empty();
        }
        return isBaseline
                ? Baseline.without(row, numbers, values -> TypeRowCodec.without(values, numbers))
                : TypeRowCodec.without(row, numbers);
    }

    /** Whether the id of a merge conflict can be about the subject. */
    public boolean isInConflict(String id) {
        return keyTexts.stream().anyMatch(id::contains)
                || typeNames.stream().anyMatch(name -> id.startsWith(name + "["))
                || propertyNames.stream().anyMatch(name -> id.endsWith("]." + name));
    }

    /** Whether a text has a key or name of the erased node as a word, in any case. */
    public boolean isNamedIn(String text) {
        return keyWords.in(text).findAny().isPresent();
    }

    /**
     * Whether a statement, which is the default message of its commit, names an erased property.
     */
    boolean isSetBy(String message) {
        return propertyNames.stream().anyMatch(word -> Words.hasWord(message, word));
    }
}
