package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.files.Row;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new unique rule is built from a snapshot, unless a writer comes between. */
class SortedBackfillTest {
    private static final String SCHEMA = "node Person { name: String @key  mail: String? }";
    private static final String UNIQUE = SCHEMA.replace("String?", "String? @unique");

    @TempDir private Path folder;

    /** A fork of a graph of people, whose addresses are not in the order of their names. */
    private TestGraph people(int count, LoadRequest.Limits limits) {
        var test = new TestGraph(StoreKind.MEMORY, folder, SCHEMA, limits);
        test.commit(
                IntStream.range(0, count)
                        .mapToObj(i -> test.person("p" + i, "mail", "m" + (count - 1 - i)))
                        .toArray(Row[]::new));
        test.graph.createBranch(CreateBranch.of("dev", "ann"));
        return test;
    }

    private static boolean isTaken(TestGraph test, String mail) {
        if (test.writeTo("dev", test.person("new", "mail", mail))
                instanceof WriteOutcome.Committed) {
            test.commitTo("dev", test.noPerson("new"));
            return false;
        }
        return true;
    }

    @Test
    void eachRowIsReadOnceAndNoEntryIsLookedUp() {
        try (var test = people(3_000, LoadRequest.Limits.temporary())) {
            assertThat(test.store.accessesOf(() -> test.migrate("dev", UNIQUE)))
                    .isBetween(3_000, 3_500);
            assertThat(List.of("m0", "m1500", "m2999", "m3000"))
                    .map(mail -> isTaken(test, mail))
                    .containsExactly(true, true, true, false);
        }
    }

    @Test
    void entriesEqualTheRowsWheneverAWriterChangesAndDeletesSome() {
        var limits = LoadRequest.Limits.temporary().withBackfillRows(2).withProgressRows(2);
        for (int moment = 0; moment < 8; moment++) {
            try (var test = people(6, limits)) {
                var left = new AtomicInteger(moment);
                test.complete(
                        "dev",
                        test.begin("dev", UNIQUE),
                        (_, _) -> {
                            if (left.getAndDecrement() == 0) {
                                test.commitTo(
                                        "dev",
                                        test.person("p0", "mail", "other"),
                                        test.noPerson("p5"));
                            }
                        });

                assertThat(left.get()).isNegative();
                assertThat(
                                Stream.of("m0", "m1", "m2", "m3", "m4", "m5", "other")
                                        .filter(mail -> isTaken(test, mail)))
                        .as("written at report %d", moment)
                        .containsExactly("m1", "m2", "m3", "m4", "other");
            }
        }
    }

    @Test
    void duplicateIsFoundAfterOtherEntriesWereWrittenAndLeavesNoRule() {
        try (var test = people(6, LoadRequest.Limits.temporary().withBackfillRows(2))) {
            test.commitTo("dev", test.person("twin", "mail", "m5"));

            assertThatThrownBy(() -> test.migrate("dev", UNIQUE))
                    .hasMessageContaining("Person[twin]")
                    .hasMessageContaining("Person[p0]");
            test.commitTo("dev", test.noPerson("twin"), test.noPerson("p5"));
            test.migrate("dev", UNIQUE);
            assertThat(List.of("m0", "m1"))
                    .map(mail -> isTaken(test, mail))
                    .containsExactly(false, true);
        }
    }

    @Test
    void interruptedBuildContinues() {
        var limits = LoadRequest.Limits.temporary().withBackfillRows(2);
        try (var test = people(6, limits)) {
            int version = test.begin("dev", UNIQUE).version();
            var reports = new AtomicInteger();
            assertThatThrownBy(() ->
                            test.graph.completeSchema(
                                    TRUSTED,
                                    "dev",
                                    version,
                                    "ann",
                                    (_, _) -> {
                                        if (reports.incrementAndGet() == 4) {
                                            throw new IllegalStateException("crash");
                                        }
                                    }))
                    .hasMessage("crash");

            test.graph.completeSchema(TRUSTED, "dev", version, "ann", (_, _) -> {});

            assertThat(IntStream.range(0, 6)).allMatch(i -> isTaken(test, "m" + i));
        }
    }

    @Test
    void rowThatIsErasedMeanwhileGetsNoEntry() {
        try (var test = people(6, LoadRequest.Limits.temporary().withBackfillRows(2))) {
            var reports = new AtomicInteger();
            test.complete(
                    "dev",
                    test.begin("dev", UNIQUE),
                    (_, _) -> {
                        if (reports.incrementAndGet() == 2) {
                            Erasure erasure = test.graphs.erasure(test.graph.id(), "e");
                            var _ =
                                    test.store.transact(tx ->
                                            erasure.plan(
                                                    tx,
                                                    RowSelection.of(
                                                            EntityKey.NodeKey.of("Person", "p0"))));
                            assertThat(erasure.run("ann", _ -> {}, _ -> {})).isEmpty();
                        }
                    });

            assertThat(List.of("m4", "m5"))
                    .map(mail -> isTaken(test, mail))
                    .containsExactly(true, false);
        }
    }
}
