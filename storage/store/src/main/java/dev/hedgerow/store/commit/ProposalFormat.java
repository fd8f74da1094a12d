package dev.hedgerow.store.commit;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.commit.Proposal.StampedPut;
import dev.hedgerow.store.log.EntryLog.Versioned;
import dev.hedgerow.store.log.MessageReader;
import dev.hedgerow.store.log.MessageWriter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/** The form in which a server sends what a transaction has read and writes. */
public final class ProposalFormat {
    private static final int PUT = 0;
    private static final int DELETE = 1;
    private static final int PUT_STAMPED = 2;

    private static final int ADD = 3;
    private static final int MAX = 4;
    private static final int MIN = 5;

    /** Before a change of a counter that has a limit. */
    private static final int LIMITED = 6;

    private static final int EDIT = 7;
    private static final int DISCARD = 8;

    // the phases
    private static final int COMMIT = 0;
    private static final int PREPARE = 1;
    private static final int RESOLVE = 2;
    private static final int ABORT = 3;

    private ProposalFormat() {}

    public static void write(MessageWriter out, Proposal.Reads reads, Proposal.Writes writes) {
        out.stamp(reads.stamp())
                .all(reads.keys(), MessageWriter::key)
                .all(reads.ranges(), MessageWriter::range);
        out.all(
                        writes.changes().entrySet(),
                        (to, change) -> change(to.key(change.getKey()), change.getValue()))
                .all(
                        writes.stamped(),
                        (to, put) -> {
                            offsets(to.bytes(put.key()), put.keyOffsets());
                            change(to, put.value());
                        })
                .all(writes.conflicts(), MessageWriter::key)
                .all(
                        writes.loaded(),
                        (to, row) -> to.key(row.key()).stamp(row.stamp()).bytes(row.value()))
                .number(writes.bytes());
        switch (writes.phase()) {
            case Proposal.Phase.Commit _ -> out.number(COMMIT);
            case Proposal.Phase.Prepare(Key record) -> out.number(PREPARE).key(record);
            case Proposal.Phase.Resolve(Key record, var commit) -> {
                out.number(commit.isPresent() ? RESOLVE : ABORT).key(record);
                commit.ifPresent(out::stamp);
            }
        }
    }

    private static Proposal.Phase phase(MessageReader in) {
        int kind = in.integer();
        return switch (kind) {
            case COMMIT -> Proposal.Phase.COMMIT;
            case PREPARE -> new Proposal.Phase.Prepare(in.key());
            case RESOLVE -> new Proposal.Phase.Resolve(in.key(), Optional.of(in.stamp()));
            case ABORT -> new Proposal.Phase.Resolve(in.key(), Optional.empty());
            default ->
                    throw new IllegalArgumentException(
                            "Internal error, please report it: a commit request has the unknown phase "
                                    + kind);
        };
    }

    private static void offsets(MessageWriter out, int[] offsets) {
        out.number(offsets.length);
        for (int offset : offsets) {
            out.number(offset);
        }
    }

    private static void change(MessageWriter out, Change change) {
        switch (change) {
            case Change.Put(byte[] value) -> out.number(PUT).bytes(value);
            case Change.Delete(var keptUpTo) when keptUpTo.equals(CommitTimestamp.MAX) ->
                    out.number(DELETE);
            case Change.Delete(var keptUpTo) -> out.number(DISCARD).stamp(keptUpTo);
            case Change.Edit(List<byte[]> edits) ->
                    out.number(EDIT).all(edits, MessageWriter::bytes);
            case Change.PutStamped(byte[] value, int[] offsets) ->
                    offsets(out.number(PUT_STAMPED).bytes(value), offsets);
            case Change.InPlace(var counter, long operand, long limit) -> {
                if (limit != Change.InPlace.NO_LIMIT) {
                    out.number(LIMITED).number(limit);
                }
                out.number(code(counter)).number(operand);
            }
        }
    }

    private static int code(Change.Counter counter) {
        return switch (counter) {
            case ADD -> ADD;
            case MAX -> MAX;
            case MIN -> MIN;
        };
    }

    public static Proposal.Reads reads(MessageReader in) {
        return new Proposal.Reads(
                in.stamp(),
                new HashSet<>(in.all(MessageReader::key)),
                in.all(MessageReader::range));
    }

    public static Proposal.Writes writes(MessageReader in) {
        var changes = new HashMap<Key, Change>();
        int count = in.integer();
        for (int i = 0; i < count; i++) {
            changes.put(in.key(), change(in));
        }
        List<StampedPut> stamped =
                in.all(each ->
                        new StampedPut(
                                each.bytes(), offsets(each), (Change.PutStamped) change(each)));
        return new Proposal.Writes(
                changes,
                stamped,
                new HashSet<>(in.all(MessageReader::key)),
                in.all(row -> new Versioned(row.key(), row.stamp(), row.bytes())),
                in.number(),
                phase(in));
    }

    private static int[] offsets(MessageReader in) {
        var offsets = new int[in.integer()];
        for (int i = 0; i < offsets.length; i++) {
            offsets[i] = in.integer();
        }
        return offsets;
    }

    private static Change change(MessageReader in) {
        int kind = in.integer();
        return switch (kind) {
            case PUT -> new Change.Put(in.bytes());
            case DELETE -> new Change.Delete();
            case DISCARD -> new Change.Delete(in.stamp());
            case EDIT -> new Change.Edit(in.all(MessageReader::bytes));
            case PUT_STAMPED -> new Change.PutStamped(in.bytes(), offsets(in));
            case LIMITED -> {
                long limit = in.number();
                yield inPlace(in, in.integer(), limit);
            }
            default -> inPlace(in, kind, Change.InPlace.NO_LIMIT);
        };
    }

    private static Change.InPlace inPlace(MessageReader in, int kind, long limit) {
        var counter =
                switch (kind) {
                    case ADD -> Change.Counter.ADD;
                    case MAX -> Change.Counter.MAX;
                    case MIN -> Change.Counter.MIN;
                    default ->
                            throw new IllegalArgumentException(
                                    "Internal error, please report it: a commit request has the unknown change type "
                                            + kind);
                };
        return new Change.InPlace(counter, in.number(), limit);
    }
}
