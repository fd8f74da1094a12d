package dev.hedgerow.sources;

import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.MappedTables;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.sources.SourceStore.Definition;
import dev.hedgerow.sources.SourceStore.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a graph receives.
 *
 * @param growing the tables whose new columns it receives too
 */
record Selection(
        String address,
        Optional<Database.Tenant> tenant,
        List<TableMap> tables,
        Set<String> growing) {
    static Selection of(Settings settings, Definition definition) {
        return new Selection(
                settings.address(),
                settings.tenant(),
                definition.tables(),
                definition.growingTables());
    }

    /** Whether it leaves out rows or columns of its tables. */
    boolean isRestricted() {
        return tenant.isPresent() || tables.stream().anyMatch(each -> !each.isAmong(growing));
    }

    /** The tables of which a tenant's graph receives all rows. */
    List<String> unfiltered() {
        return tenant.map(new MappedTables(tables)::unfiltered).orElse(List.of());
    }

    /**
     * The {@link #unfiltered} tables that are not marked as shared. A source of an earlier release
     * can have some.
     */
    List<String> unmarked() {
        List<String> unfiltered = unfiltered();
        return tables.stream()
                .filter(each -> unfiltered.contains(each.table()) && !each.shared().orElse(false))
                .map(TableMap::table)
                .toList();
    }

    /** Says which tables take new columns. */
    Optional<String> note() {
        List<String> names =
                tables.stream().filter(each -> each.isAmong(growing)).map(TableMap::table).toList();
        return Optional.of(
                        "Columns that are added to %s will reach the graph; a mapping that lists the columns leaves them out"
                                .formatted(
                                        names.size() == tables.size()
                                                ? "its tables"
                                                : String.join(", ", names)))
                .filter(_ -> !names.isEmpty());
    }

    /** The rows, tables and columns that this has and an earlier selection lacks. */
    List<Violation> beyond(Selection before) {
        var more = new ArrayList<Violation>();
        if (!Passwords.connection(address).equals(Passwords.connection(before.address))) {
            more.add(
                    new Violation(
                            "rows",
                            "those of %s instead of %s".formatted(address, before.address)));
        }
        if (before.tenant.isPresent() && !before.tenant.equals(tenant)) {
            more.add(
                    new Violation(
                            "rows",
                            "%s instead of %s".formatted(rows(tenant), rows(before.tenant))));
        }
        for (TableMap table : tables) {
            before.tables.stream()
                    .filter(each -> each.isAmong(List.of(table.table())))
                    .findFirst()
                    .map(old -> beyond(table, old, before))
                    .orElseGet(() -> List.of("a new table, with the columns " + columns(table)))
                    .forEach(each -> more.add(new Violation(table.table(), each)));
        }
        return more;
    }

    private List<String> beyond(TableMap table, TableMap old, Selection before) {
        var more = new ArrayList<String>();
        if (table.query().isPresent() != old.query().isPresent()
                || !queries(old).containsAll(queries(table))) {
            more.add("the rows and values of another query");
        }
        if (before.tenant.isPresent() && !before.unfiltered().contains(old.table())) {
            if (unfiltered().contains(table.table())) {
                more.add("the rows of all tenants");
            } else if (tenant.isPresent() && !table.parent().equals(old.parent())) {
                more.add("the rows of another parent");
            }
        }
        table.renamedColumns()
                .forEach((from, to) -> {
                    if (!to.equals(old.renamedColumns().get(from)) && old.leftOut().contains(to)) {
                        more.add("the column %s, once %s is gone".formatted(to, from));
                    }
                });
        if (table.selected().size() > table.mapped().size()) {
            table.computed().stream()
                    .filter(each -> !old.computed().contains(each))
                    .forEach(each ->
                            more.add(
                                    "the property %s, which can be computed from columns that are left out"
                                            .formatted(each.property())));
        }
        boolean wasGrowing = old.isAmong(before.growing);
        var added = new ArrayList<>(columns(table));
        added.removeIf(name ->
                old.column(name).map(each -> each.property().isPresent()).orElse(wasGrowing));
        if (!added.isEmpty()) {
            more.add("the columns " + added);
        }
        if (table.isAmong(growing) && !wasGrowing) {
            more.add("every column that is added later");
        }
        return more;
    }

    private static List<String> queries(TableMap table) {
        return Stream.concat(table.query().stream(), table.nextQuery().stream()).toList();
    }

    private static List<String> columns(TableMap table) {
        return table.mapped().stream().map(TableMap.Column::name).toList();
    }

    private static String rows(Optional<Database.Tenant> tenant) {
        return tenant.map(each -> "those with %s=%s".formatted(each.column(), each.value()))
                .orElse("those of all tenants");
    }
}
