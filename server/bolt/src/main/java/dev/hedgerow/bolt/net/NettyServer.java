package dev.hedgerow.bolt.net;

import dev.hedgerow.bolt.BoltServer;
import dev.hedgerow.bolt.session.Link;
import dev.hedgerow.bolt.session.Session;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** Accepts the connections of Bolt, and bounds their number. */
public final class NettyServer {
    private static final int BACKLOG = 1024;
    private static final Duration GRACE = Duration.ofSeconds(5);

    /** A cancelled statement ends at once, but a commit is waited for. */
    private static final Duration COMMIT_GRACE = Duration.ofSeconds(20);

    private final BoltServer.Settings settings;
    private final Clock clock;
    private final EventLoopGroup loops;
    private final Channel server;
    private final Set<Connection> open = ConcurrentHashMap.newKeySet();
    private volatile Session.@Nullable Context context;

    private NettyServer(BoltServer.Settings settings, Environment environment) {
        this.settings = settings;
        this.clock = environment.clock();
        Executor threads =
                loop ->
                        environment
                                .threads()
                                .startDedicated(
                                        "bolt-io",
                                        () -> FastThreadLocalThread.runWithFastThreadLocal(loop));
        this.loops =
                new MultiThreadIoEventLoopGroup(
                        Runtime.getRuntime().availableProcessors(),
                        threads,
                        NioIoHandler.newFactory());
        ChannelFuture bound =
                new ServerBootstrap()
                        .group(loops)
                        .channel(NioServerSocketChannel.class)
                        .option(ChannelOption.SO_BACKLOG, BACKLOG)
                        .option(ChannelOption.AUTO_READ, false)
                        .childOption(ChannelOption.TCP_NODELAY, true)
                        .childOption(ChannelOption.SO_KEEPALIVE, true)
                        .childHandler(
                                new ChannelInitializer<>() {
                                    @Override
                                    protected void initChannel(Channel channel) {
                                        connect(channel);
                                    }
                                })
                        .bind(settings.address())
                        .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            stop(loops);
            throw HedgerowException.causedBy(
                    bound.cause(),
                    Failure.INVALID_CONFIGURATION,
                    "Cannot listen at %s:%d for Bolt (%s): choose another port with --bolt-port, or 0 for any free port"
                            .formatted(
                                    settings.address().getHostString(),
                                    settings.address().getPort(),
                                    bound.cause().getMessage()));
        }
        this.server = bound.channel();
    }

    /**
     * Takes the port. Connections wait until {@link #accept}.
     *
     * @throws HedgerowException INVALID_CONFIGURATION if it is in use
     */
    public static NettyServer bind(BoltServer.Settings settings, Environment environment) {
        return new NettyServer(settings, environment);
    }

    public void accept(Session.Context sessions) {
        context = sessions;
        server.config().setAutoRead(true);
    }

    private void connect(Channel channel) {
        if (open.size() >= settings.limits().connections() && !evict()) {
            var _ = channel.close();
            return;
        }
        var connection = new Connection(channel, Objects.requireNonNull(context), open::remove);
        open.add(connection);
        if (!channel.parent().isOpen()) {
            connection.endWhenIdle();
        }
        settings.tls()
                .ifPresent(tls -> channel.pipeline().addLast(new SslHandler(engine(tls.get()))));
        channel.pipeline().addLast(new WebSocketUpgrade(settings.origins())).addLast(connection);
        connection.start();
    }

    /**
     * Closes a connection without a transaction: first those that have not logged on, and of equals
     * the one that is idle longest.
     */
    private boolean evict() {
        Optional<Connection> victim =
                open.stream()
                        .filter(each -> each.state() != Link.State.IN_TRANSACTION)
                        .min(
                                Comparator.comparing((Connection each) ->
                                                each.state() != Link.State.ANONYMOUS)
                                        .thenComparingLong(Connection::idleSince));
        victim.ifPresent(each -> {
            open.remove(each);
            each.drain();
        });
        return victim.isPresent();
    }

    private static SSLEngine engine(SSLContext context) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setEnabledProtocols(new String[] {"TLSv1.3", "TLSv1.2"});
        return engine;
    }

    public int port() {
        return ((InetSocketAddress) server.localAddress()).getPort();
    }

    public int connections() {
        return open.size();
    }

    /** Closes the port, and each connection when it has no transaction. */
    public void stopAccepting() {
        server.close().awaitUninterruptibly();
        open.forEach(Connection::endWhenIdle);
    }

    /**
     * A driver repeats a transaction whose connection closes, so a {@code COMMIT} that has begun
     * gets its answer.
     */
    public void close() {
        server.close().awaitUninterruptibly();
        open.forEach(Connection::drain);
        awaitSessions(GRACE);
        open.forEach(Connection::cancel);
        awaitSessions(COMMIT_GRACE);
        stop(loops);
    }

    private void awaitSessions(Duration max) {
        Deadline deadline = clock.deadline(max);
        while (!open.isEmpty() && !deadline.passed(clock)) {
            clock.sleep(Duration.ofMillis(10));
        }
    }

    private static void stop(EventLoopGroup loops) {
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
