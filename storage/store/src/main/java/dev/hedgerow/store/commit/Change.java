package dev.hedgerow.store.commit;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.version.VersionEdit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The change of one key in a transaction. */
public sealed interface Change {
    /** A new value. */
    record Put(byte[] value) implements Change {}

    /**
     * A tombstone.
     *
     * @param keptUpTo see {@link dev.hedgerow.store.Transaction#discard}; MAX to keep all versions
     */
    record Delete(CommitTimestamp keptUpTo) implements Change {
        public Delete() {
            this(CommitTimestamp.MAX);
        }
    }

    /** Changes of stored versions, as a sequence of encoded {@link VersionEdit}s. */
    record Edit(List<byte[]> edits) implements Change {}

    /** A value with timestamps at these offsets, which the commit fills in. */
    record PutStamped(byte[] value, int[] stampOffsets) implements Change {}

    /**
     * A change of a counter without a read.
     *
     * @param limit the transaction runs again if the result is above it
     */
    record InPlace(Counter counter, long operand, long limit) implements Change {
        public static final long NO_LIMIT = Long.MAX_VALUE;

        /** Both changes of the same counter, one after the other. */
        InPlace then(InPlace next) {
            return new InPlace(
                    counter, counter.combine(operand, next.operand), Math.min(limit, next.limit));
        }
    }

    /** The operation of an in-place write. */
    enum Counter {
        ADD,
        MAX,
        MIN;

        long combine(@Nullable Long current, long operand) {
            if (current == null) {
                return operand;
            }
            return switch (this) {
                case ADD -> Math.addExact(current, operand);
                case MAX -> Math.max(current, operand);
                case MIN -> Math.min(current, operand);
            };
        }
    }
}
