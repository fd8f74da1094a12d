package dev.hedgerow.placement;

import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.cells.CellStatus;
import dev.hedgerow.cells.HealthConditions;
import dev.hedgerow.cells.Membership;
import dev.hedgerow.cells.Outages;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.core.event.EventType;
import dev.hedgerow.core.event.Events;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.machines.AutomaticReplacement;
import dev.hedgerow.store.Reader;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Watches the fleet from the leader of the control cell: sends alerts, and lets silent instances be
 * replaced. The leader of each cell watches its own backups. An alert is sent once for a change of
 * its {@link HealthConditions condition}.
 */
final class FleetHealth {
    /** Between two checks. */
    static final Duration ROUND = Duration.ofSeconds(2);

    /** After a break in its listening, a leader needs so long to hear all cells that live. */
    private static final Duration SETTLED = Membership.BEAT.multipliedBy(3);

    private static final long DISK_LOW_BYTES = 5L << 30;
    private static final int DISK_LOW_PARTS = 10;
    private static final System.Logger LOG = System.getLogger(FleetHealth.class.getName());

    private final Core core;
    private final Events events;
    private final Clock clock;

    /** Of the monotonic clock: when the checks without a break began, and the last one. */
    private record Streak(long first, long last) {}

    private volatile Optional<Streak> streak = Optional.empty();

    /** By the number of the cell. Only the thread of {@link #check} uses them. */
    private final Map<Integer, Outages> outages = new HashMap<>();

    FleetHealth(Core core, Events events) {
        this.core = core;
        this.events = events;
        this.clock = core.environment().clock();
    }

    /** A leader that is new, or was paused, has missed heartbeats by its own fault. */
    private Duration listened() {
        long now = clock.nanos();
        return streak.filter(each -> now - each.last() < SETTLED.toNanos())
                .map(each -> Duration.ofNanos(each.last() - each.first()))
                .orElse(Duration.ZERO);
    }

    /**
     * One round of alerts. It calls no other server.
     *
     * @param overdue the age of this cell's last backup, if that is too high
     * @param findings of the last comparison of registry and cells
     */
    void check(Supplier<Optional<Duration>> overdue, LongSupplier findings) {
        if (!core.leads()) {
            streak = Optional.empty();
            return;
        }
        CellLink link = core.cells().link();
        Optional<Duration> age = overdue.get();
        report(
                EventType.BACKUP_OVERDUE,
                link.self(),
                age.map(_ -> "overdue"),
                () ->
                        Map.of(
                                "cell",
                                link.topology().peer(link.self()).orElseThrow().name(),
                                "ageSeconds",
                                Long.toString(age.orElseThrow().toSeconds())));
        if (!link.isControl()) {
            return;
        }
        List<CellStatus> cells = read(core.cells().registry()::statuses);
        long now = clock.nanos();
        streak =
                Optional.of(
                        new Streak(
                                streak.filter(each -> now - each.last() < SETTLED.toNanos())
                                        .map(Streak::first)
                                        .orElse(now),
                                now));
        cells.forEach(this::checkSilence);
        cells.forEach(this::checkDisk);
        cells.forEach(this::checkWrites);
        if (listened().compareTo(SETTLED) < 0) {
            outages.clear();
        }
        cells.forEach(this::checkOutages);
        long open = link.topology().isDistributed() ? findings.getAsLong() : 0;
        report(
                EventType.FLEET_DIFFERS,
                Cell.CONTROL,
                when(open > 0),
                () -> Map.of("findings", Long.toString(open)));
    }

    private void checkSilence(CellStatus status) {
        int number = status.cell().number();
        if (!status.isSilent()) {
            report(EventType.REPLACEMENT_BLOCKED, number, Optional.empty(), Map::of);
        } else if (listened().compareTo(SETTLED) < 0) {
            return;
        }
        report(
                EventType.CELL_SILENT,
                number,
                when(status.isSilent()),
                () ->
                        Map.of(
                                "cell",
                                status.cell().name(),
                                "heartbeatAt",
                                status.heard().orElseThrow().toString()));
    }

    private void checkWrites(CellStatus status) {
        Optional<String> failure = status.report().writeFailure();
        report(
                EventType.CELL_UNWRITABLE,
                status.cell().number(),
                when(failure.isPresent()),
                () -> Map.of("cell", status.cell().name(), "reason", failure.orElse("")));
    }

    private void checkOutages(CellStatus status) {
        Outages own = outages.computeIfAbsent(status.cell().number(), _ -> new Outages());
        own.observe(status);
        boolean holds = own.areMostOfTheTime();
        // a new leader knows no outages, which does not mean that they have ended
        if (holds || (own.count() == 0 && listened().compareTo(Outages.WINDOW) > 0)) {
            report(
                    EventType.CELL_UNSTABLE,
                    status.cell().number(),
                    when(holds),
                    () ->
                            Map.of(
                                    "cell",
                                    status.cell().name(),
                                    "outages",
                                    Integer.toString(own.count())));
        }
    }

    private void checkDisk(CellStatus status) {
        Cell.Load load = status.report().load();
        int number = status.cell().number();
        long low = Math.min(DISK_LOW_BYTES, load.disk() / DISK_LOW_PARTS);
        // compactions move the free space across any one threshold
        if (load.free() < low || load.free() >= 2 * low) {
            report(
                    EventType.DISK_LOW,
                    number,
                    when(load.free() < low),
                    () ->
                            Map.of(
                                    "cell",
                                    status.cell().name(),
                                    "freeBytes",
                                    Long.toString(load.free()),
                                    "diskBytes",
                                    Long.toString(load.disk())));
        }
    }

    /** One round of replacements, which can wait for the provider and for witnesses. */
    void repair(AutomaticReplacement replacement) {
        Duration listened = listened();
        if (listened.compareTo(SETTLED) >= 0) {
            replacement
                    .run(listened)
                    .forEach((cell, blocked) -> {
                        String rule = blocked.rule().name().toLowerCase(Locale.ROOT);
                        report(
                                EventType.REPLACEMENT_BLOCKED,
                                cell.number(),
                                Optional.of(rule),
                                () ->
                                        Map.of(
                                                "cell",
                                                cell.name(),
                                                "rule",
                                                rule,
                                                "reason",
                                                blocked.reason()));
                    });
        }
    }

    /**
     * The rule that has last kept the instance of a cell from being replaced, while it is silent.
     */
    static Optional<String> blocked(Reader reader, int cell) {
        return HealthConditions.state(reader, EventType.REPLACEMENT_BLOCKED.word(), cell);
    }

    private static Optional<String> when(boolean holds) {
        return holds ? Optional.of("holds") : Optional.empty();
    }

    private <T> T read(Function<Reader, T> question) {
        try (var now = core.store().snapshot()) {
            return question.apply(now);
        }
    }

    private void report(
            EventType type, int cell, Optional<String> state, Supplier<Map<String, String>> data) {
        // only silence has an event for its end
        Optional<EventType> event =
                state.isPresent()
                        ? Optional.of(type)
                        : Optional.of(EventType.CELL_RECOVERED)
                                .filter(_ -> type == EventType.CELL_SILENT);
        boolean hasChanged =
                !read(now -> HealthConditions.state(now, type.word(), cell)).equals(state)
                        && core.store()
                                .transact(tx -> {
                                    boolean isNew =
                                            HealthConditions.change(tx, type.word(), cell, state);
                                    event.filter(_ -> isNew)
                                            .ifPresent(each ->
                                                    events.emit(
                                                            tx,
                                                            AccessTokens.TENANT,
                                                            Optional.empty(),
                                                            each,
                                                            data.get()));
                                    return isNew;
                                });
        event.filter(_ -> hasChanged)
                .ifPresent(each ->
                        LOG.log(
                                System.Logger.Level.WARNING,
                                "{0}: {1}",
                                each.word(),
                                new TreeMap<>(data.get())));
    }
}
