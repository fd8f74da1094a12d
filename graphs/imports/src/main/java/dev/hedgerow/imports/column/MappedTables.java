package dev.hedgerow.imports.column;

import dev.hedgerow.kernel.DiskClaim;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Holds the large hash tables of one import in memory-mapped files, so that the heap does not limit
 * its rows. The operating system keeps them in its page cache, or pages them out. The files are
 * unlinked at once. Only the thread of the import can use them.
 */
public final class MappedTables {
    /** A process has about 65,000 mappings. Further tables count against the heap. */
    private static final int FILES_MAX = 1_024;

    private static final int ZEROS = 64 << 10;
    private static final ScopedValue<MappedTables> CURRENT = ScopedValue.newInstance();

    private final Path folder;
    private final LongConsumer disk;
    private final Set<Region> open = new LinkedHashSet<>();

    private MappedTables(Path folder, LongConsumer disk) {
        this.folder = folder;
        this.disk = disk;
    }

    /**
     * Runs an import. Its sets and maps must not be used afterwards.
     *
     * @param folder an existing directory
     * @param disk gets the bytes of each file before it is written, and may throw; gets their
     *     negative when it is deleted
     */
    public static <T> T during(Path folder, LongConsumer disk, Supplier<T> work) {
        var tables = new MappedTables(folder, disk);
        try {
            return ScopedValue.where(CURRENT, tables).call(work::get);
        } finally {
            List.copyOf(tables.open).forEach(Region::close);
        }
    }

    /** A file of zeros; empty outside an import, and if it has too many. */
    static Optional<Region> map(long bytes) {
        return CURRENT.isBound() && CURRENT.get().open.size() < FILES_MAX
                ? Optional.of(CURRENT.get().create(bytes))
                : Optional.empty();
    }

    private Region create(long bytes) {
        disk.accept(bytes);
        try (FileChannel file =
                FileChannel.open(
                        Files.createTempFile(folder, "hashes", ".tmp"),
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE)) {
            DiskClaim.addToBound(bytes);
            // with a sparse file, a full disk would be a SIGBUS instead of an exception
            var zeros = ByteBuffer.allocate(ZEROS);
            while (file.position() < bytes) {
                ImportResources.account().checkpoint();
                var _ = file.write(zeros.clear());
            }
            Arena arena = Arena.ofConfined();
            var region =
                    new Region(arena, file.map(FileChannel.MapMode.READ_WRITE, 0, bytes, arena));
            open.add(region);
            return region;
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "Cannot write the temporary keys of the import");
        }
    }

    /** One mapped file. */
    final class Region {
        private final Arena arena;
        private final MemorySegment memory;

        private Region(Arena arena, MemorySegment memory) {
            this.arena = arena;
            this.memory = memory;
        }

        /** The file as consecutive buffers with up to this many longs. */
        LongBuffer[] parts(int slots) {
            long bytes = (long) Long.BYTES * slots;
            var parts = new LongBuffer[(int) Math.ceilDiv(memory.byteSize(), bytes)];
            Arrays.setAll(
                    parts,
                    i ->
                            memory.asSlice(
                                            i * bytes,
                                            Math.min(bytes, memory.byteSize() - i * bytes))
                                    .asByteBuffer()
                                    .order(ByteOrder.nativeOrder())
                                    .asLongBuffer());
            return parts;
        }

        void close() {
            if (open.remove(this)) {
                arena.close();
                disk.accept(-memory.byteSize());
            }
        }
    }
}
