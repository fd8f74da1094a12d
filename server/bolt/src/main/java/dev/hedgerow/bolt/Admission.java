package dev.hedgerow.bolt;

import dev.hedgerow.core.access.Principal;

/**
 * The quotas of requests and of the memory for their bodies, which Bolt shares with the other
 * ports.
 */
@FunctionalInterface
public interface Admission {
    /**
     * Counts an open transaction, or a large message, as a request of a token.
     *
     * @throws dev.hedgerow.kernel.HedgerowException OVERLOADED
     */
    Ticket admit(Principal principal);

    /** A running request. One thread uses it. */
    interface Ticket extends AutoCloseable {
        /**
         * Reserves memory.
         *
         * @throws dev.hedgerow.kernel.HedgerowException OVERLOADED; REQUEST_TOO_LARGE
         */
        void reserve(long bytes);

        void release(long bytes);

        /** Ends the request, and returns its memory. */
        @Override
        void close();
    }
}
