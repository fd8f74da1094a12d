package dev.hedgerow.imports;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * One table as people and spreadsheets save it gives the same rows, or a message with the cause.
 */
class FileVariantsTest {
    private static final String CSV =
            """
            id,name,lat,joined,seen,paid
            1,Zoë,52.520008,2026-03-15,2026-03-15 09:05:00,true
            2,Bob,48.137154,2025-11-02,2026-03-16 21:05:00,false
            3,Cid,9.993682,2026-01-28,2026-03-17 11:00:00,true
            """;

    private static final String JSON =
            """
            {"id": 1, "name": "Zoë", "lat": 52.520008, "joined": "2026-03-15", "seen": "2026-03-15T09:05:00Z", "paid": true}
            {"id": 2, "name": "Bob", "lat": 48.137154, "joined": "2025-11-02", "seen": "2026-03-16T21:05:00Z", "paid": false}
            {"id": 3, "name": "Cid", "lat": 9.993682, "joined": "2026-01-28", "seen": "2026-03-17T11:00:00Z", "paid": true}
            """;

    private static final String SEMICOLONS = CSV.replace(',', ';');
    private static final String DAY = "([0-9]{2})([0-9]{2})-([0-9]{2})-([0-9]{2})(?=,)";
    private static final String CLEAN = "";

    @TempDir Path folder;

    private static Arguments csv(String variant, String text, String cause) {
        return argumentSet(variant, "members.csv", text.getBytes(UTF_8), cause);
    }

    private static Arguments json(String variant, String text, String cause) {
        return argumentSet("JSON, " + variant, "members.jsonl", text.getBytes(UTF_8), cause);
    }

    static Stream<Arguments> layouts() {
        return Stream.of(
                csv("CRLF", CSV.replace("\n", "\r\n"), CLEAN),
                csv("CR", CSV.replace('\n', '\r'), CLEAN),
                csv("no last line end", CSV.strip(), CLEAN),
                csv("mark", "\ufeff" + CSV, CLEAN),
                argumentSet(
                        "UTF-16", "members.txt", CSV.replace(',', '\t').getBytes(UTF_16), CLEAN),
                argumentSet(
                        "Latin-1",
                        "members.csv",
                        CSV.getBytes(ISO_8859_1),
                        "members.csv:2.*--encoding"),
                csv("semicolons", SEMICOLONS, CLEAN),
                csv("bars", CSV.replace(',', '|'), CLEAN),
                csv("sep=", "sep=;\r\n" + SEMICOLONS, CLEAN),
                csv("padding", CSV.replace(",", ", ").replace("Bob", "\"Bob\""), CLEAN),
                csv("empty column", CSV.replace("\n", ",\n"), CLEAN),
                csv("capitals", CSV.replace("id,name", "ID,Name").replace("true", "TRUE"), CLEAN),
                csv(
                        "empty rows",
                        "\n \n" + SEMICOLONS.replace("\n2", "\n;;;;;\n  \n2") + "\n",
                        CLEAN),
                csv("title", "Members\n" + CSV, "--skip-lines 1,"),
                csv("title over semicolons", "Members\n\n" + SEMICOLONS, "--skip-lines 1,"),
                csv("title with a comma", "Members, March\n" + SEMICOLONS, "--skip-lines 1,"),
                csv("title in cells", "Members,,,,,\nof March,,,,,\n" + CSV, "--skip-lines 2,"),
                csv("totals", CSV + "Total,,110.6,,,\n", "members.csv:5.*--skip-totals"),
                csv(
                        "totals and footnote",
                        CSV + "Total,,110.6,,,\nAs of March,,,,,\n",
                        "members.csv:5.*--skip-totals"),
                csv(
                        "subtotals",
                        CSV.replace("\n3", "\nNorth Total,,100.6,,,\n3") + "Total South,,9.9,,,\n",
                        "members.csv:4.*has 2 of them.*--skip-totals"),
                csv("footnote", CSV + "As of March,,,,,\n", "members.csv:5: .*footnote"),
                csv("only a header", "id,name\n", "members.csv: there are no rows"),
                json("clean", JSON, CLEAN),
                json(
                        "mark, CRLF and empty lines",
                        "\ufeff" + JSON.replace("\n", "\r\n \r\n"),
                        CLEAN),
                json("CR", JSON.replace('\n', '\r'), "members.jsonl:1.*LF or CRLF"),
                json("array", "[" + JSON.strip().replace("\n", ",\n") + "]", CLEAN),
                json("NaN", JSON.replace("9.993682", "NaN"), "members.jsonl:3.*'NaN' \\("),
                json(
                        "trailing comma",
                        JSON.replace("false}", "false,}"),
                        "members.jsonl:2.*not JSON"));
    }

    static Stream<Arguments> values() {
        return Stream.of(
                csv("decimal comma", SEMICOLONS.replace('.', ','), CLEAN),
                csv(
                        "exponent",
                        SEMICOLONS.replace('.', ',').replace("9,993682", "99,93682E-01"),
                        CLEAN),
                csv("short hour", CSV.replace("09:05:00", "9:05"), CLEAN),
                csv(
                        "PM",
                        CSV.replace("21:05:00", "9:05 PM").replace("11:00:00", " 11:00 am"),
                        CLEAN),
                csv("dots", CSV.replaceAll(DAY, "$4.$3.$1$2"), CLEAN),
                csv("month first", CSV.replaceAll(DAY, "$3/$4/$1$2"), CLEAN),
                csv("short year", CSV.replaceAll(DAY, "$3/$4/$2"), "ODD_DATE joined \\[03/15/26]"),
                csv(
                        "serial dates",
                        CSV.replaceAll(DAY, "460$4"),
                        "--date-format members.csv.joined=excel(?!-)"),
                csv("one odd date", CSV.replace("2025-11-02", "soon"), "ODD_DATE joined \\[soon]"),
                csv("error", CSV.replace("9.993682", "#DIV/0!"), "ODD_NUMBER lat \\[#DIV/0!]"),
                csv(
                        "units",
                        CSV.replaceAll("(\\.[0-9]+)", "$1 km"),
                        "ODD_NUMBER lat \\[52.520008 km]"),
                csv("brackets", CSV.replace("9.993682", "(9.99)"), "ODD_NUMBER lat \\[\\(9.99\\)]"),
                json(
                        "quoted number",
                        JSON.replace("9.993682", "\"9.9\""),
                        "ODD_NUMBER lat \\[9.9]"),
                json(
                        "quoted numbers",
                        JSON.replaceAll("(\"lat\": )([0-9.]+)", "$1\"$2\""),
                        "lat stays a string, because its numbers are in quotes"),
                json(
                        "word for null",
                        JSON.replace("2025-11-02", "N/A"),
                        "ODD_DATE joined \\[N/A]"));
    }

    /** The rows after their notices, or the error. */
    private String result(String name, byte[] content, Dialect dialect) throws IOException {
        Path own = Files.createTempDirectory(folder, "in");
        var file =
                InputFile.parse(
                        Files.write(own.resolve(name), content).toString(),
                        List.of(),
                        InputFile.Progress.NONE);
        try {
            Proposal proposal =
                    Proposal.of(
                            List.of(file.with(file.choice(), dialect)), ImportOptions.DEFAULT, own);
            return proposal.problems().stream()
                            .filter(each -> each.kind() != RowProblem.Kind.POSSIBLE_NODES)
                            .map(each -> each.kind() + " " + each.column() + " " + each.examples())
                            .collect(Collectors.joining())
                    + String.join("", proposal.notes())
                    + ConvertedText.of(proposal);
        } catch (HedgerowException e) {
            return e.getMessage() + e.violations();
        }
    }

    private String result(String text, Dialect dialect) throws IOException {
        return result("members.csv", text.getBytes(UTF_8), dialect);
    }

    private static Dialect dialect(int lines, boolean skipTotals, Map<String, String> dates) {
        return new Dialect(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                false,
                false,
                Optional.of(lines),
                Optional.of(skipTotals),
                dates,
                Optional.empty());
    }

    private static Dialect in(String zone) {
        return new Dialect(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                false,
                false,
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                Optional.of(Dialect.zone(zone)));
    }

    @ParameterizedTest
    @CsvSource({
        "2026-03-15 09:05:00,",
        "2026-03-15T09:05,",
        "15.03.2026 9:05,",
        "3/15/2026 9:05 AM,",
        "15-Mar-26 9:05, dd-MMM-yy H:mm",
        "46096.37847, excel-time"
    })
    void timeWithoutAZoneGetsANoteOrTheChosenZone(String time, @Nullable String pattern)
            throws IOException {
        String text = "id,seen\n1," + time + "\n";
        Map<String, String> formats = pattern == null ? Map.of() : Map.of("seen", pattern);

        assertThat(result(text, Dialect.DEFAULT.with(List.of(), formats)))
                .contains("seen has times without a zone", "2026-03-15T09:05:00Z");
        assertThat(result(text, in("Europe/Berlin").with(List.of(), formats)))
                .contains("2026-03-15T08:05:00Z")
                .doesNotContain("zone");
    }

    @Test
    void zoneAppliesOnlyToTimesThatLackOne() throws IOException {
        String text =
                "id,seen,note\n1,2026-07-01T09:05:00Z,2026-07-01 9:05\n2,2026-07-01T10:05:00-01:00,late\n";
        String mixed = text + "3,2026-07-01T09:05:00,x\n";

        assertThat(result(text, Dialect.DEFAULT)).doesNotContain("zone");
        assertThat(result(mixed, Dialect.DEFAULT)).contains("--time-zone");
        assertThat(result(mixed, in("Europe/Berlin")))
                .contains("T09:05:00Z", "T11:05:00Z", "T07:05:00Z", "\"2026-07-01 9:05\"");
        assertThat(result("id,seen\n1,2026-10-25 02:30\n", in("Europe/Berlin")))
                .contains("must occur exactly once in Europe/Berlin, got '2026-10-25 02:30'");
    }

    @Test
    void ordinaryRowsAreNeitherTotalsNorDates() throws IOException {
        assertThat(
                        result(
                                "title,seats\nTotal Recall,46096\nCity Hospital,45000\n",
                                Dialect.DEFAULT))
                .contains("Total Recall", "City Hospital", "46096")
                .doesNotContain("excel");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "name;price;tax/Tea;4,50;7%/Dim Sum;6,90;7%/Colgate Total;2,49;19%",
                "name;price/Tea;4,50/Dim Sum;4,50",
                "name;stock;price/Tea;1;4,50/Cup;2;12,00/Dim Sum;3;6,90",
                "name;stock;price/Tea;0;4,50/Cup;0;12,00/Dim Sum;0;",
                "name;price/Tea;4,50/Cup;12,00/Dim Sum;16,51",
                "name;stock/Dim Sum;1/Tea;2/Cup;3"
            })
    void labelWithAWordForTotalsIsDataWithoutTheSum(String lines) throws IOException {
        String text = lines.replace('/', '\n');
        String kept = result(text, dialect(0, false, Map.of()));

        assertThat(kept).contains("\"Dim Sum\"");
        assertThat(result(text, Dialect.DEFAULT)).isEqualTo(kept);
        assertThat(result(text, dialect(0, true, Map.of()))).isEqualTo(kept);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Total|4,50|12,00|99",
                "Summe netto|9,00 €|1.049,99 €|1.058,99 €",
                "Total (2 items)|$1,200.50|-$0.50|$1,200",
                "North Total|EUR 3|EUR 4|EUR 7"
            })
    void rowOfTotalsIsQuotedWhenRejectedOrSkipped(String label, String a, String b, String sum)
            throws IOException {
        String rows = "name;price\nTea;%s\nDim Sum;%s\n".formatted(a, b);
        String text = rows + label + ";" + sum + "\n";

        assertThat(result(text, Dialect.DEFAULT))
                .contains("members.csv:4", "'" + label + "'", "--skip-totals");
        assertThat(result(text, dialect(0, true, Map.of())))
                .isEqualTo(
                        "members.csv: skipped 1 row of totals: '%s' in line 4".formatted(label)
                                + result(rows, Dialect.DEFAULT));
    }

    @Test
    void subtotalsAddUpTheirGroupOrAllRows() throws IOException {
        String text =
                "area,n\nNorth,5\nNorth Total,5\nEast,3\nWest,4\nRest Total,7\nTotal of all,12\nSum,12\n";

        assertThat(result(text, dialect(0, true, Map.of())))
                .contains(
                        "skipped 4 rows of totals: 'North Total' in line 3, 'Rest Total' in line 6, 'Total of all' in line 7, …");
    }

    @Test
    void lastRowWithTheSumsGetsANoteWhateverItsLabel() throws IOException {
        String text = "name;price\nTea;4,50\nCup;12,00\nTotaal;16,50\n";

        assertThat(result(text, Dialect.DEFAULT))
                .contains(
                        "members.csv: the last row, 'Totaal' in line 4, has the sums",
                        "\"Totaal\"");
        assertThat(result(text + "Pot;1,00\n", Dialect.DEFAULT)).doesNotContain("sums");
        assertThat(result(text, dialect(0, false, Map.of()))).doesNotContain("sums");
    }

    @Test
    void uniqueFirstColumnIsTheKeyRatherThanARepeatedCode() throws IOException {
        assertThat(result("order_id,sku,qty\n1,T1,2\n2,K1,1\n3,C1,3\n4,C1,1\n", Dialect.DEFAULT))
                .contains("\"order_id\":3", "\"order_id\":4")
                .doesNotContain("REPEATED_KEY");
    }

    @ParameterizedTest
    @CsvSource({
        "15.03.2026 09:05, 25.10.2026 02:30,",
        "15/03/2026 09:05, 25/10/2026 02:30,",
        "3/15/2026 9:05 AM, 10/25/2026 2:30 AM,",
        "15-Mar-26 9:05, 25-Oct-26 2:30, dd-MMM-yy H:mm",
        "46096.37847, 46320.104167, excel-time"
    })
    void repeatedTimeCanBeWrittenWithItsOffset(String time, String twice, @Nullable String pattern)
            throws IOException {
        String text = "id,seen\n1," + time + "\n2,";
        String advised = "2026-10-25T02:30+02:00";
        Dialect berlin =
                in("Europe/Berlin")
                        .with(List.of(), pattern == null ? Map.of() : Map.of("seen", pattern));

        assertThat(result(text + advised, berlin))
                .contains("2026-03-15T08:05:00Z", "2026-10-25T00:30:00Z");
        assertThat(result(text + twice, berlin)).contains("seen of members.csv", advised);
    }

    @Test
    void vatIsANumberOnlyWithAPercentSignOrCurrency() throws IOException {
        String rates = "id,vat\n1,7%\n2,19%\n";

        assertThat(result(rates, Dialect.DEFAULT))
                .isEqualTo(
                        result(rates.replace("vat", "tax"), Dialect.DEFAULT).replace("tax", "vat"));
        assertThat(result("id,vat\n1,123456789\n", Dialect.DEFAULT)).contains("\"123456789\"");
    }

    @Test
    void cleanFileHasItsValues() throws IOException {
        assertThat(result(CSV, Dialect.DEFAULT).replace('"', '\''))
                .contains(
                        "{'id':1,'name':'Zoë','lat':52.520008,'joined':'2026-03-15','seen':'2026-03-15T09:05:00Z','paid':true}");
    }

    @ParameterizedTest
    @MethodSource({"layouts", "values"})
    void variantIsReadOrItsCauseIsNamed(String name, byte[] content, String cause)
            throws IOException {
        String result = result(name, content, in("UTC"));

        if (cause.equals(CLEAN)) {
            assertThat(result).isEqualTo(result(CSV, in("UTC")));
        } else {
            assertThat(result).containsPattern(cause);
        }
    }

    @Test
    void optionsThatTheMessagesNameGiveTheCleanResult() throws IOException {
        String report = "\"Members\n\n" + SEMICOLONS.replace('.', ',') + "Total;;110,6\n";
        String dates = CSV.replaceAll(DAY, "$3/$4/$2");
        String clean = result(CSV, Dialect.DEFAULT);

        assertThat(result(report, dialect(1, true, Map.of())))
                .isEqualTo("members.csv: skipped 1 row of totals: 'Total' in line 7" + clean);
        assertThat(
                        result(
                                dates,
                                dialect(
                                        0,
                                        false,
                                        Map.of(
                                                "joined",
                                                "M/d/yy",
                                                "seen",
                                                "yyyy-MM-dd[ HH:mm:ss]"))))
                .isEqualTo(clean);
        assertThat(
                        result(
                                CSV.replace("\n3", "\nNorth Total,,100.6,,,\n3"),
                                dialect(0, true, Map.of())))
                .isEqualTo("members.csv: skipped 1 row of totals: 'North Total' in line 4" + clean);
        assertThat(
                        result(
                                CSV.replace("2026-03-15,", "46096,")
                                        .replace("2025-11-02", "45963")
                                        .replace("2026-01-28", "46050"),
                                dialect(0, false, Map.of("joined", "excel"))))
                .isEqualTo(clean);
        assertThat(result("firm,staff\nShell,3\nTotal,4\n", dialect(0, false, Map.of())))
                .contains("Total");
        assertThat(result("title\n" + CSV + "4,a,b,c,d,e,f\n", dialect(1, false, Map.of())))
                .contains("members.csv:6");
    }

    @ParameterizedTest
    @CsvSource({
        "joined, d/M/yy, members.csv:2: joined must be a date of the format 'd/M/yy'",
        "seen, yyyy-MM-dd hh:mm:ss, members.csv:2: seen must be a date",
        "joined, {, must be a pattern",
        "lat, excel, members.csv:2: lat must be a date of the format 'excel'",
        "left, d/M/yy, must name one of the columns"
    })
    void dateFormatThatDoesNotFitIsAnError(String column, String pattern, String message)
            throws IOException {
        assertThat(result(CSV, dialect(0, false, Map.of(column, pattern)))).contains(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"oak\"|[\"oak\"]",
                "{\"a\":1}|\"12\"",
                "7|[1]",
                "[\"a\"]|\"N/A\"",
                "{\"a\":1}|\"[1]\""
            })
    void fieldWithTwoShapesKeepsBoth(String first, String second) throws IOException {
        String rows = "{\"id\":1,\"a\":%s}\n{\"id\":2,\"a\":%s}\n".formatted(first, second);

        assertThat(result("trees.jsonl", rows.getBytes(UTF_8), Dialect.DEFAULT))
                .contains("\"id\":1,\"a\":" + first + "}", "\"id\":2,\"a\":" + second + "}");
    }

    @Test
    void rangeOfDatesIsNoRelationship() throws IOException {
        assertThat(result("Start,End\n3/1/26,3/4/26\n3/4/26,3/7/26\n", Dialect.DEFAULT))
                .doesNotContain("\"edge\"");
    }

    @Test
    void errorOfAnInferredSchemaNamesTheFile() throws IOException {
        String header =
                IntStream.range(0, 600).mapToObj(i -> "q" + i).collect(Collectors.joining(","));

        assertThat(result(header + "\n" + header.replace('q', 'a') + "\n", Dialect.DEFAULT))
                .contains("Cannot import members.csv: the columns")
                .doesNotContain("proposal");
    }
}
