package dev.hedgerow.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClassArchivesTest {
    private static final Command LOG = Command.of(List.of("log", "shop"));
    private static final Command IMPORT = Command.of(List.of("import", "shop", "a.csv"));

    @TempDir Path home;
    @TempDir Path cache;

    private ClassArchives archives() {
        return new ClassArchives(home.toFile(), Map.of("XDG_CACHE_HOME", cache.toString()));
    }

    @Test
    void commandWithFewJarsHasItsOwnArchive() throws IOException {
        Path lib = Files.createDirectory(home.resolve("lib"));
        Path own = Files.createFile(lib.resolve("hedgerow-cli.jar"));
        Files.createFile(lib.resolve("hedgerow-server.jar"));

        assertThat(archives().classPathOfClient(LOG)).isEqualTo(own.toString());
        assertThat(archives().classPathOfClient(IMPORT)).isEqualTo(archives().allJars());
        assertThat(archives().forClient(LOG).getLast())
                .contains(lib.toString())
                .isNotEqualTo(archives().forClient(IMPORT).getLast());
        assertThat(cache).isEmptyDirectory();
    }

    /** Root can write to any directory, so this installation has none. */
    @Test
    void userKeepsTheArchiveOfACommandIfTheInstallationCannot() throws IOException {
        assertThat(archives().forServer(Command.of(List.of("up")))).isEmpty();
        assertThat(cache).isEmptyDirectory();

        assertThat(archives().forClient(LOG)).anyMatch(word -> word.contains(cache.toString()));
    }
}
