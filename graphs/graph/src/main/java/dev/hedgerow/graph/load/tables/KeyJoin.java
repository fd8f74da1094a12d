package dev.hedgerow.graph.load.tables;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.commit.PeekingCursor;
import dev.hedgerow.store.ExternalSorter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Joins the rows of files with the entities of an open graph, for loads and imports. Files name an
 * entity by a key, and the store by its id.
 *
 * <p>It is a full outer sort-merge join in the form of Pig's {@code COGROUP} (Olston et al., SIGMOD
 * 2008): each key is passed once, with all stored entities and all {@linkplain Mention mentions}
 * that have it. The caller decides which of them match. The rows of a node come before the ends of
 * relationships, so an end also finds a node that the files insert. {@link Endpoints} then pairs
 * the ends, and a second join finds the relationships.
 */
public final class KeyJoin implements AutoCloseable {
    private ExternalSorter sorter;
    private @Nullable List<KeyedBytes> kept;

    /** Receives the keys in ascending order. */
    public interface Matcher {
        /** Each side is streamed, so it can be read once, and only during this call. */
        void match(byte[] key, Iterable<byte[]> stored, Iterable<Mention> mentions);
    }

    /**
     * @param sorter is closed with the join
     */
    public KeyJoin(ExternalSorter sorter) {
        this.sorter = sorter;
    }

    /**
     * @param key an encoded tuple, or other bytes that are no prefix of another key
     */
    public void add(byte[] key, Mention mention) {
        byte[] ordered = Arrays.copyOf(key, key.length + 1);
        ordered[key.length] = (byte) (mention.isNode() ? 0 : 1);
        sorter.add(ordered, mention.bytes());
    }

    /** Keeps all mentions in memory, so that they can be joined more than once. */
    void keep() {
        kept = new ArrayList<>();
        sorter.sorted().forEachRemaining(kept::add);
    }

    /**
     * Passes the sort keys and key values of the mentions before they are joined, without
     * consecutive repetitions.
     *
     * @param next takes the mentions, because a sorter can be read only once; it is closed with the
     *     join
     */
    void eachDistinct(ExternalSorter next, BiConsumer<byte[], KeyValue> out) {
        try (ExternalSorter read = sorter) {
            sorter = next;
            byte[] lastKey = {};
            KeyValue last = null;
            for (var all = kept == null ? read.sorted() : kept.iterator(); all.hasNext(); ) {
                KeyedBytes each = all.next();
                KeyValue value = new Mention(each.value()).key();
                if (!value.equals(last) || !Arrays.equals(each.key(), lastKey)) {
                    out.accept(each.key(), value);
                }
                last = value;
                lastKey = each.key();
                if (kept == null) {
                    next.add(each.key(), each.value());
                }
            }
        }
    }

    /**
     * @param stored the entities, sorted by key, with any value
     */
    public void join(Iterator<KeyedBytes> stored, Matcher matcher) {
        var mentions = new PeekingCursor(kept == null ? sorter.sorted() : kept.iterator());
        var entities = new PeekingCursor(stored);
        for (byte[] key = first(mentions, entities); key != null; key = first(mentions, entities)) {
            var ofGraph = new Run<>(entities, key, 0, value -> value);
            var ofFiles = new Run<>(mentions, key, 1, Mention::new);
            matcher.match(key, () -> ofGraph, () -> ofFiles);
            ofGraph.forEachRemaining(_ -> {});
            ofFiles.forEachRemaining(_ -> {});
        }
    }

    private static byte @Nullable [] first(PeekingCursor mentions, PeekingCursor entities) {
        KeyedBytes mention = mentions.peek();
        KeyedBytes entity = entities.peek();
        byte[] key =
                mention == null ? null : Arrays.copyOf(mention.key(), mention.key().length - 1);
        return entity != null && (key == null || Arrays.compareUnsigned(entity.key(), key) < 0)
                ? entity.key()
                : key;
    }

    /** The next records that have a key, followed by a number of other bytes. */
    @SuppressWarnings("ArrayRecordComponent")
    private record Run<T>(PeekingCursor cursor, byte[] key, int suffix, Function<byte[], T> decoder)
            implements Iterator<T> {
        @Override
        public boolean hasNext() {
            KeyedBytes next = cursor.peek(key);
            return next != null && next.key().length == key.length + suffix;
        }

        @Override
        public T next() {
            byte[] value = Objects.requireNonNull(cursor.peek()).value();
            cursor.next();
            return decoder.apply(value);
        }
    }

    @Override
    public void close() {
        sorter.close();
    }
}
