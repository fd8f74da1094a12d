package dev.hedgerow.simulation;

import dev.hedgerow.consensus.LogPosition;
import dev.hedgerow.consensus.Membership;
import dev.hedgerow.consensus.ReplicatedLog;
import dev.hedgerow.consensus.StateMachine;
import dev.hedgerow.kernel.Environment;
import java.nio.ByteBuffer;

/** Replicated logs that lack one protection, to test the checkers. */
final class BrokenLogs {
    /** The balance with which accounts are opened, as a stored value. */
    private static final long OPENING_BALANCE = 100;

    private BrokenLogs() {}

    /** A replica applies some values with its own time in them. */
    static ReplicatedLog withClockInApply(Environment environment, ReplicatedLog log) {
        return new ReplicatedLog() {
            @Override
            public void start(StateMachine stateMachine) {
                log.start(withClock(stateMachine, environment));
            }

            @Override
            public Outcome append(long term, byte[] entry) {
                return log.append(term, entry);
            }

            @Override
            public Membership membership() {
                return log.membership();
            }

            @Override
            public void close() {
                log.close();
            }
        };
    }

    private static StateMachine withClock(StateMachine machine, Environment environment) {
        return new StateMachine() {
            @Override
            public LogPosition applied() {
                return machine.applied();
            }

            @Override
            public void apply(LogPosition position, byte[] entry) {
                byte[] own = entry.clone();
                ByteBuffer bytes = ByteBuffer.wrap(own);
                for (int at = 0; at <= own.length - Long.BYTES; at++) {
                    if (bytes.getLong(at) == OPENING_BALANCE) {
                        bytes.putLong(at, environment.clock().nanos());
                    }
                }
                machine.apply(position, own);
            }

            @Override
            public void elected(long term) {
                machine.elected(term);
            }

            @Override
            public void startLeading(long term) {
                machine.startLeading(term);
            }

            @Override
            public void stopLeading() {
                machine.stopLeading();
            }

            @Override
            public void releaseLeadership(long term) {
                machine.releaseLeadership(term);
            }
        };
    }
}
