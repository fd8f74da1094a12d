package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.files.JsonLines;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.RowWriter;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.Schemas;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares a graph whose relationship type has several ends with a set of facts. All node types use
 * the same keys, and the relationship type has the name of a node type, so that a confusion of
 * types shows.
 */
class SeveralEndsModelTest {
    private static final String SCHEMA =
            """
            interface Message { id: I64 @key }
            node Post implements Message {}
            node Reply implements Message {}
            node Person { id: I64 @key }
            edge Reply: Reply | Person -> Message @card(out: 1..2, in: 0..3)
            """;
    private static final String VIDEO = "node Video implements Message {}\n";
    private static final List<String> SOURCES = List.of("Reply", "Person");
    private static final int KEYS = 3;

    @TempDir private Path folder;
    private final long seed = Seeds.next();
    private final Random random = new Random(seed);
    private int accepted;
    private int rejected;

    private sealed interface Fact {}

    private record Vertex(String type, long id) implements Fact {}

    private record Link(Vertex from, Vertex to) implements Fact {}

    private static boolean isValid(Set<Fact> facts) {
        for (Fact fact : facts) {
            boolean valid =
                    switch (fact) {
                        case Link(Vertex from, Vertex to) ->
                                facts.contains(from) && facts.contains(to);
                        case Vertex node -> {
                            long out = links(facts, link -> link.from().equals(node));
                            yield links(facts, link -> link.to().equals(node)) <= 3
                                    && (!SOURCES.contains(node.type()) || out == 1 || out == 2);
                        }
                    };
            if (!valid) {
                return false;
            }
        }
        return true;
    }

    private static long links(Set<Fact> facts, Predicate<Link> test) {
        return facts.stream().filter(fact -> fact instanceof Link link && test.test(link)).count();
    }

    private static Set<Fact> facts(TestGraph test, String branch) {
        var facts = new HashSet<Fact>();
        try (GraphView view = test.graph.view(new ViewAddress.Head(branch))) {
            view.schema()
                    .nodes()
                    .forEach(type ->
                            view.nodes(type).forEach(node -> facts.add(vertex(node.entity()))));
            view.schema()
                    .edges()
                    .forEach(type ->
                            view.edges(type)
                                    .forEach(edge ->
                                            facts.add(
                                                    new Link(
                                                            vertex(edge.source()),
                                                            vertex(edge.target())))));
        }
        return facts;
    }

    private static Vertex vertex(EntityKey.NodeKey key) {
        return new Vertex(key.type(), (Long) key.key().getFirst());
    }

    private static Row row(TestGraph test, RowOperation operation, Fact fact) {
        return switch (fact) {
            case Vertex(String type, long id) -> test.node(operation, type, "id", id);
            case Link(Vertex from, Vertex to) ->
                    test.edge(operation, from.type() + ":Reply:" + to.type(), from.id(), to.id());
        };
    }

    private Vertex any(List<String> types) {
        return new Vertex(types.get(random.nextInt(types.size())), random.nextInt(KEYS));
    }

    private static void apply(TestGraph test, String branch, String schema) {
        test.store.transact(tx ->
                test.graph.changeSchema(
                        TRUSTED, tx, branch, Schemas.parse("s", schema), Optional.empty(), "ann"));
    }

    /** Adds or removes a few facts, as a mutation or as a load. */
    private void write(TestGraph test, String branch) {
        boolean videos = test.graph.schema(branch).node("Video").isPresent();
        List<String> targets =
                videos ? List.of("Post", "Reply", "Video") : List.of("Post", "Reply");
        Set<Fact> before = facts(test, branch);
        Set<Fact> after = new HashSet<>(before);
        var rows = new ArrayList<Row>();
        var touched = new HashSet<Fact>();
        if (random.nextInt(6) == 0) {
            Vertex node = any(random.nextBoolean() ? SOURCES : targets);
            rows.add(
                    row(
                            test,
                            after.remove(node) ? RowOperation.DELETE : RowOperation.INSERT,
                            node));
            after.removeIf(fact ->
                    fact instanceof Link(Vertex from, Vertex to)
                            && (from.equals(node) || to.equals(node)));
            after.addAll(before.contains(node) ? Set.of() : Set.of(node));
        } else {
            Vertex from = any(SOURCES);
            for (int left = random.nextInt(1, 4); left > 0; left--) {
                var link = new Link(random.nextInt(4) == 0 ? any(SOURCES) : from, any(targets));
                for (Fact fact : List.of(link.from(), link.to(), link)) {
                    if (touched.add(fact) && after.add(fact)) {
                        rows.add(row(test, RowOperation.INSERT, fact));
                    } else if (fact.equals(link) && before.contains(link) && after.remove(link)) {
                        rows.add(row(test, RowOperation.DELETE, link));
                    }
                }
            }
        }
        WriteOutcome outcome =
                random.nextBoolean()
                        ? test.graph.write(TRUSTED, WriteRequest.of(branch, rows, "ann"))
                        : test.graph.load(
                                TRUSTED,
                                LoadRequest.of(branch, List.of(RowSource.of("ops", rows)), "ann"));
        boolean valid = isValid(after);
        assertThat(outcome instanceof WriteOutcome.Committed)
                .as("%s: %s", rows, outcome)
                .isEqualTo(valid);
        assertThat(facts(test, branch)).isEqualTo(valid ? after : before);
        accepted += valid ? 1 : 0;
        rejected += valid ? 0 : 1;
    }

    /** Two branches write, and one of them gets another end. Then they are compared and merged. */
    private void merge(TestGraph test, String branch, boolean addsEnd) {
        Set<Fact> base = facts(test, Branch.MAIN);
        test.graph.createBranch(CreateBranch.of(branch, "ann"));
        if (addsEnd) {
            apply(test, random.nextBoolean() ? branch : Branch.MAIN, SCHEMA + VIDEO);
        }
        for (int i = 0; i < 4; i++) {
            write(test, Branch.MAIN);
            write(test, branch);
        }
        Set<Fact> ours = facts(test, Branch.MAIN);
        Set<Fact> theirs = facts(test, branch);
        var edges =
                new Difference.Selection(
                        Optional.of("Person:Reply:Post"), Optional.empty(), Optional.empty(), 100);
        Difference difference =
                test.graph.diff(ViewAddress.MAIN, new ViewAddress.Head(branch), edges);
        Set<Fact> both = new HashSet<>(ours);
        both.addAll(theirs);
        Set<Fact> differing = new HashSet<>(both);
        differing.removeIf(fact -> ours.contains(fact) && theirs.contains(fact));
        assertThat(difference.counts().total()).isEqualTo(differing.size());
        assertThat((long) difference.changes().size())
                .isEqualTo(
                        links(
                                differing,
                                link ->
                                        link.from().type().equals("Person")
                                                && link.to().type().equals("Post")));
        both.removeIf(fact -> base.contains(fact) && differing.contains(fact));
        MergeOutcome outcome =
                test.graph.merge(TRUSTED, MergeRequest.of(branch, Branch.MAIN, "ann"));
        boolean merged =
                outcome instanceof MergeOutcome.Merged || outcome instanceof MergeOutcome.UpToDate;
        assertThat(merged).as("%s", outcome).isEqualTo(isValid(both));
        assertThat(facts(test, Branch.MAIN)).isEqualTo(merged ? both : ours);
    }

    private void exportLoadsTheSameFacts(TestGraph test, Path other) {
        var bytes = new ByteArrayOutputStream();
        try (GraphView view = test.graph.view(ViewAddress.MAIN);
                var writer = new RowWriter(bytes, "export")) {
            view.export(writer);
        }
        try (var copy =
                new TestGraph(StoreKind.MEMORY, other, test.graph.schema(Branch.MAIN).toString())) {
            var rows =
                    JsonLines.of(
                            new ByteArrayInputStream(bytes.toByteArray()),
                            "export",
                            OptionalLong.empty());
            copy.graph.load(TRUSTED, LoadRequest.of(Branch.MAIN, List.of(rows), "ann")).orThrow();
            assertThat(facts(copy, Branch.MAIN)).isEqualTo(facts(test, Branch.MAIN));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void writesLoadsMergesAndRestoresAgreeWithTheModel(boolean large) {
        var limits = new LoadRequest.Limits(folder, large ? -1 : 15 << 20, 2_000, 2);
        for (int play = 0; play < Scale.of(100, 10); play++) {
            try (var test =
                    new TestGraph(StoreKind.MEMORY, folder.resolve("g" + play), SCHEMA, limits)) {
                merge(test, "first", false);
                CommitTimestamp commit = test.graph.head(Branch.MAIN);
                Set<Fact> then = facts(test, Branch.MAIN);
                for (int round = 0; round < 5; round++) {
                    merge(test, "b" + round, round == 1);
                }
                exportLoadsTheSameFacts(test, folder.resolve("copy" + play));
                test.graph
                        .revertTo(
                                TRUSTED,
                                MergeRequest.RevertTo.of(
                                        Branch.MAIN, new ViewAddress.AtCommit(commit), "ann"),
                                _ -> {})
                        .orThrow();
                assertThat(facts(test, Branch.MAIN)).isEqualTo(then);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed %d play %d".formatted(seed, play), e);
            }
        }
        assertThat(List.of(accepted, rejected)).as("seed %d", seed).allMatch(count -> count > 50);
    }

    private TestGraph diverged(String ours, String theirs) {
        var test = new TestGraph(StoreKind.MEMORY, folder, SCHEMA);
        test.graph.createBranch(CreateBranch.of("dev", "ann"));
        apply(test, Branch.MAIN, ours);
        apply(test, "dev", theirs);
        return test;
    }

    @Test
    void endsThatTwoBranchesAddAreMergedIntoOneDeclaration() {
        try (var test = diverged(SCHEMA + VIDEO, SCHEMA + VIDEO.replace("Video", "Photo"))) {
            assertThat(test.graph.merge(TRUSTED, MergeRequest.of("dev", Branch.MAIN, "ann")))
                    .isInstanceOf(MergeOutcome.Merged.class);
            assertThat(test.graph.schema(Branch.MAIN).declarations())
                    .singleElement()
                    .satisfies(pairs -> assertThat(pairs).hasSize(8));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{ weight: I32? }",
                "@description(\"answers\")",
                "edge Flags: Person -> Message"
            })
    void endThatMissesAChangeOfTheOtherBranchIsNotMerged(String change) {
        try (var test = diverged(SCHEMA + change, SCHEMA + VIDEO)) {
            var request = MergeRequest.of("dev", Branch.MAIN, "ann");
            assertThatThrownBy(() -> test.graph.merge(TRUSTED, request))
                    .hasMessageContaining("apply the same schema to both");
            apply(test, "dev", SCHEMA + change + "\n" + VIDEO);
            apply(test, Branch.MAIN, SCHEMA + change + "\n" + VIDEO);
            assertThat(test.graph.merge(TRUSTED, request)).isInstanceOf(MergeOutcome.Merged.class);
        }
    }
}
