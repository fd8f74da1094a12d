package dev.hedgerow.cli.agent;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.Token;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.Versions;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.ManagedNode;
import dev.hedgerow.client.McpMessages;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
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
                "Give each agent its own token, which writes only to its branches:",
                "  hedgerow token create agent --right write --branches agent/",
                "  HEDGEROW_TOKEN=hg_… hedgerow mcp",
                "",
                "Without a server, in a directory that several agents can share:",
                "  hedgerow mcp --open ~/memory --as robin --branches agent/",
            })
    int serve(@ArgGroup(exclusive = false) @Nullable Directory directory) throws IOException {
        if (directory == null) {
            return relay(session.node().mcp());
        }
        session.requireNoAddress("--open");
        try (var node =
                new ManagedNode(
                        Versions.home().resolve("bin/hedgerow"),
                        Versions.own(),
                        directory.path(session),
                        directory.settings,
                        session.environment())) {
            HedgerowClient administrator = node.client(Optional.empty());
            if (directory.agent == null) {
                return relay(administrator.mcp());
            }
            Token token =
                    administrator.call(
                            AccessEndpoints.CREATE_TOKEN,
                            new Token.CreateToken(
                                    directory.agent.name,
                                    Optional.of("write"),
                                    Optional.empty(),
                                    directory.agent.branches,
                                    Optional.empty(),
                                    Optional.empty()));
            try {
                return relay(node.client(token.token()).mcp());
            } finally {
                if (node.isRunning()) {
                    var _ =
                            administrator.call(
                                    AccessEndpoints.REVOKE_TOKEN,
                                    new AccessEndpoints.OfToken(token.id()));
                }
            }
        }
    }

    static final class Directory {
        @Option(
                names = "--open",
                paramLabel = "DIR",
                required = true,
                description =
                        "Start or join the node of this directory; it ends with its last user")
        String path = "";

        @Option(
                names = "--set",
                paramLabel = "SETTING=VALUE",
                description = "A setting of that node, or heap; can be repeated")
        Map<String, String> settings = new LinkedHashMap<>();

        @ArgGroup(exclusive = false)
        @Nullable Agent agent;

        /** The configuration of an agent passes through no shell. */
        Path path(Session session) {
            return path.startsWith("~/")
                    ? Path.of(
                            session.variable("HOME").orElse(System.getProperty("user.home")),
                            path.substring(2))
                    : Path.of(path);
        }
    }

    static final class Agent {
        @Option(
                names = "--as",
                paramLabel = "NAME",
                required = true,
                description = "Write under this name, without the right to administer")
        String name = "";

        @Option(
                names = "--branches",
                paramLabel = "PREFIX",
                description = "Write only to these branches, so that a merge becomes a review")
        Optional<String> branches = Optional.empty();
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
        } catch (ClientException e) {
            if (id != null) {
                write(error(id, INTERNAL_ERROR, String.valueOf(e.getMessage())));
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
