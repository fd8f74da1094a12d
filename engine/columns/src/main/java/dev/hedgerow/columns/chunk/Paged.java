package dev.hedgerow.columns.chunk;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A persistent list of chunks: a two-level tree with pages of 64. An update copies the root and one
 * page per changed chunk (path copying), so its cost hardly depends on the size of the graph. Each
 * chunk is in memory or in a file.
 */
public final class Paged<T> {
    private static final int SHIFT = 6;
    private static final int SIZE = 1 << SHIFT;
    private static final int MASK = SIZE - 1;

    /** With compressed pointers, which the JVM uses for heaps below 32 GiB. */
    private static final int REFERENCE_BYTES = 4;

    private final @Nullable Object[][] pages;
    private final int size;

    private Paged(@Nullable Object[][] pages, int size) {
        this.pages = pages;
        this.size = size;
    }

    public static <T> Paged<T> empty() {
        return new Paged<>(new Object[0][], 0);
    }

    public int size() {
        return size;
    }

    /** The chunk with a number below {@link #size()}. */
    @SuppressWarnings("unchecked")
    public @Nullable T get(int index) {
        return (@Nullable T) chunk(pages[index >>> SHIFT][index & MASK]);
    }

    /** The same for a chunk that is read once. */
    public T uncached(int index) {
        return read(pages[index >>> SHIFT][index & MASK]);
    }

    private static @Nullable Object chunk(@Nullable Object entry) {
        return entry instanceof CachedChunk<?> cached ? cached.get() : entry;
    }

    /** Whether another list has the same object at an index. It reads no file. */
    @SuppressWarnings("ReferenceEquality")
    public boolean shares(Paged<T> other, int index) {
        return index < size
                && index < other.size
                && pages[index >>> SHIFT][index & MASK]
                        == other.pages[index >>> SHIFT][index & MASK];
    }

    /**
     * An object that is identical for all lists which share the chunk, or lack it. It reads no
     * file.
     */
    public Object source(int index) {
        Object entry = index < size ? pages[index >>> SHIFT][index & MASK] : null;
        return entry == null ? Paged.class : entry;
    }

    /** Starts a changed copy. */
    public Editor<T> edit() {
        return new Editor<>(this);
    }

    /** The same list with all chunks in a file. It has no nulls. */
    public Paged<T> in(ChunkFile file, ChunkFormat<T> format) {
        Editor<T> stored = edit();
        for (int i = 0; i < size; i++) {
            Object entry = pages[i >>> SHIFT][i & MASK];
            if (!(entry instanceof StoredChunk<?> chunk && chunk.isIn(file))) {
                stored.put(i, StoredChunk.append(read(entry), format, file));
            }
        }
        return stored.build();
    }

    /** The same list with all chunks in memory, for one that was read from a file. */
    public Paged<T> inMemory() {
        Editor<T> loaded = edit();
        for (int i = 0; i < size; i++) {
            Object entry = pages[i >>> SHIFT][i & MASK];
            if (entry instanceof CachedChunk<?> cached) {
                loaded.put(i, withoutOverflow(cached));
            }
        }
        return loaded.build();
    }

    private static <C> C withoutOverflow(CachedChunk<C> chunk) {
        return chunk.format().withoutOverflow(chunk.read());
    }

    @SuppressWarnings("unchecked")
    private T read(@Nullable Object entry) {
        if (entry == null) {
            throw new IllegalStateException("A list in a snapshot file must not contain nulls");
        }
        return entry instanceof CachedChunk<?> cached ? (T) cached.read() : (T) entry;
    }

    /** Where the chunks of a list are, which has all of them in a file. */
    public ByteBuffer places() {
        ByteBuffer places = ByteBuffer.allocate(size * StoredChunk.PLACE);
        for (int i = 0; i < size; i++) {
            if (!(pages[i >>> SHIFT][i & MASK] instanceof StoredChunk<?> chunk)) {
                throw new IllegalStateException("The chunk %d is not in a file".formatted(i));
            }
            chunk.writePlace(places);
        }
        return places.flip();
    }

    /** The list of the chunks at some {@link #places}. */
    public static <T> Paged<T> at(ByteBuffer places, ChunkFile file, ChunkFormat<T> format) {
        Editor<T> chunks = Paged.<T>empty().edit();
        while (places.hasRemaining()) {
            chunks.put(chunks.size(), StoredChunk.readPlace(places, format, file));
        }
        return chunks.build();
    }

    /** Visits the list. Chunks that were read from a file count in the {@link ChunkCache}. */
    public void measure(Footprint.Visitor visitor, Footprint<T> chunks) {
        visitor.visit(pages, new Root(new Page(new Entry<>(chunks))));
    }

    private record Root(Page page) implements Footprint<@Nullable Object[][]> {
        @Override
        public long bytes(@Nullable Object[][] root) {
            return 40 + (long) REFERENCE_BYTES * root.length;
        }

        @Override
        public void children(@Nullable Object[][] root, Visitor visitor) {
            for (@Nullable Object[] each : root) {
                visitor.visit(each, page);
            }
        }
    }

    private record Page(Entry<?> entries) implements Footprint<@Nullable Object[]> {
        @Override
        public long bytes(@Nullable Object[] page) {
            return 16 + (long) REFERENCE_BYTES * page.length;
        }

        @Override
        public void children(@Nullable Object[] page, Visitor visitor) {
            for (Object entry : page) {
                if (entry != null) {
                    visitor.visit(entry, entries);
                }
            }
        }
    }

    /**
     * A chunk in memory or in a file. Asking which is a cache miss, which the ledger saves for the
     * chunks that it knows.
     */
    @SuppressWarnings("unchecked")
    private record Entry<T>(Footprint<T> chunks) implements Footprint<Object> {
        @Override
        public long bytes(Object entry) {
            return entry instanceof CachedChunk<?> cached
                    ? cached.residentBytes()
                    : chunks.bytes((T) entry);
        }

        @Override
        public void children(Object entry, Visitor visitor) {
            if (!(entry instanceof CachedChunk<?>)) {
                chunks.children((T) entry, visitor);
            }
        }
    }

    /** Collects changes. Used by one thread. */
    public static final class Editor<T> {
        private final Paged<T> old;

        /** Shared with the old list until the first change. */
        private @Nullable Object[][] pages;

        private int size;

        private Editor(Paged<T> from) {
            this.old = from;
            this.pages = from.pages;
            this.size = from.size;
        }

        public int size() {
            return size;
        }

        @SuppressWarnings("unchecked")
        public @Nullable T get(int index) {
            return (@Nullable T) chunk(pages[index >>> SHIFT][index & MASK]);
        }

        /** Sets a chunk; the index can be the size, which adds it. */
        public void set(int index, @Nullable T chunk) {
            put(index, chunk);
        }

        /** Adds a finished chunk, in memory or in the file of the target. */
        public void add(T chunk, ChunkFormat<T> format, ChunkTarget target) {
            put(size, target.put(chunk, format));
        }

        /** Adds a finished chunk to a file. */
        public void add(T chunk, ChunkFormat<T> format, ChunkFile file) {
            put(size, StoredChunk.append(chunk, format, file));
        }

        /** Adds the last chunk once more, without a copy. */
        public void repeatLast() {
            put(size, entry(size - 1));
        }

        /** The chunk or its {@link CachedChunk}. It reads no file. */
        @Nullable Object entry(int index) {
            return pages[index >>> SHIFT][index & MASK];
        }

        @SuppressWarnings("ReferenceEquality") // what the old list has is shared
        void put(int index, @Nullable Object entry) {
            int page = index >>> SHIFT;
            if (page == pages.length) {
                pages = Arrays.copyOf(pages, page + 1);
                pages[page] = new Object[1];
            } else if (page < old.pages.length && pages[page] == old.pages[page]) {
                pages = pages == old.pages ? pages.clone() : pages;
                pages[page] = pages[page].clone();
            }
            int place = index & MASK;
            if (place >= pages[page].length) {
                // small graphs have many short pages, so that pages grow with their content
                int length = Math.min(SIZE, Math.max(place + 1, 2 * pages[page].length));
                pages[page] = Arrays.copyOf(pages[page], length);
            }
            pages[page][place] = entry;
            size = Math.max(size, index + 1);
        }

        /** The changed list, or else the old one. The editor cannot be used afterwards. */
        @SuppressWarnings("ReferenceEquality")
        public Paged<T> build() {
            return pages == old.pages ? old : new Paged<>(pages, size);
        }
    }
}
