package dev.hedgerow.fleet;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Heartbeat of a server. Every {@link Fleet#BEAT} it renews the instance, reports the free disk
 * space of its volume and marks instances without a heartbeat as lost. It retries failures with the
 * next beat. Only a newer incarnation of the instance ends it.
 */
public final class Heartbeat implements AutoCloseable {
    private final Fleet fleet;
    private final Clock clock;
    private final Instance server;
    private final Supplier<List<InstanceId>> heard;
    private final Supplier<VolumeSpace> space;
    private final Runnable deposed;
    private final ReentrantLock mutex = new ReentrantLock();
    private final Condition changed = mutex.newCondition();
    private boolean closed;

    Heartbeat(
            Fleet fleet,
            Environment environment,
            Instance server,
            Supplier<List<InstanceId>> heard,
            Supplier<VolumeSpace> space,
            Runnable deposed) {
        this.fleet = fleet;
        this.clock = environment.clock();
        this.server = server;
        this.heard = heard;
        this.space = space;
        this.deposed = deposed;
        // The thread is dedicated, because measuring a disk may block in native code.
        environment.threads().startDedicated("presence-" + server.id(), this::beats);
    }

    private void beats() {
        do {
            try {
                fleet.renew(server, heard.get());
                fleet.reportSpace(server, space.get());
                fleet.markUnresponsive(Fleet.SILENCE);
            } catch (HedgerowException e) {
                if (e.failure() == Failure.STALE_EPOCH) {
                    deposed.run();
                    return;
                }
            }
        } while (rested());
    }

    private boolean rested() {
        mutex.lock();
        try {
            var next = clock.deadline(Fleet.BEAT);
            while (!closed && !next.passed(clock)) {
                clock.await(mutex, changed, next.left(clock));
            }
            return !closed;
        } finally {
            mutex.unlock();
        }
    }

    /** Stops the heartbeat. */
    @Override
    public void close() {
        mutex.lock();
        try {
            closed = true;
            changed.signalAll();
        } finally {
            mutex.unlock();
        }
    }
}
