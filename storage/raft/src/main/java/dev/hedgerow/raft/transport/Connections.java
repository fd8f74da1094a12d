package dev.hedgerow.raft.transport;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.InstanceId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;

/** All open connections of this server, in both directions. It enforces their deadlines. */
final class Connections implements AutoCloseable {
    /** How long a connection stays open without a request. */
    static final Duration IDLE_MAX = Duration.ofSeconds(30);

    /** The first handshake of a process loads many classes, also on a busy machine. */
    private static final Duration HANDSHAKE_MAX = Duration.ofSeconds(10);

    /** A new attempt notices a repaired network sooner than the back-off of TCP does. */
    private static final int CONNECT_MILLIS_MAX = 1_000;

    private volatile SSLContext tls;
    private final Map<InstanceId, Long> oldestAccepted = new ConcurrentHashMap<>();
    private final Clock clock;
    private final Set<Connection> open = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;

    Connections(SSLContext tls, Clock clock) {
        this.tls = tls;
        this.clock = clock;
    }

    /**
     * Opens a connection, without its handshake.
     *
     * @param address as {@code HOST:PORT}
     */
    Connection connect(String address) throws IOException {
        InetSocketAddress target = resolve(address);
        var channel = SocketChannel.open();
        try {
            channel.socket().connect(target, CONNECT_MILLIS_MAX);
            return add(channel, true);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Resolves {@code HOST:PORT}. */
    static InetSocketAddress resolve(String address) throws UnknownHostException {
        int colon = address.lastIndexOf(':');
        return new InetSocketAddress(
                InetAddress.getByName(address.substring(0, colon)),
                Integer.parseInt(address.substring(colon + 1)));
    }

    /** Waits for a connection of another server, without its handshake. */
    Connection accept(ServerSocketChannel port) throws IOException {
        SocketChannel channel = port.accept();
        try {
            return add(channel, false);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private Connection add(SocketChannel channel, boolean isClient) throws IOException {
        var connection =
                new Connection(
                        channel, tls, isClient, clock.deadline(HANDSHAKE_MAX), oldestAccepted);
        open.add(connection);
        if (isClosed) {
            open.remove(connection);
            throw new ClosedChannelException();
        }
        return connection;
    }

    void closeExpired() {
        for (Connection connection : open) {
            if (connection.deadline().passed(clock) || connection.hasReplacedKey()) {
                connection.close();
            }
        }
        open.removeIf(connection -> !connection.isOpen());
    }

    void present(SSLContext next) {
        tls = next;
    }

    void refuseBefore(InstanceId member, long generation) {
        oldestAccepted.merge(member, generation, Math::max);
    }

    int count() {
        return open.size();
    }

    boolean isClosed() {
        return isClosed;
    }

    @Override
    public void close() {
        isClosed = true;
        open.forEach(Connection::close);
    }
}
