package dev.hedgerow.database.host;

import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.AttachedOperation;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Progress;
import dev.hedgerow.operations.Target;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes a long request on a branch an {@link AttachedOperation}, so that it is in flight, shows
 * progress and can be cancelled. One thread uses it.
 */
public final class RequestOperation {
    public static final String FORK = "fork";

    private static final String BRANCH = "branch";

    private final Supplier<AttachedOperation> start;
    private @Nullable AttachedOperation operation;

    private RequestOperation(Supplier<AttachedOperation> start) {
        this.start = start;
    }

    /** The operations that change a branch or its release share this target. */
    public static Target target(String graph, String branch) {
        return Target.shared(BRANCH, graph + "@" + branch);
    }

    /**
     * The id of the graph and the name of the branch in a {@link #target}; empty for other targets.
     */
    public static Optional<Map.Entry<String, String>> branchOf(Target target) {
        return Optional.of(target)
                .filter(each -> each.kind().equals(BRANCH))
                .map(each -> each.id().split("@", 2))
                .map(words -> Map.entry(words[0], words[1]));
    }

    public static List<Target> targets(String graph, String branch) {
        return List.of(Target.shared("graph", graph), target(graph, branch));
    }

    public static <T> T run(
            Operations operations,
            Origin origin,
            String kind,
            Graph graph,
            String branch,
            Function<RequestOperation, T> work) {
        return runIfLarge(
                operations,
                origin,
                kind,
                graph,
                branch,
                request -> {
                    var _ = request.started();
                    return work.apply(request);
                });
    }

    /** The operation starts with the first progress report, so small work has none. */
    public static <T> T runIfLarge(
            Operations operations,
            Origin origin,
            String kind,
            Graph graph,
            String branch,
            Function<RequestOperation, T> work) {
        String id = graph.id().value();
        var request =
                new RequestOperation(() -> {
                    // the work itself rejects a missing branch, whose name can be anything
                    boolean exists = graph.findBranch(branch).isPresent();
                    return operations.attach(
                            kind,
                            exists ? Map.of("graph", id, BRANCH, branch) : Map.of("graph", id),
                            exists ? targets(id, branch) : List.of(Target.shared("graph", id)),
                            origin);
                });
        return request.complete(work);
    }

    /** The target of the work that ends with a graph of this name. */
    static Target newGraph(String name) {
        return Target.shared("new-graph", name);
    }

    /** Work that ends with a new graph. The operation starts with the first progress report. */
    public static <T> T ofNewGraph(
            Operations operations,
            Origin origin,
            String kind,
            String name,
            Optional<GraphId> source,
            Function<RequestOperation, T> work) {
        return new RequestOperation(
                        () -> {
                            var targets = new ArrayList<Target>();
                            source.ifPresent(id -> targets.add(Target.shared("graph", id.value())));
                            targets.add(newGraph(name));
                            return operations.attach(kind, Map.of("as", name), targets, origin);
                        })
                .complete(work);
    }

    private <T> T complete(Function<RequestOperation, T> work) {
        try {
            T result = work.apply(this);
            end(result);
            return result;
        } catch (RuntimeException e) {
            fail(e instanceof HedgerowException known ? known.failure() : Failure.INPUT_OUTPUT);
            throw e;
        } catch (Error e) {
            fail(Failure.INTERNAL);
            throw e;
        }
    }

    /**
     * @throws HedgerowException CANCELLED, or another reason to stop
     */
    public void progress(long rows) {
        started().progress().at(rows, "rows");
    }

    /** Starts the operation, unless it has started. */
    public OperationId id() {
        return started().steps().id();
    }

    private AttachedOperation started() {
        if (operation == null) {
            operation = start.get();
        }
        return operation;
    }

    private void end(Object result) {
        if (operation == null) {
            return;
        }
        switch (result) {
            case WriteOutcome.Committed written ->
                    operation.succeed(Map.of("commit", written.commit()));
            case MergeOutcome.Merged merged -> operation.succeed(Map.of("commit", merged.commit()));
            case MergeOutcome.Conflicts _ -> fail(Failure.MERGE_CONFLICT);
            case MergeOutcome.Rejected _ -> fail(Failure.ROWS_INVALID);
            case MergeOutcome.HeadMoved _ -> fail(Failure.PRECONDITION_FAILED);
            default -> operation.succeed(Map.of());
        }
    }

    /** The details can quote rows, so only the caller gets them. */
    private void fail(Failure code) {
        if (operation != null) {
            operation.fail(code, code.sentence() + "; the response to the request has the details");
        }
    }

    /** Reports to this operation, and then to the caller. */
    public MergeRequest.Progress and(MergeRequest.Progress caller) {
        return rows -> {
            progress(rows);
            caller.at(rows);
        };
    }

    /** Reports the bytes that are read from a stream as progress. */
    public InputStream counted(InputStream input) {
        Progress progress = started().progress();
        return new FilterInputStream(input) {
            private long bytes;

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                int count = super.read(into, offset, length);
                bytes += Math.max(count, 0);
                progress.at(bytes, "bytes");
                return count;
            }
        };
    }
}
