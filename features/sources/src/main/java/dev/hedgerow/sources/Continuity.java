package dev.hedgerow.sources;

import dev.hedgerow.connectors.ChangeLog;
import dev.hedgerow.sources.SourceStore.Witness;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Proves that a log continues the history that a graph has, without writing to the database.
 *
 * <p>A position alone proves nothing. A restored disk has the slot, the identifier and the timeline
 * of the original, and soon has other transactions at the same positions. So a checkpoint has a
 * {@link Witness}: the last transaction before it. The log is read again up to the checkpoint, and
 * must have that transaction, with the same commit time, and no later one. This is the consistency
 * check of Raft's AppendEntries (Ongaro and Ousterhout, section 5.3).
 *
 * <p>While the tables are idle, the slot passes the witness. The slot is then the proof, because it
 * is released only as far as the history of every graph is proven, and a copy of it has at least
 * the log that was released. That holds neither for a slot that was copied to a standby, which gets
 * another timeline, nor for what was released before the graph's last snapshot, perhaps in a
 * history that a restore has since abandoned.
 */
final class Continuity {
    private final Queue<Subscriber> unproven =
            new PriorityQueue<>(Comparator.comparingLong(Subscriber::position));
    private final ChangeLog.Identity server;
    private final long from;
    private long lastCommit = -1;
    private long lastTime;

    /**
     * @param from where the log is read from: the witness of each unproven graph, unless the slot
     *     has passed it
     */
    Continuity(ChangeLog.Identity server, long from, Iterable<Subscriber> subscribers) {
        this.server = server;
        this.from = from;
        for (Subscriber each : subscribers) {
            if (!each.isProven()) {
                unproven.add(each);
            }
        }
    }

    /** Takes the next transaction, before any graph gets it. */
    void recordTransaction(ChangeLog.Entry entry) {
        verifyUpTo(entry.commit());
        lastCommit = entry.commit();
        lastTime = entry.time();
    }

    /**
     * Proves or disproves the graphs whose checkpoints are up to a position. All transactions
     * before that position must have been recorded.
     */
    void verifyUpTo(long position) {
        while (!unproven.isEmpty() && unproven.element().position() <= position) {
            Subscriber next = unproven.remove();
            next.setContinuity(next.checkpoint().witness().filter(this::holds).isPresent());
        }
    }

    private boolean holds(Witness witness) {
        if (!witness.server().database().equals(server.database())) {
            return false;
        }
        if (lastCommit >= witness.commit()) {
            return lastCommit == witness.commit() && lastTime == witness.time();
        }
        if (from <= witness.commit()) {
            // the witness of a snapshot has no transaction that the log could show
            return witness.time() == 0 && witness.server().equals(server);
        }
        return witness.server().equals(server)
                || (witness.server().timeline() == server.timeline() && from > witness.floor());
    }

    /** The witness of a proven graph that has the transactions before a position. */
    Witness advance(Witness before, long position) {
        if (lastCommit >= position) {
            return Witness.ofSnapshot(server, position, before.floor());
        }
        return lastCommit > before.commit()
                ? new Witness(server, lastCommit, lastTime, before.floor())
                : new Witness(server, before.commit(), before.time(), before.floor());
    }

    ChangeLog.Identity server() {
        return server;
    }
}
