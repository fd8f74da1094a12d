package dev.hedgerow.store.commit;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.log.MessageReader;
import dev.hedgerow.store.log.MessageWriter;

/**
 * The prepared part of a transaction in one group. Until it is resolved, it locks what it writes
 * exclusively, and what it has read against writes.
 */
public final class Intent {
    private final Key record;
    private final CommitTimestamp stamp;
    private final Proposal.Reads reads;
    private final Proposal.Writes writes;
    private final KeyLocks locks;

    Intent(Key record, CommitTimestamp stamp, Proposal.Reads reads, Proposal.Writes writes) {
        this.record = record;
        this.stamp = stamp;
        this.reads = reads;
        this.writes = writes;
        locks = KeyLocks.of(reads, writes);
    }

    public static Intent decode(byte[] bytes) {
        var in = new MessageReader(bytes);
        return new Intent(
                in.key(), in.stamp(), ProposalFormat.reads(in), ProposalFormat.writes(in));
    }

    /** The form in the log and in the storage. */
    public byte[] encode() {
        var out = new MessageWriter().key(record).stamp(stamp);
        ProposalFormat.write(out, reads, writes);
        return out.message();
    }

    /** The key of the transaction record. */
    public Key record() {
        return record;
    }

    /** The timestamp of the prepare. That of the commit is later. */
    public CommitTimestamp stamp() {
        return stamp;
    }

    /** Whether the result of a read depends on the outcome of this transaction. */
    public boolean affects(KeyRange keys, CommitTimestamp read) {
        return read.isAfter(stamp) && locks.writesIn(keys);
    }

    Proposal.Writes writes() {
        return writes;
    }

    KeyLocks locks() {
        return locks;
    }
}
