package dev.hedgerow.graph.dataset;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.load.LoadedRow;
import dev.hedgerow.graph.load.PeekingCursor;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Tuple;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes or relationships of an open graph and of a baseline, sorted by the keys that files name
 * them by.
 *
 * <p>An imported entity keeps its id, even if a user has changed its key. If it was deleted and
 * another entity has its key, as after {@code unify}, the baseline follows that one.
 */
final class EntityMatcher implements AutoCloseable {
    private static final int CANDIDATE_BYTES = 300;
    private static final int FREE_CANDIDATES = 100;
    private static final List<Rank> RANKS = List.of(Rank.values());

    private final ExternalSorter sorter;
    private final BiConsumer<Ref, Ref> moves;
    private @Nullable PeekingCursor sorted;

    /** Why an entity has a key, the best reason first. */
    private enum Rank {
        IMPORTED,
        FOREIGN,
        DELETED,
        REKEYED
    }

    private record Candidate(Rank rank, Ref ref) {}

    /**
     * @param moves receives an imported entity that was deleted, and the one in its place
     */
    EntityMatcher(LoadRequest.Limits limits, BiConsumer<Ref, Ref> moves) {
        sorter = new ExternalSorter(limits.folder(), limits.partBytes());
        this.moves = moves;
    }

    /**
     * Reads all entities of a type.
     *
     * @param keys gives those of an entity. Each begins with whether it identifies at most one
     */
    void read(Baseline baseline, TypeRowCodec type, BiFunction<byte[], OpenRow, List<Tuple>> keys) {
        baseline.join(
                type.type(),
                (key, imported, stored) -> {
                    List<Tuple> known =
                            imported == null
                                    ? List.of()
                                    : keys.apply(key, OpenRow.of(type.decode(imported.values())));
                    known.forEach(
                            each -> add(each, stored == null ? Rank.DELETED : Rank.IMPORTED, key));
                    if (stored != null
                            && (imported == null
                                    || !RowParts.areEqual(type, stored, imported.values()))) {
                        for (Tuple each : keys.apply(key, OpenRow.of(type.decode(stored)))) {
                            if (imported == null || (each.bool(0) && !known.contains(each))) {
                                add(each, imported == null ? Rank.FOREIGN : Rank.REKEYED, key);
                            }
                        }
                    }
                });
        sorted = new PeekingCursor(sorter.sorted());
    }

    private void add(Tuple key, Rank rank, byte[] entity) {
        sorter.add(
                key.encode(),
                ByteBuffer.allocate(entity.length + 2)
                        .put(entity)
                        .put((byte) RANKS.indexOf(rank))
                        .put((byte) (key.bool(0) ? 1 : 0))
                        .array());
    }

    /**
     * The ids with a key. Several are ambiguous, or else equal parallel relationships. Keys must
     * ascend.
     */
    List<UUID> find(byte[] key) {
        PeekingCursor cursor = Objects.requireNonNull(sorted);
        for (KeyedBytes next = cursor.peek();
                next != null && Arrays.compareUnsigned(next.key(), key) <= 0;
                next = cursor.peek()) {
            List<UUID> ids = take(cursor, next);
            if (Arrays.equals(next.key(), key)) {
                return ids;
            }
        }
        return List.of();
    }

    boolean isEmpty() {
        return sorter.count() == 0;
    }

    /** Finds the moves among the remaining keys. */
    void finish() {
        var _ = find(new byte[] {(byte) 0xff});
    }

    private List<UUID> take(PeekingCursor cursor, KeyedBytes first) {
        var all = new ArrayList<Candidate>(1);
        for (; cursor.has(first.key()); cursor.next()) {
            byte[] value = Objects.requireNonNull(cursor.peek()).value();
            all.add(
                    new Candidate(
                            RANKS.get(value[value.length - 2]),
                            LoadedRow.ref(Arrays.copyOf(value, value.length - 2))));
            if (all.size() > FREE_CANDIDATES) {
                ResourceAccount.current().reserve(CANDIDATE_BYTES);
            }
        }
        if (all.size() == 1) {
            return List.of(id(all.getFirst().ref()));
        }
        ResourceAccount.current()
                .release((long) CANDIDATE_BYTES * Math.max(0, all.size() - FREE_CANDIDATES));
        boolean isUnique = first.value()[first.value().length - 1] == 1;
        Function<Rank, List<Ref>> of =
                rank ->
                        all.stream()
                                .filter(each -> each.rank() == rank)
                                .map(Candidate::ref)
                                .toList();
        List<Ref> deleted = of.apply(Rank.DELETED);
        List<Ref> foreign = of.apply(Rank.FOREIGN);
        for (int i = 0;
                i < Math.min(deleted.size(), foreign.size()) && (!isUnique || all.size() == 2);
                i++) {
            moves.accept(deleted.get(i), foreign.get(i));
        }
        Stream<Ref> found =
                isUnique
                        ? of
                                .apply(
                                        Collections.min(all, Comparator.comparing(Candidate::rank))
                                                .rank())
                                .stream()
                        : Stream.concat(
                                Stream.concat(of.apply(Rank.IMPORTED).stream(), foreign.stream()),
                                deleted.stream().skip(foreign.size()));
        return found.map(EntityMatcher::id).toList();
    }

    private static UUID id(Ref ref) {
        return (UUID)
                Objects.requireNonNull(
                        ref instanceof Ref.EdgeRef edge ? edge.key().get(1) : ref.tuple().get(0));
    }

    @Override
    public void close() {
        sorter.close();
    }
}
