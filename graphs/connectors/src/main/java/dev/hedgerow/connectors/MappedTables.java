package dev.hedgerow.connectors;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** How the tables of a mapping relate to each other, and to a tenant. */
public record MappedTables(List<TableMap> all) {
    public Optional<TableMap> find(String name) {
        return all.stream().filter(each -> each.table().equals(name)).findFirst();
    }

    /** The entries that map a table, and not a query. */
    public List<TableMap> tables() {
        return all.stream().filter(each -> each.query().isEmpty()).toList();
    }

    public List<TableMap> queries() {
        return all.stream().filter(each -> each.query().isPresent()).toList();
    }

    /** The table whose nodes a query extends. */
    public Optional<TableMap> extendedBy(TableMap query) {
        return query.query()
                .flatMap(_ ->
                        tables().stream()
                                .filter(each -> each.type().equals(query.type()))
                                .findFirst());
    }

    /** The tables and views of the database whose changes a followed source must notice. */
    public Set<String> watched() {
        var names = new TreeSet<String>();
        tables().forEach(each -> names.add(each.table()));
        queries().forEach(query -> query.reads().forEach(each -> names.add(each.table())));
        return names;
    }

    public boolean isParent(String table) {
        return all.stream()
                .flatMap(each -> each.parent().stream())
                .anyMatch(each -> each.target().equals(table));
    }

    /** Which rows of a table a tenant gets; empty for all. */
    public Optional<Database.Filter> filter(TableMap table, Database.Tenant tenant) {
        var path = new ArrayList<Database.Link>();
        TableMap owner = table;
        while (owner.parent().isPresent()) {
            TableMap.ForeignKey key = owner.parent().get();
            Optional<TableMap> parent = find(key.target());
            if (parent.isEmpty() || path.size() == all.size()) {
                return Optional.empty();
            }
            owner = parent.get();
            path.add(new Database.Link(key.columns(), owner));
        }
        return owner.column(tenant.column())
                .map(column ->
                        new Database.Filter(
                                path, new Database.Tenant(column.name(), tenant.value())));
    }

    /** The names of the tables of which a tenant gets all rows. */
    public List<String> unfiltered(Database.Tenant tenant) {
        return all.stream()
                .filter(each -> filter(each, tenant).isEmpty())
                .map(TableMap::table)
                .toList();
    }
}
