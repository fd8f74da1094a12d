package dev.hedgerow.consensus;

import dev.hedgerow.kernel.InstanceId;
import java.time.Duration;

/** Requests between the servers of a group. They can be lost, repeated, delayed and reordered. */
public interface PeerTransport {
    /** Answers a request. Runs on a thread that can block. */
    @FunctionalInterface
    interface Handler {
        /**
         * @param from the server that sent the request
         */
        byte[] answer(InstanceId from, byte[] request);
    }

    /** Answers the requests of a service with a handler from now on. */
    void serve(String service, Handler handler);

    /**
     * Sends a request and waits for the answer.
     *
     * @throws dev.hedgerow.kernel.HedgerowException UNAVAILABLE if no answer arrives in time. The
     *     other server may have received the request, and may still receive it. Failures of the
     *     handler are thrown as they are.
     */
    byte[] request(InstanceId member, String service, byte[] request, Duration timeout);

    /** The same connections, with separate services for one of the {@link RaftGroups}. */
    default PeerTransport ofGroup(int group) {
        return group == RaftGroups.SYSTEM ? this : new GroupTransport(this, group);
    }
}
