package dev.hedgerow.graph.load;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.hedgerow.files.Csv;
import dev.hedgerow.files.CsvLayout;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.LoadRequest.Mode;
import dev.hedgerow.graph.StoreKind;
import dev.hedgerow.graph.TestGraph;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Schemas;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random tables go into two graphs: as column batches through a bulk load, and as single rows
 * through a transaction. Both must end with the same graph, or the same errors.
 */
class BatchLoadModelTest {
    /** For each type, usual spellings, then unusual and invalid ones. */
    private static final Map<String, String> VALUES =
            new TreeMap<>(
                    Map.ofEntries(
                            Map.entry(
                                    "String",
                                    "a|é😀|x\0y|1|two words|line\nend|"
                                            + "long".repeat(70)
                                            + "#"
                                            + "k".repeat(1_030)),
                            Map.entry("Bool", "true|FALSE#1|yes"),
                            Map.entry(
                                    "I32",
                                    "0|-7|2147483647|-2147483648|007|-0#2147483648|1.0|1e2|+1|-|1.5"),
                            Map.entry(
                                    "I64",
                                    "5|-999999999999999999|9223372036854775807|-9223372036854775808#9223372036854775808|1_000"),
                            Map.entry("U32", "0|4294967295#-1|4294967296"),
                            Map.entry("U64", "3|18446744073709551615#-1|18446744073709551616"),
                            Map.entry(
                                    "F32",
                                    "0.1|-0.0|0|16777216|3.4e38|1e-45|1.00000005960464477539062500001#16777217|1e39|1e-50|NaN"),
                            Map.entry(
                                    "F64",
                                    "0.1|-0|-0.0|0e5|9007199254740992|1E-99|1e308|0.30000000000000004|01.5#9007199254740993|1e309|1.|.5|0x1p3|1d|Infinity"),
                            Map.entry(
                                    "Date",
                                    "2024-02-29|0001-01-01|9999-12-31|19000#2023-02-29|0000-01-01|2024-13-01|2024-1-1|2024-0a-01"),
                            Map.entry(
                                    "DateTime",
                                    "2024-02-29T23:59:59Z|1969-12-31 00:00:00.5-03:30|2024-01-01t00:00:00.123456z|2024-01-01T00:00:00.123456000+18:00"
                                            + "#2024-01-01T24:00:00Z|2024-01-01T00:00:60Z|2024-01-01T00:00:00.1234567Z|2024-01-01T00:00:00|0001-01-01T00:00:00+01:00|2024-01-01T00:00:00+19:00|2024-01-01T00:00:00.Z"),
                            Map.entry(
                                    "Uuid",
                                    "00000000-0000-0000-0000-000000000000|F81D4FAE-7dec-11d0-a765-00a0c91e6bf6#f81d4fae-7dec-11d0-a765-00a0c91e6bfg|1-1-1-1-1"),
                            Map.entry("Decimal(5,2)", "1.5|-999.99#1000|0.001"),
                            Map.entry("Json", "{\"a\": 1}|text#{"),
                            Map.entry("Blob", "AAEC#*"),
                            Map.entry("enum(a, b)", "a|b#c"),
                            Map.entry("[I32]", "[]|[1, 2]#[null]|1"),
                            Map.entry(
                                    "Vector(2)",
                                    "[0.1,-0.0]|[1, -0]|[1e-60, 0.12345678901234567]|[ 1 , 2 ]#[1]|[1,2,3]|[1e39,0]|[01,2]|[1,2|[1,2]x")));

    private static final List<String> KEYS =
            List.of("String", "I32", "I64", "Date", "DateTime", "Uuid");

    @TempDir private Path folder;
    private SplittableRandom random = new SplittableRandom(0);

    /**
     * @param columns name to type, the key's first
     */
    private record Table(String mapping, Map<String, String> columns) {}

    @Test
    void batchesAndMutationsGiveEqualGraphs() {
        int committed = 0;
        long[] seeds = Seeds.range(Scale.of(600, 60));
        for (long seed : seeds) {
            random = new SplittableRandom(seed);
            var schema = new StringBuilder();
            List<Table> tables = tables(schema);
            try (var batches = graph(schema.toString(), -1);
                    var rows = graph(schema.toString(), 15 << 20)) {
                for (int round = 0; round < 4; round++) {
                    var files = new LinkedHashMap<String, String>();
                    double odd = random.nextInt(4) == 0 ? 0.1 : 0;
                    tables.forEach(table -> files.put(table.mapping(), text(table, odd)));
                    committed +=
                            compare(
                                    batches,
                                    rows,
                                    files,
                                    round == 0 ? Mode.MERGE : pick(List.of(Mode.values())),
                                    "seed " + seed);
                }
            }
        }
        assertThat(committed).isGreaterThan(seeds.length);
    }

    @Test
    void everySpellingIsReadLikeThatOfAMutation() {
        VALUES.forEach((type, spellings) -> {
            String schema = "node N { k: I64 @key  v: %s? }".formatted(type);
            try (var batches = graph(schema, -1);
                    var rows = graph(schema, 15 << 20)) {
                for (String value : spellings.split("[|#]", -1)) {
                    var _ =
                            compare(
                                    batches,
                                    rows,
                                    Map.of("N=n.csv", "k,v\n1," + quoted(value)),
                                    Mode.MERGE,
                                    type + " " + value);
                }
            }
        });
    }

    @Test
    void openGraphGetsTheSameRowsFromBatches() {
        String id = "00000000-0000-0000-0000-00000000000";
        var files = new LinkedHashMap<String, String>();
        files.put(
                "Node=n.csv",
                "id,labels,properties\n%1$s1,\"[\"\"A\"\"]\",\"{\"\"v\"\": [1.5, 2]}\"\n%1$s2,[],{}\n"
                        .formatted(id));
        files.put(
                "Relationship=e.csv",
                "from,to,id,type,properties\n%1$s1,%1$s2,%1$s3,R,{}\n".formatted(id));
        try (var batches = graph(Schemas.OPEN, -1);
                var rows = graph(Schemas.OPEN, 15 << 20)) {
            assertThat(compare(batches, rows, files, Mode.MERGE, "valid")).isOne();
            files.put("Node=n.csv", "id,labels,properties\n%s4,\"[\"\"\"\"]\",{}\n".formatted(id));
            assertThat(compare(batches, rows, files, Mode.MERGE, "an empty label")).isZero();
        }
    }

    @Test
    void badFileGetsAllItsErrorsWithFileLineAndColumn() {
        var text = new StringBuilder("k,day,size\n");
        for (int k = 0; k < 10_000; k++) {
            text.append(
                            k == 4_095
                                    ? "4095"
                                    : "%d,%s,%s"
                                            .formatted(
                                                    k,
                                                    k == 7 ? "never" : "2026-01-31",
                                                    k > 9_997 ? "x" : "1"))
                    .append('\n');
        }
        try (var test = graph("node N { k: I64 @key  day: Date  size: I32 }", -1)) {
            var rejected =
                    (WriteOutcome.Rejected)
                            test.graph.load(
                                    TRUSTED,
                                    request(Map.of("N=n.csv", text.toString()), Mode.MERGE));

            assertThat(rejected.violations())
                    .map(Violation::toString)
                    .satisfiesExactly(
                            first -> assertThat(first).startsWith("n.csv:9: day: 'never'"),
                            second ->
                                    assertThat(second)
                                            .startsWith("n.csv:4097: the record has 1 field"),
                            third ->
                                    assertThat(third)
                                            .startsWith("n.csv:10000: size:")
                                            .contains("1 more row"));
            assertThat(test.state(Branch.MAIN)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, 15 << 20})
    void oneAnswerHasInvalidValuesRepeatedKeysAndMissingNodes(long transactionBytes) {
        try (var test =
                graph(
                        "node N { k: I64 @key  size: I32  tag: String? @unique }  edge E: N -> N { w: I32? }",
                        transactionBytes)) {
            String nodes = "k,size,tag\n1,big,\n2,2,a\n1,1,\nx,3,\n4,4,a\n5,big,\n";
            String edges = "from,to,w\n5,2,1\n2,5,heavy\n2,9,1\n8,2,light\n2,5,1\n1\n";

            assertThat(problems(test, nodes, edges))
                    .satisfiesExactly(
                            each ->
                                    assertThat(each)
                                            .startsWith("e.csv:3: w:")
                                            .contains("1 more row"),
                            each ->
                                    assertThat(each)
                                            .startsWith("e.csv:4:")
                                            .contains(
                                                    "the node N[9] ('to') does not exist",
                                                    "1 more row"),
                            each ->
                                    assertThat(each)
                                            .startsWith("e.csv:6:")
                                            .contains("already appears in e.csv:3"),
                            each -> assertThat(each).startsWith("e.csv:7: the record has 1 field"),
                            each -> assertThat(each).startsWith("n.csv:2: size:"),
                            each ->
                                    assertThat(each)
                                            .startsWith("n.csv:4:")
                                            .contains("already appears in n.csv:2"),
                            each -> assertThat(each).startsWith("n.csv:5: k:"),
                            each -> assertThat(each).startsWith("n.csv:6:").contains("tag"));
            assertThat(test.state(Branch.MAIN)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, 15 << 20})
    void invalidRowCausesNoFurtherProblems(long transactionBytes) {
        try (var test =
                graph(
                        "node N { k: I64 @key  size: I32  tag: String? @unique }  edge E: N -> N @card(1..1) { w: I32? }",
                        transactionBytes)) {
            String nodes = "k,size,tag\n1,1,a\n2,2,b\n";
            String edges = "from,to,w\n1,2,1\n2,1,1\n";

            assertThat(problems(test, "k,size\n1,1\n2,2,2\n", edges))
                    .singleElement(STRING)
                    .contains("3 fields");
            assertThat(problems(test, "key,size\n1,1\n2,2\n", edges))
                    .singleElement(STRING)
                    .contains("no property");
            assertThat(problems(test, "k\n1\n2\n", edges))
                    .singleElement(STRING)
                    .contains("`size` is missing");
            assertThat(problems(test, nodes, "from,to,w\n1,2,1\n2,1,x\n"))
                    .singleElement(STRING)
                    .contains("e.csv:3: w:");
            assertThat(problems(test, nodes, "from,to\n1,2\n2,x\n"))
                    .singleElement(STRING)
                    .contains("'x'");
            var _ =
                    test.graph
                            .load(
                                    TRUSTED,
                                    request(Map.of("N=n.csv", nodes, "E=e.csv", edges), Mode.MERGE))
                            .orThrow();
            assertThat(problems(test, "k,size,tag\n1,x,b\n2,2,a\n", edges))
                    .singleElement(STRING)
                    .contains("n.csv:2: size:");
        }
    }

    /** The problems of a load, which its preview must have too. */
    private static List<String> problems(TestGraph test, String nodes, String edges) {
        var files = Map.of("N=n.csv", nodes, "E=e.csv", edges);
        var rejected = (WriteOutcome.Rejected) test.graph.load(TRUSTED, request(files, Mode.MERGE));
        assertThatThrownBy(() -> test.graph.previewLoad(request(files, Mode.MERGE)))
                .isInstanceOfSatisfying(
                        HedgerowException.class,
                        e -> assertThat(e.violations()).isEqualTo(rejected.violations()));
        return rejected.violations().stream().map(Violation::toString).toList();
    }

    @Test
    void columnCannotBeCopiedWithoutLimit() {
        try (var test = graph("node N { k: I64 @key  a: I64?  b: I64?  c: I64?  d: I64? }", -1)) {
            var outcome =
                    test.graph.load(
                            TRUSTED,
                            request(Map.of("N=n.csv:k=x,a=x,b=x,c=x,d=x", "x\n1\n"), Mode.MERGE));

            assertThatThrownBy(outcome::orThrow)
                    .isInstanceOfSatisfying(
                            HedgerowException.class,
                            e ->
                                    assertThat(e.violations().getFirst().problem())
                                            .contains("more than 4 targets"));
        }
    }

    @Test
    void repeatedKeyReplaysOnlyTheSameFile() {
        var key = Optional.of(new IdempotencyKey("k", Environment.system().clock().instant()));
        try (var test = graph("node N { k: I64 @key }", -1)) {
            Function<String, WriteOutcome> load =
                    text ->
                            test.graph.load(
                                    TRUSTED,
                                    new LoadRequest(
                                            Branch.MAIN,
                                            sources(Map.of("N=n.csv", text)),
                                            "",
                                            "ann",
                                            key,
                                            (_, _) -> {}));

            assertThat(load.apply("k\n1\n23\n").orThrow().replayed()).isFalse();
            assertThat(load.apply("k\n1\n23\n").orThrow().replayed()).isTrue();
            assertThatThrownBy(() -> load.apply("k\n12\n3\n"))
                    .hasMessageContaining("send a new key");
        }
    }

    private TestGraph graph(String schema, long transactionBytes) {
        return new TestGraph(
                StoreKind.MEMORY,
                folder,
                schema,
                new LoadRequest.Limits(folder, transactionBytes, 2_000, 2));
    }

    /** Returns 1 if the files were committed. */
    private static int compare(
            TestGraph batches, TestGraph rows, Map<String, String> files, Mode mode, String what) {
        var single = new ArrayList<Row>();
        for (RowSource source : sources(files)) {
            Stream.generate(source::next)
                    .takeWhile(Optional::isPresent)
                    .forEach(row -> single.add(row.orElseThrow()));
        }
        WriteOutcome found = batches.graph.load(TRUSTED, request(files, mode));
        WriteOutcome expected =
                mode == Mode.MERGE
                        ? rows.write(single.toArray(Row[]::new))
                        : rows.graph.load(
                                TRUSTED,
                                LoadRequest.of(
                                                Branch.MAIN,
                                                List.of(RowSource.of("rows", single)),
                                                "ann")
                                        .mode(mode));
        String description = "%s, %s of %s".formatted(what, mode, files);
        assertThat(found).as("%s: %s", description, expected).hasSameClassAs(expected);
        assertThat(batches.state(Branch.MAIN)).as(description).isEqualTo(rows.state(Branch.MAIN));
        if (found instanceof WriteOutcome.Committed committed) {
            assertThat(committed.counts()).as(description).isEqualTo(expected.orThrow().counts());
            return 1;
        }
        return 0;
    }

    private static LoadRequest request(Map<String, String> files, Mode mode) {
        return LoadRequest.of(Branch.MAIN, sources(files), "ann").mode(mode);
    }

    private static List<RowSource> sources(Map<String, String> files) {
        return files.entrySet().stream()
                .map(file ->
                        Csv.of(
                                file.getKey().contains("e.csv")
                                        ? CsvLayout.edge(file.getKey())
                                        : CsvLayout.node(file.getKey()),
                                new ByteArrayInputStream(file.getValue().getBytes(UTF_8)),
                                OptionalLong.empty()))
                .toList();
    }

    /**
     * A node type with a key of one or two properties, and a relationship type between its nodes.
     */
    private List<Table> tables(StringBuilder schema) {
        var nodes = new LinkedHashMap<String, String>();
        var edges = new LinkedHashMap<String, String>();
        int keys = 1 + random.nextInt(2);
        schema.append("node N {\n");
        for (int i = 0; i < keys; i++) {
            String type = pick(KEYS);
            nodes.put("k" + i, type);
            edges.put("f" + i, type);
            edges.put("t" + i, type);
            schema.append("k%d: %s\n".formatted(i, type));
        }
        properties(nodes, schema);
        schema.append(keys == 1 ? "@key(k0)" : "@key(k0, k1)").append(" }\nedge E: N -> N {\n");
        properties(edges, schema);
        schema.append("}\n");
        String ends = keys == 1 ? "from=f0,to=t0" : "from=f0+f1,to=t0+t1";
        return List.of(new Table("N=n.csv", nodes), new Table("E=e.csv:" + ends, edges));
    }

    private void properties(Map<String, String> columns, StringBuilder schema) {
        for (int i = random.nextInt(5); i >= 0; i--) {
            String type = pick(List.copyOf(VALUES.keySet()));
            String rule =
                    switch (type) {
                        case "I32" ->
                                pick(List.of("?", " @default(4)", "? @default(4)", "? @index", ""));
                        case "String" ->
                                pick(List.of("?", " @default(\"d\")", "? @index", "? @unique"));
                        default -> random.nextInt(12) == 0 ? "" : "?";
                    };
            columns.put("p" + i, type);
            schema.append("p%d: %s%s\n".formatted(i, type, rule));
        }
    }

    /** Rows with different keys, of which those of relationships are among those of nodes. */
    private String text(Table table, double odd) {
        List<String> header =
                table.columns().keySet().stream()
                        .filter(name -> !name.startsWith("p") || random.nextInt(5) > 0)
                        .toList();
        var text = new StringBuilder(String.join(",", header)).append('\n');
        boolean isEdge = table.mapping().startsWith("E");
        for (int row = 0; row < (isEdge ? 4 : 2); row++) {
            if (isEdge && random.nextBoolean()) {
                continue;
            }
            var fields = new StringJoiner(",");
            for (String name : header) {
                String[] all =
                        Objects.requireNonNull(VALUES.get(table.columns().get(name)))
                                .split("#", -1);
                List<String> usual = List.of(all[0].split("\\|", -1));
                String value =
                        random.nextDouble() < odd
                                ? pick(List.of((all[1] + "|").split("\\|", -1)))
                                : !name.startsWith("p")
                                        ? usual.get(name.startsWith("t") ? row / 2 : row % 2)
                                        : random.nextInt(8) == 0 ? "" : pick(usual);
                fields.add(value.isEmpty() ? "" : quoted(value));
            }
            text.append(fields).append('\n');
        }
        return text.toString();
    }

    private static String quoted(String value) {
        return '"' + value.replace("\"", "\"\"") + '"';
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
