package dev.hedgerow.graph.commit;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.store.SpillFile;
import dev.hedgerow.store.SpillFile.Section;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Sorted records by type. They are written once and can be read repeatedly. The first stay in
 * memory, so that a small commit needs no file.
 */
public final class SortedRecords implements AutoCloseable {
    private static final int KEPT_BYTES_MAX = 1 << 20;

    /** The heap overhead of a record, besides its key and value. */
    private static final int RECORD_BYTES = 64;

    private final Path folder;
    private final Map<Integer, List<KeyedBytes>> kept = new HashMap<>();
    private final Map<Integer, Section> sections = new HashMap<>();
    private long keptBytes;
    private @Nullable SpillFile spillFile;
    private @Nullable EntityType last;
    private byte[] lastKey = {};

    public SortedRecords(Path folder) {
        this.folder = folder;
    }

    /** Appends a record. Those of a type are consecutive, and their keys ascend strictly. */
    public void add(EntityType type, byte[] key, byte[] value) {
        if (last != null && last.number() == type.number()) {
            assert Arrays.compareUnsigned(lastKey, key) < 0
                    : "the keys of " + type.name() + " do not ascend";
        } else {
            assert !sections.containsKey(type.number()) && !kept.containsKey(type.number())
                    : "the records of " + type.name() + " are not consecutive";
            if (last != null) {
                endSection(last);
            }
        }
        last = type;
        lastKey = key;
        if (keptBytes < KEPT_BYTES_MAX) {
            keptBytes += RECORD_BYTES + key.length + value.length;
            kept.computeIfAbsent(type.number(), _ -> new ArrayList<>())
                    .add(new KeyedBytes(key, value));
            return;
        }
        if (spillFile == null) {
            spillFile = new SpillFile(folder);
        }
        spillFile.add(key, value);
    }

    private void endSection(EntityType type) {
        if (spillFile != null) {
            sections.put(type.number(), spillFile.endSection());
        }
    }

    /** The records of the type. Nothing can be added afterwards. */
    public Iterator<KeyedBytes> of(EntityType type) {
        if (last != null) {
            endSection(last);
            last = null;
        }
        Section section = sections.get(type.number());
        Iterator<KeyedBytes> first = kept.getOrDefault(type.number(), List.of()).iterator();
        if (section == null) {
            return first;
        }
        Iterator<KeyedBytes> rest = Objects.requireNonNull(spillFile).read(section);
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return first.hasNext() || rest.hasNext();
            }

            @Override
            public KeyedBytes next() {
                return first.hasNext() ? first.next() : rest.next();
            }
        };
    }

    @Override
    public void close() {
        if (spillFile != null) {
            spillFile.close();
        }
    }
}
