package dev.hedgerow.connectors.postgres;

import dev.hedgerow.connectors.JsonCells;
import dev.hedgerow.connectors.jdbc.Dialect;
import dev.hedgerow.connectors.jdbc.SqlSession;
import dev.hedgerow.files.JsonTree;
import dev.hedgerow.kernel.Blob;
import dev.hedgerow.schema.ValueType;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The types of PostgreSQL, and their text format. A value that a graph cannot hold, such as NaN,
 * stays text and is rejected there.
 */
final class PostgresDialect implements Dialect {
    private static final Pattern HOURS_ONLY = Pattern.compile(".* .*[+-][0-9]{2}");

    @Override
    public List<Relation> tables(SqlSession session) {
        return session.query(
                """
                SELECT nspname, relname, format('%s%I.%I', CASE relkind WHEN 'r' THEN 'ONLY ' END, nspname, relname)
                FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
                WHERE relkind IN ('r', 'p') AND NOT relispartition AND nspname !~ '^(pg_|information_schema$)'
                """,
                row -> new Relation(null, row.getString(1), row.getString(2), row.getString(3)));
    }

    @Override
    public List<String> children(SqlSession session, Relation table) {
        return session.query(
                """
                SELECT nspname || '.' || relname FROM pg_inherits JOIN pg_class c ON c.oid = inhrelid JOIN pg_namespace n ON n.oid = relnamespace
                WHERE inhparent = format('%I.%I', ?::text, ?::text)::regclass AND NOT relispartition AND relpersistence <> 't' ORDER BY 1
                """,
                row -> row.getString(1), String.valueOf(table.schema()), table.table());
    }

    @Override
    public Optional<String> type(ResultSetMetaData columns, int i) throws SQLException {
        boolean isArray = columns.getColumnType(i) == Types.ARRAY;
        String element =
                switch (columns.getColumnTypeName(i).substring(isArray ? 1 : 0)) {
                    case "bool" -> "Bool";
                    case "int2", "int4", "int8", "smallserial", "serial", "bigserial", "oid" ->
                            "I64";
                    case "float4" -> "F32";
                    case "float8" -> "F64";
                    case "numeric" -> Dialect.decimal(columns.getPrecision(i), columns.getScale(i));
                    case "date" -> "Date";
                    case "timestamp", "timestamptz" -> "DateTime";
                    case "uuid" -> "Uuid";
                    case "json", "jsonb" -> "Json";
                    case "bytea" -> "Blob";
                    case "text",
                            "varchar",
                            "bpchar",
                            "char",
                            "name",
                            "citext",
                            "xml",
                            "tsvector",
                            "time",
                            "timetz",
                            "interval",
                            "inet",
                            "cidr",
                            "macaddr",
                            "bit",
                            "varbit" ->
                            "String";
                    // the driver reports enums as VARCHAR
                    default -> columns.getColumnType(i) == Types.VARCHAR ? "String" : null;
                };
        return Optional.ofNullable(element).map(each -> isArray ? "[" + each + "]" : each);
    }

    @Override
    public @Nullable Object value(ResultSet row, int i, ValueType type) throws SQLException {
        String text = row.getString(i);
        return text == null ? null : parse(type, text);
    }

    @Override
    public void bind(PreparedStatement statement, int index, String value) throws SQLException {
        statement.setObject(index, value, Types.OTHER);
    }

    static @Nullable Object parse(ValueType type, String text) {
        return switch (type) {
            case ValueType.Scalar.BOOL ->
                    text.equals("t") ? "true" : text.equals("f") ? "false" : text;
            case ValueType.Scalar.DATE_TIME ->
                    HOURS_ONLY.matcher(text).matches()
                            ? text + ":00"
                            : text.contains(" ") ? text + "Z" : text;
            case ValueType.Scalar.BLOB ->
                    text.startsWith("\\x")
                            ? new Blob(HexFormat.of().parseHex(text, 2, text.length()))
                            : text;
            case ValueType.Scalar.JSON ->
                    text.strip().equals("null")
                            ? null
                            : JsonTree.parse(text)
                                    .map(JsonTree::root)
                                    .map(JsonCells::raw)
                                    .orElseGet(text::strip);
            case ValueType.ListOf list ->
                    text.startsWith("{") && !text.startsWith("{{")
                            ? elements(list.element(), text)
                            : text;
            default -> text;
        };
    }

    /** The output of {@code array_out} for one dimension. */
    private static List<@Nullable Object> elements(ValueType type, String text) {
        var elements = new ArrayList<@Nullable Object>();
        int end = text.length() - 1;
        int at = 1;
        while (at < end) {
            boolean isQuoted = text.charAt(at) == '"';
            var element = new StringBuilder();
            for (at += isQuoted ? 1 : 0;
                    at < end && text.charAt(at) != (isQuoted ? '"' : ',');
                    at++) {
                element.append(text.charAt(text.charAt(at) == '\\' ? ++at : at));
            }
            at += isQuoted ? 2 : 1;
            elements.add(
                    !isQuoted && "NULL".contentEquals(element)
                            ? null
                            : parse(type, element.toString()));
        }
        return elements;
    }
}
