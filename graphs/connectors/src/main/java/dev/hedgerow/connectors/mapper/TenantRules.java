package dev.hedgerow.connectors.mapper;

import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.MappedTables;
import dev.hedgerow.connectors.SourcePlan;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.kernel.Violation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * A table without the tenant column belongs to the tenant of its parent. Without a parent it gives
 * every tenant all its rows, so the mapping must mark it as shared. The mark is suggested only
 * where no foreign key hints that the rows belong to tenants.
 */
public final class TenantRules {
    private static final String TENANT_ROWS_ADVICE =
            "leave it out, add the column, map the table of its parent, or select the column with a 'query'";

    private final Database database;
    private final Database.Tenant tenant;
    private final String column;
    private final Set<String> accepted;
    private final Map<String, TableMap> tables = new LinkedHashMap<>();
    private final Map<String, Optional<Database.Table>> catalog = new HashMap<>();

    /**
     * @param accepted tables that need not be marked as shared
     */
    public TenantRules(
            Database database,
            List<TableMap> mapping,
            Database.Tenant tenant,
            Set<String> accepted) {
        this.database = database;
        this.tenant = tenant;
        this.column = tenant.column();
        this.accepted = accepted;
        mapping.forEach(each -> tables.put(each.table(), each));
    }

    public SourcePlan plan() {
        // the nearest parent first
        for (List<TableMap> children = withNewParents();
                !children.isEmpty();
                children = withNewParents()) {
            children.forEach(each -> tables.put(each.table(), each));
        }
        return new SourcePlan(
                List.copyOf(tables.values()),
                notes(),
                tables.values().stream().flatMap(each -> problem(each).stream()).toList(),
                List.of());
    }

    /**
     * The tables that can get a parent now, each with that parent. For a join table either end will
     * do, because a relationship needs both.
     */
    private List<TableMap> withNewParents() {
        return tables.values().stream()
                .filter(each -> each.parent().isEmpty() && isUnmarked(each))
                .flatMap(table -> {
                    List<TableMap.ForeignKey> parents = parents(table);
                    return parents.stream()
                            .filter(each -> parents.size() == 1 || table.ends().contains(each))
                            .limit(1)
                            .map(table::withParent);
                })
                .toList();
    }

    private List<TableMap.ForeignKey> parents(TableMap table) {
        return catalogEntry(table).stream()
                .flatMap(each -> each.foreignKeys().stream())
                .filter(key ->
                        isFiltered(key.target())
                                && Optional.ofNullable(tables.get(key.target()))
                                        .filter(each ->
                                                each.query().isEmpty() && each.ends().isEmpty())
                                        .isPresent())
                .toList();
    }

    private boolean isUnmarked(TableMap table) {
        return !isFiltered(table.table())
                && !table.shared().orElse(false)
                && !accepted.contains(table.table());
    }

    private Optional<Violation> problem(TableMap table) {
        if (!table.shared().orElse(false)) {
            return isUnmarked(table)
                    ? Optional.of(
                            new Violation(
                                    table.table(),
                                    "it has no column %s, so every tenant would get all its rows"
                                            .formatted(column),
                                    advice(table)))
                    : table.parent()
                            .filter(key ->
                                    !key.columns().stream()
                                            .allMatch(name ->
                                                    table.column(name)
                                                            .flatMap(TableMap.Column::property)
                                                            .isPresent()))
                            .map(key ->
                                    new Violation(
                                            table.table(),
                                            "it belongs to the tenant of its parent, so it needs the columns "
                                                    + key.columns(),
                                            "list them in its 'columns'"));
        }
        if (table.column(column).isPresent() || table.parent().isPresent()) {
            return Optional.of(
                    new Violation(
                            table.table(),
                            "it is marked as shared, but has "
                                    + (table.parent().isPresent()
                                            ? "a parent"
                                            : "the tenant column " + column),
                            "remove the mark"));
        }
        return table.links().stream()
                .map(TableMap.ForeignKey::target)
                .filter(this::isFiltered)
                .findFirst()
                .map(target ->
                        new Violation(
                                table.table(),
                                "it is marked as shared, but its rows refer to those of single tenants in "
                                        + target,
                                "remove the mark"));
    }

    /**
     * Says whose rows a child table has, and which shared tables look as if their rows belonged to
     * tenants.
     */
    private List<String> notes() {
        var notes = new ArrayList<String>();
        for (TableMap table : tables.values()) {
            table.parent()
                    .ifPresent(key ->
                            notes.add(
                                    "A row of %s belongs to the tenant of its %s in %s"
                                            .formatted(
                                                    table.table(), key.columns(), key.target())));
            if (table.shared().orElse(false)) {
                evidenceOfTenants(table.table())
                        .ifPresent(reason ->
                                notes.add(
                                        "Every tenant gets all rows of %s, which is marked as shared, although %s"
                                                .formatted(table.table(), reason)));
            }
        }
        return notes;
    }

    private boolean isFiltered(String table) {
        var all = new MappedTables(List.copyOf(tables.values()));
        return all.find(table).flatMap(each -> all.filter(each, tenant)).isPresent();
    }

    private String advice(TableMap table) {
        if (table.query().isPresent()) {
            return "select the tenant of each row as " + column;
        }

        List<TableMap.ForeignKey> parents = parents(table);
        if (!parents.isEmpty()) {
            return parents.stream()
                    .map(JsonMapper.shared()::writeValueAsString)
                    .collect(
                            Collectors.joining(
                                    " or ", "say whose tenant a row has, with \"parent\": ", ""));
        }
        return evidenceOfTenants(table.table())
                .map(reason -> reason + ": " + TENANT_ROWS_ADVICE)
                .orElse(
                        "if every tenant may read all of it, give it \"shared\": true in the mapping; otherwise "
                                + TENANT_ROWS_ADVICE);
    }

    /** Why the rows of a table can belong to tenants. */
    private Optional<String> evidenceOfTenants(String table) {
        var seen = new HashSet<>(Set.of(table));
        for (var queue = new ArrayDeque<>(seen); !queue.isEmpty(); ) {
            String next = queue.remove();
            TableMap mapped = tables.get(next);
            // the user need not have the right to read a table outside the mapping
            if (mapped == null || isFiltered(next) || listsTenants(next)) {
                return Optional.of(
                        next.equals(table)
                                ? "its rows are the tenants"
                                : "its foreign keys lead to " + next);
            }
            links(mapped).stream()
                    .map(TableMap.ForeignKey::target)
                    .filter(seen::add)
                    .forEach(queue::add);
        }
        return Optional.empty();
    }

    private boolean listsTenants(String table) {
        return tables.values().stream()
                .flatMap(each -> links(each).stream())
                .anyMatch(key -> key.target().equals(table) && key.columns().contains(column));
    }

    /** The foreign keys of a table, from the catalog and from the mapping. */
    private List<TableMap.ForeignKey> links(TableMap table) {
        return Stream.concat(
                        table.links().stream(),
                        catalogEntry(table).stream().flatMap(each -> each.links().stream()))
                .toList();
    }

    private Optional<Database.Table> catalogEntry(TableMap table) {
        return catalog.computeIfAbsent(
                table.table(), name -> database.describe(name, table.query()));
    }
}
