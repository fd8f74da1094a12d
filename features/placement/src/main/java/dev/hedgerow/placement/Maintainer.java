package dev.hedgerow.placement;

import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.cells.Placements;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.database.host.GraphDeletion;
import dev.hedgerow.fleet.Fleet;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.DeletedGraphs;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.moves.Custody;
import dev.hedgerow.moves.Moves;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Schedule;
import dev.hedgerow.operations.Schedules;
import dev.hedgerow.operations.Selection;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.Reader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Operation of the control cell that compares the registry with the catalogs and volumes of the
 * cells. They differ after a restore, or a lost cell. The cells are the truth, so a repair changes
 * only rows of the registry, and only when an operator asks. A graph that changes during the
 * comparison is deferred.
 */
final class Maintainer implements OperationType<Maintainer.Request> {
    public static final String KIND = "reconcile-fleet";
    private static final CellLink.Method<String, Inventory> INVENTORY =
            new CellLink.Method<>("cell.inventory", String.class, Inventory.class);
    private static final int PAGE = 2_000;
    private static final int LISTED_MAX = 200;

    /** The schedule pauses after so many failures in a row. */
    private static final int FAILURES_MAX = 5;

    private static final System.Logger LOG = System.getLogger(Maintainer.class.getName());
    private final Core core;
    private final Fleet fleet;
    private final Placements placements;

    /**
     * @param apply whether it makes the repairs that it proposes
     */
    public record Request(boolean apply) {}

    /**
     * @param repair what applying does; empty if a person must act
     */
    public record Discrepancy(
            String subject, String problem, Optional<String> repair, boolean applied) {}

    /**
     * The result.
     *
     * @param open the findings that remain, also those that are not listed
     */
    public record Report(long graphs, long deferred, long open, List<Discrepancy> findings) {}

    private record Inventory(List<Placements.Copy> graphs, List<String> volumes) {}

    Maintainer(Core core, Fleet fleet) {
        this.fleet = fleet;
        this.core = core;
        this.placements = core.cells().placements();
        core.cells().link().serve(INVENTORY, this::inventory);
    }

    private Inventory inventory(String after) {
        try (var now = core.store().snapshot()) {
            List<Placements.Copy> page =
                    new DeletedGraphs(core.store(), core.graphs())
                            .stored(now, after)
                            .limit(PAGE)
                            .map(each -> copy(now, each))
                            .toList();
            return new Inventory(page, after.isEmpty() ? fleet.discrepancies() : List.of());
        }
    }

    private Placements.Copy copy(Reader now, DeletedGraphs.Stored stored) {
        CatalogEntry graph = stored.entry();
        return new Placements.Copy(
                GraphDeletion.intent(
                        graph,
                        graph.name(),
                        stored.isDeleted() ? Placement.State.DELETED : Placement.State.ACTIVE),
                core.cells().link().self(),
                Moves.custody(now, graph.id().value()).map(Custody::epoch).orElse(1L));
    }

    /** Lets it run every hour, also if failures have paused it. */
    public void schedule() {
        var schedules = new Schedules(core.operations());
        if (schedules
                .put(
                        KIND,
                        this,
                        new Request(false),
                        new Schedule.Plan(Duration.ofHours(1), Schedule.Overlap.SKIP, FAILURES_MAX),
                        Origin.of("maintainer", AccessTokens.TENANT))
                .course()
                .paused()) {
            var _ = schedules.resume(KIND);
        }
    }

    /** The open findings of the last run that has succeeded. */
    public long findings() {
        return core
                .operations()
                .history(
                        Relocation.PLACEMENTS,
                        Selection.ENDED,
                        each -> each.kind().equals(KIND) && each.output().isPresent(),
                        Page.Request.first(1))
                .items()
                .stream()
                .flatMap(each -> Operations.output(each, Report.class).stream())
                .mapToLong(Report::open)
                .sum();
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
        return List.of(Relocation.PLACEMENTS);
    }

    @Override
    public void run(Request request, Steps steps) {
        steps.output(
                steps.run("compare", Report.class, () -> new Comparison(request, steps).run()));
    }

    /** Keeps the graphs of one cell in memory, and the differences. */
    private final class Comparison {
        private final Request request;
        private final Steps steps;
        private final long begun = core.store().time().toEpochMilli();
        private final Map<Integer, String> answered = new HashMap<>();
        private final Map<GraphId, List<Placements.Copy>> unexpected = new TreeMap<>();
        private final Set<GraphId> absent = new TreeSet<>();
        private final List<Discrepancy> findings = new ArrayList<>();
        private boolean isComplete = true;
        private long graphs;
        private long deferred;

        Comparison(Request request, Steps steps) {
            this.request = request;
            this.steps = steps;
        }

        Report run() {
            for (Cell cell : core.store().transact(core.cells().registry()::all)) {
                try {
                    if (cell.state() != Cell.State.JOINING) {
                        compare(cell);
                    }
                } catch (HedgerowException e) {
                    steps.progress().check();
                    isComplete = false;
                    note("cell " + cell.name(), String.valueOf(e.getMessage()));
                }
            }
            // names are freed before they are taken
            absent.stream()
                    .filter(graph -> !unexpected.containsKey(graph))
                    .forEach(graph -> judge(graph, List.of()));
            unexpected.forEach(this::judge);
            return new Report(
                    graphs,
                    deferred,
                    findings.stream().filter(each -> !each.applied()).count(),
                    findings.stream().limit(LISTED_MAX).toList());
        }

        private void compare(Cell cell) {
            var stored = new TreeMap<GraphId, Placements.Copy>();
            Inventory page;
            do {
                steps.progress().at(graphs + stored.size(), "graphs");
                page =
                        core.cells()
                                .link()
                                .call(
                                        cell.number(),
                                        INVENTORY,
                                        stored.isEmpty() ? "" : stored.lastKey().value());
                page.graphs().forEach(copy -> stored.put(copy.entry().graph(), copy));
                page.volumes().forEach(problem -> note("cell " + cell.name(), problem));
            } while (page.graphs().size() == PAGE);
            answered.put(cell.number(), cell.name());
            graphs += stored.size();
            try (var now = core.store().snapshot()) {
                placements
                        .in(now, cell.number(), "")
                        .forEach(row -> {
                            Placements.Copy copy = stored.get(row.graph());
                            if (copy != null && copy.matches(row)) {
                                stored.remove(row.graph());
                            } else {
                                absent.add(row.graph());
                            }
                        });
            }
            stored.forEach((graph, copy) ->
                    unexpected.computeIfAbsent(graph, _ -> new ArrayList<>()).add(copy));
        }

        private void judge(GraphId graph, List<Placements.Copy> copies) {
            steps.progress().check();
            Optional<Placement> row = core.store().transact(tx -> placements.find(tx, graph));
            if (row.filter(
                            each ->
                                    each.changed() >= begun
                                            || each.claim().isPresent()
                                            || each.state() == Placement.State.MOVING)
                    .isPresent()) {
                deferred++;
                return;
            }
            Optional<Placement> registered = row.filter(each -> each.state().isStored());
            String subject =
                    "graph %s (%s)"
                            .formatted(
                                    copies.isEmpty()
                                            ? row.orElseThrow().name()
                                            : copies.getFirst().entry().name(),
                                    graph);
            String seen =
                    copies.isEmpty()
                            ? "No cell that answered has it"
                            : copies.stream()
                                    .map(copy ->
                                            describe(
                                                    copy.entry().state(),
                                                    copy.entry().name(),
                                                    copy.cell(),
                                                    copy.epoch()))
                                    .collect(Collectors.joining(" and ", "It is ", ""));
            String problem =
                    seen
                            + registered
                                    .map(each ->
                                            ", but registered as "
                                                    + describe(
                                                            each.state(),
                                                            each.name(),
                                                            each.cell(),
                                                            each.epoch()))
                                    .orElseGet(() -> unregistered(row));
            if (!isComplete) {
                note(subject, problem + ". All cells must be reachable to repair this");
            } else if (copies.size() > 1 || (registered.isPresent() && !absent.contains(graph))) {
                note(
                        subject,
                        problem
                                + ". Two cells have it: stop the one with the lower epoch, and restore it from a backup");
            } else {
                repair(subject, problem, row, copies.stream().findFirst());
            }
        }

        private static String unregistered(Optional<Placement> tombstone) {
            return ", but not registered"
                    + tombstone
                            .filter(row -> row.state() == Placement.State.FREED)
                            .map(row -> ": it was freed as '%s'".formatted(row.name()))
                            .orElse("");
        }

        private String describe(Placement.State state, String name, int cell, long epoch) {
            return "'%s', %s in %s at epoch %d"
                    .formatted(
                            name,
                            state.name().toLowerCase(Locale.ROOT),
                            answered.getOrDefault(cell, "an unreachable cell"),
                            epoch);
        }

        private void repair(
                String subject,
                String problem,
                Optional<Placement> row,
                Optional<Placements.Copy> copy) {
            String repair =
                    copy.isPresent()
                            ? "register it as its cell has it"
                            : "free its name and its slot";
            try {
                if (request.apply()) {
                    var _ =
                            core.store()
                                    .transact(tx ->
                                            copy.isPresent()
                                                    ? placements.adopt(tx, row, copy.get())
                                                    : placements.forget(tx, row.orElseThrow()));
                    LOG.log(
                            System.Logger.Level.INFO,
                            "{0}: {1}: {2}",
                            steps.origin().actor(),
                            subject,
                            repair);
                }
                findings.add(
                        new Discrepancy(subject, problem, Optional.of(repair), request.apply()));
            } catch (HedgerowException e) {
                if (e.failure().kind().ours()) {
                    throw e;
                }
                note(subject, problem + ". " + e.getMessage());
            }
        }

        private void note(String subject, String problem) {
            findings.add(new Discrepancy(subject, problem, Optional.empty(), false));
        }
    }
}
