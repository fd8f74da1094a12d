package dev.hedgerow.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.database.host.Identity;
import dev.hedgerow.kernel.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The permissions of the data directory. */
class ServerFilesTest {
    @TempDir Path root;
    private Path data;

    @BeforeEach
    void name() {
        data = root.resolve("data");
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    private static void open(Path folder) throws IOException {
        Files.createDirectories(folder);
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private List<Path> folders() throws IOException {
        try (Stream<Path> all = Files.list(data)) {
            return all.filter(Files::isDirectory).toList();
        }
    }

    private ServerFiles start() {
        try (var _ = ServerFiles.lock(data)) {
            return new ServerFiles(data, root.resolve("home"));
        }
    }

    @Test
    void newDataFolderIsForItsOwnerOnly() throws IOException {
        ServerFiles files = start();

        assertThat(mode(data)).isEqualTo("rwx------");
        assertThat(mode(files.emptiedScratch())).isEqualTo("rwx------");
        assertThat(folders()).contains(data.resolve("store"), data.resolve("volumes"));
        for (Path folder : folders()) {
            assertThat(mode(folder)).as("%s", folder).isEqualTo("rwx------");
        }
        assertThat(files.opened()).isEmpty();
        assertThat(start().opened()).isEmpty();
    }

    @Test
    void deletedStoreIsNotReplacedByANewOne() throws IOException {
        start();
        // A server that joins a cluster has an identity before it has a store.
        Identity joining = Identity.create(data, Environment.system());
        start();
        new Identity(joining.instance(), joining.volume(), 1).write(data);

        assertThatThrownBy(this::start)
                .hasMessageContaining("store is empty, but this server previously stored data");
        Files.writeString(data.resolve("store/CURRENT"), "MANIFEST-000001");
        assertThat(start().opened()).isEmpty();
    }

    @Test
    void uploadsOfAKilledProcessAreDeleted() throws IOException {
        Path upload = Files.writeString(start().uploads().resolve("MultiPart1"), "rows");

        assertThat(start().uploads()).isEmptyDirectory();
        assertThat(upload).doesNotExist();
    }

    @Test
    void emptyFolderIsClosedBeforeAnythingIsInIt() throws IOException {
        open(data);

        assertThat(start().opened()).isEmpty();
        assertThat(mode(data)).isEqualTo("rwx------");
    }

    @Test
    void foldersOfEarlierReleasesAreClosedAndNamed() throws IOException {
        Path store = data.resolve("store");
        open(data);
        open(store);
        Path log = Files.writeString(store.resolve("000004.log"), "a secret");
        Files.setPosixFilePermissions(log, PosixFilePermissions.fromString("rw-r--r--"));

        assertThat(start().opened()).containsExactly(data);
        assertThat(mode(data)).isEqualTo("rwx------");
        assertThat(mode(store)).isEqualTo("rwx------");
        assertThat(mode(log)).isEqualTo("rw-------");
    }

    @Test
    void folderWithOtherThingsKeepsItsPermissions() throws IOException {
        open(data);
        Path script = Files.writeString(data.resolve("run.sh"), "exit 0");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
        open(data.resolve("store"));

        assertThat(start().opened()).containsExactly(data.resolve("store"));
        assertThat(start().opened()).isEmpty();
        assertThat(mode(data)).isEqualTo("rwxr-xr-x");
        assertThat(mode(script)).isEqualTo("rwxr-xr-x");
        for (Path folder : folders()) {
            assertThat(mode(folder)).as("%s", folder).isEqualTo("rwx------");
        }
    }
}
