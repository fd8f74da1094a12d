package dev.hedgerow.sources;

import static dev.hedgerow.sources.SourcePlanner.require;

import dev.hedgerow.connectors.ChangeLog;
import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.core.route.JsonRecords;
import dev.hedgerow.graph.Counts;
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
import java.util.stream.Collectors;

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
    static final JsonRecords<Pin> PIN = new JsonRecords<>(SPACE, "pin", Pin.class);
    static final JsonRecords<Doubt> DOUBT = new JsonRecords<>(SPACE, "doubt", Doubt.class);
    static final JsonRecords<Verification> VERIFICATION =
            new JsonRecords<>(SPACE, "verification", Verification.class);
    static final JsonRecords<Verified> VERIFIED =
            new JsonRecords<>(SPACE, "verified", Verified.class);
    static final JsonRecords<Deployed> DEPLOYED =
            new JsonRecords<>(SPACE, "deployed", Deployed.class);
    static final JsonRecords<StaleQueries> QUERIES =
            new JsonRecords<>(SPACE, "queries", StaleQueries.class);
    static final JsonRecords<Wish> WISHES = new JsonRecords<>(SPACE, "wish", Wish.class);
    static final JsonRecords<Lost> LOST = new JsonRecords<>(SPACE, "lost", Lost.class);
    static final JsonRecords<Feed> FEED = new JsonRecords<>(SPACE, "feed", Feed.class);
    public static final JsonRecords<Heartbeat> HEARTBEAT =
            new JsonRecords<>(SPACE, "heartbeat", Heartbeat.class);

    /** The records of one source, in the order in which a move to another cell copies them. */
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
                    GREEN,
                    PIN,
                    DOUBT,
                    VERIFICATION,
                    VERIFIED,
                    DEPLOYED,
                    QUERIES);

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
        return rows.find(reader, id).orElseThrow(SourceStore::missing);
    }

    static HedgerowException missing() {
        return HedgerowException.of(
                Failure.NOT_FOUND,
                "The graph is not a clone and has no source; 'hedgerow clone' copies a remote graph, and 'hedgerow source add' connects a database");
    }

    /**
     * @param password sealed; a followed source uses that of its feed
     * @param slot of its feed, if it is followed
     */
    public record Settings(
            String address,
            String password,
            Optional<String> slot,
            Optional<Database.Tenant> tenant,
            Duration quiet,
            Duration limit,
            boolean allowProtected) {
        Settings withPassword(String other) {
            return new Settings(address, other, slot, tenant, quiet, limit, allowProtected);
        }

        Settings withDelays(Duration otherQuiet, Duration otherLimit) {
            return new Settings(
                    address, password, slot, tenant, otherQuiet, otherLimit, allowProtected);
        }

        /** Whether the other is the same source, perhaps with a new password. */
        boolean isSame(Settings other) {
            return equals(other.withPassword(password));
        }

        /** A position of its log as the database writes it. */
        String position(long position) {
            return address.startsWith(TableConnector.SCHEME)
                    ? new CommitTimestamp(position).toString()
                    : "%X/%X".formatted(position >>> 32, position & 0xFFFFFFFFL);
        }

        SourcePlanner.Mode mode() {
            return slot.isPresent() ? SourcePlanner.Mode.FOLLOW : SourcePlanner.Mode.REFRESH;
        }
    }

    /**
     * @param schema what the source has declared on main
     * @param mayMigrate whether the next rebuild may drop and convert, and take over types of the
     *     graph
     * @param growing the tables whose new columns become properties
     */
    public record Definition(
            List<TableMap> tables,
            String schema,
            Map<String, ChangeLog.Layout> layouts,
            List<String> notes,
            boolean mayMigrate,
            Optional<Set<String>> growing) {
        public Definition migrating() {
            return new Definition(tables, schema, layouts, notes, true, growing);
        }

        /**
         * {@link #growing}, or a guess if the record lacks it: a column that is left out or renamed
         * shows that a user has listed the columns.
         */
        Set<String> growingTables() {
            boolean isListed =
                    tables.stream()
                            .flatMap(each -> each.columns().stream())
                            .anyMatch(each -> !each.property().equals(Optional.of(each.name())));
            return growing.orElseGet(() ->
                    tables.stream()
                            .filter(_ -> !isListed)
                            .map(TableMap::table)
                            .collect(Collectors.toCollection(TreeSet::new)));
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
     * @param witness of a followed source; it outlasts the position. The first releases stored
     *     none, so their graphs are rebuilt once
     */
    public record Checkpoint(
            long demand,
            long position,
            CommitTimestamp changed,
            Optional<Witness> witness,
            Optional<Backlog> backlog) {
        Checkpoint withBacklog(Optional<Backlog> other) {
            return new Checkpoint(demand, position, changed, witness, other);
        }
    }

    /**
     * The last transaction before a checkpoint, for {@link Continuity}.
     *
     * @param server on which the graph's history was last proven
     * @param time of its commit; 0 if all that is known is that no transaction follows {@code
     *     commit}
     * @param floor how far the log had been released before the graph's snapshot
     */
    public record Witness(ChangeLog.Identity server, long commit, long time, long floor) {
        static Witness ofSnapshot(ChangeLog.Identity server, long position, long floor) {
            return new Witness(server, position - 1, 0, floor);
        }

        /** A witness that matches no server, but still names the database. */
        Witness disproved() {
            return new Witness(
                    new ChangeLog.Identity(server.database(), 0, 0), commit, time, floor);
        }
    }

    /**
     * After a snapshot or a pause, until the graph has reached the head of the log.
     *
     * @param losses how often the database has discarded the log meanwhile
     */
    public record Backlog(Instant since, int losses) {}

    /**
     * The log that a running rebuild needs.
     *
     * @param position of its snapshot; 0 until that is known
     */
    record Pin(long position) {}

    /**
     * A rebuild that a user must confirm.
     *
     * @param isAnother whether the database differs from that of the graph
     * @param annotations how many it deletes
     */
    record Doubt(String database, boolean isAnother, long annotations, boolean isConfirmed) {
        boolean covers(Doubt now) {
            return isConfirmed && database.equals(now.database) && annotations >= now.annotations;
        }
    }

    /** Asks the snapshot that meets this demand to report its differences. */
    record Verification(long demand) {}

    record Verified(Instant time, Counts differences) {}

    /** The {@link SourceFile} that has defined the source. */
    record Deployed(String digest) {}

    /**
     * The last source of a graph that has none.
     *
     * @param event what happened to the graph; empty if a user has removed the source. It is then
     *     kept only so that the next one does not receive more by mistake
     * @param source without its password
     */
    record Lost(Instant since, Optional<String> event, Latest source, Optional<Witness> witness) {}

    /** The source that a graph has, or has lost. */
    record Latest(Settings settings, Definition definition) {
        Selection selection() {
            return Selection.of(settings, definition);
        }
    }

    /**
     * @param isFailure whether the {@link Fault} is the reason, and not a user
     * @param awaited if tables cannot be followed: the catalog fingerprint of each, empty for a
     *     missing one. The source resumes when one changes
     */
    public record Pause(Instant since, boolean isFailure, Optional<Map<String, String>> awaited) {}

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

    /**
     * A request for a checkpoint at the earliest position that a reader waits for. Readers of later
     * positions ask again afterwards.
     */
    record Wish(long position) {}

    /** The branch of the latest rebuild. Only the worker that created it can publish. */
    record Green(String branch) {}

    /**
     * @param warnings about the settings of the database
     */
    record Feed(String tenant, String address, String password, Optional<List<String>> warnings) {}

    /**
     * What a follower has seen last.
     *
     * @param behindSince when the database had a commit that is still missing, if that is long ago
     * @param problem why the log cannot be read
     * @param delayed graphs that take no commits now, with the code of the failure
     * @param released no follower has ever released the log beyond this position
     */
    public record Heartbeat(
            Instant time,
            long retainedBytes,
            Optional<Instant> behindSince,
            Optional<String> problem,
            Map<String, String> delayed,
            Optional<Long> released) {}

    static long released(Reader reader, String slot) {
        return HEARTBEAT.find(reader, slot).flatMap(Heartbeat::released).orElse(0L);
    }

    static Optional<Latest> latest(Reader reader, String graph) {
        return SETTINGS.find(reader, graph)
                .map(each -> new Latest(each, require(DEFINITION, reader, graph)))
                .or(() -> LOST.find(reader, graph).map(Lost::source));
    }

    /** Empty also if a user has removed the source. */
    static Optional<Lost> lost(Reader reader, String graph) {
        return LOST.find(reader, graph).filter(each -> each.event().isPresent());
    }

    /**
     * Records the source of a graph as the last one of that graph or of its restored successor,
     * whose rows can be of any earlier history.
     *
     * @param event as in {@link Lost}
     */
    static void recordLostSource(
            Transaction tx, String owner, String graph, Optional<String> event, Instant now) {
        Optional<Lost> earlier = LOST.find(tx, owner);
        Optional<Witness> witness =
                CHECKPOINT
                        .find(tx, owner)
                        .flatMap(Checkpoint::witness)
                        .or(() -> earlier.flatMap(Lost::witness))
                        .map(each -> owner.equals(graph) ? each : each.disproved());
        boolean isRemoved =
                event.isEmpty() || earlier.filter(each -> each.event().isEmpty()).isPresent();
        latest(tx, owner)
                .filter(each -> !isRemoved || each.selection().isRestricted())
                .ifPresentOrElse(
                        each ->
                                LOST.put(
                                        tx,
                                        graph,
                                        new Lost(
                                                earlier.map(Lost::since).orElse(now),
                                                event.filter(_ -> !isRemoved),
                                                new Latest(
                                                        each.settings().withPassword(""),
                                                        each.definition()),
                                                witness.filter(_ -> !isRemoved))),
                        () -> earlier.ifPresent(_ -> LOST.delete(tx, graph)));
    }

    /** A timestamp just before the source's last commit. */
    static CommitTimestamp changed(Reader reader, String graph) {
        CommitTimestamp followed = require(CHECKPOINT, reader, graph).changed();
        CommitTimestamp refreshed = StaleQueries.of(reader, graph).changed();
        return refreshed.isAfter(followed) ? refreshed : followed;
    }

    public static boolean isStale(Reader reader, String graph) {
        return require(DEMAND, reader, graph).count() > require(CHECKPOINT, reader, graph).demand();
    }

    /**
     * The position up to which the log, and not a snapshot, brings the graph's changes; 0 if it
     * brings none. A verification compares its snapshot with the graph at the same position.
     */
    static long followsUntil(Reader reader, String graph, Checkpoint checkpoint) {
        if (checkpoint.position() == 0 || PAUSE.find(reader, graph).isPresent()) {
            return 0;
        }
        if (require(DEMAND, reader, graph).count() <= checkpoint.demand()) {
            return Long.MAX_VALUE;
        }
        return VERIFICATION
                .find(reader, graph)
                .flatMap(_ -> PIN.find(reader, graph))
                .map(Pin::position)
                .filter(each -> each > checkpoint.position())
                .orElse(0L);
    }

    /**
     * @throws HedgerowException WRONG_STATE for a paused source
     */
    static void verify(Transaction tx, String graph, Instant now) {
        if (PAUSE.find(tx, graph).isPresent()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Cannot verify a paused source: resume it with 'hedgerow source resume'");
        }
        VERIFICATION.put(
                tx,
                graph,
                new Verification(
                        raiseDemand(tx, graph, "it is being verified", now, Duration.ZERO)
                                .count()));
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
                    CHECKPOINT.put(
                            tx,
                            graph,
                            new Checkpoint(
                                    before.demand(),
                                    0,
                                    before.changed(),
                                    before.witness(),
                                    before.backlog()));
                    if (!isStale(tx, graph)) {
                        raiseDemand(tx, graph, reason, now, Duration.ZERO);
                    }
                });
    }

    /** Asks for a new snapshot, because the log does not provably continue the graph's history. */
    static void recordDivergence(Transaction tx, String graph, Instant now) {
        Checkpoint before = require(CHECKPOINT, tx, graph);
        CHECKPOINT.put(
                tx,
                graph,
                new Checkpoint(
                        before.demand(),
                        before.position(),
                        before.changed(),
                        before.witness().map(Witness::disproved),
                        before.backlog()));
        loseLog(
                tx,
                graph,
                "the database cannot prove that it has the graph's history, as after a restore or failover",
                now);
    }

    /** Pauses a source for its last {@link Fault}. */
    static void pause(Transaction tx, String graph, Instant now) {
        PAUSE.put(tx, graph, new Pause(now, true, Optional.empty()));
    }

    static Optional<Pause> pauseOfUser(Reader reader, String graph) {
        return PAUSE.find(reader, graph).filter(each -> !each.isFailure());
    }

    /** Ends a pause and the back-off. */
    public static void resume(Transaction tx, String graph) {
        PAUSE.find(tx, graph)
                .filter(_ -> require(SETTINGS, tx, graph).slot().isPresent())
                .ifPresent(pause -> {
                    Checkpoint before = require(CHECKPOINT, tx, graph);
                    Instant since = before.backlog().map(Backlog::since).orElse(pause.since());
                    CHECKPOINT.put(
                            tx, graph, before.withBacklog(Optional.of(new Backlog(since, 0))));
                });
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
        FEED.put(
                tx,
                slot,
                new Feed(tenant, address, password, FEED.find(tx, slot).flatMap(Feed::warnings)));
        return slot;
    }

    static void warn(Transaction tx, String slot, List<String> warnings) {
        FEED.find(tx, slot)
                .ifPresent(feed ->
                        FEED.put(
                                tx,
                                slot,
                                new Feed(
                                        feed.tenant(),
                                        feed.address(),
                                        feed.password(),
                                        Optional.of(warnings))));
    }

    static Optional<String> slot(Reader reader, String tenant, String address) {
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
        Optional<Latest> latest = latest(tx, graph);
        Optional<Settings> before = SETTINGS.find(tx, graph);
        before.flatMap(Settings::slot).ifPresent(slot -> tx.delete(member(slot, graph)));
        settings.slot().ifPresent(slot -> tx.put(member(slot, graph), Tuple.of()));
        SETTINGS.put(tx, graph, settings);
        DEFINITION.put(tx, graph, definition);
        Optional<Checkpoint> old = CHECKPOINT.find(tx, graph);
        // a new mapping or password does not confirm another database behind the same address
        boolean isSameAddress =
                latest.map(Latest::settings)
                        .filter(each ->
                                Passwords.connection(each.address())
                                        .equals(Passwords.connection(settings.address())))
                        .isPresent();
        CHECKPOINT.put(
                tx,
                graph,
                new Checkpoint(
                        0,
                        0,
                        old.map(Checkpoint::changed).orElse(CommitTimestamp.ZERO),
                        old.flatMap(Checkpoint::witness)
                                .or(() -> LOST.find(tx, graph).flatMap(Lost::witness))
                                .filter(_ -> isSameAddress),
                        Optional.empty()));
        // a timestamp, so that no checkpoint of an earlier source can equal one of this source
        DEMAND.put(
                tx,
                graph,
                new Demand(
                        tx.stamp().value(),
                        now,
                        now,
                        before.isEmpty() ? "the source is new" : "the source was replaced"));
        List.of(SKIPPED, DOUBT, VERIFICATION, LOST, DEPLOYED)
                .forEach(each -> each.delete(tx, graph));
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
                    WISHES.delete(tx, graph);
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
