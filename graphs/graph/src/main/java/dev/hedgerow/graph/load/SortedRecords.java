package dev.hedgerow.graph.load;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.store.SpillFile;
import dev.hedgerow.store.SpillFile.Section;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sorted records by type. They are written once and can be read repeatedly. */
public final class SortedRecords implements AutoCloseable {
    private final SpillFile spillFile;
    private final Map<Integer, Section> sections = new HashMap<>();
    private @Nullable EntityType last;

    public SortedRecords(Path folder) {
        spillFile = new SpillFile(folder);
    }

    /** Appends a record. Its type is that of the last record, or a new one. */
    public void add(EntityType type, byte[] key, byte[] value) {
        if (last != null && last.number() != type.number()) {
            endSection(last);
        }
        last = type;
        spillFile.add(key, value);
    }

    private void endSection(EntityType type) {
        sections.put(type.number(), spillFile.endSection());
    }

    /** The records of the type. Nothing can be added afterwards. */
    public Iterator<KeyedBytes> of(EntityType type) {
        if (last != null) {
            endSection(last);
            last = null;
        }
        Section section = sections.get(type.number());
        return section == null ? Collections.emptyIterator() : spillFile.read(section);
    }

    @Override
    public void close() {
        spillFile.close();
    }
}
