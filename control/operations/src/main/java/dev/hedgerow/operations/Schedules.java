package dev.hedgerow.operations;

import dev.hedgerow.kernel.Page;
import dev.hedgerow.operations.record.Json;
import dev.hedgerow.operations.record.Keys;
import dev.hedgerow.operations.record.Limits;
import dev.hedgerow.operations.record.OperationsContext;
import dev.hedgerow.operations.record.ScheduleRows;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Manages schedules. The {@link OperationsRunner}s of all servers execute them. */
public final class Schedules {
    private final OperationsContext operationsContext;

    public Schedules(Operations operations) {
        this.operationsContext = operations.core();
    }

    /**
     * Creates a schedule, or changes the job or the plan of the schedule with this name. The time
     * of the next run stays unless the interval changes. A new schedule runs first after one
     * interval.
     */
    public <Q> Schedule put(
            String name, OperationType<Q> type, Q request, Schedule.Plan plan, Origin origin) {
        return operationsContext.store().transact(tx -> put(tx, name, type, request, plan, origin));
    }

    /** The same, in the caller's transaction. */
    public <Q> Schedule put(
            Transaction transaction,
            String name,
            OperationType<Q> type,
            Q request,
            Schedule.Plan plan,
            Origin origin) {
        Limits.name("schedule's name", name, Limits.NAME_CHARS_MAX);
        String json =
                Limits.sized(
                        type.kind() + " request", Json.write(request), Limits.REQUEST_CHARS_MAX);
        var keyless = Origin.of(origin.actor(), origin.tenant());
        var job = new Schedule.Job(type.kind(), type.version(), json, keyless);
        Instant now = operationsContext.records().now();
        Instant first = plan.next(now, now);
        var start = new Schedule.ScheduleState(first, false, 0, Optional.empty());
        Schedule.ScheduleState scheduleState =
                ScheduleRows.find(transaction, name)
                        .map(before -> continued(before, plan, first))
                        .orElse(start);
        return ScheduleRows.save(transaction, new Schedule(name, job, plan, scheduleState));
    }

    private static Schedule.ScheduleState continued(
            Schedule before, Schedule.Plan plan, Instant first) {
        return before.plan().every().equals(plan.every())
                        && before.plan().cron().equals(plan.cron())
                ? before.course()
                : before.course().at(first);
    }

    public Optional<Schedule> find(String name) {
        try (Store.Snapshot snapshot = operationsContext.store().snapshot()) {
            return ScheduleRows.find(snapshot, name);
        }
    }

    /** All schedules, ordered by name. */
    public Page<Schedule> list(Page.Request page) {
        try (Store.Snapshot snapshot = operationsContext.store().snapshot()) {
            KeyRange range = Keys.schedules();
            KeyRange rest =
                    page.after().map(name -> range.after(Keys.schedule(name))).orElse(range);
            List<Reader.Entry> entries = snapshot.scan(rest, page.limit(), Direction.ASCENDING);
            List<Schedule> schedules = entries.stream().map(ScheduleRows::decode).toList();
            Optional<String> next =
                    entries.size() < page.limit()
                            ? Optional.empty()
                            : Optional.of(schedules.getLast().name());
            return new Page<>(schedules, next);
        }
    }

    /** The schedules whose names begin with the group and a slash, ordered by name. */
    public List<Schedule> group(Reader reader, String group) {
        var range =
                new KeyRange(Keys.schedule(group + '/'), Keys.schedule(group + (char) ('/' + 1)));
        return reader.scan(range, Page.Request.LIMIT_MAX, Direction.ASCENDING).stream()
                .map(ScheduleRows::decode)
                .toList();
    }

    /** The schedules of a group, for {@link #importGroup} in another store. */
    public Tuple exportGroup(Reader reader, String group) {
        return Tuple.ofAll(group(reader, group).stream().map(Json::bytes).toList());
    }

    public void importGroup(Transaction tx, Tuple exported) {
        for (int i = 0; i < exported.size(); i++) {
            ScheduleRows.save(tx, Json.read("schedule", exported.bytes(i), Schedule.class));
        }
    }

    /**
     * Moves the schedules of a group to another one, with their state.
     *
     * @param request rewrites the JSON of each request
     */
    public void moveGroup(Transaction tx, String from, String to, UnaryOperator<String> request) {
        for (Schedule each : group(tx, from)) {
            Schedule.Job job = each.job();
            ScheduleRows.delete(tx, each);
            ScheduleRows.save(
                    tx,
                    new Schedule(
                            to + each.name().substring(from.length()),
                            new Schedule.Job(
                                    job.kind(),
                                    job.version(),
                                    request.apply(job.request()),
                                    job.origin()),
                            each.plan(),
                            each.course()));
        }
    }

    public void pauseGroup(Transaction tx, String group) {
        group(tx, group)
                .forEach(each -> ScheduleRows.save(tx, each.with(each.course().paused(true))));
    }

    public void removeGroup(Transaction tx, String group) {
        group(tx, group).forEach(each -> ScheduleRows.delete(tx, each));
    }

    /** Suspends the runs until {@link #resume}. Fails with NOT_FOUND. */
    public Schedule pause(String name) {
        return change(name, schedule -> schedule.with(schedule.course().paused(true)));
    }

    /** The next run is after one interval, and the count of failures is reset. */
    public Schedule resume(String name) {
        return change(
                name,
                schedule -> {
                    Instant now = operationsContext.records().now();
                    Instant next = schedule.plan().next(now, now);
                    return schedule.with(schedule.course().paused(false).at(next));
                });
    }

    private Schedule change(String name, UnaryOperator<Schedule> change) {
        return operationsContext
                .store()
                .transact(
                        tx -> ScheduleRows.save(tx, change.apply(ScheduleRows.require(tx, name))));
    }

    /** Removes the schedule. Its operations continue. Fails with NOT_FOUND. */
    public void remove(String name) {
        operationsContext
                .store()
                .transact(tx -> {
                    ScheduleRows.delete(tx, ScheduleRows.require(tx, name));
                    return name;
                });
    }

    /** Removes the schedule in the caller's transaction, if it exists. */
    public void remove(Transaction tx, String name) {
        ScheduleRows.find(tx, name).ifPresent(each -> ScheduleRows.delete(tx, each));
    }
}
