package dev.hedgerow.server.cell;

import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.EventSink;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.http.HttpCall;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Threads;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * One stream with the events of graphs in any cells. Timestamps of two cells cannot be compared, so
 * its position has one for each graph: {@code NAME=POSITION,…}. It ends with the first of its
 * parts, and the client continues from that position.
 */
final class GraphEvents {
    private static final int GRAPHS_MAX = 20;
    private final EventSink client;
    private final Map<String, String> positions;
    private final ReentrantLock lock = new ReentrantLock();
    private final CompletableFuture<Optional<RuntimeException>> end = new CompletableFuture<>();

    /** The first write begins the response, so it waits until no graph can miss a change. */
    private final CompletableFuture<Boolean> mayWrite = new CompletableFuture<>();

    private final Set<String> notYetWatched = ConcurrentHashMap.newKeySet();

    private GraphEvents(EventSink client, List<String> graphs, Map<String, String> positions) {
        this.client = client;
        this.positions = positions;
        notYetWatched.addAll(graphs);
    }

    /**
     * @param part the stream of one graph from a position
     */
    static Reply merge(
            HttpCall call,
            Threads threads,
            Consumer<String> check,
            BiFunction<String, Optional<String>, Reply> part) {
        List<String> graphs =
                List.of(
                        call.allowQueryParameters("graph")
                                .given("graph")
                                .orElseThrow()
                                .split(",", -1));
        if (graphs.size() > GRAPHS_MAX) {
            throw Call.invalid(
                    "An event stream cannot watch more than %d graphs".formatted(GRAPHS_MAX));
        }
        graphs.forEach(check);
        var positions = new ConcurrentSkipListMap<String, String>();
        for (String entry : call.header("last-event-id").orElse("").split(",", -1)) {
            String[] halves = entry.split("=", 2);
            if (halves.length == 2 && graphs.contains(halves[0])) {
                positions.put(halves[0], halves[1]);
            }
        }
        return Reply.events(client -> {
            var all = new GraphEvents(client, graphs, positions);
            graphs.stream()
                    .distinct()
                    .forEach(graph -> threads.start("events", () -> all.follow(graph, part)));
            all.end
                    .join()
                    .ifPresent(failure -> {
                        throw failure;
                    });
        });
    }

    private void follow(String graph, BiFunction<String, Optional<String>, Reply> part) {
        Optional<RuntimeException> failure = Optional.empty();
        try {
            StreamRetry.copy(
                    part.apply(graph, Optional.ofNullable(positions.get(graph))), new Part(graph));
        } catch (RuntimeException e) {
            failure = Optional.of(e);
        } finally {
            lock.lock();
            try {
                end.complete(failure);
                mayWrite.complete(true);
            } finally {
                lock.unlock();
            }
        }
    }

    private final class Part implements EventSink {
        private final String graph;

        Part(String graph) {
            this.graph = graph;
        }

        private void write(Runnable write) {
            if (notYetWatched.remove(graph) && notYetWatched.isEmpty()) {
                mayWrite.complete(true);
            }
            mayWrite.join();
            lock.lock();
            try {
                if (end.isDone()) {
                    throw HedgerowException.of(Failure.CANCELLED);
                }
                write.run();
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void send(String name, Object value) {
            write(() -> client.send(name, value));
        }

        @Override
        public void position(String id) {
            write(() -> {
                positions.put(graph, id);
                client.position(
                        positions.entrySet().stream()
                                .map(Object::toString)
                                .collect(Collectors.joining(",")));
            });
        }

        @Override
        public void beat() {
            write(client::beat);
        }

        @Override
        public boolean open() {
            return !end.isDone() && client.open();
        }
    }
}
