package dev.hedgerow.sources.clone;

import dev.hedgerow.api.Source;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.cypher.Staleness;
import dev.hedgerow.database.host.GraphPart;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.operations.State;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The settings and the checkpoint of a clone, and the pushes that an origin has received. A move
 * carries the settings as its state, because each cell seals tokens with its own key.
 */
record ClonePart(Core core) implements GraphPart, GraphPart.State, Staleness.Upstream {
    @Override
    public String name() {
        return "clone";
    }

    @Override
    public List<KeyRange> keys(GraphId graph) {
        return List.of(
                KeyRange.single(Clone.CHECKPOINTS.key(graph.value())),
                KeyRange.single(Clone.ANSWERS.key(graph.value())),
                KeyRange.single(PushedBranch.RECORDS.key(graph.value())),
                ReceivedPush.keys(graph),
                StagedBranches.keys(graph));
    }

    @Override
    public void branchDeleted(Transaction tx, GraphId graph, String branch, String actor) {
        tx.delete(StagedBranches.key(graph, branch));
    }

    @Override
    public void remove(Transaction tx, CatalogEntry graph) {
        Clone.ALL.delete(tx, graph.id().value());
    }

    @Override
    public List<Omission> replaced(Transaction tx, CatalogEntry graph, GraphId successor) {
        return Clone.ALL
                .find(tx, graph.id().value())
                .map(each ->
                        new Omission(
                                "source", "The graph is no longer a clone of " + each.address()))
                .stream()
                .toList();
    }

    @Override
    public Optional<String> needsAwake(Reader reader, CatalogEntry graph) {
        return Clone.ALL.find(reader, graph.id().value()).map(_ -> "it is a clone");
    }

    @Override
    public Optional<State> state() {
        return Optional.of(this);
    }

    @Override
    public Tuple export(Reader reader, CatalogEntry graph) {
        return reader.get(Clone.ALL.key(graph.id().value()))
                .map(row -> encode(row.value(), core.egress().secrets()::open))
                .orElse(Tuple.of());
    }

    @Override
    public Tuple accept(Reader reader, CatalogEntry graph, Tuple exported) {
        return exported.size() == 0
                ? exported
                : encode(exported.bytes(0), core.egress().secrets()::seal);
    }

    private static Tuple encode(byte[] stored, UnaryOperator<String> token) {
        Clone clone = Clone.ALL.decode(stored);
        return Tuple.of(
                (Object)
                        Clone.ALL.rewrite(
                                stored, clone.at(clone.address(), clone.token().map(token))));
    }

    @Override
    public void install(Transaction tx, CatalogEntry graph, Tuple accepted) {
        if (accepted.size() > 0) {
            tx.put(Clone.ALL.key(graph.id().value()), accepted.bytes(0));
        }
    }

    @Override
    public KeyRange catalog() {
        return Clone.ALL.range();
    }

    /** Only a replica that is behind counts, so that the queries of the others read nothing. */
    @Override
    public Optional<Staleness.Status> status(Reader reader, GraphId graph, CommitTimestamp commit) {
        return Clone.ALL
                .find(reader, graph.value())
                .flatMap(clone ->
                        behind(clone)
                                .map(each ->
                                        new Staleness.Status(
                                                clone.paused().isPresent() ? "paused" : "behind",
                                                Optional.empty(),
                                                Optional.of(each),
                                                true)));
    }

    static Optional<Source.Period> behind(Clone clone) {
        return clone.fault()
                .map(each ->
                        new Source.Period(
                                each.at(),
                                Optional.empty(),
                                clone.paused().isPresent()
                                        ? "a failure has paused it"
                                        : "its pulls fail"))
                .or(() ->
                        clone.paused()
                                .map(since ->
                                        new Source.Period(
                                                since,
                                                Optional.empty(),
                                                "it pulls nothing until it is resumed")));
    }
}
