package dev.hedgerow.graph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.kernel.CacheBudget;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Schemas whose text is short, and whose expansion is large. */
final class LargeSchemasTest {
    /** Node types that inherit an enum of 6 KB. */
    private static String inherited(int types) {
        return IntStream.range(0, 1_000)
                        .mapToObj(i -> "w" + i)
                        .collect(
                                Collectors.joining(
                                        ",", "interface I { id: I64 @key  e: enum(", ") }"))
                + IntStream.range(0, types)
                        .mapToObj("\nnode N%d implements I {}"::formatted)
                        .collect(Collectors.joining());
    }

    @Test
    void compilerStopsAtTheDeclarationThatExceedsTheLimit() {
        assertThatThrownBy(() -> Schemas.parse("s", inherited(999)))
                .hasMessageContainingAll("must have at most 1,000,000 bytes", "with `N16");
        String edge = "edge E: I -> I @description(\"%s\")".formatted("x".repeat(1_000));
        assertThatThrownBy(() -> Schemas.parse("s", inherited(31) + edge))
                .hasMessageContainingAll("must have at most 1,000,000 bytes", "with `E`");
    }

    @Test
    void compilerChargesItsCallerUntilItEnds() {
        ResourceAccount account = ResourceAccount.upTo(2 << 20);
        for (int round = 0; round < 3; round++) {
            assertThatThrownBy(() -> account.bind(() -> Schemas.parse("s", inherited(100))))
                    .hasMessageContaining("more than 2 MiB of memory");
            assertThat(account.bind(() -> Schemas.parse("s", inherited(20))).nodes()).hasSize(20);
        }
    }

    @Test
    void cacheKeepsTheNewestSchemaAndEvictsByBytes(@TempDir Path folder) {
        try (Store store = Stores.open(folder, Environment.system())) {
            var graphs = new Graphs(store, Environment.system());
            var compiled = new LinkedHashMap<Graph, Schema>();
            long bytes = 0;
            while (compiled.size() < 3 || bytes <= CacheBudget.SCHEMAS.bytes()) {
                Graph graph =
                        graphs.create(
                                new CreateGraph(
                                        "default",
                                        "g" + compiled.size(),
                                        inherited(150),
                                        "s",
                                        "ann"));
                Schema schema = graph.schema("main");
                assertThat(graph.schema("main")).isSameAs(schema);
                compiled.put(graph, schema);
                bytes += schema.heapBytes();
            }
            assertThat(
                            compiled.entrySet().stream()
                                    .allMatch(each ->
                                            each.getKey().schema("main").equals(each.getValue())))
                    .as("all are still cached")
                    .isFalse();
        }
    }

    @Test
    void idleSchemaMakesRoomForActiveOnes(@TempDir Path folder) {
        try (Store store = Stores.open(folder, Environment.system())) {
            var graphs = new Graphs(store, Environment.system());
            var all = new ArrayList<Graph>();
            for (long bytes = 0;
                    all.size() < 3 || bytes <= 2 * CacheBudget.SCHEMAS.bytes();
                    bytes += all.getLast().schema("main").heapBytes()) {
                all.add(
                        graphs.create(
                                new CreateGraph(
                                        "default", "g" + all.size(), inherited(150), "s", "ann")));
                IntStream.range(0, 100).forEach(_ -> all.getLast().schema("main"));
            }
            Supplier<List<Schema>> round =
                    () -> all.subList(0, 2).stream().map(graph -> graph.schema("main")).toList();
            for (int i = 0; i < 3; i++) {
                var _ = round.get();
            }

            assertThat(round.get().equals(round.get())).as("both stay cached").isTrue();
        }
    }
}
