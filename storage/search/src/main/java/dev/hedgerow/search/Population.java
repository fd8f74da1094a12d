package dev.hedgerow.search;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.LongStream;

/** The entities among which a search ranks: a filter before the limit. One thread uses it. */
public final class Population {
    private static final int SHIFT = 12;
    private static final int MASK = (1 << SHIFT) - 1;
    private static final BitSet EMPTY = new BitSet();

    private final Map<Long, BitSet> pages = new HashMap<>();
    private int size;

    /** Documents come in the order of their entities, so most tests hit the same page. */
    private long lastNumber = -1;

    private BitSet last = EMPTY;

    public void add(long entity) {
        BitSet page = pages.computeIfAbsent(entity >>> SHIFT, _ -> new BitSet());
        size += page.get((int) entity & MASK) ? 0 : 1;
        page.set((int) entity & MASK);
        lastNumber = -1;
    }

    public boolean contains(long entity) {
        if (entity >>> SHIFT != lastNumber) {
            lastNumber = entity >>> SHIFT;
            last = pages.getOrDefault(lastNumber, EMPTY);
        }
        return last.get((int) entity & MASK);
    }

    public int size() {
        return size;
    }

    public LongStream stream() {
        return pages.entrySet().stream()
                .flatMapToLong(page ->
                        page.getValue().stream().mapToLong(at -> page.getKey() << SHIFT | at));
    }
}
