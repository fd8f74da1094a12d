package dev.hedgerow.operations.record;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.operations.Event;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.ProgressReport;
import dev.hedgerow.operations.RecordedStep;
import dev.hedgerow.operations.Selection;
import dev.hedgerow.operations.Status;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Reader.Entry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Indexed, paginated queries of operations. Each query reads one snapshot. */
public final class OperationQueries {
    /**
     * The maximum number of operations that are read for one page. A selective query needs several
     * pages.
     */
    private static final int READ_MAX = 20_000;

    private static final int BATCH = 100;

    private OperationQueries() {}

    public static Page<Operation> all(Reader reader, Page.Request page) {
        KeyRange range = Keys.records();
        KeyRange rest = page.after().map(text -> range.before(Keys.record(id(text)))).orElse(range);
        return page(
                reader.scan(rest, page.limit(), Direction.DESCENDING),
                page,
                entry -> OperationCodec.decode(Keys.lastId(entry.key()), entry.value()),
                key -> Keys.lastId(key).value());
    }

    public static Page<Operation> ofAllTenants(
            Reader reader, Selection selection, Page.Request page) {
        if (selection != Selection.IN_FLIGHT) {
            return selected(
                    reader,
                    page.after()
                            .map(text -> Keys.records().before(Keys.record(id(text))))
                            .orElse(Keys.records()),
                    selection::includes,
                    page.limit(),
                    last -> Keys.lastId(last).value());
        }
        // The index is ordered by tenant, so this keeps the top entries by id.
        Optional<String> after = page.after().map(text -> id(text).value());
        var newest = new TreeMap<String, Entry>(Comparator.reverseOrder());
        for (Entry entry : reader.stream(Keys.tenantOpen())) {
            String id = Keys.lastId(entry.key()).value();
            if (after.isEmpty() || id.compareTo(after.get()) < 0) {
                newest.put(id, entry);
            }
            if (newest.size() > page.limit()) {
                newest.pollLastEntry();
            }
        }
        return page(
                List.copyOf(newest.values()),
                page,
                entry -> requireOperation(reader, entry),
                key -> Keys.lastId(key).value());
    }

    public static Page<Operation> ofTenant(
            Reader reader,
            String tenant,
            Selection selection,
            Predicate<Operation> requested,
            Page.Request page) {
        KeyRange range;
        Function<OperationId, Key> key;
        if (selection == Selection.IN_FLIGHT) {
            range = Keys.tenantOpen(tenant);
            key = id -> Keys.tenantOpen(tenant, id);
        } else {
            range = Keys.tenant(tenant);
            key = id -> Keys.tenant(tenant, id);
        }
        return selected(
                reader,
                page.after().map(text -> range.before(key.apply(id(text)))).orElse(range),
                operation -> selection.includes(operation) && requested.test(operation),
                page.limit(),
                last -> Keys.lastId(last).value());
    }

    /**
     * The newest matching operations of an index. They are filtered before they are counted, so a
     * page is full unless there are no more, or more than {@link #READ_MAX} were read.
     */
    private static Page<Operation> selected(
            Reader reader,
            KeyRange range,
            Predicate<Operation> requested,
            int limit,
            Function<Key, String> cursor) {
        List<Operation> found = new ArrayList<>();
        KeyRange rest = range;
        int batch = limit;
        for (int read = 0; read < READ_MAX; read += batch) {
            batch = read == 0 ? limit : Math.max(limit, BATCH);
            List<Entry> entries = reader.scan(rest, batch, Direction.DESCENDING);
            for (Entry entry : entries) {
                Operation operation = requireOperation(reader, entry);
                if (requested.test(operation)) {
                    found.add(operation);
                }
                if (found.size() == limit) {
                    return new Page<>(found, Optional.of(cursor.apply(entry.key())));
                }
            }
            if (entries.size() < batch) {
                return new Page<>(found, Optional.empty());
            }
            rest = range.before(entries.getLast().key());
        }
        return new Page<>(found, Optional.of(cursor.apply(rest.to())));
    }

    public static List<Operation> oldest(Reader reader, Optional<OperationId> after, int limit) {
        KeyRange range = Keys.records();
        KeyRange rest = after.map(id -> range.after(Keys.record(id))).orElse(range);
        return reader.scan(rest, limit, Direction.ASCENDING).stream()
                .map(entry -> OperationCodec.decode(Keys.lastId(entry.key()), entry.value()))
                .toList();
    }

    public static boolean inFlight(Reader reader, Target target) {
        return !reader.scan(Keys.open(target), 1, Direction.ASCENDING).isEmpty();
    }

    public static Page<Operation> pending(Reader reader, Target target, Page.Request page) {
        long from = page.after().map(OperationQueries::number).orElse(0L) + 1;
        List<Entry> entries = new ArrayList<>();
        for (Target.Mode mode : Target.Mode.values()) {
            KeyRange range = Keys.open(target, mode).startingAt(Keys.openFrom(target, mode, from));
            entries.addAll(reader.scan(range, page.limit(), Direction.ASCENDING));
        }
        entries.sort(Comparator.comparingLong(entry -> TargetQueues.placeOf(entry.key())));
        List<Entry> first = entries.subList(0, Math.min(entries.size(), page.limit()));
        return page(first, page, entry -> requireOperation(reader, entry), OperationQueries::place);
    }

    public static Page<Operation> history(
            Reader reader,
            Target target,
            Selection selection,
            Predicate<Operation> requested,
            Page.Request page) {
        KeyRange range = Keys.line(target);
        KeyRange rest =
                page.after()
                        .map(text -> range.before(Keys.lineFrom(target, number(text))))
                        .orElse(range);
        return selected(
                reader,
                rest,
                requested.and(selection::includes),
                page.limit(),
                OperationQueries::place);
    }

    public static Page<Operation> children(Reader reader, OperationId parent, Page.Request page) {
        KeyRange range = Keys.children(parent);
        KeyRange rest =
                page.after().map(text -> range.after(Keys.child(parent, id(text)))).orElse(range);
        List<Entry> entries = reader.scan(rest, page.limit(), Direction.ASCENDING);
        return page(
                entries,
                page,
                entry -> requireOperation(reader, entry),
                key -> Keys.lastId(key).value());
    }

    public static List<Operation> ancestors(Reader reader, OperationId id, int limit) {
        List<Operation> ancestors = new ArrayList<>();
        Optional<OperationId> parent = Records.require(reader, id).origin().parent();
        while (parent.isPresent() && ancestors.size() < limit) {
            Optional<Operation> operation = Records.find(reader, parent.get());
            operation.ifPresent(ancestors::add);
            parent = operation.flatMap(found -> found.origin().parent());
        }
        return ancestors;
    }

    public static List<Operation> blockedBy(Reader reader, OperationId id, int limit) {
        Operation operation = Records.require(reader, id);
        if (!(operation.status() instanceof Status.Waiting)) {
            return List.of();
        }
        return Stream.concat(
                        Dependencies.pending(reader, operation).stream(),
                        TargetQueues.blockers(reader, operation, limit).stream())
                .distinct()
                .limit(limit)
                .map(blocker -> Records.require(reader, blocker))
                .toList();
    }

    public static List<Event> events(Reader reader, OperationId id, long after, int limit) {
        KeyRange range = Keys.events(id).after(Keys.event(id, after));
        return reader.scan(range, limit, Direction.ASCENDING).stream()
                .map(entry -> Json.read("event", entry.value(), Event.class))
                .toList();
    }

    public static List<RecordedStep> steps(Reader reader, OperationId id) {
        return reader.scan(Keys.steps(id), Limits.STEPS_MAX, Direction.ASCENDING).stream()
                .map(entry -> Json.read("step", entry.value(), RecordedStep.class))
                .sorted(Comparator.comparingInt(RecordedStep::number))
                .toList();
    }

    public static Optional<ProgressReport> progress(Reader reader, OperationId id) {
        return reader.get(Keys.progress(id))
                .map(entry -> Json.read("progress", entry.value(), ProgressReport.class));
    }

    private static Operation requireOperation(Reader reader, Entry entry) {
        return Records.require(reader, Keys.lastId(entry.key()));
    }

    private static <T> Page<T> page(
            List<Entry> entries,
            Page.Request page,
            Function<Entry, T> item,
            Function<Key, String> cursor) {
        Optional<String> next =
                entries.size() < page.limit()
                        ? Optional.empty()
                        : Optional.of(cursor.apply(entries.getLast().key()));
        return new Page<>(entries.stream().map(item).toList(), next);
    }

    private static String place(Key key) {
        return Long.toString(TargetQueues.placeOf(key));
    }

    private static OperationId id(String cursor) {
        return new OperationId(cursor);
    }

    private static long number(String cursor) {
        try {
            return Long.parseLong(cursor);
        } catch (NumberFormatException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INVALID_REQUEST,
                    "Invalid page position '%s': pass the 'next' value of the previous page"
                            .formatted(cursor));
        }
    }
}
