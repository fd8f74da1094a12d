package dev.hedgerow.server.mcp;

import dev.hedgerow.api.SignIn;
import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.SignIns;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Problems;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.http.HttpCall;
import dev.hedgerow.http.HttpRoute;
import dev.hedgerow.http.LocalRequests;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.Span;
import dev.hedgerow.kernel.Tracer;
import dev.hedgerow.server.rest.RestContext;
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
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The routes {@code POST /mcp} and {@code POST /mcp/memory/GRAPH}, the Streamable HTTP transport
 * without stored sessions. The MCP handlers are created with the first request, because most
 * servers get none.
 */
public final class McpRoute {
    private static final String PATH = "/mcp";
    private static final String METADATA = "/.well-known/oauth-protected-resource" + PATH;
    private static final int SECRET_BYTES = 32;
    private static final Map<String, String> NAMED =
            Map.of("tools/call", "name", "prompts/get", "name", "resources/read", "uri");

    private final LocalRequests requests;
    private final RestContext rest;
    private final String version;
    private final Environment environment;
    private final Ids ids;
    private final Optional<Path> directory;
    private final McpJsonMapper json = new JacksonMcpJsonMapper(JsonMapper.shared());

    /** By whether they serve a memory. */
    private final Map<Boolean, Servers> servers = new ConcurrentHashMap<>();

    /**
     * @param routes the REST API, whose routes the tools use
     * @param directory of a managed server
     */
    public McpRoute(
            List<HttpRoute> routes,
            RestContext rest,
            String version,
            Environment environment,
            Optional<Path> directory) {
        this.requests = new LocalRequests(routes, environment.clock());
        this.rest = rest;
        this.version = version;
        this.environment = environment;
        this.ids = new Ids(environment);
        this.directory = directory;
    }

    private record Servers(ToolSet tools, CurrentServer current, ClassicServer classic) {}

    public List<HttpRoute> routes() {
        return List.of(
                HttpRoute.post(PATH, call -> answer(call, Optional.empty())).withTraces(),
                HttpRoute.post(
                                PATH + "/memory/{graph}",
                                call -> answer(call, Optional.of(memory(call))))
                        .withTraces(),
                HttpRoute.get(METADATA, this::metadata));
    }

    /** A client whose conversations have an end sends {@code propose=false}, and proposes then. */
    private static MemoryTools.Target memory(HttpCall call) {
        Optional<String> proposes =
                call.allowQueryParameters("propose", "scope", "tenant").query("propose");
        return new MemoryTools.Target(
                call.parameter("graph"),
                proposes.isEmpty() || Parameters.flag("propose", proposes),
                call.query("scope"));
    }

    private Optional<SignIn.Client> provider(HttpCall call) {
        return rest.core()
                .signIns()
                .call(SignIns.OPTIONS, call.query("tenant").orElse(AccessTokens.TENANT))
                .provider();
    }

    /** RFC 9728. */
    private Reply metadata(HttpCall call) {
        SignIn.Client provider =
                provider(call.allowQueryParameters("tenant"))
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.NOT_FOUND,
                                        "No identity provider is configured for the tenant: use an access token instead"));
        return Reply.ok(
                Map.of(
                        "resource",
                        provider.publicUrl() + PATH,
                        "authorization_servers",
                        List.of(provider.issuer()),
                        "scopes_supported",
                        SignIns.SCOPES,
                        "bearer_methods_supported",
                        List.of("header")));
    }

    /** Tells a client where it signs in, and for which scopes (RFC 6750). */
    private Reply challenge(HttpCall call, HedgerowException refusal) {
        String query =
                call.query("tenant")
                        .filter(name -> name.matches("[-a-z0-9._]+"))
                        .map("?tenant="::concat)
                        .orElse("");
        String error =
                refusal.failure() == Failure.FORBIDDEN ? "error=\"insufficient_scope\", " : "";
        Reply reply = Problems.reply(refusal);
        return provider(call)
                .map(each ->
                        reply.with(
                                "WWW-Authenticate",
                                "Bearer %sresource_metadata=\"%s\", scope=\"%s\""
                                        .formatted(
                                                error,
                                                each.publicUrl() + METADATA + query,
                                                String.join(" ", SignIns.SCOPES))))
                .orElse(reply);
    }

    private Reply answer(HttpCall call, Optional<MemoryTools.Target> memory) {
        Principal principal;
        try {
            principal = rest.authenticate(call);
        } catch (HedgerowException e) {
            if (e.failure().kind() != Failure.Kind.NOT_ALLOWED) {
                throw e;
            }
            return challenge(call, e);
        }
        rest.core()
                .authorizer()
                .checkMemoryOnly(principal, memory.isPresent(), "use the general tools");
        return answer(call, principal, memory);
    }

    private boolean exceedsScope(
            ToolSet tools, Principal principal, JsonRpc.JSONRPCRequest request) {
        return request.method().equals("tools/call")
                && request.params() instanceof Map<?, ?> params
                && tools.catalog().tools().stream()
                        .anyMatch(tool ->
                                tool.name().equals(params.get("name"))
                                        && CallerAccess.exceedsScope(principal, tool));
    }

    private Servers create(boolean isMemory) {
        ToolSet tools =
                isMemory
                        ? ToolSet.memory(requests)
                        : ToolSet.general(requests, environment.clock());
        var validator = new DefaultJsonSchemaValidator();
        var secret = new byte[SECRET_BYTES];
        environment.random().nextBytes(secret);
        return new Servers(
                tools,
                new CurrentServer(tools, version, json, validator, secret),
                new ClassicServer(tools, version, json, validator));
    }

    private Optional<JsonRpc.JSONRPCMessage> message(byte[] body) {
        try {
            return Optional.of(
                    JsonRpc.deserializeMessage(json, new String(body, StandardCharsets.UTF_8)));
        } catch (IOException | RuntimeException _) {
            return Optional.empty();
        }
    }

    private Reply answer(HttpCall call, Principal principal, Optional<MemoryTools.Target> memory) {
        Function<Optional<String>, ToolSet.Caller> caller =
                queryId ->
                        new ToolSet.Caller(
                                call.token().orElseThrow(),
                                call.key(),
                                call.origin(),
                                principal,
                                directory,
                                memory,
                                queryId);
        JsonRpc.JSONRPCMessage message =
                rest.parse(principal, call, () -> message(call.bytes())).orElse(null);
        if (message == null) {
            return error(
                    null,
                    ErrorCodes.PARSE_ERROR,
                    "The request body is not a valid JSON-RPC 2.0 message");
        }
        if (!(message instanceof JsonRpc.JSONRPCRequest request)) {
            notice(call, caller.apply(Optional.empty()), message);
            // a notification or a response, which no request waits for
            return new Reply.Bytes(202, new byte[0], "application/json", Map.of());
        }
        Servers own = servers.computeIfAbsent(memory.isPresent(), this::create);
        if (exceedsScope(own.tools(), principal, request)) {
            return challenge(
                    call,
                    HedgerowException.of(
                            Failure.FORBIDDEN,
                            "This tool needs the scope graphs:propose: sign in again, and grant that OAuth scope"));
        }
        JsonRpc.JSONRPCRequest normal = LenientArguments.normalized(request, own.tools().catalog());
        // A repeated request can overlap with its first attempt.
        Optional<String> queryId =
                Cancellations.prefix(call, request.id()).map(prefix -> prefix + ids.body());
        var context = McpTransportContext.create(Map.of(ToolSet.CALLER, caller.apply(queryId)));
        Reply reply =
                span(own.tools(), request)
                        .around(() ->
                                isCurrent(request)
                                        ? current(own.current(), call, context, normal)
                                        : classic(own.classic(), context, normal));
        return request.method().equals("initialize")
                ? reply.with(Cancellations.SESSION, ids.body())
                : reply;
    }

    private void notice(HttpCall call, ToolSet.Caller caller, JsonRpc.JSONRPCMessage message) {
        if (message instanceof JsonRpc.JSONRPCNotification notification
                && notification.method().equals("notifications/cancelled")
                && notification.params() instanceof Map<?, ?> params) {
            Cancellations.prefix(call, params.get("requestId"))
                    .ifPresent(prefix ->
                            Cancellations.cancel(
                                    new ToolCall(Map.of(), Map.of(), caller, requests), prefix));
        }
    }

    /** Agents pass their trace in {@code _meta}, because other transports have no headers. */
    private Span span(ToolSet tools, JsonRpc.JSONRPCRequest request) {
        Map<?, ?> params = request.params() instanceof Map<?, ?> map ? map : Map.of();
        Optional<String> parent =
                params.get("_meta") instanceof Map<?, ?> meta
                                && meta.get(Tracer.TRACEPARENT) instanceof String text
                        ? Optional.of(text)
                        : Optional.empty();
        Span span = environment.tracer().begin(Tracer.Kind.INTERNAL, "mcp", parent);
        if (span.isRecorded()) {
            tools.catalog().tools().stream()
                    .map(ToolDescription::name)
                    .filter(name -> name.equals(params.get("name")))
                    .forEach(name -> span.set("gen_ai.tool.name", name));
        }
        return span;
    }

    private Reply current(
            CurrentServer server,
            HttpCall call,
            McpTransportContext context,
            JsonRpc.JSONRPCRequest request) {
        Optional<String> mismatch = mismatch(call, request);
        if (mismatch.isPresent()) {
            return error(request.id(), ErrorCodes.HEADER_MISMATCH, mismatch.get());
        }
        return switch (server.answer(context, request)) {
            case McpTransportResponse.Result result -> reply(200, result.response());
            case McpTransportResponse.Error error ->
                    reply(status(error.response()), error.response());
            default ->
                    error(
                            request.id(),
                            ErrorCodes.METHOD_NOT_FOUND,
                            "Unsupported method %s: this server does not stream responses"
                                    .formatted(request.method()));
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

    private Reply classic(
            ClassicServer server, McpTransportContext context, JsonRpc.JSONRPCRequest request) {
        try {
            var message =
                    McpSchema.deserializeJsonRpcMessage(json, json.writeValueAsString(request));
            return message instanceof McpSchema.JSONRPCRequest classic
                    ? reply(200, server.answer(context, classic))
                    : error(
                            null,
                            ErrorCodes.INVALID_REQUEST,
                            "The JSON-RPC message must be a request");
        } catch (IOException _) {
            return error(
                    null,
                    ErrorCodes.PARSE_ERROR,
                    "The request body is not a valid JSON-RPC 2.0 message");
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
