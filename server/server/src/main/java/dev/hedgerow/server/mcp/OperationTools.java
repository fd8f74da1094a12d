package dev.hedgerow.server.mcp;

import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.OperationEndpoints;
import dev.hedgerow.api.OperationEndpoints.ListOperationsRequest;
import dev.hedgerow.api.OperationEndpoints.OfOperation;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Release;
import dev.hedgerow.api.ReleaseEndpoints;
import dev.hedgerow.api.ReleaseEndpoints.AcquireLockRequest;
import dev.hedgerow.api.ReleaseEndpoints.ChangeReleaseRequest;
import dev.hedgerow.api.ReleaseEndpoints.ReleaseLockRequest;
import dev.hedgerow.api.ReleaseEndpoints.ShowReleaseRequest;
import dev.hedgerow.api.Source;
import dev.hedgerow.api.SourceEndpoints;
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

/** The tools for durable operations, releases and sources. */
final class OperationTools {
    private static final Set<String> ENDED = Set.of("succeeded", "failed", "cancelled", "expired");
    private static final Duration BETWEEN_READS = Duration.ofMillis(200);
    private static final int WAIT_SECONDS = 20;
    private static final int LISTED_MAX = 50;
    private static final int LEASE_SECONDS = 300;
    private static final String LOCK_TOKEN = "lock_token";

    private final Clock clock;

    OperationTools(Clock clock) {
        this.clock = clock;
    }

    Map<String, ToolFunction> functions() {
        return Map.of(
                "in_flight",
                OperationTools::inFlight,
                "operation",
                this::operation,
                "release",
                OperationTools::release,
                "source",
                OperationTools::source);
    }

    static boolean hasEnded(Map<String, Object> operation) {
        return ENDED.contains(String.valueOf(operation.get("state")));
    }

    private static ToolAnswer inFlight(ToolCall call) {
        Map<String, Object> page =
                call.send(
                        OperationEndpoints.LIST_OPERATIONS,
                        new ListOperationsRequest(
                                call.optional("graph"),
                                Optional.empty(),
                                Optional.of("in-flight"),
                                PageRequest.first(LISTED_MAX)));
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
        var id = new OfOperation(call.text("id"));
        Map<String, Object> operation =
                switch (call.optional("action").orElse("show")) {
                    case "cancel" -> call.send(OperationEndpoints.CANCEL_OPERATION, id);
                    case "wait" -> awaited(call, id);
                    default -> call.send(OperationEndpoints.SHOW_OPERATION, id);
                };
        return new Content(described(operation));
    }

    private Map<String, Object> awaited(ToolCall call, OfOperation id) {
        Deadline deadline =
                clock.deadline(Duration.ofSeconds(call.number("seconds", WAIT_SECONDS)));
        Map<String, Object> operation = call.send(OperationEndpoints.SHOW_OPERATION, id);
        while (!hasEnded(operation) && !deadline.passed(clock)) {
            clock.sleep(BETWEEN_READS);
            operation = call.send(OperationEndpoints.SHOW_OPERATION, id);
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

    private static ToolAnswer source(ToolCall call) {
        boolean refreshes = call.optional("action").equals(Optional.of("refresh"));
        Map<String, Object> source =
                refreshes
                        ? call.send(
                                SourceEndpoints.CHANGE_SOURCE,
                                new SourceEndpoints.ChangeSourceRequest(
                                        call.graph(), new Source.ChangeSource("touch")))
                        : call.send(SourceEndpoints.SHOW_SOURCE, new OfGraph(call.graph()));
        var content =
                ReadTools.fields(source, "graph", "mode", "state", "behind", "operation", "types");
        if (source.get("failure") instanceof Map<?, ?> failure) {
            // its rows can be many
            content.put("failure", ReadTools.fields(failure, "at", "code", "detail"));
        }
        if (refreshes) {
            content.put(
                    "next_step",
                    "The refresh runs in the background. Call source again until the state is fresh.");
        }
        return new Content(content);
    }

    private static ToolAnswer release(ToolCall call) {
        String action = call.text("action");

        return switch (action) {
            case "status" ->
                    status(
                            call.send(
                                    ReleaseEndpoints.SHOW_RELEASE,
                                    new ShowReleaseRequest(call.graph(), call.optional("branch"))));
            case "lock" -> lock(call);
            case "unlock" -> unlock(call);
            case "prepare" -> prepare(call);
            default -> {
                var body =
                        new Release.ChangeRelease(
                                action,
                                call.optional("branch"),
                                call.optional("commit"),
                                Optional.empty());
                yield status(
                        call.send(
                                ReleaseEndpoints.CHANGE_RELEASE,
                                new ChangeReleaseRequest(
                                        call.graph(), call.optional(LOCK_TOKEN), body)));
            }
        };
    }

    private static ToolAnswer lock(ToolCall call) {
        var body =
                new Release.AcquireLock(
                        call.optional("holder"),
                        Optional.of(1000L * call.number("seconds", LEASE_SECONDS)));
        Map<String, Object> lock =
                call.send(
                        ReleaseEndpoints.ACQUIRE_LOCK,
                        new AcquireLockRequest(call.graph(), call.optional(LOCK_TOKEN), body));
        var content = ReadTools.fields(lock, "graph", "held");
        content.put(LOCK_TOKEN, lock.get("token"));
        return new Content(content);
    }

    /** Without a token, the route would break the lock of another holder. */
    private static ToolAnswer unlock(ToolCall call) {
        if (call.optional(LOCK_TOKEN).isEmpty()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The unlock action requires the lock_token returned by the lock action");
        }
        var request = new ReleaseLockRequest(call.graph(), call.optional(LOCK_TOKEN));
        return new Content(
                ReadTools.fields(call.send(ReleaseEndpoints.RELEASE_LOCK, request), "graph"));
    }

    private static ToolAnswer status(Map<String, Object> release) {
        return new Content(ReadTools.fields(release, "graph", "branch", "freshness", "release"));
    }

    private static ToolAnswer prepare(ToolCall call) {
        Map<String, Object> operation = call.send(ReleaseEndpoints.WARM, new OfGraph(call.graph()));
        var content = new LinkedHashMap<String, Object>();
        content.put("graph", call.text("graph"));
        content.put("operation", operation.get("id"));
        content.put("next_step", "Call operation with this id and the action wait, then promote.");
        return new Started(operation, new Content(content));
    }
}
