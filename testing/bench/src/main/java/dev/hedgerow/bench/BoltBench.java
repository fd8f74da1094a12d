package dev.hedgerow.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * Runs the workloads of {@code bolt_compare.py} against a packaged server and a peer, each with a
 * heap of 2 GB. Neo4j is GPL, and only runs as a process of its own.
 *
 * @param python a program that can import {@code neo4j} and {@code numpy}
 * @param neo4j the directory of Neo4j Community, of which only {@code lib} is used
 * @param before another distribution of Hedgerow, which is the peer if there is no Neo4j
 * @param options of the script
 */
record BoltBench(String python, Optional<Path> neo4j, Optional<Path> before, List<String> options)
        implements Benchmark {
    private static final Map<String, String> HEAP = Map.of("HEDGEROW_HEAP", "2g");
    private static final String SETTINGS =
            """
            server.bolt.enabled=true
            server.memory.pagecache.size=1g
            dbms.security.auth_enabled=false
            dbms.usage_report.enabled=false
            """;

    @Override
    public String name() {
        return "bolt";
    }

    @Override
    public void run(Path folder, Report report) throws IOException, InterruptedException {
        if (neo4j.isEmpty() && before.isEmpty()) {
            report.line("left out: name a peer with --neo4j=DIRECTORY or --before=DIRECTORY");
            return;
        }
        for (String name : List.of("bolt_compare.py", "workloads.tsv", "Neo4j.java")) {
            try (InputStream file = BoltBench.class.getResourceAsStream("/bolt/" + name)) {
                Files.copy(Objects.requireNonNull(file), folder.resolve(name));
            }
        }
        int port = freePort();
        if (neo4j.isEmpty()) {
            try (var peer = start(before.orElseThrow(), folder.resolve("peer"), port)) {
                compare(folder, server(port, peer), report);
            }
            return;
        }
        Process peer = startNeo4j(Files.createDirectory(folder.resolve("peer")), port);
        try {
            compare(folder, server(port, "none", peer.pid()), report);
        } finally {
            var _ = peer.destroyForcibly().waitFor();
        }
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    private static MeasuredServer start(Path distribution, Path data, int port) {
        return MeasuredServer.start(
                distribution, data, HEAP, "--bolt-port", Integer.toString(port));
    }

    private Process startNeo4j(Path home, int port) throws IOException {
        Files.writeString(
                home.resolve("neo4j.conf"),
                SETTINGS + "server.bolt.listen_address=127.0.0.1:" + port);
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Xmx2g",
                                "--add-modules=jdk.incubator.vector",
                                "--add-opens=java.base/java.nio=ALL-UNNAMED",
                                "--add-opens=java.base/java.io=ALL-UNNAMED",
                                "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                                "-cp",
                                neo4j.orElseThrow().toAbsolutePath().resolve("lib/*").toString(),
                                home.resolveSibling("Neo4j.java").toString(),
                                home.toString())
                        .redirectErrorStream(true)
                        .start();
        var output = new StringJoiner("\n");
        BufferedReader lines = process.inputReader(StandardCharsets.UTF_8);
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.endsWith("Started.")) {
                return process;
            }
            output.add(line);
        }
        throw new IOException("Neo4j did not start:\n" + output);
    }

    private static List<String> server(int port, MeasuredServer server) {
        return server(port, server.address().token().orElseThrow(), server.pid());
    }

    private static List<String> server(int port, String password, long pid) {
        return List.of("bolt://127.0.0.1:" + port, password, Long.toString(pid));
    }

    private void compare(Path folder, List<String> peer, Report report)
            throws IOException, InterruptedException {
        int port = freePort();
        try (var own = start(DistributionFolder.folder(), folder.resolve("own"), port)) {
            var command = new ArrayList<>(List.of(python, "-u"));
            command.add(folder.resolve("bolt_compare.py").toString());
            command.add(folder.resolve("workloads.tsv").toString());
            command.add("--hedgerow");
            command.addAll(server(port, own));
            command.add("--peer");
            command.addAll(peer);
            command.addAll(options);
            Process script = new ProcessBuilder(command).redirectErrorStream(true).start();
            try (var output = script.inputReader(StandardCharsets.UTF_8)) {
                output.lines().forEach(line -> report.line("%s", line));
            }
            if (script.waitFor() != 0) {
                throw new IOException("a workload has failed, or its answers differ; see above");
            }
        }
    }
}
