package dev.hedgerow.dynamodb.reference;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A simple model of all tables of a server and their backups: every change is complete at once. */
final class TableModel {
    final NavigableMap<String, Table> tables = new TreeMap<>();

    /** The backups by the ARNs in responses. */
    final Map<String, Backup> backups = new LinkedHashMap<>();

    /** The newest backup, if its ARN is not known yet. */
    @Nullable Backup made;

    /** The request that must follow next, such as the one for the next page. */
    @Nullable TableRequest next;

    /** Records all tables that can be restored to a time without concurrent changes. */
    void mark(long millis) {
        for (Table table : tables.values()) {
            if (table.recoverable) {
                table.moments.put(millis, table.restored());
            }
        }
    }

    /** A table with a string as its key. */
    static final class Table {
        /** The provisioned units; null for an on-demand table. */
        Optional<Units> units = Optional.empty();

        boolean isProtected;
        Optional<String> expiry = Optional.empty();
        Optional<String> stream = Optional.empty();
        boolean recoverable;

        /** Whether it has an index on the string {@code g}. */
        boolean indexed;

        final NavigableMap<String, String> tags = new TreeMap<>();
        final NavigableMap<String, Integer> items = new TreeMap<>();

        /** The states at some times to which it can be restored, by milliseconds. */
        final NavigableMap<Long, Table> moments = new TreeMap<>();

        /**
         * The table that a restore of this one creates: with its items and few other properties.
         */
        Table restored() {
            var copy = new Table();
            copy.units = units;
            copy.indexed = indexed;
            copy.items.putAll(items);
            return copy;
        }
    }

    /** Units of throughput. */
    record Units(int reads, int writes) {}

    /**
     * A backup.
     *
     * @param then the table at the time of the backup
     */
    record Backup(String name, String table, Table then) {}

    Table require(String name) {
        Table table = tables.get(name);
        if (table == null) {
            throw new ModelError(
                    "Requested resource not found: Table: %s not found".formatted(name));
        }
        return table;
    }
}
