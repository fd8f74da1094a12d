package dev.hedgerow.cli.agent;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.Token;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.ManagedServer;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * The options that say who an agent is, and how the server of its directory runs. {@code mcp} and
 * {@code memory brief} start at the same time, so either can be the one that starts the server.
 */
final class AgentOptions {
    @Option(names = "--as", paramLabel = "NAME")
    Optional<String> name = Optional.empty();

    @Option(names = "--branches", paramLabel = "PREFIX")
    Optional<String> branches = Optional.empty();

    @Option(names = "--set", paramLabel = "SETTING=VALUE")
    Map<String, String> given = new HashMap<>();

    @Option(names = "--embedding-model", paramLabel = "NAME")
    Optional<String> model = Optional.empty();

    /**
     * The client of an agent.
     *
     * @param revoke ends the token that was created for it
     */
    record Connection(HedgerowClient client, Runnable revoke) {}

    /** Checks the options, and starts or joins the server of {@code --open}. */
    Optional<ManagedServer> managed(Session session) {
        if (name.isEmpty() && branches.isPresent()) {
            throw HedgerowException.of(Failure.INVALID_REQUEST, "--branches requires --as NAME");
        }
        var settings = new HashMap<>(given);
        model.ifPresent(each -> settings.put("embedding-model", each));
        Optional<ManagedServer> server = session.managed(settings);
        if (server.isEmpty()
                && (!settings.isEmpty() || (name.isPresent() && !session.isSignedIn()))) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "--set and --embedding-model require --open, and --as requires --open or 'hedgerow auth login'. To use a running server, create a token with 'hedgerow token create'");
        }
        return server;
    }

    /**
     * @param memory the graph to whose memory a new token is limited
     */
    Connection connect(Session session, Optional<String> memory) {
        Optional<ManagedServer> managed = managed(session);
        if (session.isSignedIn()) {
            // A default would make all agents of a user one actor, with the same branches.
            String agent =
                    name.orElseThrow(() ->
                            HedgerowException.of(
                                    Failure.INVALID_REQUEST,
                                    "An agent must have a name when you are signed in, because branches and memories belong to that name: add --as NAME, with a different name for each agent"));
            var tokens = new AgentTokens(session, agent, branches, memory);
            return new Connection(session.server(tokens::current), tokens::revoke);
        }
        if (name.isEmpty()) {
            return new Connection(session.server(), () -> {});
        }
        ManagedServer server = managed.orElseThrow();
        HedgerowClient administrator = server.client(Optional.empty());
        Token token =
                administrator.call(
                        AccessEndpoints.CREATE_TOKEN,
                        Token.CreateToken.ofAgent(
                                name.get(),
                                branches.or(() -> memory.map(_ -> "agent/")),
                                memory,
                                Optional.empty()));
        return new Connection(
                server.client(token.token()),
                () -> {
                    if (server.isRunning()) {
                        var _ =
                                administrator.call(
                                        AccessEndpoints.REVOKE_TOKEN,
                                        new AccessEndpoints.OfToken(token.id()));
                    }
                });
    }
}
