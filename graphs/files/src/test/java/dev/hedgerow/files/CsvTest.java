package dev.hedgerow.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CsvTest {
    private static final CsvLayout AIRPORTS = CsvLayout.node("Airport=airports.csv");
    private static final CsvLayout ROUTES =
            CsvLayout.edge("Route=routes.csv:from=origin,to=destination,flights=count");

    @Test
    void columnsBecomePropertiesOfTheirNames() {
        var rows =
                Rows.csv(
                        AIRPORTS,
                        "iata,name,city\nDBN,\"W. H. \"\"Bud\"\" Barron\",Dublin\nCLD,Palomar,\nX,,\n");
        assertThat(rows).hasSize(3);
        assertThat(Rows.node(rows.getFirst()).values())
                .containsExactly(
                        entry("iata", "DBN"),
                        entry("name", "W. H. \"Bud\" Barron"),
                        entry("city", "Dublin"));
        assertThat(Rows.node(rows.get(1)).values()).containsEntry("city", null);
        assertThat(Rows.node(rows.get(2)).values()).containsEntry("name", null);
        assertThat(rows)
                .extracting(row -> row.place().toString())
                .containsExactly("airports.csv:2", "airports.csv:3", "airports.csv:4");
    }

    @Test
    void edgeTakesItsEndsFromTheMappedColumns() {
        var row = Rows.edge(Rows.csv(ROUTES, "origin,destination,count\nABE,ATL,853\n").getFirst());
        assertThat(row.type()).isEqualTo("Route");
        assertThat(row.from()).containsExactly("ABE");
        assertThat(row.to()).containsExactly("ATL");
        assertThat(row.values()).containsExactly(entry("flights", "853"));
        assertThat(row.op()).isEqualTo(RowOperation.DEFAULT);
    }

    @Test
    void keysOfSeveralColumnsIdsAndColumnsToLeaveOutCanBeMapped() {
        var mapping = CsvLayout.edge("Visit=v.csv:from=first+last,@id=number,_=comment,since=day");
        var row =
                Rows.edge(
                        Rows.csv(
                                        mapping,
                                        "number,first,last,to,comment,day,x\n7,Ada,King,9,hm,2026-01-31,1")
                                .getFirst());
        assertThat(row.from()).containsExactly("Ada", "King");
        assertThat(row.to()).containsExactly("9");
        assertThat(row.id()).isEqualTo(Optional.of("7"));
        assertThat(row.values()).containsExactly(entry("since", "2026-01-31"), entry("x", "1"));
    }

    @Test
    void quotedFieldIsAlwaysAValue() {
        var values =
                Rows.node(Rows.csv(AIRPORTS, "a,b,c,d\n\"\",\"NA\",NA,\n").getFirst()).values();
        assertThat(values)
                .containsExactly(
                        entry("a", ""), entry("b", "NA"), entry("c", "NA"), entry("d", null));
    }

    @Test
    void nullWordsAreConfigured() {
        var mapping = AIRPORTS.withNullWords(Set.of("\\N"));
        var values = Rows.node(Rows.csv(mapping, "a,b,c\n\\N,NA,\n").getFirst()).values();
        assertThat(values).containsExactly(entry("a", null), entry("b", "NA"), entry("c", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void lineEndsAndByteOrderMarksAreAcceptedAndQuotedLinesCounted(String end) {
        var text = "\uFEFFa,b%n1,\"two%nlines\"%n%n3,4%nshort%n".replace("%n", end);
        var rows = Rows.csv(AIRPORTS, text);
        assertThat(Rows.node(rows.getFirst()).values())
                .containsExactly(entry("a", "1"), entry("b", "two" + end + "lines"));
        assertThat(rows).extracting(row -> row.place().line()).containsExactly(2L, 5L, 6L);
        assertThat(Rows.problem(rows.get(2)))
                .isEqualTo(
                        "airports.csv:6: the record has 1 field, the header has 2"
                                + " (write a separator for each empty field too)");
    }

    @Test
    void recordWithTooManyOrTooFewFieldsIsRefusedAndTheNextIsRead() {
        var rows = Rows.csv(AIRPORTS, "a,b\n1,2,3\n1\n1,2\n");
        assertThat(Rows.problem(rows.getFirst()))
                .startsWith("airports.csv:2: the record has 3 fields");
        assertThat(Rows.problem(rows.get(1))).startsWith("airports.csv:3: the record has 1 field,");
        assertThat(Rows.node(rows.get(2)).values()).hasSize(2);
    }

    @Test
    void quoteThatIsNotClosedIsNamedWhereItsRecordBegins() {
        var rows = Rows.csv(AIRPORTS, "a,b\n1,2\n3,\"four\n5,6\n7,8\n");
        assertThat(rows).hasSize(2);
        assertThat(Rows.problem(rows.get(1)))
                .startsWith("airports.csv:3: a quoted field")
                .contains("not closed");
    }

    @Test
    void textAfterAClosingQuoteIsRefused() {
        var rows = Rows.csv(AIRPORTS, "a,b\n1,2\n\"x\"y,3\n4,5\n");
        assertThat(rows).hasSize(2);
        assertThat(Rows.problem(rows.get(1)))
                .startsWith("airports.csv:3: text follows a closing quote");
    }

    @Test
    void headerThatDoesNotFitIsRefusedOnce() {
        assertThat(Rows.csv(ROUTES, "origin,dest,count\nA,B,1\nC,D,2\n"))
                .singleElement()
                .extracting(Rows::problem)
                .isEqualTo(
                        "routes.csv:1: there is no column 'destination' for 'to'"
                                + " (the columns are origin, dest, count)");
        assertThat(Rows.csv(AIRPORTS, ""))
                .singleElement()
                .extracting(Rows::problem)
                .isEqualTo("airports.csv:1: the file has no header line");
        assertThat(Rows.csv(CsvLayout.node("A=a.csv:b=a"), "a,b\n1,2\n"))
                .singleElement()
                .extracting(Rows::problem)
                .isEqualTo("a.csv:1: two columns are mapped to 'b' (leave one out with _=b)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ",a,b\n0,1,2\n",
                "\"\",\"a\",\"b\"\n\"1\",1,2\n",
                "a,b,\n1,2,\n",
                "a,b,\n1,2\n",
                "a,b\n1,2,\n",
                "a,b,a\n1,2,1\n",
                "a;b\n1;2\n",
                "a|b\n1|2\n",
                "a\tb\n1\t2\n"
            })
    void csvOfPandasRAndSpreadsheetsIsReadUnchanged(String text) {
        assertThat(Rows.node(Rows.csv(AIRPORTS, text).getFirst()).values())
                .containsExactly(entry("a", "1"), entry("b", "2"));
    }

    @Test
    void ambiguousCsvColumnsAreRefusedIfTheyHaveValues() {
        var rows = Rows.csv(AIRPORTS, "a,,a\n1,,1\n1,2,1\n1,,3\n");
        assertThat(rows.getFirst()).isInstanceOf(Row.NodeRow.class);
        assertThat(Rows.problem(rows.get(1)))
                .isEqualTo(
                        "airports.csv:3: column 2 has a value but no name in the header"
                                + " (add its name to the header)");
        assertThat(Rows.problem(rows.get(2)))
                .isEqualTo(
                        "airports.csv:4: the header has the column 'a' twice, with different values in this row"
                                + " (map the second one, which is 'a.1', or leave it out with"
                                + " _=a.1)");
        var mapped = CsvLayout.node("Airport=airports.csv:b=a.1");
        assertThat(Rows.node(Rows.csv(mapped, "a,a\n1,3\n").getFirst()).values())
                .containsOnly(entry("a", "1"), entry("b", "3"));
    }

    @Test
    void fieldThatIsNotUtf8IsNamedAndTheNextRecordIsRead() {
        var bytes = "a,b\n1,M\u00fcnchen\n2,Ulm\n".getBytes(StandardCharsets.ISO_8859_1);
        var rows = Rows.csv(AIRPORTS, bytes);
        assertThat(Rows.problem(rows.getFirst()))
                .isEqualTo(
                        "airports.csv:2: the field of column 'b' is not UTF-8 (save the file as UTF-8)");
        assertThat(rows.get(1)).isInstanceOf(Row.NodeRow.class);
    }

    @Test
    void edgeWithoutAnEndIsRefused() {
        var rows = Rows.csv(ROUTES, "origin,destination,count\nABE,,853\n");
        assertThat(Rows.problem(rows.getFirst()))
                .isEqualTo(
                        "routes.csv:2: the relationship has no 'to': column 'destination' is empty");
    }

    @Test
    void recordsAndFieldsAreBounded() {
        var wide = Rows.csv(AIRPORTS, "a,b\n" + ",".repeat(Csv.MAX_COLUMNS) + "\n");
        assertThat(Rows.problem(wide.getFirst()))
                .startsWith("airports.csv:2: the record has more than 4096 fields");
        var big = new ByteArrayOutputStream();
        big.writeBytes("a,b\n1,\"".getBytes(StandardCharsets.UTF_8));
        big.writeBytes("x".repeat(Csv.MAX_RECORD_CHARACTERS + 10).getBytes(StandardCharsets.UTF_8));
        var rows = Rows.csv(AIRPORTS, big.toByteArray());
        assertThat(Rows.problem(rows.getFirst()))
                .startsWith("airports.csv:2: the record is longer than");
    }

    @Test
    void mappingIsReadAsItIsWritten() {
        var mapping = CsvLayout.edge("Route=data/flights.csv:from=a,to=b c");
        assertThat(mapping.file()).isEqualTo(Path.of("data/flights.csv"));
        assertThat(mapping.targets()).containsExactly(entry("from", "a"), entry("to", "b c"));
        var plain = CsvLayout.node("Airport=data/air ports.csv");
        assertThat(plain.file()).isEqualTo(Path.of("data/air ports.csv"));
        assertThat(plain.targets()).isEmpty();
        assertThat(CsvLayout.node("A=x:y.csv").file()).isEqualTo(Path.of("x:y.csv"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "Airport",
                "a.csv:name=code",
                "=a.csv",
                "Airport=",
                "Airport=a.csv:a=b,c",
                "Airport=a.csv:a=",
                "Airport=a.csv:a=b,a=c",
                "Airport=a.csv:a=b,",
                "A=a.csv:a=b,1=c"
            })
    void mappingThatIsWrittenWrongIsRefused(String text) {
        assertThatThrownBy(() -> CsvLayout.node(text))
                .isInstanceOfSatisfying(
                        HedgerowException.class,
                        e -> assertThat(e.failure()).isEqualTo(Failure.INVALID_REQUEST))
                .hasMessageContaining("The mapping '" + text + "' is not valid");
    }

    @Test
    void mappingTakesPairsOfEndsAndNamesInBackticks() {
        CsvLayout layout = CsvLayout.edge("`a=b`:works_at:_C=f.csv:`x, ``y`=c,to=d,`to`=e,`_`=f");
        assertThat(layout.type()).isEqualTo("a=b:works_at:_C");
        byte[] text = "from,c,d,e,f,to\n1,2,3,4,5,6\n".getBytes(StandardCharsets.UTF_8);
        layout = CsvLayout.edge("R=f.csv:`x, ``y`=c,to=d,`from`=e,`_`=f");
        try (var rows = Csv.of(layout, new ByteArrayInputStream(text), OptionalLong.empty())) {
            var edge = (Row.EdgeRow) rows.next().orElseThrow();
            assertThat(List.of(edge.from(), edge.to())).containsExactly(List.of("1"), List.of("3"));
            assertThat(edge.values())
                    .isEqualTo(Map.of("x, `y", "2", "from", "4", "_", "5", "to", "6"));
        }
    }
}
