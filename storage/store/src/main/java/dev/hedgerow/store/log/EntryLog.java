package dev.hedgerow.store.log;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.commit.Intent;
import java.time.Duration;
import java.util.List;

/**
 * The log of commits: entries in one order, each durable before it is visible. A store of one
 * server has a {@link LocalLog}.
 */
public interface EntryLog extends AutoCloseable {
    /**
     * Checks that an entry can be proposed, and resolves the outcome of an entry in doubt, which
     * {@link #applied} then shows.
     *
     * @throws dev.hedgerow.kernel.HedgerowException DISK_FULL if nothing was written; can be called
     *     again
     */
    void prepare();

    /** The Raft group whose log this is. */
    int group();

    /**
     * Reserves consecutive timestamps for the next entry, and returns the first one. Later reads
     * wait for {@link #release}.
     *
     * @throws dev.hedgerow.kernel.HedgerowException if there are none now; can be called again
     */
    CommitTimestamp reserve(int count);

    /** Ends the reservation. It is not called while the outcome of the entry is unknown. */
    void release();

    /**
     * Proposes the entry after {@link #applied}, and returns when it is durable and visible here.
     * One caller at a time.
     *
     * @param visible called when the entry is visible, before watches fire
     * @throws dev.hedgerow.kernel.HedgerowException if the outcome of the entry is unknown: with
     *     DISK_FULL until {@link #prepare} succeeds, otherwise until the log is opened again
     */
    void propose(Entry entry, Runnable visible);

    /**
     * How long to wait for more transactions before an entry while many arrive. Zero if an entry
     * costs little.
     */
    Duration linger();

    /** The newest entry that is applied here. */
    Position applied();

    @Override
    void close();

    /** The number of an entry, from 1, and its newest timestamp. */
    record Position(long index, CommitTimestamp stamp) {}

    /**
     * Validated writes, which every server applies in the same way, without a clock or cache.
     *
     * @param previous the index of the previous entry
     * @param stamp the newest stamp in it
     * @param transactions those of other servers, which learn their outcome from the entry
     * @param prepared new intents
     * @param resolved the records of intents that end. Their writes have earlier timestamps than
     *     the entry.
     */
    record Entry(
            long previous,
            CommitTimestamp stamp,
            List<Versioned> writes,
            List<RemoteCommit> transactions,
            List<Intent> prepared,
            List<Key> resolved) {}

    /**
     * One version of a key. {@code value} begins with the kind byte. A row of a bulk load has the
     * timestamp of the load's begin.
     */
    record Versioned(Key key, CommitTimestamp stamp, byte[] value) {}

    /** The commit of a transaction whose function ran on another server. */
    record RemoteCommit(TransactionId transaction, CommitTimestamp stamp) {}
}
