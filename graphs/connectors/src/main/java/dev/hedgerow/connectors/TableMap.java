package dev.hedgerow.connectors;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What one table or SQL query becomes in a graph. Users edit a list of these as JSON: the mapping.
 *
 * @param table {@code schema.table}; for a query, a name of its own
 * @param type the node type, or the relationship type of a join table. A query with the type of a
 *     table <i>extends</i> that table's nodes by its columns
 * @param key the columns that identify a row
 * @param references foreign keys, each a relationship type
 * @param ends the two foreign keys of a join table, whose rows are relationships; otherwise empty
 * @param shared whether every tenant may have all its rows, although it has no tenant column
 * @param parent the foreign key to the row from which a row inherits its tenant
 * @param renamedTo the name that it has if the database lacks {@code table}
 * @param renamedColumns by the old name of a column, the new one. The database can have either
 * @param nextQuery replaces a query that the database no longer accepts
 * @param reads of a query in a followed source, as the database has found them
 */
public record TableMap(
        String table,
        Optional<String> query,
        String type,
        List<String> key,
        List<Column> columns,
        List<Computed> computed,
        List<Reference> references,
        List<ForeignKey> ends,
        Optional<Boolean> shared,
        Optional<ForeignKey> parent,
        Optional<String> renamedTo,
        Map<String, String> renamedColumns,
        Optional<String> nextQuery,
        List<Read> reads) {
    /** Supplies defaults for the members that stored mappings can lack. */
    public TableMap {
        computed = Objects.requireNonNullElse(computed, List.of());
        renamedColumns = Objects.requireNonNullElse(renamedColumns, Map.of());
        reads = Objects.requireNonNullElse(reads, List.of());
    }

    /**
     * @param declared its type in the database when it was mapped
     * @param property empty to leave the column out
     * @param type in the schema language; empty if the declared type is unknown
     */
    public record Column(
            String name,
            Optional<String> declared,
            Optional<String> property,
            Optional<String> type) {
        public Column as(Optional<String> otherProperty, Optional<String> otherType) {
            return new Column(name, declared, otherProperty, otherType);
        }
    }

    /**
     * @param expression Cypher, whose variables are the columns of the row
     */
    public record Computed(String property, String type, String expression) {}

    /**
     * @param columns in the order of the target's key
     */
    public record ForeignKey(List<String> columns, String target) {}

    /** A {@link ForeignKey} with the name of its relationship type. */
    public record Reference(String edge, List<String> columns, String target) {
        public ForeignKey key() {
            return new ForeignKey(columns, target);
        }
    }

    /**
     * A table or view on which a query depends.
     *
     * @param allRows false if only the rows of the graph's tenant matter, and the log shows those
     */
    public record Read(String table, boolean allRows) {}

    /** A table with defaults for the members that only users set, such as {@code computed}. */
    public static TableMap of(
            String table,
            String type,
            List<String> key,
            List<Column> columns,
            List<Reference> references,
            List<ForeignKey> ends) {
        return new TableMap(
                table,
                Optional.empty(),
                type,
                key,
                columns,
                List.of(),
                references,
                ends,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                Optional.empty(),
                List.of());
    }

    /** Whether the names include {@link #table} or {@link #renamedTo}. */
    public boolean isAmong(Collection<String> names) {
        return names.contains(table) || renamedTo.filter(names::contains).isPresent();
    }

    /** Finds a renamed column by either name. */
    public Optional<Column> column(String name) {
        return named(name).or(() -> otherName(name).flatMap(this::named));
    }

    private Optional<Column> named(String name) {
        return columns.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /** The new name of a column for its old one, and the old one for the new. */
    public Optional<String> otherName(String column) {
        return Optional.ofNullable(renamedColumns.get(column)).or(() -> oldName(column));
    }

    public Optional<String> oldName(String column) {
        return renamedColumns.entrySet().stream()
                .filter(each -> each.getValue().equals(column))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** The columns that are not left out. */
    public List<Column> mapped() {
        return columns.stream().filter(each -> each.property().isPresent()).toList();
    }

    /**
     * The columns to read: the mapped ones, and the inputs of expressions, which are the only
     * unmapped columns with a type.
     */
    public List<Column> selected() {
        return columns.stream()
                .filter(each ->
                        each.property().isPresent()
                                || (!computed.isEmpty() && each.type().isPresent()))
                .toList();
    }

    /** The columns that become properties. A relationship has its foreign keys as its ends. */
    public List<Column> stored() {
        List<String> own = ownKey();
        return mapped().stream()
                .filter(each -> own.contains(each.name()) || !isInEnd(each.name()))
                .toList();
    }

    /**
     * The key columns that are stored as properties; none if the ends of a relationship are its
     * whole key.
     */
    public List<String> ownKey() {
        return ends.isEmpty()
                        || ends.stream()
                                .flatMap(end -> end.columns().stream())
                                .anyMatch(each -> !key.contains(each))
                        || !key.stream().allMatch(this::isInEnd)
                ? key
                : List.of();
    }

    private boolean isInEnd(String column) {
        return ends.stream().anyMatch(end -> end.columns().contains(column));
    }

    /** The foreign keys of its {@link #ends} and {@link #references}. */
    public List<ForeignKey> links() {
        return Stream.concat(ends.stream(), references.stream().map(Reference::key)).toList();
    }

    /** The names of the columns that are left out. */
    public List<String> leftOut() {
        return columns.stream()
                .filter(each -> each.property().isEmpty())
                .map(Column::name)
                .toList();
    }

    public TableMap withColumns(List<Column> others) {
        return with(key, others, references);
    }

    public TableMap with(
            List<String> otherKey, List<Column> otherColumns, List<Reference> otherReferences) {
        return new TableMap(
                table,
                query,
                type,
                otherKey,
                otherColumns,
                computed,
                otherReferences,
                ends,
                shared,
                parent,
                renamedTo,
                renamedColumns,
                nextQuery,
                reads);
    }

    public TableMap withParent(ForeignKey other) {
        return new TableMap(
                table,
                query,
                type,
                key,
                columns,
                computed,
                references,
                ends,
                shared,
                Optional.of(other),
                renamedTo,
                renamedColumns,
                nextQuery,
                reads);
    }

    public TableMap withReads(List<Read> others) {
        return new TableMap(
                table,
                query,
                type,
                key,
                columns,
                computed,
                references,
                ends,
                shared,
                parent,
                renamedTo,
                renamedColumns,
                nextQuery,
                others);
    }

    /**
     * Exchanges {@link #query} and {@link #nextQuery}, so that a rollback of the database is
     * followed too.
     */
    public TableMap withNextQuery(Map<String, String> renames) {
        var all = new TreeMap<>(renames);
        all.putAll(renamedColumns);
        return new TableMap(
                table,
                nextQuery,
                type,
                key,
                columns,
                computed,
                references,
                ends,
                shared,
                parent,
                renamedTo,
                all,
                query,
                reads);
    }

    /** With other names for its columns, and for itself and the tables to which it refers. */
    public TableMap renamed(UnaryOperator<String> ofColumn, UnaryOperator<String> ofTable) {
        UnaryOperator<List<String>> all = names -> names.stream().map(ofColumn).toList();
        UnaryOperator<ForeignKey> link =
                each -> new ForeignKey(all.apply(each.columns()), ofTable.apply(each.target()));
        String name = ofTable.apply(table);
        return new TableMap(
                name,
                query,
                type,
                all.apply(key),
                columns.stream()
                        .map(each ->
                                new Column(
                                        ofColumn.apply(each.name()),
                                        each.declared(),
                                        each.property(),
                                        each.type()))
                        .toList(),
                computed,
                references.stream()
                        .map(each ->
                                new Reference(
                                        each.edge(),
                                        all.apply(each.columns()),
                                        ofTable.apply(each.target())))
                        .toList(),
                ends.stream().map(link).toList(),
                shared,
                parent.map(link),
                name.equals(table) ? renamedTo : Optional.of(table),
                renamedColumns,
                nextQuery,
                reads);
    }
}
