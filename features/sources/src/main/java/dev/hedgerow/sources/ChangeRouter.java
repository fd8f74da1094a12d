package dev.hedgerow.sources;

import dev.hedgerow.connectors.ChangeLog;
import dev.hedgerow.connectors.Database;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives each change to the graphs that have its row, by a hash lookup of table and tenant.
 *
 * <p>The row of a child table does not name its tenant. Unless it is new and its transaction has
 * shown its parent, all graphs get it, and each keeps it if it has the parent ({@link NetChanges}).
 */
final class ChangeRouter {
    private final Map<String, Route> routes = new HashMap<>();

    /**
     * The graphs of each parent row in this transaction. {@link #departed} has those of the rows
     * that have lost their key.
     */
    private Map<RowId, List<Subscriber>> owners = new HashMap<>();

    private Map<RowId, List<Subscriber>> departed = new HashMap<>();

    private static final class Route {
        private final List<Subscriber> all = new ArrayList<>();
        private final List<Subscriber> unfiltered = new ArrayList<>();
        private final List<Subscriber> watchers = new ArrayList<>();
        private final Map<Rule, Group> groups = new HashMap<>();

        /** The layout that all have compared. */
        private String layout = "";
    }

    /**
     * How a row finds its tenant.
     *
     * @param columns the tenant column, or the foreign key to the parent
     */
    private record Rule(List<String> key, List<String> columns, Optional<Group> parent) {}

    /** The graphs that have one rule for a table. */
    private static final class Group {
        private final Set<Subscriber> all = new LinkedHashSet<>();
        private final Map<String, List<Subscriber>> byTenant = new HashMap<>();
        private boolean hasChildren;
    }

    private record RowId(Group group, List<String> key) {
        static RowId of(Group group, List<String> columns, Map<String, @Nullable Object> row) {
            return new RowId(
                    group,
                    columns.stream().map(each -> TableConnector.text(row.get(each))).toList());
        }
    }

    /** From here on, no graph ignores a transaction as older than its checkpoint. */
    private long newestCheckpoint;

    ChangeRouter(Collection<Subscriber> subscribers) {
        for (Subscriber subscriber : subscribers) {
            newestCheckpoint = Math.max(newestCheckpoint, subscriber.checkpoint().position());
            subscriber
                    .interests()
                    .forEach((table, interest) -> {
                        Route route = route(table);
                        route.all.add(subscriber);
                        if (interest.watchesAllRows()) {
                            route.watchers.add(subscriber);
                        }
                        interest.filter()
                                .ifPresentOrElse(
                                        filter -> {
                                            Group group =
                                                    group(
                                                            table,
                                                            interest.key(),
                                                            filter.path(),
                                                            filter.tenant().column());
                                            group.all.add(subscriber);
                                            group.byTenant
                                                    .computeIfAbsent(
                                                            filter.tenant().value(),
                                                            _ -> new ArrayList<>())
                                                    .add(subscriber);
                                        },
                                        () -> route.unfiltered.add(subscriber));
                    });
        }
    }

    private Route route(String table) {
        return routes.computeIfAbsent(table, _ -> new Route());
    }

    private Group group(String table, List<String> key, List<Database.Link> path, String column) {
        var rule = new Rule(key, List.of(column), Optional.empty());
        if (!path.isEmpty()) {
            Database.Link link = path.getFirst();
            Group parent =
                    group(
                            link.parent().table(),
                            link.parent().key(),
                            path.subList(1, path.size()),
                            column);
            parent.hasChildren = true;
            rule = new Rule(key, link.columns(), Optional.of(parent));
        }
        return route(table).groups.computeIfAbsent(rule, _ -> new Group());
    }

    void route(ChangeLog.Entry entry) {
        entry.invalidated()
                .forEach((table, reason) ->
                        routes.getOrDefault(table, new Route())
                                .all
                                .forEach(each ->
                                        each.onUnknownChanges(entry.commit(), table, reason)));
        for (ChangeLog.Change change : entry.changes()) {
            Route route = routes.get(change.table());
            if (route != null) {
                route(route, entry.commit(), change);
            }
        }
        owners = new HashMap<>();
        departed = new HashMap<>();
    }

    private void route(Route route, long commit, ChangeLog.Change change) {
        if (!route.layout.equals(change.layout())) {
            route.all.forEach(each -> each.compare(commit, change.table(), change.layout()));
            route.layout = commit < newestCheckpoint ? "" : change.layout();
        }
        route.unfiltered.forEach(each -> each.add(commit, change));
        route.watchers.forEach(each -> each.markQueriesStale(commit, change.table(), false));
        route.groups.forEach((rule, group) -> {
            if (rule.parent().isPresent()) {
                routeChild(rule, group, commit, change);
            } else {
                routeByColumn(rule, group, commit, change);
            }
        });
    }

    private void routeByColumn(Rule rule, Group group, long commit, ChangeLog.Change change) {
        List<Subscriber> from = tenants(rule, group, change.before());
        List<Subscriber> to = tenants(rule, group, change.after());
        if (from.equals(to)) {
            to.forEach(each -> each.add(commit, change));
        } else {
            from.forEach(each -> each.add(commit, change.asDeletion()));
            to.forEach(each -> each.add(commit, change.asInsertion()));
        }
        if (!group.hasChildren) {
            return;
        }
        change.before().ifPresent(row -> departed.put(RowId.of(group, rule.key(), row), from));
        change.after()
                .map(row -> RowId.of(group, rule.key(), row))
                .ifPresent(id -> {
                    owners.put(id, to);
                    // a row also moves by a deletion and an insertion, as between partitions
                    List<Subscriber> earlier =
                            change.before().isPresent() && !from.equals(to)
                                    ? from
                                    : departed.getOrDefault(id, to);
                    if (!earlier.equals(to)) {
                        Stream.concat(earlier.stream(), to.stream())
                                .forEach(each -> each.onRowMoved(commit, change.table()));
                    }
                });
    }

    private static List<Subscriber> tenants(
            Rule rule, Group group, Optional<Map<String, @Nullable Object>> row) {
        return row.map(cells -> cells.get(rule.columns().getFirst()))
                .map(cell -> group.byTenant.get(TableConnector.text(cell)))
                .orElse(List.of());
    }

    private void routeChild(Rule rule, Group group, long commit, ChangeLog.Change change) {
        Optional<RowId> id = change.after().map(row -> RowId.of(group, rule.key(), row));
        Optional<List<Subscriber>> known =
                change.after()
                        .filter(row ->
                                change.isInsert()
                                        && rule.columns().stream()
                                                .allMatch(each -> row.get(each) != null)
                                        && !departed.containsKey(id.orElseThrow()))
                        .map(row ->
                                owners.get(
                                        RowId.of(rule.parent().orElseThrow(), rule.columns(), row)))
                        .map(some -> some.stream().filter(group.all::contains).toList());
        known.<Collection<Subscriber>>map(some -> some)
                .orElse(group.all)
                .forEach(each -> each.add(commit, change));
        if (group.hasChildren) {
            change.before()
                    .ifPresent(row -> departed.put(RowId.of(group, rule.key(), row), List.of()));
            id.ifPresent(each -> owners.compute(each, (_, _) -> known.orElse(null)));
        }
    }
}
