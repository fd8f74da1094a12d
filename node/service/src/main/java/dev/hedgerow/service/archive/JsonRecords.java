package dev.hedgerow.service.archive;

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

/** Records of one type by id, stored as JSON under {@code (name, id)}. */
public record JsonRecords<T>(String name, Class<T> type) {
    private static final Subspace SPACE = new Subspace(32, "archives");

    Key key(String id) {
        return SPACE.key(name, id);
    }

    public KeyRange range() {
        return KeyRange.below(SPACE, Tuple.of(name));
    }

    public Optional<T> find(Reader reader, String id) {
        return reader.get(key(id)).map(row -> JsonMapper.shared().readValue(row.value(), type));
    }

    public Map<String, T> all(Store store) {
        var all = new LinkedHashMap<String, T>();
        try (var now = store.snapshot()) {
            now.stream(range())
                    .forEach(row ->
                            all.put(
                                    row.key().tuple().string(1),
                                    JsonMapper.shared().readValue(row.value(), type)));
        }
        return all;
    }

    public T put(Transaction tx, String id, T value) {
        tx.put(key(id), JsonMapper.shared().writeValueAsBytes(value));
        return value;
    }

    public void delete(Transaction tx, String id) {
        tx.delete(key(id));
    }
}
