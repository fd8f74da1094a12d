package dev.hedgerow.columns.chunk;

import dev.hedgerow.kernel.HeapSize;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The form of a page of {@linkplain OverflowValue overflow values}: {@code [4 B count]}, and the
 * {@linkplain ColumnFormat#encoded values}.
 */
record OverflowFormat(ColumnFormat column) implements ChunkFormat<Object[]> {
    /** A page ends at this size in memory. It bounds what is read in vain for one value. */
    private static final int PAGE_BYTES = 32 << 10;

    /** Replaces the values of more than so many bytes by references into a file. */
    void move(@Nullable Object[] values, int inlineMax, ChunkFile file) {
        var page = new ArrayList<Moved>();
        long pageBytes = 0;
        for (int row = 0; row < values.length; row++) {
            Object value = values[row];
            if (value instanceof OverflowValue stored) {
                value = stored.page().isIn(file) ? null : stored.get();
            }
            long bytes = HeapSize.of(value);
            if (value == null || (bytes <= inlineMax && !isStored(values[row]))) {
                continue;
            }
            if (pageBytes + bytes > PAGE_BYTES) {
                append(page, values, file);
                pageBytes = 0;
            }
            page.add(new Moved(row, value, Math.toIntExact(bytes)));
            pageBytes += bytes;
        }
        append(page, values, file);
    }

    private static boolean isStored(@Nullable Object value) {
        return value instanceof OverflowValue;
    }

    private record Moved(int row, Object value, int bytes) {}

    private void append(List<Moved> page, @Nullable Object[] values, ChunkFile file) {
        if (page.isEmpty()) {
            return;
        }
        var stored = StoredChunk.append(page.stream().map(Moved::value).toArray(), this, file);
        for (int i = 0; i < page.size(); i++) {
            values[page.get(i).row()] = new OverflowValue(stored, i, page.get(i).bytes());
        }
        page.clear();
    }

    @Override
    public ByteBuffer write(Object[] page) {
        List<ByteBuffer> values = Arrays.stream(page).map(column::encoded).toList();
        int length = values.stream().mapToInt(ByteBuffer::remaining).sum();
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + length).putInt(page.length);
        values.forEach(bytes::put);
        return bytes.flip();
    }

    @Override
    public Object[] read(ByteBuffer bytes, ChunkFile file) {
        var page = new Object[bytes.getInt()];
        Arrays.setAll(page, _ -> column.decoded(bytes));
        return page;
    }

    @Override
    public long bytes(Object[] page) {
        return HeapSize.of(Arrays.asList(page));
    }
}
