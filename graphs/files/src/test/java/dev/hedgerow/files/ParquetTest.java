package dev.hedgerow.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import dev.hedgerow.files.parquet.MappedParquetSource;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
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
        try (RowSource rows = Parquet.open(file, ResourceAccount.UNLIMITED)) {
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

        assertThatThrownBy(() -> Parquet.open(file, ResourceAccount.UNLIMITED))
                .isInstanceOf(HedgerowException.class)
                .hasMessageContaining("Cannot read " + file + " as a Parquet file");
    }

    private static byte[] bytes(String resource) throws IOException {
        try (var stream = Objects.requireNonNull(ParquetTest.class.getResourceAsStream(resource))) {
            return stream.readAllBytes();
        }
    }

    private int rows(byte[] content, ResourceAccount memory) throws IOException {
        int count = 0;
        try (RowSource rows =
                Parquet.open(Files.write(folder.resolve("a.parquet"), content), memory)) {
            while (rows.next().isPresent()) {
                count++;
            }
        }
        return count;
    }

    @Test
    void pageThatExceedsTheMemoryIsNamedWithWhatHelps() throws IOException {
        byte[] content = bytes("long-text.parquet");

        assertThatThrownBy(() -> rows(content, ResourceAccount.upTo(1 << 20)))
                .hasMessageContainingAll(
                        "a.parquet",
                        "column 'body' needs 2 MiB",
                        "row_group_size",
                        "HEDGEROW_HEAP");
    }

    private Path file(String resource) throws IOException {
        return Files.write(folder.resolve(resource), bytes(resource));
    }

    /** A decimal would be no id and no date, and an open graph would round it. */
    @Test
    void decimalsWithoutAFractionAreIntegers() throws IOException {
        try (RowSource rows =
                Parquet.open(file("whole-decimals.parquet"), ResourceAccount.UNLIMITED)) {
            assertThat(((Row.NodeRow) rows.next().orElseThrow()).values())
                    .containsEntry("nested", List.of((1L << 53) + 1, BigInteger.TEN.pow(30)))
                    .containsEntry("short", 19_000L)
                    .containsEntry("long", (1L << 53) + 1);
        }
    }

    /** One row has 20,000 structs, whose member has a name of 1,000 characters. */
    @Test
    void namesOfMembersCountTowardsTheSizeOfARow() {
        assertThatThrownBy(() -> rows(bytes("long-member.parquet"), ResourceAccount.UNLIMITED))
                .hasMessageContaining("a row exceeds 16 MiB");
    }

    /** A load would sort the expanded rows on disk. */
    @Test
    void loadOfASmallFileCannotExpandWithoutLimit() throws IOException {
        try (RowSource source =
                new MappedParquetSource(
                        CsvLayout.node("N=n.parquet"),
                        file("long-text.parquet"),
                        Times.TEXT,
                        1 << 20)) {
            assertThatThrownBy(() ->
                            Stream.generate(source::nextPart)
                                    .takeWhile(Optional::isPresent)
                                    .forEach(_ -> {}))
                    .hasMessageContaining("n.parquet expands to more than 100 times its size");
        }
    }

    @Test
    void wrongChecksumIsNamed() throws IOException {
        byte[] content = bytes("checksum.parquet");
        content[new String(content, StandardCharsets.ISO_8859_1).indexOf("Ann")] = 'B';

        assertThatThrownBy(() -> rows(content, ResourceAccount.UNLIMITED))
                .hasMessageContaining("column 'name': a page has a wrong checksum");
    }

    /**
     * Each position gets a varint of about a billion, which the decoders would allocate as a
     * length.
     */
    @ParameterizedTest
    @ValueSource(strings = {"encodings.parquet", "people-snappy.parquet"})
    @Timeout(120)
    void damageAnywhereEndsWithinTheMemoryLimit(String resource) throws IOException {
        byte[] intact = bytes(resource);
        byte[] billion = {-1, -1, -1, -1, 3};
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        assertThat(rows(intact, ResourceAccount.upTo(1 << 20))).isPositive();
        for (int at = 0; at + billion.length <= intact.length; at++) {
            byte[] damaged = intact.clone();
            System.arraycopy(billion, 0, damaged, at, billion.length);
            long before = threads.getCurrentThreadAllocatedBytes();
            try {
                var _ = rows(damaged, ResourceAccount.upTo(1 << 20));
            } catch (HedgerowException e) {
                assertThat(e.failure()).isIn(Failure.ROWS_INVALID, Failure.LIMIT_EXCEEDED);
            }
            assertThat(threads.getCurrentThreadAllocatedBytes() - before)
                    .as("byte %d", at)
                    .isLessThan(64 << 20);
        }
    }
}
