package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.SchemaModel.Column;
import dev.hedgerow.graph.SchemaModel.Commit;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Compares random schema changes and merges with {@link SchemaModel}, which predicts each merged
 * schema and each rejection from the history of the two branches alone. The names come from a small
 * pool, so they collide between live, criss-crossed and deleted branches. The store is reopened on
 * the way and at the end, because caches can hide what was stored.
 */
class SchemaMergeModelTest {
    private static final List<String> TYPES = List.of("P", "Q", "R");
    private static final List<String> PROPERTIES = List.of("a", "b", "c", "d");
    private static final int BRANCHES = 4;
    private static final int STEPS = 50;

    private final long seed = Seeds.next();
    private final Random random = new Random(seed);
    private final Set<String> seen = new TreeSet<>();

    @Test
    void schemasAndMergesAgreeWithTheModel() {
        for (int play = 0; play < Scale.of(300, 30); play++) {
            try (var run = new Play()) {
                run.play("seed %d play %d".formatted(seed, play));
            }
        }
        assertThat(seen)
                .as("seed %d", seed)
                .contains("merged", "rejected", "several bases", "dropped write", "reused name");
    }

    private final class Play implements AutoCloseable {
        private final Environment environment = Environment.system();
        private final MemoryDisk disk = new MemoryDisk(environment.clock());
        private final Map<String, Commit> heads = new TreeMap<>();
        private final Set<String> deleted = new TreeSet<>();
        private final List<String> story = new ArrayList<>();
        private Store store = Stores.open(disk.attach(), environment);
        private Graph graph;
        private long rows;

        Play() {
            Commit first = SchemaModel.first();
            var request = new CreateGraph("t", "g", first.text(), "g.pg", "ann");
            graph = new Graphs(store, environment).create(request);
            heads.put(Branch.MAIN, first);
        }

        void play(String context) {
            try {
                for (int step = 0; step < STEPS; step++) {
                    String branch = any(heads.keySet());
                    switch (random.nextInt(24)) {
                        case 0, 1, 2, 3 -> fork("b" + random.nextInt(BRANCHES), branch);
                        case 4, 5 -> delete(branch);
                        case 6, 7, 8 -> insert(branch);
                        case 9, 10, 11, 12, 13, 14 -> merge(any(heads.keySet()), branch);
                        case 15, 16 -> crissCross(any(heads.keySet()), branch);
                        case 17 -> reopen();
                        case 18 -> draft(branch);
                        default -> change(branch, changed(head(branch)));
                    }
                }
                reopen();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(context + "\n" + String.join("\n", story), e);
            }
        }

        private <T> T any(Collection<T> all) {
            return List.copyOf(all).get(random.nextInt(all.size()));
        }

        private Commit head(String branch) {
            return Objects.requireNonNull(heads.get(branch));
        }

        private void reopen() {
            store.close();
            store = Stores.open(disk.attach(), environment);
            graph = new Graphs(store, environment).open(graph.id());
            heads.keySet().forEach(this::check);
        }

        private void fork(String name, String from) {
            if (heads.putIfAbsent(name, head(from)) == null) {
                story.add("fork %s from %s".formatted(name, from));
                graph.createBranch(CreateBranch.of(name, "ann").from(new ViewAddress.Head(from)));
                if (deleted.contains(name)) {
                    seen.add("reused name");
                }
            }
        }

        private void delete(String branch) {
            if (!branch.equals(Branch.MAIN)) {
                story.add("delete " + branch);
                graph.deleteBranch(branch);
                heads.remove(branch);
                deleted.add(branch);
            }
        }

        private void insert(String branch) {
            Commit head = head(branch);
            String type = any(head.types().keySet());
            long key = ++rows;
            var values = new LinkedHashMap<String, @Nullable Object>(Map.of("id", key));
            head.columns(type).values().forEach(each -> values.put(each.name(), ++rows));
            story.add("%s inserts %s %s".formatted(branch, type, values));
            Row row =
                    new Row.NodeRow(
                            new SourceLocation("model", 1),
                            RowOperation.DEFAULT,
                            Objects.requireNonNull(head.types().get(type)),
                            Optional.empty(),
                            Optional.empty(),
                            values);
            graph.write(TRUSTED, WriteRequest.of(branch, List.of(row), "ann")).orThrow();
            heads.put(branch, head.inserted(type, key));
        }

        private void change(String branch, Commit next) {
            if (next.parts().equals(head(branch).parts())) {
                return;
            }
            String text = next.text();
            story.add("%s gets %s".formatted(branch, text));
            var schema = Schemas.parse("g.pg", text);
            var change =
                    store.transact(tx ->
                            graph.changeSchema(
                                    TRUSTED, tx, branch, schema, Optional.empty(), "ann"));
            graph.completeSchema(TRUSTED, branch, change.version(), "ann", (_, _) -> {});
            graph.dropIndexEntries(branch, change.dropped());
            graph.fillIndexes(branch, _ -> {});
            heads.put(branch, next);
            check(branch);
        }

        private Commit changed(Commit head) {
            String type = any(head.types().keySet());
            Map<String, Column> columns = head.columns(type);
            int step = random.nextInt(12);
            if (step < 2) {
                return head.withType(any(TYPES), PROPERTIES.subList(0, random.nextInt(3)));
            }
            if (step == 2) {
                return type.startsWith("P") ? head : head.without(type);
            }
            if (step < 6 || columns.isEmpty()) {
                return head.withColumns(type, step == 3 ? PROPERTIES : List.of(any(PROPERTIES)));
            }
            return changed(head, type, any(columns.keySet()));
        }

        private Commit changed(Commit head, String type, String property) {
            Map<String, Column> columns = head.columns(type);
            Column old = Objects.requireNonNull(columns.get(property));
            String name = any(PROPERTIES);
            return switch (random.nextInt(8)) {
                case 0 -> head.without(property);
                case 1, 2, 3 ->
                        columns.values().stream().anyMatch(each -> each.name().equals(name))
                                ? head
                                : head.with(property, new Column(name, old.note(), old.name()));
                case 4, 5 ->
                        head.with(property, new Column(old.name(), random.nextInt(3), old.from()));
                default -> head.toggleIndex(property);
            };
        }

        /** Two drafts change a new property and are deleted. Then their parent uses its names. */
        private void draft(String parent) {
            String type = any(head(parent).types().keySet());
            fork("draft", parent);
            change("draft", head("draft").withColumns(type, List.of(any(PROPERTIES))));
            var added = new TreeSet<>(head("draft").columns(type).keySet());
            added.removeAll(head(parent).columns(type).keySet());
            fork("second", "draft");
            for (String each : List.of("draft", "second")) {
                added.forEach(property -> change(each, changed(head(each), type, property)));
                delete(each);
            }
            change(parent, head(parent).withColumns(type, PROPERTIES));
            insert(parent);
        }

        /** Each branch merges the state that the other one had, so the next merge has two bases. */
        private void crissCross(String one, String other) {
            Commit before = head(other);
            change(one, changed(head(one)));
            change(other, changed(head(other)));
            fork("earlier", one);
            merge(other, one);
            merge("earlier", other);
            delete("earlier");
            change(other, head(other).withDescriptionsOf(before));
            merge(one, other);
        }

        private void merge(String from, String into) {
            if (from.equals(into)) {
                return;
            }
            story.add("merge %s into %s".formatted(from, into));
            var request = MergeRequest.of(from, into, "ann");
            SchemaModel.Merge expected = SchemaModel.merge(head(into), head(from));
            if (expected.isRejected()) {
                seen.add("rejected");
                assertThatThrownBy(() -> graph.merge(TRUSTED, request))
                        .hasMessageContaining("' both ");
                return;
            }
            if (expected.losesOurs() || expected.losesTheirs()) {
                seen.add("dropped write");
                assertThat(graph.merge(TRUSTED, request))
                        .isInstanceOf(MergeOutcome.Conflicts.class);
                if (expected.losesOurs() && expected.losesTheirs()) {
                    return;
                }
            }
            MergeOutcome outcome =
                    graph.merge(
                            TRUSTED,
                            request.otherwise(
                                    expected.losesOurs()
                                            ? new MergeRequest.Resolution.Theirs()
                                            : new MergeRequest.Resolution.Ours()));
            if (outcome instanceof MergeOutcome.Merged) {
                graph.fillIndexes(into, _ -> {});
                heads.put(into, expected.result());
                seen.add(expected.bases() > 1 ? "several bases" : "merged");
            } else {
                assertThat(outcome).isInstanceOf(MergeOutcome.UpToDate.class);
                assertThat(head(into).parts()).isEqualTo(expected.result().parts());
            }
            check(into);
        }

        private void check(String branch) {
            try (GraphView view = graph.view(new ViewAddress.Head(branch))) {
                Commit head = head(branch);
                assertThat(SchemaModel.describe(view.schema()))
                        .as("schema of %s", branch)
                        .isEqualTo(SchemaModel.describe(Schemas.parse("g.pg", head.text())));
                assertThat(TestGraph.state(view)).as("rows of %s", branch).isEqualTo(head.rows());
                for (NodeType type : view.schema().nodes()) {
                    for (Node node : view.nodes(type)) {
                        // through an index, if there is one
                        var values = new HashMap<String, @Nullable Object>(node.properties());
                        values.remove("id");
                        assertThat(view.find(type, values, Optional.empty(), STEPS)).contains(node);
                    }
                }
            }
        }

        @Override
        public void close() {
            store.close();
        }
    }
}
