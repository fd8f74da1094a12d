package dev.hedgerow.cluster.upkeep;

import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Tuple;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import tools.jackson.databind.json.JsonMapper;

/**
 * The format of a cluster's rows, log entries and messages, like CockroachDB's cluster version. A
 * release supports a range of formats and writes the {@link #active} one, so members of two
 * releases work together, and each can go back.
 *
 * <p>{@link #raise} has two phases. Every member first records the new format in a file, which an
 * older release checks before it opens log or store. Only then does the row change.
 */
public final class Formats {
    private static final int FIRST = 1;
    private static final int OLDEST = 1;
    private static final int NEWEST = 1;

    private static final Key ACTIVE = Upkeep.ROWS.key("format");
    private static final String STATUS = "format-status";
    private static final String PREPARE = "format-prepare";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final JsonFile<Integer> needed;
    private final Store store;
    private final PeerTransport transport;
    private volatile int seen = FIRST;
    private final ReentrantLock lock = new ReentrantLock();

    record Status(int needed, int newest) {}

    Formats(Path folder, Store store, PeerTransport transport) {
        this.needed = file(folder);
        this.store = store;
        this.transport = transport;
    }

    private static JsonFile<Integer> file(Path folder) {
        return new JsonFile<>(folder.resolve("format.json"), Integer.class);
    }

    /** The newest format of this release. */
    public static int newest() {
        return NEWEST;
    }

    /** Gives a new cluster the newest format. */
    public static void found(Path folder, Store store) {
        file(folder).write(NEWEST);
        store.transact(tx -> {
            tx.put(ACTIVE, Tuple.of(NEWEST));
            return ACTIVE;
        });
    }

    /** Takes the format of the cluster that this server joins; fails like {@link #check}. */
    public static void adopt(Path folder, PeerTransport transport, InstanceId member) {
        int format = status(transport, member).needed();
        require(format);
        file(folder).write(format);
    }

    /**
     * @throws HedgerowException INVALID_CONFIGURATION if this release cannot be a member with this
     *     directory
     */
    public static void check(Path folder) {
        require(file(folder).read().orElse(FIRST));
    }

    private static void require(int format) {
        if (format < OLDEST || format > NEWEST) {
            throw HedgerowException.of(
                    Failure.INVALID_CONFIGURATION,
                    "The cluster has format %d, and this release supports %d to %d: %s"
                            .formatted(
                                    format,
                                    OLDEST,
                                    NEWEST,
                                    format > NEWEST
                                            ? "install the release of the other members"
                                            : "run 'hedgerow cluster upgrade' with the previous release first"));
        }
    }

    void serve() {
        transport.serve(
                STATUS,
                (_, _) ->
                        JsonMapper.shared()
                                .writeValueAsBytes(
                                        new Status(needed.read().orElse(FIRST), NEWEST)));
        transport.serve(
                PREPARE,
                (_, request) -> {
                    prepare(JsonMapper.shared().readValue(request, Integer.class));
                    return new byte[0];
                });
    }

    private static Status status(PeerTransport transport, InstanceId member) {
        return JsonMapper.shared()
                .readValue(transport.request(member, STATUS, new byte[0], TIMEOUT), Status.class);
    }

    private void prepare(int format) {
        require(format);
        lock.lock();
        try {
            if (format > needed.read().orElse(FIRST)) {
                needed.write(format);
            }
        } finally {
            lock.unlock();
        }
    }

    /** The format that may be written, as far as this replica has applied it. */
    public int active() {
        return seen;
    }

    /**
     * Reads the row. A server that joins during an upgrade has missed its first phase, and repeats
     * it here.
     */
    void refresh() {
        int format;
        try (var here = store.snapshot(store.lastCommitted())) {
            format = active(here);
        }
        prepare(format);
        lock.lock();
        try {
            seen = Math.max(seen, format);
        } finally {
            lock.unlock();
        }
    }

    private static int active(Reader reader) {
        return reader.get(ACTIVE).map(row -> Math.toIntExact(row.tuple().number(0))).orElse(FIRST);
    }

    /**
     * Activates the newest format of the members. Can be repeated.
     *
     * @throws HedgerowException WRONG_STATE if their releases differ in it, or one does not answer
     */
    public void raise(List<InstanceId> members) {
        var newest = new TreeMap<InstanceId, Integer>();
        for (InstanceId member : members) {
            try {
                newest.put(member, status(transport, member).newest());
            } catch (HedgerowException e) {
                throw HedgerowException.causedBy(
                        e,
                        Failure.WRONG_STATE,
                        "An upgrade needs all members, but %s: start or remove it"
                                .formatted(e.getMessage()));
            }
        }
        int format = Collections.max(newest.values());
        List<InstanceId> older =
                members.stream()
                        .filter(member -> !Objects.equals(newest.get(member), format))
                        .toList();
        if (!older.isEmpty()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "The members %s do not support format %d: start them with the new release first"
                            .formatted(older, format));
        }
        for (InstanceId member : members) {
            var _ =
                    transport.request(
                            member,
                            PREPARE,
                            JsonMapper.shared().writeValueAsBytes(format),
                            TIMEOUT);
        }
        store.transact(tx -> {
            if (active(tx) < format) {
                tx.put(ACTIVE, Tuple.of(format));
            }
            return format;
        });
        store.catchUp();
        refresh();
    }
}
