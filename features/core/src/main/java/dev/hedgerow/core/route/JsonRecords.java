package dev.hedgerow.core.route;

import dev.hedgerow.operations.StoredJson;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/** Records of one type, as JSON under the keys {@code (name, id)} of a subspace. */
public record JsonRecords<T>(Subspace space, String name, Class<T> type) {

    public Key key(String id) {
        return space.key(name, id);
    }

    public KeyRange range() {
        return KeyRange.below(space, Tuple.of(name));
    }

    public Optional<T> find(Reader reader, String id) {
        return reader.get(key(id)).map(row -> decode(row.value()));
    }

    /** By id, in their order. */
    public Map<String, T> all(Reader reader) {
        var all = new LinkedHashMap<String, T>();
        reader.stream(range())
                .forEach(row -> all.put(row.key().tuple().string(1), decode(row.value())));
        return all;
    }

    public Map<String, T> all(Store store) {
        try (var now = store.snapshot()) {
            return all(now);
        }
    }

    public T decode(byte[] stored) {
        return JsonMapper.shared().readValue(stored, type);
    }

    /** Encodes a value with the unknown fields of a stored record. */
    public byte[] rewrite(byte[] stored, T value) {
        return StoredJson.rewrite(stored, encode(value), this::roundTrip);
    }

    private byte[] roundTrip(byte[] stored) {
        return encode(decode(stored));
    }

    private byte[] encode(T value) {
        return JsonMapper.shared().writeValueAsBytes(value);
    }

    public T put(Transaction tx, String id, T value) {
        StoredJson.update(tx, key(id), encode(value), this::roundTrip);
        return value;
    }

    public void delete(Transaction tx, String id) {
        tx.delete(key(id));
    }
}
