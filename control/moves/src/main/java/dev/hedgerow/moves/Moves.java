package dev.hedgerow.moves;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.moves.Custody.Detail;
import dev.hedgerow.moves.Custody.State;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The moves of one cell, on one of its servers. The package's overview has the protocol.
 *
 * <p>It has three roles. {@link #start}, {@link #status} and {@link #abort} are the client, which
 * calls the source. {@link #handle} is the server, for both ends. {@link #settle} is the recovery:
 * each state has a timeout and a next step, which needs nothing but the row. So a crash, a lost
 * message and the cleanup after a successful move all take the same path.
 *
 * <p>Thread-safe. Several servers can work on the same rows, because each step checks the row in
 * its transaction.
 */
public final class Moves {
    private static final System.Logger LOG = System.getLogger(Moves.class.getName());

    private final MoveContext context;
    private final Store store;
    private final Sender sender;
    private final Receiver receiver;

    /**
     * The cells for which a thread of {@link #settle} runs. One for each peer, and one for local
     * drops, so an unreachable cell delays no other.
     */
    private final Set<Integer> settlingCells = ConcurrentHashMap.newKeySet();

    private final Set<Custody> evicted = ConcurrentHashMap.newKeySet();

    /** The steps after which a test can stop a server. */
    public enum Step {
        STARTED,
        CLAIMED,
        STORED,
        COPIED,
        SEALED,
        STAGED,
        PREPARED,
        RELEASED,
        RAISED,
        ACTIVATED,
        CONFIRMED,
        HIDDEN,
        DROPPED
    }

    /**
     * @param lease a copy without progress for this long is aborted
     * @param seal a longer pause of writes aborts the move
     * @param retained how long the source keeps its copy for earlier readers, and then its fences
     * @param freeBytes of this server's disk
     */
    public record Settings(
            Duration lease,
            Duration seal,
            Duration retained,
            LongSupplier freeBytes,
            Failpoints<Step> failpoints) {
        public static Settings standard(LongSupplier freeBytes) {
            return new Settings(
                    Duration.ofMinutes(1),
                    Duration.ofSeconds(5),
                    Duration.ofMinutes(10),
                    freeBytes,
                    Failpoints.none());
        }
    }

    /**
     * The departures of this server since its start.
     *
     * @param paused from seal to activation, summed over the completed ones
     */
    public record Totals(long completed, long interrupted, Duration paused) {}

    public Moves(
            int cell,
            Store store,
            Cargo cargo,
            CellCalls calls,
            Settings settings,
            Environment environment) {
        this.store = store;
        context = new MoveContext(cell, store, cargo, calls, settings, environment);
        sender = new Sender(context);
        receiver = new Receiver(context);
    }

    /**
     * Asks a cell to move graphs. Can be repeated.
     *
     * @param graphs the root first
     * @param epoch higher than that of all earlier moves of the root, each of which is completed or
     *     aborted
     */
    public MoveStatus start(int from, List<String> graphs, long epoch, int to) {
        return askSource(from, graphs.getFirst(), epoch, new Message.Start(graphs, to));
    }

    public MoveStatus status(int from, String root, long epoch) {
        return askSource(from, root, epoch, new Message.Status());
    }

    /** Aborts a move unless it has passed its commit point. */
    public MoveStatus abort(int from, String root, long epoch) {
        return askSource(from, root, epoch, new Message.Abort());
    }

    private MoveStatus askSource(int source, String root, long epoch, Message.Body request) {
        return Message.decodeStatus(context.call(source, root, epoch, request));
    }

    /** Answers a message of {@link CellCalls}. */
    public byte[] handle(byte[] request) {
        Message message = Message.decode(request);
        String root = message.root();
        long epoch = message.epoch();
        Tuple answer = Tuple.of();
        switch (message.body()) {
            case Message.Start(var graphs, int destination) ->
                    answer = Message.encodeStatus(sender.start(graphs, epoch, destination));
            case Message.Status() -> answer = Message.encodeStatus(sender.status(root, epoch));
            case Message.Abort() ->
                    answer =
                            Message.encodeStatus(
                                    sender.abort(
                                            root,
                                            epoch,
                                            Failure.CANCELLED,
                                            "The move was cancelled"));
            case Message.Time() -> answer = Tuple.of(store.time().toEpochMilli());
            case Message.Begin begin -> answer = Tuple.of(receiver.begin(root, epoch, begin));
            case Message.Page page -> receiver.storePage(root, epoch, page);
            case Message.Stage stage -> receiver.stage(root, epoch, stage);
            case Message.Activate(var released) -> receiver.activate(root, epoch, released);
        }
        return answer.encode();
    }

    public Totals totals() {
        return sender.totals();
    }

    public static Optional<Custody> custody(Reader reader, String root) {
        return MoveContext.find(reader, root);
    }

    /** All ownership rows of a cell. */
    public static List<Custody> custodies(Reader reader) {
        var rows = new ArrayList<Custody>();
        reader.stream(KeyRange.below(MoveContext.SPACE, Tuple.of("custody")))
                .forEach(each ->
                        rows.add(custody(reader, each.key().tuple().string(1)).orElseThrow()));
        return rows;
    }

    /**
     * Gives up graphs that another cell owns in a higher epoch, as a cell that was restored from a
     * backup must. Their rows are dropped later.
     *
     * @param graphs the root first
     * @param epoch nothing changes if this cell has received them in that or a later one
     */
    public void disown(
            Transaction tx,
            List<String> graphs,
            long epoch,
            int owner,
            Consumer<String> beforeRelease) {
        String root = graphs.getFirst();
        if (custody(tx, root)
                .filter(row ->
                        row.epoch() > epoch || (row.epoch() == epoch && !row.state().isSending()))
                .isPresent()) {
            return;
        }
        for (String graph : graphs) {
            beforeRelease.accept(graph);
            context.cargo().release(tx, graph, owner);
            context.transfers().seal(tx, context.cargo().extent(graph));
            MoveContext.recordRoot(tx, graph, root);
        }
        context.put(tx, graphs, epoch, State.RETAINED, owner, Detail.NONE);
    }

    /**
     * The graphs that the other cell has had too, and for which no row says that this cell owns
     * them.
     */
    public static List<String> unclaimed(Reader reader, int other) {
        var graphs = new ArrayList<String>();
        for (Reader.Entry each :
                reader.stream(KeyRange.below(MoveContext.SPACE, Tuple.of("copy")))) {
            Tuple key = each.key().tuple();
            if (key.number(2) == other
                    && MoveContext.governing(reader, key.string(1))
                            .filter(row -> row.state().isOwner())
                            .isEmpty()) {
                graphs.add(key.string(1));
            }
        }
        return graphs;
    }

    /** The cells that have had rows of a graph, as its owner knows them. */
    public static List<Integer> copies(Reader reader, String graph) {
        return MoveContext.copies(reader, graph);
    }

    /** Whether this cell is sending the graph, as a root or as a subgraph. */
    public static boolean isLeaving(Reader reader, String graph) {
        return MoveContext.governing(reader, graph)
                .filter(row -> row.state().isSending())
                .isPresent();
    }

    /** The keys of this module, for a purge. */
    public static KeyRange keys() {
        return KeyRange.all(MoveContext.SPACE);
    }

    /**
     * Continues what failures have interrupted, and drops old copies. To be called about once a
     * second. Calls and drops run on other threads, so that neither delays the end of a seal.
     *
     * @param leads whether this server does the cell's share of the work
     * @return whether any row needs further steps
     */
    public boolean settle(boolean leads) {
        var rows = new LinkedHashSet<Custody>();
        try (var now = store.snapshot()) {
            now.stream(MoveContext.PENDING)
                    .forEach(each ->
                            rows.add(custody(now, each.key().tuple().string(1)).orElseThrow()));
        }
        evicted.retainAll(rows);
        var dueByCell = new TreeMap<Integer, List<Custody>>();
        for (Custody row : rows) {
            if (!row.state().isOwner() && !row.state().isReceiving() && evicted.add(row)) {
                row.graphs().forEach(context.cargo()::evict);
            }
            if (!leads || !context.isOlder(row, timeout(row.state()))) {
                continue;
            }
            if (row.state().isSending()) {
                tryNextStep(row);
            } else {
                boolean isLocal = row.state() == State.DROPPING || row.state() == State.DROPPED;
                dueByCell
                        .computeIfAbsent(
                                isLocal ? context.cell() : row.peer(), _ -> new ArrayList<>())
                        .add(row);
            }
        }
        dueByCell.forEach((cell, due) -> {
            if (settlingCells.add(cell)) {
                var _ =
                        context.environment()
                                .threads()
                                .start(
                                        "graph-moves",
                                        () -> {
                                            try {
                                                due.forEach(this::tryNextStep);
                                            } finally {
                                                settlingCells.remove(cell);
                                            }
                                        });
            }
        });
        return !rows.isEmpty();
    }

    /** How long a row stays in a state before {@link #settle} takes its next step. */
    private Duration timeout(State state) {
        Settings settings = context.settings();
        return switch (state) {
            case COPYING -> settings.lease();
            case SEALED, CLEARING, IMPORTING, STAGED -> settings.seal();
            case RETAINED, DROPPED -> settings.retained();
            case RELEASED, DROPPING, ACTIVE, ABSENT -> Duration.ZERO;
        };
    }

    private void tryNextStep(Custody row) {
        try {
            if (row.state() != State.RETAINED || context.cargo().mayDrop(row)) {
                takeNextStep(row);
            }
        } catch (HedgerowException e) {
            LOG.log(System.Logger.Level.DEBUG, "The move of " + row.root() + " continues later", e);
        }
    }

    private void takeNextStep(Custody row) {
        switch (row.state()) {
            case COPYING, SEALED -> {
                var _ =
                        sender.abort(
                                row.root(),
                                row.epoch(),
                                Failure.DEADLINE_EXCEEDED,
                                "The move made no progress, so cell %d keeps the graph; try again"
                                        .formatted(context.cell()));
            }
            case RELEASED -> {
                if (context.calls().isRemoved(row.peer())) {
                    transition(row, State.RETAINED, _ -> {});
                } else {
                    sender.activateDestination(row);
                }
            }
            case CLEARING, IMPORTING, STAGED -> {
                boolean isLost = context.calls().isRemoved(row.peer());
                if (isLost && row.state() == State.STAGED) {
                    // it has had no readers to wait for
                    tryNextStep(receiver.retain(row));
                } else if (isLost
                        || status(row.peer(), row.root(), row.epoch())
                                instanceof MoveStatus.Aborted) {
                    beginDrop(row);
                }
            }
            case RETAINED -> beginDrop(row);
            case DROPPING -> {
                context.extents(row)
                        .forEach(each ->
                                context.transfers()
                                        .drop(each)
                                        .run(tx -> requireUnchanged(tx, row)));
                context.reached(Step.DROPPED);
                transition(row, State.DROPPED, _ -> {});
            }
            case DROPPED ->
                    transition(
                            row,
                            State.ABSENT,
                            tx ->
                                    context.extents(row)
                                            .forEach(each -> context.transfers().forget(tx, each)));
            case ACTIVE, ABSENT -> {}
        }
    }

    private void beginDrop(Custody row) {
        transition(
                row,
                State.DROPPING,
                tx -> {
                    context.extents(row).forEach(each -> context.transfers().hide(tx, each));
                    MoveContext.eraseStaged(tx, row.root());
                });
        context.reached(Step.HIDDEN);
    }

    private static void requireUnchanged(Transaction tx, Custody row) {
        if (!MoveContext.require(tx, row.root(), row.epoch(), row.state())
                .graphs()
                .equals(row.graphs())) {
            throw MoveContext.stale(row.root(), row.epoch());
        }
    }

    /** Compare-and-set of a row, in one transaction with the effect of the new state. */
    private void transition(Custody row, State next, Consumer<Transaction> effect) {
        var _ =
                store.transact(tx -> {
                    requireUnchanged(tx, row);
                    effect.accept(tx);
                    return context.advance(tx, row, next, Detail.NONE);
                });
    }

    /**
     * Drops this cell's copy of a graph now, for an erasure at its owner. A move to this cell is
     * aborted.
     *
     * @throws HedgerowException LOCKED if this cell is or becomes the owner
     */
    public void discard(String graph) {
        while (true) {
            Custody row = store.transact(tx -> MoveContext.governing(tx, graph)).orElse(null);
            if (row == null || row.state() == State.DROPPED || row.state() == State.ABSENT) {
                return;
            }
            if (row.state().isOwner()
                    || (row.state().isReceiving()
                            && !(abort(row.peer(), row.root(), row.epoch())
                                    instanceof MoveStatus.Aborted))) {
                throw HedgerowException.of(
                        Failure.LOCKED,
                        "Cell %d still owns the graph %s, so its copy cannot be discarded: the copy is in use, and not a leftover of a move"
                                .formatted(context.cell(), graph));
            }
            try {
                takeNextStep(row);
            } catch (HedgerowException e) {
                if (e.failure() != Failure.STALE_EPOCH) {
                    throw e;
                }
            }
        }
    }
}
