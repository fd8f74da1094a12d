package dev.hedgerow.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.Page;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FairnessTest {
    private static final Origin AGENT = Origin.of("wren", "default").preemptible();
    private static final TestRequest.Type QUICK = TestRequest.Type.of("quick", (_, _) -> {});

    /** Runs until it is stopped. */
    private static TestRequest.Type endless(Fixture fixture) {
        return TestRequest.Type.of(
                "endless",
                (_, steps) -> {
                    while (true) {
                        steps.progress().check();
                        fixture.pass(Duration.ofSeconds(1));
                    }
                });
    }

    private static OperationId enqueue(
            Fixture fixture, TestRequest.Type type, String target, Origin origin) {
        return fixture.operations.enqueue(type, TestRequest.on(target), origin);
    }

    @Test
    void longOperationsLeaveAWorkerForOtherTenantsAndForTheirOwnAdministrator() {
        Fixture.play(
                3,
                fixture -> {
                    var endless = endless(fixture);
                    OperationsRunner runner = fixture.runner(endless, QUICK);
                    var hogs = new ArrayList<OperationId>();
                    for (Origin origin : List.of(AGENT, Origin.of("eve", "second"))) {
                        for (int i = 0; i < 5; i++) {
                            hogs.add(enqueue(fixture, endless, "~a", origin));
                        }
                        fixture.pass(Duration.ofSeconds(2));
                    }

                    for (Origin origin :
                            List.of(Origin.of("bob", "quiet"), Fixture.ALICE, Fixture.ALICE)) {
                        assertThat(fixture.ended(enqueue(fixture, QUICK, "b", origin)).state())
                                .isEqualTo(State.SUCCEEDED);
                    }
                    assertThat(hogs)
                            .filteredOn(id -> fixture.state(id) == State.RUNNING)
                            .hasSize(3);
                    assertThat(runner.stop(Duration.ZERO)).isTrue();
                });
    }

    @Test
    void preemptibleOperationsExpireOnlyWhenAnotherKindWaits() {
        Fixture.play(
                3,
                fixture -> {
                    var endless = endless(fixture);
                    fixture.runner(endless, QUICK);
                    OperationId running = enqueue(fixture, endless, "a", AGENT);
                    for (int round = 0; round < 2; round++) {
                        OperationId queued = enqueue(fixture, endless, "a", AGENT);
                        fixture.pass(Duration.ofMinutes(3));
                        OperationId urgent = fixture.enqueue(QUICK, "a");
                        fixture.pass(Duration.ofSeconds(29));
                        assertThat(fixture.state(running)).isEqualTo(State.RUNNING);

                        assertThat(fixture.endedWithin(urgent, Duration.ofSeconds(3)).state())
                                .isEqualTo(State.SUCCEEDED);
                        for (OperationId id : List.of(running, queued)) {
                            assertThat(fixture.state(id)).isEqualTo(State.EXPIRED);
                            assertThat(
                                            fixture.operations
                                                    .require(id)
                                                    .fault()
                                                    .orElseThrow()
                                                    .sentence())
                                    .contains("within 30 s");
                        }
                        running =
                                fixture.store.transact(
                                        tx -> fixture.operations.retry(tx, queued, AGENT));
                        assertThat(fixture.operations.require(running).work().deadline())
                                .isAfter(fixture.clock.instant().plus(Duration.ofHours(23)));
                    }
                    fixture.endedWithin(
                            fixture.operations.cancel(running, "alice").id(),
                            Duration.ofSeconds(10));
                });
    }

    @Test
    void preemptibleOperationsCannotFillAQueue() {
        Fixture.play(
                1,
                fixture -> {
                    for (int i = 0; i < 32; i++) {
                        enqueue(fixture, QUICK, "a", AGENT);
                    }

                    assertThatThrownBy(() -> enqueue(fixture, QUICK, "a", AGENT))
                            .hasMessageContaining("more than 32");
                    assertThat(fixture.state(fixture.enqueue(QUICK, "a"))).isEqualTo(State.WAITING);
                });
    }

    @Test
    void operationsOfAllTenantsComeInPagesNewestFirst() {
        Fixture.play(
                1,
                fixture -> {
                    var all = new ArrayList<OperationId>();
                    for (int i = 0; i < 8; i++) {
                        all.addFirst(enqueue(fixture, QUICK, "a", Origin.of("ann", "t" + i % 3)));
                        fixture.pass(Duration.ofMillis(2));
                    }
                    OperationId ended = fixture.operations.cancel(all.remove(3), "ann").id();

                    var listed = new ArrayList<Operation>();
                    Optional<String> after = Optional.empty();
                    do {
                        Page<Operation> page =
                                fixture.operations.list(
                                        Selection.IN_FLIGHT, new Page.Request(3, after));
                        listed.addAll(page.items());
                        after = page.next();
                    } while (after.isPresent());

                    assertThat(listed).extracting(Operation::id).isEqualTo(all);
                    assertThat(
                                    fixture.operations
                                            .list(Selection.ENDED, Page.Request.first(9))
                                            .items())
                            .extracting(Operation::id)
                            .containsExactly(ended);
                });
    }
}
