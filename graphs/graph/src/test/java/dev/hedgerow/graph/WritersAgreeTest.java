package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.EntityKey.EdgeKey;
import dev.hedgerow.graph.EntityKey.NodeKey;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Reader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same changes give the same rows, entries, errors and feed through every writer. */
class WritersAgreeTest {
    private static final String SCHEMA =
            """
            node Person { name: String @key  mail: String? @unique  age: I64? @index }
            edge Knows: Person -> Person @card(out: 0..2, in: 0..3) { since: I64? @index }
            """;
    private static final int PEOPLE = 7;

    private enum Writer {
        MUTATION,
        LOAD,
        STATEMENT,
        MERGE
    }

    /** The properties of each node and relationship. */
    private record State(Map<EntityKey, Map<String, Object>> rows) {
        Stream<EdgeKey> edges() {
            return rows.keySet().stream()
                    .filter(EdgeKey.class::isInstance)
                    .map(EdgeKey.class::cast);
        }

        boolean isValid() {
            return largestGroup(
                                    rows.values().stream()
                                            .map(row -> row.get("mail"))
                                            .filter(Objects::nonNull))
                            <= 1
                    && largestGroup(edges().map(EdgeKey::from)) <= 2
                    && largestGroup(edges().map(EdgeKey::to)) <= 3;
        }

        private static long largestGroup(Stream<?> values) {
            return values
                    .collect(Collectors.groupingBy(each -> each, Collectors.counting()))
                    .values()
                    .stream()
                    .reduce(0L, Math::max);
        }

        Map<String, String> text() {
            var text = new TreeMap<String, String>();
            rows.forEach((key, row) -> text.put(key.toString(), new TreeMap<>(row).toString()));
            return text;
        }
    }

    /** What a writer has answered, and left in the store. */
    private record Effect(Set<String> problems, List<String> feed, List<String> stored) {}

    @TempDir private Path folder;

    private final long seed = Seeds.next();
    private final Random random = new Random(seed);

    @ParameterizedTest
    @ValueSource(strings = {"main", "fork"})
    void everyWriterHasTheSameEffectAtEverySize(String branch) {
        var sides = new ArrayList<Side>();
        try {
            for (long bytes : List.of(LoadRequest.Limits.TRANSACTION_BYTES, 900L, -1L)) {
                for (Writer writer : Writer.values()) {
                    sides.add(new Side(writer, bytes));
                }
            }
            play(sides, branch);
        } finally {
            sides.forEach(side -> side.test.close());
        }
    }

    private void play(List<Side> sides, String branch) {
        var state = new State(Map.of());
        int accepted = 0;
        int refused = 0;
        while (accepted < 25 || refused < 10) {
            if (accepted == 8) {
                sides.forEach(side -> side.continueOn(branch));
            }
            State next = changed(state);
            List<EntityKey> keys = differing(state, next);
            if (keys.isEmpty()) {
                continue;
            }
            Effect first = null;
            for (Side side : sides) {
                Collections.shuffle(keys, random);
                Effect effect = side.write(keys, state, next);
                first = first == null ? effect : first;
                String story = "seed %d, %s, from %s to %s".formatted(seed, side, state, next);
                assertThat(effect).as(story).isEqualTo(first);
                assertThat(effect.problems().isEmpty()).as(story).isEqualTo(next.isValid());
                assertThat(effect.feed()).as(story).hasSize(next.isValid() ? keys.size() : 0);
                assertThat(side.test.state(side.branch))
                        .as(story)
                        .isEqualTo((next.isValid() ? next : state).text());
            }
            accepted += next.isValid() ? 1 : 0;
            refused += next.isValid() ? 0 : 1;
            state = next.isValid() ? next : state;
        }
    }

    private static List<EntityKey> differing(State before, State after) {
        return Stream.concat(before.rows().keySet().stream(), after.rows().keySet().stream())
                .distinct()
                .filter(key -> !Objects.equals(before.rows().get(key), after.rows().get(key)))
                .collect(Collectors.toList());
    }

    private State changed(State state) {
        var next = new State(new LinkedHashMap<>(state.rows()));
        for (int changes = 1 + random.nextInt(8); changes > 0; changes--) {
            String name = "p" + random.nextInt(PEOPLE);
            String other = "p" + random.nextInt(PEOPLE);
            var node = NodeKey.of("Person", name);
            var edge = new EdgeKey("Knows", List.of(name), List.of(other), List.of());
            boolean hasEnds =
                    next.rows().containsKey(node)
                            && next.rows().containsKey(NodeKey.of("Person", other));
            int choice = random.nextInt(12);
            if (choice == 0) {
                next.rows().remove(node);
                next.edges()
                        .filter(each -> each.from().contains(name) || each.to().contains(name))
                        .toList()
                        .forEach(next.rows()::remove);
            } else if (choice == 1) {
                next.edges().findFirst().ifPresent(next.rows()::remove);
            } else if (choice < 8 && hasEnds) {
                next.rows()
                        .put(
                                edge,
                                random.nextBoolean()
                                        ? Map.of()
                                        : Map.of("since", random.nextLong(3)));
            } else {
                var row =
                        new TreeMap<String, Object>(
                                Map.of(
                                        "name",
                                        name,
                                        "age",
                                        random.nextLong(3),
                                        "mail",
                                        "m" + random.nextInt(2 * PEOPLE)));
                row.keySet()
                        .removeIf(property -> !property.equals("name") && random.nextInt(4) == 0);
                next.rows().put(node, row);
            }
        }
        return next;
    }

    /** A graph that only one writer changes. */
    private final class Side {
        private final Writer writer;
        private final long transactionBytes;
        private final TestGraph test;
        private final Graph graph;
        private String branch = Branch.MAIN;
        private int merges;

        Side(Writer writer, long transactionBytes) {
            this.writer = writer;
            this.transactionBytes = transactionBytes;
            test =
                    new TestGraph(
                            StoreKind.MEMORY,
                            folder,
                            SCHEMA,
                            new LoadRequest.Limits(folder, transactionBytes, 200, 2));
            graph = test.graph;
        }

        void continueOn(String name) {
            if (!name.equals(branch)) {
                var _ = graph.createBranch(CreateBranch.of(name, "ann"));
                branch = name;
            }
        }

        Effect write(List<EntityKey> keys, State before, State after) {
            CommitTimestamp head = graph.head(branch);
            // A mutation deletes the relationships of a node with it, so they must come first.
            List<Row> rows =
                    keys.stream()
                            .sorted(Comparator.comparing(key -> key instanceof NodeKey))
                            .map(key -> row(key, after.rows().get(key)))
                            .toList();
            WriteOutcome outcome =
                    switch (writer) {
                        case MUTATION -> graph.write(TRUSTED, WriteRequest.of(branch, rows, "ann"));
                        case LOAD ->
                                graph.load(
                                        TRUSTED,
                                        LoadRequest.of(
                                                branch,
                                                List.of(RowSource.of("rows", rows)),
                                                "ann"));
                        case STATEMENT ->
                                graph.commit(
                                        TRUSTED,
                                        statement(keys, before, after, head),
                                        Runnable::run);
                        case MERGE -> merge(rows);
                    };
            return new Effect(
                    outcome instanceof WriteOutcome.Rejected rejected
                            ? rejected.violations().stream()
                                    .map(Violation::problem)
                                    .collect(Collectors.toSet())
                            : Set.of(),
                    TestGraph.feed(graph, branch, head, 10).stream()
                            .flatMap(part -> part.changes().stream())
                            .map(change ->
                                    change.kind()
                                            + " "
                                            + change.key()
                                            + " "
                                            + change.newValues().map(TreeMap::new))
                            .toList(),
                    stored());
        }

        /** Each row has a file of its own, because a load groups the equal problems of one. */
        private Row row(EntityKey key, @Nullable Map<String, Object> values) {
            var place = new SourceLocation(key.toString(), 1);
            RowOperation op = values == null ? RowOperation.DELETE : RowOperation.UPSERT;
            return switch (key) {
                case NodeKey node ->
                        new Row.NodeRow(
                                place,
                                op,
                                "Person",
                                Optional.empty(),
                                Optional.empty(),
                                new HashMap<>(
                                        values == null
                                                ? Map.of("name", node.key().getFirst())
                                                : values));
                case EdgeKey edge ->
                        new Row.EdgeRow(
                                place,
                                op,
                                "Knows",
                                Optional.empty(),
                                edge.from(),
                                edge.to(),
                                Optional.empty(),
                                new HashMap<>(values == null ? Map.of() : values));
            };
        }

        private Statement.Write statement(
                List<EntityKey> keys, State before, State after, CommitTimestamp head) {
            Schema schema = graph.schema(branch);
            List<Change> changes =
                    keys.stream()
                            .map(key ->
                                    Change.of(
                                            schema,
                                            key,
                                            numbered(schema, key, before),
                                            numbered(schema, key, after)))
                            .toList();
            var reads = new Statement.ReadSet(head, Set.of(), List.of(), List.of(), List.of());
            // The commit of another epoch reads the stored rows.
            return new Statement.Write(
                    new Statement("", reads),
                    branch,
                    schema.version(),
                    random.nextInt(2),
                    changes,
                    List.of(),
                    "",
                    "ann",
                    Optional.empty());
        }

        private static Optional<Map<Integer, Object>> numbered(
                Schema schema, EntityKey key, State state) {
            EntityType type =
                    key instanceof NodeKey ? schema.nodes().getFirst() : schema.edges().getFirst();
            return Optional.ofNullable(state.rows().get(key))
                    .map(row ->
                            row.entrySet().stream()
                                    .collect(
                                            Collectors.toMap(
                                                    each ->
                                                            type.property(each.getKey())
                                                                    .orElseThrow()
                                                                    .number(),
                                                    Map.Entry::getValue)));
        }

        private WriteOutcome merge(List<Row> rows) {
            String side = "side" + merges++;
            var _ =
                    graph.createBranch(
                            CreateBranch.of(side, "ann").from(new ViewAddress.Head(branch)));
            WriteOutcome outcome = graph.write(TRUSTED, WriteRequest.of(side, rows, "ann"));
            if (outcome instanceof WriteOutcome.Committed) {
                assertThat(graph.merge(TRUSTED, MergeRequest.of(side, branch, "ann")))
                        .isInstanceOf(MergeOutcome.Merged.class);
            }
            return outcome;
        }

        /** The rows, entries, counters and tombstones of the branch itself. */
        private List<String> stored() {
            try (var now = test.store.snapshot()) {
                var space =
                        new BranchKeys(
                                graph.id(), BranchRecord.read(now, graph.id(), branch).number());
                return now.scan(space.all(), 10_000, Reader.Direction.ASCENDING).stream()
                        .filter(entry -> "neiuxc".contains(entry.key().tuple(2).string(0)))
                        .map(entry ->
                                entry.key().tuple(2)
                                        + " "
                                        + HexFormat.of().formatHex(entry.value()))
                        .toList();
            }
        }

        @Override
        public String toString() {
            return writer + " with transactions of " + transactionBytes + " bytes";
        }
    }
}
