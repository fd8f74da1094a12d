package dev.hedgerow.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.util.Arrays;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The base64 is from Python's {@code struct.pack}. */
final class PackedListsTest {
    /** 2, -1 and 0. */
    private static final String LENGTHS = "AgAAAP////8AAAAA";

    private static RowSource.Part read(String column) {
        String line = "{\"type\": \"T\", \"rows\": 3, \"columns\": {\"v\": " + column + "}}";
        var stream = new ByteArrayInputStream(line.getBytes(UTF_8));
        try (RowSource source =
                JsonLines.ofColumns(stream, "frame", OptionalLong.empty(), Times.OBJECTS)) {
            return source.nextPart().orElseThrow();
        }
    }

    private static RowSource.Part read(String type, String lengths, String data) {
        return read(
                "{\"type\": \"%s\", \"lengths\": \"%s\", \"data\": \"%s\"}"
                        .formatted(type, lengths, data));
    }

    private static Object rows(RowSource.Part part) {
        var batch = (RowBatch) part;
        return Arrays.asList(batch.row(0), batch.row(1), batch.row(2));
    }

    @ParameterizedTest
    @CsvSource({
        "float32, zczMPQAAAIA=,             '[0.10000000149011612, -0.0]'",
        "float64, mpmZmZmZuT8AAAAAAAAEwA==, '[0.1, -2.5]'",
        "int64,   AQAAAAAAAAAAAAAAAAAAgA==, '[1, -9223372036854775808]'"
    })
    void listsEqualThoseOfJson(String type, String data, String first) {
        assertThat(rows(read(type, LENGTHS, data)))
                .isEqualTo(rows(read("[" + first + ", null, []]")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    float   | AgAAAP////8AAAAA | zczMPQAAAIA= | 'float64' or 'int64', got 'float'
                    float64 | AgAAAP////8AAAAA | zczMPQAAAIA= | 'data' must be the base64 encoding of 16 bytes
                    float32 | AgAAAA==         | zczMPQAAAIA= | 'lengths' must be the base64 encoding of 12 bytes
                    float32 | AgAAAP7///8AAAAA | zczMPQAAAIA= | must be at least -1, got -2
                    float32 | ////f////38EAAAA | zczMPQAAAIA= | encoding of 17179869192 bytes
                    """)
    void invalidColumnIsRefused(String type, String lengths, String data, String problem) {
        assertThat(((Row.BadRow) read(type, lengths, data)).violation().problem())
                .contains(problem);
    }

    @Test
    void otherFieldsAreRefused() {
        var bad = (Row.BadRow) read("{\"type\": \"int64\", \"lengths\": \"\", \"nulls\": \"\"}");

        assertThat(bad.violation().problem()).contains("must have exactly the fields");
    }
}
