package dev.hedgerow.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cli.AnsweringServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that write rows and show what changed. */
class RowCommandsTest {
    private static final String CHANGES =
            """
            [{"op": "update", "type": "Customer", "key": "C1",
              "before": {"id": "C1", "country": "DE"}, "data": {"id": "C1", "country": "CH"},
              "view": {"id": "1", "label": "Customer", "nodes": [], "fields": [],
                       "subject": "Customer C1", "details": "country: DE → CH"}},
             {"op": "delete", "type": "Customer", "key": "C2",
              "before": {"id": "C2", "country": "FR"},
              "view": {"id": "2", "label": "Customer", "nodes": [], "fields": [],
                       "subject": "Customer C2", "details": "country: FR"}}]\
            """;

    @TempDir Path folder;
    private final AnsweringServer server = new AnsweringServer();

    @AfterEach
    void stop() {
        server.close();
    }

    private int run(String... arguments) {
        server.forget();
        return server.run(Map.of(), arguments);
    }

    private static String written(String more) {
        return """
        {"graph": "shop", "branch": "main", "commit": "co_1", "replayed": false,
         "counts": {"Customer": {"inserted": 0, "updated": 8226, "deleted": 1}}%s}\
        """
                .formatted(more);
    }

    @Test
    void searchSendsItsOptionsAndPrintsPassagesWithoutControlCharacters() {
        server.answers(
                "/v1/graphs/shop/search",
                """
                {"graph": "shop", "at": "dev", "commit": "co_1", "missingVectors": 2, "warnings": ["Not searched."],
                 "hits": [{"node": {"type": "Note", "key": "n", "id": "n", "properties": {}}, "score": 0.1, "textRank": 1, "vectorRank": 3,
                           "passage": {"property": "body", "text": "a\\u001b\\nbird", "matches": [[3, 7]]}},
                          {"edge": {"type": "Cites", "from": "n", "to": "m", "properties": {}}, "score": 0.1, "vectorRank": 1}]}\
                """);
        assertThat(
                        run(
                                "search",
                                "shop@dev",
                                "bird",
                                "-t",
                                "Note",
                                "--vector",
                                "1,0.5",
                                "--text-weight",
                                "2",
                                "--wait"))
                .isZero();
        assertThat(server.asked().getLast())
                .contains(
                        "\"at\":\"dev\"",
                        "[\"Note\"]",
                        "[1.0,0.5]",
                        "\"textWeight\":2.0",
                        "\"waitForVectors\":true");
        assertThat(server.out().lines())
                .containsExactly(
                        " 1. Note n  words #1, meaning #3",
                        "    a  bird",
                        " 2. Cites n → m  meaning #1",
                        "2 hits at co_1; 2 rows without a vector yet",
                        "Not searched.");
    }

    @Test
    void loadSendsItsModeAndSaysHowManyRowsItRead() throws IOException {
        Path file = Files.writeString(folder.resolve("c.csv"), "id\nC1\n");
        server.answers("/v1/graphs/shop/load", written(", \"read\": 9000"));

        int code = run("load", "shop", "--node", "Customer=" + file, "--sync", "--null", "NA");

        assertThat(code).isZero();
        assertThat(server.asked().getLast())
                .contains("name=\"mode\"\r\n\r\nsync", "name=\"nulls\"\r\n\r\nNA")
                .doesNotContain("name=\"dryRun\"");
        assertThat(server.out() + server.err())
                .contains("Loaded 8,226 Customer updated, 1 Customer deleted in 1 commit")
                .contains("9,000 rows read, 8,226 written");
    }

    @Test
    void loadWritesAllProblemsToAFile() throws IOException {
        Path file = Files.writeString(folder.resolve("c.csv"), "id\nC1\n");
        Path errors = folder.resolve("errors.txt");
        String problems =
                IntStream.rangeClosed(1, 30)
                        .mapToObj(i ->
                                """
                                {"place": "c.csv:%d", "problem": "id is null", "fix": ""}\
                                """
                                        .formatted(i))
                        .collect(Collectors.joining(","));
        server.status(400);
        server.answers(
                "/v1/graphs/shop/load",
                """
                {"status": 400, "code": "rows_invalid", "detail": "30 problems",
                 "violations": [%s]}\
                """
                        .formatted(problems));

        int code = run("load", "shop", "--node", "Customer=" + file, "--errors", errors.toString());

        assertThat(code).isNotZero();
        assertThat(Files.readAllLines(errors)).hasSize(30).last().asString().contains("c.csv:30");
        assertThat(server.err()).contains("c.csv:20", "and 10 more").doesNotContain("c.csv:21");
    }

    @Test
    void loadPreviewShowsWhatWouldChange() throws IOException {
        Path file = Files.writeString(folder.resolve("c.csv"), "id\nC1\n");
        server.answers("/v1/graphs/shop/load", written(", \"read\": 2, \"diff\": " + CHANGES));

        assertThat(run("load", "shop", "--node", "Customer=" + file, "--dry-run")).isZero();

        assertThat(server.asked().getLast()).contains("name=\"dryRun\"\r\n\r\ntrue");
        assertThat(server.out() + server.err())
                .contains("Would write: 8,226 Customer updated, 1 Customer deleted")
                .contains("country: DE → CH", "… and 8,225 more")
                .doesNotContain("Loaded");
    }

    @Test
    void loadExplainsItselfWithExamples() {
        assertThat(run("load", "--help")).isZero();
        assertThat(server.out()).contains("--mode", "--null", "Examples:", "_=internal_note");
    }

    @Test
    void diffBeginsWithTheTotalsAndShowsOldAndNewValues() {
        server.answers(
                "/v1/graphs/shop/diff",
                """
                {"graph": "shop", "from": "co_1", "to": "co_2", "counted": true, "truncated": true,
                 "counts": {"Customer": {"inserted": 0, "updated": 8226, "deleted": 1}},
                 "changes": %s}\
                """
                        .formatted(CHANGES));

        assertThat(run("diff", "shop", "main", "cleanup", "-n", "2")).isZero();

        assertThat(server.asked().getLast()).contains("limit=2");
        String output = server.err() + server.out();
        assertThat(output)
                .startsWith("8,226 Customer updated, 1 Customer deleted\n")
                .contains("country: DE → CH", "country: FR", "… and 8,225 more")
                .doesNotContain("id: C1");
    }

    @Test
    void newGraphWarnsAboutTypesWithoutAKey() throws IOException {
        Path file = Files.writeString(folder.resolve("s.pg"), "node A {}");
        server.answers(
                "/v1/graphs",
                """
                {"id": "gr_1", "name": "shop", "branch": "main", "commit": "co_1",
                 "createdAt": "2026-01-01T00:00:00Z"}\
                """);
        server.answers(
                "/v1/graphs/shop/schema",
                """
                {"nodes": [{"name": "A", "key": []}, {"name": "B", "key": ["id"]},
                           {"name": "C", "key": []}],
                 "edges": [{"name": "R", "from": "B", "to": "A", "key": []}]}\
                """);

        assertThat(run("graph", "create", "shop", file.toString())).isZero();

        assertThat(server.err() + server.out())
                .contains("A has no @key: rows of R can refer to its nodes only by generated ids")
                .doesNotContain("B has no", "C has no");
    }

    @Test
    void csvFileNeedsTheTypeOfItsRows() {
        assertThat(run("load", "shop", "books.csv")).isEqualTo(2);
        assertThat(server.err())
                .contains(
                        "books.csv is a CSV file",
                        "--node TYPE=books.csv",
                        "--relationship 'TYPE=books.csv:from=COLUMN,to=COLUMN'");
        assertThat(run("load", "shop", "Book=books.csv.gz")).isEqualTo(2);
        assertThat(server.err()).contains("--node TYPE=books.csv.gz");
        assertThat(server.asked()).isEmpty();
    }
}
