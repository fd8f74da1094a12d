package dev.hedgerow.store;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HedgerowException;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads at one timestamp: all transactions up to {@link #stamp()} are visible, and no later ones.
 */
public interface Reader {
    /** The number of entries in one page of {@link #stream}. */
    int PAGE = 512;

    CommitTimestamp stamp();

    Optional<Entry> get(Key key);

    /** At most {@code limit} entries of the range, in this direction. */
    List<Entry> scan(KeyRange range, int limit, Direction direction);

    /**
     * The first entries of a range in ascending order.
     *
     * @param isLast whether the range has no further entries
     */
    record Slice(List<Entry> entries, boolean isLast) {}

    /** Scans in ascending order, but can stop before the limit, after about a MiB of values. */
    default Slice slice(KeyRange range, int limit) {
        List<Entry> entries = scan(range, limit, Direction.ASCENDING);
        return new Slice(entries, entries.size() < limit);
    }

    /** Reads the range in ascending order, in batches of about this size and at least one entry. */
    default EntryBatches blocks(KeyRange range, int bytes) {
        return EntryBatches.of(this, range);
    }

    /**
     * Splits the range into two consecutive parts of similar size. Returns one part if the range is
     * smaller than the given size, or if its size is unknown.
     */
    default List<KeyRange> split(KeyRange range, long bytesMin) {
        return List.of(range);
    }

    /** The complete range in ascending order, read page by page. */
    default Iterable<Entry> stream(KeyRange range) {
        return () -> new Pages(this, range);
    }

    /**
     * The {@linkplain #stream entries} of a log after one of its keys, up to a bound. The last
     * commits need no access to the storage.
     *
     * @param written a timestamp up to which no key after {@code last} was written; the commit of
     *     that key, if it exists
     */
    default Iterable<Entry> appended(Key last, CommitTimestamp written, Key to) {
        return stream(new KeyRange(last.successor(), to));
    }

    /** Yields the carrier: virtual threads are not preempted, so long scans would occupy all. */
    @SuppressWarnings("ThreadPriorityCheck")
    static void yieldBetweenPages() {
        if (Thread.currentThread().isVirtual()) {
            Thread.yield();
        }
    }

    /** The direction of a scan. */
    enum Direction {
        ASCENDING,
        DESCENDING
    }

    /**
     * A key with its value.
     *
     * @param value must not be modified
     * @param stamp the commit that wrote it; {@link CommitTimestamp#MAX} for a write of the reading
     *     transaction itself
     */
    record Entry(Key key, byte[] value, CommitTimestamp stamp) {
        /** The value, decoded as a tuple. */
        public Tuple tuple() {
            return Tuple.decode(value);
        }

        /** The value, decoded as named fields. */
        public NamedFields fields() {
            return NamedFields.of(tuple());
        }

        /**
         * Applies a decoder to the {@link #fields}.
         *
         * @throws HedgerowException CORRUPT with the key if the value is not such a record
         */
        public <T> T record(Function<NamedFields, T> fromFields) {
            try {
                return fromFields.apply(fields());
            } catch (IllegalArgumentException
                    | IllegalStateException
                    | IndexOutOfBoundsException
                    | HedgerowException e) {
                throw HedgerowException.corrupt(
                        e, "The row %s cannot be read: %s".formatted(key, e.getMessage()));
            }
        }
    }

    /** An iterator that scans a range page by page. */
    final class Pages implements Iterator<Entry> {
        private final Reader reader;
        private KeyRange rest;
        private Iterator<Entry> page;
        private boolean last;

        private Pages(Reader reader, KeyRange range) {
            this.reader = reader;
            this.rest = range;
            this.page = List.<Entry>of().iterator();
        }

        @Override
        public boolean hasNext() {
            if (!page.hasNext() && !last) {
                Slice slice = reader.slice(rest, PAGE);
                List<Entry> next = slice.entries();
                last = slice.isLast();
                if (!last) {
                    yieldBetweenPages();
                }
                if (!next.isEmpty()) {
                    rest = rest.after(next.getLast().key());
                }
                page = next.iterator();
            }
            return page.hasNext();
        }

        @Override
        public Entry next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            return page.next();
        }
    }
}
