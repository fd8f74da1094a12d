package dev.hedgerow.exports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.files.Row;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Large types and awkward names. The tests of {@code graph} cover the values. */
class PartsTest {
    private static final int PART_BYTES = 1 << 20;

    /** A fifth more than a part holds. */
    private static final int ROWS = 2_500;

    @TempDir Path folder;

    private void save(String name, byte[] content) {
        try {
            Files.createDirectories(folder.resolve(name).resolveSibling(""));
            Files.write(folder.resolve(name), content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ExportWriter writer(Manifest.Format format, long memory) {
        return new ExportWriter(
                format, this::save, _ -> {}, ResourceAccount.upTo(memory), PART_BYTES);
    }

    private static Manifest write(ExportWriter writer, int rows) {
        Schema schema = Schemas.parse("s", "node T { id: I64 @key  text: String }");
        return writer.write(
                new ExportWriter.Subject(
                        "g", "id", 0, "c", List.of(), List.of(), Manifest.Settings.NONE),
                schema,
                (_, _, sink) -> {
                    byte[] text = "x".repeat(500).getBytes(StandardCharsets.UTF_8);
                    for (int i = 0; i < rows; i++) {
                        sink.number(0, i);
                        sink.text(1, text, 0, text.length);
                        sink.endRow();
                    }
                });
    }

    @ParameterizedTest
    @EnumSource
    void largeTypeIsSplitAndAWrongPartIsNoticed(Manifest.Format format) throws IOException {
        assertTwoParts(format, writer(format, PART_BYTES * 9L / 2), ROWS);
    }

    @ParameterizedTest
    @EnumSource
    @LongTier
    void partOfTheDefaultSizeFitsItsMemory(Manifest.Format format) throws IOException {
        var writer = new ExportWriter(format, this::save, _ -> {}, ResourceAccount.upTo(70 << 20));
        assertTwoParts(format, writer, 40_000);
    }

    private void assertTwoParts(Manifest.Format format, ExportWriter writer, int rows)
            throws IOException {
        assertThat(write(writer, rows).tables().getFirst().parts()).isEqualTo(2);
        assertThat(read().stream().map(row -> ((Row.NodeRow) row).values()).distinct())
                .hasSize(rows);

        save(
                format.part("nodes/T", 0),
                Files.readAllBytes(folder.resolve(format.part("nodes/T", 1))));
        assertThatThrownBy(this::read).hasMessageContaining("SHA-256 differs");
    }

    @Test
    void exportWithoutMemoryLeavesNoManifest() {
        assertThatThrownBy(() -> write(writer(Manifest.Format.PARQUET, 1 << 20), ROWS))
                .hasMessageContaining("of memory");
        assertThatThrownBy(this::read).hasMessageContaining("not a complete export");
    }

    @Test
    void namesOfDirectoriesAndColumnsDoNotCollide() {
        Schema schema =
                Schemas.parse(
                        "s",
                        "node `A/B` { k: I64 @key  ID: I64 } node A_B { id: I64 @key } edge E: A_B -> A_B { src: I64 }");
        Manifest manifest =
                new ExportWriter(
                                Manifest.Format.CSV, this::save, _ -> {}, ResourceAccount.UNLIMITED)
                        .write(
                                new ExportWriter.Subject(
                                        "g",
                                        "id",
                                        0,
                                        "c",
                                        List.of(),
                                        List.of(),
                                        Manifest.Settings.NONE),
                                schema,
                                (_, _, _) -> {});
        assertThat(manifest.tables())
                .extracting(table -> table.folder() + table.ids())
                .containsExactly("nodes/A_B[_id]", "nodes/A_B-2[id]", "edges/E[_src, dst]");
    }

    private List<Row> read() {
        return new ExportReader(Manifest.read(folder), file -> folder.resolve(file.name()))
                .sources().stream()
                        .flatMap(source ->
                                Stream.generate(source::next).takeWhile(Optional::isPresent))
                        .map(Optional::orElseThrow)
                        .toList();
    }
}
