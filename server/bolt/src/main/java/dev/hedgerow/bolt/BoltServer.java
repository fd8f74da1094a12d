package dev.hedgerow.bolt;

import dev.hedgerow.bolt.cluster.Members;
import dev.hedgerow.bolt.cluster.Tunnels;
import dev.hedgerow.bolt.net.NettyServer;
import dev.hedgerow.bolt.session.Session;
import dev.hedgerow.cluster.Cluster;
import dev.hedgerow.core.Core;
import dev.hedgerow.kernel.Environment;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Serves Bolt on one port. */
public final class BoltServer implements AutoCloseable {
    private final NettyServer server;
    private final Optional<Members> members;
    private final Tunnels tunnels;

    /**
     * Where and how the server listens.
     *
     * @param tls for each new connection; empty for connections in clear text
     * @param version of this build
     * @param origins of the web pages that may connect over WebSocket, such as {@code
     *     https://app.example}
     * @param anonymous gives the token of clients without a password; empty if each needs one
     */
    public record Settings(
            InetSocketAddress address,
            Optional<Supplier<SSLContext>> tls,
            BoltLimits limits,
            String version,
            Set<String> origins,
            Optional<Supplier<String>> anonymous) {}

    /** Receives the outcome of each request, for metrics. */
    @FunctionalInterface
    public interface Observer {
        /**
         * @param request such as {@code RUN}
         * @param status the code of a failure; empty for a success
         * @param took from the start of its execution until its summary is written
         */
        void answered(String request, String status, Duration took);
    }

    private BoltServer(NettyServer server, Optional<Members> members, Tunnels tunnels) {
        this.members = members;
        this.server = server;
        this.tunnels = tunnels;
    }

    /**
     * Starts to listen.
     *
     * @param cluster empty if the server runs alone
     * @throws dev.hedgerow.kernel.HedgerowException INVALID_CONFIGURATION if the port is in use
     */
    public static BoltServer start(
            Settings settings,
            Core core,
            Optional<Cluster> cluster,
            Admission admission,
            Observer observer,
            Environment environment) {
        NettyServer server = NettyServer.bind(settings, environment);
        var address = new InetSocketAddress(settings.address().getAddress(), server.port());
        Optional<Members> members = cluster.map(each -> new Members(each, address, environment));
        var context =
                new Session.Context(core, admission, observer, members, settings, environment);
        server.accept(context);
        return new BoltServer(
                server,
                members,
                new Tunnels(cluster.map(Cluster::peers), core.locator().link(), context));
    }

    public int port() {
        return server.port();
    }

    /** The number of open connections. */
    public int connections() {
        return server.connections();
    }

    /** Takes this member out of the routing tables of the others. It keeps serving. */
    public void withdraw() {
        members.ifPresent(Members::withdraw);
    }

    /** Closes the port and the idle connections. The others close after their transactions. */
    public void stopAccepting() {
        tunnels.stopAccepting();
        server.stopAccepting();
    }

    /** Whether no connection and no forwarded transaction is left. */
    public boolean isDrained() {
        return connections() == 0 && tunnels.isEmpty();
    }

    /**
     * Accepts no more connections, answers the requests that have arrived, and rolls back open
     * transactions.
     */
    @Override
    public void close() {
        withdraw();
        tunnels.close();
        server.close();
    }
}
