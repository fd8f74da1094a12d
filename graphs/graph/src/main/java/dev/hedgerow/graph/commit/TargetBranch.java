package dev.hedgerow.graph.commit;

import dev.hedgerow.graph.branch.Ownership;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.SortedLookup;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The branch that a commit changes, as its checks read it. Few changes are checked by point reads
 * through their transaction, so that writers of different keys do not conflict. Many are checked by
 * ascending scans of a snapshot, which a lock or a conflict on all rows keeps true.
 */
public final class TargetBranch {
    /** A transaction with more rows reads whole ranges instead of single keys. */
    public static final int POINT_READS_MAX = 20_000;

    private final BranchOverlay state;
    private final RowMapper rows;
    private final SourceLocations locations;
    private final Optional<Transaction> pointReads;
    private final boolean canBeOwned;
    private final Map<Integer, TargetType> types = new HashMap<>();
    private @Nullable TargetType last;

    private TargetBranch(
            BranchOverlay state,
            RowMapper rows,
            SourceLocations locations,
            Optional<Transaction> pointReads,
            boolean canBeOwned) {
        this.canBeOwned = canBeOwned;
        this.state = state;
        this.rows = rows;
        this.locations = locations;
        this.pointReads = pointReads;
    }

    /** A snapshot, which is scanned. */
    public static TargetBranch scanned(
            BranchOverlay state, RowMapper rows, SourceLocations locations) {
        return new TargetBranch(state, rows, locations, Optional.empty(), true);
    }

    /** A state that is read by key through a transaction. */
    public static TargetBranch byKey(
            Transaction tx, BranchRecord branch, BranchOverlay state, RowMapper rows) {
        return new TargetBranch(
                state, rows, new SourceLocations(), Optional.of(tx), canBeOwned(branch));
    }

    private static boolean canBeOwned(BranchRecord branch) {
        return branch.hasSource() || branch.number() != BranchRecord.MAIN;
    }

    /** A branch in a transaction that changes about so many rows. */
    public static TargetBranch in(
            Transaction tx,
            GraphContext context,
            BranchRecord branch,
            int size,
            SourceLocations locations) {
        RowMapper rows = context.rows(branch);
        if (size <= POINT_READS_MAX) {
            return new TargetBranch(
                    BranchOverlay.of(context, branch, tx),
                    rows,
                    locations,
                    Optional.of(tx),
                    canBeOwned(branch));
        }
        BranchOverlay state = BranchOverlay.snapshot(context, branch, tx);
        state.space().rows().forEach(tx::addReadConflict);
        return scanned(state, rows, locations);
    }

    /** The branch before the commit. */
    public BranchOverlay state() {
        return state;
    }

    public RowMapper rows() {
        return rows;
    }

    Lookup lookup(Function<BranchKeys, Key> prefix) {
        if (pointReads.isEmpty()) {
            return new SortedLookup(state, prefix)::get;
        }
        return (encoded, from, to) ->
                state.get(space -> prefix.apply(space).with(encoded, from, to));
    }

    /** What a source owns of the branch; see {@link CheckOptions#isDirect}. */
    Ownership ownership(GraphContext context, boolean isDirect) {
        if (!canBeOwned) {
            return Ownership.NONE;
        }
        Reader top = state.top().reader();
        return isDirect
                ? Ownership.ofWrites(context, top, state.space())
                : Ownership.of(context.policy(), top, state.space());
    }

    boolean isReadByKey() {
        return pointReads.isPresent();
    }

    /** Makes the commit depend on a key as if it had read it. */
    public void dependOn(Key key) {
        if (pointReads.isPresent()) {
            pointReads.get().addReadConflict(key);
        }
    }

    /** Whether a type has no rows, if that can be read without a conflict with each writer. */
    boolean isKnownEmpty(EntityType type) {
        return pointReads.isEmpty() && state.count(type) == 0;
    }

    public TargetType type(EntityType type) {
        return types.computeIfAbsent(
                type.number(),
                _ ->
                        new TargetType(
                                rows.of(type),
                                state.space().rowPrefix(type),
                                lookup(space -> space.rowPrefix(type)),
                                this::place));
    }

    /** The type of a row. */
    public TargetType typeOf(byte[] sortKey) {
        if (last == null || !last.has(sortKey)) {
            last = type(rows.schema().find(SortKeys.type(sortKey)).orElseThrow());
        }
        return last;
    }

    /** All types, in the order of their sort keys. */
    public List<TargetType> types() {
        return rows.stored().stream()
                .map(each -> type(each.type()))
                .sorted(Comparator.comparing(TargetType::sortPrefix, Arrays::compareUnsigned))
                .toList();
    }

    /** The text of a {@linkplain SourceLocations source location}. */
    String place(byte[] location) {
        return SourceLocations.row(location)
                .map(ref -> rows.key(ref).toString())
                .orElseGet(() -> locations.decode(location));
    }
}
