package dev.hedgerow.cypher.neo4j;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * Neo4j Community in a JVM of its own. Maven resolves it; {@code -Dmvn=PATH} names another Maven.
 */
public final class Neo4jProcess implements Database, AutoCloseable {
    private static final String SETTINGS =
            """
            db.query.default_language=CYPHER_25
            db.tx_log.preallocate=false
            server.memory.query_cache.per_db_cache_num_entries=50
            dbms.usage_report.enabled=false
            server.memory.pagecache.size=32m
            """;

    private final Process process;
    private final BufferedReader answers;
    private final BufferedWriter statements;
    private String problem = "";

    Neo4jProcess(Path folder) throws IOException, InterruptedException {
        this(folder, "oracle-pom.xml", "");
    }

    /** With OpenGDS, and with Bolt at a local port. It returns once that is open. */
    public static Neo4jProcess withOpenGds(Path folder, int port)
            throws IOException, InterruptedException {
        var process =
                new Neo4jProcess(
                        folder,
                        "opengds-pom.xml",
                        """
                        dbms.security.procedures.unrestricted=gds.*
                        dbms.security.auth_enabled=false
                        server.bolt.enabled=true
                        server.bolt.listen_address=127.0.0.1:\
                        """
                                + port);
        assertThat(process.run("RETURN gds.version()")).as(process::problem).isNotEmpty();
        return process;
    }

    private Neo4jProcess(Path folder, String pom, String settings)
            throws IOException, InterruptedException {
        for (String name : List.of(pom, "Oracle.java")) {
            Files.writeString(folder.resolve(name), RecordedAnswers.text(name));
        }
        Files.writeString(folder.resolve("neo4j.conf"), SETTINGS + settings);
        Path log = folder.resolve("log");
        Process maven =
                new ProcessBuilder(
                                System.getProperty("mvn", "mvn"),
                                "-B",
                                "-q",
                                "-f",
                                pom,
                                "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath",
                                "-Dmdep.outputFile=classpath")
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        assertThat(maven.waitFor()).as(Files.readString(log)).isZero();
        String classPath = Files.readString(folder.resolve("classpath")).strip();
        Path plugins = Files.createDirectories(folder.resolve("plugins"));
        for (String jar : classPath.split(File.pathSeparator, -1)) {
            if (jar.matches(".*gds.*(proc-|extension|cypher-aggregation).*")) {
                Files.createSymbolicLink(plugins.resolve(Path.of(jar).getFileName()), Path.of(jar));
            }
        }
        process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Xmx1g",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                classPath,
                                "Oracle.java",
                                folder.toString())
                        .directory(folder.toFile())
                        .redirectError(log.toFile())
                        .start();
        answers = process.inputReader(StandardCharsets.UTF_8);
        statements = process.outputWriter(StandardCharsets.UTF_8);
    }

    @Override
    public List<String> run(String statement) {
        try {
            statements.write(statement + "\n");
            statements.flush();
            String line = Objects.requireNonNull(answers.readLine(), "Neo4j has ended");
            if (line.startsWith("!")) {
                problem = line.substring(1);
                return List.of();
            }
            return List.of(line.split("\t", -1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void load(String statement) {
        assertThat(run("MATCH (n) DETACH DELETE n")).as(() -> problem).isNotEmpty();
        assertThat(run(statement)).as(() -> problem).isNotEmpty();
    }

    @Override
    public String problem() {
        return problem;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
