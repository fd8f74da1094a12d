package dev.hedgerow.core.row;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.History;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Commit.Difference.Selection;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphMarks;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.ForwardingStore;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Store.Snapshot;
import dev.hedgerow.store.Stores;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The pages of a difference without hidden properties cost what they show. */
class MaskedDiffTest {
    private static final int PEOPLE = 600;
    private static final int PAGE = 20;
    private static final String SCHEMA = "node Person { id: I64 @key  name: String  mail: String }";

    private final Environment environment = Environment.system();
    private final AtomicInteger reads = new AtomicInteger();
    private final Store store =
            new ForwardingStore(
                    Stores.open(new MemoryDisk(environment.clock()).attach(), environment)) {
                @Override
                public Snapshot snapshot() {
                    return counted(super.snapshot());
                }

                @Override
                public Snapshot snapshot(KeyRange keys, CommitTimestamp at) {
                    return counted(super.snapshot(keys, at));
                }
            };
    private final Graphs graphs = new Graphs(store, environment);
    private final Graph graph =
            graphs.create(new CreateGraph("default", "people", SCHEMA, "people.pg", "ann"));
    private final ViewAddress before = write(_ -> "old", "old");

    /** Every third person gets a new name, and all get a new address. */
    private final ViewAddress after = write(id -> id % 3 == 0 ? "new" : "old", "secret");

    @AfterEach
    void close() {
        store.close();
    }

    private Snapshot counted(Snapshot snapshot) {
        return (Snapshot)
                Proxy.newProxyInstance(
                        Snapshot.class.getClassLoader(),
                        new Class<?>[] {Snapshot.class},
                        (_, method, arguments) -> {
                            reads.addAndGet(arguments == null ? 0 : 1);
                            return method.invoke(snapshot, arguments);
                        });
    }

    private ViewAddress write(IntFunction<String> name, String mail) {
        List<Row> rows =
                IntStream.range(0, PEOPLE)
                        .<Row>mapToObj(id ->
                                new Row.NodeRow(
                                        new SourceLocation("test", 1),
                                        RowOperation.MERGE,
                                        "Person",
                                        Optional.empty(),
                                        Optional.empty(),
                                        Map.of("id", id, "name", name.apply(id), "mail", mail)))
                        .toList();
        return new ViewAddress.AtCommit(
                graph.write(TRUSTED, WriteRequest.of("main", rows, "ann")).orThrow().commit());
    }

    private void hide(String mark) {
        var _ =
                store.transact(tx -> {
                    new GraphMarks(graphs).put(tx, graph.id(), List.of(mark));
                    return mark;
                });
    }

    private History.Diff page(Optional<String> position, int limit) {
        return new MaskedDiff(store, graphs, graph)
                .between(
                        before,
                        after,
                        new Selection(Optional.empty(), Optional.empty(), position, limit));
    }

    @Test
    void laterPagesReadOnlyTheirOwnRowsAndAddUpToTheWhole() {
        hide("Person.mail");
        History.Diff whole = page(Optional.empty(), PEOPLE);
        History.Diff page = page(Optional.empty(), PAGE);
        var listed = new ArrayList<>(page.changes());
        while (page.next().isPresent()) {
            reads.set(0);
            page = page(page.next(), PAGE);
            assertThat(reads.get()).isLessThan(5 * PAGE);
            assertThat(page.counts()).isEqualTo(whole.counts());
            listed.addAll(page.changes());
        }

        assertThat(listed).hasSize(PEOPLE / 3).isEqualTo(whole.changes());
        assertThat(listed.toString()).doesNotContain("secret");
        assertThat(page(Optional.of("999"), PAGE).changes()).isEmpty();
    }

    @Test
    void pagesCanBeReadInAnyOrder() {
        hide("Person.mail");
        List<History.Change> whole = page(Optional.empty(), PEOPLE).changes();
        for (int offset : List.of(100, 40, 190, 0, 100)) {
            assertThat(page(Optional.of("" + offset), PAGE).changes())
                    .isEqualTo(whole.subList(offset, Math.min(offset + PAGE, whole.size())));
        }
    }

    @Test
    void newMarkHoldsForTheNextPage() {
        hide("Person.name");
        History.Diff first = page(Optional.empty(), PAGE);
        assertThat(Objects.requireNonNull(first.counts().get("Person")).updated())
                .isEqualTo(PEOPLE);

        hide("Person.mail");

        History.Diff second = page(first.next(), PAGE);
        assertThat(Objects.requireNonNull(second.counts().get("Person")).updated())
                .isEqualTo(PEOPLE / 3);
        assertThat(second.changes().toString()).doesNotContain("secret");
    }
}
