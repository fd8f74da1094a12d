package dev.hedgerow.uploads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.DiskBudget;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportFoldersTest {
    @TempDir Path root;

    private static InputStream rows() {
        return new ByteArrayInputStream("a\n1\n".getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void unusedImportsEndAfterHalfAnHour() {
        var world = new SimulatedWorld(1);
        world.play(() -> {
            var environment = world.outside();
            var folders = new ImportFolders(root, environment);
            folders.open("token", "left", () -> true).receive("a.csv", Optional.empty(), rows());
            folders.open("token", "used", () -> true).receive("a.csv", Optional.empty(), rows());
            environment.clock().sleep(Duration.ofMinutes(20));
            folders.find("token", "used").receive("b.csv", Optional.empty(), rows());
            environment.clock().sleep(Duration.ofMinutes(15));

            assertThat(root.toFile().list()).hasSize(1);
            assertThatThrownBy(() -> folders.find("token", "left")).hasMessageContaining("again");
            folders.end("token", "used");
            assertThat(root).isEmptyDirectory();
        });
    }

    @Test
    void archiveWithTheNameOfADeviceIsReplacedLikeAnyOther() {
        var world = new SimulatedWorld(1);
        world.play(() -> {
            ImportFolder folder =
                    new ImportFolders(root, world.outside()).open("token", "a", () -> true);
            folder.receive("aux.zip", Optional.empty(), archiveOf("old.csv"));
            folder.receive("aux.zip", Optional.empty(), archiveOf("new.csv"));

            assertThat(folder.paths()).map(folder::nameOf).containsExactly("new.csv");
        });
    }

    private static InputStream archiveOf(String name) {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry(name));
            rows().transferTo(zip);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new ByteArrayInputStream(bytes.toByteArray());
    }

    @Test
    void importEndsWithTheSession() {
        var world = new SimulatedWorld(1);
        world.play(() -> {
            var isValid = new AtomicBoolean(true);
            var folders = new ImportFolders(root, world.outside());
            folders.open("token", "a", isValid::get).receive("a.csv", Optional.empty(), rows());
            world.outside().clock().sleep(Duration.ofMinutes(3));
            assertThat(root).isNotEmptyDirectory();

            isValid.set(false);
            world.outside().clock().sleep(Duration.ofMinutes(3));
            assertThat(root).isEmptyDirectory();
        });
    }

    @Test
    void fifthImportOfATokenReplacesItsOldestOne() {
        var world = new SimulatedWorld(1);
        world.play(() -> {
            var folders = new ImportFolders(root, world.outside());
            folders.open("other", "0", () -> true).receive("a.csv", Optional.empty(), rows());
            for (int i = 0; i < 5; i++) {
                world.outside().clock().sleep(Duration.ofMinutes(2));
                folders.open("token", "" + i, () -> true)
                        .receive("a.csv", Optional.empty(), rows());
            }

            assertThat(root.toFile().list()).hasSize(5);
            assertThatThrownBy(() -> folders.find("token", "0")).hasMessageContaining("again");
            assertThat(folders.find("other", "0")).isNotNull();

            for (int i = 0; i < 8; i++) {
                folders.open("parallel", "" + i, () -> true)
                        .receive("a.csv", Optional.empty(), rows());
            }
            assertThat(folders.find("parallel", "0")).isNotNull();
        });
    }

    @Test
    void twoTokensCannotHoldAllImports() {
        var world = new SimulatedWorld(1);
        world.play(() -> {
            var folders = new ImportFolders(root, world.outside());
            for (int i = 0; i < 16; i++) {
                var _ = folders.open("first", "" + i, () -> true);
            }
            for (int i = 0; i < 5; i++) {
                var _ = folders.open("second", "" + i, () -> true);
            }

            assertThatThrownBy(() -> folders.open("second", "5", () -> true))
                    .hasMessageContaining("try again later");
            assertThat(folders.open("third", "0", () -> true)).isNotNull();
        });
    }

    @Test
    void importsShareTheDiskAndReturnItAtTheirEnd() {
        var world = new SimulatedWorld(1);
        world.play(() -> {
            var free = new AtomicLong(DiskBudget.FLOOR + (4 << 20));
            try (var _ = DiskBudget.open(root, free::get)) {
                var folders = new ImportFolders(root, world.outside());
                ImportFolder second = folders.open("t/b", "second", () -> true);
                var content = new byte[2 << 20];
                folders.open("t/a", "first", () -> true)
                        .receive("a.csv", Optional.empty(), new ByteArrayInputStream(content));
                free.addAndGet(-content.length);

                assertThatThrownBy(() ->
                                second.receive(
                                        "a.csv",
                                        Optional.empty(),
                                        new ByteArrayInputStream(content)))
                        .hasMessageContaining("temporary files of the server");
                folders.end("t/a", "first");
                free.addAndGet(content.length);
                second.receive("a.csv", Optional.empty(), new ByteArrayInputStream(content));
                folders.end("t/b", "second");
            }
        });
    }

    @Test
    void namesThatDifferOnlyByCaseAreRefused() {
        try (var files =
                new ImportFolder(
                        root.resolve("import"), "t/a", Environment.system().clock(), () -> true)) {
            files.receive("a.csv", Optional.empty(), rows());

            assertThatThrownBy(() -> files.receive("A.csv", Optional.empty(), rows()))
                    .hasMessageContaining("only by case");
        }
    }
}
