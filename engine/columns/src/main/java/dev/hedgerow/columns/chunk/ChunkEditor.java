package dev.hedgerow.columns.chunk;

import dev.hedgerow.columns.chunk.ChunkBuilder.Form;
import dev.hedgerow.kernel.HeapSize;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Changes the chunks of a column, by copy-on-write.
 *
 * @param form of the column's values; null if each chunk chooses its own
 */
public record ChunkEditor(@Nullable Form form, Dictionary dictionary) {
    /** Changes get no codes from a dictionary of this size, because it never leaves the memory. */
    private static final int CODES_MAX = 512;

    /** A chunk in a file is copied into memory when its patch reaches this share of its size. */
    private static final int PATCH_SHARE = 4;

    private static final int PATCH_ENTRY_BYTES = 56;

    /**
     * Sets some values of one chunk.
     *
     * @return by how many bytes the chunks in memory have grown
     */
    public long set(Paged.Editor<Chunk> chunks, ChunkPatch changes) {
        int number = changes.number();
        Object old = chunks.entry(number);
        Object next = old instanceof CachedChunk<?> cached ? patched(cached, changes) : null;
        if (next == null) {
            next = changed(Objects.requireNonNull(chunks.get(number)), changes);
        }
        chunks.put(number, next);
        return residentBytes(next) - residentBytes(Objects.requireNonNull(old));
    }

    private static long residentBytes(Object entry) {
        return entry instanceof CachedChunk<?> cached
                ? cached.residentBytes()
                : ((Chunk) entry).bytes();
    }

    /** Null if the patch would be too large. */
    @SuppressWarnings("unchecked")
    private @Nullable PatchedChunk patched(CachedChunk<?> old, ChunkPatch changes) {
        StoredChunk<Chunk> base =
                old instanceof PatchedChunk patched ? patched.base() : (StoredChunk<Chunk>) old;
        ChunkPatch all =
                old instanceof PatchedChunk patched ? changes.over(patched.changes()) : changes;
        long bytes = 0;
        for (int i = 0; i < all.size(); i++) {
            bytes += PATCH_ENTRY_BYTES + HeapSize.of(all.value(i));
        }
        return bytes < base.bytes() / PATCH_SHARE ? new PatchedChunk(base, all, bytes, this) : null;
    }

    Chunk changed(Chunk old, ChunkPatch changes) {
        Chunk next = old.rows() == 0 ? null : old.with(changes);
        return next == null ? encodedAgain(old, changes) : next;
    }

    private Chunk encodedAgain(Chunk old, ChunkPatch changes) {
        boolean coded =
                (old.rows() == 0 || old instanceof CodeChunk) && dictionary.size() < CODES_MAX;
        var builder = new ChunkBuilder(form == null ? form(old, changes) : form, dictionary, coded);
        for (int i = 0; i < changes.size(); i++) {
            builder.copy(old, changes.place(i));
            builder.add(changes.value(i));
        }
        builder.copy(old, old.rows());
        return builder.build();
    }

    private static Form form(Chunk old, ChunkPatch changes) {
        Form common = old.rows() == 0 ? null : old.form();
        for (int i = 0; i < changes.size(); i++) {
            Object value = changes.value(i);
            if (value != null) {
                common = common == null || common == Form.of(value) ? Form.of(value) : Form.OBJECT;
            }
        }
        return Objects.requireNonNullElse(common, Form.OBJECT);
    }
}
