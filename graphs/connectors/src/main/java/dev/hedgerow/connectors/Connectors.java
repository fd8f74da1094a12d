package dev.hedgerow.connectors;

import dev.hedgerow.connectors.jdbc.JdbcDrivers;
import dev.hedgerow.connectors.postgres.PostgresConnector;
import dev.hedgerow.connectors.postgres.PostgresServer;
import dev.hedgerow.kernel.Environment;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;

/** Creates the connectors for addresses of relational databases. */
public final class Connectors {
    /** Finds the address of a host, and rejects one that is not allowed. */
    @FunctionalInterface
    public interface Resolver {
        /**
         * @param port negative for the default
         */
        InetSocketAddress resolve(String host, int port, int defaultPort)
                throws UnknownHostException;
    }

    private final Resolver resolver;
    private final JdbcDrivers drivers;
    private final Environment environment;

    /**
     * @param drivers JAR files
     * @param parameters of JDBC URLs: {@code name} allows one, and {@code name=value} sets it for
     *     all sources
     */
    public Connectors(
            Resolver resolver,
            List<Path> drivers,
            List<String> parameters,
            Environment environment) {
        this.resolver = resolver;
        this.drivers = new JdbcDrivers(resolver, drivers, parameters);
        this.environment = environment;
    }

    public static boolean isPostgres(String address) {
        return address.startsWith("postgresql://") || address.startsWith("postgres://");
    }

    /**
     * @param address {@code postgresql://USER@HOST[:PORT]/DATABASE}, or a JDBC URL
     * @throws HedgerowException INVALID_REQUEST; FORBIDDEN for a driver or parameter that is not
     *     allowed
     */
    public Connector of(String address, String password) {
        return isPostgres(address)
                ? new PostgresConnector(PostgresServer.of(address, password, resolver), environment)
                : drivers.connector(address, password);
    }
}
