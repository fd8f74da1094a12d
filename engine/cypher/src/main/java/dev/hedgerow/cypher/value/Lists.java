package dev.hedgerow.cypher.value;

import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.HeapSize;
import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * The conversion of values to lists. As in Neo4j, a byte array is a list of signed integers in
 * every expression, and the operators that iterate take any other value as a list of one.
 */
public final class Lists {
    private Lists() {}

    /** A byte array as a list, without a copy; any other value as it is. */
    public static @Nullable Object view(@Nullable Object value) {
        return value instanceof Blob array ? new ByteList(array) : value;
    }

    /** The elements that an operator iterates over. */
    public static List<?> elements(Object value) {
        return view(value) instanceof List<?> list ? list : List.of(value);
    }

    private static final class ByteList extends AbstractList<Long>
            implements RandomAccess, HeapSize {
        private final Blob array;

        ByteList(Blob array) {
            this.array = array;
        }

        @Override
        public Long get(int index) {
            return (long) array.bytes()[index];
        }

        @Override
        public int size() {
            return array.bytes().length;
        }

        @Override
        public long heapBytes() {
            return array.heapBytes();
        }
    }
}
