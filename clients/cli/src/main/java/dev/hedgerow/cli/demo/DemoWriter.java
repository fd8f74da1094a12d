package dev.hedgerow.cli.demo;

import dev.hedgerow.api.Query;
import dev.hedgerow.api.Row;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Task;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Writes growing numbers to a branch of the flights while something disturbs their servers. */
final class DemoWriter {
    static final String BRANCH = "writes";
    private final DemoOutput out;
    private final GraphClient graph;
    private final Environment environment;
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong gap = new AtomicLong();
    private volatile boolean isStopped;

    DemoWriter(DemoOutput out, GraphClient graph, Environment environment) {
        this.out = out;
        this.graph = graph;
        this.environment = environment;
    }

    /**
     * Returns the longest time between two acknowledgements since the disturbance began. Fails if a
     * write does.
     */
    Duration around(Duration before, Runnable disturbance, Duration after) {
        var _ = graph.createBranch(BRANCH, "main");
        Task<?> writer = Task.start(environment.threads(), "demo-writer", this::write);
        try {
            environment.clock().sleep(before);
            gap.set(0);
            disturbance.run();
            environment.clock().sleep(after);
        } finally {
            isStopped = true;
        }
        var _ = writer.await();
        return Duration.ofNanos(gap.get());
    }

    private void write() {
        while (!isStopped) {
            long begun = out.now();
            graph.mutate(
                    BRANCH,
                    List.of(
                            Row.upsertEdge(
                                    "Route",
                                    "ABE",
                                    "SFO",
                                    Map.of("flights", acknowledged.get() + 1))),
                    Optional.empty());
            acknowledged.incrementAndGet();
            gap.accumulateAndGet(out.now() - begun, Math::max);
        }
    }

    /** Fails unless the graph has the last acknowledged number. */
    void verify() {
        Query query =
                Query.builder(
                                "MATCH (:Airport {iata: 'ABE'})-[r:Route]->(:Airport {iata: 'SFO'}) RETURN r.flights")
                        .at(BRANCH)
                        .build();
        long found = ((Number) graph.query(query).rows().getFirst().getFirst()).longValue();
        if (found != acknowledged.get()) {
            throw HedgerowException.of(
                    Failure.CORRUPT,
                    "The demo failed: %d writes were acknowledged, but the last write in the graph is number %d. This is an internal error: please report it"
                            .formatted(acknowledged.get(), found));
        }
        out.line(
                "%s writes were acknowledged, and the last one is there"
                        .formatted(TextFormat.count(found)));
    }
}
