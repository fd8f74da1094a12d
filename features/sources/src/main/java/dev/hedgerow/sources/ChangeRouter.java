package dev.hedgerow.sources;

import dev.hedgerow.connectors.ChangeLog;
import dev.hedgerow.connectors.Database;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Gives each change to the graphs that have its row, by a hash lookup of table and tenant. */
final class ChangeRouter {
    private final Map<String, Route> routes = new HashMap<>();

    private static final class Route {
        private final List<Subscriber> all = new ArrayList<>();
        private final List<Subscriber> unfiltered = new ArrayList<>();
        private final Set<String> tenantColumns = new HashSet<>();
        private final Map<Database.Tenant, List<Subscriber>> byTenant = new HashMap<>();

        /** The layout that all have compared. */
        private String layout = "";
    }

    /** From here on, no graph ignores a transaction as older than its checkpoint. */
    private long newestCheckpoint;

    ChangeRouter(Collection<Subscriber> subscribers) {
        for (Subscriber subscriber : subscribers) {
            newestCheckpoint = Math.max(newestCheckpoint, subscriber.checkpoint().position());
            for (String table : subscriber.tables()) {
                Route route = routes.computeIfAbsent(table, _ -> new Route());
                Optional<Database.Tenant> tenant = subscriber.tenant(table);
                route.all.add(subscriber);
                tenant.ifPresent(each -> route.tenantColumns.add(each.column()));
                tenant.map(each -> route.byTenant.computeIfAbsent(each, _ -> new ArrayList<>()))
                        .orElse(route.unfiltered)
                        .add(subscriber);
            }
        }
    }

    void route(ChangeLog.Entry entry) {
        entry.invalidated()
                .forEach((table, reason) ->
                        routes.getOrDefault(table, new Route())
                                .all
                                .forEach(each ->
                                        each.invalidate(entry.commit(), table + " " + reason)));
        for (ChangeLog.Change change : entry.changes()) {
            Route route = routes.get(change.table());
            if (route != null) {
                route(route, entry.commit(), change);
            }
        }
    }

    private void route(Route route, long commit, ChangeLog.Change change) {
        if (!route.layout.equals(change.layout())) {
            route.all.forEach(each -> each.compare(commit, change.table(), change.layout()));
            route.layout = commit < newestCheckpoint ? "" : change.layout();
        }
        route.unfiltered.forEach(each -> each.add(commit, change));
        for (String column : route.tenantColumns) {
            List<Subscriber> from = owners(route, column, change.before());
            List<Subscriber> to = owners(route, column, change.after());
            if (from.equals(to)) {
                to.forEach(each -> each.add(commit, change));
            } else {
                from.forEach(each ->
                        each.add(
                                commit,
                                new ChangeLog.Change(
                                        change.table(),
                                        change.layout(),
                                        change.before(),
                                        Optional.empty())));
                to.forEach(each ->
                        each.add(
                                commit,
                                new ChangeLog.Change(
                                        change.table(),
                                        change.layout(),
                                        Optional.empty(),
                                        change.after())));
            }
        }
    }

    private static List<Subscriber> owners(
            Route route, String column, Optional<Map<String, @Nullable Object>> row) {
        return row.map(cells -> cells.get(column))
                .map(cell ->
                        route.byTenant.get(new Database.Tenant(column, TableConnector.text(cell))))
                .orElse(List.of());
    }
}
