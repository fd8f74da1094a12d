package dev.hedgerow.store.cluster;

import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.commit.Intent;
import dev.hedgerow.store.log.EntryLog.Entry;
import dev.hedgerow.store.log.EntryLog.RemoteCommit;
import dev.hedgerow.store.log.EntryLog.Versioned;
import dev.hedgerow.store.log.MessageReader;
import dev.hedgerow.store.log.MessageWriter;
import dev.hedgerow.store.log.TransactionId;
import org.jspecify.annotations.Nullable;

/** The form of an entry in the replicated log. */
final class EntryFormat {
    private static final int FORMAT = 2;

    /** In place of the format: the leader of the entry's term has released its lease. */
    private static final int RELEASE = 0;

    /** About what a write or a commit needs in addition to its key and value. */
    private static final int OVERHEAD = 32;

    private EntryFormat() {}

    static byte[] write(Entry entry) {
        int bytes = OVERHEAD * (4 + entry.transactions().size());
        for (Versioned write : entry.writes()) {
            bytes += OVERHEAD + write.key().bytes().length + write.value().length;
        }
        return new MessageWriter(bytes)
                .number(FORMAT)
                .number(entry.previous())
                .stamp(entry.stamp())
                .all(
                        entry.writes(),
                        (out, write) ->
                                out.key(write.key()).stamp(write.stamp()).bytes(write.value()))
                .all(entry.transactions(), new Commits()::write)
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
        if (format != FORMAT) {
            throw new IllegalStateException(
                    "This release cannot read log entries of format %d".formatted(format));
        }
        return new Entry(
                in.number(),
                in.stamp(),
                in.all(each -> new Versioned(each.key(), each.stamp(), each.bytes())),
                in.all(new Commits()::read),
                in.all(each -> Intent.decode(each.bytes())),
                in.all(MessageReader::key));
    }

    /**
     * The commits of one entry. An empty name stands for the server and the session of the commit
     * before.
     */
    private static final class Commits {
        private @Nullable TransactionId last;

        void write(MessageWriter out, RemoteCommit commit) {
            TransactionId id = commit.transaction();
            if (last != null
                    && last.session() == id.session()
                    && last.member().equals(id.member())) {
                out.text("");
            } else {
                out.text(id.member().value()).number(id.session());
            }
            out.number(id.number()).stamp(commit.stamp());
            last = id;
        }

        RemoteCommit read(MessageReader in) {
            String member = in.text();
            last =
                    last != null && member.isEmpty()
                            ? new TransactionId(last.member(), last.session(), in.number())
                            : new TransactionId(new InstanceId(member), in.number(), in.number());
            return new RemoteCommit(last, in.stamp());
        }
    }
}
