package dev.hedgerow.connectors.mapper;

import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.MappedTables;
import dev.hedgerow.connectors.SourcePlan;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that a mapping is consistent and complete. */
final class MappingRules {
    private final Map<String, TableMap> tables = new HashMap<>();
    private final Set<String> types = new HashSet<>();
    private final Set<List<String>> properties = new HashSet<>();
    private final List<Violation> problems = new ArrayList<>();

    private final MappedTables mapping;

    private MappingRules(MappedTables mapping) {
        this.mapping = mapping;
    }

    static void limit(int tables) {
        if (tables < 1 || tables > SourcePlan.TABLES_MAX) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "A source must have 1 to %d tables, got %,d"
                            .formatted(SourcePlan.TABLES_MAX, tables));
        }
    }

    /**
     * @param catalog the entries of its tables
     */
    static List<Violation> problems(List<TableMap> mapping, Collection<Database.Table> catalog) {
        var rules = new MappingRules(new MappedTables(mapping));
        mapping.forEach(each ->
                rules.require(
                        rules.tables.put(each.table(), each) == null,
                        each,
                        "it is mapped twice",
                        "keep one"));
        mapping.forEach(rules::check);
        catalog.forEach(rules::checkChildren);
        return rules.problems;
    }

    private void checkChildren(Database.Table table) {
        table.children().stream()
                .filter(each -> !tables.containsKey(each))
                .findFirst()
                .ifPresent(child ->
                        problems.add(
                                new Violation(
                                        table.name(),
                                        "the graph would lack its rows in %s, which inherits from it"
                                                .formatted(child),
                                        "map the inheriting tables too, or read it with a 'query'")));
    }

    private void check(TableMap table) {
        require(
                !table.key().isEmpty(),
                table,
                "it has no key",
                "add a primary key, leave the table out, or name the 'key' of a query or of a refreshed source");
        mapping.extendedBy(table)
                .ifPresentOrElse(
                        base -> checkExtension(table, base), () -> named(table, table.type()));
        checkProperties(table);
        table.parent().ifPresent(parent -> refers(table, parent.columns(), parent.target()));
        require(
                table.query().isPresent()
                        ? table.renamedTo().isEmpty()
                        : table.nextQuery().isEmpty(),
                table,
                "only a table can have 'renamedTo', and only a query 'nextQuery'",
                "correct the mapping");
        mapped(table, table.key());
        for (TableMap.Column column : table.mapped()) {
            require(
                    column.type().isPresent(),
                    table,
                    "the column %s has the unknown type %s"
                            .formatted(column.name(), column.declared().orElse("")),
                    "in the mapping, give it the \"type\": \"String\", or remove it");
        }
        for (TableMap.Reference reference : table.references()) {
            named(table, reference.edge());
            refers(table, reference.columns(), reference.target());
        }
        table.ends().forEach(end -> refers(table, end.columns(), end.target()));
        require(
                table.ends().isEmpty()
                        || (table.ends().size() == 2 && table.references().isEmpty()),
                table,
                "a relationship type must have two 'ends', and no 'references'",
                "map the table to a node type");
    }

    private void checkExtension(TableMap query, TableMap base) {
        require(
                base.ends().isEmpty()
                        && query.links().isEmpty()
                        && query.key().size() == base.key().size(),
                query,
                "to add properties to %s, that must be a node type, and the query must have a key like %s and no relationships"
                        .formatted(base.type(), base.key()),
                "correct the mapping, or give it another type");
    }

    private void checkProperties(TableMap table) {
        boolean isExtension = mapping.extendedBy(table).isPresent();
        Stream.concat(
                        table.stored().stream()
                                .filter(each -> !isExtension || !table.key().contains(each.name()))
                                .map(each -> each.property().orElseThrow()),
                        table.computed().stream().map(TableMap.Computed::property))
                .forEach(name ->
                        require(
                                properties.add(List.of(table.type(), name)),
                                table,
                                "the property %s.%s occurs twice".formatted(table.type(), name),
                                "rename one, or leave the column out"));
    }

    private void named(TableMap table, String type) {
        require(types.add(type), table, "the type %s occurs twice".formatted(type), "rename one");
    }

    private void mapped(TableMap table, List<String> columns) {
        columns.forEach(name ->
                require(
                        table.column(name).flatMap(TableMap.Column::property).isPresent(),
                        table,
                        "a key needs the column %s, which is missing or left out".formatted(name),
                        "correct the mapping"));
    }

    private void refers(TableMap table, List<String> columns, String name) {
        mapped(table, columns);
        TableMap target = tables.get(name);
        require(
                target != null
                        && target.ends().isEmpty()
                        && mapping.extendedBy(target).isEmpty()
                        && target.key().size() == columns.size(),
                table,
                "%s refers to %s, which is not a node type with a matching key"
                        .formatted(columns, name),
                "correct the mapping");
    }

    private void require(boolean holds, TableMap table, String problem, String fix) {
        if (!holds) {
            problems.add(new Violation(table.table(), problem, fix));
        }
    }
}
