package dev.hedgerow.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
                        usual.repeated(),
                        usual.missing(),
                        false,
                        Optional.of(csv("export.jsonl", "")));
        return Proposal.of(
                inputs(file),
                Schemas.parse("s.pg", schema),
                options,
                Files.createTempDirectory(folder, "out"));
    }

    private static String rows(Proposal proposal) throws IOException {
        var text = new StringBuilder();
        for (Path file : proposal.rows()) {
            text.append(Files.readString(file));
        }
        return text.toString();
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
        var load = ParquetFile.of("T=" + parquet("not-finite"), false).orElseThrow();
        assertThatThrownBy(() -> load.convert(folder))
                .hasMessageContaining("column 'parts' has NaN");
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
    void smallFileThatRepeatsAMegabyteIsRefused() {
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

        assertThat(proposal.problems()).isEmpty();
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
}
