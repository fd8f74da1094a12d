package dev.hedgerow.connectors.jdbc;

import dev.hedgerow.kernel.Blob;
import dev.hedgerow.schema.ValueType;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What differs between databases. The defaults use only the JDBC 4.2 specification. */
public interface Dialect {
    Dialect STANDARD = new Dialect() {};

    /**
     * For exact numbers without a declared precision. Nothing is rounded: a value that does not fit
     * is rejected.
     */
    String ANY_DECIMAL = "Decimal(38,18)";

    /**
     * A table in the catalog.
     *
     * @param sql reads its rows after {@code FROM}
     */
    record Relation(@Nullable String catalog, @Nullable String schema, String table, String sql) {
        public String name() {
            return name(catalog, schema, table);
        }

        static String name(@Nullable String catalog, @Nullable String schema, String table) {
            return (schema == null ? catalog : schema) + "." + table;
        }
    }

    /** The names of the tables that inherit directly from a table. */
    default List<String> children(SqlSession session, Relation table) {
        return List.of();
    }

    default List<Relation> tables(SqlSession session) {
        return session
                .call(connection ->
                        SqlSession.all(
                                connection
                                        .getMetaData()
                                        .getTables(
                                                connection.getCatalog(),
                                                null,
                                                "%",
                                                new String[] {"TABLE", "BASE TABLE"}),
                                row -> {
                                    String schema = row.getString("TABLE_SCHEM");
                                    String table = row.getString("TABLE_NAME");
                                    return new Relation(
                                            row.getString("TABLE_CAT"),
                                            schema,
                                            table,
                                            (schema == null ? "" : quoted(connection, schema) + ".")
                                                    + quoted(connection, table));
                                }))
                .stream()
                .filter(each -> !"information_schema".equalsIgnoreCase(each.schema()))
                .toList();
    }

    static String quoted(Connection connection, String name) throws SQLException {
        String quote = connection.getMetaData().getIdentifierQuoteString();
        return quote + name.replace(quote, quote + quote) + quote;
    }

    /** The type of a column in the schema language; empty if it is unknown. */
    default Optional<String> type(ResultSetMetaData columns, int i) throws SQLException {
        if (columns.getColumnTypeName(i).equalsIgnoreCase("uuid")) {
            return Optional.of("Uuid");
        }
        return Optional.ofNullable(
                switch (columns.getColumnType(i)) {
                    case Types.BOOLEAN -> "Bool";
                    case Types.BIT -> columns.getPrecision(i) <= 1 ? "Bool" : null;
                    case Types.TINYINT, Types.SMALLINT, Types.INTEGER -> "I64";
                    case Types.BIGINT -> columns.isSigned(i) ? "I64" : "U64";
                    case Types.REAL -> "F32";
                    case Types.FLOAT, Types.DOUBLE -> "F64";
                    case Types.NUMERIC, Types.DECIMAL ->
                            decimal(columns.getPrecision(i), columns.getScale(i));
                    case Types.CHAR,
                            Types.VARCHAR,
                            Types.LONGVARCHAR,
                            Types.NCHAR,
                            Types.NVARCHAR,
                            Types.LONGNVARCHAR,
                            Types.CLOB,
                            Types.NCLOB,
                            Types.TIME,
                            Types.TIME_WITH_TIMEZONE ->
                            "String";
                    case Types.DATE -> columns.getColumnTypeName(i).equals("YEAR") ? "I64" : "Date";
                    case Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE -> "DateTime";
                    case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB -> "Blob";
                    default -> null;
                });
    }

    static String decimal(int precision, int scale) {
        return precision < 1 || precision > 38 || scale < 0 || scale > precision
                ? ANY_DECIMAL
                : "Decimal(%d,%d)".formatted(precision, scale);
    }

    /** The raw value of a cell. A timestamp without a zone is in UTC. */
    default @Nullable Object value(ResultSet row, int i, ValueType type) throws SQLException {
        if (row.getObject(i) == null) {
            // not null for MySQL's 0000-00-00, which the graph then rejects
            return row.getString(i);
        }
        return switch (type) {
            // MySQL's boolean is a TINYINT
            case ValueType.Scalar.BOOL ->
                    row.getString(i).matches("-?([2-9]|[0-9]{2,})|-1")
                            ? row.getString(i)
                            : row.getBoolean(i);
            case ValueType.Scalar.BLOB -> new Blob(row.getBytes(i));
            case ValueType.Scalar.DATE -> row.getObject(i, LocalDate.class);
            case ValueType.Scalar.DATE_TIME ->
                    row.getMetaData().getColumnType(i) == Types.TIMESTAMP_WITH_TIMEZONE
                            ? row.getObject(i, OffsetDateTime.class).toInstant()
                            : row.getObject(i, LocalDateTime.class).toInstant(ZoneOffset.UTC);
            default -> row.getString(i);
        };
    }

    /** Binds a parameter to the text of a value of any type. */
    default void bind(PreparedStatement statement, int index, String value) throws SQLException {
        statement.setString(index, value);
    }
}
