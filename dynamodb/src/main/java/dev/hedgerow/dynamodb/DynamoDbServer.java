package dev.hedgerow.dynamodb;

import dev.hedgerow.dynamodb.http.NettyServer;
import dev.hedgerow.dynamodb.http.RequestDispatcher;
import dev.hedgerow.dynamodb.http.SharedLimits;
import dev.hedgerow.dynamodb.protocol.RequestProcessor;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Server for the DynamoDB API. It serves requests until it is closed. */
public final class DynamoDbServer implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(DynamoDbServer.class.getName());

    private final NettyServer nettyServer;
    private final SharedLimits sharedLimits;
    private final PortLimits limits;

    private DynamoDbServer(NettyServer nettyServer, SharedLimits sharedLimits, PortLimits limits) {
        this.nettyServer = nettyServer;
        this.sharedLimits = sharedLimits;
        this.limits = limits;
    }

    /**
     * Listen address and authentication.
     *
     * @param address port 0 selects a free port; unsigned access requires a loopback address
     * @param tls for each new connection; empty for connections in clear text
     */
    public record Settings(
            InetSocketAddress address,
            Access access,
            PortLimits limits,
            Optional<Supplier<SSLContext>> tls) {
        public Settings {
            if (access instanceof Access.Unsigned
                    && (address.isUnresolved() || !address.getAddress().isLoopbackAddress())) {
                throw HedgerowException.of(
                        Failure.INVALID_CONFIGURATION,
                        "Unsigned requests are allowed only on a loopback address, not on %s: leave --dynamodb-unsigned out, or bind 127.0.0.1"
                                .formatted(address.getHostString()));
            }
        }

        public Settings(InetSocketAddress address, Access access, PortLimits limits) {
            this(address, access, limits, Optional.empty());
        }
    }

    /**
     * Starts to listen.
     *
     * @throws HedgerowException INVALID_CONFIGURATION if the port is in use
     */
    public static DynamoDbServer start(
            Settings settings, RequestHandler tables, Environment environment, Observer observer) {
        PortLimits limits = settings.limits();
        var sharedLimits = new SharedLimits(limits, environment.clock());
        var requestProcessor =
                new RequestProcessor(
                        tables,
                        settings.access(),
                        limits.bodyBytesMax(),
                        sharedLimits,
                        environment.clock());
        var requestDispatcher =
                new RequestDispatcher(
                        requestProcessor, limits, sharedLimits, environment, observer);
        return new DynamoDbServer(
                NettyServer.start(
                        settings.address(), settings.tls(), requestDispatcher, environment),
                sharedLimits,
                limits);
    }

    /** The port that it listens on. */
    public int port() {
        return nettyServer.port();
    }

    /** The number of requests in progress. */
    public int running() {
        return sharedLimits.requests().running();
    }

    /** The number of open connections. */
    public int connections() {
        return sharedLimits.connections();
    }

    /** The buffered bytes of request bodies and larger responses. */
    public long bufferedBytes() {
        return sharedLimits.bytes();
    }

    /**
     * Accepts no more connections, refuses new requests, and waits for running ones until the end
     * of the grace period.
     */
    @Override
    public void close() {
        sharedLimits.requests().close();
        nettyServer.closeIdle();
        int left = sharedLimits.requests().drain(limits.timeouts().grace());
        if (left > 0) {
            LOG.log(
                    Level.WARNING,
                    "{0} requests did not finish within {1} and were aborted",
                    left,
                    limits.timeouts().grace());
        }
        nettyServer.close();
    }
}
