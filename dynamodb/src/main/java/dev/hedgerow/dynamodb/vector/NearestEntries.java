package dev.hedgerow.dynamodb.vector;

import dev.hedgerow.dynamodb.item.VectorEntries;
import dev.hedgerow.dynamodb.value.StoredItem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/** Collects the entries with the best scores. Of equal ones, the first stay. */
final class NearestEntries {
    private final Similarity similarity;
    private final int max;
    private final Comparator<Hit> order;
    private final PriorityQueue<Hit> worstFirst;
    private long seen;

    /** An entry with its score and its position among all entries. */
    record Hit(double score, long position, StoredItem entry) {}

    NearestEntries(Similarity similarity, int max) {
        this.similarity = similarity;
        this.max = max;
        order =
                Comparator.comparing(Hit::score, similarity.order())
                        .thenComparingLong(Hit::position);
        worstFirst = new PriorityQueue<>(max + 1, order.reversed());
    }

    void add(StoredItem entry) {
        var hit = new Hit(similarity.score(VectorEntries.vector(entry)), seen++, entry);
        if (worstFirst.size() < max || order.compare(hit, worstFirst.element()) < 0) {
            worstFirst.add(hit);
            if (worstFirst.size() > max) {
                worstFirst.remove();
            }
        }
    }

    /** The collected entries, the best one first. */
    List<Hit> best() {
        var best = new ArrayList<>(worstFirst);
        best.sort(order);
        return best;
    }
}
