package dev.hedgerow.placement;

import dev.hedgerow.api.Cell;
import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.FleetEndpoints.DryRunMovesRequest;
import dev.hedgerow.api.FleetEndpoints.ExplainPlacementRequest;
import dev.hedgerow.api.FleetEndpoints.ListCellGraphsRequest;
import dev.hedgerow.api.FleetEndpoints.OfCell;
import dev.hedgerow.api.FleetEndpoints.PutTierRequest;
import dev.hedgerow.api.FleetEndpoints.RemoveCellRequest;
import dev.hedgerow.api.Operation;
import dev.hedgerow.cells.CellRegistry;
import dev.hedgerow.cells.CellStatus;
import dev.hedgerow.cells.Cells;
import dev.hedgerow.cells.Explanation;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.cells.Requirements;
import dev.hedgerow.cells.Tier;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.operation.OperationViews;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.IdempotentExecutor;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.fleet.Fleet;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/** Cells, tiers and placements. What changes or lists cells and tiers runs in the control cell. */
final class CellResource {
    private static final String CHANGE_FLEET = "change the fleet";

    private static final int PAGE = 1_000;
    private static final System.Logger LOG = System.getLogger(CellResource.class.getName());

    private final Core core;
    private final Authorizer authorizer;
    private final IdempotentExecutor once;
    private final Cells cells;
    private final Relocation drain;
    private final Relocation rebalance;
    private final Maintainer maintainer;
    private final List<OperationType<?>> types;

    CellResource(Core core, Fleet fleet, MoveGraph move) {
        this.drain = new Relocation(core, move, "drain-cell");
        this.rebalance = new Relocation(core, move, "rebalance");
        this.maintainer = new Maintainer(core, fleet);
        this.core = core;
        this.authorizer = core.authorizer();
        this.once = core.once();
        this.cells = core.cells();
        this.types =
                List.of(
                        drain,
                        rebalance,
                        maintainer,
                        new FleetMigration(core, core.applyToGraphs()));
    }

    List<OperationType<?>> operationTypes() {
        return types;
    }

    /** The differences that the last comparison has left; 0 outside the control cell. */
    public long findings() {
        return maintainer.findings();
    }

    List<Route> routes() {
        return List.of(
                Route.of(FleetEndpoints.LIST_CELLS, (call, _) -> list(call.principal())),
                changing(FleetEndpoints.CREATE_CELL, this::create)
                        .announced(Cell.CreateCell.class, Cell.CreateCell::name),
                changing(FleetEndpoints.REMOVE_CELL, this::remove),
                changing(
                        FleetEndpoints.CORDON_CELL, (call, request) -> cordon(call, request, true)),
                changing(
                        FleetEndpoints.UNCORDON_CELL,
                        (call, request) -> cordon(call, request, false)),
                changing(FleetEndpoints.MAINTAIN_CELL, this::maintain),
                changing(FleetEndpoints.DRAIN_CELL, this::drain),
                Route.of(FleetEndpoints.DRY_RUN_MOVES, this::plan),
                changing(FleetEndpoints.REBALANCE_FLEET, (call, _) -> rebalance(call)),
                changing(FleetEndpoints.RECONCILE_FLEET, this::reconcile),
                Route.of(FleetEndpoints.LIST_CELL_GRAPHS, this::graphs),
                Route.of(FleetEndpoints.LIST_TIERS, (call, _) -> tiers(call.principal())),
                changing(FleetEndpoints.PUT_TIER, this::putTier)
                        .announced(
                                PutTierRequest.class,
                                request ->
                                        request.body()
                                                .tenants()
                                                .map(names -> "for the tenants " + names)
                                                .orElse("")),
                Route.of(
                        FleetEndpoints.SHOW_PLACEMENT,
                        (call, request) ->
                                view(core.locator().placement(call.principal(), request.graph()))),
                Route.of(FleetEndpoints.EXPLAIN_PLACEMENT, this::explain));
    }

    private static <Q, R> Route changing(Endpoint<Q, R> endpoint, BiFunction<Call, Q, R> handler) {
        return Route.of(endpoint, handler).needs(Privilege.ADMINISTER, CHANGE_FLEET);
    }

    /** Lists the cells, and the first graphs of all tenants that are moving. */
    private Cell.Cells list(Principal principal) {
        authorizer.checkOperator(principal, Privilege.READ, "list cells");
        return new Cell.Cells(
                read(cells.registry()::statuses).stream()
                        .map(status -> view(status, Optional.empty()))
                        .toList(),
                read(now -> cells.placements().moving(now).limit(PAGE).map(this::view).toList()));
    }

    private Cell view(CellStatus status, Optional<String> token) {
        var load = status.report().load();
        return new Cell(
                status.cell().name(),
                status.cell().number(),
                ResponseFormats.word(status.cell().state()),
                status.isSilent(),
                status.tier().name(),
                status.report().members().stream()
                        .map(each ->
                                new Cell.Member(
                                        each.instance(), each.url(), each.zone(), each.volumes()))
                        .toList(),
                status.graphs(),
                status.tier().slots(),
                load.stored(),
                load.free(),
                load.queryMemory(),
                status.heard().map(ResponseFormats::time),
                read(now -> cells.registry().maintainedUntil(now, status.cell().number()))
                        .map(ResponseFormats::time),
                read(now -> FleetHealth.blocked(now, status.cell().number())),
                status.report().writeFailure(),
                core.operations()
                        .latest(Target.shared("cell", status.cell().name()))
                        .map(OperationViews::withoutSteps),
                token);
    }

    private <T> T read(Function<Reader, T> question) {
        try (var now = core.store().snapshot()) {
            return question.apply(now);
        }
    }

    /**
     * Adds a cell, and returns the token for its first server. A repeated request with the same key
     * gets no token.
     */
    private Cell create(Call call, Cell.CreateCell body) {
        String tier = body.tier().orElse(Tier.STANDARD.name());
        var token = new AtomicReference<Optional<String>>(Optional.empty());
        var result =
                change(
                        call,
                        "create the cell %s of the tier %s".formatted(body.name(), tier),
                        tx -> {
                            var cell = cells.registry().create(tx, body.name(), tier);
                            token.set(Optional.of(cells.membership().invite(tx, cell)));
                            return cell.number();
                        });
        maintainer.schedule();
        return view(result, result.replayed() ? Optional.empty() : token.get());
    }

    private Cell cordon(Call call, OfCell request, boolean isCordoned) {
        return view(
                change(
                        call,
                        (isCordoned ? "cordon " : "uncordon ") + request.cell(),
                        tx -> cells.registry().cordon(tx, request.cell(), isCordoned).number()),
                Optional.empty());
    }

    private Cell maintain(Call call, FleetEndpoints.MaintainCellRequest request) {
        return view(
                change(
                        call,
                        "maintain %s for %d s".formatted(request.cell(), request.body().seconds()),
                        tx ->
                                cells.registry()
                                        .maintain(
                                                tx,
                                                request.cell(),
                                                Duration.ofSeconds(request.body().seconds()))
                                        .number()),
                Optional.empty());
    }

    /** Fails like {@link CellRegistry#remove}. A request for a lost cell gives up its graphs. */
    private Cell remove(Call call, RemoveCellRequest request) {
        String name = request.cell();
        authorizer.checkOperator(call.principal(), Privilege.ADMINISTER, CHANGE_FLEET);
        boolean hasGraphs =
                request.lost()
                        && once.previousResult(
                                        call.principal(), call.key(), "remove the cell " + name)
                                .isEmpty();
        while (hasGraphs) {
            hasGraphs =
                    core.store()
                            .transact(tx ->
                                    cells.placements()
                                            .abandon(tx, cells.registry().require(tx, name)));
        }
        var result =
                change(
                        call,
                        "remove the cell " + name,
                        tx -> cells.registry().remove(tx, name).number());
        announce();
        return view(result, Optional.empty());
    }

    private Cell view(IdempotentExecutor.IdempotentResult result, Optional<String> token) {
        return view(
                read((Reader now) ->
                        cells.registry()
                                .status(
                                        now,
                                        cells.registry()
                                                .require(now, Integer.parseInt(result.text())))),
                token);
    }

    private IdempotentExecutor.IdempotentResult change(
            Call call, String act, Function<Transaction, Object> work) {
        Principal principal = call.principal();
        authorizer.checkOperator(principal, Privilege.ADMINISTER, CHANGE_FLEET);
        var result = once.execute(call, act, tx -> work.apply(tx).toString());
        LOG.log(System.Logger.Level.INFO, "{0}: {1}", principal.actor(), act);
        var _ = cells.link().refresh();
        return result;
    }

    private void announce() {
        cells.membership().announce(status -> !status.isSilent());
    }

    /** Lists what a rebalance, or the drain of a cell, would move now. */
    private Cell.Plan plan(Call call, DryRunMovesRequest request) {
        authorizer.checkOperator(call.principal(), Privilege.READ, "plan moves");
        var plan = read(now -> drain.plan(now, new Relocation.Request(request.drain())));
        return new Cell.Plan(
                plan.stream()
                        .map(each ->
                                new Cell.Transfer(
                                        each.from().name(), each.to().name(), each.graphs()))
                        .toList());
    }

    /**
     * Cordons a cell, and starts to move its graphs away.
     *
     * @throws dev.hedgerow.kernel.HedgerowException NO_CAPACITY, and then nothing changes
     */
    private Operation drain(Call call, OfCell of) {
        var request = new Relocation.Request(Optional.of(of.cell()));
        return start(
                call,
                drain,
                request,
                tx -> {
                    var _ = drain.plan(tx.snapshot(), request);
                    var _ = cells.registry().cordon(tx, of.cell(), true);
                });
    }

    private Operation rebalance(Call call) {
        return start(call, rebalance, new Relocation.Request(Optional.empty()), _ -> {});
    }

    /** Starts to compare registry, cells and volumes. This also resumes the hourly comparison. */
    private Operation reconcile(Call call, Cell.Reconcile body) {
        Operation started =
                start(
                        call,
                        maintainer,
                        new Maintainer.Request(!body.dryRun().orElse(false)),
                        _ -> {});
        maintainer.schedule();
        return started;
    }

    private <Q> Operation start(
            Call call, OperationType<Q> type, Q request, Consumer<Transaction> before) {
        Function<Transaction, Object> enqueue =
                tx -> {
                    before.accept(tx);
                    return core.operations().enqueue(tx, type, request, call.principal().origin());
                };
        return core.operationResource()
                .show(
                        call.principal(),
                        new OperationId(change(call, type.kind() + " " + request, enqueue).text()));
    }

    /**
     * Tenants choose among tiers, so every token for a whole tenant can list those that are open to
     * it.
     */
    private Cell.Tiers tiers(Principal principal) {
        authorizer.checkTenant(principal, Privilege.READ, "list tiers");
        boolean isOperator = principal.tenant().equals(AccessTokens.TENANT);
        return new Cell.Tiers(
                read(cells.registry()::tiers).stream()
                        .filter(each -> isOperator || each.isOpenTo(principal.tenant()))
                        .map(each -> view(each, isOperator))
                        .toList());
    }

    private Cell.Tier putTier(Call call, PutTierRequest request) {
        Cell.PutTier body = request.body();
        var tier =
                new Tier(
                        request.tier(),
                        body.slots().orElse(Tier.STANDARD.slots()),
                        body.graphBytes().orElse(0L),
                        body.queryBytes().orElse(0L),
                        body.tenants());
        var _ =
                change(
                        call,
                        "set " + tier,
                        tx -> {
                            cells.registry().put(tx, tier);
                            return tier.name();
                        });
        announce();
        return view(tier, true);
    }

    private static Cell.Tier view(Tier tier, boolean showsTenants) {
        return new Cell.Tier(
                tier.name(),
                tier.slots(),
                Optional.of(tier.graphBytes()).filter(bytes -> bytes > 0),
                Optional.of(tier.queryBytes()).filter(bytes -> bytes > 0),
                tier.tenants().filter(_ -> showsTenants));
    }

    /** An explanation shows the load of cells, so it is for operators. */
    private Cell.Explanation explain(Call call, ExplainPlacementRequest request) {
        authorizer.checkOperator(call.principal(), Privilege.READ, "explain a placement");
        Explanation explanation =
                cells.directory()
                        .explain(
                                call.principal().tenant(),
                                request.name(),
                                new Requirements(
                                        request.tier(),
                                        request.zone(),
                                        request.cell(),
                                        request.parent()));
        return new Cell.Explanation(
                explanation.chosen().map(cell -> cell.name()),
                explanation.candidates().stream()
                        .map(each ->
                                new Cell.Candidate(
                                        each.cell().name(),
                                        each.graphs(),
                                        each.freeBytes(),
                                        each.load(),
                                        each.refusal()))
                        .toList());
    }

    private Cell.Placement view(Placement row) {
        CellRegistry registry = cells.registry();
        try (var now = core.store().snapshot()) {
            CellStatus status = registry.status(now, registry.require(now, row.cell()));
            return new Cell.Placement(
                    row.graph().value(),
                    row.name(),
                    row.actor(),
                    row.tenant(),
                    status.cell().name(),
                    status.tier().name(),
                    row.parent().map(GraphId::value),
                    ResponseFormats.word(row.state()),
                    row.destination().map(cell -> registry.require(now, cell).name()),
                    row.epoch(),
                    status.report().members().stream().map(member -> member.url()).toList());
        }
    }

    /** The graphs of all tenants in a cell, with the deleted ones, ordered by id. */
    private Cell.PlacementPage graphs(Call call, ListCellGraphsRequest request) {
        String after = request.page().after().orElse("");
        authorizer.checkOperator(call.principal(), Privilege.READ, "list the graphs of a cell");
        List<Cell.Placement> page =
                read(now ->
                        cells.placements()
                                .in(
                                        now,
                                        cells.registry().require(now, request.cell()).number(),
                                        after)
                                .limit(request.page().limit())
                                .map(this::view)
                                .toList());
        return new Cell.PlacementPage(page, request.page().next(page, Cell.Placement::graph));
    }
}
