package dev.hedgerow.connectors.jdbc;

import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.connectors.mapper.Declarations;
import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.schema.ValueType;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One read-only transaction. */
public final class JdbcDatabase implements Database {
    private static final int FETCH_ROWS = 1_000;
    private static final int FIRST_FETCH_ROWS = 16;
    private static final long FETCH_BYTES = 4 << 20;

    private final SqlSession session;
    private final Dialect dialect;
    private final Map<String, Dialect.Relation> relations = new TreeMap<>();

    /**
     * @param session has begun the transaction
     */
    public JdbcDatabase(SqlSession session, Dialect dialect) {
        this.session = session;
        this.dialect = dialect;
        dialect.tables(session).forEach(each -> relations.put(each.name(), each));
    }

    @Override
    public List<String> tables() {
        return List.copyOf(relations.keySet());
    }

    @Override
    public Optional<Table> describe(String table, Optional<String> query) {
        Dialect.Relation relation = query.isPresent() ? null : relations.get(table);
        if (relation == null && query.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                session.call(connection -> {
                    var notes = new ArrayList<String>();
                    List<TableMap.Column> columns = columns(connection, from(table, query));
                    columns.stream()
                            .filter(each -> each.type().orElse("").contains(Dialect.ANY_DECIMAL))
                            .forEach(each ->
                                    notes.add(
                                            "%s.%s becomes %s; a value with more digits is rejected"
                                                    .formatted(
                                                            table,
                                                            each.name(),
                                                            Dialect.ANY_DECIMAL)));
                    if (relation == null) {
                        return new Table(
                                table, columns, List.of(), List.of(), List.of(), List.of(), notes);
                    }
                    List<String> order = columns.stream().map(TableMap.Column::name).toList();
                    var links = new ArrayList<TableMap.ForeignKey>();
                    List<TableMap.ForeignKey> keys =
                            foreignKeys(connection, relation, links, notes).stream()
                                    .distinct()
                                    .sorted(
                                            Comparator.comparingInt(key ->
                                                    key.columns().stream()
                                                            .mapToInt(order::indexOf)
                                                            .sum()))
                                    .toList();
                    return new Table(
                            table,
                            columns,
                            key(connection, relation),
                            keys,
                            links,
                            dialect.children(session, relation),
                            notes);
                }));
    }

    @Override
    public boolean accepts(String query) {
        Savepoint before = session.call(Connection::setSavepoint);
        try {
            return describe("a table", Optional.of(query)).isPresent();
        } catch (HedgerowException e) {
            if (e.failure() != Failure.INVALID_REQUEST) {
                throw e;
            }
            return session.call(connection -> {
                connection.rollback(before);
                return false;
            });
        }
    }

    private String from(String table, Optional<String> query) {
        if (query.orElse("").contains(";")) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The query for %s must be a single SELECT without a semicolon"
                            .formatted(table));
        }
        return query.map(text -> "(" + text + "\n) q")
                .orElseGet(() -> Objects.requireNonNull(relations.get(table)).sql());
    }

    private List<TableMap.Column> columns(Connection connection, String from) throws SQLException {
        try (var statement = connection.prepareStatement("SELECT * FROM " + from + " WHERE 1 = 0");
                ResultSet none = statement.executeQuery()) {
            ResultSetMetaData result = none.getMetaData();
            var columns = new ArrayList<TableMap.Column>();
            for (int i = 1; i <= result.getColumnCount(); i++) {
                Optional<String> type = dialect.type(result, i);
                String digits =
                        type.orElse("").contains("Decimal")
                                ? "(%d,%d)".formatted(result.getPrecision(i), result.getScale(i))
                                : result.getColumnTypeName(i).equals("bpchar")
                                        ? "(%d)".formatted(result.getPrecision(i))
                                        : "";
                columns.add(
                        new TableMap.Column(
                                result.getColumnLabel(i),
                                Optional.of(result.getColumnTypeName(i) + digits),
                                Optional.of(result.getColumnLabel(i)),
                                type));
            }
            return columns;
        }
    }

    private static List<String> key(Connection connection, Dialect.Relation table)
            throws SQLException {
        var columns = new TreeMap<Integer, String>();
        try (ResultSet row =
                connection
                        .getMetaData()
                        .getPrimaryKeys(table.catalog(), table.schema(), table.table())) {
            while (row.next()) {
                columns.put(row.getInt("KEY_SEQ"), row.getString("COLUMN_NAME"));
            }
        }
        return List.copyOf(columns.values());
    }

    private List<TableMap.ForeignKey> foreignKeys(
            Connection connection,
            Dialect.Relation table,
            List<TableMap.ForeignKey> links,
            List<String> notes)
            throws SQLException {
        record Named(String constraint, Dialect.Relation target) {}
        var byTargetColumn = new LinkedHashMap<Named, Map<String, String>>();
        try (ResultSet row =
                connection
                        .getMetaData()
                        .getImportedKeys(table.catalog(), table.schema(), table.table())) {
            while (row.next()) {
                // the copies of a constraint for each partition of its target have no relation
                Dialect.Relation target =
                        relations.get(
                                Dialect.Relation.name(
                                        row.getString("PKTABLE_CAT"),
                                        row.getString("PKTABLE_SCHEM"),
                                        row.getString("PKTABLE_NAME")));
                if (target != null) {
                    byTargetColumn
                            .computeIfAbsent(
                                    new Named(String.valueOf(row.getString("FK_NAME")), target),
                                    _ -> new TreeMap<>())
                            .put(row.getString("PKCOLUMN_NAME"), row.getString("FKCOLUMN_NAME"));
                }
            }
        }
        var keys = new ArrayList<TableMap.ForeignKey>();
        for (var each : byTargetColumn.entrySet()) {
            Dialect.Relation target = each.getKey().target();
            links.add(
                    new TableMap.ForeignKey(List.copyOf(each.getValue().values()), target.name()));
            List<String> key = key(connection, target);
            if (each.getValue().keySet().equals(ValueMap.setOf(key))) {
                keys.add(
                        new TableMap.ForeignKey(
                                key.stream()
                                        .map(name ->
                                                Objects.requireNonNull(each.getValue().get(name)))
                                        .toList(),
                                target.name()));
            } else {
                notes.add(
                        "%s%s is not mapped to a relationship, because it does not refer to the primary key of %s"
                                .formatted(table.name(), each.getValue().values(), target.name()));
            }
        }
        return keys;
    }

    @Override
    public Iterator<Map<String, @Nullable Object>> rows(TableMap table, Optional<Filter> filter) {
        var columns =
                new ArrayList<>(table.selected().stream().map(TableMap.Column::name).toList());
        Optional<Tenant> tenant = filter.filter(each -> each.path().isEmpty()).map(Filter::tenant);
        tenant.ifPresent(each -> columns.add(each.column()));
        return rows(
                table,
                session.call(connection -> select(connection, table, columns, filter)),
                filter.stream().toList(),
                tenant);
    }

    @Override
    public Iterator<Map<String, @Nullable Object>> extension(
            TableMap query, Optional<Filter> filter, TableMap base, Optional<Filter> ofBase) {
        List<String> names = query.selected().stream().map(TableMap.Column::name).toList();
        String sql =
                session.call(connection -> {
                    var columns = new StringJoiner(", ");
                    var join = new StringJoiner(" AND ");
                    for (String name : names) {
                        String column = "e." + Dialect.quoted(connection, name);
                        if (query.key().contains(name)) {
                            String key =
                                    "b."
                                            + Dialect.quoted(
                                                    connection,
                                                    base.key().get(query.key().indexOf(name)));
                            join.add(column + " = " + key);
                            column = key;
                        }
                        columns.add(column);
                    }
                    return "SELECT %s FROM (%s) b LEFT JOIN (%s) e ON %s"
                            .formatted(
                                    columns,
                                    select(connection, base, base.key(), ofBase),
                                    select(connection, query, names, filter),
                                    join);
                });
        return rows(
                query,
                sql,
                Stream.concat(ofBase.stream(), filter.stream()).toList(),
                Optional.empty());
    }

    /**
     * @param filters one for each parameter of the SQL, which is bound to its tenant
     * @param tenant present if the result has the tenant column after the selected ones
     */
    private Iterator<Map<String, @Nullable Object>> rows(
            TableMap table, String sql, List<Filter> filters, Optional<Tenant> tenant) {
        PreparedStatement statement =
                session.call(connection -> {
                    PreparedStatement prepared = connection.prepareStatement(sql);
                    prepared.setFetchSize(FIRST_FETCH_ROWS);
                    for (int i = 0; i < filters.size(); i++) {
                        dialect.bind(prepared, i + 1, filters.get(i).tenant().value());
                    }
                    return prepared;
                });
        var cursor =
                new Cursor(table, tenant, statement, session.call(_ -> statement.executeQuery()));
        return Stream.generate(() -> session.call(_ -> cursor.next()))
                .takeWhile(Optional::isPresent)
                .map(Optional::get)
                .iterator();
    }

    private String select(
            Connection connection, TableMap table, List<String> columns, Optional<Filter> filter)
            throws SQLException {
        String all =
                "SELECT "
                        + quoted(connection, columns)
                        + " FROM "
                        + from(table.table(), table.query());
        if (filter.isEmpty()) {
            return all;
        }
        List<Link> path = filter.get().path();
        Tenant tenant = filter.get().tenant();
        if (path.isEmpty()) {
            return all + " WHERE " + Dialect.quoted(connection, tenant.column()) + " = ?";
        }
        TableMap parent = path.getFirst().parent();
        return "%s WHERE (%s) IN (%s)"
                .formatted(
                        all,
                        quoted(connection, path.getFirst().columns()),
                        select(
                                connection,
                                parent,
                                parent.key(),
                                Optional.of(new Filter(path.subList(1, path.size()), tenant))));
    }

    private static String quoted(Connection connection, List<String> names) throws SQLException {
        var list = new StringJoiner(", ");
        for (String name : names) {
            list.add(Dialect.quoted(connection, name));
        }
        return list.toString();
    }

    private final class Cursor {
        private final List<TableMap.Column> columns;
        private final List<ValueType> types;
        private final Optional<Tenant> tenant;
        private final PreparedStatement statement;
        private final ResultSet result;
        private long widest;

        Cursor(
                TableMap table,
                Optional<Tenant> tenant,
                PreparedStatement statement,
                ResultSet result) {
            this.columns = table.selected();
            this.types = columns.stream().map(Declarations::type).toList();
            this.tenant = tenant;
            this.statement = statement;
            this.result = result;
        }

        Optional<Map<String, @Nullable Object>> next() throws SQLException {
            if (!result.next()) {
                statement.close();
                return Optional.empty();
            }
            var row = new HashMap<String, @Nullable Object>();
            long bytes = 0;
            for (int i = 0; i < columns.size(); i++) {
                Object value = dialect.value(result, i + 1, types.get(i));
                row.put(columns.get(i).name(), value);
                bytes +=
                        16
                                + (value instanceof Blob blob
                                        ? 2L * blob.bytes().length
                                        : String.valueOf(value).length());
            }
            if (bytes > widest) {
                widest = bytes;
                result.setFetchSize(Math.clamp(FETCH_BYTES / widest, 1, FETCH_ROWS));
            }
            // a change log is routed by the text of the value, whatever the database counts as
            // equal
            if (tenant.isPresent()
                    && !tenant.get().value().equals(result.getString(columns.size() + 1))) {
                throw HedgerowException.of(
                        Failure.SCHEMA_INVALID,
                        "The tenant value must be written exactly as the database prints it: '%s'"
                                .formatted(result.getString(columns.size() + 1)));
            }
            return Optional.of(row);
        }
    }

    @Override
    public void close() {
        session.close();
    }
}
