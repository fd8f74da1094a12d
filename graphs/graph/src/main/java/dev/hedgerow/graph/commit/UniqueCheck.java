package dev.hedgerow.graph.commit;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Tuple;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Enforces unique constraints, for commits, open transactions and schema changes.
 *
 * <p>A check of one row at a time would reject two rows that exchange their values. So each changed
 * row <i>releases</i> its old values and <i>claims</i> its new ones, and these records are sorted
 * by type, constraint and values. {@link #decide} then meets the releases of a value, and after
 * them its claims: at most one entity may claim it, and its stored holder, if there is one, must
 * have released it.
 */
public final class UniqueCheck implements AutoCloseable {
    private static final byte CLAIM = 1;
    private static final int ENTITY = Integer.BYTES;

    /** From {@code [key of the entry][1 B claim]} to {@code [4 B length][entity][location]}. */
    private final ExternalSorter sorter;

    /**
     * The entries of unique constraints. A key is the tuple of type, constraint and values, and an
     * entity is its key within the type. Both are encoded.
     */
    public interface Index {
        /** Has no entries, and takes none. */
        Index EMPTY =
                new Index() {
                    @Override
                    public Optional<byte[]> holder(byte[] key) {
                        return Optional.empty();
                    }

                    @Override
                    public void put(byte[] key, byte[] entity) {}

                    @Override
                    public void remove(byte[] key) {}
                };

        /** Keys are requested in ascending order. */
        Optional<byte[]> holder(byte[] key);

        void put(byte[] key, byte[] entity);

        void remove(byte[] key);
    }

    /** Receives the values that a row claims or releases, after the number of their constraint. */
    public interface ClaimConsumer {
        void accept(Ref entity, Tuple values, boolean isClaim);
    }

    /**
     * An entity claims values that another one has.
     *
     * @param values the number of the constraint, and then the values
     * @param location that of the claimant
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Duplicate(int type, Tuple values, Tuple claimant, Tuple holder, byte[] location) {
        public Ref claimant(Schema schema) {
            return Ref.of(schema.find(type).orElseThrow(), claimant);
        }

        public Ref holder(Schema schema) {
            return Ref.of(schema.find(type).orElseThrow(), holder);
        }
    }

    /** See {@link ExternalSorter}. */
    public UniqueCheck(Path folder, int bufferBytes) {
        sorter = new ExternalSorter(folder, bufferBytes);
    }

    /** Passes what a change of a row releases and claims. Null stands for no row. */
    public static void eachClaimOrRelease(
            TypeRowCodec type,
            Supplier<Ref> ref,
            @Nullable Map<Integer, Object> before,
            @Nullable Map<Integer, Object> after,
            ClaimConsumer out) {
        for (Constraint.Unique unique : type.uniques()) {
            if (!type.keeps(unique, before, after)) {
                Ref row = ref.get();
                eachClaimOrRelease(
                        row,
                        type.unique(unique, row, before),
                        type.unique(unique, row, after),
                        out);
            }
        }
    }

    static void eachClaimOrRelease(
            Ref row, Optional<Tuple> before, Optional<Tuple> after, ClaimConsumer out) {
        if (!before.equals(after)) {
            before.ifPresent(values -> out.accept(row, values, false));
            after.ifPresent(values -> out.accept(row, values, true));
        }
    }

    void add(
            RowChange row,
            @Nullable Map<Integer, Object> before,
            @Nullable Map<Integer, Object> after) {
        eachClaimOrRelease(
                row.type().rows(),
                row::ref,
                before,
                after,
                (_, values, isClaim) -> add(row, values.encode(), isClaim));
    }

    void add(RowChange row, byte[] values, boolean isClaim) {
        byte[] type = row.type().number();
        byte[] key = Arrays.copyOf(type, type.length + values.length);
        System.arraycopy(values, 0, key, type.length, values.length);
        add(key, isClaim, row.ownKey(), row.location());
    }

    /** Adds a claim or a release of an entity that has no source location. */
    public void add(Ref entity, Tuple values, boolean isClaim) {
        add(
                Tuple.of(entity.type()).with(values).encode(),
                isClaim,
                entity.tuple().encode(),
                SourceLocations.merge());
    }

    private void add(byte[] key, boolean isClaim, byte[] entity, byte[] location) {
        byte[] ordered = Arrays.copyOf(key, key.length + 1);
        ordered[key.length] = isClaim ? CLAIM : 0;
        sorter.add(
                ordered,
                ByteBuffer.allocate(ENTITY + entity.length + location.length)
                        .putInt(entity.length)
                        .put(entity)
                        .put(location)
                        .array());
    }

    /** Checks everything that was added, and updates the index. The first claim of a value wins. */
    public void decide(Index index, Consumer<Duplicate> duplicates) {
        var sorted = new PeekingCursor(sorter.sorted());
        for (KeyedBytes first = sorted.peek(); first != null; first = sorted.peek()) {
            decide(Arrays.copyOf(first.key(), first.key().length - 1), sorted, index, duplicates);
        }
    }

    /** Takes the records of one value. Millions of rows can claim it, so they are not kept. */
    private static void decide(
            byte[] key, PeekingCursor sorted, Index index, Consumer<Duplicate> duplicates) {
        var released = new HashSet<ByteBuffer>();
        KeyedBytes winner = null;
        for (KeyedBytes record = sorted.peek(key);
                record != null && record.key().length == key.length + 1;
                record = sorted.peek(key)) {
            if (record.key()[key.length] != CLAIM) {
                released.add(ByteBuffer.wrap(entity(record)));
            } else if (released.isEmpty() || !released.contains(ByteBuffer.wrap(entity(record)))) {
                if (winner == null) {
                    winner = record;
                } else {
                    duplicates.accept(duplicate(key, record, entity(winner)));
                }
            }
            sorted.next();
        }
        if (winner == null) {
            index.remove(key);
            return;
        }
        byte[] entity = entity(winner);
        byte[] holder = index.holder(key).orElse(null);
        if (holder == null || released.contains(ByteBuffer.wrap(holder))) {
            index.put(key, entity);
        } else if (!Arrays.equals(holder, entity)) {
            duplicates.accept(duplicate(key, winner, holder));
        }
    }

    private static byte[] entity(KeyedBytes record) {
        return Arrays.copyOfRange(
                record.value(), ENTITY, ENTITY + ByteBuffer.wrap(record.value()).getInt());
    }

    private static Duplicate duplicate(byte[] entry, KeyedBytes claim, byte[] holder) {
        Tuple key = Tuple.decode(entry);
        byte[] entity = entity(claim);
        return new Duplicate(
                Math.toIntExact(key.number(0)),
                key.from(1),
                Tuple.decode(entity),
                Tuple.decode(holder),
                Arrays.copyOfRange(claim.value(), ENTITY + entity.length, claim.value().length));
    }

    @Override
    public void close() {
        sorter.close();
    }
}
