package dev.hedgerow.columns.chunk;

/**
 * A chunk in a file with a few later changes, which are merged into it when it is read (Héman et
 * al., "Positional Update Handling in Column Stores", SIGMOD 2010). So changes that are scattered
 * over a large graph need memory for their own values, and not for the chunks around them.
 */
final class PatchedChunk extends CachedChunk<Chunk> {
    private final StoredChunk<Chunk> base;
    private final ChunkPatch changes;
    private final long changeBytes;
    private final ChunkEditor editor;

    PatchedChunk(
            StoredChunk<Chunk> base, ChunkPatch changes, long changeBytes, ChunkEditor editor) {
        this.base = base;
        this.changes = changes;
        this.changeBytes = changeBytes;
        this.editor = editor;
    }

    StoredChunk<Chunk> base() {
        return base;
    }

    ChunkPatch changes() {
        return changes;
    }

    @Override
    ChunkFile file() {
        return base.file();
    }

    @Override
    ChunkFormat<Chunk> format() {
        return base.format();
    }

    @Override
    Chunk read() {
        return editor.changed(base.read(), changes);
    }

    @Override
    long residentBytes() {
        return 2 * StoredChunk.BYTES + changeBytes;
    }

    @Override
    long storedBytes() {
        return base.storedBytes();
    }
}
