package dev.hedgerow.bench.trees;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** DoltLite in a Python process, which measures only the time inside the library. */
final class DoltLite implements Contender {
    private final Process process;
    private final Writer statements;
    private final BufferedReader answers;
    private String checkedOut = "main";
    private long cpuNanos;

    DoltLite(String python, Path folder) throws IOException {
        Path script = Files.createDirectories(folder).resolve("peer.py");
        try (InputStream text = DoltLite.class.getResourceAsStream("/trees/peer.py")) {
            Files.copy(Objects.requireNonNull(text), script);
        }
        process =
                new ProcessBuilder(python, script.toString(), folder.resolve("shop.db").toString())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        statements = process.outputWriter(StandardCharsets.UTF_8);
        answers = process.inputReader(StandardCharsets.UTF_8);
        send("CREATE TABLE customer (id INTEGER PRIMARY KEY, name TEXT, paid INT, balance INT)");
        send("CREATE TABLE item (id INTEGER PRIMARY KEY, name TEXT, stock INT)");
        send("CREATE TABLE purchase (id INTEGER PRIMARY KEY, lines INT)");
        send(
                "CREATE TABLE line (purchase INT, item INT, amount INT, PRIMARY KEY (purchase, item))");
        send("CREATE INDEX lines_of_item ON line (item)");
    }

    static boolean isInstalled(String python) throws InterruptedException {
        try {
            return new ProcessBuilder(python, "-c", "import doltlite").start().waitFor() == 0;
        } catch (IOException _) {
            return false;
        }
    }

    private String send(String sql) {
        try {
            statements.append(sql).append('\n').flush();
            String[] answer =
                    Objects.requireNonNull(answers.readLine(), () -> "DoltLite failed at " + sql)
                            .split(" ", 2);
            cpuNanos = Long.parseLong(answer[0]);
            return answer[1];
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String send(String branch, String sql) {
        if (!branch.equals(checkedOut)) {
            send("SELECT dolt_checkout('%s')".formatted(branch));
            checkedOut = branch;
        }
        return send(sql);
    }

    @Override
    public void fork(String branch, String parent) {
        send("SELECT dolt_branch('%s', '%s')".formatted(branch, parent));
    }

    @Override
    public void add(String branch, Property property) {
        String rest = property.hasDefault() ? " DEFAULT 0" : "";
        send(
                branch,
                "ALTER TABLE %s ADD %s INT%s".formatted(property.type(), property.name(), rest));
    }

    @Override
    public String run(String branch, Statement statement, String added, List<Integer> arguments) {
        return send(branch, statement.sql(added, arguments));
    }

    @Override
    public void commit(String branch) {
        send(branch, "SELECT dolt_commit('-A', '--allow-empty', '-m', 'step')");
    }

    @Override
    public void mergeIntoMain(String branch) {
        send("main", "SELECT dolt_merge('%s')".formatted(branch));
    }

    @Override
    public void delete(String branch) {
        send("main", "SELECT dolt_branch('-D', '%s')".formatted(branch));
    }

    @Override
    public void restart() {
        send("main", "");
    }

    @Override
    public long cpuNanos() {
        return cpuNanos;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
