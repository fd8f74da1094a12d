package dev.hedgerow.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.client.http.Json;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class QueryRowsTest {
    private static final String HEADER =
            """
            {"header": {"graph": "g", "at": "main", "commit": "co_1", "columns": []}}
            """;
    private static final String ROWS =
            """
            [null, true, "", "é😀\\n\\ud83d\\ude00", 1, -3000000000, 18446744073709551615]
            [0.1, -0.0, 1.0E300, 2.50, [], [1, [null, 0.5]], {"problem": {"a": null}}, {}]
            []
            """;
    private static final String SUMMARY =
            """
            {"summary": {"truncated": true, "statistics": {"rows": 3}}}
            """;

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(UTF_8));
    }

    private static List<Object> all(String response) {
        var found = new ArrayList<Object>();
        try (var rows = new QueryRows(stream(response))) {
            for (var row = rows.row(); row.isPresent(); row = rows.row()) {
                found.add(row.get());
            }
            assertThat(rows.summary().orElseThrow().truncated()).isTrue();
            assertThat(rows.row()).isEmpty();
        }
        return found;
    }

    @Test
    void rowsHaveTheValuesOfTheirLines() {
        assertThat(all(HEADER + ROWS + SUMMARY))
                .isEqualTo(
                        ROWS.lines().map(line -> Json.MAPPER.readValue(line, List.class)).toList());
    }

    @Test
    void responseThatIsCutOffAnywhereIsIncomplete() {
        String whole = HEADER + ROWS + SUMMARY.strip();
        for (int length = 0; length < whole.length(); length++) {
            String begun = whole.substring(0, length);
            assertThatThrownBy(() -> all(begun), "%s", begun)
                    .isInstanceOf(ClientException.class)
                    .hasMessageContaining("The result is incomplete");
        }
    }

    @Test
    void problemEndsTheResult() {
        String problem =
                """
                {"problem": {"status": 504, "code": "deadline_exceeded", "detail": "Too slow"}}
                """;
        for (String before : List.of("", HEADER, HEADER + ROWS)) {
            assertThatThrownBy(() -> all(before + problem))
                    .isInstanceOfSatisfying(
                            ClientException.class,
                            e -> assertThat(e.code()).isEqualTo("deadline_exceeded"));
        }
    }

    @Test
    void rowDoesNotWaitForTheNextLine() {
        var unfinished =
                new InputStream() {
                    @Override
                    public int read() {
                        throw new AssertionError("the server has not sent this yet");
                    }

                    @Override
                    public int read(byte[] bytes, int from, int length) {
                        return read();
                    }
                };
        try (var rows =
                new QueryRows(new SequenceInputStream(stream(HEADER + "[1]\n"), unfinished))) {
            assertThat(rows.row()).contains(List.of(1));
        }
    }

    @Test
    void parserTakesAResultOfAnySize() {
        var limits = Json.MAPPER.tokenStreamFactory().streamReadConstraints();

        assertThat(limits.hasMaxDocumentLength()).isFalse();
        assertThat(limits.hasMaxTokenCount()).isFalse();
    }
}
