package dev.hedgerow.simulationruntime;

import dev.hedgerow.kernel.Environment;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;

/**
 * A simulated machine. Its wall clock can be wrong, and its monotonic clock can run fast or slow.
 * When it crashes, its threads stop at their current position.
 */
public final class SimulatedServer {
    private final Scheduler scheduler;
    private final String name;
    private final RandomGenerator random;
    private final ServerTime time = new ServerTime();
    private ProcessLifetime processLifetime;
    private Environment environment;
    private int crashes;

    SimulatedServer(Scheduler scheduler, String name, RandomGenerator random) {
        this.scheduler = scheduler;
        this.name = name;
        this.random = random;
        this.processLifetime = new ProcessLifetime(name);
        this.environment = born();
    }

    private Environment born() {
        return new Environment(
                new ServerClock(scheduler, processLifetime, time),
                new ServerThreads(scheduler, processLifetime),
                random);
    }

    public String name() {
        return name;
    }

    ProcessLifetime life() {
        return processLifetime;
    }

    /**
     * Clock, threads and random numbers for the current run of the server. Code of the server gets
     * it as a parameter.
     */
    public Environment environment() {
        return environment;
    }

    /**
     * Stops every thread of the server permanently, without unwinding it. Its locks stay held, so
     * objects that survive the crash must not share a lock with the server. Timers are deleted. The
     * next run can begin at once. A thread that crashes its own server does not return.
     */
    public void crash() {
        var over = processLifetime;
        crashes++;
        processLifetime = new ProcessLifetime(name);
        environment = born();
        scheduler.kill(over);
        if (scheduler.isSimulated(Thread.currentThread()) && scheduler.current().life() == over) {
            while (over.isOver()) {
                LockSupport.park();
            }
        }
    }

    /**
     * Stops every thread of the server at its current position, as SIGSTOP does. The clocks go on.
     * A thread outside of the server must not wait for a lock that a thread of the server holds.
     */
    public void pause() {
        scheduler.pause(processLifetime);
    }

    /** Continues the threads of a paused server. */
    public void resume() {
        scheduler.resume(processLifetime);
    }

    /** Moves the wall clock forward or back. */
    public void jump(Duration by) {
        scheduler.note(name, "clock jumps");
        time.jump(by);
    }

    /** Moves both clocks forward, as after a suspended machine. No thread runs meanwhile. */
    public void suspended(Duration time) {
        scheduler.note(name, "suspended");
        this.time.pass(time);
    }

    /**
     * Changes the rate of both clocks. Waits that have started keep their length.
     *
     * @param rate seconds of the server for each second of the simulation, above 0
     */
    public void rate(double rate) {
        if (!(rate > 0)) {
            throw new IllegalArgumentException("a clock's rate is over 0: " + rate);
        }
        time.rate(scheduler.nanos(), rate);
    }

    /** The number of crashes. */
    public int crashes() {
        return crashes;
    }
}
