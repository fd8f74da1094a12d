package dev.hedgerow.query;

import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.kernel.CommitTimestamp;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The commits of {@link MergeModelTest}, and their merge with the recursive strategy of Git. */
final class ModelMerge {
    static final Object UNSETTLED = "unsettled";

    private ModelMerge() {}

    /**
     * A commit of the model.
     *
     * @param rows by key, with their other values by property
     */
    record Version(
            int number,
            CommitTimestamp commit,
            List<Version> parents,
            Map<String, Map<String, Object>> rows,
            ModelSchema schema) {
        /** The rows in another schema; none if that has another key. */
        Map<String, Map<String, Object>> rowsIn(ModelSchema other) {
            var converted = new TreeMap<String, Map<String, Object>>();
            if (other.type() == schema.type()) {
                rows.forEach(
                        (key, row) -> converted.put(key, schema.convert(row, other, this::had)));
            }
            return converted;
        }

        private boolean had(ModelSchema.Column column) {
            return reach().stream()
                    .anyMatch(each ->
                            each.schema().type() == schema.type() && each.schema().has(column));
        }

        Set<Version> reach() {
            var reach = new HashSet<Version>();
            var open = new ArrayList<>(List.of(this));
            while (!open.isEmpty()) {
                Version next = open.removeLast();
                if (reach.add(next)) {
                    open.addAll(next.parents());
                }
            }
            return reach;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Version version && version.number == number;
        }

        @Override
        public int hashCode() {
            return number;
        }
    }

    /** The conflicts for what a side has written to parts that the merged schema does not have. */
    static Set<String> lost(
            Version side, Map<String, Map<String, Object>> base, ModelSchema merged) {
        var lost = new TreeSet<String>();

        if (side.schema().type() != merged.type()) {
            Stream.concat(base.keySet().stream(), side.rows().keySet().stream())
                    .filter(key -> !Objects.equals(base.get(key), side.rows().get(key)))
                    .forEach(lost::add);
            return lost;
        }
        for (ModelSchema.Column column : side.schema().columns()) {
            side.rows()
                    .forEach((key, row) -> {
                        Object before =
                                base.containsKey(key)
                                        ? base.get(key).get(column.name())
                                        : column.filler().orElse(null);
                        if (!merged.keeps(side.schema(), column, side::had)
                                && row.containsKey(column.name())
                                && !row.get(column.name()).equals(before)) {
                            lost.add(key + "." + column.name());
                        }
                    });
        }
        return lost;
    }

    static void dispute(Map<String, Map<String, Object>> rows, MergeConflict conflict) {
        rows.computeIfAbsent(conflict.entity().toString(), _ -> new TreeMap<>())
                .put(conflict.property().orElse(""), UNSETTLED);
    }

    static Set<String> conflicts(Map<String, Map<String, Object>> rows) {
        var conflicts = new TreeSet<String>();
        rows.forEach((key, row) ->
                row.forEach((property, value) -> {
                    if (value.equals(UNSETTLED)) {
                        conflicts.add(property.isEmpty() ? key : key + "." + property);
                    }
                }));
        return conflicts;
    }

    static void settle(
            Map<String, Map<String, Object>> rows, Map<String, Map<String, Object>> side) {
        for (String key : List.copyOf(rows.keySet())) {
            Map<String, Object> row = Objects.requireNonNull(rows.get(key));
            Map<String, Object> requested = side.get(key);
            if (row.containsKey("")) {
                if (requested == null) {
                    rows.remove(key);
                } else {
                    rows.put(key, requested);
                }
                continue;
            }
            for (String property : List.copyOf(row.keySet())) {
                if (Objects.equals(row.get(property), UNSETTLED)) {
                    Object value = requested == null ? null : requested.get(property);
                    if (value == null) {
                        row.remove(property);
                    } else {
                        row.put(property, value);
                    }
                }
            }
        }
    }

    /** The best common ancestors of two sets of commits, newest first. */
    static List<Version> best(Set<Version> one, Set<Version> other) {
        var common = new HashSet<>(one);
        common.retainAll(other);
        var best = new HashSet<>(common);
        common.forEach(version -> version.parents().forEach(best::remove));
        return best.stream().sorted(Comparator.comparingInt(Version::number).reversed()).toList();
    }

    /** The best common ancestors, merged with each other. */
    static Map<String, Map<String, Object>> base(
            Set<Version> one, Set<Version> other, ModelSchema schema) {
        List<Version> best = best(one, other);
        Map<String, Map<String, Object>> rows = best.getFirst().rowsIn(schema);
        Set<Version> reach = best.getFirst().reach();
        for (Version next : best.subList(1, best.size())) {
            rows = merged(base(reach, next.reach(), schema), rows, next.rowsIn(schema));
            reach = new HashSet<>(reach);
            reach.addAll(next.reach());
        }
        return rows;
    }

    static Map<String, Map<String, Object>> merged(
            Map<String, Map<String, Object>> base,
            Map<String, Map<String, Object>> ours,
            Map<String, Map<String, Object>> theirs) {
        var merged = new TreeMap<String, Map<String, Object>>();
        Stream.concat(ours.keySet().stream(), theirs.keySet().stream())
                .forEach(key -> {
                    var row = mergedRow(base.get(key), ours.get(key), theirs.get(key));
                    if (row != null) {
                        merged.put(key, new TreeMap<>(row));
                    }
                });
        return merged;
    }

    static @Nullable Map<String, Object> mergedRow(
            @Nullable Map<String, Object> base,
            @Nullable Map<String, Object> ours,
            @Nullable Map<String, Object> theirs) {
        if (Objects.equals(ours, theirs) || Objects.equals(theirs, base)) {
            return ours;
        }
        if (Objects.equals(ours, base)) {
            return theirs;
        }
        if (ours == null || theirs == null) {
            var row = new TreeMap<String, Object>(ours == null ? theirs : ours);
            row.put("", UNSETTLED);
            return row;
        }
        var row = new TreeMap<String, Object>();
        Stream.concat(ours.keySet().stream(), theirs.keySet().stream())
                .forEach(property -> {
                    Object before = base == null ? null : base.get(property);
                    Object our = ours.get(property);
                    Object their = theirs.get(property);
                    Object value =
                            Objects.equals(our, their) || Objects.equals(their, before)
                                    ? our
                                    : Objects.equals(our, before) ? their : UNSETTLED;
                    if (value != null) {
                        row.put(property, value);
                    }
                });
        return row;
    }

    static List<Map<String, Object>> visible(Version version) {
        var rows = new ArrayList<Map<String, Object>>();
        new TreeMap<>(version.rows())
                .forEach((key, row) -> {
                    rows.add(new HashMap<>(row));
                    rows.getLast().put("name", version.schema().key(key.substring(2, 3)));
                });
        return rows;
    }
}
