package dev.hedgerow.placement;

import dev.hedgerow.api.Cell;
import dev.hedgerow.cells.Balancer;
import dev.hedgerow.cells.CellRegistry;
import dev.hedgerow.cells.CellStatus;
import dev.hedgerow.cells.Cells;
import dev.hedgerow.cells.Explanation;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.cells.Requirements;
import dev.hedgerow.cells.Tier;
import dev.hedgerow.core.AccessTokens;
import dev.hedgerow.core.Authorizer;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.IdempotentExecutor;
import dev.hedgerow.core.OperationViews;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.ResponseFormats;
import dev.hedgerow.database.host.ApplySchemaToGraphs;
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
import java.util.function.Consumer;
import java.util.function.Function;

/** Cells, tiers and placements. What changes or lists cells and tiers runs in the control cell. */
final class FleetUseCases {
    private static final int PAGE = 1_000;
    private static final System.Logger LOG = System.getLogger(FleetUseCases.class.getName());
    private final Core core;
    private final Authorizer authorizer;
    private final IdempotentExecutor once;
    private final Cells cells;

    private final Relocation drain;
    private final Relocation rebalance;
    private final Maintainer maintainer;
    private final List<OperationType<?>> types;

    FleetUseCases(Core core, Fleet fleet, MoveGraph move) {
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
                        new FleetMigration(
                                core, new ApplySchemaToGraphs(core.store(), core.graphs())));
    }

    List<OperationType<?>> operationTypes() {
        return types;
    }

    public List<Cell> cells(Principal principal) {
        authorizer.checkOperator(principal, Privilege.READ, "list cells");
        return read(cells.registry()::statuses).stream()
                .map(status -> view(status, Optional.empty()))
                .toList();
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
     * Adds a cell, and returns the token for its first node. A repeated request with the same key
     * gets no token.
     */
    public Cell createCell(Principal principal, String name, String tier, Optional<String> key) {
        var token = new AtomicReference<Optional<String>>(Optional.empty());
        var result =
                change(
                        principal,
                        key,
                        "create the cell %s of the tier %s".formatted(name, tier),
                        tx -> {
                            var cell = cells.registry().create(tx, name, tier);
                            token.set(Optional.of(cells.membership().invite(tx, cell)));
                            return cell.number();
                        });
        maintainer.schedule();
        return view(result, result.replayed() ? Optional.empty() : token.get());
    }

    public Cell cordon(Principal principal, String name, boolean isCordoned, Optional<String> key) {
        return view(
                change(
                        principal,
                        key,
                        (isCordoned ? "cordon " : "uncordon ") + name,
                        tx -> cells.registry().cordon(tx, name, isCordoned).number()),
                Optional.empty());
    }

    public Cell maintain(Principal principal, String name, int seconds, Optional<String> key) {
        return view(
                change(
                        principal,
                        key,
                        "maintain %s for %d s".formatted(name, seconds),
                        tx ->
                                cells.registry()
                                        .maintain(tx, name, Duration.ofSeconds(seconds))
                                        .number()),
                Optional.empty());
    }

    /**
     * Fails like {@link CellRegistry#remove}.
     *
     * @param isLost gives up the graphs of a silent cell
     */
    public Cell removeCell(Principal principal, String name, boolean isLost, Optional<String> key) {
        authorizer.checkOperator(principal, Privilege.ADMINISTER, "change the fleet");
        boolean hasGraphs =
                isLost && once.previousResult(principal, key, "remove the cell " + name).isEmpty();
        while (hasGraphs) {
            hasGraphs =
                    core.store()
                            .transact(tx ->
                                    cells.placements()
                                            .abandon(tx, cells.registry().require(tx, name)));
        }
        var result =
                change(
                        principal,
                        key,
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
            Principal principal,
            Optional<String> key,
            String act,
            Function<Transaction, Object> work) {
        authorizer.checkOperator(principal, Privilege.ADMINISTER, "change the fleet");
        var result = once.execute(principal, key, act, tx -> work.apply(tx).toString());
        LOG.log(System.Logger.Level.INFO, "{0}: {1}", principal.actor(), act);
        var _ = cells.link().refresh();
        return result;
    }

    private void announce() {
        cells.membership().announce(status -> !status.isSilent());
    }

    /** What a rebalance, or the drain of a cell, would move now. */
    public List<Balancer.Transfer> plan(Principal principal, Optional<String> drained) {
        authorizer.checkOperator(principal, Privilege.READ, "plan moves");
        return read(now -> drain.plan(now, new Relocation.Request(drained)));
    }

    /**
     * Cordons a cell, and starts to move its graphs away.
     *
     * @throws dev.hedgerow.kernel.HedgerowException NO_CAPACITY, and then nothing changes
     */
    public OperationId drain(Principal principal, String cell, Optional<String> key) {
        var request = new Relocation.Request(Optional.of(cell));
        return start(
                principal,
                key,
                drain,
                request,
                tx -> {
                    var _ = drain.plan(tx.snapshot(), request);
                    var _ = cells.registry().cordon(tx, cell, true);
                });
    }

    public OperationId rebalance(Principal principal, Optional<String> key) {
        return start(principal, key, rebalance, new Relocation.Request(Optional.empty()), _ -> {});
    }

    /** Starts to compare registry, cells and volumes. This also resumes the hourly comparison. */
    public OperationId reconcile(Principal principal, boolean apply, Optional<String> key) {
        OperationId started =
                start(principal, key, maintainer, new Maintainer.Request(apply), _ -> {});
        maintainer.schedule();
        return started;
    }

    /** The differences that the last comparison has left; 0 outside the control cell. */
    public long findings() {
        return maintainer.findings();
    }

    private <Q> OperationId start(
            Principal principal,
            Optional<String> key,
            OperationType<Q> type,
            Q request,
            Consumer<Transaction> before) {
        Function<Transaction, Object> enqueue =
                tx -> {
                    before.accept(tx);
                    return core.operations().enqueue(tx, type, request, principal.origin());
                };
        return new OperationId(change(principal, key, type.kind() + " " + request, enqueue).text());
    }

    /**
     * Tenants choose among them, so every token for a whole tenant can list those that are open to
     * it.
     */
    public List<Tier> tiers(Principal principal) {
        authorizer.checkTenant(principal, Privilege.READ, "list tiers");
        List<Tier> all = read(cells.registry()::tiers);
        return principal.tenant().equals(AccessTokens.TENANT)
                ? all
                : all.stream()
                        .filter(each -> each.isOpenTo(principal.tenant()))
                        .map(each ->
                                new Tier(
                                        each.name(),
                                        each.slots(),
                                        each.graphBytes(),
                                        each.queryBytes()))
                        .toList();
    }

    public Tier putTier(Principal principal, Tier tier, Optional<String> key) {
        var _ =
                change(
                        principal,
                        key,
                        "set " + tier,
                        tx -> {
                            cells.registry().put(tx, tier);
                            return tier.name();
                        });
        announce();
        return tier;
    }

    /** Where a new graph would go, and why. It shows the load of cells, so it is for operators. */
    public Explanation explain(Principal principal, String name, Requirements wanted) {
        authorizer.checkOperator(principal, Privilege.READ, "explain a placement");
        return cells.directory().explain(principal.tenant(), name, wanted);
    }

    /** Runs in the control cell. */
    public Cell.Placement locate(Principal principal, String graph) {
        return view(core.locator().placement(principal, graph));
    }

    /** The first graphs that are moving, of all tenants. */
    public List<Cell.Placement> moving(Principal principal) {
        authorizer.checkOperator(principal, Privilege.READ, "list moves");
        return read(now -> cells.placements().moving(now).limit(PAGE).map(this::view).toList());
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
    public List<Cell.Placement> graphsIn(
            Principal principal, String cell, String after, int limit) {
        authorizer.checkOperator(principal, Privilege.READ, "list the graphs of a cell");
        return read(now ->
                cells.placements()
                        .in(now, cells.registry().require(now, cell).number(), after)
                        .limit(limit)
                        .map(this::view)
                        .toList());
    }
}
