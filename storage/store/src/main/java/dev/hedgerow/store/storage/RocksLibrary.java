package dev.hedgerow.store.storage;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Platform;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * RocksDB's native library, unpacked into a folder that every start uses again. RocksDB itself
 * unpacks it into a new temporary file at each start, which a killed process does not delete.
 *
 * <p>The file is in a folder named after its checksum in the archive, so that another version never
 * finds it.
 */
public final class RocksLibrary {
    /** The name of the library in the archive. */
    private static final String PACKED = Environment.getJniLibraryFileName("rocksdb");

    /** The file name that RocksDB expects in the folder. */
    private static final String NAME = Environment.getJniLibraryFileName("rocksdbjni");

    private RocksLibrary() {}

    /**
     * Loads the library. Must be called before any other use of RocksDB.
     *
     * @param folder is created if it does not exist; it contains only the library
     */
    public static void load(Path folder) {
        URL packed = RocksDB.class.getClassLoader().getResource(PACKED);
        try {
            if (packed != null && packed.openConnection() instanceof JarURLConnection jar) {
                RocksDB.loadLibrary(List.of(unpacked(jar, folder).toString()));
            } else {
                // Wheels have it as a file, in the library path.
                deleteOthers(folder);
                RocksDB.loadLibrary();
            }
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INPUT_OUTPUT,
                    "RocksDB's library cannot be unpacked into %s: %s"
                            .formatted(folder, e.getMessage()));
        }
    }

    private static Path unpacked(JarURLConnection packed, Path folder) throws IOException {
        long size = packed.getJarEntry().getSize();
        Path version = folder.resolve("rocksdb-%08x".formatted(packed.getJarEntry().getCrc()));
        Path library = version.resolve(NAME);
        if (Files.exists(library) && Files.size(library) == size) {
            return version;
        }
        deleteOthers(folder);
        Files.createDirectories(version);
        Path fresh = version.resolve(NAME + "." + ProcessHandle.current().pid());
        try (var in = packed.getInputStream();
                var file =
                        FileChannel.open(
                                fresh,
                                StandardOpenOption.CREATE,
                                StandardOpenOption.TRUNCATE_EXISTING,
                                StandardOpenOption.WRITE)) {
            var _ = in.transferTo(Channels.newOutputStream(file));
            file.force(true);
        }
        Platform.rename(fresh, library);
        return version;
    }

    /** Deletes the files of other versions and of killed starts. */
    private static void deleteOthers(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (Stream<Path> versions = Files.list(folder)) {
            for (Path version : versions.toList()) {
                try (Stream<Path> files = Files.list(version)) {
                    for (Path file : files.toList()) {
                        Files.deleteIfExists(file);
                    }
                }
                Files.deleteIfExists(version);
            }
        }
    }
}
