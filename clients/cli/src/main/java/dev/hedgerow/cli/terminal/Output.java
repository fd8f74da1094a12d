package dev.hedgerow.cli.terminal;

import dev.hedgerow.kernel.ControlCharacters;
import dev.hedgerow.kernel.Platform;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A standard stream, through which a command prints everything. Strings come from other users and
 * their agents, so it escapes their {@link ControlCharacters}, including line breaks: a string is
 * never more than one line, unless it is printed with {@link #lines}. Bytes pass unchanged. It
 * remembers why a write failed; {@link PrintStream} does not.
 */
public final class Output extends PrintStream {
    private final Sink sink;

    private Output(Sink sink) {
        super(new BufferedOutputStream(sink), true, StandardCharsets.UTF_8);
        this.sink = sink;
    }

    static Output to(OutputStream target) {
        return new Output(new Sink(target));
    }

    /** {@code println} and {@code append} call this too. */
    @Override
    public void print(@Nullable String text) {
        super.print(ControlCharacters.escaped(String.valueOf(text)));
    }

    @Override
    public void print(@Nullable Object value) {
        if (value instanceof Styled styled) {
            super.print(styled.toString());
        } else {
            print(String.valueOf(value));
        }
    }

    @Override
    public void println(@Nullable Object value) {
        print(value);
        println();
    }

    /** The line breaks of the format stay, and those of its arguments do not. */
    @Override
    public PrintStream format(String format, @Nullable Object... arguments) {
        Object[] escaped =
                Arrays.stream(arguments)
                        .map(each ->
                                each instanceof Number
                                        ? each
                                        : ControlCharacters.escaped(String.valueOf(each)))
                        .toArray();
        super.print(ControlCharacters.escapedLines(String.format(Locale.ROOT, format, escaped)));
        return this;
    }

    /**
     * Prints a document with its line breaks. The strings in it must be quoted or escaped already,
     * as those of JSON and of a schema are.
     */
    public void lines(String document) {
        super.print(ControlCharacters.escapedLines(document));
        println();
    }

    /** Fails with the reason why something could not be written. */
    void check() throws IOException {
        if (!checkError()) {
            return;
        }
        String reason = sink.failure == null ? "" : String.valueOf(sink.failure.getMessage());
        if (Platform.isBrokenPipe(reason)) {
            throw new OutputClosed();
        }
        throw new IOException("Cannot write the output: " + reason, sink.failure);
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
