package dev.hedgerow.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.schema.Schemas;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An import changes and drops no value without saying so. PyArrow and DuckDB wrote the Parquet
 * files.
 */
@Timeout(120)
class LosslessImportTest {
    @TempDir Path folder;

    private static Path parquet(String name) throws URISyntaxException {
        var resource = LosslessImportTest.class.getResource("parquet/" + name + ".parquet");
        return Path.of(Objects.requireNonNull(resource).toURI());
    }

    private Path csv(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text);
    }

    private static List<InputFile> inputs(Path... files) {
        return Arrays.stream(files)
                .map(file -> InputFile.parse(file.toString(), List.of(), InputFile.Progress.NONE))
                .toList();
    }

    private Proposal proposal(Path... files) throws IOException {
        return Proposal.of(
                inputs(files), ImportOptions.DEFAULT, Files.createTempDirectory(folder, "out"));
    }

    /** A later import into an empty graph with this schema. */
    private Proposal again(String schema, Path file) throws IOException {
        var usual = ImportOptions.DEFAULT;
        var options =
                new ImportOptions(
                        usual.repeated(), usual.missing(), false, Optional.of(TargetGraph.NONE));
        return Proposal.of(
                inputs(file),
                Schemas.parse("s.pg", schema),
                options,
                Files.createTempDirectory(folder, "out"));
    }

    private static String rows(Proposal proposal) {
        return ConvertedText.of(proposal);
    }

    @Test
    void unsignedIntegersStayPositive() throws IOException, URISyntaxException {
        Proposal proposal = proposal(parquet("unsigned"));

        assertThat(proposal.schema().toString()).contains("u32: I64", "u64: U64");
        assertThat(rows(proposal)).contains(":4000000000", ":18446744073709551615");
    }

    @Test
    void longDecimalsAreNotRounded() throws IOException, URISyntaxException {
        Proposal declared = proposal(parquet("decimals"));
        Proposal written =
                proposal(
                        csv(
                                "accounts.csv",
                                "id,balance,ratio\n1,12345678901234567890123.45,0.10000000000000001\n2,2,0.30000000000000004\n"));

        assertThat(declared.schema().toString()).contains("amount: Decimal(38,18)");
        assertThat(rows(declared)).contains("1.000000000000000001");
        assertThat(written.schema().toString()).contains("balance: Decimal(38,2)", "ratio: F64");
        assertThat(rows(written)).contains("12345678901234567890123.45");
    }

    @Test
    void notANumberIsCounted() throws IOException, URISyntaxException {
        Proposal proposal = proposal(parquet("not-finite"));

        assertThat(proposal.problems())
                .map(each ->
                        "%s %s %d %s"
                                .formatted(
                                        each.kind(), each.column(), each.rows(), each.examples()))
                .containsExactly("NOT_FINITE score 2 [Infinity, NaN]", "NOT_FINITE parts 1 [NaN]");
        assertThat(rows(proposal)).contains("[1.5,null]").doesNotContain("NaN");
    }

    @Test
    void keysOfJsonKeepTheirSpaces() throws IOException {
        Proposal proposal =
                proposal(
                        csv(
                                "words.jsonl",
                                "{\"id\": \" the\", \"n\": 1}\n{\"id\": \"the\", \"n\": 1}\n"),
                        csv("uses.jsonl", "{\"id\": 1, \"word_id\": \" the\"}\n"));

        assertThat(proposal.problems()).isEmpty();
        assertThat(proposal.schema().toString()).contains("id: String @key", "Use -> Word");
        assertThat(rows(proposal).lines()).filteredOn(line -> line.contains("\" the\"")).hasSize(2);
        assertThat(rows(proposal)).contains("\"the\"");
    }

    @Test
    void trimmedKeysOfCsvAreReported() throws IOException {
        Proposal proposal = proposal(csv("parts.csv", "id,n\nA1,1\n B2,1\nC3 ,1\n"));

        assertThat(proposal.problems())
                .map(each -> "%s %d %s".formatted(each.kind(), each.rows(), each.examples()))
                .containsExactly("TRIMMED_KEY 2 [' B2']");
        assertThat(rows(proposal)).contains("\"B2\"", "\"C3\"");
    }

    @Test
    void intervalIsADurationOfIso8601() throws IOException, URISyntaxException {
        assertThat(rows(proposal(parquet("interval")))).contains("P0M1DT0.005S");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lz4", "brotli"})
    void compressedPagesAreRead(String codec) throws IOException, URISyntaxException {
        assertThat(rows(proposal(parquet(codec)))).contains("\"v\":\"b\"");
    }

    @Test
    void smallFileThatRepeatsAMegabyteIsRefused() throws URISyntaxException {
        InputFile file = inputs(parquet("repeated-megabyte")).getFirst();

        assertThatThrownBy(() -> file.scan((_, _) -> {}, (_, _) -> {}, Optional.empty(), 32 << 20))
                .hasMessageContaining("expands to more than 32 MiB");
    }

    @Test
    @LongTier
    void proposalEndsAtAGigabyteOfRepeatedValues() {
        assertThatThrownBy(() -> proposal(parquet("repeated-megabyte")))
                .hasMessageContaining("expands to more than");
    }

    @Test
    void rowsWithoutAKeyOfTwoFilesHaveDifferentKeys() throws IOException {
        Proposal first = proposal(csv("events-01.csv", "kind,amount\nin,10\nin,10\n"));
        Proposal second =
                again(
                        first.schema().toString(),
                        csv("events-02.csv", "kind,amount\nin,10\nin,10\n"));

        assertThat(rows(second).lines().filter(line -> !line.isBlank()))
                .hasSize(2)
                .doesNotContainAnyElementsOf(rows(first).lines().toList());
    }

    @Test
    void rowsOfTwoFilesWithOneNameAreAllKept() throws IOException {
        String text = "kind,row_number\nin,1\nin,1\n";

        Proposal proposal = proposal(csv("a/events.csv", text), csv("b/events.csv", text));

        assertThat(proposal.problems())
                .extracting(RowProblem::kind)
                .containsExactly(RowProblem.Kind.NUMBERED_ROWS);
        assertThat(rows(proposal).lines().filter(line -> !line.isBlank()).distinct()).hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"work_from", "valid_to", "company_year", "num_companies", "origin_year"})
    void yearIsNoReference(String column) throws IOException {
        Proposal proposal =
                proposal(
                        csv("companies.csv", "company_id,name\n2008,A\n2009,B\n2010,C\n2011,D\n"),
                        csv("people.csv", "person_id,name\n1,Ann\n2,Bob\n3,Cid\n"),
                        csv(
                                "jobs.csv",
                                "person_id,company_id,%s\n1,2008,2010\n2,2009,2011\n3,2008,2011\n"
                                        .formatted(column)));

        assertThat(proposal.schema().edge("Job").orElseThrow().property(column)).isPresent();
    }

    @Test
    void renamedPropertyKeepsItsColumn() throws IOException {
        String schema =
                "node Track @rename_from(\"Song\") { song_id: I64 @key  writer: String @rename_from(\"composer\") }";

        Proposal proposal = again(schema, csv("songs.csv", "song_id,composer\n1,Ann\n"));

        assertThat(proposal.schema().toString())
                .isEqualTo(Schemas.parse("s.pg", schema).toString());
        assertThat(rows(proposal)).contains("\"writer\":\"Ann\"");
    }

    @Test
    void declaredStringsOfParquetStayAsTheyAre() throws IOException, URISyntaxException {
        Proposal proposal = proposal(parquet("strings"));

        assertThat(proposal.schema().toString())
                .contains("version: String?\n", "label: String", "bytes: Blob", "day: Date");
        assertThat(rows(proposal)).contains("\"1.10\"", "\"NA\"", "\"1.1\"", "\"2026/1/2\"");
    }

    @Test
    void quotedStringsOfJsonAreNoNumbersAndNoNulls() throws IOException {
        String text =
                """
                {"id": 1, "version": "1.10", "size": 5, "mark": "-", "day": "2026-01-02", "end": "2026-01-02"}
                {"id": 2, "version": "1.1", "size": "NA", "mark": "-", "day": null, "end": "unknown"}
                """;

        Proposal proposal = proposal(csv("items.jsonl", text));

        assertThat(proposal.schema().toString())
                .contains("version: String", "size: String", "mark: String")
                .contains("day: Date?", "end: String");
        assertThat(rows(proposal)).contains("\"1.10\"", "\"1.1\"", "\"NA\"", "\"unknown\"");
    }

    @Test
    void quotedNullWordIsNullOnlyOnRequest() throws IOException {
        String schema = "node Item { id: I64 @key  price: Decimal(18,2)? }";
        Path file =
                csv("items.jsonl", "{\"id\":1,\"price\":\"12,50\"}\n{\"id\":2,\"price\":\"NA\"}\n");
        var input = InputFile.parse(file.toString(), List.of("NA"), InputFile.Progress.NONE);

        assertThat(rows(again(schema, file))).contains("\"price\":12.50", "\"price\":\"NA\"");
        assertThat(rows(Proposal.of(List.of(input), ImportOptions.DEFAULT, folder)))
                .contains("\"price\":null");
    }

    @Test
    void mapWithARepeatedKeyIsRejected() {
        assertThatThrownBy(() -> proposal(parquet("repeated-map-key")))
                .hasMessageContaining("column 'tags' has a map with a repeated key");
    }

    private List<String> losses(String file, String text) throws IOException {
        String schema =
                """
                node Shop { id: I64 @key  price: Decimal(18,2)?  note: String? }
                edge HasOwner: Shop -> Shop @description("column owner")
                edge Route: Shop -> Shop { km: I64? }
                """;
        return again(schema, csv(file, text)).losses().stream()
                .map(each -> "%s %s %s".formatted(each.kind(), each.column(), each.examples()))
                .toList();
    }

    @Test
    void separatorThatOnlyTheTypeExplainsIsALoss() throws IOException {
        assertThat(losses("shops.csv", "id,price,note,owner\n1,1.605,1.605,1.000\n"))
                .containsExactly("UNCLEAR_NUMBER price [1.605]", "UNCLEAR_NUMBER owner [1.000]");
        assertThat(losses("shops.csv", "id,price\n1,1.600\n2,1.5\n")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'.', 1.605", "',', 1605"})
    void givenDecimalMarkDecides(char mark, String number) throws IOException {
        InputFile file = inputs(csv("shops.csv", "id,price\n1,1.605\n")).getFirst();
        var schema = Schemas.parse("s.pg", "node Shop { id: I64 @key  price: Decimal(18,4) }");

        Proposal proposal =
                Proposal.of(
                        List.of(file.withDecimalMark(mark)), schema, ImportOptions.DEFAULT, folder);

        assertThat(proposal.losses()).isEmpty();
        assertThat(rows(proposal)).contains("\"price\":" + number + "}");
    }

    @Test
    void repeatedKeyIsALossOnlyWithOtherValues() throws IOException {
        assertThat(
                        losses(
                                "shops.csv",
                                "id,price,owner\n1,1.5,\n1,1.50,\n2,3,\n2,4,\n3,5,1\n3,5,2\n"))
                .containsExactly("REPEATED_KEY id [2 in line 5, 3 in line 7]");
        assertThat(losses("routes.csv", "from,to,km\n1,2,5\n1,2,\n2,1,5\n2,1,5\n"))
                .containsExactly("REPEATED_KEY from, to [1, 2 in line 3]");
    }

    @Test
    void keyOfAnotherTypeIsALoss() throws IOException {
        assertThat(losses("shops.csv", "id,owner\nA17,\n9223372036854775815,\n1,B2\n2,NA\n,1\n"))
                .containsExactly(
                        "NO_KEY id [A17 in line 2, 9223372036854775815 in line 3]",
                        "NO_KEY owner [B2 in line 4]");
        assertThat(losses("routes.csv", "from,to\n1,A17\n"))
                .containsExactly("NO_KEY to [A17 in line 2]");
    }
}
