package dev.hedgerow.bolt.session;

import dev.hedgerow.bolt.Admission;
import dev.hedgerow.core.access.Principal;
import org.jspecify.annotations.Nullable;

/**
 * What a connection takes from the quotas of its token: one request while it has a transaction or
 * much memory, and the memory of messages and buffered rows.
 */
final class Account {
    /** What a connection has without a quota, and the step in which it takes more. */
    private static final int FREE_BYTES = 256 << 10;

    private final Admission admission;
    private @Nullable Principal principal;
    private Admission.@Nullable Ticket ticket;
    private boolean isInTransaction;
    private long held;
    private long taken;

    Account(Admission admission) {
        this.admission = admission;
    }

    /**
     * @param next null after a {@code LOGOFF}
     */
    void belongTo(@Nullable Principal next) {
        principal = next;
    }

    private Admission.Ticket ticket() {
        if (principal == null) {
            throw Status.violation(
                    "The message is too large for an unauthenticated connection: authenticate first");
        }
        if (ticket == null) {
            ticket = admission.admit(principal);
        }
        return ticket;
    }

    /**
     * @throws dev.hedgerow.kernel.HedgerowException OVERLOADED
     */
    void beginTransaction() {
        var _ = ticket();
        isInTransaction = true;
    }

    void endTransaction() {
        isInTransaction = false;
        release(0);
    }

    /**
     * @throws dev.hedgerow.kernel.HedgerowException OVERLOADED; REQUEST_TOO_LARGE
     */
    void reserve(long bytes) {
        long missing = held + bytes - FREE_BYTES - taken;
        if (missing > 0) {
            ticket().reserve(missing + FREE_BYTES);
            taken += missing + FREE_BYTES;
        }
        held += bytes;
    }

    long held() {
        return held;
    }

    void release(long bytes) {
        held -= bytes;
        if (ticket == null) {
            return;
        }
        long needed = held <= FREE_BYTES ? 0 : held;
        if (needed == 0 && !isInTransaction) {
            ticket.close();
            ticket = null;
            taken = 0;
        } else if (taken > needed + FREE_BYTES) {
            ticket.release(taken - needed);
            taken = needed;
        }
    }
}
