package dev.hedgerow.service.move;

import dev.hedgerow.graph.DeletedGraphs;
import dev.hedgerow.graph.Graph.CatalogEntry;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.moves.Cargo;
import dev.hedgerow.moves.Custody;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Schedules;
import dev.hedgerow.operations.Target;
import dev.hedgerow.query.Releases;
import dev.hedgerow.service.UseCases.ServiceDependencies;
import dev.hedgerow.service.archive.GraphBackup;
import dev.hedgerow.service.archive.Hibernation;
import dev.hedgerow.service.automation.Webhook;
import dev.hedgerow.service.retention.Copies;
import dev.hedgerow.service.review.ReviewStore;
import dev.hedgerow.service.source.SourceStore;
import dev.hedgerow.service.source.SourceTransfer;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Transfers;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Everything that belongs to a graph. Its state is {@code (catalog entry, schedules, webhooks,
 * source)}.
 */
public record GraphCargo(ServiceDependencies parts, Predicate<Custody> isObsolete)
        implements Cargo {
    /** For callers that drop no copies. */
    GraphCargo(ServiceDependencies parts) {
        this(parts, _ -> false);
    }

    @Override
    public Transfers.Extent extent(String graph) {
        return extentOf(graph);
    }

    public static Transfers.Extent extentOf(String graph) {
        var id = new GraphId(graph);
        var rows = new ArrayList<>(ReviewStore.keys(id));
        rows.addAll(Releases.keys(id));
        rows.add(Copies.keys(id));
        rows.add(GraphBackup.keys(graph));
        return new Transfers.Extent(
                Graphs.keys(id), rows, List.of(Operations.queue(target(graph))));
    }

    private static Target target(String graph) {
        return Target.shared("graph", graph);
    }

    private DeletedGraphs catalog() {
        return new DeletedGraphs(parts.store(), parts.graphs());
    }

    private Schedules schedules() {
        return new Schedules(parts.operations());
    }

    @Override
    public boolean exists(Reader reader, String graph) {
        return catalog().isOwned(reader, new GraphId(graph));
    }

    /** A queued delivery would end without its webhook. */
    @Override
    public boolean isBusy(Reader reader, String graph) {
        return parts.operations().inFlight(reader, target(graph))
                || parts.operations()
                        .inFlight(reader, Target.shared("schemas", entry(reader, graph).tenant()))
                || webhooks(reader, graph)
                        .anyMatch(each -> parts.operations().inFlight(reader, each.target()));
    }

    private CatalogEntry entry(Reader reader, String graph) {
        return parts.graphs().entry(reader, new GraphId(graph));
    }

    private Stream<Webhook> webhooks(Reader reader, String graph) {
        return Webhook.all(reader, entry(reader, graph).tenant()).stream()
                .filter(each -> each.graph().equals(Optional.of(graph)));
    }

    @Override
    public Tuple state(Reader reader, String graph) {
        if (Hibernation.outline(reader, new GraphId(graph)).isPresent()) {
            throw HedgerowException.of(
                    Failure.LOCKED,
                    "The graph %s was hibernated before it could move; try again".formatted(graph));
        }
        return rows(reader, graph);
    }

    /** {@link #state}, also of a hibernated graph. */
    Tuple rows(Reader reader, String graph) {
        CatalogEntry entry = entry(reader, graph);
        UnaryOperator<String> open = parts.egress().secrets()::open;
        return Tuple.of(
                Tuple.of(entry.tenant(), entry.name(), entry.created(), entry.actor()),
                schedules().exportGroup(reader, graph),
                Tuple.ofAll(
                        webhooks(reader, graph)
                                .map(each ->
                                        Tuple.of(
                                                each.withSecrets(open).encode(),
                                                each.announced(reader).orElse(null)))
                                .toList()),
                SourceTransfer.export(reader, graph, open));
    }

    private static Stream<Tuple> elements(Tuple list) {
        return IntStream.range(0, list.size()).mapToObj(list::tuple);
    }

    @Override
    public Tuple accept(Reader reader, String graph, Tuple state) {
        String tenant = state.tuple(0).string(0);
        parts.graphs().requireFree(reader, tenant, state.tuple(0).string(1));
        UnaryOperator<String> seal = parts.egress().secrets()::seal;
        List<Tuple> webhooks =
                elements(state.tuple(2))
                        .map(each -> {
                            Webhook webhook = Webhook.decode(each.bytes(0));
                            if (Webhook.find(reader, tenant, webhook.name()).isPresent()
                                    || Webhook.all(reader, tenant).size() + state.tuple(2).size()
                                            > Webhook.TENANT_MAX) {
                                throw HedgerowException.of(
                                        Failure.ALREADY_EXISTS,
                                        "The destination has a webhook '%s' already, or too many: delete one"
                                                .formatted(webhook.name()));
                            }
                            return Tuple.of(webhook.withSecrets(seal).encode(), each.get(1));
                        })
                        .toList();
        return Tuple.of(
                state.tuple(0),
                state.tuple(1),
                Tuple.ofAll(webhooks),
                SourceTransfer.accept(reader, tenant, state.tuple(3), seal));
    }

    @Override
    public void install(Transaction tx, String graph, Tuple accepted) {
        Tuple entry = accepted.tuple(0);
        catalog()
                .adopt(
                        tx,
                        new CatalogEntry(
                                new GraphId(graph),
                                entry.string(0),
                                entry.string(1),
                                entry.stamp(2),
                                entry.string(3)));
        schedules().importGroup(tx, accepted.tuple(1));
        elements(accepted.tuple(2))
                .forEach(each ->
                        Webhook.decode(each.bytes(0))
                                .put(
                                        tx,
                                        each.isNull(1)
                                                ? Optional.empty()
                                                : Optional.of(each.stamp(1))));
        SourceTransfer.install(tx, entry.string(0), graph, accepted.tuple(3), parts.environment());
    }

    @Override
    public void release(Transaction tx, String graph, int cell) {
        if (webhooks(tx, graph).anyMatch(each -> parts.operations().inFlight(tx, each.target()))) {
            throw HedgerowException.of(
                    Failure.LOCKED,
                    "A webhook of the graph %s has an event to deliver; try again"
                            .formatted(graph));
        }
        webhooks(tx, graph).forEach(each -> each.delete(tx));
        schedules().removeGroup(tx, graph);
        SourceStore.deleteRows(tx, graph);
        Hibernation.abandon(tx, parts.store(), new GraphId(graph));
        catalog().release(tx, new GraphId(graph), cell);
    }

    @Override
    public void evict(String graph) {
        parts.queries().unload(new GraphId(graph));
    }

    @Override
    public boolean mayDrop(Custody row) {
        return isObsolete.test(row);
    }

    /** Ends what a backup had in flight for a graph that this cell no longer owns. */
    void cancelWork(Transaction tx, String graph) {
        var _ = parts.operations().cancelAll(tx, target(graph), "graphs");
        webhooks(tx, graph).forEach(each -> each.delete(tx));
    }
}
