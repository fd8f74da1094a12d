package dev.hedgerow.graph;

import dev.hedgerow.graph.commit.RowViolations;
import dev.hedgerow.graph.commit.UniqueCheck;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Tuple;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The unique values that the statements of an open transaction have taken and released. This class
 * finds a duplicate at the statement that creates it, and the commit checks the values again. Not
 * thread-safe.
 */
public final class UniqueClaims {
    private final GraphContext context;

    /** The holder of each value, which is empty if the transaction has released the value. */
    private final Map<ByteBuffer, Optional<byte[]>> holders = new HashMap<>();

    /** The values that no entity had at the head when a statement took them. */
    private final List<byte[]> free = new ArrayList<>();

    /**
     * The entry of an entity in a unique constraint.
     *
     * @param type the number of the entity's type
     */
    public record Value(int type, Tuple values) {}

    /** An entity takes or releases a value. */
    private record Move(Ref entity, Tuple values, boolean isClaim) {}

    UniqueClaims(GraphContext context) {
        this.context = context;
    }

    /** Returns the values that the changes take or release. */
    public List<Value> changedBy(Schema schema, List<Change> changes) {
        return moves(schema, changes).stream()
                .map(move -> new Value(move.entity().type(), move.values()))
                .toList();
    }

    /** Adds changes that were checked under another schema. */
    public void add(Schema schema, List<Change> changes) {
        decide(moves(schema, changes), _ -> Optional.empty(), _ -> {});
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
        try (var head = BranchSnapshot.open(context, new ViewAddress.Head(branch))) {
            decide(
                    moves,
                    key -> stored(head.layers(), snapshot, key),
                    duplicate -> refuse(context.rows(schema.version()), duplicate));
        }
    }

    private void decide(
            List<Move> moves,
            Function<byte[], Optional<byte[]>> stored,
            Consumer<UniqueCheck.Duplicate> duplicates) {
        try (var check = new UniqueCheck(context.loads().folder(), context.loads().partBytes())) {
            moves.forEach(move -> check.add(move.entity(), move.values(), move.isClaim()));
            check.decide(
                    new UniqueCheck.Index() {
                        @Override
                        public Optional<byte[]> holder(byte[] key) {
                            return Objects.requireNonNullElseGet(
                                    holders.get(ByteBuffer.wrap(key)), () -> stored.apply(key));
                        }

                        @Override
                        public void put(byte[] key, byte[] entity) {
                            holders.put(ByteBuffer.wrap(key), Optional.of(entity));
                        }

                        @Override
                        public void remove(byte[] key) {
                            holders.put(ByteBuffer.wrap(key), Optional.empty());
                        }
                    },
                    duplicates);
        }
    }

    private Optional<byte[]> stored(BranchOverlay head, CommitTimestamp snapshot, byte[] key) {
        Optional<Reader.Entry> entry = entry(head, key);
        if (entry.isEmpty()) {
            free.add(key);
        } else if (entry.get().stamp().isAfter(snapshot) && head.head().isAfter(snapshot)) {
            throw conflict();
        }
        return entry.map(Reader.Entry::value);
    }

    private static Optional<Reader.Entry> entry(BranchOverlay head, byte[] key) {
        return head.get(space -> space.uniquePrefix().with(key, 0, key.length));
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

    private static void refuse(RowMapper rows, UniqueCheck.Duplicate duplicate) {
        String place = rows.key(duplicate.claimant(rows.schema())).toString();
        var _ =
                new WriteOutcome.Rejected(
                                List.of(RowViolations.duplicate(rows, place, duplicate)), 1)
                        .orThrow();
    }

    private List<Move> moves(Schema schema, List<Change> changes) {
        RowMapper rows = context.rows(schema.version());
        if (rows.all().stream().allMatch(type -> type.uniques().isEmpty())) {
            return List.of();
        }
        var moves = new ArrayList<Move>();
        for (Change change : changes) {
            UniqueCheck.eachClaimOrRelease(
                    rows.of(change.type()),
                    () -> Ref.of(change),
                    change.oldValues().orElse(null),
                    change.newValues().orElse(null),
                    (entity, values, isClaim) -> moves.add(new Move(entity, values, isClaim)));
        }
        return moves;
    }
}
