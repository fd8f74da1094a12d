package dev.hedgerow.columns;

import dev.hedgerow.columns.chunk.ChunkFile;
import dev.hedgerow.columns.snapshot.SnapshotFolder;
import dev.hedgerow.columns.snapshot.SnapshotFolder.Snapshot;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.Threads;
import java.lang.System.Logger.Level;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Writes versions that are in memory to snapshot files in the background, so that the next start
 * replays a few commits instead of scanning the graph. A checkpoint that is missing only costs that
 * time. Thread-safe.
 */
final class Checkpoints {
    private static final System.Logger LOG = System.getLogger(Checkpoints.class.getName());

    /** A smaller graph is scanned in about a second. */
    private static final long ROWS_MIN = 100_000;

    /** Half of the distance up to which a file is preferred to a scan. */
    private static final int CHANGED_SHARE = 16;

    /** Bounds the write amplification: the bytes of a checkpoint for each change since the last. */
    private static final int BYTES_PER_CHANGE_MAX = 4_096;

    /**
     * A checkpoint is followed by a pause of so many times its duration, which bounds its share of
     * a CPU.
     */
    private static final int PAUSE_FACTOR = 50;

    private static final Duration PAUSE_MAX = Duration.ofMinutes(15);

    /** A shutdown begins only those checkpoints that a slow disk would finish within this time. */
    private static final Duration SHUTDOWN_MAX = Duration.ofSeconds(5);

    private static final long SLOW_BYTES_PER_MILLI = 50_000;

    private final SnapshotFolder folder;
    private final Threads threads;
    private final Clock clock;
    private final Map<GraphId, Unsaved> unsaved = new ConcurrentHashMap<>();

    /** The graphs whose checkpoint is being written, or waits for that. */
    private final Set<GraphId> pending = ConcurrentHashMap.newKeySet();

    private final Set<GraphId> paused = ConcurrentHashMap.newKeySet();

    /** For each graph, the newest version that is due and not yet being written. */
    private final Map<GraphId, Due> due = new ConcurrentHashMap<>();

    /** One file is written at a time. */
    private final ReentrantLock writer = new ReentrantLock();

    private volatile boolean isClosed;

    /** The changed rows of {@code main} from the last checkpoint up to a commit. */
    private record Unsaved(long changes, CommitTimestamp commit) {}

    /** The cache decides whether the version stays. */
    private record Due(Graph graph, WeakReference<GraphVersion> version) {}

    Checkpoints(SnapshotFolder folder, Environment environment) {
        this.folder = folder;
        this.threads = environment.threads();
        this.clock = environment.clock();
    }

    /** Whether a version is of a kind that gets checkpoints. */
    static boolean covers(GraphVersion version) {
        return version.tables().count() >= ROWS_MIN
                && version.file() == null
                && version.lineage().tip().name().equals(Branch.MAIN);
    }

    /** Counts the changes that led to a version, and writes it if enough have come together. */
    void changed(Graph graph, GraphVersion version, long changes) {
        long rows = version.tables().count();
        if (!covers(version)) {
            return;
        }
        Unsaved now =
                unsaved.merge(
                        graph.id(),
                        new Unsaved(changes, version.commit()),
                        (old, next) ->
                                next.commit().isAfter(old.commit())
                                        ? new Unsaved(old.changes() + changes, next.commit())
                                        : old);
        long changesMin = Math.max(rows / CHANGED_SHARE, version.bytes() / BYTES_PER_CHANGE_MAX);
        if (now.changes() >= changesMin && now.commit().equals(version.commit())) {
            due.put(graph.id(), new Due(graph, new WeakReference<>(version)));
            if (!paused.contains(graph.id())) {
                start(graph, version);
            }
        }
    }

    /** Does nothing while the last one of the graph is unfinished; its next commit tries again. */
    void start(Graph graph, GraphVersion version) {
        if (!pending.add(graph.id())) {
            return;
        }
        due.put(graph.id(), new Due(graph, new WeakReference<>(version)));
        unsaved.put(graph.id(), new Unsaved(0, version.commit()));
        // A lambda with the version would keep it in memory during the pause.
        var handedOver = new AtomicReference<@Nullable GraphVersion>(version);
        var _ =
                threads.start(
                        "checkpoint",
                        () ->
                                pause(
                                        graph,
                                        timed(
                                                graph,
                                                Objects.requireNonNull(
                                                        handedOver.getAndSet(null)))));
    }

    private Duration timed(Graph graph, GraphVersion version) {
        writer.lock();
        long begun = clock.nanos();
        try {
            if (!isClosed) {
                due.computeIfPresent(
                        graph.id(), (_, each) -> each.version().refersTo(version) ? null : each);
                write(graph, version);
            }
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "Cannot write a graph's snapshot file for the next start", e);
        } finally {
            pending.remove(graph.id());
            writer.unlock();
        }
        return Duration.ofNanos(clock.nanos() - begun);
    }

    private void pause(Graph graph, Duration written) {
        if (!paused.add(graph.id())) {
            return;
        }
        clock.sleep(Collections.min(List.of(written.multipliedBy(PAUSE_FACTOR), PAUSE_MAX)));
        paused.remove(graph.id());
        Due newest = due.get(graph.id());
        GraphVersion version = newest == null ? null : newest.version().get();
        if (version != null && !isClosed) {
            start(graph, version);
        }
    }

    private void write(Graph graph, GraphVersion version) {
        // an erasure either waits for this checkpoint, or has advanced the epoch before
        try (GraphView main = graph.view(ViewAddress.MAIN)) {
            if (main.lineage().epoch() != version.epoch()) {
                return;
            }
        }
        ChunkFile file = folder.create(graph.id());
        try {
            folder.save(
                    graph,
                    version.lineage().tip().name(),
                    new Snapshot(
                            version.commit(), version.epoch(), version.tables().in(file), file));
        } finally {
            folder.abandon(file);
        }
    }

    /** Returns whether no checkpoint of the graph is unfinished. */
    boolean forget(GraphId graph) {
        unsaved.remove(graph);
        paused.remove(graph);
        due.remove(graph);
        return !pending.contains(graph);
    }

    /**
     * Waits for the file that is being written, and writes those that are due. No other follows.
     */
    void close() {
        Deadline deadline = clock.deadline(SHUTDOWN_MAX);
        writer.lock();
        try {
            for (Due each : List.copyOf(due.values())) {
                GraphVersion version = each.version().get();
                if (version != null
                        && version.bytes()
                                < deadline.left(clock).toMillis() * SLOW_BYTES_PER_MILLI) {
                    pending.add(each.graph().id());
                    var _ = timed(each.graph(), version);
                }
            }
        } finally {
            isClosed = true;
            writer.unlock();
        }
    }
}
