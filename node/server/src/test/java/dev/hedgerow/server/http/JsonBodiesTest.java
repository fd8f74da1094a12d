package dev.hedgerow.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class JsonBodiesTest {
    /** The lines of a long result share buffers. Otherwise each line is a system call. */
    @Test
    void valueDoesNotFlushTheStream() {
        var flushed = new ByteArrayOutputStream();
        var stream =
                new ByteArrayOutputStream() {
                    @Override
                    public void flush() {
                        flushed.writeBytes(toByteArray());
                    }
                };

        new JsonBodies(8).write(stream, List.of(1, 2));

        assertThat(stream.toString(StandardCharsets.UTF_8)).isEqualTo("[1,2]");
        assertThat(flushed.size()).isZero();
    }
}
