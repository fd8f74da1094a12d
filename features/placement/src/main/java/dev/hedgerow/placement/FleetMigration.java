package dev.hedgerow.placement;

import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.cells.CellLink.Method;
import dev.hedgerow.cells.FanOut;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.catalog.GraphLocator;
import dev.hedgerow.core.operation.ApplyInput;
import dev.hedgerow.database.host.ApplyToGraphs;
import dev.hedgerow.database.host.ApplyToGraphs.Report;
import dev.hedgerow.database.host.ApplyToGraphs.Request;
import dev.hedgerow.database.host.FailedGraphs;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.RetryPolicy;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * {@link ApplyToGraphs} for all cells. The operation of the control cell migrates its own graphs,
 * and starts a child in each other cell that has some. A graph that moves meanwhile can escape all
 * of them, so the report names it.
 */
final class FleetMigration implements OperationType<Request> {
    private static final Method<Start, OperationId> START =
            new Method<>("schema.start", Start.class, OperationId.class);
    private static final Method<OperationId, Outcome> AWAIT =
            new Method<>("schema.await", OperationId.class, Outcome.class);
    private static final Method<OperationId, OperationId> CANCEL =
            new Method<>("schema.cancel", OperationId.class, OperationId.class);
    private static final Duration POLL = Duration.ofSeconds(1);

    /** How long a cell with a running child can be silent, for example during a restart. */
    private static final Duration SILENCE_MAX = Duration.ofMinutes(2);

    private final Core core;
    private final CellLink link;
    private final ApplyToGraphs local;

    private record Start(Request request, ApplyInput input, String actor, OperationId parent) {}

    private record Outcome(boolean ended, Optional<Report> report) {}

    /**
     * @param millis of the registry, before it was read
     */
    record Survey(List<Integer> cells, long millis) {}

    record Children(List<OperationId> ids, Report unreached) {}

    FleetMigration(Core core, ApplyToGraphs local) {
        this.core = core;
        this.link = core.cells().link();
        this.local = local;
        Operations operations = core.operations();
        link.serve(
                START,
                start ->
                        core.store()
                                .transact(tx -> {
                                    Origin origin =
                                            Origin.of(start.actor(), start.request().tenant())
                                                    .withIdempotencyKey(
                                                            "child of " + start.parent());
                                    OperationId child =
                                            operations.enqueue(tx, local, start.request(), origin);
                                    operations.putInput(
                                            tx,
                                            child,
                                            start.input()
                                                    .withPassword(core.egress().secrets()::seal));
                                    return child;
                                }));
        link.serve(
                AWAIT,
                id -> {
                    Operation child = operations.await(id, POLL);
                    return new Outcome(
                            child.state().ended(), Operations.output(child, Report.class));
                });
        link.serve(CANCEL, id -> operations.cancel(id, "its parent").id());
    }

    @Override
    public String kind() {
        return local.kind();
    }

    @Override
    public Class<Request> request() {
        return Request.class;
    }

    @Override
    public boolean isCharged() {
        return true;
    }

    @Override
    public List<Target> targets(Request request) {
        return local.targets(request);
    }

    @Override
    public Duration deadline() {
        return local.deadline();
    }

    @Override
    public RetryPolicy retry() {
        return local.retry();
    }

    private Stream<Placement> matching(Request request) {
        return GraphLocator.matching(core.cells().directory(), request.tenant(), request.pattern());
    }

    @Override
    public void run(Request request, Steps steps) {
        if (!link.isControl() || !link.refresh().isDistributed()) {
            local.run(request, steps);
            return;
        }
        Survey survey = steps.run("find cells", Survey.class, () -> survey(request));
        var children = new LinkedHashSet<OperationId>();
        var reports = new ArrayList<Report>();
        try {
            // It is recorded, so that a cell which is silent after a restart is still awaited.
            Children started =
                    steps.run(
                            "start cells",
                            Children.class,
                            () -> {
                                Children made = start(request, survey, steps);
                                // A cancellation can prevent the record.
                                children.addAll(made.ids());
                                return made;
                            });
            children.addAll(started.ids());
            reports.add(started.unreached());
            reports.add(local.migrateAll(request, steps));
            for (OperationId child : children) {
                reports.add(
                        steps.run(
                                "wait for " + child,
                                Report.class,
                                () -> await(request, child, steps)));
            }
        } catch (HedgerowException e) {
            if (e.failure() == Failure.CANCELLED) {
                var _ =
                        FanOut.ask(
                                core.environment().threads(),
                                children,
                                child -> link.call(child.cell(), CANCEL, child));
            }
            throw e;
        }

        reports.add(
                failed(
                        request,
                        row ->
                                row.state() == Placement.State.MOVING
                                        || (row.epoch() > 1 && row.changed() > survey.millis()),
                        "The graph moved to another cell and may not have been migrated: apply the migration again"));
        ApplyToGraphs.end(ApplyToGraphs.sum(reports), steps);
    }

    private Children start(Request request, Survey survey, Steps steps) {
        ApplyInput input = core.operations().input(steps.id(), ApplyInput.class).orElseThrow();
        var start =
                new Start(
                        request,
                        input.withPassword(core.egress().secrets()::open),
                        steps.origin().actor(),
                        steps.id());
        var asked =
                FanOut.ask(
                        core.environment().threads(),
                        survey.cells(),
                        cell -> link.call(cell, START, start));
        var unreached = new ArrayList<Report>();
        asked.failures()
                .forEach((cell, e) ->
                        unreached.add(
                                failed(
                                        request,
                                        row -> row.cell() == cell,
                                        String.valueOf(e.getMessage()))));
        return new Children(List.copyOf(asked.answers().values()), ApplyToGraphs.sum(unreached));
    }

    private Survey survey(Request request) {
        long begun = core.store().time().toEpochMilli();
        return new Survey(
                matching(request)
                        .map(Placement::cell)
                        .filter(cell -> cell != Cell.CONTROL)
                        .distinct()
                        .toList(),
                begun);
    }

    private Report await(Request request, OperationId child, Steps steps) {
        Clock clock = core.environment().clock();
        Deadline silence = clock.deadline(SILENCE_MAX);
        var outcome = new Outcome(false, Optional.empty());
        do {
            steps.progress().check();
            try {
                outcome = link.call(child.cell(), AWAIT, child);
                silence = clock.deadline(SILENCE_MAX);
            } catch (HedgerowException e) {
                if (e.failure().kind() != Failure.Kind.UNAVAILABLE || silence.passed(clock)) {
                    return failed(
                            request,
                            row -> row.cell() == child.cell(),
                            "The outcome of %s is unknown. %s".formatted(child, e.getMessage()));
                }
                clock.sleep(POLL);
            }
        } while (!outcome.ended());
        return outcome.report()
                .orElseGet(() ->
                        failed(
                                request,
                                row -> row.cell() == child.cell(),
                                "The operation %s in the graph's cell did not succeed: see 'hedgerow operation show'"
                                        .formatted(child)));
    }

    private Report failed(Request request, Predicate<Placement> which, String reason) {
        List<String> names = matching(request).filter(which).map(Placement::name).toList();
        return new Report(
                0,
                0,
                names.size(),
                names.isEmpty()
                        ? List.of()
                        : List.of(
                                new FailedGraphs(
                                        reason,
                                        names.size(),
                                        names.stream().limit(FailedGraphs.NAMES_MAX).toList())));
    }
}
