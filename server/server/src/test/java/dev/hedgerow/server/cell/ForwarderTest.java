package dev.hedgerow.server.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.Endpoints;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.QueryEndpoints;
import dev.hedgerow.api.QueryEndpoints.QueryInGraph;
import dev.hedgerow.api.QueryEndpoints.ValueForm;
import dev.hedgerow.api.ReleaseEndpoints;
import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.Membership;
import dev.hedgerow.cells.Router;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.route.Problems;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.http.HttpCall;
import dev.hedgerow.http.HttpRoute;
import dev.hedgerow.http.LocalRequests;
import dev.hedgerow.kernel.AdmissionControl;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Tracer;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.testsupport.TestStores;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** A write without an idempotency key, sent to a cell whose first member is in trouble. */
@Timeout(120)
class ForwarderTest {
    private final Environment environment = Environment.system();
    private final CellClient client = new CellClient(environment);
    private final Store store = TestStores.open(new MemoryDisk(environment.clock()), environment);
    private final Membership membership = new Membership(store, client, environment);
    private final List<HttpServer> servers = new ArrayList<>();
    private final AtomicInteger served = new AtomicInteger();

    @AfterEach
    void stop() {
        client.close();
        servers.forEach(server -> server.stop(0));
        store.close();
    }

    private Cell.Member member(HttpHandler handler) throws IOException {
        var server =
                HttpServer.create(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        0,
                        "/",
                        handler);
        servers.add(server);
        server.start();
        return new Cell.Member(
                "in" + servers.size(),
                "http://127.0.0.1:" + server.getAddress().getPort(),
                "zone",
                List.of());
    }

    private static HttpHandler answer(int status, Object value) {
        return exchange -> {
            byte[] body = JsonMapper.shared().writeValueAsBytes(value);
            exchange.sendResponseHeaders(status, body.length);
            try (var out = exchange.getResponseBody()) {
                out.write(body);
            }
        };
    }

    private static Principal caller(String token) {
        return Principal.ofServer(token, token, "default", Privilege.WRITE);
    }

    private Forwarder forwarder(HttpHandler first) throws IOException {
        var members =
                List.of(
                        member(first),
                        member(exchange -> answer(200, served.incrementAndGet()).handle(exchange)));
        membership.beat(Optional.of(new Cell.Report(members, "", new Cell.Load(0, 0, 0, 0))));
        return new Forwarder(membership.link(), client, new SimpleMeterRegistry(), Tracer.NONE);
    }

    private static <Q> HttpCall call(Endpoint<Q, ?> endpoint, Q request) {
        return new LocalRequests(
                        List.of(HttpRoute.of(endpoint, Reply::ok)), Environment.system().clock())
                .call(endpoint, request, Map.of());
    }

    private Reply write(HttpHandler first) throws IOException {
        var visit =
                new Visit(
                        ReleaseEndpoints.WARM,
                        Reply::ok,
                        call(ReleaseEndpoints.WARM, new OfGraph("g")),
                        caller("app"),
                        "secret",
                        0);
        return forwarder(first).forward(visit, new Router.Hop(Cell.CONTROL, Optional.empty()));
    }

    @Test
    void writeThatHasNotBegunGoesToTheNextMember() throws IOException {
        var admission = new AdmissionControl(environment.clock(), 1);
        admission.close();
        var refusal = catchThrowableOfType(HedgerowException.class, admission::acquire);

        assertThat(write(answer(503, Problems.document(refusal))).status()).isEqualTo(200);
        assertThat(served).hasValue(1);
    }

    @Test
    void writeThatAShutdownHasInterruptedIsNotRepeated() throws IOException {
        assertThat(
                        write(
                                        answer(
                                                503,
                                                Problems.document(
                                                        HedgerowException.of(
                                                                Failure.SHUTTING_DOWN))))
                                .status())
                .isEqualTo(503);
        assertThat(served).hasValue(0);
    }

    @Test
    void lostAnswerIsAnUnknownOutcome() {
        assertThat(
                        catchThrowableOfType(
                                        HedgerowException.class, () -> write(HttpExchange::close))
                                .failure())
                .isEqualTo(Failure.OUTCOME_UNKNOWN);
        assertThat(served).hasValue(0);
    }

    @Test
    void watchesOfOneTokenLeaveRoomForItsQueriesAndForOtherTokens() {
        var peer = membership.link().topology().peers().getFirst();
        var member = new Cell.Member("in", "url", "zone", List.of());
        assertThatThrownBy(() ->
                        IntStream.range(0, 1_000)
                                .forEach(_ -> client.open(peer, member, caller("greedy"), true)))
                .hasMessageContaining("the token default/greedy");

        client.open(peer, member, caller("greedy"), false).close();
        client.open(peer, member, caller("other"), true).close();
    }

    @ParameterizedTest
    @CsvSource({
        "/query, true, WRITE, 1",
        "/query, false, WRITE, 0",
        "/query, false, READ, 1",
        "/gq/run, false, READ, 1",
        "/stored-queries/{name}/run, false, WRITE, 0",
        "/search, false, WRITE, 1",
        "/schema/plan, false, WRITE, 1",
        "/merge/dry-run, false, WRITE, 1",
        "/merge, false, WRITE, 0"
    })
    void onlyAReadWhoseAnswerIsLostGoesToTheNextMember(
            String path, boolean readOnly, Privilege right, int repeats) throws IOException {
        Forwarder forwarder = forwarder(HttpExchange::close);
        var caller = Principal.ofServer("app", "app", "default", right);
        Endpoint<?, ?> endpoint =
                Endpoints.all().stream()
                        .filter(each -> each.toString().equals("POST /v1/graphs/{graph}" + path))
                        .findFirst()
                        .orElseThrow();
        var query = Query.builder("RETURN 1").readOnly(readOnly).build();
        HttpCall call = call(QueryEndpoints.QUERY, new QueryInGraph("g", ValueForm.PLAIN, query));

        var failure =
                catchThrowableOfType(
                        HedgerowException.class,
                        () ->
                                forwarder.forward(
                                        new Visit(endpoint, Reply::ok, call, caller, "secret", 0),
                                        new Router.Hop(Cell.CONTROL, Optional.empty())));

        assertThat(served).hasValue(repeats);
        assertThat(Optional.ofNullable(failure).map(HedgerowException::failure))
                .isEqualTo(Optional.of(Failure.OUTCOME_UNKNOWN).filter(_ -> repeats == 0));
    }
}
