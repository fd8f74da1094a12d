package dev.hedgerow.connectors.mapper;

import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.MappedTables;
import dev.hedgerow.connectors.SourcePlan;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Schemas;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Brings a mapping up to date with the catalog. */
public final class CatalogComparison {
    private final Database database;
    private final boolean evolves;
    private final Set<String> growing;
    private final Schemas.Expressions expressions;
    private final List<String> notes = new ArrayList<>();
    private final List<String> drift = new ArrayList<>();
    private final List<Violation> problems = new ArrayList<>();

    /**
     * @param evolves whether a difference is a change of the database, and not the choice or
     *     mistake of the mapping's author
     * @param growing the tables that take the columns which the mapping does not list
     */
    public CatalogComparison(
            Database database,
            boolean evolves,
            Set<String> growing,
            Schemas.Expressions expressions) {
        this.expressions = expressions;
        this.growing = growing;
        this.database = database;
        this.evolves = evolves;
    }

    public SourcePlan of(List<TableMap> mapping) {
        MappingRules.limit(mapping.size());
        var tables = new ArrayList<TableMap>();
        var catalog = new ArrayList<Database.Table>();
        for (TableMap table : Renames.ofTables(database, mapping)) {
            database.describe(table.table(), table.query())
                    .ifPresentOrElse(
                            found -> {
                                catalog.add(found);
                                tables.add(completed(Renames.ofColumns(table, found), found));
                            },
                            () -> missing(table.table()));
        }
        var all = new MappedTables(List.copyOf(tables));
        tables.replaceAll(
                table -> all.extendedBy(table).map(base -> extension(table, base)).orElse(table));
        Set<String> names = tables.stream().map(TableMap::table).collect(Collectors.toSet());
        if (evolves) {
            tables.replaceAll(table -> withRemainingReferences(table, names));
        }
        problems.addAll(MappingRules.problems(tables, catalog));
        return new SourcePlan(tables, notes, problems, drift);
    }

    private static TableMap withRemainingReferences(TableMap table, Set<String> tables) {
        List<TableMap.Reference> remaining =
                table.references().stream()
                        .filter(each ->
                                tables.contains(each.target())
                                        && each.columns().stream()
                                                .allMatch(name -> table.column(name).isPresent()))
                        .toList();
        return table.with(table.key(), table.columns(), remaining);
    }

    private TableMap completed(TableMap table, Database.Table found) {
        TableMap completed =
                table.with(
                                table.key().isEmpty() ? found.key() : table.key(),
                                columns(table, found),
                                table.references())
                        .withReads(List.of());
        if (!evolves
                && table.parent().filter(each -> !found.foreignKeys().contains(each)).isPresent()) {
            problems.add(
                    new Violation(
                            table.table(),
                            "its parent must be a foreign key of the database, got "
                                    + table.parent().get().columns(),
                            "add that constraint, or the tenant column"));
        }
        return table.computed().isEmpty() ? completed : withInputs(completed, found);
    }

    /** Of the columns that are left out, exactly the inputs of expressions get a type. */
    private TableMap withInputs(TableMap table, Database.Table found) {
        Map<String, Optional<String>> types =
                found.columns().stream()
                        .collect(
                                Collectors.toMap(
                                        TableMap.Column::name,
                                        TableMap.Column::type,
                                        (first, _) -> first));
        TableMap typed =
                table.withColumns(
                        table.columns().stream()
                                .map(each ->
                                        each.property().isPresent()
                                                ? each
                                                : each.as(
                                                        Optional.empty(),
                                                        types.getOrDefault(
                                                                each.name(), each.type())))
                                .toList());
        try {
            var computed = new ComputedProperties(typed, expressions);
            return typed.withColumns(
                    typed.columns().stream()
                            .map(each ->
                                    each.property().isPresent() || computed.reads(each.name())
                                            ? each
                                            : each.as(Optional.empty(), Optional.empty()))
                            .toList());
        } catch (HedgerowException e) {
            if (e.failure() != Failure.SCHEMA_INVALID) {
                throw e;
            }
            problems.add(
                    new Violation(
                            table.table(),
                            "a computed property is invalid: "
                                    + (e.violations().isEmpty()
                                            ? e.getMessage()
                                            : e.violations().getFirst().place()
                                                    + ": "
                                                    + e.violations().getFirst().problem()),
                            "correct its type or its expression, whose variables are the columns of the row. If a column was renamed, declare that in 'renamedColumns'"));
            return table;
        }
    }

    /**
     * Completes a query that extends a table. Its key maps to the key of that table, and columns
     * that the table already has, such as the tenant column, are left out.
     */
    private TableMap extension(TableMap query, TableMap base) {
        List<String> key = query.key().isEmpty() ? base.key() : query.key();
        var columns = new ArrayList<TableMap.Column>();
        for (TableMap.Column column : query.columns()) {
            int index = key.indexOf(column.name());
            Optional<TableMap.Column> ofKey =
                    Optional.of(index)
                            .filter(each -> each >= 0 && each < base.key().size())
                            .map(base.key()::get)
                            .flatMap(base::column);
            boolean isRepeated =
                    growing.contains(query.table())
                            && column.property().isPresent()
                            && base.column(column.name()).isPresent();
            columns.add(
                    ofKey.map(each -> column.as(each.property(), each.type()))
                            .orElse(
                                    isRepeated
                                            ? column.as(Optional.empty(), column.type())
                                            : column));
        }
        return query.with(key, columns, query.references());
    }

    private void missing(String name) {
        if (evolves) {
            drift.add(name + " no longer exists, and would be dropped");
        } else {
            problems.add(
                    new Violation(
                            name, "it does not exist in the database", "correct the mapping"));
        }
    }

    private List<TableMap.Column> columns(TableMap table, Database.Table found) {
        var unlisted = new LinkedHashMap<String, TableMap.Column>();
        found.columns().forEach(each -> unlisted.put(each.name(), each));
        var columns = new ArrayList<TableMap.Column>();
        for (TableMap.Column column : table.columns()) {
            TableMap.Column now = unlisted.remove(column.name());
            if (now != null) {
                columns.add(retyped(table, column, now));
            } else if (database.isSchemaless()) {
                columns.add(column);
            } else if (!evolves || column.property().isPresent()) {
                missing(table.table() + "." + column.name());
            }
        }
        var twins = new ArrayList<TableMap.Column>();
        for (TableMap.Column each : List.copyOf(unlisted.values())) {
            Optional<String> other = table.otherName(each.name());
            // while the database has both names, the mapping reads the one that it knows, or else
            // the old one
            if (other.filter(
                            name ->
                                    columns.stream().anyMatch(it -> it.name().equals(name))
                                            || (unlisted.containsKey(name)
                                                    && table.oldName(each.name()).isPresent()))
                    .isPresent()) {
                unlisted.remove(each.name());
                twins.add(each.as(Optional.empty(), Optional.empty()));
            } else {
                table.oldName(each.name())
                        .ifPresent(old ->
                                unlisted.put(each.name(), each.as(Optional.of(old), each.type())));
            }
        }
        if (table.isAmong(growing)) {
            if (evolves && columns.size() < table.columns().size() && !unlisted.isEmpty()) {
                drift.add(
                        "%s would gain %s, with values from the database"
                                .formatted(table.table(), unlisted.keySet()));
            }
            columns.addAll(unlisted.values());
            notes.addAll(found.notes());
        } else {
            unlisted.values()
                    .forEach(each -> columns.add(each.as(Optional.empty(), Optional.empty())));
        }
        columns.addAll(twins);
        return columns;
    }

    private TableMap.Column retyped(TableMap table, TableMap.Column column, TableMap.Column now) {
        if (column.property().isEmpty() || (database.isSchemaless() && column.type().isPresent())) {
            return column;
        }
        boolean hasDrifted =
                evolves
                        && !column.declared().equals(now.declared())
                        && !column.type().equals(now.type());
        if (hasDrifted) {
            drift.add(
                    "%s.%s is now %s, and would be converted from %s to %s"
                            .formatted(
                                    table.table(),
                                    column.name(),
                                    now.declared().orElse(""),
                                    column.type().orElse(""),
                                    now.type().orElse("")));
        }
        return new TableMap.Column(
                column.name(),
                now.declared(),
                column.property(),
                hasDrifted ? now.type() : column.type().or(now::type));
    }
}
