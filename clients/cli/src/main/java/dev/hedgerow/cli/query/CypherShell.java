package dev.hedgerow.cli.query;

import dev.hedgerow.client.ClientException;
import dev.hedgerow.files.CypherScript;
import dev.hedgerow.files.CypherScript.Statement;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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

/** Reads queries from a terminal or a script, and runs each of them. */
public final class CypherShell {
    private static final List<String> EXITS = List.of(":exit", ":quit");

    private final String prompt;
    private final CypherCompleter completer;
    private final Path history;
    private final Consumer<String> query;
    private final Consumer<RuntimeException> failure;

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
            Consumer<RuntimeException> failure) {
        this.prompt = prompt;
        this.completer = new CypherCompleter(schema);
        this.history = history;
        this.query = query;
        this.failure = failure;
    }

    /**
     * Runs the statements of a text, each as a transaction, until one fails.
     *
     * @param stopped gets a sentence about the statement that fails, before its exception
     * @return false if the text ends the shell
     * @throws HedgerowException INVALID_REQUEST for an unknown command, before anything has run
     */
    public boolean run(String text, Consumer<String> stopped) {
        List<Statement> all = CypherScript.read(text);
        List<Statement> statements =
                all.stream().takeWhile(each -> !EXITS.contains(each.text())).toList();
        for (Statement each : statements) {
            if (each.isCommand()) {
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "Unknown shell command '%.40s' (line %d): remove that line. Only :exit is supported, and each statement is its own transaction"
                                .formatted(each.text(), each.line()));
            }
        }
        for (Statement each : statements) {
            try {
                query.accept(each.text());
            } catch (ClientException e) {
                stopped.accept(
                        "The script stopped at the statement on line %d; those before it are committed."
                                .formatted(each.line()));
                throw e;
            }
        }
        return statements.size() == all.size();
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
            return run(reader.readLine(prompt + "> "), _ -> {});
        } catch (UserInterruptException _) {
            // Ctrl-C drops the text that was begun
        } catch (EndOfFileException _) {
            return false;
        } catch (ClientException | HedgerowException e) {
            failure.accept(e);
        }
        return true;
    }

    /** Continues on the next line until a semicolon. */
    private static final class StatementParser extends DefaultParser {
        @Override
        public ParsedLine parse(String line, int cursor, ParseContext context) {
            if (context == ParseContext.ACCEPT_LINE
                    && !CypherScript.read(line).stream().allMatch(Statement::isEnded)) {
                throw new EOFError(-1, -1, "The query has no semicolon yet", ";");
            }
            return super.parse(line, cursor, ParseContext.UNSPECIFIED);
        }
    }
}
