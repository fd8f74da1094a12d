package dev.hedgerow.graph.write;

import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.commit.RowViolations;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.write.ChangeSet.StagedEntity;
import dev.hedgerow.kernel.CommitTimestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Applies rows to a change set in their order. Each row sees the effect of the rows before it. */
final class RowApplier {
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
        StagedEntity entry = reader.take(row.ref(), row.place());
        if (!row.ifVersion().map(requested -> matches(entry, requested)).orElse(true)) {
            outdated.add(rowMapper.key(row.ref()).toString());
            return;
        }
        boolean there = entry.after() != null;
        if (there && row.op() == RowOperation.INSERT) {
            violations.add(RowViolations.existing(row.place(), rowMapper.key(row.ref())));
        } else if (!there && (row.op() == RowOperation.UPDATE || row.op() == RowOperation.DELETE)) {
            violations.add(RowViolations.absent(row.place(), rowMapper.key(row.ref())));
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
