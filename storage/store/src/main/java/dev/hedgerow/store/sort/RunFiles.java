package dev.hedgerow.store.sort;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.disk.RunStorage;
import dev.hedgerow.disk.SortBuffer;
import dev.hedgerow.disk.SortedRun;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.store.SpillFile;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.function.Consumer;

/** Stores each run in a temporary file. */
public record RunFiles(Path folder, String account) implements RunStorage {
    /** Charges the running request, also for the runs that other threads write. */
    public RunFiles(Path folder) {
        this(folder, ResourceAccount.current().owner());
    }

    @Override
    public SortedRun write(SortBuffer sorted) {
        return write(file -> file.add(sorted));
    }

    @Override
    public SortedRun write(Iterator<KeyedBytes> sorted) {
        return write(file -> sorted.forEachRemaining(each -> file.add(each.key(), each.value())));
    }

    private SortedRun write(Consumer<SpillFile> records) {
        var file = new SpillFile(folder, account);
        try {
            records.accept(file);
            return new FileRun(file, file.read(file.endSection()));
        } catch (RuntimeException | Error e) {
            file.close();
            throw e;
        }
    }

    private record FileRun(SpillFile file, Iterator<KeyedBytes> records) implements SortedRun {
        @Override
        public boolean hasNext() {
            return records.hasNext();
        }

        @Override
        public KeyedBytes next() {
            return records.next();
        }

        @Override
        public void close() {
            file.close();
        }
    }
}
