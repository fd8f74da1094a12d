package dev.hedgerow.server.runtime;

import dev.hedgerow.access.AccessControl;
import dev.hedgerow.cluster.Cluster;
import dev.hedgerow.core.access.Quotas;
import dev.hedgerow.egress.AllowedHosts;
import dev.hedgerow.egress.AllowedLocations;
import dev.hedgerow.egress.Egress;
import dev.hedgerow.embeddings.ModelSettings;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The configuration of a server.
 *
 * @param data the data directory, which is created if it does not exist
 * @param listening the addresses and ports
 * @param workers the maximum number of concurrent operations, 1 to 64
 * @param queries memory for queries, and which of them are logged
 * @param store retention and memory of the store
 * @param quotas of tenants and tokens
 * @param logging format and level of the log
 * @param cluster how the server joins a cluster
 */
public record ServerConfiguration(
        Path data,
        ListenAddress listening,
        int workers,
        QuerySettings queries,
        StoreSettings store,
        Quotas quotas,
        LogOptions logging,
        ClusterOptions cluster,
        CellOptions cell,
        EgressSettings egress,
        AccessControl.Settings access) {
    /** What the server may reach outside itself. */
    public record EgressSettings(
            AllowedHosts webhookHosts,
            AllowedLocations sourceLocations,
            AllowedLocations exportLocations,
            Egress.Databases databases,
            Egress.Archive archive) {}

    /**
     * How the server joins a cluster.
     *
     * @param address at which other servers reach this one, {@code HOST:PORT}. Empty if it is not
     *     set.
     * @param logBytes how much of its log each group keeps for servers that are behind
     * @param join empty if the server runs alone, or is a member already
     */
    public record ClusterOptions(
            Optional<String> address, long logBytes, Optional<Join> join, Optional<Peers> peers) {
        public ClusterOptions(Optional<String> address, long logBytes, Optional<Join> join) {
            this(address, logBytes, join, Optional.empty());
        }

        public static final ClusterOptions ALONE =
                new ClusterOptions(Optional.of("127.0.0.1:0"), Cluster.LOG_BYTES, Optional.empty());

        /** The address of a server that becomes a member. */
        String firstAddress() {
            return address.orElse(ServerOption.CLUSTER_ADDRESS.fallback());
        }
    }

    /**
     * A running member, and a token from it.
     *
     * @param member its URL
     */
    public record Join(URI member, String token) {
        /** Without the token, so that it is in no message or log. */
        @Override
        public String toString() {
            return "Join[%s]".formatted(member);
        }
    }

    /**
     * Settings of queries.
     *
     * @param memory percent of the heap for graphs in memory, 1 to 50
     * @param slow queries that take longer are logged
     * @param csvFolders in which {@code LOAD CSV} may read
     * @param csvHosts from which it may download
     * @param models for embeddings; the first is the default
     * @param hub from which models are downloaded
     * @param bulkRows the threshold of the bulk write paths, which only tests lower
     * @param transactionBytes the threshold of bulk loads and large merges, likewise
     */
    public record QuerySettings(
            int memory,
            Duration slow,
            List<Path> csvFolders,
            List<String> csvHosts,
            List<ModelSettings> models,
            URI hub,
            int bulkRows,
            long transactionBytes) {
        public QuerySettings {
            csvFolders = List.copyOf(csvFolders);
            csvHosts = List.copyOf(csvHosts);
            models = List.copyOf(models);
        }
    }

    /**
     * Settings of the store.
     *
     * @param retention of keys outside of graphs; at least a day. Empty if it is not set.
     * @param memory for blocks and writes of the store, outside the heap, in bytes
     * @param readCacheBytes see {@link Store#readCacheBytes}; it has no flag
     */
    public record StoreSettings(Optional<Duration> retention, long memory, long readCacheBytes) {
        public StoreSettings(Optional<Duration> retention, long memory) {
            this(retention, memory, StoreOptions.Memory.DEFAULT.derived());
        }
    }

    /**
     * Where a server listens.
     *
     * @param bind the address
     * @param port of REST, 0 to 65,535; 0 selects a free one
     * @param dynamodb empty if the DynamoDB API is off
     * @param bolt empty if Bolt is off
     * @param tls empty for connections in clear text
     * @param shutdownDelay how long a stopping server keeps serving while its readiness probe fails
     */
    public record ListenAddress(
            String bind,
            int port,
            Optional<DynamoDb> dynamodb,
            Optional<Bolt> bolt,
            Optional<TlsOptions> tls,
            Duration shutdownDelay) {
        public ListenAddress(
                String bind, int port, Optional<DynamoDb> dynamodb, Optional<TlsOptions> tls) {
            this(bind, port, dynamodb, Optional.empty(), tls, Duration.ZERO);
        }
    }

    /**
     * The port of Bolt.
     *
     * @param port 0 to 65,535; 0 selects a free one
     * @param isRequired whether it was asked for, so that the server does not start if it is taken
     * @param origins of the web pages that may connect
     * @param isAnonymous whether other clients need no password
     */
    public record Bolt(int port, boolean isRequired, Set<String> origins, boolean isAnonymous) {}

    /**
     * The certificate for clients.
     *
     * @param files empty for a certificate of the server's cluster
     * @param names of this server in that certificate, in addition to those that it always has
     */
    public record TlsOptions(Optional<CertificateFiles> files, List<String> names) {
        public TlsOptions {
            names = List.copyOf(names);
        }
    }

    /** A certificate and its key in the format PEM. */
    public record CertificateFiles(Path certificate, Path key) {}

    /**
     * The port of the DynamoDB API.
     *
     * @param port 0 to 65,535; 0 selects a free one
     * @param unsigned whether requests need no signature; only on a loopback address
     */
    public record DynamoDb(int port, boolean unsigned) {}

    /**
     * The log and the traces.
     *
     * @param json whether each line is a JSON object instead of text
     * @param level the lowest level that is written: {@code error}, {@code warning}, {@code info},
     *     {@code debug}
     * @param collector the base URL of OTLP/HTTP
     * @param sample the percentage of new traces that are recorded
     */
    public record LogOptions(boolean json, String level, Optional<URI> collector, int sample) {
        public static final LogOptions DEFAULT = new LogOptions(false, "info");

        LogOptions(boolean json, String level) {
            this(json, level, Optional.empty(), 100);
        }

        static LogOptions read(ConfigurationReader reader) {
            boolean hasCollector = reader.isSet(ServerOption.OTLP_ENDPOINT);
            if (!hasCollector && reader.isSet(ServerOption.OTLP_SAMPLE_RATE)) {
                reader.reject(
                        ServerOption.OTLP_SAMPLE_RATE,
                        "requires a trace collector",
                        "set otlp-endpoint");
            }
            return new LogOptions(
                    reader.word(ServerOption.LOG_FORMAT, List.of("text", "json")).equals("json"),
                    reader.word(
                            ServerOption.LOG_LEVEL, List.of("error", "warning", "info", "debug")),
                    hasCollector
                            ? reader.parsed(ServerOption.OTLP_ENDPOINT, EgressReader::endpoint)
                            : Optional.empty(),
                    reader.percent(ServerOption.OTLP_SAMPLE_RATE, 0, 100));
        }
    }

    public String bind() {
        return listening.bind();
    }

    public int port() {
        return listening.port();
    }

    /** The URL of one of this server's ports. */
    public String url(int port) {
        return "%s://%s:%d".formatted(listening.tls().isPresent() ? "https" : "http", bind(), port);
    }

    /** Whether only this machine can reach the server. */
    public boolean isLoopback() {
        return new InetSocketAddress(bind(), port()).getAddress().isLoopbackAddress();
    }

    /** The URLs of servers that form a cluster by themselves, and its administrator's token. */
    public record Peers(List<URI> all, URI self, String token) {
        /** Without the token, so that it is in no message or log. */
        @Override
        public String toString() {
            return "Peers" + all;
        }
    }
}
