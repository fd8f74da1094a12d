package dev.hedgerow.imports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The numbers that a load gets from files with separators and currencies. */
class NumberConversionTest {
    @TempDir Path folder;

    @Test
    void decimalCommaOfAColumnMakesPointsOfOthersThousands() throws IOException {
        Proposal proposal =
                Proposal.of(
                        file("id;preis;gewicht;menge\nA;12,50;1,5;1.000\nB;1.453,02;0,25;2.500\n"),
                        ImportOptions.DEFAULT,
                        folder);

        assertThat(rows(proposal))
                .contains("\"preis\":12.50,\"gewicht\":1.5,\"menge\":1000}")
                .contains("\"preis\":1453.02,\"gewicht\":0.25,\"menge\":2500}");
    }

    @Test
    void decimalPointOfAColumnMakesCommasOfOthersThousands() throws IOException {
        Proposal proposal =
                Proposal.of(
                        file("id;price;count;weight\nA;$1,200.50;1,000;1.125\nB;-$3;20;2.250\n"),
                        ImportOptions.DEFAULT,
                        folder);

        assertThat(rows(proposal))
                .contains("\"price\":1200.50,\"count\":1000,\"weight\":1.125}")
                .contains("\"price\":-3,\"count\":20,\"weight\":2.25}");
    }

    @Test
    void typeOfThePropertyDecidesWhatAnUnclearSeparatorMeans() throws IOException {
        Schema schema =
                Schemas.parse(
                        "edited",
                        "node Item { id: String @key a: I64 b: Decimal(18,2) c: Decimal(18,4) d: String }");

        Proposal proposal =
                Proposal.of(
                        file("id;a;b;c;d\nA;1.000;1.000;1.000;1.000\nB;2,500;2,500;2,500;2,500\n"),
                        schema,
                        ImportOptions.DEFAULT,
                        folder);

        assertThat(rows(proposal))
                .contains("\"a\":1000,\"b\":1000,\"c\":1.000,\"d\":\"1.000\"}")
                .contains("\"a\":2500,\"b\":2500,\"c\":2.500,\"d\":\"2,500\"}");
        assertThat(proposal.problems())
                .extracting(RowProblem::kind)
                .containsOnly(RowProblem.Kind.UNCLEAR_NUMBER)
                .hasSize(4);
    }

    @Test
    void amountsOfAnotherCurrencyStayForTheLoadToRefuse() throws IOException {
        Schema schema =
                Schemas.parse(
                        "known",
                        "node Item { id: String @key price: Decimal(18,2) @description(\"in EUR\") }");

        Proposal proposal =
                Proposal.of(file("id;price\nA;$12.50\n"), schema, ImportOptions.DEFAULT, folder);

        assertThat(rows(proposal)).contains("\"price\":\"$12.50\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            textBlock =
                    """
                    id,v/A,"2,2"/B,3                     | String
                    id;v/A;2,2/B;3                       | F64
                    id,v/A,"2,2"/B,"1.003,5"             | F64
                    id,v,w/A,"2,2","1,50 €"              | F64
                    id,v/A,"2,20 €"                      | Decimal(18,2)
                    id,v/A,51.5143                       | F64
                    id,v/A,12345678901234.5678           | Decimal(18,4)
                    """)
    void typeIsWhatTheValuesProve(String text, String type) throws IOException {
        Proposal proposal =
                Proposal.of(file(text.replace('/', '\n') + "\n"), ImportOptions.DEFAULT, folder);

        assertThat(Schemas.print(proposal.schema())).contains("v: " + type + "?");
    }

    private List<InputFile> file(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("items.csv"), text);
        return List.of(InputFile.parse(file.toString(), List.of(), InputFile.Progress.NONE));
    }

    private static String rows(Proposal proposal) {
        return ConvertedText.of(proposal);
    }
}
