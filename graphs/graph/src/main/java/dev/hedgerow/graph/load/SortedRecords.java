package dev.hedgerow.graph.load;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.store.SpillFile;
import dev.hedgerow.store.SpillFile.Section;
import java.nio.file.Path;
import java.util.Arrays;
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
    private byte[] lastKey = {};

    public SortedRecords(Path folder) {
        spillFile = new SpillFile(folder);
    }

    /** Appends a record. Those of a type are consecutive, and their keys ascend strictly. */
    public void add(EntityType type, byte[] key, byte[] value) {
        if (last != null && last.number() == type.number()) {
            assert Arrays.compareUnsigned(lastKey, key) < 0
                    : "the keys of " + type.name() + " do not ascend";
        } else {
            assert !sections.containsKey(type.number())
                    : "the records of " + type.name() + " are not consecutive";
            if (last != null) {
                endSection(last);
            }
        }
        last = type;
        lastKey = key;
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
