package dev.hedgerow.cli.command;

import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code use}, which sets the current graph. */
@Command
public final class UseCommands {
    private final Session session;

    public UseCommands(Session session) {
        this.session = session;
    }

    @Command(name = "use")
    int use(
            @Parameters(paramLabel = "GRAPH[@BRANCH]", arity = "0..1")
                    Optional<GraphAddress> requested,
            @Option(names = "--none") boolean none) {
        if (none && requested.isPresent()) {
            throw UsageErrors.of("Specify a graph or --none, not both");
        }
        if (requested.isPresent()) {
            GraphAddress graphAddress = requested.orElseThrow();
            session.server()
                    .graph(graphAddress.graph())
                    .log(graphAddress.branch(), Optional.of(1), Optional.empty());
            session.current().use(requested);
        } else if (none) {
            session.current().use(Optional.empty());
        }
        String now = session.current().address().orElse("");
        return session.answer(
                Map.of("graph", now),
                _ ->
                        session.print(
                                now.isEmpty()
                                        ? "There is no current graph; 'hedgerow use GRAPH' sets it."
                                        : "The current graph is %s; refer to it as '.'"
                                                .formatted(now)));
    }
}
