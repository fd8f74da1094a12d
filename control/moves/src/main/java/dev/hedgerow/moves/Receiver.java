package dev.hedgerow.moves;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.moves.Custody.Detail;
import dev.hedgerow.moves.Custody.Detail.Received;
import dev.hedgerow.moves.Custody.State;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Transfers;
import dev.hedgerow.store.Tuple;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * The destination of moves: the participant of their two-phase commit.
 *
 * <p>Any server of the cell can get a message, and get it twice or late. So the protocol's state is
 * the {@link Custody} row, which each handler checks in the transaction of its effect:
 *
 * <pre>
 * begin      no row, or a lower epoch  →  CLEARING  →  IMPORTING
 * storePage  IMPORTING                 →  IMPORTING, with one more page
 * stage      IMPORTING or STAGED       →  STAGED, with a newer manifest
 * activate   STAGED                    →  ACTIVE
 * retain     STAGED                    →  RETAINED, if the source is removed as lost
 * </pre>
 *
 * <p>The extents are hidden from {@code begin} until {@code activate}, so nobody reads a partial
 * copy. Every reason to reject a graph is checked by {@code stage} at the latest, because the
 * source commits on its answer. Thread-safe.
 */
final class Receiver {

    /** How long one message works on the removal of an earlier copy. */
    private static final Duration CLEAR_MAX = Duration.ofSeconds(2);

    private static final int CHUNK_BYTES = 512 << 10;
    private static final int UNFINISHED_DROPS_MAX = 100;

    private final MoveContext context;
    private final Store store;

    /**
     * The removals that the next Begin resumes. It is only a cache: without an entry, the removal
     * scans from the start.
     */
    private final Map<MoveId, Queue<Transfers.Drop>> unfinishedDrops = new ConcurrentHashMap<>();

    private record MoveId(String root, long epoch) {}

    Receiver(MoveContext context) {
        this.context = context;
        store = context.store();
    }

    /**
     * Claims the graphs for a move, and removes what this cell still has of them. That can take
     * longer than a call may, so the source repeats the message.
     *
     * @return whether pages can follow
     * @throws HedgerowException DISK_FULL; ALREADY_EXISTS; LOCKED; STALE_EPOCH; those of {@link
     *     Cargo#accept}
     */
    boolean begin(String root, long epoch, Message.Begin begin) {
        List<String> graphs = begin.graphs();
        assert graphs.getFirst().equals(root) : "a move lists its root first";
        requireRoom(begin.diskBytes());
        Custody row = store.transact(tx -> claim(tx, root, epoch, begin));
        if (row.state() != State.CLEARING) {
            return true;
        }
        context.reached(Moves.Step.CLAIMED);
        try {
            dropEarlierCopy(row);
            return store.transact(tx -> {
                var _ = MoveContext.require(tx, row.root(), row.epoch(), State.CLEARING);
                assert row.graphs().containsAll(graphs) : "only claimed graphs are imported";
                // These were subgraphs of the earlier copy, and do not arrive again.
                row.graphs().stream()
                        .filter(graph -> !graphs.contains(graph))
                        .forEach(graph ->
                                context.transfers().forget(tx, context.cargo().extent(graph)));
                context.put(
                        tx,
                        graphs,
                        row.epoch(),
                        State.IMPORTING,
                        row.peer(),
                        new Received(0, Received.NO_MANIFEST));
                return true;
            });
        } catch (HedgerowException e) {
            if (e.failure() != Failure.DEADLINE_EXCEEDED && e.failure() != Failure.STALE_EPOCH) {
                throw e;
            }
            return false;
        }
    }

    /** Removes an earlier copy; fails with DEADLINE_EXCEEDED if a part of it is left. */
    private void dropEarlierCopy(Custody row) {
        var move = new MoveId(row.root(), row.epoch());
        Queue<Transfers.Drop> drops =
                Objects.requireNonNullElseGet(
                        unfinishedDrops.remove(move),
                        () ->
                                new ArrayDeque<>(
                                        context.extents(row).stream()
                                                .map(context.transfers()::drop)
                                                .toList()));
        Clock clock = context.environment().clock();
        Deadline deadline = clock.deadline(CLEAR_MAX);
        try {
            for (; !drops.isEmpty(); drops.remove()) {
                var steps = new AtomicInteger();
                drops.element()
                        .run(tx -> {
                            var _ =
                                    MoveContext.require(
                                            tx, row.root(), row.epoch(), State.CLEARING);
                            // The first transaction always runs, so that each message makes
                            // progress.
                            if (steps.getAndIncrement() > 0 && deadline.passed(clock)) {
                                throw HedgerowException.of(Failure.DEADLINE_EXCEEDED);
                            }
                        });
            }
        } catch (HedgerowException e) {
            // aborted moves leave their entries behind
            if (unfinishedDrops.size() >= UNFINISHED_DROPS_MAX) {
                unfinishedDrops.clear();
            }
            unfinishedDrops.put(move, drops);
            throw e;
        }
    }

    private void requireRoom(long bytes) {
        if (!store.hasRoom() || context.settings().freeBytes().getAsLong() < 2 * bytes) {
            throw HedgerowException.of(
                    Failure.DISK_FULL,
                    "Cell %d needs free disk space of twice the graph's %,d bytes: free some space, or choose another cell"
                            .formatted(context.cell(), bytes));
        }
    }

    /**
     * Hides the arriving graphs and those of an earlier copy, and returns the row that lists both.
     * The source owns the graph in a higher epoch, so whatever this cell has of it is obsolete. A
     * repeated message changes nothing.
     */
    private Custody claim(Transaction tx, String root, long epoch, Message.Begin begin) {
        List<String> graphs = begin.graphs();
        Optional<Custody> before = MoveContext.find(tx, root);
        if (before.filter(row -> row.epoch() >= epoch).isPresent()) {
            return MoveContext.require(tx, root, epoch, State.CLEARING, State.IMPORTING);
        }
        var all = new LinkedHashSet<>(graphs);
        before.ifPresent(row -> all.addAll(row.graphs()));
        if (all.stream().anyMatch(graph -> context.cargo().exists(tx, graph))) {
            throw HedgerowException.of(
                    Failure.ALREADY_EXISTS,
                    "Cell %d already has the graph %s, so the graph cannot move there"
                            .formatted(context.cell(), root));
        }
        var _ = accept(tx, graphs, begin.manifest());
        all.forEach(graph -> reassignToRoot(tx, graph, root));
        all.forEach(graph -> context.transfers().hide(tx, context.cargo().extent(graph)));
        MoveContext.eraseStaged(tx, root);
        return context.put(
                tx, List.copyOf(all), epoch, State.CLEARING, begin.source(), Detail.NONE);
    }

    /**
     * A subgraph can become a root. Then the row of its former parent must not drop it any more.
     */
    private void reassignToRoot(Transaction tx, String graph, String root) {
        MoveContext.governing(tx, graph)
                .filter(other -> !other.root().equals(root))
                .ifPresent(other -> {
                    if (other.root().equals(graph)
                            || other.state().isReceiving()
                            || other.state() == State.RELEASED) {
                        throw HedgerowException.of(
                                Failure.LOCKED,
                                "An earlier move of the graph %s has not finished; try again"
                                        .formatted(graph));
                    }
                    context.put(
                            tx,
                            other.graphs().stream().filter(each -> !each.equals(graph)).toList(),
                            other.epoch(),
                            other.state(),
                            other.peer(),
                            other.detail());
                });
        MoveContext.recordRoot(tx, graph, root);
    }

    /**
     * Converts the source's manifest to what this cell can install, or throws if it cannot take a
     * graph.
     */
    private Manifest accept(Reader reader, List<String> graphs, Manifest offered) {
        assert offered.size() == graphs.size() : "a manifest has one entry for each graph";
        var entries = new ArrayList<Manifest.Entry>();
        for (int i = 0; i < graphs.size(); i++) {
            Manifest.Entry entry = offered.entry(i);
            entries.add(
                    entry.withState(context.cargo().accept(reader, graphs.get(i), entry.state())));
        }
        return Manifest.of(entries);
    }

    /**
     * Stores the next page and counts it, in one transaction. It ignores a duplicate.
     *
     * @throws HedgerowException CORRUPT if an earlier page is missing; STALE_EPOCH
     */
    void storePage(String root, long epoch, Message.Page page) {
        Function<Transaction, Custody> importing =
                tx -> MoveContext.require(tx, root, epoch, State.IMPORTING);
        context.transfers()
                .store(
                        context.extents(store.transact(importing)),
                        page.content(),
                        tx -> {
                            Custody row = importing.apply(tx);
                            Received received = row.detail(Received.class);
                            assert received.manifestNumber() == Received.NO_MANIFEST
                                    : "pages precede the manifest";
                            if (page.number() < received.pages()) {
                                return false;
                            }
                            requirePages(row, page.number());
                            context.advance(
                                    tx,
                                    row,
                                    State.IMPORTING,
                                    new Received(page.number() + 1, Received.NO_MANIFEST));
                            return true;
                        });
        context.reached(Moves.Step.STORED);
    }

    private static void requirePages(Custody row, long sent) {
        long stored = row.detail(Received.class).pages();
        if (stored != sent) {
            throw HedgerowException.of(
                    Failure.CORRUPT,
                    "The destination received only %d of %d data batches of the graph %s; start the move again"
                            .formatted(stored, sent, row.root()));
        }
    }

    /**
     * Prepares the commit: stores the manifest without installing it, unless it or a newer one is
     * staged.
     *
     * @throws HedgerowException CORRUPT if a page is missing; STALE_EPOCH; those of {@link
     *     Cargo#accept}
     */
    void stage(String root, long epoch, Message.Stage stage) {
        var _ =
                store.transact(tx -> {
                    Custody row =
                            MoveContext.require(tx, root, epoch, State.IMPORTING, State.STAGED);
                    requirePages(row, stage.pages());
                    long stagedNumber = row.detail(Received.class).manifestNumber();
                    assert (row.state() == State.STAGED) == (stagedNumber != Received.NO_MANIFEST)
                            : "exactly a staged row has a manifest";
                    if (stage.manifestNumber() <= stagedNumber) {
                        return row;
                    }
                    replaceStaged(
                            tx,
                            root,
                            stage.manifestNumber(),
                            accept(tx, row.graphs(), stage.manifest()));
                    return context.advance(
                            tx,
                            row,
                            State.STAGED,
                            new Received(stage.pages(), stage.manifestNumber()));
                });
        context.reached(Moves.Step.STAGED);
    }

    private static void replaceStaged(Transaction tx, String root, long number, Manifest manifest) {
        byte[] bytes = manifest.tuple().encode();
        MoveContext.eraseStaged(tx, root);
        for (int offset = 0; offset < bytes.length; offset += CHUNK_BYTES) {
            tx.put(
                    MoveContext.SPACE.key("staged", root, number, offset),
                    Arrays.copyOfRange(
                            bytes, offset, Math.min(bytes.length, offset + CHUNK_BYTES)));
        }
    }

    private static Manifest readStaged(Reader reader, String root) {
        var chunks = new ByteArrayOutputStream();
        reader.stream(MoveContext.staged(root)).forEach(chunk -> chunks.writeBytes(chunk.value()));
        return new Manifest(Tuple.decode(chunks.toByteArray()));
    }

    /**
     * Makes this cell the owner, unless the move or a later one has done so. The source has
     * committed, so nothing here asserts or rejects the graph.
     */
    void activate(String root, long epoch, CommitTimestamp released) {
        // This cell's clock can be behind, and its commits must follow the source's last read.
        context.transfers().raise(released);
        context.reached(Moves.Step.RAISED);
        var _ =
                store.transact(tx ->
                        MoveContext.find(tx, root)
                                .filter(row -> wasActivated(row, epoch))
                                .orElseGet(() ->
                                        install(
                                                tx,
                                                MoveContext.require(
                                                        tx, root, epoch, State.STAGED))));
        context.reached(Moves.Step.ACTIVATED);
    }

    private static boolean wasActivated(Custody row, long epoch) {
        return row.epoch() > epoch || (row.epoch() == epoch && row.state() == State.ACTIVE);
    }

    private static Manifest readManifest(Reader reader, Custody row) {
        Manifest manifest = readStaged(reader, row.root());
        if (manifest.size() == 0) {
            // A concurrent activation has erased it, also for this snapshot.
            throw HedgerowException.of(
                    Failure.NOT_READY, "The graph is being activated; try again");
        }
        return manifest;
    }

    private Custody install(Transaction tx, Custody row) {
        Manifest manifest = readManifest(tx, row);
        for (int i = 0; i < row.graphs().size(); i++) {
            String graph = row.graphs().get(i);
            Manifest.Entry entry = manifest.entry(i);
            context.transfers().open(tx, context.cargo().extent(graph), entry.history());
            context.cargo().install(tx, graph, entry.state());
            entry.copies().forEach(cell -> MoveContext.recordCopy(tx, graph, cell));
        }
        MoveContext.eraseStaged(tx, row.root());
        return context.advance(tx, row, State.ACTIVE, Detail.NONE);
    }

    /**
     * Keeps the complete copy of a source that is lost for good. It becomes readable but stays
     * sealed, like the copy that a source retains: the source can have aborted and taken further
     * writes, so only an operator may restore it.
     */
    Custody retain(Custody row) {
        // The source's clock can have been ahead, and a reader must see its last commit.
        context.transfers().raise(CommitTimestamp.at(row.since().plus(Departure.SKEW_MAX)));
        return store.transact(tx -> {
            Custody staged = MoveContext.require(tx, row.root(), row.epoch(), State.STAGED);
            Manifest manifest = readManifest(tx, staged);
            for (int i = 0; i < staged.graphs().size(); i++) {
                String graph = staged.graphs().get(i);
                Manifest.Entry entry = manifest.entry(i);
                Transfers.Extent extent = context.cargo().extent(graph);
                context.transfers().open(tx, extent, entry.history());
                context.transfers().seal(tx, extent);
                context.cargo().retain(tx, graph, entry.state(), staged.peer());
            }
            MoveContext.eraseStaged(tx, staged.root());
            // The time stays, because it dates the backup.
            return context.put(
                    tx,
                    new Custody(
                            staged.graphs(),
                            staged.epoch(),
                            State.RETAINED,
                            staged.peer(),
                            staged.since(),
                            Detail.NONE));
        });
    }
}
