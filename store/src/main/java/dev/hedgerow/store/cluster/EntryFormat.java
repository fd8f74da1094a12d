package dev.hedgerow.store.cluster;

import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.commit.Intent;
import dev.hedgerow.store.log.EntryLog.Entry;
import dev.hedgerow.store.log.EntryLog.RemoteCommit;
import dev.hedgerow.store.log.EntryLog.Versioned;
import dev.hedgerow.store.log.MessageReader;
import dev.hedgerow.store.log.MessageWriter;
import dev.hedgerow.store.log.TransactionId;
import java.util.List;

/** The form of an entry in the replicated log. */
final class EntryFormat {
    private static final int FORMAT = 2;

    /** The same without intents. */
    private static final int FORMAT_MIN = 1;

    /** In place of the format: the leader of the entry's term has released its lease. */
    private static final int RELEASE = 0;

    private EntryFormat() {}

    static byte[] write(Entry entry) {
        return new MessageWriter()
                .number(FORMAT)
                .number(entry.previous())
                .stamp(entry.stamp())
                .all(
                        entry.writes(),
                        (out, write) ->
                                out.key(write.key()).stamp(write.stamp()).bytes(write.value()))
                .all(
                        entry.transactions(),
                        (out, commit) -> {
                            var _ = transaction(out, commit.transaction()).stamp(commit.stamp());
                        })
                .all(entry.prepared(), (out, intent) -> out.bytes(intent.encode()))
                .all(entry.resolved(), MessageWriter::key)
                .message();
    }

    static byte[] release() {
        return new MessageWriter().number(RELEASE).message();
    }

    static boolean isRelease(byte[] message) {
        return new MessageReader(message).integer() == RELEASE;
    }

    static Entry read(byte[] message) {
        var in = new MessageReader(message);
        int format = in.integer();
        if (format < FORMAT_MIN || format > FORMAT) {
            throw new IllegalStateException(
                    "This release cannot read log entries of format %d".formatted(format));
        }
        return new Entry(
                in.number(),
                in.stamp(),
                in.all(each -> new Versioned(each.key(), each.stamp(), each.bytes())),
                in.all(each -> new RemoteCommit(transaction(each), each.stamp())),
                format == FORMAT_MIN ? List.of() : in.all(each -> Intent.decode(each.bytes())),
                format == FORMAT_MIN ? List.of() : in.all(MessageReader::key));
    }

    static MessageWriter transaction(MessageWriter out, TransactionId transaction) {
        return out.text(transaction.node().value())
                .number(transaction.session())
                .number(transaction.number());
    }

    static TransactionId transaction(MessageReader in) {
        return new TransactionId(new InstanceId(in.text()), in.number(), in.number());
    }
}
