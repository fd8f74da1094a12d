package dev.hedgerow.cli.command;

import dev.hedgerow.api.Graph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.ServerEndpoints;
import dev.hedgerow.api.ServerStatus;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.kernel.Failure;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;

/** The command {@code status}. */
@Command
public final class ServerCommands {
    private static final int IN_FLIGHT = 20;

    private final Session session;

    public ServerCommands(Session session) {
        this.session = session;
    }

    @Command(name = "status")
    int status() {
        HedgerowClient server = session.server();
        ServerStatus.Version version = server.call(ServerEndpoints.VERSION);
        ServerStatus.Health health = server.call(ServerEndpoints.READINESS);
        Graph.Page graphs = server.graphs().whole(Optional.empty());
        graphs.offline()
                .map(GraphStatusFormat::offline)
                .ifPresent(session.terminal().err()::println);
        Optional<Operation.Page> inFlight = inFlight(server);
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("url", server.address().url().toString());
        all.put("version", version);
        all.put("health", health);
        all.put("graphs", graphs.graphs());
        graphs.offline().ifPresent(offline -> all.put("offline", offline));
        inFlight.ifPresent(page -> all.put("inFlight", page.operations()));
        int code =
                session.answer(
                        all,
                        _ -> {
                            session.print(
                                    "%s is %s: hedgerow %s, up since %s"
                                            .formatted(
                                                    server.address().url(),
                                                    health.status(),
                                                    version.version(),
                                                    TextFormat.moment(version.startedAt())));
                            session.print("");
                            session.table(
                                    GraphStatusFormat.table(graphs.graphs()),
                                    "There are no graphs.");
                            session.print("");
                            inFlight.ifPresent(this::print);
                        });
        return inFlight.isPresent() ? code : Failure.Kind.UNAVAILABLE.exitCode();
    }

    /** Empty while a cell does not answer. */
    private Optional<Operation.Page> inFlight(HedgerowClient server) {
        try {
            return Optional.of(
                    server.operations()
                            .list(
                                    Optional.empty(),
                                    Optional.of("in-flight"),
                                    Optional.of(IN_FLIGHT),
                                    Optional.empty()));
        } catch (ClientException e) {
            if (e.kind() != Failure.Kind.UNAVAILABLE) {
                throw e;
            }
            session.terminal().err().println("Cannot list the running operations. " + e.detail());
            return Optional.empty();
        }
    }

    private void print(Operation.Page inFlight) {
        session.table(OperationCommands.table(inFlight.operations()), "No operations are running.");
        if (inFlight.next().isPresent()) {
            session.print(
                    "and more; %s lists them"
                            .formatted(session.quotedCommand("operation list --in-flight")));
        }
    }
}
