package dev.hedgerow.connectors.mapper;

import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.TableMap;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Where a mapping declares an old and a new name for a table or column, chooses the one that the
 * database has now. Types and properties keep their names, so the graph does not change.
 */
final class Renames {
    private Renames() {}

    static List<TableMap> ofTables(Database database, List<TableMap> mapping) {
        List<String> existing = database.tables();
        var names = new HashMap<String, String>();
        for (TableMap table : mapping) {
            table.renamedTo()
                    .filter(name ->
                            table.query().isEmpty()
                                    && !existing.contains(table.table())
                                    && existing.contains(name))
                    .ifPresent(name -> names.put(table.table(), name));
        }
        // a nextQuery can return a column under its new name
        var columns = new HashMap<String, String>();
        mapping.forEach(each -> columns.putAll(each.renamedColumns()));
        return mapping.stream()
                .map(each ->
                        each.renamed(
                                UnaryOperator.identity(), name -> names.getOrDefault(name, name)))
                .map(each ->
                        each.nextQuery().isPresent()
                                        && each.query()
                                                .filter(text -> !database.accepts(text))
                                                .isPresent()
                                ? each.withNextQuery(columns)
                                : each)
                .toList();
    }

    static TableMap ofColumns(TableMap table, Database.Table found) {
        List<String> existing = found.columns().stream().map(TableMap.Column::name).toList();
        // while the database had both names, the unused one was listed as left out
        List<TableMap.Column> used =
                table.columns().stream()
                        .filter(each ->
                                each.property().isPresent()
                                        || each.type().isPresent()
                                        || table.otherName(each.name())
                                                .flatMap(name -> typedColumn(table, name))
                                                .isEmpty())
                        .toList();
        return table.withColumns(used)
                .renamed(
                        name ->
                                existing.contains(name)
                                        ? name
                                        : table.otherName(name)
                                                .filter(existing::contains)
                                                .orElse(name),
                        UnaryOperator.identity());
    }

    private static Optional<TableMap.Column> typedColumn(TableMap table, String name) {
        return table.column(name)
                .filter(each -> each.name().equals(name) && each.type().isPresent());
    }
}
