package dev.hedgerow.graph;

import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.write.RowValidator;
import dev.hedgerow.graph.write.Uniqueness;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The unique values that the statements of an open transaction have taken and released. This class
 * finds a duplicate at the statement that creates it, and the commit checks the values again. Not
 * thread-safe.
 */
public final class UniqueClaims {
    private final GraphContext context;

    /** The holder of each value, which is empty if the transaction has released the value. */
    private final Map<Value, Optional<Ref>> holders = new HashMap<>();

    /** The values that no entity had at the head when a statement took them. */
    private final Set<Value> free = new LinkedHashSet<>();

    /**
     * The entry of an entity in a unique constraint.
     *
     * @param type the number of the entity's type
     */
    public record Value(int type, Tuple values) {}

    /** An entity takes or releases a value. */
    private record Move(Ref entity, Value value, boolean isTaken) {}

    UniqueClaims(GraphContext context) {
        this.context = context;
    }

    /** Returns the values that the changes take or release. */
    public List<Value> changedBy(Schema schema, List<Change> changes) {
        return moves(schema, changes).stream().map(Move::value).toList();
    }

    /** Adds changes without a check. */
    public void add(Schema schema, List<Change> changes) {
        moves(schema, changes)
                .forEach(move ->
                        holders.put(
                                move.value(),
                                move.isTaken() ? Optional.of(move.entity()) : Optional.empty()));
    }

    /**
     * Adds the changes of a statement.
     *
     * @throws HedgerowException ROWS_INVALID if another entity has one of their values, in the
     *     transaction or at the head of the branch; TRANSACTION_CONFLICT if that entity got the
     *     value after the snapshot
     */
    public void check(
            String branch, CommitTimestamp snapshot, Schema schema, List<Change> changes) {
        List<Move> moves = moves(schema, changes);
        if (moves.isEmpty()) {
            return;
        }
        RowMapper rows = context.rows(schema.version());
        try (var head = BranchSnapshot.open(context, new ViewAddress.Head(branch))) {
            for (Move move : moves) {
                Optional<Ref> known =
                        holders.put(
                                move.value(),
                                move.isTaken() ? Optional.of(move.entity()) : Optional.empty());
                if (move.isTaken()) {
                    Objects.requireNonNullElseGet(
                                    known, () -> stored(head.layers(), snapshot, move))
                            .ifPresent(other -> refuse(rows, move, other));
                }
            }
        }
    }

    private Optional<Ref> stored(BranchOverlay head, CommitTimestamp snapshot, Move move) {
        Optional<Reader.Entry> entry = entry(head, move.value());
        if (entry.isEmpty()) {
            free.add(move.value());
        } else if (entry.get().stamp().isAfter(snapshot) && head.head().isAfter(snapshot)) {
            throw conflict();
        }
        return entry.map(found -> Uniqueness.holder(move.entity(), found));
    }

    private static Optional<Reader.Entry> entry(BranchOverlay head, Value value) {
        return head.get(space -> space.unique(value.type(), value.values()));
    }

    /**
     * Distinguishes a conflict from a violation, after the commit was rejected.
     *
     * @throws HedgerowException TRANSACTION_CONFLICT if another commit has taken a value that was
     *     free at its statement
     */
    public void requireStillFree(String branch) {
        if (free.isEmpty()) {
            return;
        }
        try (var head = BranchSnapshot.open(context, new ViewAddress.Head(branch))) {
            if (free.stream().anyMatch(value -> entry(head.layers(), value).isPresent())) {
                throw conflict();
            }
        }
    }

    private static HedgerowException conflict() {
        return HedgerowException.of(
                Failure.TRANSACTION_CONFLICT,
                "A concurrent commit wrote the same unique value as this transaction. Nothing was written. Run it again.");
    }

    private static void refuse(RowMapper rows, Move move, Ref other) {
        Violation violation =
                Uniqueness.duplicate(
                        rows,
                        rows.key(move.entity()).toString(),
                        move.entity(),
                        other,
                        move.value().values());
        var _ = new WriteOutcome.Rejected(List.of(violation), 1).orThrow();
    }

    /** Lists the releases before the acquisitions, so that two entities can swap their values. */
    private List<Move> moves(Schema schema, List<Change> changes) {
        RowMapper rows = context.rows(schema.version());
        if (rows.all().stream().allMatch(type -> type.uniques().isEmpty())) {
            return List.of();
        }
        var moves = new ArrayList<Move>();
        for (Change change : changes) {
            switch (change) {
                case Change.OfNode(_, _, Optional<Node> before, Optional<Node> after, _) ->
                        collect(
                                rows.of(after.or(() -> before).orElseThrow().type()),
                                change,
                                before.map(Node::values),
                                after.map(Node::values),
                                moves);
                case Change.OfEdge(_, _, Optional<Edge> before, Optional<Edge> after) ->
                        collect(
                                rows.of(after.or(() -> before).orElseThrow().type()),
                                change,
                                before.map(Edge::values),
                                after.map(Edge::values),
                                moves);
            }
        }
        moves.sort(Comparator.comparing(Move::isTaken));
        return moves;
    }

    private static void collect(
            TypeRowCodec type,
            Change change,
            Optional<Map<Integer, Object>> before,
            Optional<Map<Integer, Object>> after,
            List<Move> moves) {
        for (Constraint.Unique unique : type.uniques()) {
            if (type.keeps(unique, before.orElse(null), after.orElse(null))) {
                continue;
            }
            Ref ref = RowValidator.ref(change);
            Optional<Tuple> old = type.unique(unique, ref, before.orElse(null));
            Optional<Tuple> now = type.unique(unique, ref, after.orElse(null));
            if (!old.equals(now)) {
                old.ifPresent(
                        values -> moves.add(new Move(ref, new Value(ref.type(), values), false)));
                now.ifPresent(
                        values -> moves.add(new Move(ref, new Value(ref.type(), values), true)));
            }
        }
    }
}
