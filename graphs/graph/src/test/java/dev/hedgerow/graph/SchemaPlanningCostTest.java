package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Tuple;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plan reads the schema versions that matter to it, however many the graph has. */
class SchemaPlanningCostTest {
    @TempDir private Path folder;

    private TestGraph create() {
        return new TestGraph(StoreKind.MEMORY, folder, item(""));
    }

    private static String item(String properties) {
        return "node Item { id: I64 @key %s }\n".formatted(properties);
    }

    private static Schema apply(TestGraph test, Graph graph, String branch, String text) {
        Schema schema = Schemas.parse("s.pg", text);
        var _ =
                test.store.transact(tx ->
                        graph.changeSchema(TRUSTED, tx, branch, schema, Optional.empty(), "ann"));
        try (var view = graph.view(new ViewAddress.Head(branch))) {
            return view.schema();
        }
    }

    private static Schema fork(TestGraph test, String branch, String text) {
        test.graph.createBranch(CreateBranch.of(branch, "ann"));
        return apply(test, test.graph, branch, text);
    }

    private static int number(Schema schema, String property) {
        return schema.node("Item").orElseThrow().property(property).orElseThrow().number();
    }

    /** The reads of a server that has cached no schema. */
    private static long coldReads(TestGraph test, String branch, String text) {
        Graph cold = new Graphs(test.store, Environment.system()).open(test.graph.id());
        Schema schema = Schemas.parse("s.pg", text);
        var reads = new ReadCount();
        var _ = test.store.takeReads();
        var _ =
                test.store.transact(tx ->
                        cold.changeSchema(
                                TRUSTED,
                                reads.counting(tx),
                                branch,
                                schema,
                                Optional.empty(),
                                "ann"));
        return (long) reads.take() + test.store.takeReads();
    }

    @Test
    void planReadsNoMoreAfterManyBranchesHaveAddedParts() {
        try (var test = create()) {
            var reads = new long[2];
            for (int round = 0; round < 2; round++) {
                for (int i = 0; i < (round == 0 ? 3 : 200); i++) {
                    String own = "p%d_%d".formatted(round, i);
                    var _ =
                            fork(
                                    test,
                                    own,
                                    item("score: I64? %s: I64?".formatted(own))
                                            + "node Tag { n: I64 }");
                }
                test.graph.createBranch(CreateBranch.of("b" + round, "ann"));
                reads[round] =
                        coldReads(
                                test,
                                "b" + round,
                                item("score: I64? q%d: I64?".formatted(round))
                                        + "node Tag { n: I64 }");
            }
            assertThat(reads[1]).isEqualTo(reads[0]);
        }
    }

    @Test
    void planReadsNoMoreAfterALongLineOfChanges() {
        try (var test = create()) {
            var reads = new long[2];
            for (int count = 1; count <= 200; count++) {
                String text =
                        item(
                                IntStream.range(0, count)
                                        .mapToObj(i -> "p%d: I64?".formatted(i))
                                        .collect(Collectors.joining(" ")));
                if (count == 5 || count == 200) {
                    reads[count / 200] = coldReads(test, Branch.MAIN, text);
                } else {
                    var _ = apply(test, test.graph, Branch.MAIN, text);
                }
            }
            assertThat(reads[1]).isEqualTo(reads[0]);
        }
    }

    @Test
    void graphWithoutAnIndexOfItsSchemasKeepsItsNumbers() {
        try (var test = create()) {
            int score = number(fork(test, "a", item("score: I64?")), "score");
            int gone = number(apply(test, test.graph, Branch.MAIN, item("gone: I64?")), "gone");
            var _ = apply(test, test.graph, Branch.MAIN, item(""));
            // as release 0.1.0 has stored it
            var _ =
                    test.store.transact(tx -> {
                        for (String kind : List.of("vn", "vo")) {
                            tx.deleteRange(
                                    KeyRange.below(
                                            GraphKeys.GRAPH,
                                            Tuple.of(test.graph.id().value(), kind)));
                        }
                        return 0;
                    });

            Schema first = fork(test, "b", item("gone: I64? score: I64?"));
            assertThat(number(first, "score")).isEqualTo(score);
            assertThat(number(first, "gone")).isGreaterThan(gone);
            Schema second = fork(test, "c", item("score: I64? gone: I64?"));
            assertThat(number(second, "score")).isEqualTo(score);
            assertThat(number(second, "gone")).isEqualTo(number(first, "gone"));
        }
    }
}
