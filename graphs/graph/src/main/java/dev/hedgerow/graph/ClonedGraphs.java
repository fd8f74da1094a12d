package dev.hedgerow.graph;

import dev.hedgerow.files.JsonRows;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.branch.Ownership;
import dev.hedgerow.graph.storage.ErasedRows;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.OriginIndex;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Values;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a graph needs to be the clone of another one: a main that only pulls change, and the
 * origin's commit ids.
 */
public final class ClonedGraphs {
    private ClonedGraphs() {}

    /** Reserves all of main for pulls, and forgets the commit ids of earlier ones. */
    public static void begin(Transaction tx, GraphId graph) {
        Ownership.write(tx, graph, Map.of(Ownership.ALL, Set.of()));
        tx.put(OriginIndex.generation(graph), Tuple.of(tx.stamp()));
    }

    public static boolean isClone(Reader reader, GraphId graph) {
        return OriginIndex.of(reader, graph).isPresent();
    }

    /** Tells the readers of a clone's successor that data was erased. */
    public static void succeed(Transaction tx, GraphId successor, GraphId clone) {
        ErasedRows.raiseEpoch(tx, successor, ErasedRows.epoch(tx, clone) + 1);
    }

    /** Makes a clone an ordinary graph. */
    public static void end(Transaction tx, GraphId graph) {
        Ownership.write(tx, graph, Map.of());
        tx.delete(OriginIndex.generation(graph));
    }

    /** Records that main has the state of an origin's commit after this transaction. */
    public static void reached(Transaction tx, GraphId graph, CommitTimestamp origin) {
        tx.put(OriginIndex.of(tx, graph).orElseThrow().key(origin), Tuple.of());
    }

    /**
     * The first local commit of a clone that contains a commit of its origin; empty for another
     * graph.
     *
     * @throws HedgerowException BEHIND if it has not been pulled
     */
    public static Optional<CommitTimestamp> localCommit(
            Reader now, Graph graph, CommitTimestamp origin) {
        return OriginIndex.of(now, graph.id())
                .map(index ->
                        index.ceiling(origin)
                                .orElseThrow(() ->
                                        HedgerowException.of(
                                                Failure.BEHIND,
                                                "The clone '%s' has not pulled the commit %s of its origin: try again, or send the request to the origin server"
                                                        .formatted(graph.entry().name(), origin))))
                .map(at -> graph.commit(new ViewAddress.AtTimestamp(Branch.MAIN, at)));
    }

    /** The names of the first branches besides main, and of the first tags. */
    public static List<String> localNames(Reader reader, GraphId graph, int limit) {
        return Stream.of(GraphKeys.branches(graph), GraphKeys.tags(graph))
                .flatMap(keys -> reader.scan(keys, limit + 1, Reader.Direction.ASCENDING).stream())
                .map(row -> row.key().tuple().string(2))
                .filter(name -> !name.equals(Branch.MAIN))
                .limit(limit)
                .toList();
    }

    /**
     * The strict row of a load that makes a change. An update has only the key and what changes;
     * empty if nothing does.
     */
    public static Optional<Row> row(Schema schema, Change change) {
        if (change.kind() != Change.Kind.UPDATED) {
            return Optional.of(RowMapper.row(schema, change));
        }
        Map<Integer, Object> before = change.oldValues().orElseThrow();
        Map<Integer, Object> after = change.newValues().orElseThrow();
        EntityType type =
                switch (change) {
                    case Change.OfNode node -> node.after().orElseThrow().type();
                    case Change.OfEdge edge -> edge.after().orElseThrow().type();
                };
        var data = new LinkedHashMap<String, @Nullable Object>();
        for (Property property : type.properties()) {
            Object value = Values.toJson(after.get(property.number()), false);
            Object old = before.get(property.number());
            // A filler can be the old value in the origin, and an update without a computed vector
            // can drop it.
            boolean isAmbiguous =
                    (old == null && property.filler().isPresent())
                            || type.shape().computedVectors().stream()
                                    .anyMatch(each ->
                                            each.vector().number() == property.number()
                                                    && each.isOutdated(before, after));
            if (isAmbiguous
                    || type.key().contains(property)
                    || !Objects.deepEquals(Values.toJson(old, false), value)) {
                data.put(property.name(), value);
            }
        }
        Row whole = RowMapper.row(schema, change);
        Map<String, @Nullable Object> json = JsonRows.write(whole);
        json.put("op", RowOperation.UPDATE.word());
        json.put("data", data);
        return Optional.of(JsonRows.read(whole.place(), json))
                .filter(_ -> data.size() > type.key().size());
    }
}
