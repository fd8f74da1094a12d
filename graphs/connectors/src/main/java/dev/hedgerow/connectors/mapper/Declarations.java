package dev.hedgerow.connectors.mapper;

import dev.hedgerow.connectors.MappedTables;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.ValueType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the types of a valid mapping in the schema language. */
public final class Declarations {
    private Declarations() {}

    public static String of(List<TableMap> tables) {
        Map<String, String> types =
                tables.stream()
                        .collect(Collectors.toMap(TableMap::table, each -> quoted(each.type())));
        var mapping = new MappedTables(tables);
        var text = new StringBuilder();
        for (TableMap table : tables) {
            String type = quoted(table.type());
            if (mapping.extendedBy(table).isEmpty()) {
                text.append(head(table, types));
                properties(table, true, text);
                tables.stream()
                        .filter(each -> mapping.extendedBy(each).equals(Optional.of(table)))
                        .forEach(each -> properties(each, false, text));
                text.append("}\n");
            }
            table.references()
                    .forEach(each ->
                            text.append(
                                    "edge %s: %s -> %s\n"
                                            .formatted(
                                                    quoted(each.edge()),
                                                    type,
                                                    types.get(each.target()))));
        }
        return Schemas.print(Schemas.parse("mapping", text.toString()));
    }

    /**
     * The first line of a type's declaration. The key of a relationship gets an index, because the
     * log identifies a relationship by that key alone.
     */
    private static String head(TableMap table, Map<String, String> types) {
        String key =
                table.ownKey().stream()
                        .map(name ->
                                quoted(
                                        table.column(name)
                                                .flatMap(TableMap.Column::property)
                                                .orElseThrow()))
                        .collect(Collectors.joining(", "));
        return table.ends().isEmpty()
                ? "node %s { @key(%s)\n".formatted(quoted(table.type()), key)
                : "edge %s: %s -> %s { %s\n"
                        .formatted(
                                quoted(table.type()),
                                types.get(table.ends().getFirst().target()),
                                types.get(table.ends().getLast().target()),
                                key.isEmpty() ? "" : "@key(%1$s) @index(%1$s)".formatted(key));
    }

    private static void properties(TableMap table, boolean withKey, StringBuilder text) {
        for (TableMap.Column column : table.stored()) {
            boolean isKey = table.key().contains(column.name());
            if (withKey || !isKey) {
                text.append(
                        "%s: %s%s\n"
                                .formatted(
                                        quoted(column.property().orElseThrow()),
                                        type(column),
                                        isKey ? "" : "?"));
            }
        }
        table.computed()
                .forEach(each ->
                        text.append(
                                "%s: %s?\n"
                                        .formatted(
                                                quoted(each.property()),
                                                Schemas.property("column", each.type()).type())));
    }

    /**
     * The variables of an expression as a type: the selected columns that it mentions, under their
     * old or new names.
     */
    public static EntityType variables(TableMap table, String expression) {
        String properties =
                table.selected().stream()
                        .filter(each -> each.type().isPresent())
                        .flatMap(column ->
                                Stream.concat(
                                                Stream.of(column.name()),
                                                table.otherName(column.name()).stream())
                                        .filter(name ->
                                                expression.contains(name)
                                                        && table.column(name)
                                                                .equals(Optional.of(column)))
                                        .map(name ->
                                                "%s: %s?\n".formatted(quoted(name), type(column))))
                        .collect(Collectors.joining());
        return Schemas.parse(
                        "mapping", "node %s {\n%s}".formatted(quoted(table.type()), properties))
                .nodes()
                .getFirst();
    }

    public static ValueType type(TableMap.Column column) {
        return Schemas.property("column", column.type().orElseThrow()).type();
    }

    private static String quoted(String name) {
        return "`" + name.replace("`", "``") + "`";
    }
}
