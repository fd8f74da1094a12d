package dev.hedgerow.simulation.update;

import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.update.UpdateHistory.Acknowledged;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the graph with the acknowledged statements. Each statement that changed something is one
 * commit, there is no other commit, and nothing that a statement did is lost.
 */
final class UpdateCheck {
    private static final int PAGE = 1_000;

    private final Graph graph;
    private final UpdateHistory history;

    UpdateCheck(Graph graph, UpdateHistory history) {
        this.graph = graph;
        this.history = history;
    }

    void run() {
        Map<CommitTimestamp, String> log = log(graph);
        var model = new CounterModel();
        for (Acknowledged each : history.inOrder()) {
            if (each.changed()) {
                String author = log.remove(each.commit());
                InvariantViolation.unless(
                        UpdateClient.author(each.statement()).equals(author),
                        "%s is acknowledged, but its commit belongs to %s",
                        each,
                        author);
            }
            List<String> before = model.content();
            List<Long> result = model.apply(each.statement());
            InvariantViolation.unless(
                    each.result().isEmpty() || each.result().get().equals(result),
                    "%s after %s had the result %s, and the model has %s",
                    each.statement(),
                    before,
                    each.result(),
                    result);
            InvariantViolation.unless(
                    each.changed() != before.equals(model.content()),
                    "%s made of %s in the model %s",
                    each,
                    before,
                    model.content());
        }
        InvariantViolation.unless(log.isEmpty(), "commits without a statement: %s", log);
        List<String> stored = stored(graph);
        InvariantViolation.unless(
                stored.equals(model.content()),
                "the graph has %s, and the model %s",
                stored,
                model.content());
    }

    /** The authors of all commits after the first one, which created the graph. */
    static Map<CommitTimestamp, String> log(Graph graph) {
        var all = new LinkedHashMap<CommitTimestamp, String>();
        List<Commit> page = graph.log("main", Optional.empty(), PAGE);
        while (!page.isEmpty()) {
            page.forEach(commit -> all.put(commit.id(), commit.actor()));
            page = graph.log("main", Optional.of(page.getLast().id()), PAGE);
        }
        all.values().remove(UpdateWorkload.FOUNDER);
        return all;
    }

    static List<String> stored(Graph graph) {
        var all = new ArrayList<String>();
        try (GraphView view = graph.view(ViewAddress.MAIN)) {
            for (Node node : view.nodes(view.schema().node("Counter").orElseThrow())) {
                all.add("Counter %s: %s".formatted(node.key().getFirst(), value(node, "value")));
            }
            for (Node node : view.nodes(view.schema().node("Total").orElseThrow())) {
                all.add("Total %s: %s".formatted(node.key().getFirst(), value(node, "sum")));
            }
            for (Edge edge : view.edges(view.schema().edge("Next").orElseThrow())) {
                all.add("Next %s->%s".formatted(edge.from().getFirst(), edge.to().getFirst()));
            }
        }
        return all;
    }

    private static Object value(Node node, String property) {
        return String.valueOf(node.properties().get(property));
    }
}
