package dev.hedgerow.cli.agent;

import dev.hedgerow.cli.session.Versions;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.McpMessages;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Passes each line of the input to the server as a message, and prints each response as a line. */
final class McpRelay {
    private static final int RUNNING_MAX = 16;
    private static final int PARSE_ERROR = -32700;
    private static final int INTERNAL_ERROR = -32603;

    /** The revisions that begin with {@code initialize}, the newest last. */
    private static final List<String> REVISIONS =
            List.of("2024-11-05", "2025-03-26", "2025-06-18", "2025-11-25");

    private static final Duration CANCEL_INTERVAL = Duration.ofMillis(100);
    private static final int CANCELS_MAX = 50;

    private final Environment environment;
    private final BufferedReader input;
    private final PrintStream out;
    private final UnaryOperator<Exception> explanation;
    private final JsonMapper json = new JsonMapper();
    private final ReentrantLock output = new ReentrantLock();

    /** The ids of the requests without a response. */
    private final Set<JsonNode> pending = ConcurrentHashMap.newKeySet();

    /** Set by whichever comes first: the start of the server, or the relay's own handshake. */
    private final AtomicBoolean isDecided = new AtomicBoolean();

    private @Nullable CompletableFuture<String> firstLine;

    /** The server's instructions, if the relay's own handshake has lacked them. */
    private volatile String instructions = "";

    McpRelay(
            Environment environment,
            InputStream input,
            PrintStream out,
            UnaryOperator<Exception> explanation) {
        this.environment = environment;
        this.input = new BufferedReader(new InputStreamReader(input, StandardCharsets.UTF_8));
        this.out = out;
        this.explanation = explanation;
    }

    /** Answers {@code initialize} itself unless {@link #run} begins within the delay. */
    void greetAfter(Duration delay, boolean isMemory) {
        var line = new CompletableFuture<String>();
        firstLine = line;
        environment
                .threads()
                .start(
                        "handshake",
                        () -> {
                            try {
                                line.complete(Objects.requireNonNullElse(input.readLine(), ""));
                            } catch (IOException e) {
                                line.completeExceptionally(e);
                                return;
                            }
                            environment.clock().sleep(delay);
                            JsonNode request = parsed(line.join());
                            if (is(request, "initialize") && isDecided.compareAndSet(false, true)) {
                                write(greeting(request, isMemory));
                            }
                        });
    }

    private String greeting(JsonNode request, boolean isMemory) {
        String asked = request.at("/params/protocolVersion").asString("");
        ObjectNode response =
                json.createObjectNode().put("jsonrpc", "2.0").set("id", request.get("id"));
        ObjectNode result =
                response.putObject("result")
                        .put(
                                "protocolVersion",
                                REVISIONS.contains(asked) ? asked : REVISIONS.getLast());
        result.putObject("serverInfo").put("name", "hedgerow").put("version", Versions.own());
        (isMemory ? List.of("tools") : List.of("tools", "resources", "prompts"))
                .forEach(result.putObject("capabilities")::putObject);
        return response.toString();
    }

    /** Relays until the input ends and all requests have their responses. */
    int run(McpMessages server) throws IOException {
        boolean hasGreeted = !isDecided.compareAndSet(false, true);
        String line = firstLine == null ? "" : firstLine.join();
        if (hasGreeted) {
            instructions =
                    parsed(server.send(line).orElse("")).at("/result/instructions").asString("");
            line = "";
        }
        var requests = new Semaphore(RUNNING_MAX);
        // A cancellation must not wait for the requests that it would end.
        var cancellations = new Semaphore(RUNNING_MAX);
        for (; line != null; line = input.readLine()) {
            String text = line;
            JsonNode message = parsed(text);
            if (is(message, "notifications/cancelled")) {
                start(cancellations, () -> cancel(server, message));
            } else if (message.isObject()) {
                message.optional("id").ifPresent(pending::add);
                start(requests, () -> answer(server, message, text));
            } else if (!text.isBlank()) {
                write(error(null, PARSE_ERROR, "Invalid message: each line must be a JSON object"));
            }
        }
        requests.acquireUninterruptibly(RUNNING_MAX);
        return 0;
    }

    private void start(Semaphore slots, Runnable work) {
        slots.acquireUninterruptibly();
        environment
                .threads()
                .start(
                        "message",
                        () -> {
                            try {
                                work.run();
                            } finally {
                                slots.release();
                            }
                        });
    }

    private JsonNode parsed(String line) {
        try {
            return json.readTree(line);
        } catch (JacksonException _) {
            return json.missingNode();
        }
    }

    private static boolean is(JsonNode message, String method) {
        return method.equals(message.path("method").stringValue(""));
    }

    /** Repeats the notification, because it can overtake its request. */
    private void cancel(McpMessages server, JsonNode message) {
        for (int i = 0; i < CANCELS_MAX && pending.contains(message.at("/params/requestId")); i++) {
            answer(server, message, message.toString());
            environment.clock().sleep(CANCEL_INTERVAL);
        }
    }

    private void answer(McpMessages server, JsonNode message, String text) {
        try {
            server.send(text)
                    .map(response -> is(message, "tools/list") ? instructed(response) : response)
                    .ifPresent(this::write);
        } catch (ClientException | HedgerowException e) {
            if (message.has("id")) {
                write(
                        error(
                                message.get("id"),
                                INTERNAL_ERROR,
                                String.valueOf(explanation.apply(e).getMessage())));
            }
        } finally {
            pending.remove(message.path("id"));
        }
    }

    /**
     * The description of the first tool is the only other place where a model reads them in time.
     */
    private String instructed(String response) {
        JsonNode list = parsed(response);
        if (instructions.isEmpty() || !(list.at("/result/tools/0") instanceof ObjectNode tool)) {
            return response;
        }
        tool.put("description", tool.path("description").asString("") + "\n\n" + instructions);
        return list.toString();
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

            out.println(response);
            out.flush();
        } finally {
            output.unlock();
        }
    }
}
