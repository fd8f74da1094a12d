package dev.hedgerow.connectors.mapper;

import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.ValueType;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes the types of a valid mapping in the schema language. */
public final class Declarations {
    private Declarations() {}

    public static String of(List<TableMap> tables) {
        Map<String, String> types =
                tables.stream()
                        .collect(Collectors.toMap(TableMap::table, each -> quoted(each.type())));
        var text = new StringBuilder();
        for (TableMap table : tables) {
            String type = quoted(table.type());
            if (table.ends().isEmpty()) {
                String key =
                        table.key().stream()
                                .map(name ->
                                        quoted(
                                                table.column(name)
                                                        .flatMap(TableMap.Column::property)
                                                        .orElseThrow()))
                                .collect(Collectors.joining(", "));
                text.append("node %s { @key(%s)\n".formatted(type, key));
            } else {
                text.append(
                        "edge %s: %s -> %s {\n"
                                .formatted(
                                        type,
                                        types.get(table.ends().getFirst().target()),
                                        types.get(table.ends().getLast().target())));
            }
            for (TableMap.Column column : table.stored()) {
                text.append(
                        "%s: %s%s\n"
                                .formatted(
                                        quoted(column.property().orElseThrow()),
                                        type(column),
                                        table.key().contains(column.name()) ? "" : "?"));
            }
            text.append("}\n");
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

    public static ValueType type(TableMap.Column column) {
        return Schemas.property("column", column.type().orElseThrow()).type();
    }

    private static String quoted(String name) {
        return "`" + name.replace("`", "``") + "`";
    }
}
