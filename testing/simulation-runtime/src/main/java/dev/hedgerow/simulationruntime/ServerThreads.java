package dev.hedgerow.simulationruntime;

import dev.hedgerow.kernel.Threads;

/**
 * Threads of one run of a server. They end with it. The simulation needs only one kind of thread.
 */
final class ServerThreads implements Threads {
    private final Scheduler scheduler;
    private final ProcessLifetime processLifetime;

    ServerThreads(Scheduler scheduler, ProcessLifetime processLifetime) {
        this.scheduler = scheduler;
        this.processLifetime = processLifetime;
    }

    @Override
    public Thread start(String name, Runnable body) {
        return scheduler.start(processLifetime.server() + "/" + name, processLifetime, body);
    }

    @Override
    public Thread startDedicated(String name, Runnable body) {
        return start(name, body);
    }
}
