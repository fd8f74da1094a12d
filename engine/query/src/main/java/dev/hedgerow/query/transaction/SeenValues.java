package dev.hedgerow.query.transaction;

import static dev.hedgerow.cypher.PropertyFlow.ANY;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.cypher.Assignments;
import dev.hedgerow.cypher.Entities;
import dev.hedgerow.cypher.EntitySet;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PropertyFlow;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.RowSink;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The property values that the client of an explicit transaction has seen. It may compute later
 * writes from them, so overwriting one that has changed since would lose an update (anomaly P4 of
 * Berenson et al., SIGMOD 1995), and fails. Overwriting any of them counts as computed in merges.
 *
 * <p>A value counts as seen if a statement reads it, and {@link PropertyFlow} says that a column
 * can depend on that property. A later read replaces the value only if its statement returns a row
 * for each entity that it reads, because otherwise the client need not get the new one. After its
 * own write, the transaction has the entity's lock, so it need not look again.
 *
 * <p>Beyond its limits, it keeps the version of the graph in place of further values. The property
 * then counts as seen in all entities of that version.
 */
public final class SeenValues implements AutoCloseable {
    private static final long BYTES_MAX = 4 << 20;

    /**
     * The limit for one property in one statement, so that a filtered scan does not use up the
     * memory.
     */
    private static final int ENTITIES_MAX = 1_000;

    private static final int ENTRY_BYTES = 200;

    /** In place of a value. */
    private enum Mark {
        /** The transaction has written it. */
        OWN,
        /** The property has none. */
        ABSENT
    }

    private record Entity(boolean isNode, String id) {}

    private final Function<GraphVersion, Runnable> hold;

    /** By property. {@link PropertyFlow#ANY} stands for those that are not listed. */
    private final Map<Entity, Map<String, Object>> values = new HashMap<>();

    /** By property, the versions from which not all seen values were kept, oldest first. */
    private final Map<String, Set<GraphVersion>> versions = new HashMap<>();

    private final List<Runnable> releases = new ArrayList<>();
    private long bytes;

    /**
     * @param hold counts a version against the caller's memory, and returns what ends that
     */
    public SeenValues(Function<GraphVersion, Runnable> hold) {
        this.hold = hold;
    }

    /**
     * Begins an execution that can write, and whose client sees nothing before it is {@linkplain
     * Execution#accept accepted}. Null if there is nothing to observe.
     */
    public synchronized @Nullable Execution observe(
            PropertyFlow flow, GraphVersion version, GraphData data) {
        return flow.revealsValues() || !values.isEmpty() || !versions.isEmpty()
                ? new Execution(flow, version, data, false)
                : null;
    }

    /** Like {@link #observe}, for a read that sends its rows while it runs. */
    public @Nullable Execution observeRead(PropertyFlow flow, GraphVersion version) {
        return flow.revealsValues() ? new Execution(flow, version, version.data(), true) : null;
    }

    /** One execution of a statement. */
    public final class Execution implements ObservedGraph.Observer {
        private final PropertyFlow flow;
        private final GraphVersion version;
        private final GraphData data;
        private final boolean streams;
        private final Map<Entity, Map<String, Object>> fresh = new HashMap<>();
        private final Set<Entity> unpublished = new HashSet<>();
        private final Set<String> unkept = ConcurrentHashMap.newKeySet();
        private final Assignments overwritten = new Assignments(new HashSet<>(), new HashSet<>());

        /** By property, the entities that were read. */
        private final Map<String, Set<Entity>> read = new HashMap<>();

        private long rowCount;
        private long freshBytes;
        private volatile boolean hasEnded;

        private Execution(
                PropertyFlow flow, GraphVersion version, GraphData data, boolean streams) {
            this.flow = flow;
            this.version = version;
            this.data = data;
            this.streams = streams;
        }

        /** The graph on which the statement must run. */
        public GraphData data() {
            return new ObservedGraph(data, flow, this);
        }

        /** The sink to which it must send its rows. */
        public RowSink sending(RowSink rows) {
            return (List<@Nullable Object> row) -> {
                rowCount++;
                if (flow.returnsEntities() && watches(ANY)) {
                    var _ = Entities.anyIn(row, this::sees);
                }
                if (streams) {
                    synchronized (SeenValues.this) {
                        publish(unpublished, _ -> false);
                    }
                }
                return rows.accept(row);
            };
        }

        private boolean sees(Object entity) {
            if (entity instanceof NodeValue node && node.graph() instanceof ObservedGraph) {
                read(true, node.number(), ANY);
            } else if (entity instanceof RelationshipValue link
                    && link.graph() instanceof ObservedGraph) {
                read(false, link.number(), ANY);
            }
            return false;
        }

        @Override
        public boolean watches(String property) {
            return !hasEnded && !unkept.contains(property);
        }

        @Override
        public void read(boolean isNode, long number, String property) {
            if (watches(property)) {
                synchronized (SeenValues.this) {
                    keep(isNode, number, property);
                }
            }
        }

        private void keep(boolean isNode, long number, String property) {
            Entity entity = entity(isNode, number);
            if (isDeleted(entity)) {
                return;
            }
            Set<Entity> entities = read.computeIfAbsent(property, _ -> new HashSet<>());
            Map<String, Object> now = current(data, isNode, number, property);
            long size = ENTRY_BYTES + ValueSizes.of(now);
            if (bytes + freshBytes + size > BYTES_MAX || entities.size() >= ENTITIES_MAX) {
                unkept.add(property);
            } else {
                freshBytes += entities.add(entity) ? size : 0;
                update(fresh, entity, now, _ -> true);
                unpublished.add(entity);
            }
        }

        private Entity entity(boolean isNode, long number) {
            return new Entity(isNode, isNode ? data.nodeId(number) : data.relationshipId(number));
        }

        private boolean isDeleted(Entity entity) {
            return fresh.getOrDefault(entity, Map.of()).get(ANY) == Mark.OWN;
        }

        @Override
        public void overwrites(boolean isNode, long number, Set<String> properties) {
            synchronized (SeenValues.this) {
                Entity entity = entity(isNode, number);
                if (isDeleted(entity)) {
                    return;
                }
                boolean deletes = properties.contains(ANY);
                boolean isKnown = values.containsKey(entity) || !versions.isEmpty();
                Map<String, Object> own = fresh.computeIfAbsent(entity, _ -> new HashMap<>());
                for (String name :
                        deletes && isKnown
                                ? current(data, isNode, number, ANY).keySet()
                                : properties) {
                    if (own.put(name, Mark.OWN) != Mark.OWN && !name.equals(ANY)) {
                        boolean isSeen = isKnown && requireUnchanged(entity, number, name);
                        if (!deletes) {
                            (isSeen ? overwritten.computed() : overwritten.constant()).add(name);
                        }
                    }
                }
            }
        }

        /** Returns whether the client has seen the value. */
        private boolean requireUnchanged(Entity entity, long number, String name) {
            Object seen = seen(entity, name);
            if (seen == null || seen == Mark.OWN) {
                return false;
            }
            if (!seen.equals(current(data, entity.isNode(), number, name).get(name))) {
                throw HedgerowException.of(
                        Failure.TRANSACTION_CONFLICT,
                        "Another commit has changed the property '%s' of %s since this transaction read it. Nothing was written. Run it again."
                                .formatted(name, entity.id()));
            }
            return true;
        }

        private void publish(Set<Entity> entities, Predicate<String> replaces) {
            entities.forEach(entity ->
                    update(values, entity, Objects.requireNonNull(fresh.get(entity)), replaces));
            unpublished.clear();
            bytes += freshBytes;
            freshBytes = 0;
            for (String property : unkept) {
                if (versions.computeIfAbsent(property, _ -> new LinkedHashSet<>()).add(version)) {
                    releases.add(hold.apply(version));
                }
            }
        }

        /**
         * Adds the values that this execution has read to the transaction's. Returns the properties
         * that it has overwritten: as computed if the client had seen them, else as constant.
         */
        public Assignments accept() {
            hasEnded = true;
            synchronized (SeenValues.this) {
                publish(fresh.keySet(), this::wasReturned);
            }
            return overwritten;
        }

        private boolean wasReturned(String property) {
            return (property.equals(ANY) && !flow.returns(ANY))
                    || (!unkept.contains(property)
                            && read.getOrDefault(property, Set.of()).size() <= rowCount);
        }
    }

    /** The values of an entity for one property, or for all. */
    private static Map<String, Object> current(
            GraphData data, boolean isNode, long number, String property) {
        if (!property.equals(ANY)) {
            var reader = isNode ? data.nodeProperty(property) : data.relationshipProperty(property);
            return Map.of(property, Objects.requireNonNullElse(reader.get(number), Mark.ABSENT));
        }
        var all =
                new HashMap<>(
                        isNode ? data.nodeProperties(number) : data.relationshipProperties(number));
        all.put(ANY, Mark.ABSENT);
        return all;
    }

    /**
     * @param replaces whether a known value of a property gives way
     */
    private static void update(
            Map<Entity, Map<String, Object>> all,
            Entity entity,
            Map<String, Object> newer,
            Predicate<String> replaces) {
        Map<String, Object> known = all.computeIfAbsent(entity, _ -> new HashMap<>());
        boolean replacesAll = newer.get(ANY) == Mark.ABSENT && replaces.test(ANY);
        if (replacesAll) {
            known.values().removeIf(value -> value != Mark.OWN);
        }
        boolean wasWhole = known.containsKey(ANY);
        newer.forEach((name, value) -> {
            Object old = known.getOrDefault(name, wasWhole ? Mark.ABSENT : null);
            if (old == null
                    || value == Mark.OWN
                    || (old != Mark.OWN
                            && (replacesAll
                                    || (newer.get(ANY) != Mark.ABSENT && replaces.test(name))))) {
                known.put(name, value);
            }
        });
    }

    /** What the client has seen of a property; null if nothing. */
    private @Nullable Object seen(Entity entity, String name) {
        Map<String, Object> known = values.getOrDefault(entity, Map.of());
        Object value = known.getOrDefault(name, known.get(ANY));
        return value != null
                ? value
                : Stream.of(name, ANY)
                        .flatMap(each -> versions.getOrDefault(each, Set.of()).stream())
                        .flatMap(version -> find(version.data(), entity, name).stream())
                        .findFirst()
                        .orElse(null);
    }

    private static Optional<Object> find(GraphData data, Entity entity, String name) {
        EntitySet all = entity.isNode() ? data.nodes(_ -> true) : data.relationships(_ -> true);
        EntitySet.Cursor candidates = all.identified(entity.id());
        for (var found = new long[1]; candidates.next(found) > 0; ) {
            if (entity.id()
                    .equals(
                            entity.isNode()
                                    ? data.nodeId(found[0])
                                    : data.relationshipId(found[0]))) {
                return Optional.ofNullable(
                        current(data, entity.isNode(), found[0], name).get(name));
            }
        }
        return Optional.empty();
    }

    @Override
    public synchronized void close() {
        releases.forEach(Runnable::run);
        releases.clear();
    }
}
