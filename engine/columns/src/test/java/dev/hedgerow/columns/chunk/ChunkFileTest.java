package dev.hedgerow.columns.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ChunkFileTest {
    @Test
    void interruptOfOneThreadLeavesTheFileOpen(@TempDir Path folder) {
        var file = ChunkFile.create(folder.resolve("graph"), new ChunkCache(1 << 20)).orElseThrow();
        Thread.currentThread().interrupt();
        try {
            file.writeDirectory(new byte[] {1});
            assertThat(file.readDirectory()).isEqualTo(ByteBuffer.wrap(new byte[] {1}));
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }

        file.writeDirectory(new byte[] {2});

        assertThat(file.readDirectory()).isEqualTo(ByteBuffer.wrap(new byte[] {2}));
    }

    @Test
    void clearedCacheReadsAChunkAgainAndThenKeepsIt(@TempDir Path folder) {
        var cache = new ChunkCache(1 << 20);
        var file = ChunkFile.create(folder.resolve("graph"), cache).orElseThrow();
        var chunk = StoredChunk.append(new int[] {1, 2, 3}, ChunkFormat.INTEGERS, file);
        int[] first = chunk.get();
        assertThat(chunk.get()).isSameAs(first);

        cache.clear();

        int[] second = chunk.get();
        assertThat(second).isNotSameAs(first).containsExactly(1, 2, 3);
        assertThat(chunk.get()).isSameAs(second);
    }

    /** Two writers would each append at what they take for the end. */
    @Test
    void fileHasOneWriter(@TempDir Path folder) {
        var cache = new ChunkCache(1 << 20);
        var file = ChunkFile.create(folder.resolve("graph"), cache).orElseThrow();
        file.writeDirectory(new byte[] {1});

        assertThat(ChunkFile.create(file.path(), cache)).isEmpty();
        assertThat(file.readDirectory()).isEqualTo(ByteBuffer.wrap(new byte[] {1}));
    }
}
