package dev.hedgerow.simulation.lease;

import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.simulation.RegisterOperation;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Reads and writes random registers. It often stays with a server, also if it refuses, so that a
 * deposed leader gets requests too.
 */
final class RegisterClient {
    private static final int REGISTERS = 3;
    private static final Duration TIMEOUT = Duration.ofMillis(300);
    private static final long LONGEST_PAUSE = Duration.ofMillis(30).toNanos();

    private final PeerTransport transport;
    private final List<InstanceId> servers;
    private final RegisterHistory history;
    private final Clock clock;
    private final RandomGenerator random;
    private InstanceId server;
    private int answers;

    RegisterClient(
            PeerTransport transport,
            List<InstanceId> servers,
            RegisterHistory history,
            Clock clock,
            RandomGenerator random) {
        this.transport = transport;
        this.servers = servers;
        this.history = history;
        this.clock = clock;
        this.random = random;
        server = servers.getFirst();
    }

    /** The number of successful operations. */
    int answers() {
        return answers;
    }

    /** Runs until the simulation ends. */
    void work() {
        while (true) {
            clock.sleep(Duration.ofNanos(random.nextLong(LONGEST_PAUSE)));
            boolean isAnswered = random.nextInt(3) == 0 ? write() : read();
            if (isAnswered) {
                answers++;
            }
            if (!isAnswered || random.nextInt(8) == 0) {
                server = next();
            }
        }
    }

    private InstanceId next() {
        return switch (random.nextInt(4)) {
            case 0 -> servers.get(random.nextInt(servers.size()));
            case 1 -> history.writer().orElse(server);
            default -> server;
        };
    }

    private boolean read() {
        int register = random.nextInt(REGISTERS);
        long begin = history.event();
        try {
            long value = ask(register, RegisterServer.READ);
            history.add(new RegisterOperation(register, false, value, begin, history.event()));
            return true;
        } catch (HedgerowException _) {
            history.counts().refuse();
            return false;
        }
    }

    private boolean write() {
        int register = random.nextInt(REGISTERS);
        long value = history.value();
        long begin = history.event();
        var unknown = new RegisterOperation(register, true, value, begin, RegisterOperation.NEVER);
        history.begin(unknown);
        try {
            ask(register, value);
            history.add(new RegisterOperation(register, true, value, begin, history.event()));
            history.writer(server);
            return true;
        } catch (HedgerowException _) {
            history.add(unknown);
            return false;
        }
    }

    private long ask(int register, long value) {
        byte[] request = RegisterServer.request(register, value);
        return ByteBuffer.wrap(transport.request(server, RegisterServer.SERVICE, request, TIMEOUT))
                .getLong();
    }
}
