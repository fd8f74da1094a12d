package dev.hedgerow.server.cell;

import dev.hedgerow.api.Cell;
import dev.hedgerow.cells.CellStatus;
import dev.hedgerow.cells.Explanation;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.cells.Requirements;
import dev.hedgerow.cells.Tier;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.ResponseFormats;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.server.rest.RestContext;
import dev.hedgerow.server.rest.view.OperationViews;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.FleetUseCases;
import dev.hedgerow.service.Principal;
import java.util.List;
import java.util.Optional;

/** REST routes for cells, tiers and placements. */
public final class CellRoutes {
    private final RestContext context;

    public CellRoutes(RestContext context) {
        this.context = context;
    }

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/cells", this::list),
                Route.post("/v1/cells", this::create),
                Route.delete("/v1/cells/{cell}", this::remove),
                Route.post("/v1/cells/{cell}/cordon", call -> cordon(call, true)),
                Route.post("/v1/cells/{cell}/uncordon", call -> cordon(call, false)),
                Route.post("/v1/cells/{cell}/drain", this::drain),
                Route.get("/v1/fleet/plan", this::plan),
                Route.post("/v1/fleet/rebalance", this::rebalance),
                Route.post("/v1/fleet/reconcile", this::reconcile),
                Route.get("/v1/cells/{cell}/graphs", this::graphs),
                Route.get("/v1/tiers", this::tiers),
                Route.put("/v1/tiers/{tier}", this::putTier),
                Route.get("/v1/placements/{graph}", this::placement),
                Route.get("/v1/allocations/{name}", this::explain));
    }

    private FleetUseCases fleet() {
        return context.useCases().fleet();
    }

    private Principal reader(Call call) {
        return context.caller(call.allowQueryParameters());
    }

    private Principal operator(Call call) {
        return context.caller(
                call.allowQueryParameters(), AccessLevel.ADMINISTER, "change the fleet");
    }

    private Reply list(Call call) {
        Principal principal = reader(call);
        return Reply.ok(
                new Cell.Cells(
                        fleet().cells(principal).stream().map(CellRoutes::view).toList(),
                        fleet().moving(principal).stream().map(CellRoutes::view).toList()));
    }

    private Reply create(Call call) {
        Principal principal = operator(call);
        Cell.CreateCell body = call.body(Cell.CreateCell.class);
        return Reply.json(
                201,
                view(
                        fleet().createCell(
                                        principal,
                                        body.name(),
                                        body.tier().orElse(Tier.STANDARD.name()),
                                        call.key())));
    }

    private Reply remove(Call call) {
        return Reply.ok(
                view(
                        fleet().removeCell(
                                        context.caller(call.allowQueryParameters("lost")),
                                        call.parameter("cell"),
                                        RestContext.flag(call, "lost"),
                                        call.key())));
    }

    private Reply cordon(Call call, boolean isCordoned) {
        Principal principal = operator(call);
        call.requireNoFields();
        return Reply.ok(
                view(fleet().cordon(principal, call.parameter("cell"), isCordoned, call.key())));
    }

    private Reply graphs(Call call) {
        Principal principal = context.caller(call.allowQueryParameters("limit", "after"));
        int limit = RestContext.limit(call);
        List<Cell.Placement> page =
                fleet()
                        .graphsIn(
                                principal,
                                call.parameter("cell"),
                                call.query("after").orElse(""),
                                limit)
                        .stream()
                        .map(CellRoutes::view)
                        .toList();
        return Reply.ok(
                new Cell.PlacementPage(
                        page,
                        page.size() == limit
                                ? Optional.of(page.getLast().graph())
                                : Optional.empty()));
    }

    private Reply plan(Call call) {
        var plan =
                fleet().plan(
                                context.caller(call.allowQueryParameters("drain")),
                                call.given("drain"));
        return Reply.ok(
                new Cell.Plan(
                        plan.stream()
                                .map(each ->
                                        new Cell.Transfer(
                                                each.from().name(),
                                                each.to().name(),
                                                each.graphs()))
                                .toList()));
    }

    private Reply drain(Call call) {
        Principal principal = operator(call);
        call.requireNoFields();
        return started(principal, fleet().drain(principal, call.parameter("cell"), call.key()));
    }

    private Reply rebalance(Call call) {
        Principal principal = operator(call);
        call.requireNoFields();
        return started(principal, fleet().rebalance(principal, call.key()));
    }

    private Reply reconcile(Call call) {
        Principal principal = operator(call);
        return started(
                principal,
                fleet().reconcile(
                                principal,
                                call.body(Cell.Reconcile.class).apply().orElse(false),
                                call.key()));
    }

    private Reply started(Principal principal, OperationId id) {
        return Reply.json(
                202, OperationViews.seen(context.useCases().operations().show(principal, id)));
    }

    private Reply tiers(Call call) {
        return Reply.ok(
                new Cell.Tiers(
                        fleet().tiers(reader(call)).stream().map(CellRoutes::view).toList()));
    }

    private Reply putTier(Call call) {
        Principal principal = operator(call);
        Cell.PutTier body = call.body(Cell.PutTier.class);
        var tier =
                new Tier(
                        call.parameter("tier"),
                        body.slots().orElse(Tier.STANDARD.slots()),
                        body.graphBytes().orElse(0L),
                        body.queryBytes().orElse(0L));
        return Reply.ok(view(fleet().putTier(principal, tier, call.key())));
    }

    private Reply placement(Call call) {
        return Reply.ok(view(fleet().locate(reader(call), RestContext.graph(call))));
    }

    private static Cell.Placement view(FleetUseCases.PlacementDetails details) {
        Placement row = details.placement();
        CellStatus status = details.cell();
        return new Cell.Placement(
                row.graph().value(),
                row.name(),
                row.actor(),
                row.tenant(),
                status.cell().name(),
                status.tier().name(),
                row.parent().map(GraphId::value),
                ResponseFormats.word(row.state()),
                details.destination(),
                row.epoch(),
                status.report().members().stream().map(member -> member.url()).toList());
    }

    private Reply explain(Call call) {
        Principal principal =
                context.caller(call.allowQueryParameters("tier", "zone", "cell", "parent"));
        Explanation explanation =
                fleet().explain(
                                principal,
                                call.parameter("name"),
                                new Requirements(
                                        call.given("tier"),
                                        call.given("zone"),
                                        call.given("cell"),
                                        call.given("parent")));
        return Reply.ok(
                new Cell.Explanation(
                        explanation.chosen().map(cell -> cell.name()),
                        explanation.candidates().stream()
                                .map(each ->
                                        new Cell.Candidate(
                                                each.cell().name(),
                                                each.graphs(),
                                                each.freeBytes(),
                                                each.load(),
                                                each.refusal()))
                                .toList()));
    }

    public static Requirements requirements(Optional<Cell.Requirements> given) {
        return given.map(each ->
                        new Requirements(each.tier(), each.zone(), each.cell(), each.parent()))
                .orElse(Requirements.NONE);
    }

    private static Cell.Tier view(Tier tier) {
        return new Cell.Tier(
                tier.name(),
                tier.slots(),
                Optional.of(tier.graphBytes()).filter(bytes -> bytes > 0),
                Optional.of(tier.queryBytes()).filter(bytes -> bytes > 0));
    }

    private static Cell view(FleetUseCases.CellDetails details) {
        CellStatus status = details.status();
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
                details.last().map(OperationViews::withoutSteps),
                details.token());
    }
}
