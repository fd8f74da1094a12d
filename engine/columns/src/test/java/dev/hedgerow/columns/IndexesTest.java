package dev.hedgerow.columns;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.EntitySet.Cursor;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.cypher.GraphData.PropertyReader;
import dev.hedgerow.cypher.QueryLimits;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Indexes agree with a scan at every version, in whichever order the versions are asked. */
class IndexesTest {
    private static final int NODES = 2_500;
    private static final String SCHEMA =
            "node N { id: I64 @key  i: I64? @index  f: F64? @index  s: String? @index  d: Decimal(8,2)? @index  day: Date? @index }";
    private static final List<String> PROPERTIES = List.of("id", "i", "f", "s", "d", "day");
    private static final List<String> PARTS =
            List.of("a", "abcdefg", "\0", "é", "\uFFFD", "😀", "");

    private final Environment environment = Environment.system();

    @Test
    void seeksAndOrdersEqualAScan(@TempDir Path folder) {
        long seed = Seeds.next();
        System.out.println("seed " + seed);
        var random = new Random(seed);
        try (Store store = Stores.open(folder, environment)) {
            Graph graph =
                    new Graphs(store, environment)
                            .create(new CreateGraph("default", "g", SCHEMA, "g.pg", "ann"));
            var cache = new GraphVersions(environment.clock(), 64 << 20);
            var versions = new ArrayList<GraphData>();
            var live = new HashSet<Long>();
            for (int commit = 0; commit < Scale.of(250); commit++) {
                var rows = new LinkedHashMap<Long, Row>();
                for (int i = commit == 0 ? NODES : 1 + random.nextInt(60); i > 0; i--) {
                    rows.computeIfAbsent(random.nextLong(2 * NODES), id -> row(random, id, live));
                }
                graph.write(TRUSTED, WriteRequest.of("main", List.copyOf(rows.values()), "ann"))
                        .orThrow();
                versions.add(
                        cache.get(
                                        graph,
                                        ViewAddress.MAIN,
                                        environment.clock().deadline(Duration.ofMinutes(1)))
                                .data());
                if (commit == 0) {
                    checkWithoutMemory(versions.getFirst());
                }
                // skipped versions are indexed later, from a newer one
                check(
                        versions.get(random.nextBoolean() ? commit : random.nextInt(commit + 1)),
                        random);
            }
        }
    }

    private static Row row(Random random, long id, Set<Long> live) {
        var values = new HashMap<String, @Nullable Object>(Map.of("id", id));
        boolean deletes = !live.add(id) && random.nextInt(3) == 0 && live.remove(id);
        if (!deletes) {
            values.put("i", random.nextBoolean() ? random.nextLong() : random.nextLong(-3, 3));
            values.put(
                    "f",
                    random.nextBoolean()
                            ? random.nextGaussian()
                            : random.nextBoolean() ? 0.0 : -0.0);
            values.put(
                    "s",
                    random.ints(random.nextInt(5), 0, PARTS.size())
                            .mapToObj(PARTS::get)
                            .collect(Collectors.joining()));
            values.put("d", random.nextInt(-50, 50) + ".25");
            values.put("day", random.nextInt(1960, 1980) + "-01-01");
            values.put(PROPERTIES.get(1 + random.nextInt(5)), null);
        }
        return new Row.NodeRow(
                new SourceLocation("test", 1),
                deletes ? RowOperation.DELETE : RowOperation.UPSERT,
                "N",
                Optional.empty(),
                Optional.empty(),
                values);
    }

    private static void check(GraphData data, Random random) {
        NodeSet nodes = data.nodes(_ -> true);
        List<Long> all = read(nodes.scan());
        for (String property : PROPERTIES) {
            PropertyReader values = data.nodeProperty(property);
            var sorted = new ArrayList<>(all);
            sorted.sort((left, right) -> ValueRange.order(values.get(left), values.get(right)));
            assertThat(
                            read(
                                    nodes.ordered(
                                            property,
                                            ValueRange.ALL,
                                            false,
                                            ResourceAccount.UNLIMITED)))
                    .as(property)
                    .isEqualTo(sorted);
            int first = random.nextInt(all.size() / 2);
            Object lower = Objects.requireNonNull(values.get(sorted.get(first)));
            Object upper =
                    Objects.requireNonNull(values.get(sorted.get(first + random.nextInt(50))));
            var range = new ValueRange(lower, random.nextBoolean(), upper, random.nextBoolean());
            List<Long> within =
                    sorted.stream().filter(each -> range.contains(values.get(each))).toList();
            assertThat(read(nodes.ordered(property, range, true, ResourceAccount.UNLIMITED)))
                    .as("%s in %s", property, range)
                    .isEqualTo(within.reversed());
            assertThat(
                            Set.copyOf(
                                            read(
                                                    nodes.seek(
                                                            Map.of(property, range),
                                                            ResourceAccount.UNLIMITED)))
                                    .containsAll(within))
                    .as("seek of %s in %s", property, range)
                    .isTrue();
        }
    }

    /** A query that cannot afford to sort a column scans it. */
    private static void checkWithoutMemory(GraphData data) {
        NodeSet nodes = data.nodes(_ -> true);
        ResourceAccount little = ResourceAccount.upTo(NODES);
        assertThat(nodes.ordered("id", ValueRange.ALL, true, little)).isNull();
        assertThat(read(nodes.seek(Map.of("f", ValueRange.point(0.0)), little)))
                .isEqualTo(read(nodes.scan()));
        var ids =
                read(nodes.scan()).stream()
                        .map(each -> (Long) data.nodeProperty("id").get(each))
                        .max(Long::compare);
        var rows = new ArrayList<List<@Nullable Object>>();
        // more than the query needs, and less than the sort
        var limits =
                new QueryLimits(
                        Duration.ofMinutes(1),
                        1 << 20,
                        new Cancellation(),
                        new ResourceAccount() {
                            @Override
                            public void reserve(long bytes) {
                                ResourceAccount.upTo(16L * NODES).reserve(bytes);
                            }

                            @Override
                            public void release(long bytes) {}
                        });
        new Cypher(Environment.system())
                .prepare("MATCH (n:N) RETURN n.id ORDER BY n.id DESC LIMIT 1", data)
                .run(data, Map.of(), limits, rows::add);
        assertThat(rows).containsExactly(List.of(ids.orElseThrow()));
    }

    private static List<Long> read(@Nullable Cursor cursor) {
        Objects.requireNonNull(cursor);
        var all = new ArrayList<Long>();
        var page = new long[100];
        for (int count = cursor.next(page); count > 0; count = cursor.next(page)) {
            Arrays.stream(page, 0, count).forEach(all::add);
        }
        return all;
    }
}
