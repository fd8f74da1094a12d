package dev.hedgerow.operations.record;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.Schedule;
import dev.hedgerow.operations.StoredJson;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.Map;
import java.util.Optional;

/** Reads and writes schedules with the key of their next run. */
public final class ScheduleRows {
    private ScheduleRows() {}

    public static Optional<Schedule> find(Reader reader, String name) {
        return reader.get(Keys.schedule(name)).map(ScheduleRows::decode);
    }

    public static Schedule require(Reader reader, String name) {
        return find(reader, name)
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.NOT_FOUND,
                                "Unknown schedule '%s'".formatted(name),
                                Map.of("schedule", name)));
    }

    public static Schedule decode(Entry entry) {
        return Json.read("schedule", entry.value(), Schedule.class);
    }

    public static Schedule save(Transaction transaction, Schedule schedule) {
        find(transaction, schedule.name())
                .flatMap(ScheduleRows::turn)
                .ifPresent(transaction::delete);
        StoredJson.update(
                transaction,
                Keys.schedule(schedule.name()),
                Json.bytes(schedule),
                stored -> Json.bytes(Json.read("schedule", stored, Schedule.class)));
        turn(schedule).ifPresent(key -> transaction.put(key, Tuple.of()));
        return schedule;
    }

    public static void delete(Transaction transaction, Schedule schedule) {
        turn(schedule).ifPresent(transaction::delete);
        transaction.delete(Keys.schedule(schedule.name()));
    }

    private static Optional<Key> turn(Schedule schedule) {
        Schedule.ScheduleState scheduleState = schedule.course();
        return scheduleState.paused()
                ? Optional.empty()
                : Optional.of(Keys.turn(scheduleState.next().toEpochMilli(), schedule.name()));
    }
}
