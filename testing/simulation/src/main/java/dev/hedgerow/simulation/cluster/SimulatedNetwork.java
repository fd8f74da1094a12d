package dev.hedgerow.simulation.cluster;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/**
 * A network between simulated servers. It can lose, repeat, delay and reorder messages. Each
 * direction between two servers can be cut; messages that were sent before still arrive.
 *
 * @param <M> the immutable messages
 */
final class SimulatedNetwork<M> {
    private static final long USUAL_DELAY = Duration.ofMillis(1).toNanos();
    private static final long SLOW_DELAY = Duration.ofMillis(500).toNanos();
    private static final long LONG_DELAY = Duration.ofMillis(1500).toNanos();

    private record Link(InstanceId from, InstanceId to) {}

    private record Receiver<M>(Environment environment, BiConsumer<InstanceId, M> handler) {}

    private final SimulatedWorld world;
    private final RandomGenerator random;
    private final Map<InstanceId, Receiver<M>> receivers = new HashMap<>();
    private final Set<Link> cuts = new HashSet<>();
    private final Set<Link> slow = new HashSet<>();
    private boolean unreliable;

    SimulatedNetwork(SimulatedWorld world) {
        this.world = world;
        random = world.random();
    }

    /**
     * Delivers the messages to a server from now on, each in a thread of this environment. Replaces
     * the handler of an earlier process.
     */
    void connect(InstanceId server, Environment environment, BiConsumer<InstanceId, M> handler) {
        receivers.put(server, new Receiver<>(environment, handler));
    }

    /** Loses the messages to a server whose process has ended. */
    void disconnect(InstanceId server) {
        receivers.remove(server);
    }

    void cut(InstanceId from, InstanceId to) {
        cuts.add(new Link(from, to));
    }

    /** Delays all messages of one direction. */
    void slowDown(InstanceId from, InstanceId to) {
        slow.add(new Link(from, to));
    }

    /** Ends every cut and delay. */
    void heal() {
        cuts.clear();
        slow.clear();
    }

    /** Whether some messages are lost, repeated or late. */
    void unreliable(boolean unreliable) {
        this.unreliable = unreliable;
    }

    void send(InstanceId from, InstanceId to, M message) {
        var link = new Link(from, to);
        if (cuts.contains(link)) {
            return;
        }
        long usual = slow.contains(link) ? SLOW_DELAY : USUAL_DELAY;
        int chance = unreliable ? random.nextInt(64) : 63;
        int copies = chance == 0 ? 0 : chance < 8 ? 2 : 1;
        for (int copy = 0; copy < copies; copy++) {
            long delay = random.nextLong(chance < 4 ? LONG_DELAY : usual);
            world.after(Duration.ofNanos(delay), () -> deliver(from, to, message));
        }
    }

    private void deliver(InstanceId from, InstanceId to, M message) {
        var receiver = receivers.get(to);
        if (receiver != null) {
            receiver.environment()
                    .threads()
                    .start("receive", () -> receiver.handler().accept(from, message));
        }
    }
}
