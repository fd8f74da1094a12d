package dev.hedgerow.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ZipArchiveTest {
    @TempDir Path folder;
    private final List<String> notes = new ArrayList<>();

    private Path zip(int bytes, String... names) throws IOException {
        Path file = folder.resolve("a.zip");
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (String name : names) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write(new byte[bytes]);
            }
        }
        return file;
    }

    private List<Path> unpack(Path zip) {
        DurableFiles.delete(folder.resolve("out"));
        return ZipArchive.unpack(zip, folder.resolve("out"), 1 << 20, notes::add, () -> {});
    }

    @Test
    void archiveStandsForItsFilesWithData() throws IOException {
        assertThat(
                        unpack(
                                zip(
                                        3,
                                        "d/",
                                        "d/b.csv",
                                        "./a.csv",
                                        "d/README.txt",
                                        "__MACOSX/d/b.csv",
                                        ".git/x")))
                .containsExactly(folder.resolve("out/a.csv"), folder.resolve("out/b.csv"));
        assertThatThrownBy(() -> unpack(zip(3, "a/x.csv", "b/x.csv")))
                .hasMessageContaining("two files");
    }

    @Test
    void hiddenFilesWithRowsGetANote() throws IOException {
        assertThat(
                        unpack(
                                zip(
                                        3,
                                        "a.csv",
                                        "_SUCCESS",
                                        "__MACOSX/._a.csv",
                                        "_old/b.csv",
                                        ".c.jsonl")))
                .hasSize(1);
        assertThat(notes)
                .singleElement()
                .asString()
                .startsWith("a.zip: Left out 2 hidden files, such as _old/b.csv");
    }

    @Test
    void partsKeepTheirDirectories() throws IOException {
        assertThat(unpack(zip(3, "x=1/part-0.csv", "d/b/part-0.csv")))
                .containsExactly(
                        folder.resolve("out/a/x=1/part-0.csv"), folder.resolve("out/b/part-0.csv"));
        assertThatThrownBy(() -> unpack(zip(3, "b/_delta_log/0.json")))
                .hasMessageContaining("Delta Lake");
    }

    @ParameterizedTest
    @ValueSource(strings = {"../x", "a/../../x", "..\\x", "/x", "C:x", "a/.."})
    void entryCannotLeaveTheFolder(String name) {
        assertThatThrownBy(() -> unpack(zip(3, name)))
                .hasMessageContaining("not a valid path inside");
        assertThat(DurableFiles.names(folder)).containsExactlyInAnyOrder("a.zip", "out");
    }

    @Test
    void expansionIsBoundedAlsoForEntriesThatAreLeftOut() {
        assertThatThrownBy(() -> unpack(zip(600_000, "a", ".b")))
                .hasMessageContaining("expands to more than 1 MiB");
        assertThatThrownBy(() ->
                        unpack(
                                zip(
                                        0,
                                        IntStream.rangeClosed(0, ZipArchive.FILES_MAX)
                                                .mapToObj(i -> "f" + i)
                                                .toArray(String[]::new))))
                .hasMessageContaining("at most 200 files");
    }

    @Test
    void archiveThatIsCutOffAnywhereIsRefused() throws IOException {
        Path zip = zip(3, "a", "b");
        byte[] whole = Files.readAllBytes(zip);
        for (int length = 0; length < whole.length; length++) {
            Files.write(zip, Arrays.copyOf(whole, length));
            assertThatThrownBy(() -> unpack(zip))
                    .isInstanceOf(HedgerowException.class)
                    .hasMessageContaining("damaged");
        }
    }
}
