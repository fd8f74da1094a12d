package dev.hedgerow.server.live.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.server.live.BoltDrivers;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * No input makes an assertion fail, so the server's clock throws the error, inside a transaction
 * that has not yet committed.
 */
@Timeout(60)
@SystemTier
class FailedAssertionTest {
    private final AssertionError failure = new AssertionError("on purpose");
    private final List<LogRecord> logged = new CopyOnWriteArrayList<>();
    private final Handler log =
            new Handler() {
                @Override
                public void publish(LogRecord record) {
                    if (failure.equals(record.getThrown())) {
                        logged.add(record);
                    }
                }

                @Override
                public void flush() {}

                @Override
                public void close() {}
            };

    /** The method in which the clock fails once, as {@code Class.method}. */
    private volatile @Nullable String failingMethod;

    private LiveServer server;

    private final class FailingClock implements Clock {
        private final Clock system = Environment.system().clock();

        @Override
        public long nanos() {
            String method = failingMethod;
            if (method != null && isCalledFrom(method)) {
                failingMethod = null;
                throw failure;
            }
            return system.nanos();
        }

        private static boolean isCalledFrom(String method) {
            return StackWalker.getInstance()
                    .walk(frames ->
                            frames.anyMatch(frame ->
                                    (frame.getClassName() + "." + frame.getMethodName())
                                            .endsWith("." + method)));
        }

        @Override
        public Instant instant() {
            return system.instant();
        }

        @Override
        public void sleep(Duration duration) {
            system.sleep(duration);
        }

        @Override
        public boolean await(Lock lock, Condition condition, Duration max) {
            return system.await(lock, condition, max);
        }
    }

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        Environment system = Environment.system();
        server =
                new LiveServer(
                        folder,
                        new Environment(new FailingClock(), system.threads(), system.random()));
        var _ = server.towns("towns");
        // An embedded database of an earlier test has turned the log off.
        Logger.getLogger("dev.hedgerow").setLevel(null);
        Logger.getLogger("").addHandler(log);
    }

    @AfterEach
    void stop() {
        Logger.getLogger("").removeHandler(log);
        server.close();
    }

    private String commits() {
        Answer answer = server.get("/v1/graphs/towns/log");
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return answer.body();
    }

    /** A sync takes the path of large loads, and so locks the branch. */
    private Answer sync() {
        return server.ask(
                server.token(),
                "POST",
                "/v1/graphs/towns/load?mode=sync",
                "{\"type\":\"Town\",\"data\":{\"code\":\"C\"}}\n",
                Map.of("Content-Type", "application/x-ndjson"));
    }

    @Test
    void loadEndsAsAnInternalErrorWithoutACommitAndUnlocksItsBranch() {
        String before = commits();
        failingMethod = "Loader.commit";

        Answer failed = sync();

        assertThat(failed.status()).isEqualTo(500);
        assertThat(failed.code()).isEqualTo("internal");
        assertThat(logged).extracting(LogRecord::getLevel).containsExactly(Level.SEVERE);
        assertThat(server.ended(server.newest("load")).at("/failure/code").asString())
                .isEqualTo("internal");
        assertThat(commits()).isEqualTo(before);
        assertThat(server.get("/v1/graphs/towns/nodes/Town/C").status()).isEqualTo(404);
        assertThat(sync().status()).isEqualTo(200);
        assertThat(server.get("/v1/graphs/towns/nodes/Town/C").status()).isEqualTo(200);
    }

    @Test
    void boltStatementEndsAsAnInternalErrorWithoutACommitAndReleasesItsLocks() {
        String write =
                "MATCH (t:Town {code: 'A'}) SET t.people = coalesce(t.people, 0) + 1 RETURN t.people";
        String before = commits();
        try (var drivers = new BoltDrivers()) {
            var driver =
                    drivers.connect(server.openBolt(BoltLimits.DEFAULT), "towns", server.token());
            failingMethod = "Committer.commit";

            assertThat(BoltDrivers.code(() -> BoltDrivers.rows(driver, write)))
                    .isEqualTo("DatabaseError.General.UnknownError");

            assertThat(logged).extracting(LogRecord::getLevel).containsExactly(Level.SEVERE);
            assertThat(commits()).isEqualTo(before);
            assertThat(BoltDrivers.rows(driver, write)).isEqualTo("[[1]]");
        }
    }
}
