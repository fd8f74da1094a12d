package dev.hedgerow.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.AlsoReplicated;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.Page;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The pages of lists of operations. */
@Timeout(60)
@AlsoReplicated
class ListsTest {
    private static final TestRequest.Type TYPE = TestRequest.Type.of("work", (_, _) -> {});
    private static final String TENANT = "small";

    private static OperationId enqueue(Fixture fixture, String tenant, String target) {
        OperationId id =
                fixture.operations.enqueue(
                        TYPE, TestRequest.on(target), Origin.of("alice", tenant));
        fixture.pass(Duration.ofMillis(2));
        return id;
    }

    private static List<OperationId> list(Fixture fixture, Selection selection, int limit) {
        var found = new ArrayList<OperationId>();
        Page.Request request = Page.Request.first(limit);
        while (true) {
            var page = fixture.operations.list(TENANT, selection, _ -> true, request);
            page.items().forEach(operation -> found.add(operation.id()));
            if (page.next().isEmpty()) {
                return found;
            }
            assertThat(page.items()).hasSize(limit);
            request = new Page.Request(limit, page.next());
        }
    }

    @Test
    void pageIsFullThoughOperationsOfOtherTenantsLieBetween() {
        Fixture.play(
                1,
                fixture -> {
                    List<OperationId> expected = new ArrayList<>();
                    for (int i = 0; i < 5; i++) {
                        expected.addFirst(enqueue(fixture, TENANT, "a"));
                        for (int other = 0; other < 20; other++) {
                            enqueue(fixture, "large", "b");
                        }
                    }

                    assertThat(list(fixture, Selection.ALL, 2)).isEqualTo(expected);
                });
    }

    @Test
    void operationInFlightIsFoundAmongManyEndedOnes() {
        Fixture.play(
                1,
                fixture -> {
                    OperationsRunner runner = fixture.runner(TYPE);
                    OperationId blocked =
                            fixture.operations.enqueue(
                                    TestRequest.Type.of("unknown", (_, _) -> {}),
                                    TestRequest.on("a"),
                                    Origin.of("alice", TENANT));
                    fixture.pass(Duration.ofMillis(2));
                    for (int i = 0; i < 30; i++) {
                        fixture.ended(enqueue(fixture, TENANT, "b"));
                    }

                    assertThat(list(fixture, Selection.IN_FLIGHT, 10)).containsExactly(blocked);
                    assertThat(list(fixture, Selection.ENDED, 10)).hasSize(30);
                    assertThat(list(fixture, Selection.ALL, 10)).hasSize(31);
                    fixture.kill(runner);
                });
    }
}
