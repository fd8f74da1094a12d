package dev.hedgerow.cli.agent;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.Token;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.Graphs;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.ManagedNode;
import dev.hedgerow.client.McpMessages;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The command {@code mcp}: the stdio transport of the Model Context Protocol. Each line of the
 * standard input is a message for the node, and each response is a line of the standard output.
 */
@Command
public final class McpCommand {
    private static final int RUNNING_MAX = 16;
    private static final int PARSE_ERROR = -32700;
    private static final int INTERNAL_ERROR = -32603;

    private final Session session;
    private final JsonMapper json = new JsonMapper();
    private final ReentrantLock output = new ReentrantLock();

    public McpCommand(Session session) {
        this.session = session;
    }

    @Command(
            name = "mcp",
            description = "Serve the graphs as tools for an agent, over standard input and output",
            footer = {
                "",
                "Agents start this command themselves. For Claude Code:",
                "  claude mcp add hedgerow -- hedgerow mcp",
                "",
                "After 'hedgerow login' it acts as your agent: it reads what you read, writes only below",
                "agent/USER/, and neither merges into other branches nor approves.",
                "",
                "Otherwise give each agent its own token, which writes only to its branches:",
                "  hedgerow token create agent --right write --branches agent/",
                "  HEDGEROW_TOKEN=hg_… hedgerow mcp",
                "",
                "Without a server, in a directory that several agents can share:",
                "  hedgerow mcp --open ~/memory --as robin --branches agent/",
            })
    int serve(
            @Option(
                            names = "--as",
                            paramLabel = "NAME",
                            description =
                                    "With --open or a login: write under this name, without the right to administer")
                    Optional<String> name,
            @Option(
                            names = "--branches",
                            paramLabel = "PREFIX",
                            description =
                                    "With --as: write only to these branches, so that a merge becomes a review")
                    Optional<String> branches,
            @Option(
                            names = "--set",
                            paramLabel = "SETTING=VALUE",
                            description =
                                    "With --open: a setting of the node, or heap; can be repeated")
                    @Nullable Map<String, String> given,
            @Option(
                            names = "--embedding-model",
                            paramLabel = "NAME",
                            description = "With --open: a model to remember, or none to forget it")
                    Optional<String> model)
            throws IOException {
        Map<String, String> settings = settings(given, model);
        if (name.isEmpty() && branches.isPresent()) {
            throw HedgerowException.of(Failure.INVALID_REQUEST, "--branches needs --as NAME");
        }
        if (session.isSignedIn() && settings.isEmpty()) {
            return relayForUser(new AgentTokens(session, name.orElse("mcp"), branches));
        }
        Optional<ManagedNode> node = session.managed(settings);
        if (node.isEmpty() && (name.isPresent() || !settings.isEmpty())) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "--set and --embedding-model need --open, and --as that or a login. For a server, make a token with 'hedgerow token create'");
        }
        return name.isEmpty()
                ? relay(session.node().mcp())
                : relayAs(node.orElseThrow(), name.get(), branches);
    }

    private static Map<String, String> settings(
            @Nullable Map<String, String> given, Optional<String> model) {
        Map<String, String> settings = new HashMap<>(given == null ? Map.of() : given);
        model.ifPresent(each -> settings.put("embedding-model", each));
        return settings;
    }

    private int relayForUser(AgentTokens tokens) throws IOException {
        Runtime.getRuntime().addShutdownHook(new Thread(tokens::revoke));
        try {
            return relay(session.node(tokens::current).mcp());
        } finally {
            tokens.revoke();
        }
    }

    private int relayAs(ManagedNode node, String name, Optional<String> branches)
            throws IOException {
        HedgerowClient administrator = node.client(Optional.empty());
        if (branches.isPresent()) {
            createFirstGraph(administrator.graphs());
        }
        Token token =
                administrator.call(
                        AccessEndpoints.CREATE_TOKEN,
                        new Token.CreateToken(
                                name,
                                Optional.of("write"),
                                Optional.empty(),
                                branches,
                                Optional.empty(),
                                Optional.empty()));
        var isRevoked = new AtomicBoolean();
        Runnable revoke =
                () -> {
                    if (!isRevoked.getAndSet(true) && node.isRunning()) {
                        var _ =
                                administrator.call(
                                        AccessEndpoints.REVOKE_TOKEN,
                                        new AccessEndpoints.OfToken(token.id()));
                    }
                };
        Runtime.getRuntime().addShutdownHook(new Thread(revoke));
        try {
            return relay(node.client(token.token()).mcp());
        } finally {
            revoke.run();
        }
    }

    /** An agent that is restricted to branches cannot create one. */
    private static void createFirstGraph(Graphs graphs) {
        try {
            if (graphs.list(Optional.of(1), Optional.empty()).graphs().isEmpty()) {
                var _ = graphs.create("memory");
            }
        } catch (ClientException e) {
            if (!e.code().equals(Failure.ALREADY_EXISTS.code())) {
                throw e;
            }
        }
    }

    private int relay(McpMessages node) throws IOException {
        var running = new Semaphore(RUNNING_MAX);
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            if (line.isBlank()) {
                continue;
            }
            String message = line;
            running.acquireUninterruptibly();
            session.environment()
                    .threads()
                    .start(
                            "message",
                            () -> {
                                try {
                                    answer(node, message);
                                } finally {
                                    running.release();
                                }
                            });
        }
        running.acquireUninterruptibly(RUNNING_MAX);
        return 0;
    }

    private void answer(McpMessages node, String message) {
        @Nullable Object id = null;
        try {
            JsonNode read = json.readTree(message);
            id = read.has("id") ? read.get("id") : null;
            node.send(message).ifPresent(this::write);
        } catch (JacksonException _) {
            write(error(id, PARSE_ERROR, "The line is not a JSON object"));
        } catch (ClientException | HedgerowException e) {
            if (id != null) {
                write(error(id, INTERNAL_ERROR, String.valueOf(session.explained(e).getMessage())));
            }
        }
    }

    private String error(@Nullable Object id, int code, String sentence) {
        var response = new LinkedHashMap<String, @Nullable Object>();
        response.put("jsonrpc", "2.0");
        response.put("id", id);
        response.put("error", Map.of("code", code, "message", sentence));
        return json.writeValueAsString(response);
    }

    private void write(String response) {
        output.lock();
        try {
            PrintStream out = session.terminal().out();
            out.println(response);
            out.flush();
        } finally {
            output.unlock();
        }
    }
}
