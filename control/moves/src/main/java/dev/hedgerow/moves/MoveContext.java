package dev.hedgerow.moves;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.moves.Custody.Detail;
import dev.hedgerow.moves.Custody.State;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Transfers;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The rows and dependencies that both sides of a move use. */
record MoveContext(
        int cell,
        Store store,
        Cargo cargo,
        CellCalls calls,
        Moves.Settings settings,
        Environment environment) {
    static final Subspace SPACE = new Subspace(31, "moves");
    static final KeyRange PENDING = KeyRange.below(SPACE, Tuple.of("pending"));
    private static final int CALLS_MAX = 3;

    static Key key(String root) {
        return SPACE.key("custody", root);
    }

    static KeyRange staged(String root) {
        return KeyRange.below(SPACE, Tuple.of("staged", root));
    }

    static Optional<Custody> find(Reader reader, String root) {
        return reader.get(key(root)).map(entry -> entry.record(MoveContext::decode));
    }

    private static Custody decode(NamedFields row) {
        State state = State.valueOf(row.string("state"));
        return new Custody(
                row.strings("graphs"),
                row.number("epoch"),
                state,
                row.integer("peer"),
                row.time("since"),
                decode(state, row));
    }

    private static Detail decode(State state, NamedFields row) {
        return switch (state) {
            case COPYING, SEALED -> new Detail.Sent(row.number("bytes"));
            case IMPORTING, STAGED ->
                    new Detail.Received(row.number("pages"), row.number("manifest"));
            case ACTIVE ->
                    row.has("failure")
                            ? new Detail.AbortReason(row.string("failure"), row.string("message"))
                            : Detail.NONE;
            case RELEASED, RETAINED, DROPPING, DROPPED, ABSENT, CLEARING -> Detail.NONE;
        };
    }

    private static NamedFields encode(Detail detail) {
        NamedFields none =
                NamedFields.NONE
                        .with("bytes", null)
                        .with("pages", null)
                        .with("manifest", null)
                        .with("failure", null)
                        .with("message", null);
        return switch (detail) {
            case Detail.None() -> none;
            case Detail.Sent(long bytes) -> none.with("bytes", bytes);
            case Detail.Received(long pages, long manifestNumber) ->
                    none.with("pages", pages).with("manifest", manifestNumber);
            case Detail.AbortReason(String failure, String message) ->
                    none.with("failure", failure).with("message", message);
        };
    }

    /** Fails with STALE_EPOCH unless the row has the epoch and one of the states. */
    static Custody require(Reader reader, String root, long epoch, State... states) {
        return find(reader, root)
                .filter(row -> row.epoch() == epoch)
                .filter(row -> List.of(states).contains(row.state()))
                .orElseThrow(() -> stale(root, epoch));
    }

    static HedgerowException stale(String root, long epoch) {
        return HedgerowException.of(
                Failure.STALE_EPOCH,
                "Move %d of the graph %s is no longer running: it has finished, was aborted, or was superseded by a newer move"
                        .formatted(epoch, root));
    }

    Custody put(
            Transaction tx, List<String> graphs, long epoch, State state, int peer, Detail detail) {
        return put(tx, new Custody(graphs, epoch, state, peer, store.time(), detail));
    }

    Custody put(Transaction tx, Custody row) {
        encode(row.detail())
                .with("graphs", row.graphs())
                .with("epoch", row.epoch())
                .with("state", row.state())
                .with("peer", row.peer())
                .with("since", row.since())
                .update(tx, key(row.root()));
        Key pending = SPACE.key("pending", row.root());
        if (row.state() == State.ACTIVE || row.state() == State.ABSENT) {
            tx.delete(pending);
        } else {
            tx.put(pending, Tuple.of());
        }
        return row;
    }

    Custody advance(Transaction tx, Custody row, State next, Detail detail) {
        return put(tx, row.graphs(), row.epoch(), next, row.peer(), detail);
    }

    static void recordCopy(Transaction tx, String graph, long cell) {
        tx.put(SPACE.key("copy", graph, cell), Tuple.of());
    }

    static List<Integer> copies(Reader reader, String graph) {
        var copies = new ArrayList<Integer>();
        reader.stream(KeyRange.below(SPACE, Tuple.of("copy", graph)))
                .forEach(row -> copies.add(Math.toIntExact(row.key().tuple().number(2))));
        return copies;
    }

    static void recordRoot(Transaction tx, String graph, String root) {
        tx.put(SPACE.key("root", graph), Tuple.of(root));
    }

    /** The row that decides about the keys of a graph in this cell. */
    static Optional<Custody> governing(Reader reader, String graph) {
        return reader.get(SPACE.key("root", graph))
                .flatMap(root -> find(reader, root.tuple().string(0)))
                .filter(row -> row.graphs().contains(graph));
    }

    /** The state can quote rows, so no version of it stays. */
    static void eraseStaged(Transaction tx, String root) {
        tx.stream(staged(root)).forEach(part -> tx.erase(part.key(), tx.stamp()));
    }

    Transfers transfers() {
        return store.transfers();
    }

    List<Transfers.Extent> extents(Custody row) {
        return row.graphs().stream().map(cargo::extent).toList();
    }

    /** The next step of a retained copy deletes it, so a wrong clock must not make it older. */
    boolean isOlder(Custody row, Duration age) {
        return !row.since()
                .plus(age)
                .isAfter(row.state() == State.RETAINED ? store.expiryTime() : store.time());
    }

    void reached(Moves.Step step) {
        settings.failpoints().reached(step);
    }

    /**
     * Sends a message, at most three times while the cell is unavailable, and returns the answer.
     */
    Tuple call(int to, String root, long epoch, Message.Body body) {
        byte[] message = new Message(root, epoch, body).encode();
        for (int attempt = 1; ; attempt++) {
            try {
                return Tuple.decode(calls.call(to, message));
            } catch (HedgerowException e) {
                if (attempt == CALLS_MAX || e.failure().kind() != Failure.Kind.UNAVAILABLE) {
                    throw e;
                }
                environment.clock().sleep(Duration.ofMillis(20L * attempt));
            }
        }
    }

    Tuple call(Custody row, Message.Body body) {
        return call(row.peer(), row.root(), row.epoch(), body);
    }
}
