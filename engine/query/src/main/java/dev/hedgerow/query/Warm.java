package dev.hedgerow.query;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.columns.GraphVersions;
import dev.hedgerow.graph.FirstLoad;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A background operation that reads a graph into memory and checks it, so that the first query does
 * not wait for the scan.
 */
public final class Warm implements OperationType<Warm.Request>, FirstLoad.Host {
    static final String KIND = "warm";

    private static final Duration TIMEOUT = Duration.ofHours(1);

    private static final System.Logger LOG = System.getLogger(Warm.class.getName());

    /** Fewer rows do not delay a query for long, even if they have long texts and vectors. */
    private static final long LOADED_MIN = 10_000;

    /**
     * A load that is followed by a scan has written this share of the rows. So a series of loads
     * scans at most so many times as many rows as it writes.
     */
    private static final int LOADED_SHARE = 4;

    private final Graphs graphs;
    private final GraphVersions versions;
    private final Releases releases;
    private final Clock clock;

    Warm(Graphs graphs, GraphVersions versions, Releases releases, Clock clock) {
        this.versions = versions;
        this.graphs = graphs;
        this.releases = releases;
        this.clock = clock;
    }

    /** A request with the id of the graph. */
    public record Request(String graph) {}

    /** The commit that was read, and its size. */
    record Result(String commit, long rows, long bytes) {}

    static Target target(GraphId graph) {
        return Target.exclusive("memory", graph.value());
    }

    /**
     * The load has committed, so a failure only leaves the work to the first query.
     *
     * @return a warning if that query would fail too
     */
    Optional<String> afterLoad(Graph graph, String branch, long loaded, Runnable begins) {

        var head = new ViewAddress.Head(branch);
        try {
            versions.requireReadable(graph, head);
            if (isWanted(graph, branch, loaded)) {
                begins.run();
                var _ = versions.get(graph, head, clock.deadline(TIMEOUT));
            }
        } catch (RuntimeException | AssertionError e) {
            LOG.log(
                    Level.WARNING,
                    "The graph %s was loaded, but not read into memory".formatted(graph.id()),
                    e);
            if (e instanceof HedgerowException failed
                    && (failed.failure() == Failure.LIMIT_EXCEEDED
                            || failed.failure() == Failure.DISK_FULL)) {
                return Optional.of(
                        "The rows are committed, but the branch is too large to query after a restart, and may be so now. "
                                + e.getMessage());
            }
        }
        return Optional.empty();
    }

    /**
     * Builds the columns while a load has its rows in memory. {@link #afterLoad} reports a failure.
     */
    @Override
    public void committed(FirstLoad load) {
        try {
            Graph graph =
                    graphs.findUnlisted(load.graph()).orElseGet(() -> graphs.open(load.graph()));
            if (isWanted(graph, load.branch(), load.count())) {
                load.progress().buildsColumns();
                var _ =
                        versions.get(
                                graph, load, clock.deadline(TIMEOUT), ResourceAccount.current());
            }
        } catch (RuntimeException | AssertionError e) {
            LOG.log(Level.DEBUG, "The columns of a first load were not built", e);
        }
    }

    @Override
    public boolean take(long bytes) {
        return versions.lend(bytes);
    }

    /** Readers of a release do not see the head, and a promotion reads it. */
    private boolean isWanted(Graph graph, String branch, long loaded) {
        return loaded >= LOADED_MIN
                && isDue(loaded, rows(graph, new ViewAddress.Head(branch)))
                && releases.find(graph, branch).isEmpty();
    }

    /**
     * @param rows of the branch after the load
     */
    static boolean isDue(long loaded, long rows) {
        return loaded >= rows / LOADED_SHARE;
    }

    private static long rows(Graph graph, ViewAddress at) {
        try (GraphView view = graph.view(at)) {
            return view.count();
        }
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Class<Request> request() {
        return Request.class;
    }

    @Override
    public List<Target> targets(Request request) {
        return List.of(
                target(new GraphId(request.graph())), Target.shared("graph", request.graph()));
    }

    @Override
    public void run(Request request, Steps steps) {
        Graph graph = graphs.open(new GraphId(request.graph()));
        Result result =
                steps.run(
                        "read-" + steps.attempt(),
                        Result.class,
                        () -> {
                            GraphVersion version =
                                    releases.verified(
                                            graph, ViewAddress.MAIN, clock.deadline(TIMEOUT));
                            return new Result(
                                    version.commit().toString(), version.count(), version.bytes());
                        });
        steps.output(result);
    }
}
