package dev.hedgerow.sources;

import dev.hedgerow.connectors.ChangeLog;
import dev.hedgerow.connectors.SourceSchema;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.sources.SourceStore.Checkpoint;
import dev.hedgerow.sources.SourceStore.Definition;
import dev.hedgerow.sources.SourceStore.Doubt;
import dev.hedgerow.sources.SourceStore.Witness;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Holds back a snapshot of another database, and one that would delete annotations while the
 * database may have been restored. The database cannot bring those back.
 *
 * @param branch has the snapshot
 * @param before the definition of main
 * @param after that of the snapshot
 */
record Divergence(
        SourceContext context, Graph graph, String branch, Definition before, Definition after) {
    private static final int TYPES_MAX = 20;

    /**
     * @param counts what the snapshot changes
     * @param fence throws if the rebuild was superseded
     * @throws HedgerowException CONFIRMATION_REQUIRED
     */
    void requireConfirmation(
            ChangeLog.Identity server, Counts counts, Consumer<Transaction> fence) {
        String id = graph.id().value();
        Optional<Doubt> confirmed = context.read(now -> SourceStore.DOUBT.find(now, id));
        Checkpoint checkpoint =
                context.read(now -> SourceStore.require(SourceStore.CHECKPOINT, now, id));
        Optional<Doubt> open =
                doubt(checkpoint, server)
                        .filter(doubt -> confirmed.filter(each -> each.covers(doubt)).isEmpty());
        if (open.isPresent()) {
            context.write(fence.andThen(tx -> SourceStore.DOUBT.put(tx, id, open.get())));
            throw question(open.get(), counts);
        }
    }

    /**
     * What a user must confirm. Without a restart since the graph's history was last proven, there
     * was no restore, except of a dump, which creates the tables again.
     */
    private Optional<Doubt> doubt(Checkpoint checkpoint, ChangeLog.Identity server) {
        Optional<ChangeLog.Identity> known = checkpoint.witness().map(Witness::server);
        if (known.map(server::equals).orElse(checkpoint.demand() == 0) && !hasRecreatedTable()) {
            return Optional.empty();
        }
        boolean isAnother =
                known.filter(it -> !it.database().equals(server.database())).isPresent();
        long annotations = annotations();
        return Optional.of(new Doubt(server.database(), isAnother, annotations, false))
                .filter(_ -> isAnother || annotations > 0);
    }

    private boolean hasRecreatedTable() {
        return after.layouts().entrySet().stream()
                .anyMatch(now ->
                        Optional.ofNullable(before.layouts().get(now.getKey()))
                                .flatMap(ChangeLog.Layout::id)
                                .filter(id -> !now.getValue().id().equals(Optional.of(id)))
                                .isPresent());
    }

    private HedgerowException question(Doubt doubt, Counts counts) {
        return HedgerowException.of(
                Failure.CONFIRMATION_REQUIRED,
                ("%s. A rebuild would make these changes: %s. Annotations that it would delete: %,d."
                                + " If this is the right database, run %s; if not, correct that and resume the source")
                        .formatted(
                                doubt.isAnother()
                                        ? "The address leads to another database than the graph was built from"
                                        : "The database lacks rows that have annotations, and after a restore, a failover or an upgrade it cannot prove that the application has deleted them",
                                summary(counts),
                                doubt.annotations(),
                                ShellWords.cited("hedgerow source confirm", graph.entry().name())));
    }

    static String summary(Counts counts) {
        if (counts.total() == 0) {
            return "none";
        }
        int more = counts.byType().size() - TYPES_MAX;
        return counts.byType().entrySet().stream()
                        .limit(TYPES_MAX)
                        .map(each ->
                                "%s %,d new, %,d changed, %,d deleted"
                                        .formatted(
                                                each.getKey(),
                                                each.getValue().inserted(),
                                                each.getValue().updated(),
                                                each.getValue().deleted()))
                        .collect(Collectors.joining("; "))
                + (more > 0 ? "; and %,d more types".formatted(more) : "");
    }

    /** The values and relationships of other writers that belong to rows which the branch lacks. */
    private long annotations() {
        Map<String, Set<String>> owned =
                SourceSchema.parse(after.schema()).namesWith(SourceSchema.parse(before.schema()));
        long count = 0;
        try (GraphView main = graph.view(ViewAddress.MAIN);
                GraphView next = graph.view(new ViewAddress.Head(branch))) {
            for (NodeType type : main.schema().nodes()) {
                List<Integer> added = added(type, owned);
                for (Node node : added.isEmpty() ? List.<Node>of() : main.nodes(type)) {
                    long values = added.stream().filter(node.values()::containsKey).count();
                    count += values > 0 && !has(next, node.entity()) ? values : 0;
                }
            }
            for (EdgeType type : main.schema().edges()) {
                List<Integer> added = added(type, owned);
                if (!added.isEmpty()) {
                    for (Edge edge : main.edges(type)) {
                        long values = added.stream().filter(edge.values()::containsKey).count();
                        count += values > 0 && !has(next, edge.entity()) ? values : 0;
                    }
                } else if (!owned.containsKey(type.name())) {
                    count += dangling(main, type, next, owned.keySet());
                }
            }
        }
        return count;
    }

    /** The numbers of the properties that users have added to a type of the source. */
    private static List<Integer> added(EntityType type, Map<String, Set<String>> owned) {
        Set<String> own = owned.get(type.name());
        return own == null
                ? List.of()
                : type.properties().stream()
                        .filter(each -> !own.contains(each.name()))
                        .map(Property::number)
                        .toList();
    }

    private static long dangling(GraphView main, EdgeType type, GraphView next, Set<String> owned) {
        String from = type.from().name();
        String to = type.to().name();
        long count = 0;
        if (owned.contains(from) || owned.contains(to)) {
            for (Edge edge : main.edges(type)) {
                if ((owned.contains(from) && !has(next, new EntityKey.NodeKey(from, edge.from())))
                        || (owned.contains(to)
                                && !has(next, new EntityKey.NodeKey(to, edge.to())))) {
                    count++;
                }
            }
        }
        return count;
    }

    private static boolean has(GraphView view, EntityKey key) {
        return SourceSchema.find(view.schema(), key.type()).isPresent()
                && switch (key) {
                    case EntityKey.NodeKey node ->
                            NetChanges.valid(() -> view.node(node)).isPresent();
                    case EntityKey.EdgeKey edge ->
                            NetChanges.valid(() -> view.edge(edge)).isPresent();
                };
    }
}
