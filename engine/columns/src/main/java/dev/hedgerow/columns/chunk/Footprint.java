package dev.hedgerow.columns.chunk;

/**
 * The memory of one kind of part of a version: a list, a page or a chunk. Versions share parts, so
 * a part counts only its own bytes and names the parts that it refers to.
 *
 * @param <T> compared by identity
 */
@FunctionalInterface
public interface Footprint<T> {
    Footprint<int[]> INTEGERS = ChunkFormat.INTEGERS::bytes;

    Footprint<long[]> LONGS = values -> 16 + (long) Long.BYTES * values.length;

    /** Approximate bytes, without those of the {@link #children}. */
    long bytes(T part);

    /** Visits the parts that this one refers to, which never change. */
    default void children(T part, Visitor visitor) {}

    /** Receives parts. */
    interface Visitor {
        <T> void visit(T part, Footprint<T> footprint);
    }

    /** Adds up the bytes that parts would need if those in files were in memory as well. */
    final class Loaded implements Visitor {
        private long bytes;

        @Override
        public <T> void visit(T part, Footprint<T> footprint) {
            bytes +=
                    footprint.bytes(part)
                            + switch (part) {
                                case CachedChunk<?> cached -> cached.storedBytes();
                                case Chunk chunk -> chunk.overflowBytes();
                                default -> 0;
                            };
            footprint.children(part, this);
        }

        public long bytes() {
            return bytes;
        }
    }

    /** Adds up the bytes of parts and all their descendants. */
    final class Sum implements Visitor {
        private long bytes;

        @Override
        public <T> void visit(T part, Footprint<T> footprint) {
            bytes += footprint.bytes(part);
            footprint.children(part, this);
        }

        public long bytes() {
            return bytes;
        }
    }
}
