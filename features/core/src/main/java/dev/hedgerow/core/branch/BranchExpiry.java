package dev.hedgerow.core.branch;

import dev.hedgerow.api.Rules.Lifetime;
import dev.hedgerow.core.access.AuditLog;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.RequestOperation;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Schedule;
import dev.hedgerow.operations.Schedules;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.query.Releases;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/**
 * Deletes branches whose lifetime has ended. As an operation, it looks at all branches of a graph,
 * and leaves a hibernated graph asleep. Each deletion reads in its own transaction whatever keeps
 * the branch, so a commit or a review that it races with either wins or fails.
 */
public final class BranchExpiry implements OperationType<BranchExpiry.Request> {
    /** The name of the action, of its schedule, and the kind of its operations. */
    public static final String KIND = "expire-branches";

    private static final Duration EVERY_MIN = Duration.ofMinutes(1);
    private static final Duration EVERY_MAX = Duration.ofHours(1);
    private static final int FAILURES_MAX = 1_000;
    private static final int PAGE = 500;

    private final Engine engine;
    private final AuditLog audit;
    private final Supplier<Optional<ReviewLog>> reviews;
    private final LongAdder deleted = new LongAdder();

    BranchExpiry(Engine engine, AuditLog audit, Supplier<Optional<ReviewLog>> reviews) {
        this.engine = engine;
        this.audit = audit;
        this.reviews = reviews;
    }

    /** The stored request. */
    public record Request(String graph) {}

    /** The result. */
    record Expired(long branches) {}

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
                Target.shared("graph", request.graph()),
                Target.exclusive("expiry", request.graph()));
    }

    @Override
    public void run(Request request, Steps steps) {
        steps.output(
                steps.run(
                        "delete",
                        Expired.class,
                        () -> {
                            try {
                                return expire(
                                        engine.graphs()
                                                .peek(
                                                        engine.graphs()
                                                                .entry(
                                                                        new GraphId(
                                                                                request.graph()))),
                                        steps);
                            } catch (HedgerowException e) {
                                if (e.failure() != Failure.MOVED) {
                                    throw e;
                                }
                                return new Expired(0);
                            }
                        }));
    }

    private Expired expire(Graph graph, Steps steps) {
        long count = 0;
        List<Branch> page = graph.branches(Optional.empty(), PAGE);
        for (; !page.isEmpty(); page = graph.branches(Optional.of(page.getLast().name()), PAGE)) {
            for (Branch each : page) {
                BiPredicate<Transaction, Branch> isOver =
                        (tx, branch) ->
                                end(tx, graph, branch, () -> graph.head(tx, branch.name()))
                                        .filter(engine.store().expiryTime()::isAfter)
                                        .isPresent();
                count += deleteIf(graph, each.name(), "its time to live", isOver) ? 1 : 0;
                steps.progress().at(count, "branches");
            }
        }
        return new Expired(count);
    }

    /** When the time to live of a branch ends; empty while it is protected or asks for a merge. */
    Optional<Instant> end(
            Reader reader, Graph graph, Branch branch, Supplier<CommitTimestamp> head) {
        return GraphSettings.lifetime(reader, graph.id(), branch.name())
                .flatMap(Lifetime::ttlSeconds)
                .filter(_ ->
                        !branch.rules().isProtected()
                                && reviews.get()
                                        .filter(log ->
                                                log.hasOpenFrom(reader, graph.id(), branch.name()))
                                        .isEmpty())
                .map(head.get().max(branch.created()).instant()::plusSeconds);
    }

    /**
     * Deletes a branch that was merged at this commit, if its lifetime says so and it has no later
     * one.
     */
    public void merged(Graph graph, String name, CommitTimestamp merged) {
        var _ =
                deleteIf(
                        graph,
                        name,
                        "its merge",
                        (tx, branch) ->
                                GraphSettings.lifetime(tx, graph.id(), name)
                                                .flatMap(Lifetime::deleteOnMerge)
                                                .orElse(false)
                                        && graph.head(tx, name).equals(merged));
    }

    /**
     * Deletes a branch that an import has created and nobody has changed, unless a review needs it.
     */
    public void reviewed(Graph graph, String name) {
        var _ =
                deleteIf(
                        graph,
                        name,
                        "its review",
                        (tx, _) ->
                                GraphSettings.importBranch(tx, graph.id(), name)
                                        .filter(made -> made.commit().equals(graph.head(tx, name)))
                                        .isPresent());
    }

    private boolean deleteIf(
            Graph graph, String name, String cause, BiPredicate<Transaction, Branch> isOver) {
        try {
            boolean isDeleted =
                    engine.store()
                            .transact(tx -> {
                                boolean ends =
                                        graph.findBranch(tx, name)
                                                .filter(branch ->
                                                        isOver.test(tx, branch)
                                                                && !isNeeded(tx, graph, branch))
                                                .isPresent();
                                if (ends) {
                                    delete(tx, graph, name, cause);
                                }
                                return ends;
                            });
            if (isDeleted) {
                deleted.increment();
                engine.freeBranch(graph, name);
            }
            return isDeleted;
        } catch (HedgerowException e) {
            // it is main, or is in use right now
            if (!List.of(Failure.WRONG_STATE, Failure.LOCKED, Failure.TRANSACTION_CONFLICT)
                    .contains(e.failure())) {
                throw e;
            }
            return false;
        }
    }

    private void delete(Transaction tx, Graph graph, String name, String cause) {
        var event =
                new AuditLog.Event(
                        AuditLog.Subject.ofServer(graph.entry().tenant(), KIND),
                        "delete a branch",
                        graph.entry().name(),
                        name,
                        AuditLog.Outcome.DONE,
                        "%s, after %s".formatted(graph.head(tx, name), cause));
        engine.deleteBranch(tx, graph, name, KIND);
        var _ = audit.put(tx, event, 1);
    }

    private boolean isNeeded(Transaction tx, Graph graph, Branch branch) {
        return branch.rules().isProtected()
                || reviews.get()
                        .filter(log -> log.underReview(tx, graph.id()).contains(branch.name()))
                        .isPresent()
                || Releases.find(tx, graph, branch.name()).isPresent()
                || engine.operations()
                        .inFlight(tx, RequestOperation.target(graph.id().value(), branch.name()));
    }

    /** Gives the graph a schedule that is frequent enough for a lifetime. */
    public void schedule(Transaction tx, Graph graph, Lifetime lifetime) {
        if (lifetime.ttlSeconds().isEmpty()) {
            return;
        }
        Duration every =
                Duration.ofSeconds(
                        Math.clamp(
                                lifetime.ttlSeconds().get().longValue(),
                                EVERY_MIN.toSeconds(),
                                EVERY_MAX.toSeconds()));
        var schedules = new Schedules(engine.operations());
        String id = graph.id().value();
        // an administrator's cron expression stays
        if (schedules.group(tx, id).stream()
                .noneMatch(each ->
                        each.job().kind().equals(KIND)
                                && each.plan()
                                        .every()
                                        .filter(known -> known.compareTo(every) > 0)
                                        .isEmpty())) {
            var _ = engine.graphs().entry(tx, graph.id());
            var _ =
                    schedules.put(
                            tx,
                            id + "/" + KIND,
                            this,
                            new Request(id),
                            new Schedule.Plan(every, Schedule.Overlap.SKIP, FAILURES_MAX),
                            Origin.of(KIND, graph.entry().tenant()));
        }
    }

    /** The branches that this server has deleted because of their lifetime. */
    public long deleted() {
        return deleted.sum();
    }
}
