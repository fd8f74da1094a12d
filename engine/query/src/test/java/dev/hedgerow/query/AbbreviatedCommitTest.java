package dev.hedgerow.query;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Stores;
import java.time.Duration;
import java.util.HashMap;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class AbbreviatedCommitTest {
    @Test
    void abbreviationOfTwoCommitsIsRejected() {
        var clock = new TestClock();
        var environment =
                new Environment(
                        clock, Environment.system().threads(), Environment.system().random());
        try (Store store =
                Stores.open(
                        new MemoryDisk(environment.clock()).attach(),
                        environment,
                        StoreOptions.DEFAULT)) {
            Graph graph =
                    new Graphs(store, environment)
                            .create(
                                    new CreateGraph(
                                            "t", "g", "node P { k: I64 @key }", "g.pg", "ann"));
            clock.advance(Duration.ofSeconds(1));
            IntFunction<CommitTimestamp> commit =
                    n -> {
                        // The last nine characters of an id repeat after this time.
                        clock.advance(Duration.ofMillis(1L << 29));
                        var schema =
                                Schemas.parse(
                                        "g.pg", "node P { k: I64 @key  v%d: I64? }".formatted(n));
                        var _ =
                                store.transact(tx ->
                                        graph.changeSchema(
                                                TRUSTED,
                                                tx,
                                                "main",
                                                schema,
                                                Optional.empty(),
                                                "ann"));
                        return graph.head("main");
                    };
            // A background commit of the store can take the first timestamp of a millisecond.
            var seen = new HashMap<ViewAddress, CommitTimestamp>();
            for (int n = 0; n < 20; n++) {
                CommitTimestamp id = commit.apply(n);
                ViewAddress address = ViewAddress.parse("co_" + id.toString().substring(7));
                CommitTimestamp earlier = seen.put(address, id);
                if (earlier != null) {
                    assertThatThrownBy(() -> graph.commit(address))
                            .hasMessageContainingAll(
                                    "ambiguous", earlier.toString(), id.toString());
                    return;
                }
                assertThat(graph.commit(address)).isEqualTo(id);
            }
            throw new AssertionError("No two commits share an abbreviation: " + seen);
        }
    }
}
