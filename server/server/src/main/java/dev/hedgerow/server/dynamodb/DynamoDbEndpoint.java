package dev.hedgerow.server.dynamodb;

import dev.hedgerow.dynamodb.Access;
import dev.hedgerow.dynamodb.AccessKey;
import dev.hedgerow.dynamodb.AccessKeys;
import dev.hedgerow.dynamodb.DynamoDbServer;
import dev.hedgerow.dynamodb.PortLimits;
import dev.hedgerow.dynamodb.Tables;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.server.runtime.ServerConfiguration;
import dev.hedgerow.tables.TableKeys;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Starts the DynamoDB API for the tables of a server. */
public final class DynamoDbEndpoint implements AutoCloseable {
    private final DynamoDbServer port;
    private final boolean unsigned;

    private DynamoDbEndpoint(DynamoDbServer port, boolean unsigned) {
        this.port = port;
        this.unsigned = unsigned;
    }

    /**
     * Where the server listens.
     *
     * @param bind the address
     * @param tls for each new connection; empty for connections in clear text
     */
    public record Settings(
            String bind,
            ServerConfiguration.DynamoDb requested,
            Optional<Supplier<SSLContext>> tls) {}

    /**
     * Starts the server.
     *
     * @throws dev.hedgerow.kernel.HedgerowException INVALID_CONFIGURATION if the port is in use
     */
    public static DynamoDbEndpoint open(
            Settings options,
            Tables tables,
            TableKeys keys,
            Environment environment,
            MeterRegistry meters) {
        ServerConfiguration.DynamoDb requested = options.requested();
        Access access =
                requested.unsigned() ? new Access.Unsigned() : new Access.Signed(new Keys(keys));
        var settings =
                new DynamoDbServer.Settings(
                        new InetSocketAddress(options.bind(), requested.port()),
                        access,
                        PortLimits.DEFAULT,
                        options.tls());
        DynamoDbServer port =
                DynamoDbServer.start(settings, tables, environment, new RequestMeters(meters));
        gauges(port, meters);
        return new DynamoDbEndpoint(port, requested.unsigned());
    }

    private record Keys(TableKeys keys) implements AccessKeys {
        @Override
        public Optional<AccessKey> find(String id) {
            return keys.find(id).map(this::key);
        }

        @Override
        public Optional<AccessKey> known(String id) {
            return keys.known(id).map(this::key);
        }

        private AccessKey key(TableKeys.Secret found) {
            return new AccessKey(found.key().id(), found.secret(), keys.permission(found));
        }
    }

    private static void gauges(DynamoDbServer port, MeterRegistry meters) {
        Gauge.builder("hedgerow.dynamodb.requests.running", port, DynamoDbServer::running)
                .description("Running DynamoDB API requests")
                .register(meters);
        Gauge.builder("hedgerow.dynamodb.connections", port, DynamoDbServer::connections)
                .description("Connections to the DynamoDB port")
                .register(meters);
        Gauge.builder("hedgerow.dynamodb.buffered.bytes", port, DynamoDbServer::bufferedBytes)
                .description("Memory used for DynamoDB API request bodies and large responses")
                .baseUnit("bytes")
                .register(meters);
    }

    /** The port that it listens on. */
    public int port() {
        return port.port();
    }

    /** Whether requests need no signature. */
    public boolean unsigned() {
        return unsigned;
    }

    @Override
    public void close() {
        port.close();
    }
}
