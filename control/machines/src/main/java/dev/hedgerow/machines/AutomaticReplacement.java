package dev.hedgerow.machines;

import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.CellRegistry;
import dev.hedgerow.cells.CellStatus;
import dev.hedgerow.cells.FanOut;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides in the leader of the control cell whether the instance of a silent cell is replaced.
 * Safety comes from the stop in {@link ReplaceInstance}. These rules only prevent needless outages:
 * an isolated control cell stops nothing, and a damaged volume does not use up the spares.
 */
public final class AutomaticReplacement {
    private static final Duration WINDOW = Duration.ofHours(1);
    private static final int FLEET_MAX = 3;
    private static final int WITNESSES_MAX = 3;

    /** How long a replacement keeps others waiting. Its spare can take much longer, or hang. */
    private static final Duration TURN = Duration.ofMinutes(2);

    private final Machines machines;
    private final ReplaceInstance replace;
    private final Machines.Context context;
    private final Operations operations;
    private final Duration after;
    private final Origin origin;

    /** What keeps an instance from being replaced. */
    public enum Rule {
        MOST_CELLS_HEARD,
        WITNESSES,
        ONE_AT_A_TIME,
        CELL_LIMIT,
        FLEET_LIMIT,
        SPARE,
        PROVIDER
    }

    /**
     * @param reason with what the operator can do
     */
    public record Blocked(Rule rule, String reason) {}

    AutomaticReplacement(
            Machines machines,
            ReplaceInstance replace,
            Operations operations,
            Duration after,
            Origin origin) {
        this.machines = machines;
        this.replace = replace;
        this.context = replace.context();
        this.operations = operations;
        this.after = after;
        this.origin = origin;
    }

    /**
     * Starts the replacement that is due, and returns the cells that need one and do not get it.
     * Asks provider and witnesses only while a cell is silent.
     *
     * @param listened for how long this leader has taken heartbeats without a break
     */
    public Map<Cell, Blocked> run(Duration listened) {
        CellRegistry registry = context.cells().registry();
        List<CellStatus> silent =
                context.read(now ->
                        registry.statuses(now).stream()
                                .filter(each ->
                                        each.isSilent() && each.report().members().size() == 1)
                                .filter(each ->
                                        registry.maintainedUntil(now, each.cell().number())
                                                .isEmpty())
                                .toList());
        var blocked = new LinkedHashMap<Cell, Blocked>();
        if (silent.isEmpty()) {
            return blocked;
        }
        Inventory known;
        try {
            known = machines.inventory();
        } catch (HedgerowException e) {
            silent.forEach(each ->
                    blocked.put(
                            each.cell(),
                            new Blocked(Rule.PROVIDER, String.valueOf(e.getMessage()))));
            return blocked;
        }
        for (CellStatus cell : silent) {
            known.disks().stream()
                    .filter(disk ->
                            cell.report()
                                    .members()
                                    .getFirst()
                                    .volumes()
                                    .contains(disk.id().value()))
                    .findFirst()
                    .flatMap(disk -> judge(cell, disk, known, listened))
                    .ifPresent(why -> blocked.put(cell.cell(), why));
        }
        return blocked;
    }

    private Optional<Blocked> judge(
            CellStatus cell, Disk disk, Inventory known, Duration listened) {
        // a failed replacement leaves the volume with its spare
        InstanceId holder =
                disk.holder()
                        .orElseGet(() ->
                                new InstanceId(cell.report().members().getFirst().instance()));
        if (context.read(now -> machines.isBusy(now, holder))) {
            return Optional.empty();
        }
        Instant heard = cell.heard().orElseThrow();
        // a spare that hangs before it has served needs no witnesses: its stop interrupts nothing
        boolean hasServed = Inventory.isServedBy(cell, holder);
        if (known.machines().stream()
                .filter(each -> each.id().equals(holder) && !each.isStopped())
                .anyMatch(each -> hasServed || !Inventory.hangs(each, known.time()))) {
            if (listened.compareTo(after) < 0
                    || heard.plus(after).isAfter(context.store().time())) {
                return Optional.empty();
            }
            Optional<Blocked> doubt = doubt(cell.cell(), known.cells());
            if (doubt.isPresent()) {
                return doubt;
            }
        }
        return context.store()
                .transact(tx -> limit(tx, cell.cell()).or(() -> start(tx, holder, heard, known)));
    }

    /** Why the fault may be one of the network, or of the control cell. */
    private Optional<Blocked> doubt(Cell suspect, List<CellStatus> all) {
        List<CellStatus> others =
                all.stream()
                        .filter(each ->
                                each.heard().isPresent()
                                        && !each.cell().equals(suspect)
                                        && each.cell().number() != Cell.CONTROL)
                        .toList();
        List<Cell> heard =
                others.stream().filter(each -> !each.isSilent()).map(CellStatus::cell).toList();
        if (!others.isEmpty() && 2 * heard.size() <= others.size()) {
            return blocked(
                    Rule.MOST_CELLS_HEARD,
                    "Only %d of the %d other cells send heartbeats: check the network of the control cell"
                            .formatted(heard.size(), others.size()));
        }
        Collection<Boolean> reached =
                FanOut.ask(
                                context.environment().threads(),
                                heard.stream().limit(WITNESSES_MAX).toList(),
                                witness ->
                                        context.cells()
                                                .directory()
                                                .reaches(witness.number(), suspect.number()))
                        .answers()
                        .values();
        if (reached.isEmpty()) {
            return blocked(
                    Rule.WITNESSES,
                    "The instance is running, and no third cell confirms that it is lost: stop it, or run 'hedgerow fleet instance replace'");
        }
        return reached.contains(true)
                ? blocked(
                        Rule.WITNESSES,
                        "Another cell can still reach the instance: check its log, and its network to the control cell")
                : Optional.empty();
    }

    private Optional<Blocked> limit(Reader reader, Cell cell) {
        Instant now = context.store().time();
        List<Operation> all =
                operations
                        .history(
                                reader,
                                ReplaceInstance.ALL,
                                Page.Request.first(Page.Request.LIMIT_MAX))
                        .items();
        int ofFleet = 0;
        boolean isUsed = false;
        for (Operation each : all) {
            Optional<ReplaceInstance.Request> automatic =
                    Operations.request(each, replace)
                            .filter(request ->
                                    request.silentSince().isPresent()
                                            && each.created().plus(WINDOW).isAfter(now));
            // the cell came back, or the spare failed by itself: the volume is not at fault
            boolean isExcused =
                    each.fault()
                            .filter(fault -> fault.code() == Failure.PRECONDITION_FAILED)
                            .isPresent();
            if (automatic.isPresent()) {
                isUsed |= !isExcused && automatic.get().cell() == cell.number();
                ofFleet += !isExcused || ReplaceInstance.hasAttached(each) ? 1 : 0;
            }
        }
        if (isUsed) {
            return blocked(
                    Rule.CELL_LIMIT,
                    "The cell already had an automatic replacement in the last hour, so its volume may be damaged: read its log, then run 'hedgerow fleet instance replace'");
        }
        if (ofFleet >= FLEET_MAX) {
            return blocked(
                    Rule.FLEET_LIMIT,
                    "The fleet has reached its limit of %d automatic replacements per hour: run 'hedgerow fleet instance replace'"
                            .formatted(FLEET_MAX));
        }
        return all.stream()
                        .anyMatch(each ->
                                !each.state().ended() && each.created().plus(TURN).isAfter(now))
                ? blocked(
                        Rule.ONE_AT_A_TIME,
                        "Another replacement is running; this one starts after it")
                : Optional.empty();
    }

    private Optional<Blocked> start(
            Transaction tx, InstanceId holder, Instant heard, Inventory known) {
        ReplaceInstance.Request request;
        try {
            request =
                    machines.replacement(
                            tx,
                            new Machines.Change.Replace(holder, Optional.empty()),
                            known,
                            Optional.of(heard.toEpochMilli()));
        } catch (HedgerowException e) {
            if (e.failure() != Failure.WRONG_STATE && e.failure() != Failure.VOLUME_NOT_FOUND) {
                throw e;
            }
            return blocked(
                    known.disksOf(holder).size() > 1 ? Rule.PROVIDER : Rule.SPARE,
                    String.valueOf(e.getMessage()));
        }
        var _ = operations.enqueue(tx, replace, request, origin);
        return Optional.empty();
    }

    private static Optional<Blocked> blocked(Rule rule, String reason) {
        return Optional.of(new Blocked(rule, reason));
    }
}
