package dev.hedgerow.query.embedding;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.columns.VersionVectors;
import dev.hedgerow.embeddings.Model;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.kernel.Threads;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.OperationError;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.State;
import dev.hedgerow.operations.Status;
import dev.hedgerow.query.embedding.EmbedOperation.Request;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Enqueues an {@link EmbedOperation} for each view that lacks vectors. Thread-safe.
 *
 * <p>Writers and readers only leave a hint in memory. A thread, which exists while there are hints,
 * checks them. A hint that a crash or the bound loses returns with the next write, and with the
 * first read of the view.
 */
public final class EmbeddingQueue {
    static final String ACTOR = "embeddings";

    private static final System.Logger LOG = System.getLogger(EmbeddingQueue.class.getName());
    private static final int HINTS_MAX = 20_000;
    private static final Duration PAUSE = Duration.ofMillis(250);

    /** After an operation has failed for good, writes start no other one for so long. */
    private static final Duration QUIET = Duration.ofMinutes(1);

    /** The same after a rejected text, which says nothing about the next one. */
    private static final Duration QUIET_AFTER_REJECTION = Duration.ofSeconds(2);

    private final EmbedOperation.Context context;
    private final EmbedOperation operation;
    private final Operations operations;
    private final Threads threads;
    private final Clock clock;
    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private final Set<Request> hints = new LinkedHashSet<>();

    @GuardedBy("lock")
    private boolean hasThread;

    public EmbeddingQueue(EmbedOperation.Context context, Threads threads) {
        this.context = context;
        this.operation = new EmbedOperation(context);
        this.operations = context.operations();
        this.threads = threads;
        this.clock = context.clock();
    }

    /** Begins to follow the writes and reads of this server, if it has a model. */
    public void start() {
        if (!context.models().isEmpty()) {
            context.versions()
                    .vectors()
                    .use(name -> context.models().find(name).map(Model::id), this::hint);
            context.graphs().onWrite((graph, branch) -> hint(graph, new ViewAddress.Head(branch)));
        }
    }

    public OperationType<?> operationType() {
        return operation;
    }

    private void hint(GraphId graph, ViewAddress at) {
        hint(new Request(graph.value(), at.toString()));
    }

    private void hint(Request request) {
        lock.lock();
        try {
            if (hints.size() < HINTS_MAX && hints.add(request) && !hasThread) {
                hasThread = true;
                var _ = threads.start(ACTOR, this::drain);
            }
        } finally {
            lock.unlock();
        }
    }

    private void drain() {
        for (List<Request> round = take(); !round.isEmpty(); round = take()) {
            for (Request request : round) {
                try {
                    if (!schedule(request)) {
                        hint(request);
                    }
                } catch (RuntimeException e) {
                    LOG.log(Level.DEBUG, "Cannot check a graph for missing vectors", e);
                } catch (AssertionError e) {
                    // This thread serves all graphs.
                    LOG.log(
                            Level.ERROR,
                            "Cannot check " + request.graph() + " for missing vectors",
                            e);
                }
            }
            clock.sleep(PAUSE);
        }
    }

    private List<Request> take() {
        lock.lock();
        try {
            List<Request> round = List.copyOf(hints);
            hints.clear();
            hasThread = !round.isEmpty();
            return round;
        } finally {
            lock.unlock();
        }
    }

    /** False if it is too early to decide. */
    private boolean schedule(Request request) {
        Graph graph = context.graphs().open(new GraphId(request.graph()));
        ViewAddress at = ViewAddress.parse(request.at());
        if (at instanceof ViewAddress.Head(String branch)
                && !VersionVectors.isNeeded(graph.schema(branch))) {
            return true;
        }
        Instant quietSince = clock.instant().minus(QUIET);
        Optional<Operation> last =
                pending(request)
                        .or(() ->
                                operations
                                        .latest(request.ofGraph())
                                        .filter(each -> isFor(each, request)));
        return switch (last.map(Operation::status).orElse(null)) {
            case Status.Waiting _, Status.Ready _ -> true;
            // it can have read an older commit
            case Status.Running _ -> false;
            case Status.Failed failed
                    when failed.at()
                            .isAfter(
                                    failed.fault().code() == Failure.INVALID_REQUEST
                                            ? clock.instant().minus(QUIET_AFTER_REJECTION)
                                            : quietSince) ->
                    false;
            case Status.Cancelled cancelled when cancelled.at().isAfter(quietSince) -> true;
            case null, default -> {
                if (!context.computable(context.version(graph, at)).isEmpty()) {
                    var _ = enqueue(graph, request);
                }
                yield true;
            }
        };
    }

    private Optional<Operation> pending(Request request) {
        return operations
                .pending(request.ofGraph(), Page.Request.first(Page.Request.LIMIT_MAX))
                .items()
                .stream()
                .filter(each -> isFor(each, request))
                .findFirst();
    }

    private boolean isFor(Operation candidate, Request request) {
        return Operations.request(candidate, operation).filter(request::equals).isPresent();
    }

    private OperationId enqueue(Graph graph, Request request) {
        return operations.enqueue(operation, request, Origin.of(ACTOR, graph.entry().tenant()));
    }

    /**
     * Waits until a view has all vectors that this server can compute.
     *
     * @param at not the head of a branch, which could move for ever
     * @throws HedgerowException the failure of the provider; DEADLINE_EXCEEDED
     */
    public GraphVersion await(Graph graph, ViewAddress at, Deadline deadline) {
        var request = new Request(graph.id().value(), at.toString());
        OperationId own = null;
        while (true) {
            GraphVersion version = context.versions().get(graph, at, deadline);
            long rows =
                    context.computable(version).stream()
                            .mapToLong(GraphVersion.MissingVectors::rows)
                            .sum();
            if (rows == 0) {
                return version;
            }
            requireProgress(request, own, rows, deadline);
            own = pending(request).map(Operation::id).orElseGet(() -> enqueue(graph, request));
            var _ = operations.await(own, PAUSE);
        }
    }

    /**
     * Fails with the cause if the caller's operation has failed, or if the one before it waits for
     * its next attempt.
     */
    private void requireProgress(
            Request request, @Nullable OperationId own, long rows, Deadline deadline) {
        String missing =
                "%,d %s no vector yet".formatted(rows, rows == 1 ? "row has" : "rows have");
        Optional<Operation> first =
                operations.pending(request.ofGraph(), Page.Request.first(1)).items().stream()
                        .findFirst();
        Optional<OperationError> fault =
                Optional.ofNullable(own)
                        .flatMap(operations::find)
                        .filter(each -> each.state() == State.FAILED)
                        .or(() -> first.filter(each -> each.state() == State.WAITING))
                        .flatMap(Operation::fault)
                        // an erasure only makes it read the texts again
                        .filter(each -> each.code() != Failure.LOCKED);
        if (fault.isPresent()) {
            throw HedgerowException.of(
                    fault.get().code(), "%s. %s".formatted(missing, fault.get().sentence()));
        }
        if (deadline.passed(clock)) {
            throw HedgerowException.of(
                    Failure.DEADLINE_EXCEEDED,
                    "%s. %s is computing them; wait longer."
                            .formatted(
                                    missing,
                                    first.map(each -> "The operation " + each.id())
                                            .orElse("The server")));
        }
    }
}
