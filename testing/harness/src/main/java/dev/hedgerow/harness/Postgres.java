package dev.hedgerow.harness;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * A PostgreSQL server on loopback with {@code wal_level=logical}, from Debian's packages or the
 * PATH, or with {@code -Dpostgres=VERSION} from the directory {@code postgres-VERSION} in the PATH.
 * For root, it runs as {@code nobody}.
 */
public final class Postgres implements AutoCloseable {
    public static final String PASSWORD = "s3cret-of-the-tests";

    /**
     * The SCRAM secret (RFC 5803) of that password, with one iteration. PostgreSQL's 4,096 would
     * cost each connection more than most of its statements.
     */
    private static final String SECRET =
            "SCRAM-SHA-256$1:aGVkZ2Vyb3c=$XbuVOESiUdWYmvymOW/+3l2YoubmDLJ0j4XrCilL8bA="
                    + ":2YI3LORrxgdu7YEWNRMFvRtwQxEU03W+xRkK41vObSI=";

    private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

    private final Path programs;
    private final Path folder;
    private final int port;

    private Postgres(Path programs) throws IOException {
        this.programs = programs;
        folder = Files.createTempDirectory("hedgerow-postgres");
        Files.setPosixFilePermissions(
                Files.writeString(folder.resolve("password"), SECRET),
                PosixFilePermissions.fromString("rw-r--r--"));
        if (IS_ROOT) {
            Files.setOwner(
                    folder,
                    folder.getFileSystem()
                            .getUserPrincipalLookupService()
                            .lookupPrincipalByName("nobody"));
        }
        port = freePort();
        initialize();
    }

    private void initialize() throws IOException {
        run(
                "initdb",
                "-D",
                "data",
                "-U",
                "shop",
                "--pwfile=password",
                "-A",
                "scram-sha-256",
                "-E",
                "UTF8",
                "--no-locale",
                "--no-sync");
        // a killed process loses nothing that the kernel has
        Files.writeString(
                folder.resolve("data/postgresql.conf"),
                """
                listen_addresses = '127.0.0.1'
                unix_socket_directories = ''
                wal_level = logical
                max_replication_slots = 40
                max_wal_senders = 40
                fsync = off
                timezone = 'Asia/Kolkata'
                port = %d
                """
                        .formatted(port));
        run("pg_ctl", "-D", "data", "-l", "log", "start");
    }

    /** Skips the test if PostgreSQL is not installed. */
    public static Postgres start() throws IOException {
        Optional<String> chosen = Optional.ofNullable(System.getProperty("postgres"));
        Optional<Path> programs =
                Stream.concat(
                                IntStream.iterate(
                                                30,
                                                version -> version >= 14,
                                                version -> version - 1)
                                        .mapToObj(version ->
                                                "/usr/lib/postgresql/" + version + "/bin"),
                                Stream.of(System.getenv().getOrDefault("PATH", "").split(":", -1)))
                        .map(each ->
                                Path.of(
                                        each,
                                        chosen.map(version -> "postgres-" + version).orElse("")))
                        .filter(each -> Files.isExecutable(each.resolve("initdb")))
                        .findFirst();
        Assumptions.assumeTrue(programs.isPresent(), "PostgreSQL is not installed");
        return new Postgres(programs.orElseThrow().toRealPath());
    }

    /** Below the ephemeral range, so that no client takes it while the server is down. */
    private static int freePort() throws IOException {
        int first = 20_000 + (int) (ProcessHandle.current().pid() % 10_000);
        for (int port = first; ; port++) {
            try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return port;
            } catch (IOException e) {
                if (port > first + 100) {
                    throw e;
                }
            }
        }
    }

    private void run(String program, String... arguments) throws IOException {
        run(programs.resolve(program), arguments);
    }

    private void run(Path program, String... arguments) throws IOException {
        var command =
                new ArrayList<String>(
                        IS_ROOT
                                ? List.of(
                                        "setpriv",
                                        "--reuid=nobody",
                                        "--regid=nogroup",
                                        "--clear-groups")
                                : List.of());
        command.add(program.toString());
        command.addAll(List.of(arguments));
        Path output = folder.resolve("output");
        if (new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start()
                        .onExit()
                        .join()
                        .exitValue()
                != 0) {
            throw new IOException(command + " has failed: " + Files.readString(output));
        }
    }

    public String host() {
        return "127.0.0.1:" + port;
    }

    public String address(String database) {
        return "postgresql://shop@%s/%s".formatted(host(), database);
    }

    public Connection connect(String database) throws SQLException {
        String url =
                "jdbc:postgresql://%s/%s?user=shop&password=%s"
                        .formatted(host(), database, PASSWORD);
        // DriverManager looks for drivers only once, and each mutant has its own class loader
        for (Driver driver : ServiceLoader.load(Driver.class)) {
            if (driver.acceptsURL(url)) {
                return driver.connect(url, new Properties());
            }
        }
        throw new SQLException("the tests of this module lack PostgreSQL's driver");
    }

    /**
     * Runs statements as one transaction. Returns the rows of the first, with {@code |} between
     * their cells.
     */
    public List<String> sql(String database, String sql) {
        try (Connection connection = connect(database);
                var statement = connection.createStatement()) {
            var rows = new ArrayList<String>();
            for (ResultSet result = statement.execute(sql) ? statement.getResultSet() : null;
                    result != null && result.next(); ) {
                var cells = new StringJoiner("|");
                for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                    cells.add(result.getString(i));
                }
                rows.add(cells.toString());
            }
            return rows;
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);
        }
    }

    /**
     * @param mode {@code fast}, or {@code immediate}, which kills all its processes and needs crash
     *     recovery
     */
    public void stop(String mode) throws IOException {
        run("pg_ctl", "-D", "data", "-m", mode, "stop");
    }

    public void startAgain() throws IOException {
        run("pg_ctl", "-D", "data", "-l", "log", "start");
    }

    public int version() {
        return Integer.parseInt(sql("postgres", "SHOW server_version_num").getFirst()) / 10_000;
    }

    /** Restarts the server, and meanwhile copies its disk, with its replication slots. */
    public void copy(String name) throws IOException {
        // a slot is written at a checkpoint
        sql("postgres", "CHECKPOINT");
        stop("fast");
        delete(folder.resolve(name));
        run(Path.of("cp"), "-a", "data", name);
        startAgain();
    }

    /**
     * Replaces the disk of the server with a {@link #copy}.
     *
     * @param isFailover whether it starts as a standby and is promoted, which begins a timeline
     */
    public void restore(String name, boolean isFailover) throws IOException {
        stop("immediate");
        delete(folder.resolve("data"));
        run(Path.of("cp"), "-a", name, "data");
        if (isFailover) {
            Files.createFile(folder.resolve("data/standby.signal"));
        }
        startAgain();
        if (isFailover) {
            run("pg_ctl", "-D", "data", "promote");
        }
    }

    /** Puts a new, empty server at the same address. */
    public void replace() throws IOException {
        stop("immediate");
        delete(folder.resolve("data"));
        initialize();
    }

    @Override
    public void close() throws IOException {
        stop("immediate");
        delete(folder);
    }

    private static void delete(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
