package dev.hedgerow.cli.agent;

import dev.hedgerow.cli.session.Session;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.McpMessages;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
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
            })
    int serve() throws IOException {
        McpMessages node = session.node().mcp();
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
