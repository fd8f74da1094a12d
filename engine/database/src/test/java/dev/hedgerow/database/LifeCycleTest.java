package dev.hedgerow.database;

import static dev.hedgerow.database.Failures.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.hedgerow.database.host.Program;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.harness.Eventually;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Threads;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
final class LifeCycleTest {
    @TempDir Path folder;

    /** Starts a JVM that has the classes of this one. */
    private Process java(String... arguments) throws IOException {
        var command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "--enable-native-access=ALL-UNNAMED",
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-cp",
                                System.getProperty("java.class.path")));
        command.addAll(List.of(arguments));
        var builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().remove("JAVA_TOOL_OPTIONS");
        return builder.start();
    }

    private static String output(Process process) throws IOException {
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    @SystemTier
    void killedProgramKeepsEveryAcknowledgedCommitAndNoHalfOne() throws Exception {
        for (int commits : List.of(1, 20, 150)) {
            Process writer = java(Writer.class.getName(), "data");
            long acknowledged = 0;
            try (var lines = writer.inputReader()) {
                for (int i = 0; i < commits; i++) {
                    acknowledged = Long.parseLong(lines.readLine());
                }
                assertFails(ErrorCode.LOCKED, () -> Database.open(folder.resolve("data")));
            } finally {
                writer.destroyForcibly().waitFor();
            }

            try (Database db = Database.open(folder.resolve("data"))) {
                Row row =
                        db.session("log")
                                .run(
                                        "MATCH (a:A) RETURN count(a) AS nodes, max(a.i) AS last, sum(COUNT { (a)-->(:B) }) AS pairs")
                                .single();
                assertThat(row.integer("last")).isGreaterThanOrEqualTo(acknowledged);
                assertThat(row.integer("nodes"))
                        .isEqualTo(row.integer("last") + 1)
                        .isEqualTo(row.integer("pairs"));
            }
        }
    }

    @Test
    void directoryOpensOnlyOnceAndARefusalKeepsItsLock() throws Exception {
        try (Database db = Database.open(folder.resolve("data"))) {
            assertFails(ErrorCode.LOCKED, () -> Database.open(folder.resolve("data/../data")));

            // another process fails at the lock of the directory, before it touches the store
            assertThat(output(java(Writer.class.getName(), "data")))
                    .contains("in use by another server or program");
            db.createGraph("shop");
        }
        try (Database db = Database.open(folder.resolve("data"))) {
            assertThat(db.graphs()).containsExactly("shop");
        }
    }

    @Test
    void noTwoFilesDifferOnlyByCase() throws IOException {
        Path data = folder.resolve("data");
        Database.open(data).close();

        try (Database db = Database.open(data)) {
            db.createGraph("shop").run("CREATE (:Order)");
        }

        try (Stream<Path> files = Files.walk(data)) {
            assertThat(files.map(each -> each.toString().toLowerCase(Locale.ROOT)))
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void directoryWithOtherFilesIsLeftAlone() throws IOException {
        Files.writeString(folder.resolve("notes.txt"), "mine");

        assertFails(ErrorCode.WRONG_STATE, () -> Database.open(folder));

        assertThat(folder.toFile().list()).containsExactly("notes.txt");
    }

    @Test
    void closeEndsARunningQueryAndRollsTransactionsBack() throws Exception {
        Database db = Database.open(folder);
        Session shop = db.createGraph("shop");
        Transaction open = shop.begin();
        open.run("CREATE (:Uncommitted)");
        var isRunning = new CountDownLatch(1);
        try (var threads = Executors.newSingleThreadExecutor()) {
            var query =
                    threads.submit(() ->
                            assertFails(
                                    ErrorCode.SHUTTING_DOWN,
                                    () ->
                                            shop.stream(
                                                    "UNWIND range(1, 1000000) AS a UNWIND range(1, 1000000) AS b RETURN a",
                                                    Map.of(),
                                                    _ -> isRunning.countDown())));
            isRunning.await();

            db.close();

            query.get();
        }
        assertFails(ErrorCode.SHUTTING_DOWN, open::commit);
        assertFails(ErrorCode.SHUTTING_DOWN, () -> shop.run("RETURN 1"));
        db.close();
        try (Database again = Database.open(folder)) {
            assertThat(again.session("shop").run("MATCH (n) RETURN n").rows()).isEmpty();
        }
    }

    @Test
    void interruptedThreadBeginsNothingButOpensAndCloses() {
        try (Database db = Database.open(folder)) {
            db.createGraph("shop");
            Thread.currentThread().interrupt();
            assertFails(ErrorCode.CANCELLED, () -> db.eraseGraph("shop"));
        }
        try (Database db = Database.open(folder)) {
            assertThat(Thread.interrupted()).isTrue();
            assertThat(db.graphs()).containsExactly("shop");
        }
    }

    @Test
    @LongTier
    void closeGivesUpWaitingForAViewAndEndsWithIt() {
        Database db = Database.open(folder);
        Session shop = db.createGraph("shop", "node Item { id: I64 @key }");
        shop.run("UNWIND range(1, 5000) AS i CREATE (:Item {id: i})");
        try (GraphView view = shop.graph().view(ViewAddress.MAIN)) {
            assertThat(view.nodes(view.schema().node("Item").orElseThrow()).iterator().next())
                    .isNotNull();

            assertFails(ErrorCode.WRONG_STATE, db::close);
        }
        db.close();

        Database.open(folder).close();
    }

    /** What a leak would increase. */
    private record Usage(long threads, long descriptors, long heap, long disk) {}

    @Test
    @SystemTier
    void manyOpeningsLeaveNoThreadsFilesOrBytes() throws IOException {
        var alive = new AtomicInteger();
        Environment system = Environment.system();
        var environment =
                new Environment(system.clock(), counted(system.threads(), alive), system.random());
        try (Database db =
                new Database(Program.open(folder, DatabaseOptions.DEFAULT, environment))) {
            db.createGraph("shop").run("CREATE (:Counter {n: 0})");
        }

        Usage early = afterOpenings(20, environment, alive);
        Usage late = afterOpenings(Scale.of(180, 40), environment, alive);

        assertThat(late.threads()).isLessThanOrEqualTo(early.threads() + 10);
        assertThat(late.descriptors()).isLessThanOrEqualTo(early.descriptors() + 5);
        assertThat(late.heap()).isLessThan(early.heap() + (8 << 20));
        assertThat(late.disk()).isLessThan(early.disk() + (4 << 20));
    }

    /** The JVM does not count virtual threads. */
    private static Threads counted(Threads threads, AtomicInteger alive) {
        UnaryOperator<Runnable> counted =
                body -> {
                    alive.incrementAndGet();
                    return () -> {
                        try {
                            body.run();
                        } finally {
                            alive.decrementAndGet();
                        }
                    };
                };
        return new Threads() {
            @Override
            public Thread start(String name, Runnable body) {
                return threads.start(name, counted.apply(body));
            }

            @Override
            public Thread startDedicated(String name, Runnable body) {
                return threads.startDedicated(name, counted.apply(body));
            }
        };
    }

    private Usage afterOpenings(int count, Environment environment, AtomicInteger alive)
            throws IOException {
        for (int i = 0; i < count; i++) {
            try (Database db =
                    new Database(Program.open(folder, DatabaseOptions.DEFAULT, environment))) {
                db.session("shop").run("MATCH (c:Counter) SET c.n = c.n + 1");
            }
        }
        // some end with their next pause
        Eventually.holds(() -> assertThat(alive).hasValue(0));
        var memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        try (var files = Files.walk(folder)) {
            return new Usage(
                    ManagementFactory.getThreadMXBean().getThreadCount(),
                    ManagementFactory.getPlatformMXBean(UnixOperatingSystemMXBean.class)
                            .getOpenFileDescriptorCount(),
                    memory.getHeapMemoryUsage().getUsed(),
                    files.mapToLong(file -> file.toFile().length()).sum());
        }
    }

    /** The output includes that of the library, which must be none. */
    @Test
    @SystemTier
    void examplePrintsWhatTheTutorialShows() throws IOException {
        Path example = Repository.file("examples/embedded/Shop.java");
        String page = Files.readString(Repository.file("docs/tutorial/embedded.md"));

        assertThat(output(java(example.toString(), "data")))
                .isEqualTo(blocks(page, "text").getFirst());

        String code = Files.readString(example).replaceAll("\\s+", " ");
        assertThat(blocks(page, "java"))
                .isNotEmpty()
                .allSatisfy(
                        block -> assertThat(code).contains(block.replaceAll("\\s+", " ").strip()));
    }

    private static List<String> blocks(String page, String language) {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(page)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
