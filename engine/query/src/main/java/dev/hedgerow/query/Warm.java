package dev.hedgerow.query;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import java.time.Duration;
import java.util.List;

/**
 * A background operation that reads a graph into memory and checks it, so that the first query does
 * not wait for the scan.
 */
public final class Warm implements OperationType<Warm.Request> {
    static final String KIND = "warm";

    private static final Duration TIMEOUT = Duration.ofHours(1);

    private final Graphs graphs;
    private final Releases releases;
    private final Clock clock;

    Warm(Graphs graphs, Releases releases, Clock clock) {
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
