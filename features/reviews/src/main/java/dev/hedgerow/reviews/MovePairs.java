package dev.hedgerow.reviews;

import dev.hedgerow.graph.Change.Kind;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.EntityKey.NodeKey;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.reviews.ReviewIndex.Row;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Infers which relationships of a review were moved, as Git infers renames
 * (docs/internals/reviews.md).
 *
 * <p>The ends of a relationship are immutable, so a move is stored as a deletion and an insertion.
 * The two are paired if they are the only deletion and the only insertion of their type at a common
 * source or target, and neither has another such match. Relationships that share both ends are
 * paired first. The result does not depend on the order of the rows, and takes linear time.
 */
final class MovePairs {
    /** The heap of one relationship's map entries. */
    private static final int ROW_BYTES = 400;

    private final List<Row> candidates;
    private final Set<EntityKey> createdOrDeletedNodes;
    private final Map<EntityKey, Row> partners = new HashMap<>();

    /** The relationships of one kind of change and one type at given ends; null is any node. */
    private record Bucket(
            Kind kind, String type, @Nullable NodeKey source, @Nullable NodeKey target) {
        static Bucket ofType(Row row) {
            return new Bucket(row.kind(), row.label(), null, null);
        }

        static Stream<Bucket> ofBothEnds(Row row) {
            return Stream.of(
                    new Bucket(
                            row.kind(),
                            row.label(),
                            row.nodes().getFirst(),
                            row.nodes().getLast()));
        }

        static Stream<Bucket> ofEachEnd(Row row) {
            return Stream.of(
                    new Bucket(row.kind(), row.label(), row.nodes().getFirst(), null),
                    new Bucket(row.kind(), row.label(), null, row.nodes().getLast()));
        }

        Bucket opposite() {
            return new Bucket(
                    kind == Kind.DELETED ? Kind.INSERTED : Kind.DELETED, type, source, target);
        }
    }

    /** Charges the current account. */
    MovePairs(List<Row> rows) {
        List<Row> edges =
                rows.stream().filter(row -> row.isEdge() && row.kind() != Kind.UPDATED).toList();
        Set<Bucket> types = edges.stream().map(Bucket::ofType).collect(Collectors.toSet());
        candidates =
                edges.stream()
                        .filter(row -> types.contains(Bucket.ofType(row).opposite()))
                        .toList();
        ResourceAccount.current().reserve((long) ROW_BYTES * candidates.size());
        createdOrDeletedNodes =
                rows.stream()
                        .filter(row -> !row.isEdge() && row.kind() != Kind.UPDATED)
                        .map(Row::key)
                        .collect(Collectors.toSet());
        pair(Bucket::ofBothEnds);
        pair(Bucket::ofEachEnd);
    }

    private void pair(Function<Row, Stream<Bucket>> buckets) {
        List<Row> rows = unpaired().toList();
        // The value is empty if the bucket has several rows.
        var onlyRow = new HashMap<Bucket, Optional<Row>>();
        for (Row row : rows) {
            buckets.apply(row)
                    .forEach(bucket ->
                            onlyRow.merge(bucket, Optional.of(row), (_, _) -> Optional.empty()));
        }
        Function<Row, List<Row>> matches =
                row ->
                        buckets.apply(row)
                                .filter(bucket ->
                                        onlyRow.getOrDefault(bucket, Optional.empty()).isPresent())
                                .flatMap(bucket ->
                                        onlyRow
                                                .getOrDefault(bucket.opposite(), Optional.empty())
                                                .stream())
                                .toList();
        for (Row row : rows) {
            List<Row> found = matches.apply(row);
            // One deleted and one new order of the same customer are usually unrelated.
            if (found.size() == 1
                    && matches.apply(found.getFirst()).size() == 1
                    && !(followsItsNode(row) && followsItsNode(found.getFirst()))) {
                partners.put(row.key(), found.getFirst());
            }
        }
    }

    private boolean followsItsNode(Row edge) {
        return edge.nodes().stream().anyMatch(createdOrDeletedNodes::contains);
    }

    private Stream<Row> unpaired() {
        return candidates.stream().filter(row -> !partners.containsKey(row.key()));
    }

    /** The other half of a move. */
    Optional<Row> partner(Row row) {
        return Optional.ofNullable(partners.get(row.key()));
    }

    /**
     * Both halves of every move that involves one of these relationships, or created or deleted
     * nodes.
     */
    List<EntityKey> involving(Set<EntityKey> keys) {
        return candidates.stream()
                .filter(row ->
                        keys.contains(row.key())
                                || row.nodes().stream()
                                        .filter(createdOrDeletedNodes::contains)
                                        .anyMatch(keys::contains))
                .flatMap(row ->
                        partner(row).stream().flatMap(other -> Stream.of(row.key(), other.key())))
                .toList();
    }

    /** The unpaired relationships outside these rows that could form a move with one inside. */
    List<EntityKey> possiblePartners(Set<EntityKey> keys) {
        Set<Bucket> wanted =
                unpaired()
                        .filter(row -> keys.contains(row.key()))
                        .flatMap(Bucket::ofEachEnd)
                        .map(Bucket::opposite)
                        .collect(Collectors.toSet());
        return unpaired()
                .filter(row ->
                        !keys.contains(row.key())
                                && Bucket.ofEachEnd(row).anyMatch(wanted::contains))
                .map(Row::key)
                .toList();
    }
}
