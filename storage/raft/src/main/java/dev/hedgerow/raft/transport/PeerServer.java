package dev.hedgerow.raft.transport;

import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.kernel.Threads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Semaphore;

/**
 * The port for the requests of other servers.
 *
 * <p>Each connection has a platform thread, so queries that occupy all carriers of virtual threads
 * delay no heartbeat. Connections without a certificate cannot exclude a member: if there are too
 * many handshakes, the oldest one ends.
 */
final class PeerServer implements AutoCloseable {
    static final int HANDSHAKES_MAX = 128;

    private static final System.Logger LOG = System.getLogger(PeerServer.class.getName());
    private static final int CONNECTIONS_MAX = 512;

    /** Longer than any caller waits. */
    private static final Duration HANDLER_MAX = Duration.ofDays(1);

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final ServerSocketChannel port;
    private final Connections connections;
    private final PeerTransport.Handler handler;
    private final Threads threads;
    private final Clock clock;
    private final Queue<Connection> handshakes = new ArrayBlockingQueue<>(HANDSHAKES_MAX);
    private final Semaphore slots = new Semaphore(CONNECTIONS_MAX);
    private final Task<?> acceptor;

    PeerServer(
            InetSocketAddress address,
            Connections connections,
            PeerTransport.Handler handler,
            Environment environment)
            throws IOException {
        this.connections = connections;
        this.handler = handler;
        threads = environment.threads();
        clock = environment.clock();
        port = ServerSocketChannel.open();
        try {
            port.bind(address, HANDSHAKES_MAX);
        } catch (IOException e) {
            port.close();
            throw e;
        }
        acceptor = Task.start(threads, "peer-accept", this::accept);
    }

    private void accept() {
        while (port.isOpen()) {
            try {
                Connection connection = connections.accept(port);
                while (!handshakes.offer(connection)) {
                    Optional.ofNullable(handshakes.poll()).ifPresent(Connection::close);
                }
                threads.startDedicated("peer-requests", () -> authenticate(connection));
            } catch (IOException e) {
                if (port.isOpen()) {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "A connection of another server could not be accepted: {0}",
                            e.toString());
                    clock.sleep(PAUSE);
                }
            }
        }
    }

    private void authenticate(Connection connection) {
        try {
            InstanceId from = connection.handshake();
            if (handshakes.remove(connection) && slots.tryAcquire()) {
                serve(from, connection);
            }
        } catch (IOException _) {
            // the other side reports the reason
            handshakes.remove(connection);
        }
        connection.close();
    }

    private void serve(InstanceId from, Connection connection) {
        try (connection) {
            connection.closeAt(clock.deadline(Connections.IDLE_MAX));
            while (connection.isOpen()) {
                byte[] request = connection.read();
                connection.closeAt(clock.deadline(HANDLER_MAX));
                byte[] answer = request.length == 0 ? request : handler.answer(from, request);
                connection.closeAt(clock.deadline(Connections.IDLE_MAX));
                connection.write(answer);
            }
        } catch (IOException _) {
            // the other server does not wait any more
        } finally {
            slots.release();
        }
    }

    /** Returns when the port is free. */
    @Override
    public void close() {
        try {
            port.close();
        } catch (IOException _) {
            // the descriptor is released anyway
        }
        acceptor.join();
    }
}
