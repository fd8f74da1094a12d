package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Tuple;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random writes, schema changes, restores and merges on a graph with relationships. Whatever is
 * committed satisfies its schema and has exactly its derived entries, and earlier commits never
 * change.
 */
class SchemaInvariantsTest {
    /** Each place of the schema, with what it can be. */
    private static final List<List<String>> CHOICES =
            List.of(
                    List.of(
                            "id: I64 @key  code: I64",
                            "id: String @key  code: I64",
                            "id: I64  code: I64 @key"),
                    List.of(
                            "v: I64?",
                            "v: String?",
                            "v: I64? @unique",
                            "v: String? @unique @index",
                            "v: I64",
                            ""),
                    List.of("", "@card(0..1)", "@card(in: 0..1)", "@card(1..)"),
                    List.of("w: I64?", "w: String?", "w: I64? @unique", ""),
                    List.of("B", "A | B", "A"),
                    List.of(
                            "edge F: A -> A { w: I64? @index }",
                            "edge F: A -> A { w: String? }",
                            ""));

    @TempDir private Path folder;
    private final long seed = Seeds.next();
    private final Random random = new Random(seed);
    private final Map<String, Integer> done = new TreeMap<>();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyCommitSatisfiesItsSchema(boolean large) {
        for (int play = 0; play < Scale.of(100, 10); play++) {
            var limits = new LoadRequest.Limits(folder, large ? -1 : 15 << 20, 2_000, 2);
            try (var test =
                    new TestGraph(
                            StoreKind.MEMORY, folder, text(new int[CHOICES.size()]), limits)) {
                new Play(test, large).run("seed %d play %d".formatted(seed, play));
            }
        }
        assertThat(done)
                .as("seed %d", seed)
                .containsKeys("changed", "prevented", "restored", "merged", "forwarded");
    }

    private static String text(int[] choices) {
        return "node A { %s %s } node B { id: I64 @key } edge E: A -> %5$s %3$s { %4$s } %6$s"
                .formatted(
                        IntStream.range(0, choices.length)
                                .mapToObj(i -> CHOICES.get(i).get(choices[i]))
                                .toArray());
    }

    private final class Play {
        private final TestGraph test;
        private final Graph graph;
        private final boolean large;
        private final List<String> branches = new ArrayList<>(List.of("main"));
        private final Map<String, int[]> choices =
                new HashMap<>(Map.of("main", new int[CHOICES.size()]));
        private final Map<CommitTimestamp, Map<String, String>> commits = new LinkedHashMap<>();
        private final List<String> story = new ArrayList<>();

        Play(TestGraph test, boolean large) {
            this.test = test;
            this.graph = test.graph;
            this.large = large;
        }

        void run(String context) {
            try {
                for (int step = 0; step < 60; step++) {
                    String branch = any(branches);
                    switch (random.nextInt(12)) {
                        case 0 -> fork(branch);
                        case 1, 2 -> change(branch);
                        case 3 -> restore(branch);
                        case 4, 5 -> merge(any(branches), branch);
                        default -> write(branch);
                    }
                    check(branch);
                }
                commits.forEach((commit, state) ->
                        assertThat(test.state(new ViewAddress.AtCommit(commit))).isEqualTo(state));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(context + "\n" + String.join("\n", story), e);
            }
        }

        private <T> T any(List<T> all) {
            return all.get(random.nextInt(all.size()));
        }

        private void fork(String from) {
            if (branches.size() < 4) {
                String name = "b" + branches.size();
                story.add("fork %s from %s".formatted(name, from));
                graph.createBranch(CreateBranch.of(name, "ann").from(new ViewAddress.Head(from)));
                branches.add(name);
                choices.put(name, Objects.requireNonNull(choices.get(from)));
            }
        }

        private void write(String branch) {
            Schema schema = graph.schema(branch);
            var rows = new ArrayList<Row>();
            long id = random.nextInt(4);
            long to = random.nextInt(4);
            RowOperation op = random.nextInt(5) == 0 ? RowOperation.DELETE : RowOperation.UPSERT;
            // A merge can drop each relationship type that one of its sides has dropped.
            if (random.nextBoolean() || schema.edges().isEmpty()) {
                NodeType type = any(schema.nodes());
                rows.add(test.node(op, type.name(), values(type, id, op)));
            } else {
                EdgeType type = any(schema.edges());
                for (var end :
                        Map.of(true, id, false, to).entrySet().stream()
                                .sorted(Map.Entry.comparingByKey())
                                .toList()) {
                    NodeType node = type.end(end.getKey());
                    if (op != RowOperation.DELETE
                            && random.nextInt(3) > 0
                            && (end.getKey() || id != to || !node.equals(type.from()))) {
                        rows.add(test.node(op, node.name(), values(node, end.getValue(), op)));
                    }
                }
                rows.add(
                        test.edge(
                                op,
                                type.name(),
                                Long.toString(id),
                                Long.toString(to),
                                values(type, 0, op)));
            }
            WriteOutcome outcome =
                    large && random.nextBoolean()
                            ? graph.load(
                                    TRUSTED,
                                    new LoadRequest(
                                            branch,
                                            List.of(RowSource.of("rows", rows)),
                                            "",
                                            "ann",
                                            Optional.empty(),
                                            (_, _) -> {}))
                            : test.writeTo(branch, rows.toArray(Row[]::new));
            if (outcome instanceof WriteOutcome.Committed) {
                story.add(
                        branch
                                + ": "
                                + rows.stream()
                                        .map(row ->
                                                row.toString()
                                                        .replaceAll(
                                                                "\\w+=Optional.empty, |\\w+=ops:\\d+, ",
                                                                ""))
                                        .toList());
            }
        }

        /** Both keys of a node have the same value, so that a change of the key keeps its name. */
        private Object[] values(EntityType type, long id, RowOperation op) {
            var values = new ArrayList<Object>();
            for (Property property : op == RowOperation.DELETE ? type.key() : type.properties()) {
                boolean isKey = property.name().length() > 1;
                if (isKey || !property.nullable() || random.nextInt(5) > 0) {
                    values.addAll(
                            List.of(
                                    property.name(),
                                    Long.toString(isKey ? id : random.nextInt(8))));
                }
            }
            return values.toArray();
        }

        private void change(String branch) {
            int[] wanted = Objects.requireNonNull(choices.get(branch)).clone();
            int place = random.nextInt(wanted.length);
            wanted[place] = random.nextInt(CHOICES.get(place).size());
            if (text(wanted).contains("A | B") && wanted[3] == 2) {
                return;
            }
            story.add(branch + " gets " + text(wanted));
            var before = new ArrayList<>(List.of(test.state(branch)));
            List<SchemaMigrationResult.Assessment> plan = List.of();
            var writes = new int[] {random.nextInt(2) * 3};
            boolean quiet = writes[0] == 0;
            try {
                plan =
                        graph.planSchema(
                                        branch, Schemas.parse("s.pg", text(wanted)), Long.MAX_VALUE)
                                .steps();
                boolean locks =
                        plan.stream().anyMatch(each -> each.step() instanceof SchemaStep.ChangeKey);
                int version = graph.schema(branch).version();
                test.complete(
                        branch,
                        test.begin(branch, text(wanted)),
                        (_, _) -> {
                            if (!locks
                                    && graph.schema(branch).version() == version
                                    && writes[0]-- > 0) {
                                if (random.nextInt(4) == 0) {
                                    fork(branch);
                                } else {
                                    write(branch);
                                }
                                before.add(test.state(branch));
                            }
                        });
                choices.put(branch, wanted);
                done.merge("changed", 1, Integer::sum);
                assertThat(quiet && plan.stream().anyMatch(each -> each.obstacles() > 0)).isFalse();
                if (plan.stream()
                        .allMatch(each ->
                                each.step().kind() != SchemaStep.Kind.REMOVE
                                        && each.step().kind() != SchemaStep.Kind.ADD
                                        && !(each.step() instanceof SchemaStep.ChangeRowName))) {
                    assertThat(test.state(branch)).isEqualTo(before.getLast());
                }
            } catch (HedgerowException e) {
                story.add("  " + e.getMessage());
                assertThat(e.failure()).isEqualTo(Failure.SCHEMA_INVALID);
                assertThat(
                                !quiet
                                        || plan.isEmpty()
                                        || plan.stream().anyMatch(each -> each.obstacles() > 0))
                        .isTrue();
                assertThat(test.state(branch)).isEqualTo(before.getLast());
                done.merge("prevented", 1, Integer::sum);
            }
        }

        private void restore(String branch) {
            var earlier =
                    new ViewAddress.AtCommit(any(graph.log(branch, Optional.empty(), 8)).id());
            story.add("restore %s to %s".formatted(branch, test.state(earlier)));
            graph.revertTo(TRUSTED, MergeRequest.RevertTo.of(branch, earlier, "ann"), _ -> {})
                    .orThrow();
            graph.fillIndexes(branch, _ -> {});
            assertThat(unqualified(test.state(branch))).isEqualTo(unqualified(test.state(earlier)));
            done.merge("restored", 1, Integer::sum);
        }

        /** A relationship type that has got more ends since has longer names. */
        private static List<String> unqualified(Map<String, String> state) {
            return state.entrySet().stream()
                    .map(row -> row.toString().replaceAll("A:E:[AB]", "E"))
                    .sorted()
                    .toList();
        }

        private void merge(String from, String into) {
            if (from.equals(into)) {
                return;
            }
            boolean theirs = random.nextBoolean();
            story.add("merge %s into %s, for %s".formatted(from, into, theirs ? "theirs" : "ours"));
            boolean forwards = graph.missingCommits(from, into) == 0;
            var request =
                    MergeRequest.of(from, into, "ann")
                            .otherwise(
                                    theirs
                                            ? new MergeRequest.Resolution.Theirs()
                                            : new MergeRequest.Resolution.Ours());
            MergePreview preview;
            try {
                preview = graph.previewMerge(request, MergePreview.Page.FIRST);
            } catch (HedgerowException e) {
                assertThat(e).hasMessageContaining("' both ");
                assertThat(forwards).isFalse();
                return;
            }
            MergeOutcome outcome = graph.merge(TRUSTED, request);
            story.add("  " + outcome);
            assertThat(outcome instanceof MergeOutcome.Rejected)
                    .isEqualTo(!preview.violations().isEmpty());
            if (outcome instanceof MergeOutcome.Merged merged) {
                assertThat(merged.counts()).isEqualTo(preview.counts());
                graph.fillIndexes(into, _ -> {});
                done.merge(forwards ? "forwarded" : "merged", 1, Integer::sum);
            }
            if (forwards) {
                assertThat(test.state(into)).isEqualTo(test.state(from));
            }
        }

        private void check(String branch) {
            try (GraphView view = graph.view(new ViewAddress.Head(branch))) {
                Map<String, String> state = TestGraph.state(view);
                assertThat(commits.computeIfAbsent(view.commit(), _ -> state)).isEqualTo(state);
                for (NodeType type : view.schema().nodes()) {
                    assertThat(view.nodes(type)).hasSize((int) view.count(type));
                    for (Node node : view.nodes(type)) {
                        assertThat(
                                        RowCheck.of(type)
                                                .check(node.properties(), "", RowCheck.Mode.WHOLE))
                                .isInstanceOf(RowCheck.Row.class);
                        assertThat(view.find(type, node.properties(), Optional.empty(), 9))
                                .containsExactly(node);
                        if (isOnlyConverted(branch, node)) {
                            continue;
                        }
                        // a later entry is a change of the schema, which writes no row
                        assertThat(graph.history(branch, node.entity(), Optional.empty(), 99))
                                .filteredOn(each ->
                                        ((Change.OfNode) each.change())
                                                .after()
                                                .map(Node::version)
                                                .equals(Optional.of(each.commit().id())))
                                .first()
                                .satisfies(each ->
                                        assertThat(each.commit().id()).isEqualTo(node.version()));
                    }
                }
                view.schema().edges().forEach(type -> checkEdges(view, type));
            }
            checkUniqueEntries(branch);
        }

        /** Whether a merge has written the node only for a conversion that keeps its values. */
        private boolean isOnlyConverted(String branch, Node node) {
            List<Commit> log = graph.log(branch, Optional.of(node.version().next()), 2);
            return log.getFirst().schemaVersion() != log.getLast().schemaVersion()
                    && graph
                            .diff(
                                    new ViewAddress.AtCommit(log.getLast().id()),
                                    new ViewAddress.AtCommit(node.version()),
                                    Difference.Selection.ALL)
                            .changes()
                            .stream()
                            .noneMatch(change -> change.key().equals(node.entity()));
        }

        private static void checkEdges(GraphView view, EdgeType type) {
            assertThat(view.edges(type)).hasSize((int) view.count(type));
            view.edges(type)
                    .forEach(edge ->
                            assertThat(view.find(type, edge.properties(), Optional.empty(), 99))
                                    .contains(edge));
            for (boolean outgoing : List.of(true, false)) {
                var found = new ArrayList<Edge>();
                for (Node node : view.nodes(type.end(outgoing))) {
                    var counted = new ArrayList<Edge>();
                    for (EdgeType pair : view.schema().countedTogether(type, outgoing)) {
                        (outgoing
                                        ? view.outgoing(node.entity(), pair)
                                        : view.incoming(node.entity(), pair))
                                .forEach(counted::add);
                    }
                    assertThat(counted)
                            .hasSizeBetween(
                                    type.cardinality(outgoing).min(),
                                    type.cardinality(outgoing).max());
                    counted.stream().filter(edge -> edge.type().equals(type)).forEach(found::add);
                }
                assertThat(found).containsExactlyInAnyOrderElementsOf(view.edges(type));
            }
        }

        private void checkUniqueEntries(String branch) {
            var rows = new RowMapper(graph.schema(branch));
            test.store.transact(tx -> {
                var stored =
                        BranchOverlay.snapshot(
                                test.graphs.context(graph.id()),
                                BranchRecord.read(tx, graph.id(), branch),
                                tx);
                for (TypeRowCodec type : rows.all()) {
                    for (Constraint.Unique unique : type.uniques()) {
                        var expected = new ArrayList<Tuple>();
                        for (Reader.Entry row : stored.scan(space -> space.rows(type.type()))) {
                            Ref ref = GraphKeys.ref(type.type(), row.key());
                            type.unique(unique, ref, type.decode(row.value()))
                                    .ifPresent(values -> expected.add(values.with(ref.tuple())));
                        }
                        assertThat(
                                        stored.scan(space ->
                                                space.uniques(
                                                        type.type().number(), unique.number())))
                                .map(entry ->
                                        GraphKeys.inBranch(entry.key()).from(2).with(entry.tuple()))
                                .containsExactlyInAnyOrderElementsOf(expected);
                    }
                }
                return branch;
            });
        }
    }
}
