package dev.hedgerow.graph.storage;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Values;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Converts stored rows and keys to the form that users see, for one version of a schema. */
public final class RowMapper {
    private static final Map<Integer, TypeRowCodec> HIDDEN =
            Schema.HIDDEN.stream().collect(Collectors.toMap(EntityType::number, TypeRowCodec::new));

    private final Schema schema;

    /** Created at first use, because a typed graph needs none. Threads use copies of it. */
    private volatile OpenRow.@Nullable DerivedIds keyedIds;

    private final Map<Integer, TypeRowCodec> types = new HashMap<>(HIDDEN);

    private final PendingChange pending;
    private final List<DegreeLimit> minima;
    private final List<DegreeLimit> labelLimits;
    private final Map<String, List<DegreeLimit>> labelLimitsByType;
    private final List<TypeRowCodec> declared;

    public RowMapper(Schema schema) {
        this(schema, PendingChange.NONE);
    }

    RowMapper(Schema schema, PendingChange pending) {
        this.pending = pending;
        this.schema = schema;
        schema.storedNodes()
                .forEach(type -> types.computeIfAbsent(type.number(), _ -> new TypeRowCodec(type)));
        schema.edges().forEach(type -> types.put(type.number(), new TypeRowCodec(type)));
        declared =
                Stream.<EntityType>concat(schema.nodes().stream(), schema.edges().stream())
                        .map(this::of)
                        .toList();
        Stream<DegreeLimit> own =
                schema.edges().stream()
                        .flatMap(type ->
                                Stream.of(true, false)
                                        .map(outgoing -> DegreeLimit.of(schema, type, outgoing)));
        minima =
                Stream.concat(own, pending.limits().stream())
                        .filter(limit -> limit.allowed().min() > 0)
                        .distinct()
                        .toList();
        labelLimits =
                Stream.concat(
                                schema.labelRules().stream()
                                        .flatMap(rule -> DegreeLimit.of(schema, rule).stream()),
                                pending.limits().stream().filter(limit -> limit.rule().isPresent()))
                        .toList();
        labelLimitsByType =
                labelLimits.stream()
                        .collect(
                                Collectors.groupingBy(
                                        limit -> limit.rule().orElseThrow().argument()));
    }

    public Schema schema() {
        return schema;
    }

    /** What writers must obey in addition to the schema. */
    public PendingChange pending() {
        return pending;
    }

    /** The limits of both schemas that a new node without relationships violates. */
    public List<DegreeLimit> minima() {
        return minima;
    }

    /** The limits that both schemas of an open graph put on labels. */
    public List<DegreeLimit> labelLimits() {
        return labelLimits;
    }

    /** Those that count a relationship, if its source has their label. */
    public List<DegreeLimit> labelLimits(EdgeRef edge) {
        return labelLimits.isEmpty()
                ? List.of()
                : labelLimitsByType.getOrDefault(edge.key().string(0), List.of());
    }

    /**
     * Whether the source of a relationship may have no other one of its type. In a typed graph,
     * that includes all types that are {@linkplain Schema#countedTogether counted together}.
     *
     * @param labelsOfSource called only in an open graph that limits the type for some label
     */
    public boolean isToOne(EdgeRef edge, Supplier<List<String>> labelsOfSource) {
        List<DegreeLimit> limits = labelLimits(edge);
        if (limits.isEmpty()) {
            return schema.edge(edge.type()).outgoing().max() == 1;
        }
        List<String> labels = labelsOfSource.get();
        return limits.stream()
                .anyMatch(limit -> labels.contains(limit.rule().orElseThrow().label()));
    }

    /** The values of an entry in a unique rule of either schema, for messages. */
    public String describe(int type, Tuple taken) {
        TypeChange change = pending.of(type);
        boolean isNew =
                change != null
                        && change.uniques().keySet().stream()
                                .anyMatch(unique -> unique.number() == taken.number(0));
        return change != null && isNew ? change.describe(taken) : of(type).describe(taken);
    }

    /** The types that the schema declares, in its order, nodes first. */
    public List<TypeRowCodec> all() {
        return declared;
    }

    /** The same with the system types. */
    public List<TypeRowCodec> stored() {
        return Stream.<EntityType>concat(schema.storedNodes().stream(), schema.edges().stream())
                .map(this::of)
                .toList();
    }

    public TypeRowCodec of(EntityType type) {
        return of(type.number());
    }

    public TypeRowCodec of(Ref ref) {
        return of(ref.type());
    }

    private TypeRowCodec of(int type) {
        TypeRowCodec rows = types.get(type);
        if (rows == null) {
            throw new IllegalStateException("Unknown type " + type);
        }
        return rows;
    }

    public EntityKey key(Ref ref) {
        return switch (ref) {
            case NodeRef node -> key(node);
            case EdgeRef edge -> key(edge);
        };
    }

    public EntityKey.NodeKey key(NodeRef ref) {
        NodeType type = schema.node(ref.type());
        return new EntityKey.NodeKey(type.name(), EntityKeyCodec.decode(type.key(), ref.key()));
    }

    public EntityKey.EdgeKey key(EdgeRef ref) {
        EdgeType type = schema.edge(ref.type());
        return new EntityKey.EdgeKey(
                type.name(),
                EntityKeyCodec.decode(type.from().key(), ref.from()),
                EntityKeyCodec.decode(type.to().key(), ref.to()),
                EntityKeyCodec.decode(type.key(), ref.key()));
    }

    /** The inverse of {@link #key(Ref)}. */
    public Ref ref(EntityKey key) {
        return Ref.of(
                key instanceof EntityKey.EdgeKey
                        ? schema.edge(key.type()).orElseThrow()
                        : schema.node(key.type()).orElseThrow(),
                key);
    }

    /** The row that marks an id of an open graph as retired. */
    public NodeRef retired(UUID id) {
        return new NodeRef(schema.node(OpenRow.RETIRED).orElseThrow().number(), Tuple.of(id));
    }

    /** The id that a change of a row retires, if any; see {@link OpenRow}. */
    public Optional<UUID> retiredBy(
            Ref ref, @Nullable Map<Integer, Object> before, @Nullable Map<Integer, Object> after) {
        if (before == null || !before.containsKey(OpenRow.IDENTITY) || !of(ref).isOpen()) {
            return Optional.empty();
        }
        OpenRow old = OpenRow.of(before);
        boolean retires =
                after == null
                        ? hasLostIdentity(ref, before)
                        : old.losesIdentityTo(OpenRow.of(after));
        return retires ? Optional.of(old.id()) : Optional.empty();
    }

    /** Whether the id of an open graph's row was derived from other values than the row has. */
    public boolean hasLostIdentity(Ref ref, Map<Integer, Object> row) {
        List<UUID> ends =
                ref instanceof EdgeRef edge
                        ? Stream.of(edge.from(), edge.to())
                                .map(end -> (UUID) Objects.requireNonNull(end.get(0)))
                                .toList()
                        : List.of();
        return row.containsKey(OpenRow.IDENTITY) && derivedIds().isLost(OpenRow.of(row), ends);
    }

    /** The ids of an open graph, for one thread. It is cheap enough to call for each row. */
    public OpenRow.DerivedIds derivedIds() {
        OpenRow.DerivedIds keyed = keyedIds;
        if (keyed == null) {
            keyed = new OpenRow.DerivedIds(schema);
            keyedIds = keyed;
        }
        return keyed.copy();
    }

    /** The type of the nodes at one end of the relationships. */
    public NodeRef endOf(int edgeType, Tuple end, boolean outgoing) {
        EdgeType type = schema.edge(edgeType);
        return new NodeRef((outgoing ? type.from() : type.to()).number(), end);
    }

    public Map<Integer, Object> values(Ref ref, byte[] row) {
        return of(ref).decode(row);
    }

    public byte[] encode(Ref ref, Map<Integer, Object> values) {
        return of(ref).encode(values);
    }

    public Node node(Entry entry) {
        return node(GraphKeys.node(entry.key()), entry);
    }

    public Node node(NodeRef ref, Entry entry) {
        return node(ref, values(ref, entry.value()), TypeRowCodec.version(entry));
    }

    private Node node(NodeRef ref, Map<Integer, Object> values, CommitTimestamp version) {
        NodeType type = schema.node(ref.type());
        return new Node(type, EntityKeyCodec.decode(type.key(), ref.key()), values, version);
    }

    public Edge edge(Entry entry) {
        return edge(GraphKeys.edge(entry.key()), entry);
    }

    public Edge edge(EdgeRef ref, Entry entry) {
        return edge(ref, values(ref, entry.value()), TypeRowCodec.version(entry));
    }

    private Edge edge(EdgeRef ref, Map<Integer, Object> values, CommitTimestamp version) {
        EdgeType type = schema.edge(ref.type());
        return new Edge(
                type,
                EntityKeyCodec.decode(type.from().key(), ref.from()),
                EntityKeyCodec.decode(type.to().key(), ref.to()),
                EntityKeyCodec.decode(type.key(), ref.key()),
                values,
                version);
    }

    /** The node or relationship with these values; null if there are no values. */
    @Nullable
    public Object entity(Ref ref, @Nullable Map<Integer, Object> values) {
        return values == null
                ? null
                : switch (ref) {
                    case NodeRef node -> node(node, values, CommitTimestamp.ZERO);
                    case EdgeRef edge -> edge(edge, values, CommitTimestamp.ZERO);
                };
    }

    /** The name of the entity's type. */
    public String typeName(Ref ref) {
        return switch (ref) {
            case NodeRef node -> schema.node(node.type()).name();
            case EdgeRef edge -> schema.edge(edge.type()).name();
        };
    }

    /** A change of an entity, in the form of the commit log. */
    public Change change(
            Change.Kind kind,
            Ref entity,
            @Nullable Map<Integer, Object> before,
            @Nullable Map<Integer, Object> after) {
        return switch (entity) {
            case NodeRef ref ->
                    new Change.OfNode(kind, key(ref), node(ref, before), node(ref, after));
            case EdgeRef ref ->
                    new Change.OfEdge(kind, key(ref), edge(ref, before), edge(ref, after));
        };
    }

    private Optional<Node> node(NodeRef ref, @Nullable Map<Integer, Object> values) {
        return values == null
                ? Optional.empty()
                : Optional.of(node(ref, values, CommitTimestamp.ZERO));
    }

    private Optional<Edge> edge(EdgeRef ref, @Nullable Map<Integer, Object> values) {
        return values == null
                ? Optional.empty()
                : Optional.of(edge(ref, values, CommitTimestamp.ZERO));
    }

    /** The node as a row for a load. */
    public Row row(Node node) {
        return row(RowOperation.UPSERT, node.type(), node.key(), given(node.type(), node.values()));
    }

    /** The relationship as a row for a load. */
    public Row row(Edge edge) {
        var key = new EntityKey.EdgeKey(edge.type().name(), edge.from(), edge.to(), edge.key());
        return row(RowOperation.UPSERT, edge.type(), key, given(edge.type(), edge.values()));
    }

    /** The row that makes a change in a load. An update is an upsert, which has the whole row. */
    public static Row row(Schema schema, Change change) {
        RowOperation op =
                switch (change.kind()) {
                    case INSERTED -> RowOperation.INSERT;
                    case UPDATED -> RowOperation.UPSERT;
                    case DELETED -> RowOperation.DELETE;
                };
        return switch (change) {
            case Change.OfNode(_, EntityKey.NodeKey key, _, Optional<Node> after, _) -> {
                NodeType type = schema.node(key.type()).orElseThrow();
                yield row(op, type, key.key(), data(type, key.key(), after.map(Node::values)));
            }
            case Change.OfEdge(_, EntityKey.EdgeKey key, _, Optional<Edge> after) -> {
                EdgeType type = schema.edge(key.type()).orElseThrow();
                yield row(op, type, key, data(type, key.key(), after.map(Edge::values)));
            }
        };
    }

    private static Row row(
            RowOperation op, NodeType type, List<Object> key, Map<String, @Nullable Object> data) {
        return new Row.NodeRow(
                new SourceLocation("export", 1),
                op,
                type.name(),
                type.hasGeneratedId() ? Optional.of(key.getFirst().toString()) : Optional.empty(),
                Optional.empty(),
                data);
    }

    private static Row row(
            RowOperation op,
            EdgeType type,
            EntityKey.EdgeKey key,
            Map<String, @Nullable Object> data) {
        return new Row.EdgeRow(
                new SourceLocation("export", 1),
                op,
                type.name(),
                type.isMulti() ? Optional.of(key.key().getFirst().toString()) : Optional.empty(),
                plain(key.from()),
                plain(key.to()),
                Optional.empty(),
                data);
    }

    /** The values by name; for a deleted row, only those of its key. */
    private static Map<String, @Nullable Object> data(
            EntityType type, List<Object> key, Optional<Map<Integer, Object>> values) {
        if (values.isPresent()) {
            return given(type, values.get());
        }
        var data = new LinkedHashMap<String, @Nullable Object>();
        for (int i = 0; i < type.key().size(); i++) {
            data.put(type.key().get(i).name(), Values.toJson(key.get(i), false));
        }
        return data;
    }

    private static List<Object> plain(List<Object> key) {
        return key.stream()
                .map(value -> Objects.requireNonNull(Values.toJson(value, false)))
                .toList();
    }

    /**
     * The values by name. A null is only written if the property would get its default without it.
     */
    private static Map<String, @Nullable Object> given(
            EntityType type, Map<Integer, Object> values) {
        var given = new LinkedHashMap<String, @Nullable Object>();
        for (Property property : type.properties()) {
            Object value = values.get(property.number());
            if (value != null || property.defaultValue().isPresent()) {
                given.put(property.name(), Values.toJson(value, false));
            }
        }
        return given;
    }

    /** The stored relationships of a node in a state, each once. They are read on demand. */
    public Stream<EdgeRef> edges(BranchOverlay state, NodeRef node) {
        return schema.edges().stream()
                .flatMap(type -> {
                    boolean leaves = type.from().number() == node.type();
                    Stream<EdgeRef> outgoing =
                            leaves ? outgoing(state, type.number(), node.key()) : Stream.empty();
                    return type.to().number() != node.type()
                            ? outgoing
                            : Stream.concat(
                                    outgoing,
                                    keys(state, space -> space.incoming(type.number(), node.key()))
                                            .map(GraphKeys::incoming)
                                            .filter(edge ->
                                                    !(leaves && edge.from().equals(edge.to()))));
                });
    }

    /** The stored relationships of a type that leave a node in a state. */
    public static Stream<EdgeRef> outgoing(BranchOverlay state, int type, Tuple node) {
        return keys(state, space -> space.outgoing(type, node)).map(GraphKeys::edge);
    }

    private static Stream<Key> keys(BranchOverlay state, Function<BranchKeys, KeyRange> range) {
        return StreamSupport.stream(state.scan(range).spliterator(), false)
                .map(row -> {
                    ResourceAccount.current().checkpoint();
                    return row.key();
                });
    }
}
