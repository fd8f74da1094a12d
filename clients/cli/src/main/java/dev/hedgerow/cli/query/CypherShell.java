package dev.hedgerow.cli.query;

import dev.hedgerow.client.ClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jline.reader.EOFError;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.ParsedLine;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/** Reads queries from a terminal and runs each of them. */
public final class CypherShell {
    private final String prompt;
    private final CypherCompleter completer;
    private final Path history;
    private final Consumer<String> query;
    private final Consumer<ClientException> failure;

    /**
     * @param prompt the graph
     * @param history the file with earlier queries
     * @param query runs a query and prints its result
     * @param failure prints the error of a query
     */
    public CypherShell(
            String prompt,
            dev.hedgerow.api.Schema schema,
            Path history,
            Consumer<String> query,
            Consumer<ClientException> failure) {
        this.prompt = prompt;
        this.completer = new CypherCompleter(schema);
        this.history = history;
        this.query = query;
        this.failure = failure;
    }

    /** Runs the statements of a text, for input that is no terminal. */
    public void run(String text) {
        StatementReader.Result statements = StatementReader.read(text);
        statements.complete().forEach(query);
        if (!statements.rest().isEmpty()) {
            query.accept(statements.rest());
        }
    }

    /**
     * Reads until the input ends.
     *
     * @throws IOException when the terminal or the file of the history cannot be used
     */
    public void interact() throws IOException {
        Files.createDirectories(history.resolveSibling(""));
        try (Terminal terminal = TerminalBuilder.builder().system(true).build()) {
            LineReader reader =
                    LineReaderBuilder.builder()
                            .terminal(terminal)
                            .completer(completer)
                            .parser(new StatementParser())
                            .variable(LineReader.HISTORY_FILE, history)
                            .variable(LineReader.SECONDARY_PROMPT_PATTERN, "%P  > ")
                            .build();
            while (read(reader)) {
                terminal.flush();
            }
        }
    }

    private boolean read(LineReader reader) {
        try {
            String text = reader.readLine(prompt + "> ").strip();
            if (text.equals(":exit") || text.equals(":quit")) {
                return false;
            }
            run(text);
        } catch (UserInterruptException _) {
            // Ctrl-C drops the text that was begun
        } catch (EndOfFileException _) {
            return false;
        } catch (ClientException e) {
            failure.accept(e);
        }
        return true;
    }

    /** Continues on the next line until a semicolon. */
    private static final class StatementParser extends DefaultParser {
        @Override
        public ParsedLine parse(String line, int cursor, ParseContext context) {
            boolean complete = line.isBlank() || line.startsWith(":");
            if (context == ParseContext.ACCEPT_LINE
                    && !complete
                    && !StatementReader.read(line).rest().isEmpty()) {
                throw new EOFError(-1, -1, "The query has no semicolon yet", ";");
            }
            return super.parse(line, cursor, ParseContext.UNSPECIFIED);
        }
    }
}
