package dev.hedgerow.cli.demo;

import dev.hedgerow.cli.terminal.Styled;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.ServerProcess;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.kernel.ShellWords;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Prints the steps of the demo. */
final class DemoOutput {
    private static final String INDENT = "   ";
    private static final Duration WAIT_MAX = Duration.ofMinutes(2);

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

    void command(String text) {
        terminal.out()
                .println(Styled.of(INDENT).then(terminal.faint("$ ")).then(terminal.bold(text)));
    }

    /** Ends the demo unless it has shown what it claims. */
    static void require(boolean holds, String claim) {
        if (!holds) {
            throw HedgerowException.of(
                    Failure.INTERNAL,
                    "The demo failed: %s. This is an internal error: please report it"
                            .formatted(claim));
        }
    }

    /** Polls until there is a value, for at most two minutes. */
    <T> T await(String condition, Supplier<Optional<T>> value) {
        for (Deadline end = clock.deadline(WAIT_MAX);
                !end.passed(clock);
                clock.sleep(Duration.ofMillis(20))) {
            Optional<T> found = value.get();
            if (found.isPresent()) {
                return found.get();
            }
        }
        throw HedgerowException.of(
                Failure.UNAVAILABLE,
                "The demo timed out waiting until %s: run it with --data, and read the logs there"
                        .formatted(condition));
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
                                        : ShellWords.of(
                                                "hedgerow console --data", server.data()))));
    }

    void end() {
        terminal.out().println();
        line(terminal.bold("The demo took %s.".formatted(since(begunNanos))));
        line("More demos:");
        table(
                Table.of("COMMAND", "SHOWS")
                        .row("hedgerow demo", "the review of an agent's changes")
                        .row("hedgerow demo --agent", "a memory of two agents")
                        .row("hedgerow demo --source", "a blue-green swap")
                        .row("hedgerow demo --migration", "operations, and a crash in one")
                        .row("hedgerow demo --servers 3", "lease reads and failover")
                        .row("hedgerow demo --fleet", "allocation, moves and volumes"));
    }
}
