package dev.hedgerow.columns;

import dev.hedgerow.columns.chunk.ChunkTarget;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.ChangeColumns.States;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Moves the private version of a transaction to a later commit of its branch. The caller has
 * checked that those commits do not conflict with the transaction's changes, so both can be applied
 * in either order, and it takes the cheaper one.
 */
public final class PrivateVersions {
    /** Bytes of the rows of other commits that a private version takes in at once. */
    private static final int FOLLOWED_BYTES_MAX = 1 << 20;

    private PrivateVersions() {}

    /** Whether a commit follows that of a version, with no erasure between them. */
    public static boolean descends(Commit.Lineage later, GraphVersion earlier) {
        return later.epoch() == earlier.epoch()
                && later.commonUntil(earlier.lineage()).equals(earlier.commit());
    }

    /**
     * Applies the commits up to a view to a private version. Its entities keep their numbers.
     *
     * @param check is called again and again; it can end the work with an exception
     * @return empty if the commits and their rows are more than {@code costMax}, are large, or
     *     change the schema
     */
    public static Optional<GraphVersion> following(
            GraphVersion own, GraphView view, long costMax, Runnable check) {
        if (own.schema().version() != view.schema().version()) {
            return Optional.empty();
        }
        var changes = new ArrayList<Change>();
        long[] bytes = {0};
        boolean isComplete =
                view.distanceFrom(own.lineage(), costMax).isPresent()
                        && view.eachChangeFrom(
                                own.lineage(),
                                change -> {
                                    changes.add(change);
                                    bytes[0] += change.heapBytes();
                                    return bytes[0] <= FOLLOWED_BYTES_MAX;
                                });
        return isComplete
                ? Optional.of(
                        new GraphVersion(
                                        view.lineage(),
                                        own.tables().with(changes, check),
                                        own.size(),
                                        own.file(),
                                        own.indexes())
                                .withFill(own.fill()))
                : Optional.empty();
    }

    /** A version of an open graph with the uncommitted indexes and constraints of a transaction. */
    public static GraphVersion withSchema(
            GraphVersion version, Schema pending, ResourceAccount account) {
        return version.with(
                Layouts.migrated(
                        version.tables(),
                        MergedVersion.unsaved(pending),
                        ChunkTarget.charging(account)));
    }

    /**
     * The changes of a transaction, as views of the columns: how some entities of its private
     * version differ from the commit that it is based on.
     */
    public static List<Change> changes(GraphVersion base, GraphVersion own, Set<EntityKey> keys) {
        assert base.commit().equals(own.commit()) : "a private version is compared with its base";
        Function<EntityKey, States> compared = own.tables().comparedWith(base.tables());
        var changes = new ArrayList<Change>();
        for (EntityKey key : keys) {
            States states = compared.apply(key);
            if (!Objects.equals(states.before(), states.after())) {
                changes.add(states.toChange(own.schema(), key));
            }
        }
        return changes;
    }

    /** Applies the changes of a transaction to a committed version. */
    public static GraphVersion rebased(GraphVersion head, List<Change> changes, Runnable check) {
        return head.with(head.tables().with(changes, check));
    }
}
