package dev.hedgerow.reviews;

import dev.hedgerow.core.change.ValueTexts;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.OpenRow;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Treats the keys of an open graph's datasets as unique in an automatic merge. They have no index,
 * so a merge that gives a node such a key scans the nodes of its target.
 */
final class DatasetKeys {
    private final Graph graph;
    private final ViewAddress target;
    private final Map<String, Set<List<String>>> keysByLabel = new HashMap<>();
    private final Map<Value, EntityKey> added = new HashMap<>();

    private record Value(String label, List<String> key, List<String> texts) {}

    DatasetKeys(Graph graph, CommitTimestamp into) {
        this.graph = graph;
        target = new ViewAddress.AtCommit(into);
        try (GraphView view = graph.view(target)) {
            for (Dataset dataset : view.schema().isOpen() ? view.datasets() : List.<Dataset>of()) {
                dataset.tables().stream()
                        .filter(table -> table.isOfNodes() && !table.key().isEmpty())
                        .forEach(table ->
                                keysByLabel
                                        .computeIfAbsent(table.name(), _ -> new HashSet<>())
                                        .add(table.key()));
            }
        }
    }

    void add(Change change) {
        if (!keysByLabel.isEmpty() && change instanceof Change.OfNode node) {
            List<Value> before = node.before().map(this::values).orElse(List.of());
            for (Value value : node.after().map(this::values).orElse(List.of())) {
                if (!before.contains(value)) {
                    require(
                            added.computeIfAbsent(value, _ -> node.key()).equals(node.key()),
                            value);
                }
            }
        }
    }

    /**
     * @throws AutomaticMerges.Declined if the target has one of the added keys
     */
    void requireUnique() {
        if (added.isEmpty()) {
            return;
        }
        try (GraphView view = graph.view(target)) {
            for (Node node : view.nodes(view.schema().nodes().getFirst())) {
                ResourceAccount.current().checkpoint();
                values(node).forEach(value -> require(!added.containsKey(value), value));
            }
        }
    }

    private static void require(boolean isUnique, Value value) {
        if (!isUnique) {
            throw new AutomaticMerges.Declined(
                    ValueTexts.escaped(
                            "It adds a second %s with the same %s, which imports use as its key"
                                    .formatted(value.label(), String.join(", ", value.key()))));
        }
    }

    private List<Value> values(Node node) {
        OpenRow row = OpenRow.of(node.values());
        return row.labels().stream()
                .flatMap(label ->
                        keysByLabel.getOrDefault(label, Set.of()).stream()
                                .filter(row.properties().keySet()::containsAll)
                                .map(key ->
                                        new Value(
                                                label,
                                                key,
                                                key.stream()
                                                        .map(name ->
                                                                Dataset.text(
                                                                        row.properties()
                                                                                .getOrDefault(
                                                                                        name, "")))
                                                        .toList())))
                .toList();
    }
}
