package dev.hedgerow.graph;

import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Schemas and rows as commits of a DAG, merged with Git's recursive strategy. It has no numbers and
 * no state outside a commit and its ancestors, so no other branch can affect a result.
 *
 * <p>A commit is a map of paths. The id of a type or property is its first name, and how many parts
 * the history had added under that name before.
 *
 * <pre>
 * P0/            the name of a type
 * P0/a1/         a Column
 * P0/a1/index    it is indexed
 * P0/#7          a row
 * P0/a1/#7       its value
 * </pre>
 */
final class SchemaModel {
    private static final Object UNSETTLED = new Object();
    private static final AtomicLong CLOCK = new AtomicLong();

    private SchemaModel() {}

    /**
     * @param note tells descriptions apart
     * @param from the name before the last rename, which stays in the text as an annotation
     */
    record Column(String name, int note, String from) {}

    /**
     * @param losesOurs whether our side has written values that the merged schema cannot keep
     */
    record Merge(
            Commit result, int bases, boolean isRejected, boolean losesOurs, boolean losesTheirs) {}

    static Commit first() {
        return new Commit(List.of(), Map.of()).withType("P", List.of("a"));
    }

    /** Compared by identity, as two commits can have equal content. */
    static final class Commit {
        private final List<Commit> parents;
        private final Map<String, Object> parts;
        private final Set<Commit> reach = new LinkedHashSet<>();

        /** Orders commits by age. */
        private final long created = CLOCK.incrementAndGet();

        private Commit(List<Commit> parents, Map<String, Object> parts) {
            this.parents = parents;
            this.parts = new TreeMap<>(parts);
            parents.forEach(parent -> reach.addAll(parent.reach));
            reach.add(this);
        }

        Map<String, Object> parts() {
            return parts;
        }

        /** The names of the types, by path. */
        Map<String, String> types() {
            return select(parts, "", String.class);
        }

        Map<String, Column> columns(String type) {
            return select(parts, type, Column.class);
        }

        private Map<String, Object> firstDefinition(String type) {
            Commit first =
                    reach.stream()
                            .filter(each -> each.parts.containsKey(type))
                            .min(Comparator.comparingLong(each -> each.created))
                            .orElseThrow();
            return definition(first.parts, type);
        }

        private String unused(String prefix) {
            return IntStream.iterate(0, generation -> generation + 1)
                    .mapToObj(generation -> prefix + generation + "/")
                    .filter(path -> reach.stream().noneMatch(each -> each.parts.containsKey(path)))
                    .findFirst()
                    .orElseThrow();
        }

        private Commit adding(Map<String, Object> more) {
            var next = new TreeMap<>(parts);
            next.putAll(more);
            return new Commit(List.of(this), next);
        }

        Commit with(String path, Object value) {
            return adding(Map.of(path, value));
        }

        Commit without(String path) {
            var next = new TreeMap<>(parts);
            next.keySet().removeIf(each -> each.startsWith(path));
            return new Commit(List.of(this), next);
        }

        Commit withType(String name, List<String> columns) {
            if (types().containsValue(name)) {
                return this;
            }
            String type = unused(name);
            var more = new TreeMap<String, Object>(Map.of(type, name));
            columns.forEach(each -> more.put(type + each + "0/", new Column(each, 0, "")));
            return adding(more);
        }

        /** Adds those of the names that the type does not have. */
        Commit withColumns(String type, List<String> names) {
            var missing = new ArrayList<>(names);
            columns(type).values().forEach(column -> missing.remove(column.name()));
            var more = new TreeMap<String, Object>();
            missing.forEach(name -> more.put(unused(type + name), new Column(name, 0, "")));
            return adding(more);
        }

        /** Gives each property the description that it has in another commit. */
        Commit withDescriptionsOf(Commit earlier) {
            var restored = new TreeMap<String, Object>();
            columns("")
                    .forEach((path, now) -> {
                        if (earlier.parts.get(path) instanceof Column old) {
                            restored.put(path, new Column(now.name(), old.note(), now.from()));
                        }
                    });
            return adding(restored);
        }

        Commit toggleIndex(String column) {
            String index = column + "index";
            return parts.containsKey(index) ? without(index) : with(index, true);
        }

        /** The values of the row are the numbers after its key. */
        Commit inserted(String type, long key) {
            var more = new TreeMap<String, Object>(Map.of(type + "#" + key, key));
            columns(type).keySet().forEach(each -> more.put(each + "#" + key, key + more.size()));
            return adding(more);
        }

        /** The schema in the schema language. */
        String text() {
            var text = new StringBuilder();
            types().forEach((type, name) -> {
                text.append("node %s { id: I64 @key".formatted(name));
                columns(type).forEach((path, column) -> text.append(text(path, column)));
                text.append(" } ");
            });
            return text.toString();
        }

        private String text(String path, Column column) {
            return "  %s: I64? @description(\"%d\")%s%s"
                    .formatted(
                            column.name(),
                            column.note(),
                            column.from().isEmpty()
                                    ? ""
                                    : " @rename_from(\"%s\")".formatted(column.from()),
                            parts.containsKey(path + "index") ? " @index" : "");
        }

        /** The rows, as {@link TestGraph#state} has them. */
        Map<String, String> rows() {
            var rows = new TreeMap<String, String>();
            types().forEach((type, name) ->
                    select(parts, type + "#", Long.class)
                            .forEach((_, key) ->
                                    rows.put("%s[%d]".formatted(name, key), row(type, key))));
            return rows;
        }

        private String row(String type, long key) {
            var values = new TreeMap<String, @Nullable Object>(Map.of("id", key));
            columns(type)
                    .forEach((path, column) ->
                            values.put(column.name(), parts.get(path + "#" + key)));
            return TestGraph.text(values);
        }
    }

    private static <T> Map<String, T> select(
            Map<String, Object> parts, String prefix, Class<T> kind) {
        var selected = new TreeMap<String, T>();
        parts.forEach((path, value) -> {
            if (path.startsWith(prefix) && kind.isInstance(value)) {
                selected.put(path, kind.cast(value));
            }
        });
        return selected;
    }

    /** The properties and rules of a schema, whatever their order and numbers are. */
    static Set<String> describe(Schema schema) {
        var parts = new TreeSet<String>();
        for (NodeType type : schema.nodes()) {
            for (Property each : type.properties()) {
                parts.add(
                        "%s.%s %s %s"
                                .formatted(
                                        type.name(), each, each.description(), each.renamedFrom()));
            }
            type.constraints().forEach(each -> parts.add(each.of(type)));
        }
        return parts;
    }

    static Merge merge(Commit ours, Commit theirs) {
        Map<String, Object> base = new TreeMap<>(base(ours.reach, theirs.reach));
        for (String type : ours.types().keySet()) {
            if (theirs.parts.containsKey(type) && definition(base, type).isEmpty()) {
                Map<String, Object> common = ours.firstDefinition(type);
                common.entrySet().retainAll(theirs.firstDefinition(type).entrySet());
                base.keySet().removeIf(each -> each.startsWith(type) && !isRow(each));
                base.putAll(common);
            }
        }
        Map<String, Object> merged = merged(base, ours.parts, theirs.parts);
        boolean isRejected = false;
        for (Commit side : List.of(ours, theirs)) {
            Commit other = side.equals(ours) ? theirs : ours;
            for (String type : side.types().keySet()) {
                if (!other.parts.containsKey(type) && !definition(base, type).isEmpty()) {
                    isRejected |= !definition(side.parts, type).equals(definition(base, type));
                    merged.keySet().removeIf(each -> each.startsWith(type));
                }
            }
        }
        Predicate<String> isOrphan =
                path -> !merged.containsKey(path.substring(0, path.lastIndexOf('/') + 1));
        isRejected |=
                merged.containsValue(UNSETTLED)
                        || merged.keySet().stream().anyMatch(isOrphan.and(each -> !isRow(each)));
        Predicate<Commit> loses =
                side ->
                        side.parts.keySet().stream()
                                .anyMatch(each ->
                                        isRow(each)
                                                && !base.containsKey(each)
                                                && isOrphan.test(each));
        var result = new TreeMap<>(merged);
        result.keySet().removeIf(isOrphan);
        var commit = new Commit(List.of(ours, theirs), result);
        return new Merge(
                commit,
                best(ours.reach, theirs.reach).size(),
                isRejected || hasDuplicateNames(commit),
                loses.test(ours),
                loses.test(theirs));
    }

    private static boolean isRow(String path) {
        return path.contains("#");
    }

    /** The name and the properties of a type. */
    private static Map<String, Object> definition(Map<String, Object> parts, String type) {
        Map<String, Object> definition = select(parts, type, Object.class);
        definition.keySet().removeIf(each -> !each.endsWith("/"));
        return definition;
    }

    private static boolean hasDuplicateNames(Commit commit) {
        var names = new ArrayList<>(commit.types().values());
        for (String type : commit.types().keySet()) {
            commit.columns(type).values().forEach(column -> names.add(type + column.name()));
        }
        return Set.copyOf(names).size() < names.size();
    }

    /** The best common ancestors, newest first. */
    private static List<Commit> best(Set<Commit> one, Set<Commit> other) {
        var common = new LinkedHashSet<>(one);
        common.retainAll(other);
        var best = new LinkedHashSet<>(common);
        common.forEach(commit -> commit.parents.forEach(best::remove));
        return best.stream().sorted(Comparator.comparingLong(each -> -each.created)).toList();
    }

    private static Map<String, Object> base(Set<Commit> one, Set<Commit> other) {
        List<Commit> best = best(one, other);
        Map<String, Object> parts = best.getFirst().parts;
        var reach = new LinkedHashSet<>(best.getFirst().reach);
        for (Commit next : best.subList(1, best.size())) {
            parts = merged(base(reach, next.reach), parts, next.parts);
            reach.addAll(next.reach);
        }
        return parts;
    }

    private static Map<String, Object> merged(
            Map<String, Object> base, Map<String, Object> ours, Map<String, Object> theirs) {
        var merged = new TreeMap<String, Object>();
        Stream.concat(ours.keySet().stream(), theirs.keySet().stream())
                .forEach(path -> {
                    Object before = base.get(path);
                    Object our = ours.get(path);
                    Object their = theirs.get(path);
                    Object value =
                            Objects.equals(our, their) || Objects.equals(their, before)
                                    ? our
                                    : Objects.equals(our, before) ? their : UNSETTLED;
                    if (value != null) {
                        merged.put(path, value);
                    }
                });
        return merged;
    }
}
