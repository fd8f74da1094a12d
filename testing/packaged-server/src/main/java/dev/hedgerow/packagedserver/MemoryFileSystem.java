package dev.hedgerow.packagedserver;

import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file system in memory for the data of one server, which a test can fill. It needs root on
 * Linux.
 */
public final class MemoryFileSystem implements AutoCloseable {
    private static final String ROOM = "4g";
    private static final int TRIES = 20;

    private final Path folder;

    private MemoryFileSystem(Path folder) {
        this.folder = folder;
    }

    /** Mounts an empty file system at this folder, which is created. */
    public static MemoryFileSystem mount(Path folder) {
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var _ =
                SystemCommand.run(
                        "mount",
                        "-t",
                        "tmpfs",
                        "-o",
                        "mode=700,size=" + ROOM,
                        Leftovers.name(),
                        folder.toString());
        return new MemoryFileSystem(folder);
    }

    /** Takes all room that is left. */
    public void fill() {
        HedgerowException last = null;
        for (int i = 0; i < TRIES; i++) {
            try {
                resize(Long.toString(used()));
                return;
            } catch (HedgerowException e) {
                // the server has written meanwhile
                last = e;
            }
        }
        throw new IllegalStateException("The file system could not be filled", last);
    }

    /** Leaves so many bytes free. */
    public void leave(long bytes) {
        resize(Long.toString(used() + bytes));
    }

    private long used() {
        try {
            FileStore store = Files.getFileStore(folder);
            return store.getTotalSpace() - store.getUnallocatedSpace();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Gives the room back. */
    public void makeRoom() {
        resize(ROOM);
    }

    private void resize(String size) {
        var _ = SystemCommand.run("mount", "-o", "remount,size=" + size, folder.toString());
    }

    /** Discards the data. */
    @Override
    public void close() {
        var _ = SystemCommand.run("umount", "--lazy", folder.toString());
    }
}
