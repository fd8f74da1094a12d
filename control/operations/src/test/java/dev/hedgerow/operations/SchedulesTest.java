package dev.hedgerow.operations;

import static dev.hedgerow.operations.Fixture.ALICE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Page;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class SchedulesTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final TestRequest.Type QUICK = TestRequest.Type.of("quick", (_, _) -> {});
    private static final Schedule.Plan EACH_MINUTE =
            new Schedule.Plan(MINUTE, Schedule.Overlap.SKIP, 3);

    private static List<Operation> made(Fixture fixture) {
        return fixture.operations.history(TestRequest.target("a"), Page.Request.first(100)).items();
    }

    /** Lets time pass until all due schedules have run. */
    private static void pass(Fixture fixture, Duration time) {
        fixture.pass(time);
        fixture.pass(Duration.ofMillis(100));
    }

    @Test
    void eachRunCreatesOneOperationOnAnyNumberOfServers() {
        Fixture.play(fixture -> {
            fixture.runner(QUICK);
            fixture.runner(QUICK);
            fixture.schedules.put("sensor", QUICK, TestRequest.on("a"), EACH_MINUTE, ALICE);

            pass(fixture, Duration.ofMinutes(5));

            assertThat(made(fixture))
                    .hasSize(5)
                    .allMatch(operation -> operation.origin().equals(ALICE));
            assertThat(fixture.schedules.find("sensor").orElseThrow().course().last())
                    .contains(made(fixture).getFirst().id());
        });
    }

    @Test
    void runIsSkippedWhileThePreviousOneIsInFlight() {
        Fixture.play(fixture -> {
            var release = new CountDownLatch(1);
            var slow = TestRequest.Type.of("slow", (_, _) -> BlockingFailpoint.await(release));
            fixture.runner(slow);
            fixture.schedules.put("sensor", slow, TestRequest.on("a"), EACH_MINUTE, ALICE);

            pass(fixture, Duration.ofMinutes(3));

            assertThat(made(fixture)).hasSize(1);
            release.countDown();
            fixture.ended(made(fixture).getFirst().id());
            pass(fixture, MINUTE);
            assertThat(made(fixture)).hasSize(2);
        });
    }

    @Test
    void missedRunsAreSkipped() {
        Fixture.play(fixture -> {
            fixture.schedules.put("sensor", QUICK, TestRequest.on("a"), EACH_MINUTE, ALICE);
            fixture.pass(Duration.ofSeconds(150));
            fixture.runner(QUICK);

            pass(fixture, Duration.ofSeconds(20));

            assertThat(made(fixture)).hasSize(1);
            pass(fixture, Duration.ofSeconds(11));
            assertThat(made(fixture)).hasSize(2);
        });
    }

    @Test
    void O10_schedulePausesAfterConsecutiveFailuresAndCanBeResumed() {
        Fixture.play(fixture -> {
            var bad =
                    TestRequest.Type.of(
                                    "bad",
                                    (_, _) -> {
                                        throw HedgerowException.of(Failure.DISK_FULL);
                                    })
                            .with(RetryPolicy.NONE);
            fixture.runner(bad);
            fixture.schedules.put("sensor", bad, TestRequest.on("a"), EACH_MINUTE, ALICE);

            pass(fixture, Duration.ofMinutes(10));

            assertThat(made(fixture)).hasSize(3);
            assertThat(fixture.schedules.find("sensor").orElseThrow().course().paused()).isTrue();
            fixture.schedules.resume("sensor");
            pass(fixture, MINUTE);
            assertThat(made(fixture)).hasSize(4);
        });
    }

    @Test
    void changedScheduleKeepsItsNextRun() {
        Fixture.play(fixture -> {
            fixture.schedules.put("sensor", QUICK, TestRequest.on("a"), EACH_MINUTE, ALICE);
            Schedule before = fixture.schedules.find("sensor").orElseThrow();
            fixture.pass(Duration.ofSeconds(30));

            fixture.schedules.put("sensor", QUICK, TestRequest.on("b"), EACH_MINUTE, ALICE);

            Schedule after = fixture.schedules.find("sensor").orElseThrow();
            assertThat(after.course()).isEqualTo(before.course());
            assertThat(after.job()).isNotEqualTo(before.job());
        });
    }

    @Test
    void removedScheduleCreatesNoOperations() {
        Fixture.play(fixture -> {
            fixture.runner(QUICK);
            fixture.schedules.put("sensor", QUICK, TestRequest.on("a"), EACH_MINUTE, ALICE);
            assertThat(fixture.schedules.list(Page.Request.first(10)).items()).hasSize(1);

            fixture.schedules.remove("sensor");

            pass(fixture, Duration.ofMinutes(2));
            assertThat(made(fixture)).isEmpty();
            assertThat(fixture.keys()).isZero();
            assertThatThrownBy(() -> fixture.schedules.pause("sensor"))
                    .hasMessageContaining("'sensor'");
        });
    }

    @Test
    void cronRunsAtItsMinutes() {
        Fixture.play(
                2,
                fixture -> {
                    fixture.runner(QUICK);
                    var plan =
                            new Schedule.Plan(
                                    Optional.empty(),
                                    Optional.of(new Schedule.Cron("*/2 * * * *", "UTC")),
                                    Schedule.Overlap.SKIP,
                                    3);
                    Instant first =
                            fixture.schedules
                                    .put("even", QUICK, TestRequest.on("a"), plan, ALICE)
                                    .course()
                                    .next();

                    pass(fixture, Duration.between(fixture.store.time(), first).plusMinutes(5));

                    assertThat(made(fixture))
                            .hasSize(3)
                            .allMatch(each -> each.created().getEpochSecond() % 120 == 0);
                });
    }

    @Test
    void cronFollowsItsZoneAndRejectsImpossibleDates() {
        Instant beforeSummerTime = Instant.parse("2027-03-27T03:00:00.5Z");
        assertThat(new Schedule.Cron("0 4 * * *", "Europe/Berlin").next(beforeSummerTime))
                .isEqualTo("2027-03-28T02:00:00Z");
        for (String invalid :
                List.of(
                        "0 0 30 2 *",
                        "* * *",
                        "61 * * * *",
                        "*/0 * * * *",
                        "1- * * * *",
                        "/ * * * *")) {
            assertThatThrownBy(
                            () -> new Schedule.Cron(invalid, "UTC").next(beforeSummerTime), invalid)
                    .hasMessageContaining("is invalid");
        }
    }
}
