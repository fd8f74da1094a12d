package dev.hedgerow.server.mcp;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.hedgerow.api.OperationEndpoints;
import dev.hedgerow.api.OperationEndpoints.OfOperation;
import dev.hedgerow.kernel.HedgerowException;
import io.modelcontextprotocol.modern.McpException;
import io.modelcontextprotocol.modern.McpSchema;
import io.modelcontextprotocol.modern.McpSchema.CallToolOutcome;
import io.modelcontextprotocol.modern.McpSchema.ServerCapabilities;
import io.modelcontextprotocol.modern.server.McpAsyncResponse;
import io.modelcontextprotocol.modern.server.McpFeature;
import io.modelcontextprotocol.modern.server.McpRequestContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Durable operations as tasks of the extension {@code io.modelcontextprotocol/tasks}. The id of a
 * task is that of its operation, so a task survives the server and every server knows it.
 */
final class TasksFeature implements McpFeature {
    private static final String EXTENSION = "io.modelcontextprotocol/tasks";
    private static final String GET = "tasks/get";
    private static final String UPDATE = "tasks/update";
    private static final String CANCEL = "tasks/cancel";
    private static final int POLL_MS = 500;

    private final ToolSet tools;

    TasksFeature(ToolSet tools) {
        this.tools = tools;
    }

    /** A result whose fields are not known to the library. */
    record TaskResult(
            @JsonProperty("resultType") String resultType,
            @JsonProperty("_meta") @Nullable Map<String, Object> meta,
            @JsonAnyGetter Map<String, Object> fields)
            implements CallToolOutcome {}

    /** Whether the client follows tasks. */
    static boolean isSupported(McpRequestContext context) {
        Map<String, Map<String, Object>> extensions = context.clientCapabilities().extensions();
        return extensions != null && extensions.containsKey(EXTENSION);
    }

    /** The result of a tool that has started an operation. */
    static CallToolOutcome created(Map<String, Object> operation) {
        return new TaskResult("task", null, task(operation));
    }

    private static Map<String, Object> task(Map<String, Object> operation) {
        var task = new LinkedHashMap<String, Object>();
        task.put("taskId", operation.get("id"));
        task.put(
                "status",
                switch (String.valueOf(operation.get("state"))) {
                    case "succeeded" -> "completed";
                    case "failed", "expired" -> "failed";
                    case "cancelled" -> "cancelled";
                    default -> "working";
                });
        if (operation.get("progress") instanceof Map<?, ?> progress) {
            task.put(
                    "statusMessage",
                    "%s %s %s"
                            .formatted(
                                    progress.get("done"),
                                    progress.get("unit"),
                                    progress.get("text")));
        }
        Object created = operation.get("createdAt");
        task.put("createdAt", created);
        task.put(
                "lastUpdatedAt",
                Optional.ofNullable(operation.get("endedAt"))
                        .or(() -> Optional.ofNullable(operation.get("startedAt")))
                        .orElse(created));
        task.put("ttlMs", null);
        task.put("pollIntervalMs", POLL_MS);
        return task;
    }

    @Override
    public Set<String> methods() {
        return Set.of(GET, UPDATE, CANCEL);
    }

    @Override
    public void capabilities(ServerCapabilities.Builder builder) {
        builder.extension(EXTENSION, Map.of());
    }

    @Override
    public Mono<? extends McpAsyncResponse<? extends McpSchema.Result>> handle(
            McpRequestContext context, Object params) {
        return Mono.fromSupplier(() -> McpAsyncResponse.result(answer(context, params)));
    }

    private TaskResult answer(McpRequestContext context, Object params) {
        if (!(params instanceof Map<?, ?> map && map.get("taskId") instanceof String id)) {
            throw McpException.invalidParams("Missing required parameter taskId");
        }
        var call =
                new ToolCall(
                        Map.of(),
                        Map.of(),
                        ToolSet.caller(context.transportContext()),
                        tools.requests());
        var operation = new OfOperation(id);
        try {
            return switch (context.method()) {
                case GET ->
                        new TaskResult(
                                "complete",
                                null,
                                state(call.send(OperationEndpoints.SHOW_OPERATION, operation)));
                case CANCEL -> {
                    var _ = call.send(OperationEndpoints.CANCEL_OPERATION, operation);
                    yield new TaskResult("complete", null, Map.of());
                }
                default ->
                        throw McpException.invalidParams(
                                "The task %s is not waiting for input".formatted(id));
            };
        } catch (HedgerowException e) {
            throw McpException.invalidParams(String.valueOf(e.getMessage()));
        }
    }

    /** The task, with the result that the tool would have returned at the end. */
    private Map<String, Object> state(Map<String, Object> operation) {
        Map<String, Object> task = task(operation);
        if (!OperationTools.hasEnded(operation)) {
            return task;
        }
        Map<String, Object> content = OperationTools.described(operation);
        if ("completed".equals(task.get("status"))) {
            task.put(
                    "result",
                    Map.of(
                            "content",
                            List.of(Map.of("type", "text", "text", tools.text(content))),
                            "structuredContent",
                            content,
                            "resultType",
                            "complete"));
        } else if ("failed".equals(task.get("status"))) {
            task.put(
                    "error",
                    Map.of(
                            "code",
                            McpSchema.ErrorCodes.INTERNAL_ERROR,
                            "message",
                            "The operation %s has failed".formatted(operation.get("id")),
                            "data",
                            content));
        }
        return task;
    }
}
