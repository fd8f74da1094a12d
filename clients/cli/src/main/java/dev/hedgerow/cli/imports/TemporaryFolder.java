package dev.hedgerow.cli.imports;

import dev.hedgerow.kernel.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A folder that is deleted with its files at the end. */
public final class TemporaryFolder implements AutoCloseable {
    private final Path path;

    public TemporaryFolder() throws IOException {
        path = Files.createTempDirectory("hedgerow-import-");
    }

    /** Creates this directory with the usual permissions, for other users to read. */
    public TemporaryFolder(Path path) throws IOException {
        this.path = Files.createDirectory(path);
    }

    public Path path() {
        return path;
    }

    @Override
    public void close() {
        DurableFiles.discard(path);
    }
}
