package dev.hedgerow.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class RowWriterTest {
    private static final SourceLocation NOWHERE = new SourceLocation("export", 1);

    @Test
    void writtenValuesAreReadUnchanged() {
        var lines =
                """
                {"type":"Person","id":"7","data":{"email":"a@b","age":7,"none":null,"tags":["x",[1]]}}
                {"op":"update","edge":"WorksAt","from":"a@b","to":["acme",3],"ifVersion":"co_1","data":{"j":{"k":true}}}
                """;
        var bytes = new ByteArrayOutputStream();
        try (var writer = new RowWriter(bytes, "export")) {
            Rows.json(lines).forEach(writer::write);
            assertThat(writer.rows()).isEqualTo(2);
        }
        assertThat(bytes.toString(StandardCharsets.UTF_8)).isEqualTo(lines);
    }

    @Test
    void numbersAndTextsAreWrittenExactly() {
        var values = new LinkedHashMap<String, @Nullable Object>();
        values.put("decimal", new BigDecimal("1.50"));
        values.put("tiny", new BigDecimal("1E-400"));
        values.put("double", 0.1);
        values.put("zero", -0.0);
        values.put("float", 0.1f);
        values.put("big", new BigInteger("18446744073709551615"));
        values.put("text", "\u2028 \"q\" \uD83D\uDE00");
        var bytes = new ByteArrayOutputStream();
        try (var writer = new RowWriter(bytes, "export")) {
            writer.write(
                    new Row.NodeRow(
                            NOWHERE,
                            RowOperation.INSERT,
                            "A",
                            Optional.empty(),
                            Optional.empty(),
                            values));
        }
        var line = bytes.toString(StandardCharsets.UTF_8);
        assertThat(line)
                .startsWith(
                        """
                        {"op":"insert","type":"A","data":{"decimal":1.50,"tiny":1E-400,\
                        "double":0.1,"zero":-0.0,"float":0.1,"big":18446744073709551615,"text":\
                        """);
        values.put("double", new BigDecimal("0.1"));
        values.put("float", new BigDecimal("0.1"));
        assertThat(Rows.node(Rows.json(line).getFirst()).values()).isEqualTo(values);
    }

    @Test
    void valueWithoutAJsonFormIsRefused() {
        try (var writer = new RowWriter(new ByteArrayOutputStream(), "export")) {
            Map<String, @Nullable Object> values = Map.of("a", new Object());
            var row =
                    new Row.NodeRow(
                            NOWHERE,
                            RowOperation.INSERT,
                            "A",
                            Optional.empty(),
                            Optional.empty(),
                            values);
            assertThatThrownBy(() -> writer.write(row)).isInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void idsMayBeWholeNumbers() {
        var row = JsonRows.read(new SourceLocation("ops", 1), Map.of("type", "A", "id", 7L));
        assertThat(Rows.node(row).id()).contains("7");
    }

    @Test
    void rowOfARequestIsReadFromItsMembers() {
        var row =
                JsonRows.read(new SourceLocation("ops", 3), Map.of("type", "A", "datum", Map.of()));
        assertThat(Rows.problem(row)).startsWith("ops:3: unknown field 'datum'");
        var good = JsonRows.read(new SourceLocation("ops", 4), Map.of("type", "A", "op", "delete"));
        assertThat(Rows.node(good).op()).isEqualTo(RowOperation.DELETE);
    }
}
