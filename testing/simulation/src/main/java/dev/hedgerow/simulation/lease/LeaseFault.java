package dev.hedgerow.simulation.lease;

import dev.hedgerow.consensus.Membership;
import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.InstanceId;
import java.nio.ByteBuffer;
import java.time.Duration;

/** A protection of the lease that is missing, which the checker must detect. */
public enum LeaseFault {
    NONE,

    /** The lease begins when an answer arrives, and not when the ping was sent. */
    STARTS_WITH_ANSWER {
        @Override
        byte[] answer(byte[] ping, byte[] answer, long nanos) {
            return ByteBuffer.wrap(answer.clone())
                    .putLong(SENT, ByteBuffer.wrap(answer).getLong(SENT) + nanos)
                    .array();
        }
    },

    /** An answer counts, whatever term the other server has. */
    IGNORES_TERMS {
        @Override
        byte[] answer(byte[] ping, byte[] answer, long nanos) {
            return ping;
        }
    },

    /** While the voters change, a majority of the new ones is enough. */
    IGNORES_OLD_VOTERS {
        @Override
        Membership seen(Membership membership) {
            return new Membership(
                    membership.self(),
                    membership.term(),
                    membership.leader(),
                    membership.voters().stream().limit(1).toList());
        }
    },

    /** A new leader serves at once. */
    NO_WAIT {
        @Override
        long released(long released, long term) {
            return term - 1;
        }
    },

    /** A leader serves until a planned transfer succeeds, and its successor does not wait. */
    NOT_RELEASED,

    /**
     * A new leader does not wait although another one followed the leader that released its lease.
     */
    IGNORES_LEADERS_BETWEEN {
        @Override
        long released(long released, long term) {
            return released == 0 ? 0 : term - 1;
        }
    };

    /** The place of the time in the messages of the lease. */
    private static final int SENT = 2 * Long.BYTES;

    /** The term whose leader has released its lease, as a new leader sees it. */
    long released(long released, long term) {
        return released;
    }

    Membership seen(Membership membership) {
        return membership;
    }

    /**
     * The answer that the lease gets.
     *
     * @param nanos between the ping and the answer
     */
    byte[] answer(byte[] ping, byte[] answer, long nanos) {
        return answer;
    }

    /** The transport for a lease with this fault. */
    PeerTransport around(PeerTransport transport, Clock clock) {
        return new PeerTransport() {
            @Override
            public void serve(String service, Handler handler) {
                transport.serve(service, handler);
            }

            @Override
            public byte[] request(
                    InstanceId server, String service, byte[] request, Duration timeout) {
                long sent = clock.nanos();
                byte[] answer = transport.request(server, service, request, timeout);
                return answer(request, answer, clock.nanos() - sent);
            }
        };
    }
}
