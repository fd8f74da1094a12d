package dev.hedgerow.cells;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The cells and tiers of a fleet, in transactions of the control cell. */
public final class CellRegistry {
    /** Three characters of an operation's id name its cell. */
    private static final int CELLS_MAX = 1 << 15;

    /** No name of a user begins like this. */
    private static final String FORGOTTEN = "_";

    private static final int TIERS_MAX = 100;
    private static final Duration MAINTENANCE_MAX = Duration.ofDays(30);
    private static final int SPACE_PARTS = 200;

    /** Without a heartbeat for so long, a cell is silent. */
    public static final Duration SILENCE = Membership.BEAT.multipliedBy(6);

    private static final Key VERSION = Rows.SPACE.key("topology");

    private final Clock clock;

    private record Beat(Cell.Report report, long millis) {}

    /**
     * @param clock the time of the store
     */
    public CellRegistry(Clock clock) {
        this.clock = clock;
    }

    /**
     * Adds a cell that waits for its first server. One that still waits is returned again.
     *
     * @throws HedgerowException ALREADY_EXISTS; INVALID_REQUEST for an unknown tier
     */
    public Cell create(Transaction tx, String name, String tier) {
        Rows.checkName("cell", name);
        var _ = tier(tx, tier);
        Optional<Cell> before =
                all(tx).stream().filter(cell -> cell.name().equals(name)).findFirst();
        if (before.filter(cell -> Membership.isTaken(tx, cell)).isPresent()) {
            throw HedgerowException.of(
                    Failure.ALREADY_EXISTS,
                    "The cell '%s' already exists: choose another name".formatted(name));
        }
        int number = before.map(Cell::number).orElseGet(() -> count(tx));
        if (number == CELLS_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "Cannot create the cell: the fleet has reached its limit of %,d cells"
                            .formatted(CELLS_MAX));
        }

        return put(tx, new Cell(number, name, tier, Cell.State.JOINING));
    }

    /** The number of cells that were ever created. */
    static int count(Reader reader) {
        return reader.scan(Rows.below("cell"), 1, Reader.Direction.DESCENDING).stream()
                .mapToInt(entry -> decode(entry).number() + 1)
                .sum();
    }

    static boolean isDistributed(Reader reader) {
        return count(reader) > 1;
    }

    static long version(Reader reader) {
        return Rows.counter(reader, VERSION);
    }

    private static Cell put(Transaction tx, Cell cell) {
        NamedFields.NONE
                .with("state", cell.state())
                .with("name", cell.name())
                .with("tier", cell.tier())
                .update(tx, Rows.SPACE.key("cell", cell.number()));
        tx.add(VERSION, 1);
        return cell;
    }

    private static Cell decode(Reader.Entry entry) {
        return entry.record(row ->
                new Cell(
                        Math.toIntExact(entry.key().tuple().number(1)),
                        row.string("name"),
                        row.string("tier"),
                        Cell.State.valueOf(row.string("state"))));
    }

    /** The cells that are not removed, by number. */
    public List<Cell> all(Reader reader) {
        return Rows.stream(reader, Rows.below("cell"))
                .map(CellRegistry::decode)
                .filter(cell -> cell.state() != Cell.State.REMOVED)
                .toList();
    }

    /** Also a removed cell; fails with NOT_FOUND. */
    public Cell require(Reader reader, int number) {
        return reader.get(Rows.SPACE.key("cell", number))
                .map(CellRegistry::decode)
                .orElseThrow(() -> missing(number));
    }

    /** Fails with NOT_FOUND. */
    public Cell require(Reader reader, String name) {
        return all(reader).stream()
                .filter(cell -> cell.name().equals(name))
                .findFirst()
                .orElseThrow(() -> missing(name));
    }

    private static HedgerowException missing(Object cell) {
        return HedgerowException.of(
                Failure.NOT_FOUND,
                "Unknown cell '%s'; 'hedgerow fleet cell list' lists them".formatted(cell));
    }

    /**
     * Give it the snapshot of a transaction, or each heartbeat and each new graph is a conflict.
     */
    public CellStatus status(Reader reader, Cell cell) {
        Optional<Beat> beat = beat(reader, cell.number());
        Optional<Instant> heard = beat.map(last -> Instant.ofEpochMilli(last.millis()));
        boolean isSilent =
                cell.number() != Cell.CONTROL
                        && heard.filter(at -> at.plus(SILENCE).isBefore(clock.instant()))
                                .isPresent();
        return new CellStatus(
                cell,
                tier(reader, cell.tier()),
                beat.map(Beat::report).orElse(Cell.Report.NONE),
                Rows.counter(reader, PlacementRows.slots(cell.number())),
                heard,
                isSilent);
    }

    public List<CellStatus> statuses(Reader reader) {
        return all(reader).stream().map(cell -> status(reader, cell)).toList();
    }

    private static Optional<Beat> beat(Reader reader, int cell) {
        return Rows.json(reader, Rows.SPACE.key("report", cell), Beat.class);
    }

    /**
     * Records a heartbeat. Its members are the route to all graphs of the cell. The first one makes
     * the cell ready.
     */
    public void report(Transaction tx, int number, Cell.Report report) {
        for (Cell.Member member : report.members()) {
            if (tx.get(Rows.SPACE.key("replaced", member.instance())).isPresent()) {
                throw HedgerowException.of(
                        Failure.STALE_EPOCH,
                        "The instance %s was replaced, so it can no longer serve its cell; stop it"
                                .formatted(member.instance()));
            }
        }
        Cell cell = require(tx, number);
        if (cell.state() == Cell.State.JOINING) {
            put(tx, cell.in(Cell.State.READY));
        }
        Cell.Report before = beat(tx, number).map(Beat::report).orElse(Cell.Report.NONE);
        if (!before.members().equals(report.members())
                || !before.authority().equals(report.authority())) {
            tx.add(VERSION, 1);
        } else if (!isDistributed(tx.snapshot())
                && before.writeFailure().equals(report.writeFailure())
                && isSimilar(before.load(), report.load())) {
            // an idle server that runs alone writes nothing
            return;
        }
        tx.put(
                Rows.SPACE.key("report", number),
                Rows.JSON.writeValueAsBytes(new Beat(report, clock.millis())));
    }

    private static boolean isSimilar(Cell.Load before, Cell.Load now) {
        return Math.abs(before.free() - now.free())
                <= Math.min(now.disk() / SPACE_PARTS, Math.min(before.free(), now.free()) / 10);
    }

    /** Excludes a cell from new placements, or ends that. Idempotent. */
    public Cell cordon(Transaction tx, String name, boolean isCordoned) {
        Cell cell = require(tx, name);
        if (cell.state() == Cell.State.JOINING) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "The cell '%s' has no server yet: start one, or remove the cell"
                            .formatted(name));
        }
        return put(tx, cell.in(isCordoned ? Cell.State.CORDONED : Cell.State.READY));
    }

    /**
     * Suspends the automatic replacement of a cell's instance for a time from now; zero ends that.
     */
    public Cell maintain(Transaction tx, String name, Duration time) {
        Cell cell = require(tx, name);
        if (time.isNegative() || time.compareTo(MAINTENANCE_MAX) > 0) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Maintenance of the cell '%s' must last at most %d days: choose a shorter period and renew it later"
                            .formatted(name, MAINTENANCE_MAX.toDays()));
        }
        tx.put(
                Rows.SPACE.key("maintenance", cell.number()),
                Tuple.of(clock.millis() + time.toMillis()));
        return cell;
    }

    /** The end of a cell's maintenance; empty outside of one. */
    public Optional<Instant> maintainedUntil(Reader reader, int cell) {
        return reader.get(Rows.SPACE.key("maintenance", cell))
                .map(row -> Instant.ofEpochMilli(row.tuple().number(0)))
                .filter(clock.instant()::isBefore);
    }

    /**
     * Removes an empty cell permanently.
     *
     * @throws HedgerowException WRONG_STATE for the control cell, or with the names of its graphs
     */
    public Cell remove(Transaction tx, String name) {
        Cell cell = require(tx, name);
        if (cell.number() == Cell.CONTROL) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Cannot remove the cell '%s', because it holds the fleet registry. It can only be drained"
                            .formatted(name));
        }
        List<String> graphs =
                PlacementRows.indexed(tx, Rows.below("cell-graph", cell.number()))
                        .limit(Placements.NAMED_MAX)
                        .map(each ->
                                "%s (%s) of %s"
                                        .formatted(
                                                each.name(),
                                                Rows.word(each.state()),
                                                each.tenant()))
                        .toList();
        if (!graphs.isEmpty()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Cannot remove the cell '%s', which still has graphs: %s. Drain it. Deleted graphs stay until they expire, or until 'graph delete --purge' with a token of their tenant"
                            .formatted(name, String.join(", ", graphs)));
        }
        return put(tx, cell.in(Cell.State.REMOVED));
    }

    /** Creates or changes a tier. Graphs above a new limit stay. */
    public void put(Transaction tx, Tier tier) {
        if (tiers(tx).stream().filter(other -> !other.name().equals(tier.name())).count()
                >= TIERS_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "The fleet has reached its limit of %d tiers: change an existing tier"
                            .formatted(TIERS_MAX));
        }
        tx.put(Rows.SPACE.key("tier", tier.name()), Rows.JSON.writeValueAsBytes(tier));
        tx.add(VERSION, 1);
    }

    /** Ordered by name. */
    public List<Tier> tiers(Reader reader) {
        return Rows.stream(reader, Rows.below("tier"))
                .map(entry -> Rows.JSON.readValue(entry.value(), Tier.class))
                .toList();
    }

    Tier tier(Reader reader, String name) {
        return Rows.json(reader, Rows.SPACE.key("tier", name), Tier.class)
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.INVALID_REQUEST,
                                "Unknown tier '%s'; choose one of %s"
                                        .formatted(
                                                name,
                                                tiers(reader).stream().map(Tier::name).toList())));
    }

    /** Refuses the late heartbeats of an instance whose volume another one has now. */
    public void replace(Transaction tx, String instance, String successor) {
        tx.put(Rows.SPACE.key("replaced", instance), Tuple.of());
        tx.delete(Rows.SPACE.key("replaced", successor));
    }

    /**
     * Registers a cell again that is younger than the backup of this registry. The numbers before
     * it wait for their cells.
     */
    void recall(Transaction tx, int number, String name, Tier tier) {
        for (int next = count(tx); next <= number; next++) {
            put(tx, new Cell(next, FORGOTTEN + next, Tier.STANDARD.name(), Cell.State.JOINING));
        }
        Cell cell = require(tx, number);
        if (cell.name().startsWith(FORGOTTEN) && cell.state() == Cell.State.JOINING) {
            if (tiers(tx).stream().noneMatch(known -> known.name().equals(tier.name()))) {
                put(tx, tier);
            }
            boolean isFree = all(tx).stream().noneMatch(other -> other.name().equals(name));
            put(tx, new Cell(number, isFree ? name : cell.name(), tier.name(), cell.state()));
        } else if (!cell.name().equals(name) && !cell.name().startsWith(FORGOTTEN)) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "The registry was restored, and has given the number of the cell '%s' to the cell '%s'. Stop the cell '%1$s', and restore its graphs from their backups"
                            .formatted(name, cell.name()));
        }
    }
}
