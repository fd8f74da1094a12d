package dev.hedgerow.search.index;

import dev.hedgerow.search.IndexDefinition;
import dev.hedgerow.search.segment.Mask;
import dev.hedgerow.search.segment.Segment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which documents become a new segment. A merge indexes the live documents again, from the
 * values of its version. Segments of similar size are merged, so a document is indexed a
 * logarithmic number of times (Bentley and Saxe, 1980).
 *
 * @param flushWeight a shorter tail gets no shared segment
 * @param segmentWeight about the most of one segment
 */
record MergePolicy(long flushWeight, long segmentWeight) {
    /** A query indexes so much text in about a tenth of a second. */
    private static final long TEXT_FLUSH = 1 << 20;

    /** A query compares so many bytes of vectors in a few milliseconds. */
    private static final long VECTOR_FLUSH = 4 << 20;

    private static final int MERGED_MIN = 3;

    /** The entities of a new segment. */
    record Plan(long[] entities, long weight) {}

    static MergePolicy of(IndexDefinition definition, long segmentWeight) {
        long flush =
                definition.content() instanceof IndexDefinition.Text ? TEXT_FLUSH : VECTOR_FLUSH;
        return new MergePolicy(Math.min(flush, segmentWeight / 4), segmentWeight);
    }

    boolean hasLongTail(IndexVersion version) {
        return version.tailWeight() >= flushWeight;
    }

    /** The private segments that join the tail when a query indexes it. */
    List<Mask> absorbedByTail(IndexVersion version, Set<Segment> shared) {
        var absorbed = new ArrayList<Mask>();
        long weight = version.tailWeight();
        for (Mask mask : bySize(version, shared, false)) {
            if (mask.weight() <= weight && weight + mask.weight() <= flushWeight) {
                absorbed.add(mask);
                weight += mask.weight();
            }
        }
        return absorbed;
    }

    /** Whether there is a {@link #plan}. It is asked for each search. */
    boolean hasWork(IndexVersion version, Set<Segment> shared) {
        return hasLongTail(version) || !merged(version, shared).isEmpty();
    }

    Optional<Plan> plan(IndexVersion version, Set<Segment> shared) {
        if (hasLongTail(version)) {
            // equal parts, so that the last one is not too short for a segment
            long weight =
                    Math.ceilDiv(
                            version.tailWeight(),
                            Math.ceilDiv(version.tailWeight(), segmentWeight));
            return Optional.of(new Plan(version.tail(weight).toArray(), weight));
        }
        List<Mask> merged = merged(version, shared);
        return merged.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Plan(
                                merged.stream().flatMapToLong(Mask::entities).sorted().toArray(),
                                weight(merged)));
    }

    private List<Mask> merged(IndexVersion version, Set<Segment> shared) {
        List<Mask> own = bySize(version, shared, false);
        if (own.size() > 1 && weight(own) >= flushWeight) {
            return own;
        }
        List<Mask> masks = bySize(version, shared, true);
        for (int count = masks.size(); count >= MERGED_MIN; count--) {
            long weight = weight(masks.subList(0, count));
            if (weight <= segmentWeight && 2 * masks.get(count - 1).weight() <= weight) {
                return masks.subList(0, count);
            }
        }
        return masks.stream()
                .filter(mask -> 3L * mask.size() < mask.segment().size())
                .limit(1)
                .toList();
    }

    private static List<Mask> bySize(IndexVersion version, Set<Segment> shared, boolean isShared) {
        return version.segments().stream()
                .filter(mask -> shared.contains(mask.segment()) == isShared)
                .sorted(Comparator.comparingLong(Mask::weight))
                .toList();
    }

    private static long weight(List<Mask> masks) {
        return masks.stream().mapToLong(Mask::weight).sum();
    }
}
