package dev.hedgerow.sources;

import dev.hedgerow.core.branch.BranchResource;
import dev.hedgerow.core.route.JsonRecords;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.RetryPolicy;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.releases.Promotions;
import dev.hedgerow.reviews.Checks;
import dev.hedgerow.reviews.ReviewResource;
import dev.hedgerow.sources.SourceStore.Backoff;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Operation that rebuilds a graph from its source, refreshes its queries, or promotes what the
 * source has committed. The {@link Sensor} retries it.
 */
record RefreshSource(
        SourceContext context,
        BranchResource branches,
        ReviewResource reviews,
        Checks checks,
        Promotions promotions)
        implements OperationType<RefreshSource.Request> {
    private static final Set<Failure> INTERRUPTIONS =
            Set.of(
                    Failure.STALE_EPOCH,
                    Failure.SHUTTING_DOWN,
                    Failure.CANCELLED,
                    Failure.PRECONDITION_FAILED);

    /** The stored request, with the id of the graph. */
    public record Request(String graph, boolean onlyPromote, Optional<Boolean> onlyQueries) {
        public Request(String graph, boolean onlyPromote) {
            this(graph, onlyPromote, Optional.empty());
        }
    }

    public static Target target(String graph) {
        return Target.exclusive("source", graph);
    }

    @Override
    public String kind() {
        return "refresh-source";
    }

    @Override
    public Class<Request> request() {
        return Request.class;
    }

    @Override
    public List<Target> targets(Request request) {
        return List.of(
                Target.shared("graph", request.graph()),
                Target.shared("schema", request.graph()),
                target(request.graph()));
    }

    @Override
    public RetryPolicy retry() {
        return new RetryPolicy(
                RetryPolicy.ATTEMPTS_MAX,
                Duration.ofSeconds(1),
                Duration.ofSeconds(30),
                EnumSet.complementOf(EnumSet.of(Failure.OVERLOADED)));
    }

    @Override
    public boolean canRunHere(Request request) {
        return context.workers().availablePermits() > 0;
    }

    @Override
    public Duration retention() {
        return Duration.ofDays(7);
    }

    @Override
    public void run(Request request, Steps steps) {
        // several can be claimed before the first one runs
        if (!context.workers().tryAcquire()) {
            throw HedgerowException.of(
                    Failure.OVERLOADED,
                    "Too many other sources are being rebuilt; this rebuild will be retried");
        }
        try {
            refresh(request, steps);
        } finally {
            context.workers().release();
        }
    }

    private void refresh(Request request, Steps steps) {
        String id = request.graph();
        Graph graph = context.core().graphs().open(new GraphId(id));
        if (request.onlyQueries().orElse(false)) {
            attempt(
                    id,
                    SourceStore.REBUILDS,
                    new QueryRefresh(this, graph, steps)::run,
                    Optional::empty);
        } else if (!request.onlyPromote()) {
            var rebuild = new Rebuild(this, graph, steps);
            attempt(id, SourceStore.REBUILDS, rebuild::run, rebuild::awaited);
        }
        if (context.read(now -> Sensor.outdatedRelease(context, now, id)).isPresent()) {
            attempt(
                    id,
                    SourceStore.PROMOTIONS,
                    () -> {
                        var _ = promotions.promote(steps, graph, Branch.MAIN, Optional.empty());
                        context.write(tx -> SourceStore.PROMOTIONS.delete(tx, id));
                    },
                    Optional::empty);
        }
    }

    /**
     * @param awaited what the source waits for if the failure pauses it
     */
    private void attempt(
            String graph,
            JsonRecords<Backoff> backoff,
            Runnable work,
            Supplier<Optional<Map<String, String>>> awaited) {
        var settings = context.read(now -> SourceStore.SETTINGS.find(now, graph));
        try {
            work.run();
        } catch (RuntimeException | AssertionError e) {
            HedgerowException failure = SourceContext.classified(e);
            if (!INTERRUPTIONS.contains(failure.failure())) {
                context.write(tx -> {
                    if (settings.isPresent()
                            && SourceStore.SETTINGS
                                    .find(tx, graph)
                                    .filter(settings.get()::isSame)
                                    .isPresent()) {
                        context.fail(tx, graph, failure);
                        if (awaited.get().isPresent()) {
                            SourceStore.PAUSE.put(
                                    tx,
                                    graph,
                                    new SourceStore.Pause(context.now(), true, awaited.get()));
                        }
                        backoff.put(
                                tx,
                                graph,
                                Backoff.after(
                                        backoff.find(tx, graph).map(Backoff::attempts).orElse(1),
                                        context.now()));
                    }
                });
            }
            throw failure;
        }
    }

    /** Deletes the branch of a rebuild, which closes its review. */
    public void deleteBranch(Graph graph, String branch) {
        try {
            var _ =
                    branches.delete(
                            SourceContext.principal(graph),
                            graph.id().value(),
                            branch,
                            Optional.empty());
        } catch (HedgerowException e) {
            // a user has deleted it
            if (!Set.of(Failure.BRANCH_NOT_FOUND, Failure.GRAPH_NOT_FOUND).contains(e.failure())) {
                throw e;
            }
        }
    }
}
