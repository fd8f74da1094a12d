package dev.hedgerow.cli.demo;

import dev.hedgerow.api.QueryResult;
import dev.hedgerow.cli.terminal.ResultTable;
import dev.hedgerow.cli.terminal.Styled;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.ServerProcess;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.kernel.ShellWords;
import java.time.Duration;

/** Prints the steps of the demo. */
final class DemoOutput {
    private static final String INDENT = "   ";

    private final Terminal terminal;
    private final Clock clock;
    private final long begunNanos;
    private int steps;

    DemoOutput(Terminal terminal, Clock clock) {
        this.terminal = terminal;
        this.clock = clock;
        this.begunNanos = clock.nanos();
    }

    /** Prints the heading of a step, and runs it. */
    void step(String heading, Runnable play) {
        steps++;
        terminal.out().println();
        terminal.out().println(terminal.bold("%d  %s".formatted(steps, heading)));
        play.run();
    }

    void line(String text) {
        terminal.out().println(INDENT + text);
    }

    private void line(Styled text) {
        terminal.out().println(Styled.of(INDENT).then(text));
    }

    void table(Table table) {
        table.print(terminal, INDENT);
    }

    /** Prints the first rows of a result, and its commit. */
    void answer(QueryResult queryResult, int rowsMax) {
        ResultTable.table(queryResult, rowsMax).print(terminal, INDENT);
        int more = queryResult.rows().size() - rowsMax;
        String rest = more > 0 ? "… and %s more; ".formatted(TextFormat.count(more)) : "";
        line(terminal.faint(rest + String.join("; ", ResultTable.summary(queryResult))));
    }

    String since(long nanos) {
        return TextFormat.duration(Duration.ofNanos(clock.nanos() - nanos));
    }

    long now() {
        return clock.nanos();
    }

    /**
     * Prints how to open the console. A sign-in link is a credential, so only a terminal gets one.
     */
    void console(ServerProcess server) {
        terminal.out().println();
        line(
                terminal.bold(
                        "Open the console: "
                                + (Platform.printsToTerminal()
                                        ? server.consoleLink()
                                        : "hedgerow console --data "
                                                + ShellWords.quoted(server.data().toString()))));
    }

    void end() {
        terminal.out().println();
        line(terminal.bold("The demo took %s.".formatted(since(begunNanos))));
    }
}
