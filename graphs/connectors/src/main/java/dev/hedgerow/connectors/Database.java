package dev.hedgerow.connectors;

import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One session with a database. Not thread-safe. Failures name the database, and never its password.
 */
public interface Database extends AutoCloseable {
    /**
     * The catalog's entry for a table or query.
     *
     * @param key of a table with a primary key; otherwise empty
     * @param foreignKeys those that refer to a primary key
     * @param links all its foreign keys, also those that refer to other columns
     * @param children tables that inherit from it, whose rows {@link #rows} leaves out
     * @param notes what a user should know about it
     */
    record Table(
            String name,
            List<TableMap.Column> columns,
            List<String> key,
            List<TableMap.ForeignKey> foreignKeys,
            List<TableMap.ForeignKey> links,
            List<String> children,
            List<String> notes) {}

    /** Restricts every table that has the column to the rows with this value. */
    record Tenant(String column, String value) {}

    /** A foreign key to the parent row, from which a row inherits its tenant. */
    record Link(List<String> columns, TableMap parent) {}

    /**
     * The rows of a table that belong to a tenant.
     *
     * @param path leads to the table with the tenant column; empty if that is the table itself
     */
    record Filter(List<Link> path, Tenant tenant) {}

    /** The names of all tables, as {@code schema.table}. */
    List<String> tables();

    /** Empty if there is no such table. Every column is mapped to a property of its own name. */
    Optional<Table> describe(String table, Optional<String> query);

    /** Whether a query is valid. The session stays usable. */
    default boolean accepts(String query) {
        return false;
    }

    /** Whether columns exist only while rows have values for them. */
    default boolean isSchemaless() {
        return false;
    }

    /** The rows at the session's snapshot, as raw values by the names of the selected columns. */
    Iterator<Map<String, @Nullable Object>> rows(TableMap table, Optional<Filter> filter);

    /**
     * The left join of a table with the query that extends it: one row of the query, or nulls, for
     * each row of the table. Only a database that accepts queries must implement it.
     */
    default Iterator<Map<String, @Nullable Object>> extension(
            TableMap query, Optional<Filter> filter, TableMap base, Optional<Filter> ofBase) {
        throw new UnsupportedOperationException();
    }

    @Override
    void close();
}
