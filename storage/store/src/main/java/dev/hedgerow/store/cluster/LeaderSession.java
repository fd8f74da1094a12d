package dev.hedgerow.store.cluster;

import dev.hedgerow.store.log.TransactionId;
import java.util.HashSet;
import java.util.Set;

/**
 * The newest session of a server at its leader. The network can repeat a request, so the session
 * accepts each transaction once.
 *
 * <p>A server begins another session after a lost request. Therefore few numbers are ahead of a
 * missing one.
 */
final class LeaderSession {
    private final long number;

    /** Every transaction before this one has arrived. */
    private long next = 1;

    private final Set<Long> ahead = new HashSet<>();

    LeaderSession(long number) {
        this.number = number;
    }

    long number() {
        return number;
    }

    /** Whether the transaction belongs to this session and arrives for the first time. */
    boolean accept(TransactionId transaction) {
        if (transaction.session() != number
                || transaction.number() < next
                || !ahead.add(transaction.number())) {
            return false;
        }
        while (ahead.remove(next)) {
            next++;
        }
        return true;
    }
}
