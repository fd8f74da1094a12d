package dev.hedgerow.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Sorts in a database on the small disk of its argument, in a process of its own. */
final class SmallDiskQueries {
    private SmallDiskQueries() {}

    static void main(String[] arguments) throws IOException {
        Path disk = Path.of(arguments[0]);
        try (var db =
                Database.open(
                        disk.resolve("data"), DatabaseOptions.DEFAULT.withWorkingBytes(8 << 20))) {
            Session graph = db.createGraph("g");
            attempt("beyond the quota", graph, sort(150_000));
            attempt("write", graph, "CREATE ()");
            Path ballast = disk.resolve("ballast");
            Files.write(
                    ballast, new byte[Math.toIntExact(Files.getFileStore(disk).getUsableSpace())]);
            attempt("full", graph, sort(10_000));
            attempt("read", graph, "MATCH (n) RETURN count(n)");
            Files.delete(ballast);
            attempt("with room", graph, sort(10_000));
        }
    }

    private static String sort(int kilobytes) {
        return "UNWIND range(1, %d) AS i WITH toString(i) + '%s' AS key ORDER BY key SKIP 1 RETURN count(key)"
                .formatted(kilobytes, "x".repeat(1_000));
    }

    private static void attempt(String name, Session graph, String cypher) {
        try {
            graph.run(cypher);
            System.out.println(name + ": ok");
        } catch (DatabaseException e) {
            System.out.println(name + ": " + e.code());
        }
    }
}
