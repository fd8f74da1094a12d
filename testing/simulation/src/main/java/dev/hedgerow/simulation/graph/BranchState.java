package dev.hedgerow.simulation.graph;

import dev.hedgerow.kernel.CommitTimestamp;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The immutable content of a branch at one timestamp. */
record BranchState(Map<ModelKey, Row> rows) {
    static final BranchState EMPTY = new BranchState(Map.of());

    /**
     * A node or edge.
     *
     * @param values by name, without nulls
     * @param version the commit that wrote it
     */
    record Row(Map<String, Object> values, CommitTimestamp version) {
        Row {
            values = Collections.unmodifiableMap(new TreeMap<>(values));
        }
    }

    BranchState {
        rows = Collections.unmodifiableMap(new TreeMap<>(rows));
    }

    Optional<Row> row(ModelKey modelKey) {
        return Optional.ofNullable(rows.get(modelKey));
    }

    @Nullable Map<String, Object> values(ModelKey modelKey) {
        var row = rows.get(modelKey);
        return row == null ? null : row.values();
    }

    /** The violated rule of the schema; empty if there is none. */
    Optional<String> broken() {
        var emails = new LinkedHashSet<Object>();
        var members = new LinkedHashSet<String>();
        for (var entry : rows.entrySet()) {
            ModelKey modelKey = entry.getKey();
            if (modelKey.isEdge()
                    && !(rows.containsKey(modelKey.source())
                            && rows.containsKey(modelKey.target()))) {
                return Optional.of(modelKey + " has an end that is not there");
            }
            Object email = entry.getValue().values().get("email");
            if (email != null && !emails.add(email)) {
                return Optional.of("two people have " + email);
            }
            if (modelKey.type().equals(TestSchema.MEMBER)
                    && !members.add(modelKey.names().getFirst())) {
                return Optional.of(modelKey.names().getFirst() + " is a member twice");
            }
        }
        return Optional.empty();
    }

    /** The changes that the other branch does not have. */
    Set<ModelKey> differences(BranchState other) {
        var all = new TreeSet<>(rows.keySet());
        all.addAll(other.rows.keySet());
        all.removeIf(modelKey -> Objects.equals(values(modelKey), other.values(modelKey)));
        return all;
    }

    /** The content with versions. */
    @Override
    public String toString() {
        var text = new StringBuilder();
        rows.forEach((modelKey, row) ->
                text.append(modelKey)
                        .append(' ')
                        .append(row.values())
                        .append('@')
                        .append(row.version())
                        .append('\n'));
        return text.toString();
    }

    /** This state with other values. Rows without a change keep their version. */
    BranchState with(Map<ModelKey, Map<String, Object>> values, CommitTimestamp commit) {
        var next = new TreeMap<ModelKey, Row>();
        values.forEach((modelKey, to) -> {
            var before = rows.get(modelKey);
            boolean same = before != null && before.values().equals(new TreeMap<>(to));
            next.put(modelKey, same ? before : new Row(to, commit));
        });
        return new BranchState(next);
    }

    /** A modifiable copy of the values. */
    Map<ModelKey, Map<String, Object>> copy() {
        var copy = new TreeMap<ModelKey, Map<String, Object>>();
        rows.forEach((modelKey, row) -> copy.put(modelKey, row.values()));
        return copy;
    }
}
