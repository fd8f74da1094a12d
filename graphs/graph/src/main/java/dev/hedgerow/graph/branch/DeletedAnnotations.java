package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Reader;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Counts the <i>annotations</i>, the values and relationships of other writers, that a source's
 * commit on main deletes with their rows, and reports them in its message. The count is part of the
 * commit, so it never misses a concurrent annotation. Not thread-safe.
 */
public final class DeletedAnnotations {
    private static final int NAMES_MAX = 10;

    /** The source's properties by type; empty unless a source commits to main. */
    private final Map<String, List<String>> owned;

    private final Map<String, Long> values = new TreeMap<>();

    public DeletedAnnotations(CommitPolicy policy, Reader reader, BranchKeys space) {
        Map<String, List<String>> types =
                policy.isSource() && space.branch() == BranchRecord.MAIN
                        ? Ownership.read(reader, space)
                        : Map.of();
        owned = types.containsKey(Ownership.ALL) ? Map.of() : types;
    }

    /** Whether {@link #add} needs the deleted rows of a type. */
    public boolean covers(EntityType type) {
        return owned.containsKey(type.name());
    }

    /** Takes the values of a deleted row. */
    public void add(EntityType type, Map<Integer, Object> row) {
        List<String> own = owned.get(type.name());
        if (own == null) {
            return;
        }
        for (Property each : type.properties()) {
            if (row.containsKey(each.number()) && !own.contains(each.name())) {
                values.merge(type.name() + "." + each.name(), 1L, Long::sum);
            }
        }
    }

    /** Adds the report to the message of the commit, if it has deleted annotations. */
    public CommitCodec.Head report(CommitCodec.Head head, Counts counts) {
        if (owned.isEmpty()) {
            return head;
        }
        var all = new TreeMap<>(values);
        counts.byType()
                .forEach((type, count) -> {
                    if (count.deleted() > 0 && !owned.containsKey(type) && !Schema.isSystem(type)) {
                        all.put(type, count.deleted());
                    }
                });
        if (all.isEmpty()) {
            return head;
        }
        String listed =
                all.entrySet().stream()
                        .limit(NAMES_MAX)
                        .map(each -> each.getKey() + " " + each.getValue())
                        .collect(Collectors.joining(", "));
        long others = all.values().stream().skip(NAMES_MAX).mapToLong(Long::longValue).sum();
        return head.withMessage(
                head.message()
                        + ", deleting annotations: "
                        + listed
                        + (others > 0 ? ", and " + others + " others" : ""));
    }
}
