package dev.hedgerow.graph.commit;

import dev.hedgerow.graph.storage.DegreeLimit;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.store.Key;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What a {@link ChangeChecker} must know of a writer besides its changes.
 *
 * @param isDirect whether the writer has chosen the values, unlike a merge, a revert or an erasure.
 *     Then it retires ids, and must leave the values of a source alone on every branch.
 * @param unread the rows that are not among the changes, because their key is unknown
 * @param progress gets the number of steps: one for each row, and one more for a new or deleted
 *     relationship
 * @param seenNodes whether the writer vouches for the stored node with this key, which is then not
 *     read
 * @param byTarget present if the writer has verified the ends of all relationships, and can list
 *     them in the order of their targets
 */
public record CheckOptions(
        boolean isDirect,
        NewRules newRules,
        UnreadRows unread,
        LongConsumer progress,
        Optional<Predicate<Key>> seenNodes,
        Optional<TargetOrder> byTarget) {
    public static CheckOptions direct() {
        return of(true, NewRules.NONE);
    }

    /** For a merge, a revert or an erasure, whose changes already include the retired ids. */
    public static CheckOptions derived(NewRules rules) {
        return of(false, rules);
    }

    private static CheckOptions of(boolean isDirect, NewRules rules) {
        return new CheckOptions(
                isDirect, rules, new UnreadRows(), _ -> {}, Optional.empty(), Optional.empty());
    }

    /**
     * The rules of a merged schema that are new to the branch.
     *
     * @param limits those that the stored nodes did not have to obey
     * @param rebuilt by type, the unique rules whose entries must be built
     * @param isRewritten whether a type can have stale rows, which lack their ends
     */
    public record NewRules(
            List<DegreeLimit> limits,
            IntFunction<List<Constraint.Unique>> rebuilt,
            IntPredicate isRewritten) {
        public static final NewRules NONE = new NewRules(List.of(), _ -> List.of(), _ -> false);
    }

    /** New relationships in the order of their targets. */
    public interface TargetOrder {
        /** Passes {@link TargetType#byTarget} and the source location of each one of a type. */
        void each(TargetType type, BiConsumer<byte[], Supplier<byte[]>> out);
    }

    public CheckOptions withUnread(UnreadRows rows) {
        return new CheckOptions(isDirect, newRules, rows, progress, seenNodes, byTarget);
    }

    public CheckOptions withProgress(LongConsumer steps) {
        return new CheckOptions(isDirect, newRules, unread, steps, seenNodes, byTarget);
    }

    public CheckOptions withSeenNodes(Predicate<Key> nodes) {
        return new CheckOptions(isDirect, newRules, unread, progress, Optional.of(nodes), byTarget);
    }

    public CheckOptions withTargetOrder(TargetOrder order) {
        return new CheckOptions(
                isDirect, newRules, unread, progress, seenNodes, Optional.of(order));
    }
}
