package dev.hedgerow.simulationruntime;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs all simulated threads on the platform thread that created it, one at a time, each until it
 * blocks. All code here runs on this carrier thread or on a virtual thread mounted on it, so it
 * needs no locks.
 */
final class Scheduler implements Executor {
    private final Thread carrier = Thread.currentThread();
    private final Thread.Builder builder = SchedulerHook.builder(this);
    private final RandomGenerator random;
    private final Trace trace;
    private final long eventsMax;
    private final List<SimulatedThread> runnable = new ArrayList<>();

    /** Threads of paused processes that could run. */
    private final List<SimulatedThread> paused = new ArrayList<>();

    private final Set<SimulatedThread> threads = new LinkedHashSet<>();
    private final Map<Runnable, SimulatedThread> byContinuation = new HashMap<>();
    private final PriorityQueue<Timer> timers = new PriorityQueue<>(Timer::compare);
    private volatile @Nullable SimulatedThread running;
    private volatile @Nullable SimulationFailure broken;
    private @Nullable SimulatedThread starting;
    private @Nullable SimulatedThread previous;
    private volatile boolean closed;
    private long nanos;
    private long events;
    private long switches;
    private long timersMade;

    Scheduler(RandomGenerator random, Trace trace, long eventsMax) {
        if (carrier.isVirtual()) {
            throw new IllegalStateException("a world needs a platform thread to run on");
        }
        this.random = random;
        this.trace = trace;
        this.eventsMax = eventsMax;
    }

    /** An action at a simulated time, unless its process has ended or it was cancelled. */
    static final class Timer {
        private final long nanos;
        private final long order;
        private final ProcessLifetime processLifetime;
        private final Runnable action;
        private boolean cancelled;

        private Timer(long nanos, long order, ProcessLifetime processLifetime, Runnable action) {
            this.nanos = nanos;
            this.order = order;
            this.processLifetime = processLifetime;
            this.action = action;
        }

        private static int compare(Timer first, Timer second) {
            return first.nanos == second.nanos
                    ? Long.compare(first.order, second.order)
                    : Long.compare(first.nanos, second.nanos);
        }

        void cancel() {
            cancelled = true;
        }
    }

    /** Called by the JDK when a simulated thread can continue. */
    @Override
    public void execute(Runnable continuation) {
        if (closed) {
            return;
        }
        Thread caller = Thread.currentThread();
        if (!caller.equals(carrier) && !isSimulated(caller)) {
            // An exception would end the caller, which can be a thread of the JDK that all others
            // need.
            broken = intruded(caller);
            return;
        }
        var thread = starting == null ? byContinuation.get(continuation) : starting;
        if (thread == null) {
            // a killed thread never runs again
            return;
        }
        if (thread.continuation() == null) {
            thread.continuation(continuation);
            byContinuation.put(continuation, thread);
        }
        if (thread.canRun()) {
            (thread.life().isPaused() ? paused : runnable).add(thread);
        }
    }

    private static SimulationFailure intruded(Thread caller) {
        return new SimulationFailure(
                ("Thread '%s' resumed a simulated thread from outside. The cause is a contended"
                                + " synchronized block, a timed wait of the JDK, or a"
                                + " thread that the world did not start")
                        .formatted(caller.getName()));
    }

    Thread start(String name, ProcessLifetime processLifetime, Runnable body) {
        var thread = new SimulatedThread(name, processLifetime);
        if (processLifetime.isOver() || closed) {
            throw new IllegalStateException(
                    "%s was started in a life of %s that is over"
                            .formatted(name, processLifetime.server()));
        }
        Thread virtual = builder.name(name).unstarted(() -> live(thread, body));
        thread.attach(virtual);
        threads.add(thread);
        trace.add(nanos, name, "start");
        starting = thread;
        try {
            virtual.start();
        } finally {
            starting = null;
        }
        return virtual;
    }

    private void live(SimulatedThread thread, Runnable body) {
        try {
            body.run();
        } catch (Throwable e) {
            if (broken == null) {
                broken = new SimulationFailure(thread.name() + " threw " + e, e);
            }
        } finally {
            thread.end();
            forget(thread);
            trace.add(nanos, thread.name(), "end");
        }
    }

    private void forget(SimulatedThread thread) {
        threads.remove(thread);
        var continuation = thread.continuation();
        if (continuation != null) {
            byContinuation.remove(continuation);
        }
    }

    /** Stops the threads of a process at their current position, until it is resumed. */
    void pause(ProcessLifetime processLifetime) {
        trace.add(nanos, processLifetime.server(), "pause");
        processLifetime.pause(true);
        move(processLifetime, runnable, paused);
    }

    void resume(ProcessLifetime processLifetime) {
        trace.add(nanos, processLifetime.server(), "resume");
        processLifetime.pause(false);
        move(processLifetime, paused, runnable);
    }

    private static void move(
            ProcessLifetime processLifetime, List<SimulatedThread> from, List<SimulatedThread> to) {
        var moved = from.stream().filter(thread -> thread.life() == processLifetime).toList();
        from.removeAll(moved);
        to.addAll(moved);
    }

    /** Kills the threads of a process at their current position. They do not unwind. */
    void kill(ProcessLifetime processLifetime) {
        trace.add(nanos, processLifetime.server(), "crash");
        processLifetime.end();
        runnable.removeIf(thread -> thread.life() == processLifetime);
        paused.removeIf(thread -> thread.life() == processLifetime);
        threads.stream()
                .filter(thread -> thread.life() == processLifetime)
                .toList()
                .forEach(this::forget);
    }

    Timer timer(long fromNow, ProcessLifetime processLifetime, Runnable action) {
        long at = nanos + Math.max(0, fromNow);
        var timer = new Timer(at < 0 ? Long.MAX_VALUE : at, timersMade++, processLifetime, action);
        timers.add(timer);
        return timer;
    }

    /** The simulated thread that calls this method. */
    SimulatedThread current() {
        var thread = running;
        if (thread == null || !thread.is(Thread.currentThread())) {
            throw new IllegalStateException(
                    "'%s' is no thread of this world: only those may wait in it"
                            .formatted(Thread.currentThread().getName()));
        }
        return thread;
    }

    boolean isSimulated(Thread thread) {
        var now = running;
        return now != null && now.is(thread);
    }

    /**
     * Lets other threads run first, at random: code that reads the time can be interrupted there.
     */
    @SuppressWarnings("ThreadPriorityCheck") // the scheduler belongs to this class
    void yieldAtRandom() {
        if (isSimulated(Thread.currentThread()) && random.nextInt(8) == 0) {
            Thread.yield();
        }
    }

    /** Runs all threads until the body has ended. The others stop at their current position. */
    void play(String name, ProcessLifetime processLifetime, Runnable body) {
        if (!Thread.currentThread().equals(carrier)) {
            throw new IllegalStateException("a world is played on the thread that made it");
        }
        var ended = new boolean[1];
        start(
                name,
                processLifetime,
                () -> {
                    body.run();
                    ended[0] = true;
                });
        try {
            while (!ended[0]) {
                step(name);
                failIfBroken();
            }
        } finally {
            closed = true;
            runnable.clear();
            paused.clear();
            timers.clear();
            threads.clear();
            byContinuation.clear();
        }
    }

    private void step(String goal) {
        if (++events > eventsMax) {
            throw new SimulationFailure("More than %,d events".formatted(eventsMax) + report());
        }
        if (!runnable.isEmpty()) {
            resume(draw());
            return;
        }
        var timer = timers.poll();
        if (timer == null) {
            throw new SimulationFailure(
                    "Nothing can run and no timer is set, but '%s' has not ended".formatted(goal)
                            + report());
        }
        if (!timer.cancelled && !timer.processLifetime.isOver()) {
            nanos = Math.max(nanos, timer.nanos);
            trace.add(nanos, timer.processLifetime.server(), "timer");
            timer.action.run();
        }
    }

    private SimulatedThread draw() {
        int index = random.nextInt(runnable.size());
        var drawn = runnable.get(index);
        var last = runnable.removeLast();
        if (last != drawn) {
            runnable.set(index, last);
        }
        return drawn;
    }

    private void resume(SimulatedThread thread) {
        trace.add(nanos, thread.name(), "run");
        if (thread != previous) {
            switches++;
            previous = thread;
        }
        running = thread;
        try {
            thread.resume();
        } finally {
            running = null;
        }
    }

    private void failIfBroken() {
        var failure = broken;
        if (failure != null) {
            throw new SimulationFailure(failure.getMessage() + report(), failure);
        }
    }

    private String report() {
        closed = true;
        String events = trace.last().stream().collect(Collectors.joining("\n    ", "\n    ", ""));
        String waiting =
                threads.stream()
                        .map(thread ->
                                thread.describe(
                                        runnable.contains(thread) || paused.contains(thread)))
                        .collect(Collectors.joining("\n    ", "\n    ", ""));
        return "\n  last events:" + events + "\n  threads:" + waiting;
    }

    void note(String thread, String event) {
        trace.add(nanos, thread, event);
    }

    long nanos() {
        return nanos;
    }

    long switches() {
        return switches;
    }
}
