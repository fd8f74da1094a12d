package dev.hedgerow.cli.agent;

import dev.hedgerow.api.History;
import dev.hedgerow.api.Memory;
import dev.hedgerow.api.MemoryEndpoints;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.cli.session.ScopeOptions;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.Graphs;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.ManagedServer;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The command {@code mcp}: the stdio transport of the Model Context Protocol. Each line of the
 * standard input is a message for the server, and each response is a line of the standard output.
 */
@Command
public final class McpCommand {
    static final String MEMORY = "memory";

    /** Some frameworks give up five seconds after they have started this process. */
    private static final Duration HANDSHAKE_WAIT = Duration.ofSeconds(2);

    private final Session session;

    public McpCommand(Session session) {
        this.session = session;
    }

    @Command(name = "mcp")
    int serve(
            @Option(
                            names = "--memory",
                            arity = "0..1",
                            fallbackValue = MEMORY,
                            paramLabel = "GRAPH")
                    Optional<String> memory,
            @Mixin AgentOptions agent,
            @Mixin ScopeOptions scopes)
            throws IOException {
        if (memory.isEmpty() && scopes.isGiven()) {
            throw UsageErrors.of("--scope and --scope-from-git require --memory");
        }
        Optional<String> scope = scopes.scope(session);
        var relay =
                new McpRelay(
                        session.environment(),
                        System.in,
                        session.terminal().out(),
                        session::explained);
        if (session.opensDirectory()) {
            relay.greetAfter(HANDSHAKE_WAIT, memory.isPresent());
        }
        Optional<ManagedServer> server = agent.managed(session);
        if (server.isPresent() && memory.isPresent()) {
            prepareMemory(
                    server.get().client(Optional.empty()), memory.get(), agent.name.isPresent());
        } else if (server.isPresent() && agent.branches.isPresent()) {
            Graphs graphs = server.get().client(Optional.empty()).graphs();
            // An agent that is restricted to branches cannot create a graph.
            if (graphs.list(Optional.of(1), Optional.empty()).graphs().isEmpty()) {
                createGraph(graphs, MEMORY);
            }
        }
        AgentOptions.Connection connection = agent.connect(session, memory);
        return converse(relay, connection.client(), memory, scope, connection.revoke());
    }

    /**
     * Relays a conversation until the input ends or the process is asked to stop.
     *
     * @param revoke runs once, at the end
     */
    private int converse(
            McpRelay relay,
            HedgerowClient agent,
            Optional<String> memory,
            Optional<String> scope,
            Runnable revoke)
            throws IOException {
        // A signal can arrive while the end of the input is handled, and must wait for that.
        var end =
                new FutureTask<>(
                        () -> {
                            memory.ifPresent(graph -> propose(agent, graph));
                            revoke.run();
                        },
                        0);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> runOnce(end)));
        try {
            // A graph that is no memory fails the start, which the user sees.
            memory.ifPresent(graph -> {
                var _ = agent.call(MemoryEndpoints.SHOW_MEMORY, new OfGraph(graph));
            });
            // An earlier conversation can have been killed before it proposed.
            memory.ifPresent(graph -> propose(agent, graph));
            return relay.run(
                    memory.map(graph -> agent.memoryTools(graph, scope)).orElseGet(agent::mcp));
        } finally {
            runOnce(end);
        }
    }

    private static void runOnce(FutureTask<?> task) {
        task.run();
        try {
            var _ = task.get();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException _) {
            // The server has stopped, and the token is unusable without its secret.
        }
    }

    private void propose(HedgerowClient agent, String graph) {
        try {
            // Main can have been protected during the conversation.
            if (agent.call(MemoryEndpoints.SHOW_MEMORY, new OfGraph(graph)).reviewed()) {
                var _ =
                        agent.call(
                                MemoryEndpoints.PROPOSE,
                                new MemoryEndpoints.ProposeRequest(
                                        graph,
                                        new Memory.Propose(Optional.empty(), Optional.empty())));
            }
        } catch (ClientException | HedgerowException e) {
            session.terminal()
                    .err()
                    .println(
                            "hedgerow: Cannot open a review (the next conversation will retry): "
                                    + e.getMessage());
        }
    }

    /**
     * Creates the graph of a directory's memory with its indexes, and protects it if agents have
     * names.
     */
    private void prepareMemory(HedgerowClient administrator, String graph, boolean isReviewed) {
        createGraph(administrator.graphs(), graph);
        // An administrator has a standing branch exactly if main is protected.
        boolean isProtected =
                administrator.call(MemoryEndpoints.SHOW_MEMORY, new OfGraph(graph)).reviewed();
        if (isProtected && !isReviewed) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Graph %s can be changed only through reviews: give the agent a name with --as NAME"
                            .formatted(graph));
        }
        try {
            var _ = administrator.call(MemoryEndpoints.PREPARE_MEMORY, new OfGraph(graph));
        } catch (ClientException e) {
            // The agent can still recall, and its first write reports what is in the way.
            session.terminal()
                    .err()
                    .println("hedgerow: Cannot create all memory indexes: " + e.getMessage());
        }
        if (isReviewed && !isProtected) {
            var _ =
                    administrator
                            .graph(graph)
                            .protectBranch(
                                    "main",
                                    new History.ChangeBranch(
                                            true, Optional.empty(), Optional.empty()));
        }
    }

    private static void createGraph(Graphs graphs, String name) {
        try {
            var _ = graphs.create(name);
        } catch (ClientException e) {
            if (!e.code().equals(Failure.ALREADY_EXISTS.code())) {
                throw e;
            }
        }
    }
}
