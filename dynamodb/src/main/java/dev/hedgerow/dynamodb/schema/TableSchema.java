package dev.hedgerow.dynamodb.schema;

import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.dynamodb.value.Type;
import dev.hedgerow.dynamodb.value.Value;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The stored description of a table.
 *
 * @param id never used again; the keys of its items begin with it
 * @param createdMillis since 1970
 * @param indexes in the order of their names
 */
public record TableSchema(
        String name,
        long id,
        State state,
        long createdMillis,
        KeySchema keys,
        List<IndexSchema> indexes,
        TableSettings settings) {

    /** The lifecycle state of a table. */
    public enum State {
        CREATING,
        ACTIVE,
        UPDATING,
        DELETING;

        public boolean isActive() {
            return this == ACTIVE || this == UPDATING;
        }
    }

    public Optional<IndexSchema> index(String name) {
        return indexes.stream().filter(index -> index.name().equals(name)).findFirst();
    }

    public List<IndexSchema> indexes(IndexSchema.Kind kind) {
        return indexes.stream().filter(index -> index.kind() == kind).toList();
    }

    /** The names of the key's attributes. */
    public Set<String> keyNames() {
        return names(keys);
    }

    /**
     * The names of the attributes that determine the position in the index: its key and the table's
     * key.
     */
    public Set<String> keyNames(IndexSchema index) {
        Set<String> names = names(keys);
        names.addAll(names(index.keys()));
        return names;
    }

    /** The attributes that determine the position of an item in its table or index. */
    public Map<String, Value> place(Optional<IndexSchema> index, StoredItem item) {
        var place = new LinkedHashMap<String, Value>();
        for (String name : index.map(this::keyNames).orElseGet(this::keyNames)) {
            place.put(name, item.attribute(name).orElseThrow());
        }
        return place;
    }

    private static Set<String> names(KeySchema keys) {
        var names = new LinkedHashSet<String>();
        for (KeyAttribute key : keys.all()) {
            names.add(key.name());
        }
        return names;
    }

    /** All attributes in keys of the table or of an index, and those that searches compare. */
    public Map<String, Type> keyTypes() {
        var types = new LinkedHashMap<String, Type>();
        keys.all().forEach(key -> types.put(key.name(), key.type()));
        for (IndexSchema index : indexes) {
            index.keys().all().forEach(key -> types.put(key.name(), key.type()));
            index.vector()
                    .ifPresent(vector ->
                            vector.search()
                                    .forEach(each ->
                                            types.put(each.name(), each.attribute().type())));
        }
        return types;
    }

    /** The indexes that must be updated with an item. */
    public List<IndexSchema> maintainedIndexes() {
        if (indexes.isEmpty()) {
            return indexes;
        }
        return indexes.stream()
                .filter(index -> index.state() != IndexSchema.State.DELETING)
                .toList();
    }

    /** The size that consumes capacity when an item of the table itself is read or written. */
    public int countedSize(StoredItem item) {
        int size = item.size();
        var vectors = new HashSet<String>();
        for (IndexSchema index : indexes) {
            if (index.vector().isPresent() && vectors.add(index.vector().get().attribute())) {
                size -= index.vector().get().uncountedBytes(item);
            }
        }
        return size;
    }

    /** Whether a write of an item also writes index entries or stream records. */
    public boolean hasIndexesOrStreams() {
        return !indexes.isEmpty() || settings.expiry().isPresent() || settings.stream().isPresent();
    }

    public TableSchema with(State next) {
        return new TableSchema(name, id, next, createdMillis, keys, indexes, settings);
    }

    public TableSchema with(TableSettings next) {
        return new TableSchema(name, id, state, createdMillis, keys, indexes, next);
    }

    /** This table with an additional or replaced index. */
    public TableSchema with(IndexSchema index) {
        return with(
                Stream.concat(others(index.name()), Stream.of(index))
                        .sorted(Comparator.comparing(IndexSchema::name))
                        .toList());
    }

    public TableSchema without(String index) {
        return with(others(index).toList());
    }

    private Stream<IndexSchema> others(String index) {
        return indexes.stream().filter(other -> !other.name().equals(index));
    }

    private TableSchema with(List<IndexSchema> next) {
        return new TableSchema(name, id, state, createdMillis, keys, next, settings);
    }

    /**
     * The table in the state ACTIVE, unless an index must still be deleted. Backfills can be in
     * progress.
     */
    public TableSchema activated() {
        if (state == State.DELETING) {
            return this;
        }
        TableSchema next = this;
        boolean goes = false;
        for (IndexSchema index : indexes) {
            if (index.state() == IndexSchema.State.CREATING) {
                next = next.with(index.with(IndexSchema.State.BACKFILLING));
            }
            goes |= index.state() == IndexSchema.State.DELETING;
        }
        return goes ? next : next.with(State.ACTIVE);
    }

    /**
     * Whether an operation still has to complete a state change of the table or of one of its
     * parts.
     */
    public boolean isTransitioning() {
        boolean expiring =
                settings.expiry().filter(e -> e.state() != TimeToLive.State.ENABLED).isPresent();
        boolean indexing = indexes.stream().anyMatch(i -> i.state() != IndexSchema.State.ACTIVE);
        return state != State.ACTIVE || expiring || indexing;
    }
}
