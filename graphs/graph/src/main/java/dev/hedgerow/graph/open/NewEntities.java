package dev.hedgerow.graph.open;

import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Values;
import dev.hedgerow.store.Tuple;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/** Gives new entities of an open graph ids on which branches agree. Not thread-safe. */
public final class NewEntities {
    private final RowMapper rows;
    private final BranchOverlay branch;
    private final TypeRowCodec nodes;
    private final TypeRowCodec relationships;
    private final Ids ids;
    private final OpenRow.DerivedIds derived;
    private final String incarnation;
    private final boolean hasRetired;

    // Nearly all new entities of a table have the same identity.
    private final Map<List<String>, List<String>> incarnated = new HashMap<>();

    public NewEntities(GraphContext context, RowMapper rows, BranchOverlay branch) {
        this.rows = rows;
        this.branch = branch;
        nodes = rows.of(rows.schema().node(OpenRow.NODE).orElseThrow());
        relationships = rows.of(rows.schema().edges().getFirst());
        hasRetired = branch.count(rows.schema().node(OpenRow.RETIRED).orElseThrow()) > 0;
        ids = new Ids(context.environment());
        derived = rows.derivedIds();
        incarnation = OpenRow.newIncarnation(ids);
    }

    /**
     * @param ends none for a node
     */
    public Ref ref(OpenRow row, List<UUID> ends) {
        return ends.isEmpty()
                ? new Ref.NodeRef(nodes.type().number(), Tuple.of(row.id()))
                : new Ref.EdgeRef(
                        relationships.type().number(),
                        Tuple.of(ends.getFirst()),
                        Tuple.of(ends.getLast()),
                        Tuple.of(row.type(), row.id()));
    }

    /**
     * An entity with the id that Cypher would give it.
     *
     * @param merged the identity by which the caller has found no entity, as {@code MERGE} would;
     *     empty for {@code CREATE}
     * @param isTaken whether the caller knows an entity with an id
     */
    public OpenRow create(
            List<String> labels,
            List<String> merged,
            OpenValues.ByName properties,
            List<UUID> ends,
            Predicate<UUID> isTaken) {
        List<String> unique =
                OpenRow.identity(
                        (ends.isEmpty() ? nodes : relationships).constraints(),
                        labels,
                        properties::containsKey);
        List<String> identity = unique.isEmpty() ? merged : unique;
        var nameless =
                new OpenRow(
                        new UUID(0, 0),
                        labels,
                        incarnated.computeIfAbsent(
                                identity,
                                _ -> List.copyOf(OpenRow.incarnated(identity, incarnation))),
                        properties);
        for (int attempt = 0;
                attempt < OpenRow.DerivedIds.ATTEMPTS && !identity.isEmpty();
                attempt++) {
            var row =
                    new OpenRow(
                            derived.of(nameless, ends, attempt),
                            labels,
                            nameless.identity(),
                            properties);
            if (!isTaken.test(row.id())
                    && !(hasRetired && branch.has(rows.retired(row.id())))
                    && (identity.equals(merged) || !branch.has(ref(row, ends)))) {
                return row;
            }
        }
        return new OpenRow(ids.uuid(), labels, List.of(), properties);
    }

    /**
     * Does what {@link #create} does for many nodes that were not found by a key, if no constraint
     * names another property.
     *
     * @return a function of the canonical key and all properties
     */
    public BiFunction<String, OpenValues.ByName, OpenRow> nodes(String label, String key) {
        List<String> labels = List.of(label);
        List<String> merged = OpenRow.identity(labels, List.of(key));
        List<String> identity = List.copyOf(OpenRow.incarnated(merged, incarnation));
        Function<String, UUID> firstIds = derived.ofNodes(label, key);
        return (value, properties) -> {
            UUID id = firstIds.apply(value);
            return hasRetired && branch.has(rows.retired(id))
                    ? create(labels, merged, properties, List.of(), _ -> false)
                    : new OpenRow(id, labels, identity, properties);
        };
    }

    /**
     * A relationship without a key. Its id is a hash of its ends, type, values and ordinal among
     * equal ones, so a merge never pairs unequal relationships.
     *
     * @param ordinal the next one to try; it is advanced
     */
    public OpenRow createParallel(
            String type,
            OpenValues.ByName properties,
            List<UUID> ends,
            AtomicLong ordinal,
            Predicate<Ref> isTaken) {
        Tuple name =
                Tuple.of(rows.schema().seed(), Tuple.ofAll(ends), type, Values.encode(properties));
        while (true) {
            var row =
                    new OpenRow(
                            UUID.nameUUIDFromBytes(name.with(ordinal.getAndIncrement()).encode()),
                            List.of(type),
                            List.of(),
                            properties);
            if (!isTaken.test(ref(row, ends))) {
                return row;
            }
        }
    }
}
