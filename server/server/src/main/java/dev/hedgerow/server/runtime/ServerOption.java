package dev.hedgerow.server.runtime;

import dev.hedgerow.kernel.HeapBudget;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The settings of a node with their defaults. */
public enum ServerOption {
    DATA(
            "data",
            "hedgerow-data",
            "a directory",
            "The data directory: the store, volumes, the administrator's token and logs. The server "
                    + "creates it. Only one server can use it at a time."),
    BIND(
            "bind",
            "127.0.0.1",
            "an address",
            "The address to listen on. An address that other machines can reach needs TLS or `insecure`."),
    PORT(
            "port",
            "7420",
            "0 to 65535",
            "The port of REST and the console. With 0 the server chooses a free port and prints it."),
    BOLT_PORT(
            "bolt-port",
            "7687",
            "0 to 65535, or off",
            "The port of Bolt, the protocol of Neo4j's drivers, at the same address. With 0 the server chooses a free port and prints it. "
                    + "If this setting is not given and the port is taken, the server says so and runs without Bolt."),
    BOLT_ORIGINS(
            "bolt-origins",
            "none",
            "origins, with commas",
            "The web pages that may use Bolt over WebSocket, such as `https://browser.neo4j.io` or `http://localhost:8080`. They need a token like every client."),
    BOLT_ANONYMOUS(
            "bolt-anonymous",
            "false",
            "true or false",
            "Whether a Bolt client without a password gets the rights of the file `token`. It needs a loopback address, and never holds for a web page."),
    DYNAMODB_PORT(
            "dynamodb-port",
            "off",
            "0 to 65535, or off",
            "The port of the DynamoDB API, at the same address. AWS's SDKs expect 8000 for a local "
                    + "server. With 0 the server chooses a free port and prints it."),
    SHUTDOWN_DELAY(
            "shutdown-delay",
            "auto",
            "0s to 99s, or auto",
            "How long the server keeps serving after `SIGTERM` while `/readyz` fails, so that load balancers stop sending to it. `auto` is 0s on a loopback address, and 5s otherwise."),
    TLS(
            "tls",
            "false",
            "true or false",
            "Whether REST, Bolt and the DynamoDB API use TLS, with a certificate of the server's cluster. "
                    + "Clients trust `cluster/authority.pem` in the data directory. The server renews the certificate."),
    TLS_CERTIFICATE(
            "tls-certificate",
            "none",
            "a PEM file",
            "A certificate for TLS from another authority, with those between. It needs `tls-key`, and no "
                    + "cluster. The server uses new content within 10 seconds."),
    TLS_KEY(
            "tls-key",
            "none",
            "a PEM file",
            "The private key of `tls-certificate`, without a password. It can be in the same file."),
    TLS_NAMES(
            "tls-names",
            "none",
            "names and addresses, with commas",
            "What clients call this server, for the certificate of the cluster. It always has `localhost`, `127.0.0.1`, "
                    + "`bind` and the host of `cluster-address`."),
    TLS_AUTHORITY(
            "tls-authority",
            "none",
            "a PEM file",
            "The authority of `tls-certificate`, which other [cells](../how-to/operations/fleet.md) then trust for this one. A public authority needs none."),
    CELL_TOKEN(
            "cell-token",
            "none",
            "a token",
            "Makes a new server the first one of a [cell](../how-to/operations/fleet.md). `hedgerow fleet cell create` prints the token. Later starts do not need it."),
    RESTORE_AS(
            "restore-as",
            "none",
            "cell or copy",
            "For the first start from the [backup of a cell](../how-to/operations/archives.md#backups-of-a-cell): whether the server takes the place of that cell, or runs alone outside the fleet. Later starts do not need it."),
    PROVIDER(
            "provider",
            "none",
            "local:/DIRECTORY or aws:NAME",
            "Where the fleet gets [volumes](../how-to/operations/volumes.md). The control cell and all servers with `on-volume` have the same one."),
    REPLACE_AFTER(
            "replace-after",
            "none",
            "a period such as 2m, from 30s",
            "In the control cell: [replaces](../how-to/operations/volumes.md#replace-automatically) the instance of a silent cell. One that still runs must have been silent for so long."),
    ON_VOLUME(
            "on-volume",
            "false",
            "true or false",
            "Whether the server waits for a volume of `provider`, and keeps its data there. With `cell-token` it waits for an empty one, and otherwise it is a spare. `data` then has only the id of the instance."),
    ZONE(
            "zone",
            "local",
            "a name",
            "The failure domain of this server, such as an availability zone. A new graph can ask for one."),
    ADVERTISE(
            "advertise",
            "none",
            "a name or an address",
            "The host by which other cells reach the REST port of this server, if that is not `bind`."),
    REGISTRY_GRACE(
            "registry-grace",
            "900",
            "10 to 86400",
            "For so many seconds a server accepts the tokens that it knows while it does not reach the control cell. A revocation takes at most so long."),
    UNSIGNED(
            "unsigned",
            "false",
            "true or false",
            "Whether the DynamoDB API accepts requests without a signature. Every program on this "
                    + "machine then has all permissions. For tests only, and only with a loopback address."),
    WORKERS(
            "workers",
            "4",
            "1 to 64",
            "The number of operations that run at the same time, for example schema changes. While long ones occupy all workers, each other tenant gets a spare one, up to 16 in total."),
    QUERY_MEMORY(
            "query-memory",
            String.valueOf(HeapBudget.GRAPHS.percent()),
            "1 to 50",
            "The share of the heap for graphs that queries read, in percent. Graphs that need more are read from files. What it has beyond the default is taken from the working memory."),
    SLOW_QUERY_MS(
            "slow-query-ms",
            "1000",
            "0 to 3600000",
            "The server logs queries that take at least so many milliseconds, without literals and parameters. 0 logs all."),
    WEBHOOK_HOSTS(
            "webhook-hosts",
            "none",
            "HOST or HOST:PORT, with commas",
            "The hosts to which webhooks can post. A name with a private or loopback address needs that address in the list too."),
    OIDC_HOSTS(
            "oidc-hosts",
            "none",
            "HOST or HOST:PORT, with commas",
            "The hosts of identity providers, with the same rule for private addresses. Only the control cell contacts them."),
    AUDIT_RETENTION(
            "audit-retention",
            "400",
            "1 to 36500",
            "For so many days a cell keeps the entries of its audit log."),
    AUDIT_READS(
            "audit-reads",
            "false",
            "true or false",
            "Whether the audit log also counts, by the minute, who reads which graph."),
    CSV_FOLDERS(
            "csv-folders",
            "none",
            "directories, with commas",
            "The directories in which `LOAD CSV` can read files, for every token that can query a graph. None may contain `data`, or be inside of it."),
    CSV_HOSTS(
            "csv-hosts",
            "none",
            "HOST or HOST:PORT, with commas",
            "The hosts from which `LOAD CSV` can download, for every token that can query a graph. A name with a private or loopback "
                    + "address needs that address in the list too."),
    SOURCE_HOSTS(
            "source-hosts",
            "none",
            "HOST or HOST:PORT, with commas",
            "The database servers that [sources](../how-to/data/sources.md) can read, and the origins of [clones](remotes.md). A name with a private or loopback address needs that address in the list too."),
    JDBC_DRIVERS(
            "jdbc-drivers",
            "none",
            "JAR files, with commas",
            "The JDBC drivers for sources other than PostgreSQL. They run in the server's process."),
    JDBC_PARAMETERS(
            "jdbc-parameters",
            "none",
            "NAME or NAME=VALUE, with commas",
            "A name allows that parameter in the address of a JDBC source. With a value, the parameter is set for all of them."),
    SOURCE_LOCATIONS(
            "source-locations",
            "none",
            "directories and s3://BUCKET/PREFIX, with commas",
            "Where sources and clones can read files. No directory may contain `data`, or be inside of it."),
    EXPORT_LOCATIONS(
            "export-locations",
            "none",
            "directories and s3://BUCKET/PREFIX, with commas",
            "Where the server can write [exports](../how-to/data/exporting.md) and publications, for every token that administers a graph. No directory may contain `data`, or be inside of it."),
    ARCHIVE_LOCATION(
            "archive-location",
            "none",
            "a directory or s3://BUCKET/PREFIX",
            "Where the server keeps [hibernated graphs and backups](../how-to/operations/archives.md). All servers of a cell must reach the same one."),
    ARCHIVE_KEY_FILE(
            "archive-key-file",
            "none",
            "a file",
            "[Encrypts](../how-to/operations/archives.md#encryption) what the server writes to `archive-location`. Each line is a key; the first one writes. Without the keys, the archives are lost."),
    ARCHIVE_PLAINTEXT(
            "archive-plaintext",
            "false",
            "true or false",
            "Whether a server with `archive-key-file` still reads the archives from before the encryption."),
    HIBERNATE_AFTER(
            "hibernate-after",
            "none",
            "a period such as 12h or 30d",
            "Hibernates graphs that had no request for so long. Give all servers of a cell the same value."),
    BACKUP_INTERVAL(
            "backup-interval",
            "none",
            "a period such as 15m or 6h",
            "Backs the cell up to `archive-location`. The server of the cell that has started last decides."),
    BACKUP_CHECK_INTERVAL(
            "backup-check-interval",
            "none",
            "a period such as 1d",
            "Reads the newest backup of the cell from `archive-location` completely. The server of the cell that has started last decides."),
    BACKUP_RETENTION(
            "backup-retention",
            "7d",
            "a period",
            "How long backups stay in `archive-location`: all for an hour, one an hour for a day, then one a day. The last one of a cell or graph always stays."),
    S3_ENDPOINT(
            "s3-endpoint",
            "none",
            "a URL",
            "An S3-compatible server for these locations, instead of AWS."),
    S3_REGION("s3-region", "us-east-1", "a region", "The region of the buckets."),
    S3_ACCESS_KEY(
            "s3-access-key",
            "none",
            "the id of a key",
            "The access key for S3. Without it, the server uses AWS's variables, profile, or the role of its container or instance."),
    S3_SECRET_KEY(
            "s3-secret-key",
            "none",
            "a secret",
            "The secret of `s3-access-key`. Set it in the environment or the file, because other users can see flags."),
    EMBEDDING_MODELS(
            "embedding-models",
            "none",
            "models, with commas",
            "The [embedding models](../how-to/search/embeddings.md) for `@embed` and searches by meaning, for every token that can query a graph. "
                    + "Each is `OWNER/NAME` on the hub, a directory, or the URL of an OpenAI-compatible API. The first is the default."),
    EMBEDDING_HUB(
            "embedding-hub",
            "https://huggingface.co",
            "a URL",
            "The hub from which the server downloads a model at its first use."),
    RETENTION_DAYS(
            "retention-days",
            "7",
            "1 to 3650",
            "How long old versions of tables, operations and tokens are kept. Graphs have their own retention. Days "
                    + "on which the server does not run do not count. A longer retention needs more disk space. "
                    + "A cluster takes the value of its first member; `hedgerow cluster retention` changes it."),
    STORE_MEMORY(
            "store-memory",
            "96",
            "16 to 65536",
            "Memory outside the heap, in MiB, for the store's cache and write buffers."),
    TENANT_GRAPHS(
            "tenant-graphs", "10000", "1 to 50000", "The maximum number of graphs of a tenant."),
    TENANT_BRANCHES(
            "tenant-branches",
            "10000",
            "1 to 50000",
            "The maximum number of branches of a graph, without `main`."),
    TENANT_STORAGE(
            "tenant-storage",
            "0",
            "0 to 1000000000",
            "The disk space for the graphs of a tenant, in MiB, with their history and deleted graphs. Above it, commits are "
                    + "rejected. It is an estimate that can be some seconds old. 0 is no limit."),
    TENANT_REQUESTS(
            "tenant-requests",
            "896",
            "1 to 1024",
            "The maximum number of concurrent REST requests and Bolt transactions of a tenant. More requests are rejected "
                    + "with `overloaded` and can be retried. The limit of the server is 1,024."),
    TENANT_BODY_MEMORY(
            "tenant-body-memory",
            "90",
            "1 to 100",
            "The share of the memory for REST bodies, Bolt messages and large responses that a tenant can use, in "
                    + "percent. This memory is 16 percent of the heap."),
    TOKEN_GRAPHS(
            "token-graphs",
            "10000",
            "1 to 50000",
            "The maximum number of existing graphs that one token, or one user with all tokens, has created."),
    TOKEN_BRANCHES(
            "token-branches",
            "2500",
            "1 to 50000",
            "The maximum number of existing branches of a graph that one token, or one user with all tokens and agents, "
                    + "has created. Keep it below `tenant-branches`, so that no caller can fill a graph."),
    TOKEN_REQUESTS(
            "token-requests",
            "256",
            "1 to 1024",
            "The maximum number of concurrent REST requests and Bolt transactions with one token, including event streams."),
    TOKEN_BODY_MEMORY(
            "token-body-memory",
            "60",
            "1 to 100",
            "The share of the memory for REST bodies, Bolt messages and large responses that one token can use, in "
                    + "percent."),
    LOG_FORMAT(
            "log-format",
            "text",
            "text or json",
            "The format of log lines: text, or one JSON object a line."),
    LOG_LEVEL(
            "log-level",
            "info",
            "error, warning, info or debug",
            "The lowest level in the log files. The console shows warnings and errors."),
    OTLP_ENDPOINT(
            "otlp-endpoint",
            "none",
            "a URL",
            "The OpenTelemetry collector to which the server sends traces over OTLP/HTTP, such as http://localhost:4318."),
    OTLP_SAMPLE(
            "otlp-sample",
            "100",
            "0 to 100",
            "The share of requests and operations that are traced, in percent. A request with a traceparent follows its caller."),
    CLUSTER_ADDRESS(
            "cluster-address",
            "127.0.0.1:7421",
            "HOST:PORT",
            "The address for the other servers of a cluster. They use TLS with certificates of the cluster. "
                    + "The server listens only there. A member keeps its address until it starts with another one. With port 0 the server chooses a free port."),
    CLUSTER_LOG(
            "cluster-log",
            "256",
            "8 to 65536",
            "How much of its log each Raft group keeps on disk, in MiB. A server that misses more copies the store."),
    JOIN(
            "join",
            "none",
            "HOST:PORT",
            "The REST address of a running member of a cluster. A server with an empty data directory joins this "
                    + "cluster; later starts only check that it is the same cluster."),
    JOIN_TOKEN(
            "token",
            "none",
            "a join token",
            "The token for `join`, from `hedgerow cluster token`. One server can use it, within an hour."),
    PEERS(
            "peers",
            "none",
            "HOST:PORT, with commas",
            "The REST addresses of servers that [form a cluster by themselves](../how-to/operations/kubernetes.md#how-the-cluster-forms), in the same order on each. This server's entry has the host of `cluster-address`."),
    PEER_TOKEN(
            "peer-token",
            "none",
            "hg_ and 32 to 128 letters or digits",
            "The administrator's token of the cluster that `peers` form. New servers join with it. Set it in the environment or the file, because other users can see flags."),
    INSECURE(
            "insecure",
            "false",
            "true or false",
            "Whether the server can listen beyond this machine without TLS. Tokens travel in plaintext, so put a "
                    + "proxy with TLS in front of it.");

    private static final String PREFIX = "HEDGEROW_";

    private final String key;
    private final String fallback;
    private final String accepts;
    private final String meaning;

    ServerOption(String key, String fallback, String accepts, String meaning) {
        this.key = key;
        this.fallback = fallback;
        this.accepts = accepts;
        this.meaning = meaning;
    }

    /** The name in the file, {@code log-format}, and of the flag, {@code --log-format}. */
    public String key() {
        return key;
    }

    /** The default value. */
    public String fallback() {
        return fallback;
    }

    /** The valid values, in words. */
    public String accepts() {
        return accepts;
    }

    /** The description. */
    public String meaning() {
        return meaning;
    }

    /** The environment variable, {@code HEDGEROW_LOG_FORMAT}. */
    public String variable() {
        // commands read their access token from HEDGEROW_TOKEN
        return PREFIX
                + (this == JOIN_TOKEN ? name() : key.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /** Whether the flag has no value: {@code --insecure}. */
    boolean isFlag() {
        return this == INSECURE
                || this == ON_VOLUME
                || this == UNSIGNED
                || this == TLS
                || this == BOLT_ANONYMOUS
                || this == ARCHIVE_PLAINTEXT
                || this == AUDIT_READS;
    }

    /** Whether its value is never shown. */
    boolean isSecret() {
        return this == CELL_TOKEN
                || this == JOIN_TOKEN
                || this == S3_SECRET_KEY
                || this == PEER_TOKEN;
    }

    static Optional<ServerOption> of(String key) {
        return Arrays.stream(values()).filter(each -> each.key.equals(key)).findFirst();
    }

    static List<String> keys() {
        return Arrays.stream(values()).map(ServerOption::key).toList();
    }
}
