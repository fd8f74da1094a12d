package dev.hedgerow.columns.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ChunkFileTest {
    @Test
    void interruptOfOneThreadLeavesTheFileOpen(@TempDir Path folder) {
        var file = ChunkFile.create(folder.resolve("graph"), new ChunkCache(1 << 20));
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
}
