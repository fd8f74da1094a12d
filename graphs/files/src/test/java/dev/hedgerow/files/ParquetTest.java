package dev.hedgerow.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that PyArrow wrote, with each compression that is supported. */
class ParquetTest {
    @TempDir Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"none", "snappy", "zstd", "gzip"})
    void parquetValuesBecomeRawValues(String compression) throws URISyntaxException {
        var resource = "people-%s.parquet".formatted(compression);
        Path file =
                Path.of(Objects.requireNonNull(ParquetTest.class.getResource(resource)).toURI());
        try (RowSource rows = Parquet.open(file)) {
            assertThat(rows.next().orElseThrow())
                    .isInstanceOfSatisfying(
                            Row.NodeRow.class,
                            row -> {
                                assertThat(row.place().line()).isEqualTo(1);
                                assertThat(row.values())
                                        .containsEntry("id", 1L)
                                        .containsEntry("name", "Ann")
                                        .containsEntry("price", new BigDecimal("1.50"))
                                        .containsEntry("day", "2026-01-31")
                                        .containsEntry("seen", "2026-01-31T12:00:00Z")
                                        .containsEntry("tags", List.of("a", "b"))
                                        .containsEntry("home", Map.of("city", "Bonn"))
                                        .containsEntry("score", new BigDecimal("0.5"))
                                        .containsEntry("ok", true);
                            });
            assertThat(rows.next().orElseThrow())
                    .isInstanceOfSatisfying(
                            Row.NodeRow.class,
                            row ->
                                    assertThat(row.values().values())
                                            .hasSize(9)
                                            .filteredOn(Objects::nonNull)
                                            .containsExactly(2L));
            assertThat(rows.next()).isEmpty();
        }
    }

    @Test
    void damagedFileIsNamed() throws IOException {
        Path file = Files.writeString(folder.resolve("people.parquet"), "id,name\n1,Ann\n");

        assertThatThrownBy(() -> Parquet.open(file))
                .isInstanceOf(HedgerowException.class)
                .hasMessageContaining("Cannot read " + file + " as a Parquet file");
    }
}
