package dev.hedgerow.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import dev.hedgerow.files.JsonObjects;
import dev.hedgerow.files.JsonTree;
import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RealList;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.RowWriter;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.imports.batch.BatchReader;
import dev.hedgerow.imports.batch.BatchWriter;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.LongSet;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.Values;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The shortcuts for batches give what single values give, and the heap does not limit the rows. */
@Timeout(120)
class ColumnBatchesTest {
    private static final List<String> TYPES =
            List.of(
                    "String",
                    "I64",
                    "I32",
                    "F64",
                    "F32",
                    "Decimal(18,4)",
                    "Bool",
                    "Date",
                    "DateTime",
                    "Uuid",
                    "Json",
                    "[F64]",
                    "Vector(2)");

    private static final List<String> ODD =
            List.of(
                    "",
                    " ",
                    "NA",
                    "-",
                    "unknown",
                    " 7",
                    "7\u3000",
                    "007",
                    "-0",
                    "-0.0",
                    "0.0",
                    "17.0",
                    "1.000",
                    "1,000",
                    "1e3",
                    ".5",
                    "5.",
                    "$3",
                    "{}",
                    "{1,2}",
                    "[1,2]",
                    "yes",
                    "é",
                    "9223372036854775808",
                    "0.10000000000000001",
                    "0.12345678901234567",
                    "2026-02-30",
                    "0001-01-01T00:00:00+01:00",
                    "2026-01-31 12:00",
                    "2026-01-31 12:00:00.1234567",
                    "A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11");

    @TempDir Path folder;

    private final long seed = Seeds.next();

    private static void addRandom(RawVector cells, int kind, Random random) {
        long number = random.nextLong() >> random.nextInt(Long.SIZE);
        String time =
                "2026-01-%02d %02d:30:00".formatted(1 + random.nextInt(28), random.nextInt(24));
        switch (kind) {
            case 0 -> cells.add(Long.toString(number));
            case 1 -> cells.add(Integer.toString(random.nextInt(-20, 20)));
            case 2 ->
                    cells.add(
                            BigDecimal.valueOf(random.nextInt(-5_000, 5_000), random.nextInt(6))
                                    .toPlainString());
            case 3 -> cells.add(BigDecimal.valueOf(random.nextInt(1, 2_000), 3).toPlainString());
            case 4 -> cells.add(Double.toString(random.nextGaussian() * 100));
            case 5 -> cells.add(time.substring(0, 10));
            case 6 -> cells.add(time + List.of("", "Z", ".25", "+02:00").get(random.nextInt(4)));
            case 7 -> cells.add(new UUID(number, random.nextLong()).toString());
            case 8 -> cells.add("word " + random.nextInt(100));
            case 9 -> cells.addInteger(number);
            case 10 ->
                    cells.addReal(
                            random.nextBoolean()
                                    ? random.nextGaussian()
                                    : random.nextInt(1, 100) / 4.0);
            case 11 -> cells.addDate(random.nextInt(20_000));
            case 12 -> cells.addInstant(random.nextLong(1L << 50));
            case 13 ->
                    cells.add(
                            new RealList(
                                    new double[] {random.nextFloat(), 0.5}, random.nextBoolean()));
            case 14 -> cells.addNull();
            default -> cells.add(ODD.get(random.nextInt(ODD.size())));
        }
    }

    private static List<Object> summary(ColumnProfile column) {
        return List.of(
                column.type(),
                column.apparentFormat(),
                column.values(),
                column.repeated(),
                column.distinct().map(LongSet::size),
                column.nullWords(),
                column.doubt(),
                column.doubtful(),
                column.decimalMark(),
                column.hasStrings(),
                column.shapes().areLists(),
                column.shapes().areUuids(),
                column.widened(new ValueType.Decimal(1, 0)));
    }

    /** What a load makes of a value. */
    private static Optional<Object> loaded(Property property, @Nullable Object raw) {
        return Values.typed(property, raw, "") instanceof Values.Typed typed
                ? Optional.ofNullable(typed.value())
                : Optional.of("refused");
    }

    @Test
    void batchesAreProfiledAndConvertedLikeSingleCells() {
        var random = new Random(seed);
        List<Property> properties =
                TYPES.stream()
                        .map(type ->
                                Schemas.parse("s", "node T { p: %s? }".formatted(type))
                                        .node("T")
                                        .orElseThrow()
                                        .property("p")
                                        .orElseThrow())
                        .toList();
        for (int round = 0; round < Scale.of(1_500); round++) {
            var cells = new RawVector("c");
            int usual = random.nextInt(14);
            int rare = random.nextInt(24);
            for (int row = 0; row < 30; row++) {
                addRandom(cells, row > 15 && random.nextInt(8) == 0 ? rare : usual, random);
            }
            var batched = new ColumnProfile("c");
            batched.add(cells, false);
            var single = new ColumnProfile("c");
            List<String> raw =
                    IntStream.range(0, cells.size())
                            .mapToObj(row -> String.valueOf(cells.raw(row)))
                            .toList();
            IntStream.range(0, cells.size()).forEach(row -> single.add(cells.raw(row)));

            assertThat(summary(batched)).as("seed %d: %s", seed, raw).isEqualTo(summary(single));
            for (Property property : properties) {
                var converter =
                        new CellValue(
                                property,
                                batched,
                                property.type().toString().matches("String|I64|Uuid|Date.*")
                                        && random.nextBoolean());
                RawVector values = converter.values(cells);
                for (int row = 0; row < cells.size(); row++) {
                    Object expected = converter.value(cells.raw(row));
                    if (!loaded(property, values.raw(row))
                            .equals(loaded(property, asJson(expected)))) {
                        fail(
                                "seed %d: %s as %s is %s, not %s, in %s",
                                seed,
                                raw.get(row),
                                property.type(),
                                values.raw(row),
                                expected,
                                raw);
                    }
                }
            }
        }
    }

    /** A {@link JsonTree} stays, because its JSON text cannot tell a load not to parse it again. */
    private static @Nullable Object asJson(@Nullable Object value) {
        return value == null || value instanceof JsonTree
                ? value
                : JsonTree.parse(RowWriter.json(value)).orElseThrow().root();
    }

    @Test
    void batchFileKeepsValuesAndDetectsDamage() throws IOException {
        var values = new LinkedHashMap<String, @Nullable Object>();
        values.put("none", null);
        values.put("text", "é\ud800");
        values.put(
                "nested",
                Map.of(
                        "a",
                        Arrays.asList(
                                true,
                                null,
                                Long.MIN_VALUE,
                                new BigDecimal("-1.50"),
                                BigInteger.TEN.pow(30),
                                -0.0)));
        values.put("floats", new RealList(new double[] {0.1f, -3}, true));
        Path file = folder.resolve("batches");
        try (var writer = new BatchWriter(Files.newOutputStream(file), "a.csv")) {
            writer.write(2, Map.of("first", 1L));
            writer.write(7, values);
        }
        try (var reader = new BatchReader(file, "a.csv", Optional.of(values.keySet()))) {
            assertThat(reader.nextBatch().orElseThrow().row(1))
                    .isEqualTo(JsonObjects.node(new SourceLocation("a.csv", 7), values));
        }

        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 1] ^= 1;
        try (var reader = new BatchReader(Files.write(file, bytes), "a.csv", Optional.empty())) {
            assertThatThrownBy(reader::nextBatch).hasMessageContaining("a.csv");
        }
    }

    @Test
    void keysThatExceedTheMemoryAreComparedExactly() throws IOException {
        int people = 60_000;
        var nodes = new StringBuilder("id,mail\n");
        var edges = new StringBuilder("source,target\n");
        for (int i = 1; i <= people; i++) {
            nodes.append(i).append(",m").append(i).append('\n');
            edges.append('m').append(i).append(",m").append(i % people + 1).append('\n');
        }
        nodes.append("7,m7\n");
        var byMail = new InputFile.TableColumn("people", Optional.of("mail"));
        List<InputFile> files =
                Stream.of(
                                Files.writeString(folder.resolve("people.csv"), nodes),
                                Files.writeString(folder.resolve("knows.csv"), edges))
                        .map(path ->
                                InputFile.parse(
                                        path.toString(), List.of(), InputFile.Progress.NONE))
                        .toList();
        InputFile knows =
                files.getLast()
                        .with(
                                InputFile.TableChoice.NONE.withReferences(
                                        Map.of("source", byMail, "target", byMail)),
                                Dialect.DEFAULT);

        // the hashes of each column and of each lookup take at least 1 MiB
        Proposal proposal =
                ResourceAccount.upTo(3 << 20)
                        .bind(() ->
                                Proposal.of(
                                        List.of(files.getFirst(), knows),
                                        ImportOptions.DEFAULT,
                                        folder));

        assertThat(proposal.problems())
                .singleElement()
                .satisfies(
                        problem -> assertThat(problem.examples()).containsExactly("7 in line 8"));
        assertThat(proposal.tables().getLast().references())
                .map(ProposedTable.Reference::matches)
                .containsExactly((long) people, (long) people);
        try (RowSource source = proposal.rows().get().getLast()) {
            assertThat(source.next())
                    .get()
                    .isInstanceOfSatisfying(
                            Row.EdgeRow.class,
                            edge ->
                                    assertThat(List.of(edge.place(), edge.from(), edge.to()))
                                            .hasToString("[knows.csv:2, [1], [2]]"));
        }
    }

    @Test
    void longKeyIsNotRepeatedForEachReferenceWithoutLimit() throws IOException {
        List<String> tags = IntStream.range(0, 20_000).mapToObj(i -> "t" + i).toList();
        String post = RowWriter.json(Map.of("id", "p".repeat(900), "tag_ids", tags));

        assertRepeatsTooMuch("id\n" + String.join("\n", tags), post, Optional.empty());
    }

    @Test
    void longKeyIsNotLookedUpForEachReferenceWithoutLimit() throws IOException {
        String post =
                RowWriter.json(Map.of("id", "p", "tag_ids", Collections.nCopies(20_000, "a")));

        assertRepeatsTooMuch("id,name\n" + "t".repeat(900) + ",a", post, Optional.of("name"));
    }

    private void assertRepeatsTooMuch(String tags, String posts, Optional<String> by)
            throws IOException {
        var keyed =
                new InputFile.TableChoice(
                        Optional.empty(), true, List.of("id"), Map.of(), Map.of());
        List<InputFile> files =
                List.of(
                        input("tags.csv", tags, keyed),
                        input(
                                "posts.jsonl",
                                posts,
                                keyed.withReferences(
                                        Map.of("tag_ids", new InputFile.TableColumn("tags", by)))));

        assertThatThrownBy(() -> Proposal.of(files, ImportOptions.DEFAULT, folder))
                .hasMessageContaining("repeat more than 16 MiB of keys");
    }

    private InputFile input(String name, String text, InputFile.TableChoice choice)
            throws IOException {
        String path = Files.writeString(folder.resolve(name), text).toString();
        return InputFile.parse(path, List.of(), InputFile.Progress.NONE)
                .with(choice, Dialect.DEFAULT);
    }

    @Test
    void emptyArrayOfPostgresIsAnEmptyListAlsoInAMixedColumn() {
        Property list =
                Schemas.parse("s", "node T { p: [F64]? }")
                        .node("T")
                        .orElseThrow()
                        .property("p")
                        .orElseThrow();
        var cells = new RawVector("c");
        List.of(new RealList(new double[] {0.5}, false), "word", "{}").forEach(cells::add);
        var column = new ColumnProfile("c");
        column.add(cells, false);

        assertThat(loaded(list, new CellValue(list, column, false).values(cells).raw(2)))
                .contains(List.of());
    }
}
