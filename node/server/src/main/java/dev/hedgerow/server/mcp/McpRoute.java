package dev.hedgerow.server.mcp;

import dev.hedgerow.core.Reply;
import dev.hedgerow.http.HttpCall;
import dev.hedgerow.http.HttpRoute;
import dev.hedgerow.http.LocalRequests;
import dev.hedgerow.kernel.Environment;
import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.jackson3.JacksonMcpJsonMapper;
import io.modelcontextprotocol.json.schema.jackson3.DefaultJsonSchemaValidator;
import io.modelcontextprotocol.modern.JsonRpc;
import io.modelcontextprotocol.modern.McpSchema.ErrorCodes;
import io.modelcontextprotocol.modern.server.McpTransportResponse;
import io.modelcontextprotocol.spec.McpSchema;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The route {@code POST /mcp}, the Streamable HTTP transport without sessions. The servers are
 * created with the first request, because most nodes get none.
 */
public final class McpRoute {
    private static final String PATH = "/mcp";
    private static final int SECRET_BYTES = 32;
    private static final Map<String, String> NAMED =
            Map.of("tools/call", "name", "prompts/get", "name", "resources/read", "uri");

    private final List<HttpRoute> routes;
    private final Consumer<HttpCall> authentication;
    private final String version;
    private final Environment environment;
    private final McpJsonMapper json = new JacksonMcpJsonMapper(new JsonMapper());
    private volatile @Nullable Servers servers;

    /**
     * @param routes the REST API, whose routes the tools use
     * @param authentication fails for a call without a valid token
     */
    public McpRoute(
            List<HttpRoute> routes,
            Consumer<HttpCall> authentication,
            String version,
            Environment environment) {
        this.routes = List.copyOf(routes);
        this.authentication = authentication;
        this.version = version;
        this.environment = environment;
    }

    private record Servers(CurrentServer current, ClassicServer classic) {}

    public HttpRoute route() {
        return HttpRoute.post(PATH, this::answer);
    }

    /** Two first requests can each create servers, which are equal. */
    private Servers servers() {
        Servers known = servers;
        if (known == null) {
            var tools = new ToolSet(new LocalRequests(routes), environment.clock());
            var validator = new DefaultJsonSchemaValidator();
            var secret = new byte[SECRET_BYTES];
            environment.random().nextBytes(secret);
            known =
                    new Servers(
                            new CurrentServer(tools, version, json, validator, secret),
                            new ClassicServer(tools, version, json, validator));
            servers = known;
        }
        return known;
    }

    private Reply answer(HttpCall call) {
        authentication.accept(call);
        String text = new String(call.bytes(), StandardCharsets.UTF_8);
        var caller = new ToolSet.Caller(call.token().orElseThrow(), call.key(), call.origin());
        var context = McpTransportContext.create(Map.of(ToolSet.CALLER, caller));
        JsonRpc.JSONRPCMessage message;
        try {
            message = JsonRpc.deserializeMessage(json, text);
        } catch (IOException | RuntimeException _) {
            return error(null, ErrorCodes.PARSE_ERROR, "The body is not a message of JSON-RPC 2.0");
        }
        if (!(message instanceof JsonRpc.JSONRPCRequest request)) {
            // a notification or a response, which no request waits for
            return new Reply.Bytes(202, new byte[0], "application/json", Map.of());
        }
        if (!isCurrent(request)) {
            return classic(context, text);
        }
        Optional<String> mismatch = mismatch(call, request);
        if (mismatch.isPresent()) {
            return error(request.id(), ErrorCodes.HEADER_MISMATCH, mismatch.get());
        }
        return switch (servers().current().answer(context, request)) {
            case McpTransportResponse.Result result -> reply(200, result.response());
            case McpTransportResponse.Error error ->
                    reply(status(error.response()), error.response());
            default ->
                    error(
                            request.id(),
                            ErrorCodes.METHOD_NOT_FOUND,
                            "This server sends no streams: %s".formatted(request.method()));
        };
    }

    /** Whether each request names its revision, as from 2026-07-28 on. */
    private static boolean isCurrent(JsonRpc.JSONRPCRequest request) {
        return request.method().equals("server/discover")
                || (request.params() instanceof Map<?, ?> params
                        && params.get("_meta") instanceof Map<?, ?> meta
                        && meta.containsKey(
                                io.modelcontextprotocol.modern.McpSchema.MetaKeys
                                        .PROTOCOL_VERSION));
    }

    /** Headers let proxies route requests, so they must say the same as the body. */
    private static Optional<String> mismatch(HttpCall call, JsonRpc.JSONRPCRequest request) {
        Map<?, ?> params = request.params() instanceof Map<?, ?> map ? map : Map.of();
        if (!call.header("mcp-method").filter(request.method()::equals).isPresent()) {
            return Optional.of("The header Mcp-Method must be " + request.method());
        }
        if (params.get("_meta") instanceof Map<?, ?> meta
                && meta.get(io.modelcontextprotocol.modern.McpSchema.MetaKeys.PROTOCOL_VERSION)
                        instanceof String revision
                && !call.header("mcp-protocol-version").filter(revision::equals).isPresent()) {
            return Optional.of("The header MCP-Protocol-Version must be " + revision);
        }
        String named = NAMED.get(request.method());
        if (named != null
                && params.get(named) instanceof String name
                && !call.header("mcp-name").filter(name::equals).isPresent()) {
            return Optional.of("The header Mcp-Name must be " + name);
        }
        return Optional.empty();
    }

    private Reply classic(McpTransportContext context, String text) {
        try {
            var message = McpSchema.deserializeJsonRpcMessage(json, text);
            return message instanceof McpSchema.JSONRPCRequest request
                    ? reply(200, servers().classic().answer(context, request))
                    : error(null, ErrorCodes.INVALID_REQUEST, "The message is not a request");
        } catch (IOException _) {
            return error(null, ErrorCodes.PARSE_ERROR, "The body is not a message of JSON-RPC 2.0");
        }
    }

    private Reply error(@Nullable Object id, int code, String sentence) {
        var error = new JsonRpc.JSONRPCResponse.JSONRPCError(code, sentence);
        var response = new JsonRpc.JSONRPCResponse(JsonRpc.JSONRPC_VERSION, id, null, error);
        return reply(status(response), response);
    }

    /** The HTTP status that the specification gives to an error. */
    private static int status(JsonRpc.JSONRPCResponse response) {
        return switch (response.error() == null ? 0 : response.error().code()) {
            case ErrorCodes.PARSE_ERROR,
                    ErrorCodes.INVALID_REQUEST,
                    ErrorCodes.INVALID_PARAMS,
                    ErrorCodes.HEADER_MISMATCH,
                    ErrorCodes.MISSING_REQUIRED_CLIENT_CAPABILITY,
                    ErrorCodes.UNSUPPORTED_PROTOCOL_VERSION ->
                    400;
            case ErrorCodes.METHOD_NOT_FOUND -> 404;
            default -> 200;
        };
    }

    private Reply reply(int status, Object response) {
        try {
            return new Reply.Bytes(
                    status, json.writeValueAsBytes(response), "application/json", Map.of());
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
