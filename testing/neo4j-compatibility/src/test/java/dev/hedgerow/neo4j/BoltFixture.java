package dev.hedgerow.neo4j;

import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.packagedserver.PackagedCommand;
import dev.hedgerow.packagedserver.PackagedServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.neo4j.driver.AuthTokens;
import org.neo4j.driver.Driver;
import org.neo4j.driver.GraphDatabase;

/** The packaged server with Bolt, one for all tests of a class. */
final class BoltFixture implements AutoCloseable {
    /** Has the scripts and their libraries, and is their working directory. */
    static final Path MODULE = Repository.file("testing/neo4j-compatibility");

    private final PackagedServer server;
    private final Path folder;

    /**
     * @param flags further ones of {@code hedgerow up}
     */
    BoltFixture(Path folder, String... flags) {
        this.folder = folder;
        server =
                new PackagedServer(
                        PackagedServer.distribution(),
                        folder.resolve("data"),
                        Environment.system(),
                        Stream.concat(Stream.of("--bolt-port", "0"), Stream.of(flags)).toList());
        server.start();
    }

    HedgerowClient rest() {
        return server.client(Duration.ofSeconds(10));
    }

    String url() {
        return server.bolt().orElseThrow();
    }

    String httpUrl() {
        return server.url();
    }

    String token() {
        return server.token().orElseThrow();
    }

    /**
     * @param user the address of its home database
     */
    Driver driver(String user) {
        return GraphDatabase.driver(url(), AuthTokens.basic(user, token()));
    }

    /** Runs the command line against the server, with a password for Neo4j. */
    PackagedCommand.Result command(String password, String... arguments) {
        return new PackagedCommand(PackagedServer.distribution(), folder)
                .run(
                        Map.of(
                                "HEDGEROW_URL",
                                server.url(),
                                "HEDGEROW_TOKEN",
                                token(),
                                "NEO4J_PASSWORD",
                                password),
                        arguments);
    }

    /** Creates an open graph, and returns its name. */
    String graph(String name) {
        var _ = rest().graphs().create(name);
        return name;
    }

    @Override
    public void close() {
        server.close();
    }
}
