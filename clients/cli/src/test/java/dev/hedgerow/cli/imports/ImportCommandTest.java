package dev.hedgerow.cli.imports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cli.AnsweringNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The proposal of {@code import} before anything is written. */
class ImportCommandTest {
    @TempDir Path folder;
    private final AnsweringNode node = new AnsweringNode();

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void importWithoutConfirmationOnlyShowsItsProposal() throws IOException {
        node.answers(
                "/v1/graphs/proposed",
                404,
                """
                {"status": 404, "code": "graph_not_found", "detail": "no graph", "context": {},
                 "violations": [], "conflicts": []}\
                """);
        Path customers = folder.resolve("customers.csv");
        Files.writeString(customers, "customer_id,age,note\nC1,NA,\nC1,7,\nC2,8,\n");
        Path orders = folder.resolve("orders.csv");
        Files.writeString(
                orders, "order_id,customer_id\n1,C1\n2,C2\n3,C9\n4,C9\n5,C8\n6,C1\n7,C2\n");

        int code =
                node.run(Map.of(), "import", "proposed", customers.toString(), orders.toString());

        assertThat(code).isEqualTo(2);
        assertThat(node.err()).contains("add --yes to create the graph proposed");
        assertThat(node.out())
                .contains("node Customer", "HasCustomer", "4 of 7")
                .contains("customers.csv: NA means null in age", "customers.csv: left out note")
                .contains("1 row with the customer_id of another row, such as C1 in line 2")
                .contains("3 rows with a customer_id that is no known Customer, such as C9, C8")
                .contains("the import creates 2 Customer nodes with only a key");
        assertThat(node.asked()).allMatch(request -> request.startsWith("GET "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    a.csv ~ source,target|a,b|b,c|a,c ~ The ends of the edges become Node nodes
                    a.tsv ~ a\tis\tx|b\tis\ty|a\thas\ty|b\tis\tx ~ --columns source,relation,target
                    """)
    void loneTableOfEdgesIsExplained(String name, String lines, String note) throws IOException {
        node.answers(
                "/v1/graphs/proposed",
                404,
                """
                {"status": 404, "code": "graph_not_found", "detail": "no graph", "context": {},
                 "violations": [], "conflicts": []}\
                """);
        Path file = Files.writeString(folder.resolve(name), lines.replace('|', '\n') + "\n");

        assertThat(node.run(Map.of(), "import", "proposed", file.toString())).isEqualTo(2);
        assertThat(node.out()).contains(note).doesNotContain("no known", "0 of 3");
    }
}
