package dev.hedgerow.client;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.Endpoints;
import dev.hedgerow.api.NoParameters;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Paged;
import dev.hedgerow.api.Source;
import dev.hedgerow.api.SourceEndpoints;
import dev.hedgerow.client.http.LongRunningCall;
import dev.hedgerow.client.http.Transport;
import dev.hedgerow.kernel.Environment;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Client for a server. Calls block. It is thread-safe. */
public final class HedgerowClient implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Transport transport;
    private final Environment environment;

    HedgerowClient(Transport transport, Environment environment) {
        this.transport = transport;
        this.environment = environment;
    }

    /** Creates a client for the address with the clock of this machine. It does not connect yet. */
    public static HedgerowClient connect(Address address) {
        return connect(address, Environment.system(), PATIENCE);
    }

    /**
     * @param patience how long a call is repeated after its first failure: a lost connection or a
     *     temporary error of the server
     */
    public static HedgerowClient connect(
            Address address, Environment environment, Duration patience) {
        return new HedgerowClient(new Transport(address, environment, patience), environment);
    }

    public Address address() {
        return transport.address();
    }

    /**
     * Calls any endpoint whose request and response are JSON. {@link Endpoints} lists them.
     *
     * <pre>{@code
     * Cell cell = client.call(FleetEndpoints.CORDON_CELL, new FleetEndpoints.OfCell("east"));
     * }</pre>
     *
     * @throws ClientException if the server rejects the request, or does not answer
     * @throws IllegalArgumentException if the endpoint takes an upload, or answers with a stream
     */
    public <Q, R> R call(Endpoint<Q, R> endpoint, Q request) {
        if (!endpoint.uploads().isEmpty()
                || !endpoint.responses().getFirst().mediaType().equals(Endpoint.JSON)) {
            throw new IllegalArgumentException(
                    endpoint
                            + " takes an upload, or does not answer with JSON, so call() cannot send it: use the client's dedicated method for this endpoint");
        }
        return transport.call(endpoint, request);
    }

    /** Calls an endpoint that takes nothing. */
    public <R> R call(Endpoint<NoParameters, R> endpoint) {
        return call(endpoint, NoParameters.NONE);
    }

    /**
     * Reads all pages of a list.
     *
     * @param request creates the request for each page
     */
    public <Q, R extends Paged> List<R> pages(
            Endpoint<Q, R> endpoint, Function<PageRequest, Q> request) {
        return transport.pages(endpoint, request);
    }

    /** The graphs of the server. */
    public Graphs graphs() {
        return new Graphs(transport);
    }

    /**
     * Creates a link that signs a browser in to the console with this client's token, once and
     * within ten minutes. It needs the operator's token.
     *
     * @param page the path of the view, which begins with a slash
     */
    public String signInLink(String page) {
        String code = call(AccessEndpoints.CREATE_SIGN_IN_CODE).code();
        return transport.url() + page + "#code=" + code;
    }

    /**
     * @param id any letters and digits that no other import of the token has
     * @param files they are sent with the first proposal
     */
    public GraphImport beginImport(
            String id, List<GraphImport.Upload> files, GraphImport.Listener listener) {
        return new GraphImport(transport, id, files, listener);
    }

    /** One graph, by name or id. This call does not check that it exists. */
    public GraphClient graph(String name) {
        return new GraphClient(transport, name);
    }

    /**
     * Clones a graph from another server or a publication, and waits until the clone is complete.
     */
    public Source.Pulled cloneGraph(
            Source.CloneGraph request, Consumer<Operation.Progress> progress) {
        return LongRunningCall.await(
                transport,
                transport.withKey(transport.request(SourceEndpoints.CLONE_GRAPH, request), null),
                Source.Pulled.class,
                progress);
    }

    /** Proposes a branch of a clone to its origin. */
    public Source.Pushed push(
            String graph, Source.PushBranch request, Consumer<Operation.Progress> progress) {
        return LongRunningCall.await(
                transport,
                transport.request(
                        SourceEndpoints.PUSH_BRANCH,
                        new SourceEndpoints.PushRequest(graph, request)),
                Source.Pushed.class,
                progress);
    }

    /** Brings the main of a clone up to date. */
    public Source.Pulled pull(
            String graph, Source.PullGraph request, Consumer<Operation.Progress> progress) {
        return LongRunningCall.await(
                transport,
                transport.request(
                        SourceEndpoints.PULL_GRAPH,
                        new SourceEndpoints.PullRequest(graph, request)),
                Source.Pulled.class,
                progress);
    }

    /** The operations of the server. */
    public Operations operations() {
        return new Operations(transport, environment);
    }

    /** The DynamoDB API, with the token of this client. */
    public Tables tables() {
        return new Tables(transport);
    }

    /** The tools for agents. */
    public McpMessages mcp() {
        return new McpMessages(transport, "/mcp");
    }

    /**
     * The tools that use a graph as a memory. Their writes open no review: the caller proposes when
     * its conversation ends.
     *
     * @param scope the project of the facts
     */
    public McpMessages memoryTools(String graph, Optional<String> scope) {
        return new McpMessages(
                transport,
                "/mcp/memory/%s?propose=false%s"
                        .formatted(
                                URLEncoder.encode(graph, StandardCharsets.UTF_8),
                                scope.map(name ->
                                                "&scope="
                                                        + URLEncoder.encode(
                                                                name, StandardCharsets.UTF_8))
                                        .orElse("")));
    }

    /** Makes this client ask for its token at each request, for one that expires, such as a JWT. */
    public HedgerowClient withTokens(Supplier<String> current) {
        transport.useTokens(current);
        return this;
    }

    /**
     * Ends the connections and threads of this client. Calls that run fail, and later ones get
     * WRONG_STATE. Without this, HotSpot waits 300 ms at its exit for the selector thread, which is
     * in native code.
     */
    @Override
    public void close() {
        transport.close();
    }
}
