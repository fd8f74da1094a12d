package dev.hedgerow.query.embedding;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.columns.GraphVersions;
import dev.hedgerow.embeddings.Models;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Priority;
import dev.hedgerow.operations.RetryPolicy;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.query.admission.WorkScheduler;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Operation that computes the missing vectors of one view. It has no target of the kind {@code
 * graph}, so it is not in flight for the graph, and delays no other operation on it. After a time
 * slice it enqueues its successor, which frees its worker.
 */
public final class EmbedOperation implements OperationType<EmbedOperation.Request> {
    public static final String KIND = "embed";

    /** The kind of the target that has the id of the graph. */
    public static final String TARGET = "vectors";

    private static final Duration READ_MAX = Duration.ofHours(1);

    private final Context context;

    /** What the classes of this package need. */
    public record Context(
            Graphs graphs,
            GraphVersions versions,
            Operations operations,
            Models models,
            WorkScheduler scheduler,
            Clock clock) {
        /** What a version lacks, of the models that this server has. */
        List<GraphVersion.MissingVectors> computable(GraphVersion version) {
            return version.missingVectors().stream()
                    .filter(each -> models.find(each.property().model()).isPresent())
                    .toList();
        }

        GraphVersion version(Graph graph, ViewAddress at) {
            return versions.get(graph, at, clock.deadline(READ_MAX));
        }
    }

    /**
     * @param graph its id
     * @param at the text of a {@link ViewAddress}
     */
    public record Request(String graph, String at) {
        Target ofGraph() {
            return Target.exclusive(TARGET, graph);
        }
    }

    /**
     * @param texts that were embedded
     * @param complete false if a successor continues
     */
    public record Result(long texts, boolean complete) {}

    EmbedOperation(Context context) {
        this.context = context;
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
        return List.of(request.ofGraph());
    }

    @Override
    public boolean canRunHere(Request request) {
        return !context.models().isEmpty();
    }

    @Override
    public Priority lane() {
        return Priority.BACKGROUND;
    }

    @Override
    public RetryPolicy retry() {
        return new RetryPolicy(
                RetryPolicy.ATTEMPTS_MAX, Duration.ofMillis(500), Duration.ofSeconds(30), Set.of());
    }

    /** A graph with constant writes has several a second. */
    @Override
    public Duration retention() {
        return Duration.ofHours(1);
    }

    @Override
    public void run(Request request, Steps steps) {
        Result result = steps.run("embed", Result.class, () -> embed(request, steps));
        if (!result.complete()) {
            Origin origin = Origin.of(steps.origin().actor(), steps.origin().tenant());
            steps.commit(
                    "continue",
                    tx -> {
                        var _ = context.operations().enqueue(tx, this, request, origin);
                    });
        }
        steps.output(result);
    }

    private Result embed(Request request, Steps steps) {
        try {
            Graph graph = context.graphs().open(new GraphId(request.graph()));
            GraphVersion version = context.version(graph, ViewAddress.parse(request.at()));
            Runnable release =
                    context.versions().hold(graph.id(), version, GraphVersions.Holder.NODE);
            try {
                return new EmbeddingRun(context, graph, version, steps.progress()).run();
            } finally {
                release.run();
            }
        } catch (HedgerowException e) {
            if (e.failure().kind() != Failure.Kind.NOT_FOUND) {
                throw e;
            }
            // a deleted graph or branch needs no vectors
            return new Result(0, true);
        }
    }
}
