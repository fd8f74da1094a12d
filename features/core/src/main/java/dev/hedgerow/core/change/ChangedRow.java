package dev.hedgerow.core.change;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Node;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.SameValue;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Property;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A change of a typed or an open graph in the same terms: labels, and properties by name.
 *
 * @param before empty for an insert
 * @param after empty for a deletion
 */
public record ChangedRow(Change change, Optional<State> before, Optional<State> after) {
    /** The {@link #verb} for a property that a joined node keeps from the target. */
    public static final String KEPT = "kept";

    private static final int ID_BYTES = 6;
    private static final int ANCHOR = 10;

    /**
     * A node or a relationship.
     *
     * @param labels for a relationship, its type
     * @param unique the names of the properties that identify it
     * @param properties without nulls
     */
    public record State(List<String> labels, List<String> unique, Map<String, Object> properties) {
        public static State of(EntityType type, Map<Integer, Object> values) {
            if (OpenRow.isOpen(type)) {
                return of(type, OpenRow.of(values));
            }
            var properties = new LinkedHashMap<String, Object>();
            for (Property each : type.properties()) {
                Optional.ofNullable(values.get(each.number()))
                        .ifPresent(value -> properties.put(each.name(), value));
            }
            return typed(type, properties);
        }

        public static State of(EntityType type, OpenRow row) {
            var unique = new LinkedHashSet<String>();
            for (String part : OpenRow.incarnated(row.identity(), "")) {
                unique.add(part.startsWith(".") ? part.substring(1) : part);
            }
            // A writer can choose the identity, but not the constraints.
            for (LabelRule rule : OpenRow.constraints(type)) {
                if (rule.kind().isUnique() && row.labels().contains(rule.label())) {
                    unique.addAll(rule.properties());
                }
            }
            return new State(row.labels(), List.copyOf(unique), row.properties());
        }

        public static State typed(EntityType type, Map<String, Object> properties) {
            var unique = new ArrayList<String>();
            if (type.key().size() == 1) {
                unique.add(type.key().getFirst().name());
            }
            for (var rule : type.constraints()) {
                if (rule instanceof Constraint.Unique && rule.properties().size() == 1) {
                    type.shape()
                            .find(rule.properties().getFirst())
                            .ifPresent(each -> unique.add(each.name()));
                }
            }
            return new State(List.of(type.declaredName()), List.copyOf(unique), properties);
        }

        /** The labels as in Cypher, without the first colon. */
        String label() {
            return labels.isEmpty()
                    ? "()"
                    : labels.stream()
                            .map(each -> ValueTexts.name(ValueTexts.escaped(each)))
                            .collect(Collectors.joining(":"));
        }
    }

    public static ChangedRow of(Change change) {
        return switch (change) {
            case Change.OfNode node ->
                    new ChangedRow(
                            change,
                            node.before().map(each -> State.of(each.type(), each.values())),
                            node.after().map(each -> State.of(each.type(), each.values())));
            case Change.OfEdge edge ->
                    new ChangedRow(
                            change,
                            edge.before().map(each -> State.of(each.type(), each.values())),
                            edge.after().map(each -> State.of(each.type(), each.values())));
        };
    }

    /** A short name for what a text stands for. */
    public static String id(String text) {
        return HexFormat.of().formatHex(Digests.sha256(text), 0, ID_BYTES);
    }

    /** Unlike {@code toString}, it tells apart keys whose texts contain the separators. */
    public static String id(EntityKey key) {
        return id(
                key.type()
                        + ValueTexts.of(
                                switch (key) {
                                    case EntityKey.NodeKey node -> node.key();
                                    case EntityKey.EdgeKey edge ->
                                            List.of(edge.from(), edge.to(), edge.key());
                                }));
    }

    /**
     * Whether an update makes the row another one for whoever finds it by a key or a unique value:
     * such a value changes, or the row was deleted and created again.
     */
    public boolean losesIdentity() {
        State old = before.orElseThrow();
        EntityType type = types().getFirst();
        // The state lacks the parts of a typed row's composite constraints.
        Stream<String> unique =
                isOpen()
                        ? Stream.empty()
                        : type.shape().uniques().stream()
                                .flatMap(each -> each.properties().stream())
                                .map(number -> type.shape().property(number).name());
        return change.isReplaced()
                || (differing().isEmpty() && !change.isJoined())
                || !last().unique().containsAll(old.unique())
                || Stream.concat(old.unique().stream(), unique)
                        .anyMatch(
                                name -> value(before, name) != null && differing().contains(name));
    }

    /** The properties that tell a relationship from others of its type between the same nodes. */
    List<String> relationshipKey() {
        if (change instanceof Change.OfNode) {
            return List.of();
        }
        return (isOpen()
                        ? last().unique().stream()
                        : types().getLast().key().stream().map(Property::name))
                .filter(last().properties()::containsKey)
                .toList();
    }

    State last() {
        return after.or(() -> before).orElseThrow();
    }

    /** The escaped labels that it has, or had before its deletion. */
    public String label() {
        return last().label();
    }

    /** The source and the target of a relationship, or else the node. */
    public List<EntityKey.NodeKey> nodes() {
        return nodes(change);
    }

    /** The same without decoding the properties. */
    public static List<EntityKey.NodeKey> nodes(Change change) {
        return switch (change) {
            case Change.OfNode node -> List.of(node.key());
            case Change.OfEdge changed -> {
                Edge edge = changed.after().or(changed::before).orElseThrow();
                yield List.of(edge.source(), edge.target());
            }
        };
    }

    static @Nullable Object value(Optional<State> state, String property) {
        return state.map(each -> each.properties().get(property)).orElse(null);
    }

    /** The value of a property after the change. */
    public @Nullable Object after(String property) {
        return value(after, property);
    }

    /** Whether it is a node or a relationship of an open graph. */
    public boolean isOpen() {
        return OpenRow.isOpen(types().getLast());
    }

    /** The type before the change and that after it, as far as the row exists. */
    private List<EntityType> types() {
        return switch (change) {
            case Change.OfNode node ->
                    Stream.concat(node.before().stream(), node.after().stream())
                            .<EntityType>map(Node::type)
                            .toList();
            case Change.OfEdge edge ->
                    Stream.concat(edge.before().stream(), edge.after().stream())
                            .<EntityType>map(Edge::type)
                            .toList();
        };
    }

    /** The names of the properties that differ. */
    public List<String> differing() {
        Set<String> now = after.map(each -> each.properties().keySet()).orElse(Set.of());
        var names = new ArrayList<>(now);
        for (String name : before.map(each -> each.properties().keySet()).orElse(Set.of())) {
            if (!now.contains(name)) {
                names.add(name);
            }
        }
        names.removeIf(this::keeps);
        return names;
    }

    /**
     * No schema step announces that an open graph's value gets another type, so that is a change.
     */
    private boolean keeps(String name) {
        Object old = value(before, name);
        Object now = value(after, name);
        return Objects.equals(old, now) || (SameValue.test(old, now) && !isOpen());
    }

    /** The properties that a reader sees: those that differ, and all of a joined node. */
    public List<String> shown() {
        return change.isJoined()
                ? Stream.concat(differing().stream(), last().properties().keySet().stream())
                        .distinct()
                        .toList()
                : differing();
    }

    /**
     * Whether a long text keeps neither its beginning nor its end, so that it is no edit among
     * others.
     */
    private boolean isRewritten(String name) {
        return value(before, name) instanceof String old
                && value(after, name) instanceof String now
                && old.length() > 4 * ANCHOR
                && !now.startsWith(old.substring(0, ANCHOR))
                && !now.endsWith(old.substring(old.length() - ANCHOR));
    }

    /** The name that the value of a property has on the other side, if only its name differs. */
    private Optional<String> otherName(String name) {
        List<EntityType> types = types();
        if (types.size() < 2 || (value(before, name) == null) == (value(after, name) == null)) {
            return Optional.empty();
        }
        boolean isOld = value(after, name) == null;
        Optional<State> own = isOld ? before : after;
        Optional<State> other = isOld ? after : before;
        return types.get(isOld ? 0 : 1)
                .property(name)
                .flatMap(property -> types.get(isOld ? 1 : 0).shape().find(property.number()))
                .map(Property::name)
                .filter(its ->
                        value(own, its) == null
                                && Objects.equals(value(own, name), value(other, its)));
    }

    /**
     * What the change does to a {@link #shown} property, such as {@code removed}. It is empty for
     * the new name of a renamed one, because the old name says all.
     */
    public String verb(String name) {
        if (change.isJoined() && keeps(name)) {
            return KEPT;
        }
        Optional<String> renamed = otherName(name);
        if (renamed.isPresent()) {
            return value(after, name) == null
                    ? "renamed to " + ValueTexts.property(renamed.get())
                    : "";
        }
        return value(after, name) == null
                ? "removed"
                : value(before, name) == null ? "set" : isRewritten(name) ? "rewritten" : "changed";
    }

    /** What an update does besides changing properties. */
    public List<String> effectsOnRow() {
        return effectsOnRow("labels changed");
    }

    /** The same with other words for a change of labels. */
    public List<String> effectsOnRow(String relabelled) {
        if (change.kind() != Change.Kind.UPDATED) {
            return List.of();
        }
        var effects = new ArrayList<String>();
        if (change.isJoined()) {
            effects.add("joined with the target's node");
        }
        if (change.isReplaced()) {
            effects.add("deleted and created again");
        }
        if (!before.map(State::labels).equals(after.map(State::labels))) {
            effects.add(relabelled + " from " + before.map(State::label).orElse(""));
        }
        return effects.isEmpty() && differing().isEmpty() ? List.of("identity changed") : effects;
    }

    /** What an update does, whichever row it changes, such as {@code seen_at set}. */
    public String effect() {
        return Stream.concat(
                        effectsOnRow().stream(),
                        shown().stream()
                                .filter(name -> !verb(name).isEmpty())
                                .sorted()
                                .map(name -> ValueTexts.property(name) + " " + verb(name)))
                .collect(Collectors.joining(", "));
    }
}
