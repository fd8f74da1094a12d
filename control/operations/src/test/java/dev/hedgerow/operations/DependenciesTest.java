package dev.hedgerow.operations;

import static dev.hedgerow.operations.Fixture.ALICE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
final class DependenciesTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final TestRequest.Type QUICK = TestRequest.Type.of("quick", (_, _) -> {});
    private static final TestRequest.Type LATE = TestRequest.Type.of("late", (_, _) -> {});

    private static OperationId after(
            Fixture fixture,
            List<OperationId> runsAfter,
            List<OperationId> dependsOn,
            Duration wait) {
        return fixture.operations.enqueue(
                QUICK,
                TestRequest.on("~b"),
                ALICE.after(new Origin.Prerequisites(runsAfter, dependsOn, wait)));
    }

    @Test
    void O5_operationWaitsForAllItsPrerequisites() {
        Fixture.play(fixture -> {
            fixture.runner(QUICK);
            OperationId late = fixture.enqueue(LATE, "a");
            OperationId next =
                    after(fixture, List.of(late), List.of(fixture.enqueue(QUICK, "~b")), DAY);
            fixture.pass(Duration.ofSeconds(20));
            assertThat(fixture.operations.blockedBy(next))
                    .extracting(Operation::id)
                    .containsExactly(late);
            fixture.checkIndexes();

            fixture.runner(LATE);

            assertThat(fixture.ended(next).state()).isEqualTo(State.SUCCEEDED);
        });
    }

    @Test
    void O5_failureTravelsAlongDependsOnButNotRunsAfter() {
        Fixture.play(fixture -> {
            fixture.runner(QUICK);
            OperationId first = fixture.enqueue(LATE, "a");
            OperationId second = after(fixture, List.of(), List.of(first), DAY);
            OperationId third = after(fixture, List.of(), List.of(second), DAY);
            OperationId cleanup = after(fixture, List.of(third), List.of(), DAY);
            fixture.pass(Duration.ofSeconds(1));

            fixture.operations.cancel(first, "alice");

            assertThat(fixture.ended(third).fault().orElseThrow().code())
                    .isEqualTo(Failure.PRECONDITION_FAILED);
            assertThat(fixture.events(third)).doesNotContain(Event.EventType.CLAIMED);
            assertThat(fixture.ended(cleanup).state()).isEqualTo(State.SUCCEEDED);
        });
    }

    @Test
    void O5_waitEndsAtItsMaximum() {
        Fixture.play(fixture -> {
            fixture.runner(QUICK);
            OperationId next =
                    after(
                            fixture,
                            List.of(fixture.enqueue(LATE, "a")),
                            List.of(),
                            Duration.ofSeconds(10));
            assertThat(fixture.endedWithin(next, Duration.ofSeconds(9)).state())
                    .isEqualTo(State.WAITING);
            assertThat(
                            fixture.endedWithin(next, Duration.ofSeconds(2))
                                    .fault()
                                    .orElseThrow()
                                    .code())
                    .isEqualTo(Failure.DEADLINE_EXCEEDED);
        });
    }

    @Test
    void O5_outcomeOutlivesItsRetentionWhileItIsNeeded() {
        Fixture.play(
                2,
                fixture -> {
                    fixture.runner(QUICK);
                    OperationId needed = fixture.ended(fixture.enqueue(QUICK, "a")).id();
                    OperationId other = fixture.ended(fixture.enqueue(QUICK, "a")).id();
                    fixture.jump(Duration.ofDays(30).minusHours(1));
                    fixture.pass(Duration.ofSeconds(10));
                    OperationId next =
                            after(
                                    fixture,
                                    List.of(fixture.enqueue(LATE, "a")),
                                    List.of(needed),
                                    DAY);
                    fixture.jump(Duration.ofHours(2));
                    fixture.pass(Duration.ofSeconds(10));
                    assertThat(fixture.operations.find(other)).isEmpty();

                    fixture.runner(LATE);

                    assertThat(fixture.ended(next).state()).isEqualTo(State.SUCCEEDED);
                    fixture.pass(Duration.ofSeconds(10));
                    assertThat(fixture.operations.find(needed)).isEmpty();
                });
    }

    @Test
    void prerequisiteOfAnotherTenantIsNotFound() {
        Fixture.play(
                1,
                fixture -> {
                    OperationId foreign =
                            fixture.operations.enqueue(
                                    QUICK, TestRequest.on("a"), Origin.of("bob", "other"));
                    assertThatThrownBy(() -> after(fixture, List.of(foreign), List.of(), DAY))
                            .hasMessageContaining("Unknown operation");
                    var missing = new OperationId("op_" + "0".repeat(26));
                    for (OperationId id : List.of(foreign, missing)) {
                        assertThatThrownBy(() -> after(fixture, List.of(id), List.of(), DAY))
                                .hasMessage("Unknown operation " + id)
                                .isInstanceOfSatisfying(
                                        HedgerowException.class,
                                        e -> assertThat(e.context()).isEmpty());
                    }
                });
    }
}
