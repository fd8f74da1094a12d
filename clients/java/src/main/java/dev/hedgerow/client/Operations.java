package dev.hedgerow.client;

import dev.hedgerow.api.Automation;
import dev.hedgerow.api.Operation;
import dev.hedgerow.client.http.Events;
import dev.hedgerow.client.http.Paths;
import dev.hedgerow.client.http.Transport;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Lists, watches and cancels operations. */
public final class Operations {
    private static final Duration RECONNECT = Duration.ofMillis(200);
    private static final int PAGE = 100;

    private final Transport transport;
    private final Clock clock;

    Operations(Transport transport, Environment environment) {
        this.transport = transport;
        this.clock = environment.clock();
    }

    /**
     * Newest first. A page has fewer than {@code limit} operations only when there are no more.
     *
     * @param graph only operations that target this graph
     * @param state {@code in-flight} or {@code ended}
     */
    public Operation.Page list(
            Optional<String> graph,
            Optional<String> state,
            Optional<Integer> limit,
            Optional<String> after) {
        var found = new ArrayList<Operation>();
        var silent = new TreeSet<String>();
        Optional<String> next = after;
        int requested = limit.orElse(PAGE);
        do {
            Paths path =
                    Paths.of("/v1/operations")
                            .with("graph", graph)
                            .with("state", state)
                            .with("limit", Optional.of(requested - found.size()))
                            .with("after", next);
            Operation.Page page = transport.get(path.toString(), Operation.Page.class);
            found.addAll(page.operations());
            page.silentCells().ifPresent(silent::addAll);
            next = page.next();
        } while (next.isPresent() && found.size() < requested);
        return new Operation.Page(
                found, next, Optional.of(List.copyOf(silent)).filter(cells -> !cells.isEmpty()));
    }

    /** Queues all tasks or none, and returns their operations in the same order. */
    public List<Operation> start(List<Automation.Task> tasks) {
        return transport
                .post(
                        "/v1/operations",
                        new Automation.StartOperations(tasks),
                        null,
                        Operation.Page.class)
                .operations();
    }

    public Operation show(String id) {
        return transport.get(path(id, ""), Operation.class);
    }

    /**
     * Requests cancellation. The operation stops at its next step. An ended operation does not
     * change.
     */
    public Operation cancel(String id) {
        return transport.post(path(id, "/cancel"), null, null, Operation.class);
    }

    /** Runs an operation that ended without success again, as a new one. */
    public Operation retry(String id) {
        return transport.post(path(id, "/retry"), null, null, Operation.class);
    }

    /**
     * Waits for the end of the operation and reports each change. It reconnects after a lost
     * connection.
     */
    public Operation watch(String id, Consumer<Operation> changed) {
        while (true) {
            HttpResponse<InputStream> response =
                    transport.stream(
                            transport
                                    .request(path(id, "/events"))
                                    .GET()
                                    .header("Accept", "text/event-stream"));
            try (Events events = new Events(response.body())) {
                for (var event = events.next(); event != null; event = events.next()) {
                    if (event.name().equals("operation")) {
                        Operation operation = event.read(Operation.class);
                        changed.accept(operation);
                        if (operation.ended()) {
                            return operation;
                        }
                    }
                }
            }
            clock.sleep(RECONNECT);
        }
    }

    private static String path(String id, String rest) {
        return "/v1/operations/" + Paths.segment(id) + rest;
    }
}
