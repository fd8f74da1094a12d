package dev.hedgerow.simulationruntime;

import dev.hedgerow.kernel.Environment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * A simulation from one seed. Create and run it on the same platform thread:
 *
 * {@snippet :
 * var world = new SimulatedWorld(seed);
 * var node = world.node("a");
 * world.play(() -> {
 *     node.world().threads().start("worker", () -> work(node.world()));
 *     world.outside().clock().sleep(Duration.ofSeconds(5));
 *     node.crash();
 * });
 * }
 */
public final class SimulatedWorld {
    /** The default limit for events, against endless loops. */
    public static final long EVENTS_MAX = 5_000_000;

    private final long seed;
    private final SplittableRandom root;
    private final Trace trace;
    private final Scheduler scheduler;
    private final SimulatedServer outside;
    private final List<SimulatedServer> servers = new ArrayList<>();

    public SimulatedWorld(long seed) {
        this(seed, EVENTS_MAX, false);
    }

    /**
     * @param wholeTrace whether to keep every event as text, to compare runs
     */
    SimulatedWorld(long seed, long eventsMax, boolean wholeTrace) {
        this.seed = seed;
        root = new SplittableRandom(seed);
        trace = new Trace(wholeTrace);
        scheduler = new Scheduler(root.split(), trace, eventsMax);
        outside = new SimulatedServer(scheduler, "outside", root.split());
    }

    /** A new machine with this name. */
    public SimulatedServer server(String name) {
        var server = new SimulatedServer(scheduler, name, root.split());
        servers.add(server);
        return server;
    }

    /** An environment that belongs to no server and survives every crash. */
    public Environment outside() {
        return outside.environment();
    }

    /**
     * Calls an event after this time, unless the simulation has ended. It costs less than a thread,
     * and it must not wait.
     */
    public void after(Duration time, Runnable event) {
        scheduler.timer(time.toNanos(), outside.life(), event);
    }

    /** Random numbers for the events of this simulation. */
    public RandomGenerator random() {
        return root.split();
    }

    /**
     * Runs the body as a thread outside of all servers, with everything that it starts, until it
     * ends. Other threads then stop at their current position. Can be called once.
     *
     * @throws SimulationFailure if a thread throws an exception, including the body; if no thread
     *     can continue; or above the limit of events
     */
    public void play(Runnable body) {
        try {
            scheduler.play("play", outside.life(), body);
        } catch (SimulationFailure e) {
            throw new SimulationFailure("Seed %d: %s".formatted(seed, e.getMessage()), e);
        }
    }

    /** Adds an event to the trace, by which two runs are compared. */
    public void note(String event) {
        scheduler.note("note", event);
    }

    public long seed() {
        return seed;
    }

    /** The simulated time since the start. */
    public Duration elapsed() {
        return Duration.ofNanos(scheduler.nanos());
    }

    /** The number of changes from one thread to another. It proves that threads interleave. */
    public long switches() {
        return scheduler.switches();
    }

    /** The number of crashes of all servers. */
    public int crashes() {
        return servers.stream().mapToInt(SimulatedServer::crashes).sum();
    }

    /** A hash that is equal for all runs of a seed. */
    public long traceHash() {
        return trace.hash();
    }

    List<String> trace() {
        return trace.lines();
    }
}
