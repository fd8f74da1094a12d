package dev.hedgerow.dynamodb;

import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.store.KeyRange;
import java.util.List;

/**
 * Prevents stale reads. After a read has begun, the owners of the ranges that it reads confirm
 * their ownership. Only then is its timestamp chosen. A single node owns all ranges and confirms
 * nothing.
 */
public interface ReadBarrier {
    /** A barrier for a single node, which owns all ranges. */
    ReadBarrier NONE = (_, _) -> List.of();

    /**
     * The owners of the ranges, as far as this node knows. Can block, and can fail.
     *
     * @return each owner once; empty if this node owns all ranges
     */
    List<Owner> owners(List<KeyRange> ranges, Deadline deadline);

    /** An owner of some ranges. Two objects for the same owner are equal. */
    interface Owner {
        /**
         * Asks the owner for confirmation. Can block; a response after the deadline is ignored.
         *
         * @throws dev.hedgerow.kernel.HedgerowException if the owner does not confirm its ranges
         */
        Confirmation confirm(Deadline deadline);
    }

    /** The response of an owner. */
    enum Confirmation {
        /** It owned its ranges at a time after the request. */
        OWNS,
        /** Some of the ranges have moved to another owner, which must be asked. */
        MOVED
    }
}
