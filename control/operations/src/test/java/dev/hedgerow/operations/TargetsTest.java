package dev.hedgerow.operations;

import static dev.hedgerow.operations.Fixture.ALICE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.operations.record.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class TargetsTest {
    private static final TestRequest.Type QUICK = TestRequest.Type.of("quick", (_, _) -> {});

    @Test
    void O1_earlierOperationStillRunningMeansInFlight() {
        Fixture.play(fixture -> {
            var release = new CountDownLatch(1);
            var slow = TestRequest.Type.of("slow", (_, _) -> BlockingFailpoint.await(release));
            fixture.runner(slow, QUICK);
            OperationId earlier = fixture.enqueue(slow, "~a");
            OperationId later = fixture.enqueue(QUICK, "~a");

            assertThat(fixture.ended(later).state()).isEqualTo(State.SUCCEEDED);

            assertThat(fixture.operations.latest(TestRequest.target("a")).orElseThrow().id())
                    .isEqualTo(later);
            assertThat(fixture.operations.inFlight(TestRequest.target("a"))).isTrue();
            assertThat(
                            ids(
                                    fixture.operations.pending(
                                            TestRequest.target("a"), Page.Request.first(10))))
                    .containsExactly(earlier);
            release.countDown();
            assertThat(fixture.ended(earlier).state()).isEqualTo(State.SUCCEEDED);
            assertThat(fixture.operations.inFlight(TestRequest.target("a"))).isFalse();
        });
    }

    @Test
    void newOperationsOnASharedTargetDoNotKeepAnEarlierOneFromEnding() {
        Fixture.play(fixture -> {
            OperationId first = fixture.enqueue(QUICK, "schema", "~graph");
            OperationId second = fixture.enqueue(QUICK, "schema", "~graph");
            var attempts = new int[1];

            fixture.store.transact(tx -> {
                var _ = fixture.operations.cancel(tx, first, "alice");
                return attempts[0]++ == 0 ? fixture.enqueue(QUICK, "schema", "~graph") : first;
            });

            assertThat(attempts[0]).isOne();
            assertThat(fixture.state(second)).isEqualTo(State.READY);
        });
    }

    @Test
    void O2_targetsExistFromTheFirstMoment() {
        Fixture.play(fixture -> {
            OperationId id =
                    fixture.store.transact(tx -> {
                        var made =
                                fixture.operations.enqueue(
                                        tx, QUICK, TestRequest.on("a", "b", "~c"), ALICE);
                        for (String target : List.of("a", "b", "c")) {
                            assertThat(fixture.operations.inFlight(tx, TestRequest.target(target)))
                                    .isTrue();
                        }
                        return made;
                    });

            for (String target : List.of("a", "b", "c")) {
                assertThat(fixture.operations.inFlight(TestRequest.target(target))).isTrue();
                assertThat(fixture.operations.latest(TestRequest.target(target)).orElseThrow().id())
                        .isEqualTo(id);
            }
            assertThat(fixture.operations.require(id).targets())
                    .containsExactly(
                            TestRequest.target("a"),
                            TestRequest.target("b"),
                            TestRequest.target("~c"));
        });
    }

    @Test
    void enqueueWhoseTransactionFailsLeavesNothing() {
        Fixture.play(fixture -> {
            assertThatThrownBy(() ->
                            fixture.store.transact(tx -> {
                                fixture.operations.enqueue(tx, QUICK, TestRequest.on("a"), ALICE);
                                throw new IllegalStateException("changed my mind");
                            }))
                    .hasMessage("changed my mind");

            assertThat(fixture.keys()).isZero();
        });
    }

    @Test
    void typeWithoutTargetsOrWithOneTwiceIsRefused() {
        Fixture.play(fixture -> {
            assertThatThrownBy(() -> fixture.enqueue(QUICK)).hasMessageContaining("1 to 64");
            assertThatThrownBy(() -> fixture.enqueue(QUICK, "a", "~a"))
                    .hasMessageContaining("different targets");
            assertThat(fixture.keys()).isZero();
        });
    }

    @Test
    void O4_exclusiveOperationsRunInTheOrderOfTheirCreation() {
        Fixture.play(fixture -> {
            OperationId first = fixture.enqueue(QUICK, "a");
            OperationId sharing = fixture.enqueue(QUICK, "~a");
            OperationId sharingToo = fixture.enqueue(QUICK, "~a", "~b");
            OperationId last = fixture.enqueue(QUICK, "b", "a");
            OperationId elsewhere = fixture.enqueue(QUICK.in(Priority.BACKGROUND), "c");

            assertThat(fixture.state(first)).isEqualTo(State.READY);
            assertThat(fixture.state(sharing)).isEqualTo(State.WAITING);
            assertThat(fixture.state(last)).isEqualTo(State.WAITING);
            assertThat(fixture.state(elsewhere)).isEqualTo(State.READY);
            assertThat(fixture.operations.blockedBy(sharing))
                    .extracting(Operation::id)
                    .containsExactly(first);
            assertThat(fixture.operations.blockedBy(last))
                    .extracting(Operation::id)
                    .containsExactly(sharingToo, first, sharing);

            fixture.operations.cancel(first, "bob");
            assertThat(fixture.state(sharing)).isEqualTo(State.READY);
            assertThat(fixture.state(sharingToo)).isEqualTo(State.READY);
            assertThat(fixture.state(last)).isEqualTo(State.WAITING);

            fixture.operations.cancel(sharing, "bob");
            assertThat(fixture.state(last)).isEqualTo(State.WAITING);
            fixture.operations.cancel(sharingToo, "bob");
            assertThat(fixture.state(last)).isEqualTo(State.READY);
        });
    }

    @Test
    void operationCancelledInAQueueReleasesTheNextOnes() {
        Fixture.play(fixture -> {
            OperationId running = fixture.enqueue(QUICK, "~a");
            OperationId waiting = fixture.enqueue(QUICK, "a");
            OperationId queued = fixture.enqueue(QUICK, "~a");
            assertThat(fixture.state(queued)).isEqualTo(State.WAITING);

            fixture.operations.cancel(waiting, "bob");

            assertThat(fixture.state(running)).isEqualTo(State.READY);
            assertThat(fixture.state(queued)).isEqualTo(State.READY);
        });
    }

    @Test
    void waitingOperationsAllRunThoughFewBecomeReadyAtATime() {
        Fixture.play(fixture -> {
            OperationId first = fixture.enqueue(QUICK, "a");
            List<OperationId> sharing = new ArrayList<>();
            for (int i = 0; i < 150; i++) {
                sharing.add(fixture.enqueue(QUICK, "~a"));
            }
            OperationId last = fixture.enqueue(QUICK, "a");
            fixture.runner(QUICK);

            assertThat(fixture.ended(last).state()).isEqualTo(State.SUCCEEDED);
            assertThat(fixture.ended(first).state()).isEqualTo(State.SUCCEEDED);
            assertThat(sharing).allMatch(id -> fixture.state(id) == State.SUCCEEDED);
        });
    }

    @Test
    @LongTier
    void lineHasAnEnd() {
        Fixture.play(
                1,
                fixture -> {
                    for (int i = 0; i < Limits.LINE_MAX / 50; i++) {
                        fixture.store.transact(tx -> {
                            for (int n = 1; n < 50; n++) {
                                fixture.operations.enqueue(tx, QUICK, TestRequest.on("~a"), ALICE);
                            }
                            return fixture.operations.enqueue(
                                    tx, QUICK, TestRequest.on("~a"), ALICE);
                        });
                    }

                    assertThatThrownBy(() -> fixture.enqueue(QUICK, "~a"))
                            .hasMessageContaining(
                                    "Too many operations (10000) are waiting for thing a");
                    assertThat(fixture.state(fixture.enqueue(QUICK, "b"))).isEqualTo(State.READY);
                });
    }

    @Test
    void O6_cancellingAllOfATargetLeavesNoneBehind() {
        Fixture.play(fixture -> {
            var entered = new CountDownLatch(1);
            var release = new CountDownLatch(1);
            var slow =
                    TestRequest.Type.of(
                            "slow",
                            (_, steps) ->
                                    steps.run(
                                            "wait",
                                            () -> {
                                                entered.countDown();
                                                BlockingFailpoint.await(release);
                                                steps.progress().at(1, "turns");
                                            }));
            fixture.runner(slow, QUICK);
            OperationId running = fixture.enqueue(slow, "a");
            BlockingFailpoint.await(entered);
            List<OperationId> waiting = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                waiting.add(fixture.enqueue(QUICK, i % 3 == 0 ? "a" : "~a"));
            }

            List<OperationId> stopping =
                    fixture.store.transact(
                            tx -> fixture.operations.cancelAll(tx, TestRequest.target("a"), "bob"));

            assertThat(stopping).containsExactly(running);
            assertThat(waiting).allMatch(id -> fixture.state(id) == State.CANCELLED);
            release.countDown();
            assertThat(fixture.ended(running).state()).isEqualTo(State.CANCELLED);
            assertThat(fixture.operations.inFlight(TestRequest.target("a"))).isFalse();
        });
    }

    @Test
    void O7_pendingAndHistoryArePaged() {
        Fixture.play(fixture -> {
            List<OperationId> made = new ArrayList<>();
            for (int i = 0; i < 7; i++) {
                made.add(fixture.enqueue(QUICK, i % 2 == 0 ? "a" : "~a"));
            }

            assertThat(paged(page -> fixture.operations.pending(TestRequest.target("a"), page)))
                    .isEqualTo(made);
            assertThat(paged(page -> fixture.operations.history(TestRequest.target("a"), page)))
                    .isEqualTo(made.reversed());
            assertThat(paged(fixture.operations::list)).containsExactlyInAnyOrderElementsOf(made);
        });
    }

    private static List<OperationId> paged(
            java.util.function.Function<Page.Request, Page<Operation>> question) {
        List<OperationId> all = new ArrayList<>();
        Page<Operation> page = question.apply(Page.Request.first(3));
        all.addAll(ids(page));
        while (page.next().isPresent()) {
            page = question.apply(Page.Request.first(3).after(page.next().get()));
            all.addAll(ids(page));
        }
        return all;
    }

    @Test
    void childrenAndAncestorsAreKnown() {
        Fixture.play(fixture -> {
            OperationId parent = fixture.enqueue(QUICK, "a");
            OperationId child =
                    fixture.operations.enqueue(
                            QUICK, TestRequest.on("b"), ALICE.withParent(parent));
            OperationId grandchild =
                    fixture.operations.enqueue(QUICK, TestRequest.on("c"), ALICE.withParent(child));

            assertThat(ids(fixture.operations.children(parent, Page.Request.first(5))))
                    .containsExactly(child);
            assertThat(fixture.operations.ancestors(grandchild))
                    .extracting(Operation::id)
                    .containsExactly(child, parent);
        });
    }

    private static List<OperationId> ids(Page<Operation> page) {
        return page.items().stream().map(Operation::id).toList();
    }

    @Test
    void O11_backlogOfOneTenantDoesNotDelayAnother() {
        Fixture.play(
                2,
                fixture -> {
                    var order = new StringBuilder();
                    var type =
                            TestRequest.Type.of(
                                    "note", (_, steps) -> order.append(steps.origin().tenant()));
                    for (char tenant : "aaaaaaaabbc".toCharArray()) {
                        fixture.operations.enqueue(
                                type,
                                TestRequest.on("~x"),
                                Origin.of("alice", String.valueOf(tenant)));
                        fixture.pass(Duration.ofMillis(5));
                    }

                    fixture.runner(1, Failpoints.none(), type);
                    fixture.pass(Duration.ofSeconds(2));

                    assertThat(order).hasToString("abcabaaaaaa");
                });
    }

    @Test
    void exclusiveOperationWaitsForAnAttachedOne() {
        Fixture.play(fixture -> {
            var type = TestRequest.Type.of("remove", (_, _) -> {});
            fixture.runner(type);
            AttachedOperation load =
                    fixture.operations.attach(
                            "load", "", List.of(TestRequest.target("~a")), Fixture.ALICE);
            OperationId remove = fixture.enqueue(type, "a");
            assertThatThrownBy(() ->
                            fixture.operations.attach(
                                    "load", "", List.of(TestRequest.target("~a")), Fixture.ALICE))
                    .hasMessageContaining(remove + " (remove) blocks");

            load.succeed("");

            assertThat(fixture.ended(remove).state()).isEqualTo(State.SUCCEEDED);
        });
    }
}
