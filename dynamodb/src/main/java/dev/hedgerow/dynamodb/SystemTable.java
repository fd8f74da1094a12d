package dev.hedgerow.dynamodb;

import dev.hedgerow.store.Reader;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A table that shows rows of another layer. It is read like any other table, at the timestamp of
 * the request, and cannot be written. Its keys are strings.
 */
public interface SystemTable {
    String name();

    /** The name of the key attribute. Its value is unique. */
    String key();

    /** Global indexes. Each contains all attributes of the items that have both of its keys. */
    List<Index> indexes();

    /**
     * The attributes of one row by name: strings, integers, booleans, and lists and maps of these.
     */
    Optional<Map<String, Object>> find(Reader reader, String key);

    /** At most {@code limit} rows after the given one, ordered by key. */
    List<Map<String, Object>> rows(Reader reader, Optional<String> after, int limit);

    /**
     * A page of rows that contains all entries of one partition of an index. By default it contains
     * all rows; a table can override it with a faster search.
     */
    default Rows rows(Reader reader, Index index, String hash, Optional<String> after, int limit) {
        List<Map<String, Object>> rows = rows(reader, after, limit);
        return new Rows(
                rows,
                rows.size() < limit
                        ? Optional.empty()
                        : Optional.of(String.valueOf(rows.getLast().get(key()))));
    }

    /** The index entries of a row. By default each row has one. */
    default List<Map<String, Object>> entries(Index index, Map<String, Object> row) {
        return List.of(row);
    }

    /**
     * A page of rows.
     *
     * @param next the position of the next page for the table; empty on the last page
     */
    record Rows(List<Map<String, Object>> rows, Optional<String> next) {}

    /**
     * A global index over two string attributes.
     *
     * @param hash the partition key
     * @param range the sort key
     */
    record Index(String name, String hash, String range) {}
}
