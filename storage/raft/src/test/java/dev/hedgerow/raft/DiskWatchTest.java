package dev.hedgerow.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.consensus.LogPosition;
import dev.hedgerow.consensus.ReplicatedLog;
import dev.hedgerow.consensus.StateMachine;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Task;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three logs whose state machines can hang, like a store on a disk that does not answer. */
@SystemTier
@Timeout(120)
final class DiskWatchTest {

    private final Environment environment = Environment.system();

    private static final class Machine implements StateMachine {
        private final Semaphore disk = new Semaphore(1);
        private final BlockingQueue<Machine> leaders;
        private final RatisLog log;
        private volatile long term;

        Machine(RatisLog log, BlockingQueue<Machine> leaders) {
            this.log = log;
            this.leaders = leaders;
        }

        @Override
        public LogPosition applied() {
            return LogPosition.START;
        }

        @Override
        public void apply(LogPosition position, byte[] entry) {
            disk.acquireUninterruptibly();
            disk.release();
        }

        @Override
        public void elected(long inTerm) {}

        @Override
        public void startLeading(long inTerm) {
            term = inTerm;
            leaders.add(this);
        }

        @Override
        public void stopLeading() {
            leaders.remove(this);
        }

        @Override
        public void releaseLeadership(long inTerm) {}

        ReplicatedLog.Outcome append() {
            return log.append(term, new byte[1]);
        }
    }

    @Test
    void leaderWhoseDiskHangsIsReplaced(@TempDir Path folder) throws InterruptedException {
        var leaders = new LinkedBlockingQueue<Machine>();
        List<Machine> machines =
                new TestCluster(folder)
                        .options(3).stream()
                                .map(options ->
                                        new Machine(
                                                new RatisLog(
                                                        options, environment, LogListener.NONE),
                                                leaders))
                                .toList();
        machines.forEach(machine -> machine.log.start(machine));
        try {
            Machine first = leaders.take();
            // a pause of this process also causes an election, which says nothing about the disk
            for (int elections = 0; ; elections++) {
                assertThat(elections).as("elections without a stalled disk").isLessThan(10);
                while (first.append() != ReplicatedLog.Outcome.APPLIED) {
                    first = leaders.take();
                }
                Machine hanging = first;
                hanging.disk.acquire();
                try {
                    Task<?> _ = Task.call(environment.threads(), "append", hanging::append);
                    Machine next = leaders.poll(30, TimeUnit.SECONDS);

                    assertThat(next).isNotNull().isNotSameAs(hanging);
                    first = Objects.requireNonNull(next);
                    if (hanging.log.disk().failure().isPresent()) {
                        assertThat(first.append()).isEqualTo(ReplicatedLog.Outcome.APPLIED);
                        return;
                    }
                } finally {
                    hanging.disk.release();
                }
            }
        } finally {
            machines.forEach(machine -> machine.log.close());
        }
    }
}
