package dev.hedgerow.cli.terminal;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A standard stream that remembers why a write failed; {@link PrintStream} does not. */
final class Output extends PrintStream {
    private static final String OUTPUT_CLOSED = "Broken pipe";

    private final Sink sink;

    private Output(Sink sink) {
        super(new BufferedOutputStream(sink), true, StandardCharsets.UTF_8);
        this.sink = sink;
    }

    static Output to(OutputStream target) {
        return new Output(new Sink(target));
    }

    /** Fails with the reason why something could not be written. */
    void check() throws IOException {
        if (!checkError()) {
            return;
        }
        String reason = sink.failure == null ? "" : String.valueOf(sink.failure.getMessage());
        if (reason.equals(OUTPUT_CLOSED)) {
            throw new OutputClosed();
        }
        throw new IOException("The output could not be written: " + reason, sink.failure);
    }

    private static final class Sink extends OutputStream {
        private final OutputStream target;
        private @Nullable IOException failure;

        Sink(OutputStream target) {
            this.target = target;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            try {
                target.write(bytes, from, length);
            } catch (IOException e) {
                failure = failure == null ? e : failure;
                throw e;
            }
        }
    }
}
