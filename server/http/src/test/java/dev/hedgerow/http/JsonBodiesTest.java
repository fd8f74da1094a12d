package dev.hedgerow.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.api.Query;
import dev.hedgerow.kernel.FloatList;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class JsonBodiesTest {
    /** The lines of a long result share buffers. Otherwise each line is a system call. */
    @Test
    void valueDoesNotFlushTheStream() {
        var flushed = new ByteArrayOutputStream();
        var stream =
                new ByteArrayOutputStream() {
                    @Override
                    public void flush() {
                        flushed.writeBytes(toByteArray());
                    }
                };

        JsonBodies.of(8).write(stream, List.of(1, 2));

        assertThat(stream.toString(StandardCharsets.UTF_8)).isEqualTo("[1,2]");
        assertThat(flushed.size()).isZero();
    }

    private static Query query(String rest) {
        return JsonBodies.of(8)
                .read(
                        ("{\"cypher\": \"\"" + rest + "}").getBytes(StandardCharsets.UTF_8),
                        Query.class);
    }

    @Test
    void floatsOfParametersArePackedAndIntegersStayIntegers() {
        var parameters =
                query(
                                """
                                , "parameters": {"rows": [{"v": [0.5, -1e-3]}], "mixed": [0.5, 1, null, []]}
                                """)
                        .parameters()
                        .orElseThrow();

        var row = (Map<?, ?>) ((List<?>) Objects.requireNonNull(parameters.get("rows"))).getFirst();
        assertThat(row.get("v")).isInstanceOf(FloatList.class).isEqualTo(List.of(0.5, -0.001));
        assertThat(parameters.get("mixed")).isEqualTo(Arrays.asList(0.5, 1, null, List.of()));
        assertThat(query("").parameters()).isEmpty();
        assertThatThrownBy(() -> query(", \"parameters\": [1]"))
                .hasMessageContaining("parameters: expected an object");
    }
}
