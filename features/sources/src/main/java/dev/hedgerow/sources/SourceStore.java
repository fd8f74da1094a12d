package dev.hedgerow.sources;

import static dev.hedgerow.sources.SourcePlanner.require;

import dev.hedgerow.connectors.ChangeLog;
import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.core.route.JsonRecords;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The rows of sources, by the id of their graph, and of feeds, by the name of their slot. Rows that
 * change at different rates are separate. {@code ("member", slot, graph)} lists the sources of a
 * feed.
 */
public final class SourceStore {
    private static final Subspace SPACE = new Subspace(29, "sources");

    public static final JsonRecords<Settings> SETTINGS =
            new JsonRecords<>(SPACE, "settings", Settings.class);
    public static final JsonRecords<Definition> DEFINITION =
            new JsonRecords<>(SPACE, "definition", Definition.class);
    public static final JsonRecords<Demand> DEMAND =
            new JsonRecords<>(SPACE, "demand", Demand.class);
    public static final JsonRecords<Checkpoint> CHECKPOINT =
            new JsonRecords<>(SPACE, "checkpoint", Checkpoint.class);
    public static final JsonRecords<Pause> PAUSE = new JsonRecords<>(SPACE, "pause", Pause.class);
    public static final JsonRecords<Fault> FAULT = new JsonRecords<>(SPACE, "fault", Fault.class);
    public static final JsonRecords<Places> SKIPPED =
            new JsonRecords<>(SPACE, "skipped", Places.class);
    public static final JsonRecords<Periods> HISTORY =
            new JsonRecords<>(SPACE, "history", Periods.class);
    static final JsonRecords<Backoff> REBUILDS =
            new JsonRecords<>(SPACE, "rebuilds", Backoff.class);
    static final JsonRecords<Backoff> PROMOTIONS =
            new JsonRecords<>(SPACE, "promotions", Backoff.class);
    static final JsonRecords<Green> GREEN = new JsonRecords<>(SPACE, "green", Green.class);
    static final JsonRecords<Feed> FEED = new JsonRecords<>(SPACE, "feed", Feed.class);
    public static final JsonRecords<Heartbeat> HEARTBEAT =
            new JsonRecords<>(SPACE, "heartbeat", Heartbeat.class);

    static final List<JsonRecords<?>> OF_SOURCE =
            List.of(
                    SETTINGS,
                    DEFINITION,
                    DEMAND,
                    CHECKPOINT,
                    PAUSE,
                    FAULT,
                    SKIPPED,
                    HISTORY,
                    REBUILDS,
                    PROMOTIONS,
                    GREEN);
    private static final int FEEDS_MAX = 64;
    private static final int SKIPPED_MAX = 1_000;

    /**
     * @param rows that break a rule, by table and key
     */
    record Fault(Instant time, Failure code, String message, List<Violation> rows) {}

    /**
     * A time in which main was behind its source.
     *
     * @param to empty while it lasts
     * @param isOverdue whether it has outlasted the limit
     */
    record Period(Instant from, Optional<Instant> to, String reason, boolean isOverdue) {}

    private SourceStore() {}

    /** A row that every source has. */
    static <T> T require(JsonRecords<T> rows, Reader reader, String id) {
        return rows.find(reader, id)
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.NOT_FOUND,
                                "The graph is not a clone and has no source; 'hedgerow clone' copies a remote graph, and 'hedgerow source add' connects a database"));
    }

    /**
     * @param password sealed
     * @param slot of its feed, if it is followed
     */
    public record Settings(
            String address,
            String password,
            Optional<String> slot,
            Optional<Database.Tenant> tenant,
            Duration quiet,
            Duration limit,
            boolean allowProtected) {}

    /**
     * @param schema what the source has declared on main
     * @param mayMigrate whether the next rebuild may drop and convert, and take over types of the
     *     graph
     */
    public record Definition(
            List<TableMap> tables,
            String schema,
            Map<String, ChangeLog.Layout> layouts,
            List<String> notes,
            boolean mayMigrate) {
        public Definition migrating() {
            return new Definition(tables, schema, layouts, notes, true);
        }
    }

    /**
     * Counts the reasons for a new snapshot.
     *
     * @param since the first one that no snapshot has met
     * @param due when the quiet time ends
     */
    public record Demand(long count, Instant since, Instant due, String reason) {}

    /**
     * What main contains.
     *
     * @param demand the count with which its snapshot began; 0 before the first
     * @param position in the log; 0 if no log continues it
     * @param changed a timestamp just before the source's last commit
     */
    public record Checkpoint(long demand, long position, CommitTimestamp changed) {}

    /**
     * @param isFailure whether the {@link Fault} is the reason, and not a user
     */
    public record Pause(Instant since, boolean isFailure) {}

    /** Rows as {@link TableRows} names them. */
    public record Places(Set<String> places) {}

    /** The latest times in which readers were behind, oldest first. */
    public record Periods(List<Period> periods) {}

    /** Exists from the start of an attempt until one succeeds. */
    record Backoff(int attempts, Instant until) {
        static Backoff after(int attempts, Instant now) {
            return new Backoff(attempts, now.plusSeconds(1L << Math.min(attempts, 10)));
        }
    }

    /** The branch of the latest rebuild. Only the worker that created it can publish. */
    record Green(String branch) {}

    record Feed(String tenant, String address, String password) {}

    /**
     * What a follower has seen last.
     *
     * @param behindSince when the database had a commit that is still missing, if that is long ago
     * @param problem why the log cannot be read
     * @param delayed graphs that take no commits now, with the code of the failure
     */
    public record Heartbeat(
            Instant time,
            long retainedBytes,
            Optional<Instant> behindSince,
            Optional<String> problem,
            Map<String, String> delayed) {}

    public static boolean isStale(Reader reader, String graph) {
        return require(DEMAND, reader, graph).count() > require(CHECKPOINT, reader, graph).demand();
    }

    /** Whether the log, and not a snapshot, brings the next change. */
    static boolean follows(Reader reader, String graph) {
        return PAUSE.find(reader, graph).isEmpty() && !isStale(reader, graph);
    }

    public static Demand raiseDemand(
            Transaction tx, String graph, String reason, Instant now, Duration quiet) {
        Demand before = require(DEMAND, tx, graph);
        return DEMAND.put(
                tx,
                graph,
                new Demand(
                        before.count() + 1,
                        isStale(tx, graph) ? before.since() : now,
                        now.plus(quiet),
                        reason));
    }

    /** The stored position means nothing in the log that the database has now. */
    static void loseLog(Transaction tx, String graph, String reason, Instant now) {
        CHECKPOINT
                .find(tx, graph)
                .filter(each -> each.position() > 0)
                .ifPresent(before -> {
                    CHECKPOINT.put(tx, graph, new Checkpoint(before.demand(), 0, before.changed()));
                    if (!isStale(tx, graph)) {
                        raiseDemand(tx, graph, reason, now, Duration.ZERO);
                    }
                });
    }

    /** Ends a pause and the back-off. */
    public static void resume(Transaction tx, String graph) {
        List.of(PAUSE, REBUILDS, PROMOTIONS).forEach(each -> each.delete(tx, graph));
    }

    public static Set<String> skipped(Reader reader, String graph) {
        return SKIPPED.find(reader, graph).map(Places::places).orElse(Set.of());
    }

    static Key member(String slot, String graph) {
        return SPACE.key("member", slot, graph);
    }

    private static KeyRange members(String slot) {
        return KeyRange.below(SPACE, Tuple.of("member", slot));
    }

    static List<String> members(Reader reader, String slot) {
        var graphs = new ArrayList<String>();
        reader.stream(members(slot)).forEach(entry -> graphs.add(entry.key().tuple().string(2)));
        return graphs;
    }

    /**
     * Finds or creates the feed of an address, and returns its slot. A feed without members is
     * being dropped, and never gets another.
     */
    static String feed(
            Transaction tx,
            String tenant,
            String address,
            String password,
            Environment environment) {
        String slot =
                slot(tx, tenant, address)
                        .orElseGet(() ->
                                "hedgerow_" + new Ids(environment).body().toLowerCase(Locale.ROOT));
        FEED.put(tx, slot, new Feed(tenant, address, password));
        return slot;
    }

    private static Optional<String> slot(Reader reader, String tenant, String address) {
        return FEED.all(reader).entrySet().stream()
                .filter(each ->
                        each.getValue().tenant().equals(tenant)
                                && each.getValue().address().equals(address))
                .map(Map.Entry::getKey)
                .filter(each ->
                        !reader.scan(members(each), 1, Reader.Direction.ASCENDING).isEmpty())
                .findFirst();
    }

    /** Fails if the address would need one feed too many. */
    static void requireRoom(Reader reader, String tenant, String address) {
        if (slot(reader, tenant, address).isEmpty() && FEED.all(reader).size() >= FEEDS_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    ("Cannot follow more than %d source addresses: use one that is already followed, or"
                                    + " the mode 'refresh'")
                            .formatted(FEEDS_MAX));
        }
    }

    /** Creates or replaces a source. */
    static void put(
            Transaction tx, String graph, Settings settings, Definition definition, Instant now) {
        Optional<Settings> before = SETTINGS.find(tx, graph);
        before.flatMap(Settings::slot).ifPresent(slot -> tx.delete(member(slot, graph)));
        settings.slot().ifPresent(slot -> tx.put(member(slot, graph), Tuple.of()));
        SETTINGS.put(tx, graph, settings);
        DEFINITION.put(tx, graph, definition);
        CHECKPOINT.put(
                tx,
                graph,
                new Checkpoint(
                        0,
                        0,
                        CHECKPOINT
                                .find(tx, graph)
                                .map(Checkpoint::changed)
                                .orElse(CommitTimestamp.ZERO)));
        // a timestamp, so that no checkpoint of an earlier source can equal one of this source
        DEMAND.put(
                tx,
                graph,
                new Demand(
                        tx.stamp().value(),
                        now,
                        now,
                        before.isEmpty() ? "the source is new" : "the source was replaced"));
        SKIPPED.delete(tx, graph);
        resume(tx, graph);
    }

    /**
     * Removes the source of a graph, if it has one. The rows stay, for all writers. Returns the
     * branch of its last rebuild.
     */
    public static Optional<String> remove(Transaction tx, GraphId graph) {
        Optional<String> branch = GREEN.find(tx, graph.value()).map(Green::branch);
        if (SETTINGS.find(tx, graph.value()).isPresent()) {
            deleteRows(tx, graph.value());
            Graphs.reserve(tx, graph, Map.of());
        }
        return branch;
    }

    /** Removes a source from this cell. Its types stay reserved. */
    public static void deleteRows(Transaction tx, String graph) {
        SETTINGS.find(tx, graph)
                .ifPresent(settings -> {
                    settings.slot().ifPresent(slot -> tx.delete(member(slot, graph)));
                    OF_SOURCE.forEach(each -> each.delete(tx, graph));
                });
    }

    /**
     * Erases all versions of the last failure, or of all rows for a whole graph. Returns their
     * keys, for a purge.
     */
    public static List<KeyRange> erase(
            Store store, GraphId graph, boolean isWhole, CommitTimestamp upTo) {
        List<Key> keys =
                (isWhole ? OF_SOURCE : List.<JsonRecords<?>>of(FAULT))
                        .stream().map(each -> each.key(graph.value())).toList();
        for (Key key : keys) {
            if (store.versions().scan(KeyRange.single(key), upTo).iterator().hasNext()) {
                store.transact(tx -> {
                    tx.erase(key, upTo);
                    return key;
                });
            }
        }
        return List.of(KeyRange.all(SPACE));
    }

    /** Leaves out the rows that the last failure names. */
    public static void skip(Transaction tx, String id, boolean isPossible) {
        List<TableMap> tables = require(DEFINITION, tx, id).tables();
        List<String> named =
                FAULT.find(tx, id).map(Fault::rows).orElse(List.of()).stream()
                        .map(each -> each.place().replaceFirst(" (from|to)$", ""))
                        .filter(place ->
                                tables.stream()
                                        .anyMatch(each -> place.startsWith(each.table() + "[")))
                        .toList();
        if (!isPossible || named.isEmpty()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "There is nothing to skip: this source was not paused by an invalid table row");
        }
        var places = new TreeSet<>(skipped(tx, id));
        places.addAll(named);
        if (places.size() > SKIPPED_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "A source cannot skip more than %,d rows: correct the rows, the constraint or the mapping"
                            .formatted(SKIPPED_MAX));
        }
        SKIPPED.put(tx, id, new Places(places));
    }

    /** Removes the places that name an erased node from all versions of the skipped rows. */
    public static void redact(
            Store store, GraphId graph, Predicate<String> isErased, CommitTimestamp upTo) {
        for (Store.Version version :
                store.versions().scan(KeyRange.single(SKIPPED.key(graph.value())), upTo)) {
            var places =
                    new TreeSet<>(
                            version.value()
                                    .map(SKIPPED::decode)
                                    .map(Places::places)
                                    .orElse(Set.of()));
            if (places.removeIf(isErased)) {
                store.transact(tx -> {
                    tx.rewrite(
                            version.with(
                                    version.value()
                                            .map(row -> SKIPPED.rewrite(row, new Places(places)))));
                    return version;
                });
            }
        }
    }
}
