package dev.hedgerow.files;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.io.PushbackReader;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Splits a stream into statements, which end with a semicolon outside of strings and comments. A
 * command of a shell begins with a colon, and also ends with its line.
 */
public final class CypherScript {
    /** Twice what the engine accepts, so that its error comes first. */
    private static final int STATEMENT_MAX = 2 << 20;

    private final PushbackReader input;
    private final StringBuilder current = new StringBuilder();
    private long line = 1;
    private long begin = 1;

    /**
     * @param text without its semicolon and the comments before it
     * @param line where it begins, from 1
     * @param isEnded false for what follows the last semicolon
     */
    public record Statement(String text, long line, boolean isEnded) {
        public boolean isCommand() {
            return text.startsWith(":");
        }
    }

    /**
     * @param input should be buffered
     */
    public CypherScript(Reader input) {
        this.input = new PushbackReader(input);
    }

    public static List<Statement> read(String text) {
        var script = new CypherScript(new StringReader(text));
        return Stream.generate(script::next)
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .toList();
    }

    /**
     * @throws HedgerowException LIMIT_EXCEEDED for a statement of more than 2 MiB
     */
    public Optional<Statement> next() {
        current.setLength(0);
        try {
            for (int next = input.read(); next >= 0; next = input.read()) {
                boolean isFirst = current.isEmpty();
                begin = isFirst ? line : begin;
                add(next);
                boolean ends = next == ';' || (next == '\n' && current.charAt(0) == ':');
                boolean isComment = !ends && rest(next);
                if (isFirst
                        && (ends
                                || isComment
                                || Character.isWhitespace(next)
                                || next == '\ufeff')) {
                    current.setLength(0);
                } else if (ends) {
                    return Optional.of(
                            new Statement(
                                    current.substring(0, current.length() - 1).strip(),
                                    begin,
                                    true));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return current.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Statement(current.toString().strip(), begin, current.charAt(0) == ':'));
    }

    /**
     * Reads the string or comment that a character begins. Returns whether that is a complete
     * comment.
     */
    private boolean rest(int first) throws IOException {
        if (first == '\'' || first == '"' || first == '`') {
            for (int next = take(); next >= 0 && next != first; next = take()) {
                if (next == '\\' && first != '`') {
                    var _ = take();
                }
            }
        } else if (first == '/' && peek() == '/') {
            while (peek() >= 0 && peek() != '\n') {
                var _ = take();
            }
            return true;
        } else if (first == '/' && peek() == '*') {
            var _ = take();
            int next = take();
            while (next >= 0 && !(next == '*' && peek() == '/')) {
                next = take();
            }
            return take() >= 0;
        }
        return false;
    }

    private int peek() throws IOException {
        int next = input.read();
        if (next >= 0) {
            input.unread(next);
        }
        return next;
    }

    private int take() throws IOException {
        int next = input.read();
        if (next >= 0) {
            add(next);
        }
        return next;
    }

    private void add(int character) {
        if (current.length() == STATEMENT_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "The statement in line %d exceeds 2 MiB: a semicolon or a quote may be missing"
                            .formatted(begin));
        }
        line += character == '\n' ? 1 : 0;
        current.append((char) character);
    }
}
