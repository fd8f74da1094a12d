package dev.hedgerow.core.branch;

import dev.hedgerow.core.change.ValueTexts;
import dev.hedgerow.database.host.GraphQueries;
import dev.hedgerow.database.host.SavedQuery;
import dev.hedgerow.graph.GraphView;
import java.util.List;
import java.util.TreeMap;

/** Describes what a revert does to checks and stored queries, as sentences. */
final class QueryChanges {
    private QueryChanges() {}

    /**
     * What turns the queries of one view into those of another, ordered by name.
     *
     * @param keepsChecks whether the checks of the first view stay as they are
     */
    static List<String> between(GraphView from, GraphView to, boolean keepsChecks) {
        var before = new TreeMap<String, SavedQuery>();
        var after = new TreeMap<String, SavedQuery>();
        GraphQueries.all(from).forEach(query -> before.put(query.name(), query));
        GraphQueries.all(to).forEach(query -> after.put(query.name(), query));
        before.values().stream()
                .filter(query -> keepsChecks && query.kind() == SavedQuery.Kind.CHECK)
                .forEach(check -> after.put(check.name(), check));
        var changes = new TreeMap<String, String>();
        before.forEach((name, old) -> changes.put(name, "delete " + describe(old)));
        after.forEach((name, next) -> {
            SavedQuery old = before.get(name);
            if (old == null) {
                changes.put(name, "add " + describe(next));
            } else if (GraphQueries.upsert(old).equals(GraphQueries.upsert(next))) {
                changes.remove(name);
            } else if (old.kind() == next.kind()) {
                changes.put(name, "change " + describe(old));
            } else {
                changes.put(name, "replace %s with %s".formatted(describe(old), describe(next)));
            }
        });
        return List.copyOf(changes.values());
    }

    private static String describe(SavedQuery query) {
        String kind =
                switch (query.kind()) {
                    case SAVED -> "stored query";
                    case WATCHED -> "watched query";
                    case CHECK -> "check";
                    case MUTATION -> "stored mutation";
                };
        return "the %s '%s'".formatted(kind, ValueTexts.visible(query.name()));
    }
}
