package dev.hedgerow.server.mcp;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.server.mcp.ToolAnswer.Content;
import dev.hedgerow.server.mcp.ToolAnswer.Started;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The tools for durable operations and releases. */
final class OperationTools {
    private static final Set<String> ENDED = Set.of("succeeded", "failed", "cancelled", "expired");
    private static final Duration BETWEEN_READS = Duration.ofMillis(200);
    private static final int WAIT_SECONDS = 20;
    private static final int LISTED_MAX = 50;
    private static final int LEASE_SECONDS = 300;

    private final Clock clock;

    OperationTools(Clock clock) {
        this.clock = clock;
    }

    Map<String, ToolFunction> functions() {
        return Map.of(
                "in_flight", OperationTools::inFlight,
                "operation", this::operation,
                "release", OperationTools::release);
    }

    static boolean hasEnded(Map<String, Object> operation) {
        return ENDED.contains(String.valueOf(operation.get("state")));
    }

    private static ToolAnswer inFlight(ToolCall call) {
        Map<String, Object> page =
                call.get(
                        "/v1/operations",
                        Map.of(
                                "state",
                                Optional.of("in-flight"),
                                "graph",
                                call.optional("graph"),
                                "limit",
                                Optional.of(String.valueOf(LISTED_MAX))));
        var operations = new ArrayList<Map<String, Object>>();
        for (Object each : ReadTools.list(page, "operations")) {
            operations.add(
                    ReadTools.fields(
                            (Map<?, ?>) each,
                            "id",
                            "kind",
                            "state",
                            "targets",
                            "actor",
                            "createdAt",
                            "progress"));
        }
        return new Content(Map.of("operations", operations, "truncated", page.containsKey("next")));
    }

    private ToolAnswer operation(ToolCall call) {
        String path = "/v1/operations/" + ToolCall.encoded(call.text("id"));
        Map<String, Object> operation =
                switch (call.optional("action").orElse("show")) {
                    case "cancel" -> call.post(path + "/cancel", Map.of());
                    case "wait" -> awaited(call, path);
                    default -> call.get(path, Map.of());
                };
        return new Content(described(operation));
    }

    private Map<String, Object> awaited(ToolCall call, String path) {
        Deadline deadline =
                clock.deadline(Duration.ofSeconds(call.number("seconds", WAIT_SECONDS)));
        Map<String, Object> operation = call.get(path, Map.of());
        while (!hasEnded(operation) && !deadline.passed(clock)) {
            clock.sleep(BETWEEN_READS);
            operation = call.get(path, Map.of());
        }
        return operation;
    }

    static Map<String, Object> described(Map<String, Object> operation) {
        var content =
                ReadTools.fields(operation, "id", "kind", "state", "progress", "failure", "output");
        boolean ended = hasEnded(operation);
        content.put("ended", ended);
        if (!ended) {
            content.put("next_step", "Call operation with the action wait to follow it.");
        }
        return content;
    }

    private static ToolAnswer release(ToolCall call) {
        String action = call.text("action");
        String path = call.ofGraph("/release");
        return switch (action) {
            case "status" -> status(call.get(path, Map.of("branch", call.optional("branch"))));
            case "lock" -> lock(call);
            case "unlock" -> unlock(call);
            case "prepare" -> prepare(call);
            default ->
                    status(
                            call.post(
                                    path,
                                    Map.of(
                                            "action",
                                            Optional.of(action),
                                            "branch",
                                            call.optional("branch"),
                                            "commit",
                                            call.optional("commit"))));
        };
    }

    private static ToolAnswer lock(ToolCall call) {
        Map<String, Object> lock =
                call.post(
                        call.ofGraph("/lock"),
                        Map.of(
                                "holder",
                                call.optional("holder"),
                                "leaseMs",
                                Optional.of(1000L * call.number("seconds", LEASE_SECONDS))));
        var content = ReadTools.fields(lock, "graph", "held");
        content.put("lock_token", lock.get("token"));
        return new Content(content);
    }

    /** Without a token, the route would break the lock of another holder. */
    private static ToolAnswer unlock(ToolCall call) {
        if (call.optional("lock_token").isEmpty()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The action unlock needs the lock_token that the action lock returned");
        }
        return new Content(ReadTools.fields(call.delete(call.ofGraph("/lock")), "graph"));
    }

    private static ToolAnswer status(Map<String, Object> release) {
        return new Content(ReadTools.fields(release, "graph", "branch", "freshness", "release"));
    }

    private static ToolAnswer prepare(ToolCall call) {
        Map<String, Object> operation = call.post(call.ofGraph("/warm"), Map.of());
        var content = new LinkedHashMap<String, Object>();
        content.put("graph", call.text("graph"));
        content.put("operation", operation.get("id"));
        content.put("next_step", "Call operation with this id and the action wait, then promote.");
        return new Started(operation, new Content(content));
    }
}
