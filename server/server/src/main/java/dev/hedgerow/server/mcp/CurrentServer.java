package dev.hedgerow.server.mcp;

import dev.hedgerow.kernel.ControlCharacters;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.server.mcp.ToolDescription.Effect;
import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.schema.JsonSchemaValidator;
import io.modelcontextprotocol.modern.JsonRpc;
import io.modelcontextprotocol.modern.McpException;
import io.modelcontextprotocol.modern.McpSchema;
import io.modelcontextprotocol.modern.McpSchema.CallToolOutcome;
import io.modelcontextprotocol.modern.McpSchema.CallToolRequest;
import io.modelcontextprotocol.modern.McpSchema.CallToolResult;
import io.modelcontextprotocol.modern.McpSchema.ElicitFormRequest;
import io.modelcontextprotocol.modern.McpSchema.Implementation;
import io.modelcontextprotocol.modern.McpSchema.InputRequiredResult;
import io.modelcontextprotocol.modern.McpSchema.TextContent;
import io.modelcontextprotocol.modern.McpSchema.Tool;
import io.modelcontextprotocol.modern.McpSchema.ToolAnnotations;
import io.modelcontextprotocol.modern.server.HmacRequestStateCodec;
import io.modelcontextprotocol.modern.server.McpRequestContext;
import io.modelcontextprotocol.modern.server.McpServer;
import io.modelcontextprotocol.modern.server.McpSyncResponse;
import io.modelcontextprotocol.modern.server.McpTransportResponse;
import io.modelcontextprotocol.modern.server.feature.McpSyncPrompt;
import io.modelcontextprotocol.modern.server.feature.McpSyncPromptRepository;
import io.modelcontextprotocol.modern.server.feature.McpSyncResource;
import io.modelcontextprotocol.modern.server.feature.McpSyncResourceRepository;
import io.modelcontextprotocol.modern.server.feature.McpSyncTool;
import io.modelcontextprotocol.modern.server.feature.McpSyncToolRepository;
import io.modelcontextprotocol.modern.server.feature.PromptsFeature;
import io.modelcontextprotocol.modern.server.feature.PromptsPage;
import io.modelcontextprotocol.modern.server.feature.ResourcesFeature;
import io.modelcontextprotocol.modern.server.feature.ResourcesPage;
import io.modelcontextprotocol.modern.server.feature.ToolsFeature;
import io.modelcontextprotocol.modern.server.feature.ToolsPage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The server for clients of revision 2026-07-28, whose requests do not depend on each other. */
final class CurrentServer {
    /** The key of the form for conflicts, in the request for input and in the answer. */
    private static final String CONFLICTS = "conflicts";

    private static final int ASKED_MAX = 20;
    private static final long CATALOG_MS = 300_000;

    private final ToolSet tools;
    private final McpServer server;

    CurrentServer(
            ToolSet tools,
            String version,
            McpJsonMapper json,
            JsonSchemaValidator validator,
            byte[] secret) {
        this.tools = tools;
        var builder =
                McpServer.builder()
                        .serverInfo(Implementation.builder("hedgerow", version).build())
                        .jsonMapper(json)
                        .requestStateCodec(
                                HmacRequestStateCodec.builder()
                                        .key(secret)
                                        .jsonMapper(json)
                                        .build())
                        .feature(
                                ToolsFeature.ofSync(
                                        new Repository(),
                                        json,
                                        validator,
                                        0,
                                        McpSchema.CacheScope.PRIVATE));
        this.server =
                tools.isMemory()
                        ? builder.build()
                        : builder.feature(new TasksFeature(tools))
                                .feature(
                                        ResourcesFeature.ofSync(
                                                new Schemas(),
                                                json,
                                                0,
                                                McpSchema.CacheScope.PRIVATE))
                                .feature(
                                        PromptsFeature.ofSync(
                                                new Prompts(),
                                                json,
                                                CATALOG_MS,
                                                McpSchema.CacheScope.PUBLIC))
                                .build();
    }

    /** Answers a request on the calling thread. */
    McpTransportResponse answer(McpTransportContext context, JsonRpc.JSONRPCRequest request) {
        McpTransportResponse response = server.handleBlocking(context, request).block();
        if (response == null) {
            throw new IllegalStateException("There is no response to " + request.method());
        }
        if (request.method().equals("server/discover")
                && response instanceof McpTransportResponse.Result result
                && result.response().result() instanceof Map<?, ?> common) {
            // the library has the same instructions for every caller
            var own = new LinkedHashMap<Object, Object>(common);
            own.put("instructions", tools.instructions(ToolSet.caller(context)));
            own.putAll(Map.of("ttlMs", 0, "cacheScope", "private"));
            return McpTransportResponse.result(
                    new JsonRpc.JSONRPCResponse(JsonRpc.JSONRPC_VERSION, request.id(), own, null));
        }
        return response;
    }

    private final class Repository implements McpSyncToolRepository {
        @Override
        public ToolsPage list(McpRequestContext context, @Nullable String cursor) {
            return ToolsPage.of(
                    tools.list(ToolSet.caller(context.transportContext())).stream()
                            .map(CurrentServer::definition)
                            .toList());
        }

        @Override
        public @Nullable McpSyncTool find(McpRequestContext context, String name) {
            return tools.find(name, ToolSet.caller(context.transportContext()))
                    .map(tool ->
                            McpSyncTool.of(
                                    definition(tool.description()),
                                    (call, request) ->
                                            McpSyncResponse.result(call(tool, call, request))))
                    .orElse(null);
        }
    }

    private <T> T withResources(McpRequestContext context, Function<GraphResources, T> read) {
        try {
            return read.apply(
                    new GraphResources(tools, ToolSet.caller(context.transportContext())));
        } catch (HedgerowException e) {
            throw McpException.invalidParams(String.valueOf(e.getMessage()));
        }
    }

    private final class Schemas implements McpSyncResourceRepository {
        @Override
        public ResourcesPage list(McpRequestContext context, @Nullable String cursor) {
            GraphResources.Page page =
                    withResources(context, each -> each.graphs(Optional.ofNullable(cursor)));
            return new ResourcesPage(
                    page.graphs().stream()
                            .map(name ->
                                    McpSchema.Resource.builder(GraphResources.uri(name), name)
                                            .description(GraphResources.DESCRIPTION)
                                            .mimeType(GraphResources.MEDIA_TYPE)
                                            .build())
                            .toList(),
                    page.next().orElse(null),
                    0L,
                    McpSchema.CacheScope.PRIVATE);
        }

        @Override
        public @Nullable McpSyncResource find(McpRequestContext context, String uri) {
            return !GraphResources.isSchema(uri)
                    ? null
                    : McpSyncResource.of((call, _) ->
                            McpSyncResponse.result(
                                    McpSchema.ReadResourceResult.builder(
                                                    List.of(
                                                            McpSchema.TextResourceContents.builder(
                                                                            uri,
                                                                            withResources(
                                                                                    call,
                                                                                    each ->
                                                                                            each
                                                                                                    .schema(
                                                                                                            uri)))
                                                                    .mimeType(
                                                                            GraphResources
                                                                                    .MEDIA_TYPE)
                                                                    .build()))
                                            .build()));
        }
    }

    private final class Prompts implements McpSyncPromptRepository {
        @Override
        public PromptsPage list(McpRequestContext context, @Nullable String cursor) {
            return PromptsPage.of(GraphResources.TASKS.stream().map(this::definition).toList());
        }

        @Override
        public @Nullable McpSyncPrompt find(McpRequestContext context, String name) {
            return GraphResources.TASKS.stream()
                    .filter(task -> task.name().equals(name))
                    .findFirst()
                    .map(task ->
                            McpSyncPrompt.of(
                                    definition(task),
                                    (call, request) -> {
                                        String text =
                                                withResources(
                                                        call,
                                                        each ->
                                                                each.prompt(
                                                                        task,
                                                                        request.arguments() == null
                                                                                ? Map.of()
                                                                                : request
                                                                                        .arguments()));
                                        return McpSyncResponse.result(
                                                McpSchema.GetPromptResult.builder(
                                                                List.of(
                                                                        new McpSchema.PromptMessage(
                                                                                McpSchema.Role.USER,
                                                                                McpSchema
                                                                                        .TextContent
                                                                                        .builder(
                                                                                                text)
                                                                                        .build())))
                                                        .build());
                                    }))
                    .orElse(null);
        }

        private McpSchema.Prompt definition(GraphResources.Task task) {
            return McpSchema.Prompt.builder(task.name())
                    .description(task.description())
                    .arguments(
                            Stream.of("graph", task.argument())
                                    .map(name ->
                                            McpSchema.PromptArgument.builder(name)
                                                    .required(true)
                                                    .build())
                                    .toList())
                    .build();
        }
    }

    private static Tool definition(ToolDescription tool) {
        var builder = Tool.builder(tool.name(), tool.input());
        return (tool.output().isEmpty() ? builder : builder.outputSchema(tool.output()))
                .title(tool.title())
                .description(tool.description())
                .annotations(
                        ToolAnnotations.builder()
                                .readOnlyHint(tool.effect() == Effect.READ)
                                .destructiveHint(tool.effect() == Effect.DESTROY)
                                .idempotentHint(tool.effect() == Effect.READ)
                                .openWorldHint(false)
                                .build())
                .build();
    }

    private CallToolOutcome call(
            ToolSet.Tool tool, McpRequestContext context, CallToolRequest request) {
        Map<String, Object> arguments =
                request.arguments() == null ? Map.of() : request.arguments();
        try {
            ToolAnswer answer =
                    tools.call(
                            tool,
                            arguments,
                            decisions(request),
                            ToolSet.caller(context.transportContext()));
            return switch (answer) {
                case ToolAnswer.Content(var content) -> result(content);
                case ToolAnswer.Started(var operation, var content) ->
                        TasksFeature.isSupported(context)
                                ? TasksFeature.created(operation)
                                : result(content.content());
                case ToolAnswer.Conflicts(var conflicts, var error) ->
                        context.clientCapabilities().supportsElicitationForm()
                                        && conflicts.size() <= ASKED_MAX
                                ? question(conflicts)
                                : throwing(error);
            };
        } catch (HedgerowException e) {
            Map<String, Object> failure =
                    tools.failure(e, ToolSet.caller(context.transportContext()));
            return CallToolResult.builder()
                    .addContent(TextContent.builder(tools.text(failure)).build())
                    .meta(Map.of(ToolSet.FAILURE, failure))
                    .isError(true)
                    .build();
        }
    }

    private static CallToolOutcome throwing(RuntimeException error) {
        throw error;
    }

    private CallToolResult result(Map<String, Object> content) {
        return CallToolResult.builder()
                .addContent(TextContent.builder(tools.text(content)).build())
                .structuredContent(content)
                .build();
    }

    /** Asks the user which side each conflict takes. */
    private static InputRequiredResult question(List<Map<String, Object>> conflicts) {
        var fields = new LinkedHashMap<String, Object>();
        for (Map<String, Object> conflict : conflicts) {
            Object property = conflict.get("property");
            String suffix = property == null ? "" : "." + property;
            String name = conflict.get("entity") + suffix;
            fields.put(
                    name,
                    Map.of(
                            "type",
                            "string",
                            "title",
                            ControlCharacters.escaped(
                                    conflict.getOrDefault("caption", conflict.get("entity"))
                                            + suffix),
                            "description",
                            "ours: %s, theirs: %s, before: %s"
                                    .formatted(
                                            side(conflict.get("ours")),
                                            side(conflict.get("theirs")),
                                            side(conflict.get("base"))),
                            "enum",
                            ReadTools.list(conflict, "choices").stream()
                                    .filter(each -> !each.equals("value"))
                                    .toList()));
        }
        var schema =
                Map.of(
                        "type",
                        "object",
                        "properties",
                        fields,
                        "required",
                        List.copyOf(fields.keySet()));
        return InputRequiredResult.builder()
                .elicit(
                        CONFLICTS,
                        ElicitFormRequest.builder(
                                        "Both branches changed the same values. Which one is right? `ours` is the value on the target branch.",
                                        schema)
                                .build())
                .build();
    }

    /** The value of one side of a conflict, with its author if that is known. */
    private static String side(@Nullable Object side) {
        if (!(side instanceof Map<?, ?> fields)) {
            return String.valueOf(side);
        }
        String value = String.valueOf(fields.get("value"));
        return ControlCharacters.escaped(
                fields.containsKey("actor") ? value + " by " + fields.get("actor") : value);
    }

    /** The answer to {@link #question}. A user who declines decides nothing. */
    private static Map<String, String> decisions(CallToolRequest request) {
        var decisions = new LinkedHashMap<String, String>();
        if (request.inputResponses() != null
                && request.inputResponses().get(CONFLICTS) instanceof Map<?, ?> response
                && response.get("content") instanceof Map<?, ?> content) {
            content.forEach((conflict, side) ->
                    decisions.put(String.valueOf(conflict), String.valueOf(side)));
        }
        return decisions;
    }
}
