package dev.hedgerow.server.mcp;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.server.mcp.ToolDescription.Effect;
import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.schema.JsonSchemaValidator;
import io.modelcontextprotocol.server.McpServer;
import io.modelcontextprotocol.server.McpStatelessServerFeatures.SyncPromptSpecification;
import io.modelcontextprotocol.server.McpStatelessServerFeatures.SyncResourceTemplateSpecification;
import io.modelcontextprotocol.server.McpStatelessServerFeatures.SyncToolSpecification;
import io.modelcontextprotocol.server.McpStatelessServerHandler;
import io.modelcontextprotocol.spec.McpError;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpSchema.CallToolRequest;
import io.modelcontextprotocol.spec.McpSchema.CallToolResult;
import io.modelcontextprotocol.spec.McpSchema.Tool;
import io.modelcontextprotocol.spec.McpSchema.ToolAnnotations;
import io.modelcontextprotocol.spec.McpStatelessServerTransport;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The server for clients of revision 2025-11-25 and earlier, which begin with {@code initialize}.
 * It keeps no session.
 */
final class ClassicServer {
    private final ToolSet tools;
    private final McpJsonMapper json;
    private final JsonSchemaValidator validator;
    private final Transport transport = new Transport();

    ClassicServer(
            ToolSet tools, String version, McpJsonMapper json, JsonSchemaValidator validator) {
        this.tools = tools;
        this.json = json;
        this.validator = validator;
        var capabilities = McpSchema.ServerCapabilities.builder().tools(false);
        var _ =
                McpServer.sync(transport)
                        .serverInfo("hedgerow", version)
                        .capabilities(
                                (tools.isMemory()
                                                ? capabilities
                                                : capabilities
                                                        .resources(false, false)
                                                        .prompts(false))
                                        .build())
                        .jsonMapper(json)
                        .jsonSchemaValidator(validator)
                        .validateToolInputs(true)
                        .immediateExecution(true)
                        .resourceTemplates(tools.isMemory() ? List.of() : List.of(schemas()))
                        .prompts(
                                tools.isMemory()
                                        ? List.of()
                                        : GraphResources.TASKS.stream().map(this::prompt).toList())
                        .tools(tools.catalog().tools().stream().map(this::specification).toList())
                        .build();
    }

    /** Passes requests to the server of the library. */
    private static final class Transport implements McpStatelessServerTransport {
        private @Nullable McpStatelessServerHandler handler;

        @Override
        public void setMcpHandler(McpStatelessServerHandler mcpHandler) {
            handler = mcpHandler;
        }

        @Override
        public Mono<Void> closeGracefully() {
            return Mono.empty();
        }
    }

    /**
     * Answers a request on the calling thread. This library has the same tools for every caller, so
     * the list, the instructions and the stored queries bypass it.
     */
    McpSchema.JSONRPCResponse answer(
            McpTransportContext context, McpSchema.JSONRPCRequest request) {
        ToolSet.Caller caller = ToolSet.caller(context);
        if (request.method().equals(McpSchema.METHOD_TOOLS_LIST)) {
            List<Tool> listed = tools.list(caller).stream().map(ClassicServer::definition).toList();
            return McpSchema.JSONRPCResponse.result(
                    request.id(), McpSchema.ListToolsResult.builder(listed).build());
        }
        if (request.method().equals(McpSchema.METHOD_TOOLS_CALL)
                && request.params() instanceof Map<?, ?> params
                && params.get("name") instanceof String name
                && StoredTools.isName(name)
                && (params.get("arguments") == null || params.get("arguments") instanceof Map)) {
            Optional<ToolSet.Tool> stored = tools.find(name, caller);
            if (stored.isPresent()) {
                return McpSchema.JSONRPCResponse.result(
                        request.id(),
                        validated(
                                stored.get(),
                                caller,
                                json.convertValue(params, CallToolRequest.class)));
            }
        }
        McpSchema.JSONRPCResponse response =
                Objects.requireNonNull(
                        Objects.requireNonNull(transport.handler)
                                .handleRequest(context, request)
                                .block());
        return response.result() instanceof McpSchema.InitializeResult welcome
                ? McpSchema.JSONRPCResponse.result(
                        request.id(),
                        new McpSchema.InitializeResult(
                                welcome.protocolVersion(),
                                welcome.capabilities(),
                                welcome.serverInfo(),
                                tools.instructions(caller),
                                welcome.meta()))
                : response;
    }

    private String withResources(
            McpTransportContext context, Function<GraphResources, String> read) {
        try {
            return read.apply(new GraphResources(tools, ToolSet.caller(context)));
        } catch (HedgerowException e) {
            throw McpError.builder(McpSchema.ErrorCodes.INVALID_PARAMS)
                    .message(String.valueOf(e.getMessage()))
                    .build();
        }
    }

    /** This library lists the same resources to every caller, so there is only their template. */
    private SyncResourceTemplateSpecification schemas() {
        return new SyncResourceTemplateSpecification(
                McpSchema.ResourceTemplate.builder(GraphResources.TEMPLATE, "schema")
                        .description(GraphResources.DESCRIPTION)
                        .mimeType(GraphResources.MEDIA_TYPE)
                        .build(),
                (context, request) ->
                        McpSchema.ReadResourceResult.builder(
                                        List.of(
                                                McpSchema.TextResourceContents.builder(
                                                                request.uri(),
                                                                withResources(
                                                                        context,
                                                                        each ->
                                                                                each.schema(
                                                                                        request
                                                                                                .uri())))
                                                        .mimeType(GraphResources.MEDIA_TYPE)
                                                        .build()))
                                .build());
    }

    private SyncPromptSpecification prompt(GraphResources.Task task) {
        return new SyncPromptSpecification(
                McpSchema.Prompt.builder(task.name())
                        .description(task.description())
                        .arguments(
                                Stream.of("graph", task.argument())
                                        .map(name ->
                                                McpSchema.PromptArgument.builder(name)
                                                        .required(true)
                                                        .build())
                                        .toList())
                        .build(),
                (context, request) -> {
                    String text =
                            withResources(
                                    context,
                                    each ->
                                            each.prompt(
                                                    task,
                                                    request.arguments() == null
                                                            ? Map.of()
                                                            : request.arguments()));
                    return McpSchema.GetPromptResult.builder(
                                    List.of(
                                            new McpSchema.PromptMessage(
                                                    McpSchema.Role.USER,
                                                    McpSchema.TextContent.builder(text).build())))
                            .build();
                });
    }

    private SyncToolSpecification specification(ToolDescription tool) {
        return new SyncToolSpecification(
                definition(tool),
                (context, request) -> {
                    ToolSet.Caller caller = ToolSet.caller(context);
                    return call(tools.find(tool.name(), caller).orElseThrow(), caller, request);
                });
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

    private static Map<String, Object> arguments(CallToolRequest request) {
        return request.arguments() == null ? Map.of() : request.arguments();
    }

    private CallToolResult validated(
            ToolSet.Tool tool, ToolSet.Caller caller, CallToolRequest request) {
        var validation = validator.validate(tool.description().input(), arguments(request));
        return validation.valid()
                ? call(tool, caller, request)
                : failed(
                        caller,
                        HedgerowException.of(
                                Failure.INVALID_REQUEST,
                                String.valueOf(validation.errorMessage())));
    }

    private CallToolResult call(ToolSet.Tool tool, ToolSet.Caller caller, CallToolRequest request) {
        try {
            return switch (tools.call(tool, arguments(request), Map.of(), caller)) {
                case ToolAnswer.Content(var content) -> result(content);
                case ToolAnswer.Started(_, var content) -> result(content.content());
                case ToolAnswer.Conflicts(_, var error) -> throw error;
            };
        } catch (HedgerowException e) {
            return failed(caller, e);
        }
    }

    private CallToolResult failed(ToolSet.Caller caller, HedgerowException e) {
        // clients compare structured content with the schema, also that of an error
        Map<String, Object> failure = tools.failure(e, caller);
        return CallToolResult.builder()
                .addTextContent(tools.text(failure))
                .meta(Map.of(ToolSet.FAILURE, failure))
                .isError(true)
                .build();
    }

    private CallToolResult result(Map<String, Object> content) {
        return CallToolResult.builder()
                .addTextContent(tools.text(content))
                .structuredContent(content)
                .isError(false)
                .build();
    }
}
