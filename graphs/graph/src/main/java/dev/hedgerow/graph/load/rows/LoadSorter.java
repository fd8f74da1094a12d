package dev.hedgerow.graph.load.rows;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.commit.PeekingCursor;
import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.ExternalSorter;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sorts the records of {@link LoadedRow}. While they are new rows of empty types and there is
 * memory, it keeps them, so that they can become {@link RankedRows}. From the first other record
 * on, it is an {@link ExternalSorter}.
 */
public final class LoadSorter implements AutoCloseable {
    private final Schema schema;
    private final Predicate<EntityType> isEmpty;
    private final LoadRequest.Limits limits;
    private final LoadMemory memory;
    private final ExternalSorter sorter;
    private final Map<Integer, KeptType> types = new LinkedHashMap<>();
    private @Nullable RecordPages pages;
    private @Nullable KeptType last;

    /** The records of one type, in the order of their arrival. */
    private static final class KeptType {
        private final EntityType type;
        private final byte[] prefix;
        private int[] addresses = {};
        private int count;
        private boolean areWhole = true;

        KeptType(EntityType type) {
            this.type = type;
            prefix = SortKeys.prefix(type);
        }
    }

    /**
     * @param isEmpty whether the branch probably has no rows of a type; {@link #ranked} makes sure
     */
    public LoadSorter(Schema schema, Predicate<EntityType> isEmpty, GraphContext context) {
        this.schema = schema;
        this.isEmpty = isEmpty;
        limits = context.loads();
        memory = new LoadMemory(context);
        sorter = new ExternalSorter(limits.folder(), limits.partBytes());
        pages = new RecordPages(memory);
    }

    public void add(byte[] key, byte[] value) {
        if (pages == null || !keep(pages, key, value)) {
            spill();
            sorter.add(key, value);
        }
    }

    private boolean keep(RecordPages kept, byte[] key, byte[] value) {
        KeptType type = last != null && PeekingCursor.begins(key, last.prefix) ? last : typeOf(key);
        if (type == null || !LoadedRow.canBeNew(value)) {
            return false;
        }
        if (type.count == type.addresses.length) {
            int more = Math.max(16, type.count / 2);
            if (!memory.take((long) Integer.BYTES * more)) {
                return false;
            }
            type.addresses = Arrays.copyOf(type.addresses, type.count + more);
        }
        int address = kept.add(key, value);
        if (address == RecordPages.REFUSED) {
            return false;
        }
        type.addresses[type.count++] = address;
        type.areWhole &= LoadedRow.isWhole(value);
        return true;
    }

    /** Null if the type has rows. */
    private @Nullable KeptType typeOf(byte[] key) {

        last =
                types.computeIfAbsent(
                        SortKeys.type(key),
                        number ->
                                schema.find(number)
                                        .filter(type -> isEmpty(type, isEmpty))
                                        .map(KeptType::new)
                                        .orElse(null));
        return last;
    }

    /** The ends of relationships are only looked for among the loaded nodes. */
    private static boolean isEmpty(EntityType type, Predicate<EntityType> isEmpty) {
        return type instanceof EdgeType edge
                ? isEmpty.test(edge) && isEmpty.test(edge.from()) && isEmpty.test(edge.to())
                : isEmpty.test(type);
    }

    private void spill() {
        if (pages != null) {
            for (KeptType type : types.values()) {
                pages.copy(
                        Arrays.copyOf(type.addresses, type.count),
                        record -> sorter.add(record.key(), record.value()));
            }
            release();
        }
    }

    private void release() {
        pages = null;
        last = null;
        types.clear();
        memory.close();
    }

    /** All records in key order. They can be read once. */
    public Iterator<KeyedBytes> sorted() {
        spill();
        return sorter.sorted();
    }

    /**
     * The records as a first load into a state. Empty if they are none, if a key is repeated, if an
     * end is missing, or if there is no memory: then the caller reads them {@link #sorted}.
     */
    public Optional<RankedRows> ranked(BranchOverlay branch) {
        if (pages == null
                || types.isEmpty()
                || !types.values().stream().allMatch(each -> isEmpty(each.type, branch::isEmpty))) {
            return Optional.empty();
        }
        return RankedRows.of(
                pages,
                types.values().stream()
                        .map(each ->
                                new RankedRows.Unsorted(
                                        each.type, each.addresses, each.count, each.areWhole))
                        .toList(),
                memory,
                limits);
    }

    @Override
    public void close() {
        release();
        sorter.close();
    }
}
