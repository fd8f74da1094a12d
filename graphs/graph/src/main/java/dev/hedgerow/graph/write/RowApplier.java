package dev.hedgerow.graph.write;

import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.write.ChangeSet.StagedEntity;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.OpenRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Applies rows to a change set in their order. Each row sees the effect of the rows before it. */
public final class RowApplier {
    private final ChangeSet changeSet;
    private final ChangeSetReader reader;
    private final RowMapper rowMapper;
    private final Violations violations;
    private final List<String> outdated = new ArrayList<>();

    RowApplier(
            ChangeSet changeSet,
            ChangeSetReader reader,
            RowMapper rowMapper,
            Violations violations) {
        this.changeSet = changeSet;
        this.reader = reader;
        this.rowMapper = rowMapper;
        this.violations = violations;
    }

    /** The keys of rows whose {@code ifVersion} does not match. */
    List<String> outdated() {
        return outdated;
    }

    void apply(TypedRow row) {
        StagedEntity entry = reader.take(row);
        if (!row.ifVersion().map(requested -> matches(entry, requested)).orElse(true)) {
            outdated.add(rowMapper.key(row.ref()).toString());
            return;
        }
        boolean there = entry.after() != null;
        if (there && row.op() == RowOperation.INSERT) {
            violations.add(existing(row.place(), rowMapper.key(row.ref())));
        } else if (!there && (row.op() == RowOperation.UPDATE || row.op() == RowOperation.DELETE)) {
            violations.add(absent(row.place(), rowMapper.key(row.ref())));
        } else if (row.op() == RowOperation.DELETE) {
            delete(entry);
        } else {
            @Nullable Map<Integer, Object> after = row.onto(entry.after(), violations);
            if (after != null) {
                changeSet.set(entry, after);
            }
        }
    }

    /**
     * Retires the ids of an open graph's entities that have lost their identity. It follows the
     * last row.
     */
    void retireIds() {
        for (StagedEntity entry :
                rowMapper.schema().isOpen()
                        ? List.copyOf(changeSet.all())
                        : List.<StagedEntity>of()) {
            rowMapper
                    .retiredBy(entry.ref(), entry.before(), entry.after())
                    .ifPresent(id ->
                            changeSet.set(
                                    reader.take(rowMapper.retired(id), entry.place()),
                                    Map.of(OpenRow.ID, id)));
        }
    }

    /** Reports an insert of an existing entity. */
    public static Violation existing(String place, EntityKey key) {
        return new Violation(
                place,
                key + " already exists",
                "use upsert to replace it, or merge to change some properties");
    }

    /** Reports a change or deletion of a missing entity. */
    public static Violation absent(String place, EntityKey key) {
        return new Violation(place, key + " does not exist", "check the type and key");
    }

    /**
     * Whether the version matches. An earlier row of the same request can have changed the entity.
     */
    private static boolean matches(StagedEntity entry, CommitTimestamp requested) {
        return entry.before() != null && entry.version().equals(requested);
    }

    /** Deletes a node with its relationships, or a relationship. */
    void delete(StagedEntity entry) {
        changeSet.set(entry, null);
        if (entry.ref() instanceof NodeRef node) {
            for (EdgeRef edge : reader.edgesOf(node)) {
                changeSet.set(reader.take(edge, entry.place()), null);
            }
        }
    }
}
