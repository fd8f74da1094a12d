package dev.hedgerow.search.segment;

import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.Documents;
import dev.hedgerow.search.Hit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/** The best hits so far, in a heap. Equal scores are ordered by key, so the result is unique. */
public final class TopHits implements AutoCloseable {
    private static final int HIT_BYTES = 40;
    private static final int HITS_PER_STEP = 1_024;

    private final int limit;
    private final ResourceAccount account;
    private final Comparator<Hit> bestFirst;
    private final PriorityQueue<Hit> heap;
    private long reserved;
    private float threshold = Float.NEGATIVE_INFINITY;

    /**
     * @param limit at least 1
     */
    public TopHits(int limit, Documents documents, ResourceAccount account) {
        this.limit = limit;
        this.account = account;
        bestFirst =
                (one, other) ->
                        one.score() == other.score()
                                ? documents.compare(one.entity(), other.entity())
                                : Float.compare(other.score(), one.score());
        heap = new PriorityQueue<>(bestFirst.reversed());
    }

    public int limit() {
        return limit;
    }

    /** The least score that can still get in. */
    public float threshold() {
        return threshold;
    }

    public void offer(long entity, float score) {
        if (score < threshold) {
            return;
        }
        var hit = new Hit(entity, score);
        if (heap.size() < limit) {
            heap.add(hit);
            if (heap.size() % HITS_PER_STEP == 0) {
                account.reserve(HITS_PER_STEP * HIT_BYTES);
                reserved += HITS_PER_STEP * HIT_BYTES;
            }
        } else if (bestFirst.compare(hit, heap.element()) < 0) {
            heap.remove();
            heap.add(hit);
        }
        threshold = heap.size() < limit ? threshold : heap.element().score();
    }

    /** Takes all hits, best first. */
    public List<Hit> sorted() {
        var hits = new ArrayList<Hit>(heap.size());
        while (!heap.isEmpty()) {
            hits.add(heap.remove());
            if (hits.size() % HITS_PER_STEP == 0) {
                account.checkpoint();
            }
        }
        return hits.reversed();
    }

    @Override
    public void close() {
        account.release(reserved);
    }
}
