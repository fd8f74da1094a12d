package dev.hedgerow.service.source;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/** Records of one type by id, stored as JSON under {@code (name, id)}. */
public record Column<T extends Record>(String name, Class<T> type) {
    static final Subspace SPACE = new Subspace(29, "sources");
    private static final JsonMapper JSON = new JsonMapper();

    Key key(String id) {
        return SPACE.key(name, id);
    }

    KeyRange range() {
        return KeyRange.below(SPACE, Tuple.of(name));
    }

    public Optional<T> find(Reader reader, String id) {
        return reader.get(key(id)).map(entry -> decode(entry.value()));
    }

    /** For a row that exists as long as its source does. */
    public T require(Reader reader, String id) {
        return find(reader, id)
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.NOT_FOUND,
                                "The graph has no source; 'hedgerow source add' gives it one"));
    }

    public Map<String, T> all(Reader reader) {
        var all = new LinkedHashMap<String, T>();
        reader.stream(range())
                .forEach(entry -> all.put(entry.key().tuple().string(1), decode(entry.value())));
        return all;
    }

    public T put(Transaction tx, String id, T value) {
        tx.put(key(id), encode(value));
        return value;
    }

    public void delete(Transaction tx, String id) {
        tx.delete(key(id));
    }

    T decode(byte[] stored) {
        return JSON.readValue(stored, type);
    }

    byte[] encode(T value) {
        return JSON.writeValueAsBytes(value);
    }
}
