package dev.hedgerow.fleet;

import dev.hedgerow.fleet.registry.FieldLimits;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/** The size and the free space of a volume in bytes. */
public record VolumeSpace(long bytes, long freeBytes) {
    public VolumeSpace {
        FieldLimits.within("a volume's size", bytes, 0, Long.MAX_VALUE);
        FieldLimits.within("a volume's free bytes", freeBytes, 0, bytes);
    }

    /** Measures the file system of a directory. The call can block in native code. */
    public static VolumeSpace of(Path directory) {
        try {
            FileStore disk = Files.getFileStore(directory);
            long bytes = Math.max(0, disk.getTotalSpace());
            return new VolumeSpace(bytes, Math.clamp(disk.getUsableSpace(), 0, bytes));
        } catch (IOException e) {
            throw HedgerowException.ofFile(
                    e, "the disk of %s could not be measured".formatted(directory));
        }
    }
}
