package dev.hedgerow.core.access;

import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.kernel.Actors;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Who did what, in this cell. Entries are blind writes under the timestamp of their commit, outside
 * the range of any graph: they cause no conflict, survive a purge, and do not move. They have no
 * row, key, parameter or query text, and name users only by id.
 */
public final class AuditLog {
    private static final System.Logger LOG = System.getLogger(AuditLog.class.getName());
    private static final Subspace SERVICE = new Subspace(20, "service");
    private static final KeyRange ALL = KeyRange.below(SERVICE, Tuple.of("audit"));
    private static final int COUNTED_MAX = 10_000;
    private static final int TEXT_MAX = 300;
    private static final int RESULT_MAX = 2_000;
    private static final int PAGE = 1_000;

    private final Store store;
    private final Map<Event, Long> counted = new ConcurrentHashMap<>();
    private final AtomicLong sequence = new AtomicLong();
    private final LongAdder refusals = new LongAdder();
    private final boolean countsReads;

    /** What became of an action. */
    public enum Outcome {
        DONE,
        /** The entry was written before the action, which can have failed. */
        REQUESTED,
        REFUSED
    }

    /**
     * Who acted. What is not known is empty.
     *
     * @param user an id
     * @param client the name of the token or agent
     * @param token its id, or that of the session
     */
    public record Subject(String tenant, String user, String client, String token, String address) {
        public static Subject of(Principal principal) {
            Principal.Credential credential = principal.credential();
            String client =
                    credential.user().isEmpty()
                            ? principal.actor()
                            : principal
                                    .actor()
                                    .substring(Principal.person(principal.actor()).length())
                                    .replaceFirst(Actors.VIA, "");
            return new Subject(
                    principal.tenant(),
                    credential.user().orElse(""),
                    client,
                    credential.id(),
                    credential.address());
        }

        /** The server itself, without a caller. */
        public static Subject ofServer(String tenant, String actor) {
            return new Subject(tenant, "", actor, "", "");
        }

        public static Subject unknown(String tenant, String address) {
            return new Subject(tenant, "", "", "", address);
        }
    }

    /**
     * An action. What does not apply is empty.
     *
     * @param graph its name at that time
     * @param object in the graph or the tenant, such as a branch, or the id of a token or user
     * @param result the id of a commit or operation, or a setting
     */
    public record Event(
            Subject subject,
            String action,
            String graph,
            String object,
            Outcome outcome,
            String result) {}

    /**
     * An entry.
     *
     * @param position orders the entries of a cell
     */
    public record Entry(String position, Instant time, Event event, long count) {}

    public AuditLog(Store store, boolean countsReads) {
        this.store = store;
        this.countsReads = countsReads;
    }

    /** Writes an entry in the transaction of its action. */
    public void record(
            Transaction tx,
            Principal principal,
            String action,
            String graph,
            String object,
            String result) {
        put(tx, new Event(Subject.of(principal), action, graph, object, Outcome.DONE, result), 1);
    }

    /**
     * Writes an entry before an action that is no transaction. A full disk must not prevent its own
     * cure, so then the server's log has it.
     */
    public void announce(Principal principal, String action, String graph, String object) {
        announce(principal, action, graph, object, "");
    }

    /** The same with what the request sets. */
    public void announce(
            Principal principal, String action, String graph, String object, String details) {
        var event =
                new Event(Subject.of(principal), action, graph, object, Outcome.REQUESTED, details);
        try {
            var _ = store.transact(tx -> put(tx, event, 1));
        } catch (HedgerowException e) {
            if (e.failure() != Failure.DISK_FULL) {
                throw e;
            }
            LOG.log(System.Logger.Level.WARNING, "no room in the audit log for {0}", event);
        }
    }

    public Event put(Transaction tx, Event event, long count) {
        Subject who = event.subject();
        Tuple row =
                Tuple.ofAll(
                        Stream.of(
                                        who.tenant(),
                                        who.user(),
                                        who.client(),
                                        who.token(),
                                        who.address(),
                                        event.action(),
                                        event.graph(),
                                        event.object(),
                                        event.outcome().name())
                                .map(AuditLog::shortened)
                                .toList());
        tx.putVersionstamped(
                SERVICE,
                Tuple.of("audit", Tuple.COMMIT_STAMP, sequence.incrementAndGet()),
                row.with(cut(event.result(), RESULT_MAX), count));
        return event;
    }

    /**
     * Counts a frequent event until the next {@link #flush}. Beyond a limit, graphs are not told
     * apart, and beyond twice that, callers: so one caller cannot hide the others, nor itself.
     */
    public void count(Subject subject, String action, String graph, Outcome outcome) {
        count(subject, action, graph, "", outcome, "");
    }

    /** Counts a refusal that a rule other than a grant has caused. Its message could quote rows. */
    public void countRefusal(
            Principal principal, String action, String graph, String object, Failure failure) {
        count(Subject.of(principal), action, graph, object, Outcome.REFUSED, failure.code());
    }

    private void count(
            Subject subject,
            String action,
            String graph,
            String object,
            Outcome outcome,
            String result) {
        var event =
                new Event(
                        subject,
                        shortened(action),
                        shortened(graph),
                        shortened(object),
                        outcome,
                        result);
        if (counted.size() >= COUNTED_MAX && !counted.containsKey(event)) {
            event = new Event(subject, "others", "", "", outcome, "");
        }
        if (counted.size() >= 2 * COUNTED_MAX && !counted.containsKey(event)) {
            event = new Event(Subject.unknown(subject.tenant(), ""), "others", "", "", outcome, "");
        }
        counted.merge(event, 1L, Long::sum);
        if (outcome == Outcome.REFUSED) {
            refusals.increment();
        }
    }

    static String shortened(String text) {
        return cut(text, TEXT_MAX);
    }

    private static String cut(String text, int max) {
        if (text.length() <= max) {
            return text;
        }
        return text.substring(
                        0, Character.isHighSurrogate(text.charAt(max - 2)) ? max - 2 : max - 1)
                + "…";
    }

    void countRead(Principal principal, String graph) {
        if (countsReads && principal.kind() != Principal.Kind.SERVER) {
            count(Subject.of(principal), "read", graph, Outcome.DONE);
        }
    }

    /** The refused requests and sign-ins of this server. */
    public long refusals() {
        return refusals.sum();
    }

    /** Writes what was counted. If that fails, the counts stay for the next time. */
    public void flush() {
        for (List<Event> events :
                counted.keySet().stream().gather(Gatherers.windowFixed(PAGE)).toList()) {
            var taken = new HashMap<Event, Long>();
            events.forEach(event ->
                    Optional.ofNullable(counted.remove(event))
                            .ifPresent(count -> taken.put(event, count)));
            try {
                var _ =
                        store.transact(tx -> {
                            taken.forEach((event, count) -> put(tx, event, count));
                            return taken;
                        });
            } catch (HedgerowException e) {
                taken.forEach((event, count) -> counted.merge(event, count, Long::sum));
                throw e;
            }
        }
    }

    /** Deletes some of the entries before a time, and returns whether there may be more. */
    public boolean trim(Instant before) {
        return store.transact(tx -> {
            List<Reader.Entry> old =
                    tx.snapshot().scan(ALL, PAGE, Reader.Direction.ASCENDING).stream()
                            .takeWhile(row -> entry(row).time().isBefore(before))
                            .toList();
            old.forEach(row -> tx.delete(row.key()));
            return old.size() == PAGE;
        });
    }

    /**
     * Entries of all tenants.
     *
     * @param after a position; empty for the beginning
     */
    public List<Entry> read(Instant since, String after, boolean isNewestFirst, int limit) {
        KeyRange range = ALL.after(SERVICE.key("audit", CommitTimestamp.at(since)));
        if (!after.isEmpty()) {
            String[] parts = after.split("\\.", 2);
            Key position =
                    SERVICE.key("audit", Parameters.commit(parts[0]), Long.parseLong(parts[1]));
            range = isNewestFirst ? range.before(position) : range.after(position);
        }
        try (var now = store.snapshot()) {
            return now
                    .scan(
                            range,
                            limit,
                            isNewestFirst
                                    ? Reader.Direction.DESCENDING
                                    : Reader.Direction.ASCENDING)
                    .stream()
                    .map(AuditLog::entry)
                    .toList();
        }
    }

    private static Entry entry(Reader.Entry entry) {
        Tuple key = entry.key().tuple();
        Tuple row = entry.tuple();
        var subject =
                new Subject(
                        row.string(0), row.string(1), row.string(2), row.string(3), row.string(4));
        return new Entry(
                key.stamp(1) + "." + key.number(2),
                key.stamp(1).instant(),
                new Event(
                        subject,
                        row.string(5),
                        row.string(6),
                        row.string(7),
                        Outcome.valueOf(row.string(8)),
                        row.string(9)),
                row.number(10));
    }
}
