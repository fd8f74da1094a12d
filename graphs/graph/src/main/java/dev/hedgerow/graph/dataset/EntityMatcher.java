package dev.hedgerow.graph.dataset;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.baseline.Baseline;
import dev.hedgerow.graph.baseline.RowParts;
import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.load.tables.KeyJoin;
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
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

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

    /** Why an entity has a key, the best reason first. */
    private enum Rank {
        IMPORTED,
        FOREIGN,
        DELETED,
        /** Deleted, and an earlier release has removed it. */
        ABSENT,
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
     * Reads the entities of a type, as the stored side of a {@link KeyJoin}.
     *
     * @param names the labels or relationship types that can have keys
     * @param keys gives those of an entity. Each begins with whether it identifies at most one
     */
    Iterator<KeyedBytes> read(
            Baseline baseline,
            TypeRowCodec type,
            Set<String> names,
            BiFunction<byte[], OpenRow, List<Tuple>> keys) {
        baseline.join(
                type.type(),
                names,
                (key, imported, stored) -> {
                    List<Tuple> known =
                            imported == null
                                    ? List.of()
                                    : keys.apply(key, OpenRow.of(type.decode(imported.values())));
                    Rank rank =
                            stored != null
                                    ? Rank.IMPORTED
                                    : Objects.requireNonNull(imported).decisions().isAbsent()
                                            ? Rank.ABSENT
                                            : Rank.DELETED;
                    known.forEach(each -> add(each, rank, key));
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
        return sorter.sorted();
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

    boolean isEmpty() {
        return sorter.count() == 0;
    }

    /**
     * The ids among the entities with one key. Several are ambiguous, or else equal parallel
     * relationships. This finds the moves, so it must also get the keys that the files lack.
     */
    List<UUID> ids(Iterable<byte[]> entities) {
        var all = new ArrayList<Candidate>(1);
        boolean isUnique = false;
        for (byte[] value : entities) {
            isUnique = value[value.length - 1] == 1;
            all.add(
                    new Candidate(
                            RANKS.get(value[value.length - 2]),
                            SortKeys.ref(Arrays.copyOf(value, value.length - 2))));
            if (all.size() > FREE_CANDIDATES) {
                ResourceAccount.current().reserve(CANDIDATE_BYTES);
            }
        }
        if (all.size() <= 1) {
            return all.isEmpty() ? List.of() : List.of(id(all.getFirst().ref()));
        }
        ResourceAccount.current()
                .release((long) CANDIDATE_BYTES * Math.max(0, all.size() - FREE_CANDIDATES));

        Function<Rank, List<Ref>> of =
                rank ->
                        all.stream()
                                .filter(each -> each.rank() == rank)
                                .map(Candidate::ref)
                                .toList();
        List<Ref> deleted =
                Stream.of(Rank.DELETED, Rank.ABSENT).map(of).flatMap(List::stream).toList();
        List<Ref> foreign = of.apply(Rank.FOREIGN);
        for (int i = 0;
                i < Math.min(deleted.size(), foreign.size()) && (!isUnique || all.size() == 2);
                i++) {
            moves.accept(deleted.get(i), foreign.get(i));
        }
        Rank best = Collections.min(all, Comparator.comparing(Candidate::rank)).rank();
        // After a change of the key, deleted entities can share one. Nobody could tell them apart.
        Stream<Ref> found =
                isUnique
                        ? of.apply(best).stream()
                                .limit(best == Rank.DELETED || best == Rank.ABSENT ? 1 : all.size())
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
