package dev.hedgerow.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.files.JsonTree;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.RowWriter;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.Values;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each file of {@code graphs/} has some files, and then the graph that they describe. */
@Timeout(120)
@SystemTier
final class GraphFormatTest {
    private static final String GRAPH = "graph";

    @TempDir Path folder;

    static List<String> cases() {
        return DurableFiles.names(
                        Repository.file(
                                "graphs/imports/src/test/resources/dev/hedgerow/imports/graphs"))
                .stream()
                .sorted()
                .toList();
    }

    private static Map<String, String> parts(String name) throws IOException {
        var parts = new LinkedHashMap<String, String>();
        for (String part :
                Files.readString(
                                Repository.file(
                                        "graphs/imports/src/test/resources/dev/hedgerow/imports/graphs/"
                                                + name))
                        .split("(?m)^=== ", -1)) {
            if (!part.isEmpty()) {
                parts.put(
                        part.substring(0, part.indexOf('\n')),
                        part.substring(part.indexOf('\n') + 1));
            }
        }
        return parts;
    }

    private List<Path> write(Map<String, String> parts, boolean isPacked) throws IOException {
        var files = new ArrayList<Path>();
        for (var part : parts.entrySet()) {
            if (!part.getKey().equals(GRAPH)) {
                files.add(folder.resolve(part.getKey() + (isPacked ? ".gz" : "")));
                try (OutputStream file = Files.newOutputStream(files.getLast());
                        OutputStream out = isPacked ? new GZIPOutputStream(file) : file) {
                    out.write(part.getValue().getBytes(StandardCharsets.UTF_8));
                }
            }
        }
        return files;
    }

    private static String problems(HedgerowException e) {
        return e.getMessage()
                + e.violations().stream()
                        .map(each -> " " + each.place() + ": " + each.problem())
                        .collect(Collectors.joining());
    }

    private GraphRows read(GraphFormat format, List<Path> files) {
        return ResourceAccount.upTo(8 << 20)
                .bind(() ->
                        format.read(files, _ -> Optional.empty(), folder, InputFile.Progress.NONE));
    }

    /** The properties of a row, as an export would give them. */
    private static String json(Map<String, @Nullable Object> row) {
        return String.valueOf(
                JsonTree.parse(
                                RowWriter.json(
                                        Objects.requireNonNull(
                                                Values.toJson(row.get("properties"), false))))
                        .orElseThrow()
                        .root());
    }

    /** A line for each node, and one for each relationship with its ends. */
    private static String text(GraphRows graph) {
        var nodes = new HashMap<Object, String>();
        var edges = new ArrayList<Row.EdgeRow>();
        for (RowSource source : graph.sources().get()) {
            try (RowSource rows = source) {
                for (Row row = rows.next().orElse(null);
                        row != null;
                        row = rows.next().orElse(null)) {
                    if (row instanceof Row.NodeRow node) {
                        nodes.put(
                                node.values().get("id"),
                                node.values().get("labels") + json(node.values()));
                    } else {
                        edges.add((Row.EdgeRow) row);
                    }
                }
            }
        }
        Stream<String> arrows =
                edges.stream()
                        .map(each ->
                                "%s -%s%s-> %s"
                                        .formatted(
                                                nodes.get(each.from().getFirst()),
                                                each.values().get("type"),
                                                json(each.values()),
                                                nodes.get(each.to().getFirst())));
        return Stream.concat(nodes.values().stream().sorted(), arrows.sorted())
                .map(line -> line.replace("\n", "\\n") + "\n")
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @MethodSource("cases")
    void filesBecomeTheGraphThatTheyDescribe(String name) throws IOException {
        for (boolean isPacked : List.of(false, true)) {
            List<Path> files = write(parts(name), isPacked);
            String found = text(read(GraphFormat.of(files).orElseThrow(), files));
            assertThat(found).isEqualTo(parts(name).get(GRAPH));
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void damagedFileIsReadOrRefusedWithFileAndLine(String name) throws IOException {
        long seed = Seeds.next();
        System.out.println("seed " + seed);
        var random = new SplittableRandom(seed);
        Map<String, String> parts = parts(name);
        GraphFormat format = GraphFormat.of(write(parts, false)).orElseThrow();
        for (int round = 0; round < Scale.of(1_000, 40); round++) {
            List<Path> files = write(parts, round % 10 == 0);
            Path file = files.get(random.nextInt(files.size()));
            byte[] bytes = Files.readAllBytes(file);
            if (bytes.length > 0) {
                bytes[random.nextInt(bytes.length)] =
                        (byte) "\"[]{}\n,|\\&# 9\0\u00ff".charAt(random.nextInt(15));
                Files.write(
                        file,
                        random.nextBoolean()
                                ? bytes
                                : Arrays.copyOf(bytes, random.nextInt(bytes.length)));
            }
            try {
                var _ = text(read(format, files));
            } catch (HedgerowException e) {
                assertThat(problems(e))
                        .as("seed %d", seed)
                        .containsPattern("\\w:[1-9][0-9]*: |Cannot unpack .*\\.gz");
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            quoteCharacter = '`',
            textBlock =
                    """
                    a.gml  ~ graph [ node [ id 1 ]\\nnode [ id 1 ] ]                  ~ a.gml:2: duplicate node id '1'
                    a.gml  ~ graph [ node [ id 1 ]\\nedge [ source 1 target 2 ] ]     ~ a.gml:2: no file has a node with the id '2'
                    a.gml  ~ graph [ node [ id 1 ]\\n                                 ~ a.gml:1: the file ends inside
                    a.json ~ {"nodes": [{"id": 1}],\\n"links": [{"source": 1,         ~ a.json:2:
                    a.txt  ~ 1 2\\n2 3\\n3                                            ~ a.txt:3: expected 2 fields, got 1
                    a.edges ~ New York Los Angeles                                    ~ a.edges:1: the third field, 'Los', is not a numeric weight
                    a.edges ~ Bonn Ulm\\nBonn New York                                 ~ a.edges:2: expected 2 fields, got 3. If names have spaces
                    a.edges ~ Bonn\tUlm\\nNew York                                     ~ a.edges:2: expected 2 fields, got 1
                    a.nt   ~ <a:a> <a:b> <a:c> .\\n<a:a> <a:b> "cut                   ~ a.nt:2: invalid triple
                    a.json ~ {"nodes": [{"id": 1}], "adjacency": [[{"id": 1}]]}       ~ without 'links' or 'edges'
                    a.gexf ~ <gexf><graph><node id="1"><nodes/></node></graph></gexf> ~ a.gexf:1: the GEXF cannot be read: nested
                    a.gexf ~ <!DOCTYPE gexf [<!ENTITY e SYSTEM "a.gexf">]><gexf>&e;</gexf> ~ "e" was referenced, but not declared
                    a.jsonl ~ {"type":"entity","name":"Ines","entityType":"person"}   ~ add it to a memory with
                    a.nq   ~ <a:a> <a:b> <a:c> <a:d> .                                ~ a.nq:1: N-Quads are not supported
                    """)
    void errorNamesFileAndLine(String name, String content, String error) throws IOException {
        List<Path> files = write(Map.of(name, content.replace("\\n", "\n")), false);
        assertThatThrownBy(() -> read(GraphFormat.of(files).orElseThrow(), files))
                .isInstanceOfSatisfying(
                        HedgerowException.class, e -> assertThat(problems(e)).contains(error));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    GML ~ graph [ node [ a " ~ x
                    GML ~ graph [ ~ a[
                    EDGE_LIST ~ 1 ~ 1
                    N_TRIPLES ~ <a:a> <a:b> " ~ x
                    NODE_LINK ~ {"nodes": [{"a": [ ~ 1,
                    NODE_LINK ~ {"a": ~ [
                    APOC_JSON ~ {"a": " ~ x
                    APOC_CSV ~ _id,_labels," ~ x
                    LDBC ~ id ~ |
                    GEXF ~ <gexf><graph><node id=" ~ x
                    """)
    void endlessValueIsRefused(GraphFormat format, String start, String repeated)
            throws IOException {
        List<Path> files = write(Map.of("a", start + repeated.repeat(6 << 20)), true);
        assertThatThrownBy(() -> read(format, files))
                .isInstanceOf(HedgerowException.class)
                .hasMessageContaining("a.gz");
    }

    @Test
    void separatorOfEdgeListIsHonoured() throws IOException {
        List<Path> files = write(Map.of("a.edges", "New York;Ulm, Donau;{'km': 1}\n"), false);
        assertThat(GraphFormat.EDGE_LIST.takesSeparator(files)).isTrue();
        assertThat(
                        text(
                                GraphFormat.EDGE_LIST.read(
                                        files,
                                        _ -> Optional.of(';'),
                                        folder,
                                        InputFile.Progress.NONE)))
                .endsWith("[Node]{id=New York} -EDGE{km=1}-> [Node]{id=Ulm, Donau}\n");
    }

    @Test
    void defaultValuesCountAsConvertedBytes() throws IOException {
        String fallback = "<default>" + "a".repeat(50_000) + "</default>";
        String nodes =
                IntStream.range(0, 100)
                        .mapToObj(id -> "<node id='" + id + "'/>")
                        .collect(Collectors.joining());
        List<Path> gexf =
                write(
                        Map.of(
                                "a.gexf",
                                "<gexf><graph><attributes class='node'><attribute id='0' title='t' type='string'>%s</attribute></attributes><nodes>%s</nodes></graph></gexf>"
                                        .formatted(fallback, nodes)),
                        false);
        Path graphMl =
                Files.writeString(
                        folder.resolve("a.graphml"),
                        "<graphml><key id='t' for='node' attr.name='t' attr.type='string'>%s</key><graph>%s</graph></graphml>"
                                .formatted(fallback, nodes));

        assertThatThrownBy(
                        () -> new ConvertedBytes(1 << 20).bind(() -> read(GraphFormat.GEXF, gexf)))
                .hasMessageContaining("more than 1 MiB of rows");
        List<InputFile> tables =
                List.of(InputFile.parse(graphMl.toString(), List.of(), InputFile.Progress.NONE));
        assertThatThrownBy(() ->
                        new ConvertedBytes(1 << 20)
                                .bind(() -> Proposal.of(tables, ImportOptions.DEFAULT, folder)))
                .hasMessageContaining("more than 1 MiB of rows");
    }

    @Test
    void nodesThatExceedTheMemoryAreCountedExactly() throws IOException {
        Path file = folder.resolve("large.txt");
        try (Writer out = Files.newBufferedWriter(file)) {
            for (int i = 0; i < 100_000; i++) {
                out.write(i + "\t" + (i + 1) + "\n");
            }
        }
        assertThat(read(GraphFormat.EDGE_LIST, List.of(file)))
                .extracting(GraphRows::nodes, GraphRows::relationships)
                .containsExactly(100_001L, 100_000L);
    }

    @Test
    void constraintOfNeo4j3IsDroppedByItsDefinition() throws IOException {
        var statements = new ArrayList<String>();
        GraphFormat.statements(
                write(
                                Map.of(
                                        "a.cypher",
                                        "CREATE CONSTRAINT ON (n:`A b`) ASSERT n.id IS UNIQUE;\nDROP CONSTRAINT ON (node:`A b`) ASSERT (node.id) IS UNIQUE;"),
                                false)
                        .getFirst(),
                InputFile.Progress.NONE,
                statements::add,
                _ -> {});
        String name = statements.getLast().substring("DROP CONSTRAINT ".length());
        assertThat(statements.get(1))
                .isEqualTo(
                        "CREATE CONSTRAINT %s IF NOT EXISTS FOR (n:`A b`) REQUIRE n.id IS UNIQUE",
                        name);
    }

    @Test
    void tablesStayTablesAndFormatsDoNotMix() throws IOException {
        for (var table :
                Map.of(
                                "a.tsv",
                                "1\t2\n3\t4\n",
                                "a.csv",
                                "Match (ID),type\n1,node\n",
                                "b.tsv",
                                "id\tteam\tboss\na\tx\tb\nb\tx\tc\n",
                                "a.jsonl",
                                "{\"nodes\": [{\"id\": 1}]}\n",
                                "a.json",
                                "[{\"type\": \"node\", \"id\": 1}]")
                        .entrySet()) {
            assertThat(GraphFormat.of(write(Map.ofEntries(table), false)))
                    .as(table.getKey())
                    .isEmpty();
        }
        assertThatThrownBy(() ->
                        GraphFormat.of(
                                write(Map.of("a.gml", "graph [ ]", "b.csv", "a,b\n"), false)))
                .hasMessageContaining("a.gml is GML");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    CREATE INDEX ON :`A`(`b`, c) ~ CREATE INDEX _ IF NOT EXISTS FOR (n:`A`) ON (n.`b`, n.c)
                    CREATE EDGE INDEX ON :A(b) ~ CREATE INDEX _ IF NOT EXISTS FOR ()-[n:A]-() ON (n.b)
                    DROP INDEX ON :A(b) ~ DROP INDEX _ IF EXISTS
                    CREATE INDEX ON :`A` ~ ''
                    CREATE CONSTRAINT ON (u:A) ASSERT EXISTS (u.b) ~ CREATE CONSTRAINT _ IF NOT EXISTS FOR (u:A) REQUIRE u.b IS NOT NULL
                    CREATE CONSTRAINT ON (u:A) ASSERT u.b, u.c IS UNIQUE ~ DROP INDEX _ IF EXISTS; CREATE CONSTRAINT _ IF NOT EXISTS FOR (u:A) REQUIRE (u.b, u.c) IS UNIQUE
                    """)
    void commandOfMemgraphGetsItsPresentForm(String old, String current) {
        assertThat(
                        String.join("; ", LegacyCypher.current(old, _ -> {}))
                                .replaceAll("\\w+_\\p{XDigit}{8}", "_"))
                .isEqualTo(current);
    }

    @Test
    void uniquenessOfMemgraphTakesThePlaceOfItsIndex() {
        assertThat(
                        LegacyCypher.current(
                                "CREATE CONSTRAINT ON (u:`A`) ASSERT u.`b` IS UNIQUE", _ -> {}))
                .startsWith(LegacyCypher.current("DROP INDEX ON :A(b)", _ -> {}).getFirst());
    }
}
