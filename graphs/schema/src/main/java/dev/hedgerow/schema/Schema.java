package dev.hedgerow.schema;

import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.schema.language.PartNumbers;
import dev.hedgerow.schema.language.SchemaSize;
import dev.hedgerow.schema.language.SystemTypes;
import dev.hedgerow.search.IndexOptions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The types of a graph in one version. Immutable; {@link Schemas} creates it.
 *
 * <p>Every schema also has the types of the system. They are found by name and number, but are not
 * listed, so that queries, exports and counts leave them out.
 */
public final class Schema implements HeapSize {
    /** The name of the node type for the queries that belong to a graph. */
    public static final String QUERIES = "_Query";

    /** The system type named {@link #QUERIES}. */
    public static final NodeType QUERY = SystemTypes.QUERY;

    /** The hidden type for the mappings of datasets. Hidden types are found only by number. */
    public static final NodeType DATASET = SystemTypes.DATASET;

    /** The hidden type for the baselines of datasets. */
    public static final NodeType BASELINE = SystemTypes.BASELINE;

    /** The hidden type for the records of applied migrations. */
    public static final NodeType MIGRATION = SystemTypes.MIGRATION;

    /** The types that no request can name, in the order of their numbers. */
    public static final List<NodeType> HIDDEN = List.of(MIGRATION, BASELINE, DATASET);

    private final int version;
    private final int nextNumber;
    private final List<InterfaceType> interfaces;
    private final List<NodeType> nodes;
    private final List<EdgeType> edges;
    private final Map<Integer, EntityType> byNumber = new LinkedHashMap<>();
    private final Map<String, NodeType> nodesByName = new HashMap<>();

    /** By declared name, and by qualified name. */
    private final Map<String, List<EdgeType>> edgesByName = new HashMap<>();

    private final Map<Integer, List<EdgeType>> declarations = new LinkedHashMap<>();
    private final List<EmbeddedProperty> embedded;
    private final List<LabelRule> labelRules;
    private final Map<Boolean, Set<String>> indexed;
    private final Map<Boolean, List<LabelRule>> labelConstraints;

    /** 0 until it is first needed. */
    private volatile long heapBytes;

    /** Empty until it is first needed. */
    private volatile String fingerprint = "";

    /**
     * Vectors that the node computes from a text property: an optional vector with {@code @embed},
     * or those of an open graph's index with the option {@code embed}.
     *
     * @param labels an entity needs one of these labels or types; sorted
     * @param model empty for the default model of the node
     * @param dimensions 0 for those of the model
     */
    public record EmbeddedProperty(
            boolean isOfNodes,
            List<String> labels,
            String vector,
            String source,
            Optional<String> model,
            int dimensions) {
        public EmbeddedProperty {
            labels = labels.stream().sorted().toList();
        }

        public static EmbeddedProperty of(EntityType type, RowDefinition.ComputedVector computed) {
            return new EmbeddedProperty(
                    type instanceof NodeType,
                    List.of(type.declaredName()),
                    computed.vector().name(),
                    computed.source().name(),
                    computed.model(),
                    computed.dimensions());
        }

        /** Empty for a rule that computes no vectors. */
        public static Optional<EmbeddedProperty> of(LabelRule rule) {
            Map<String, String> settings = rule.options().settings();
            return Optional.ofNullable(settings.get(IndexOptions.EMBED))
                    .map(source ->
                            new EmbeddedProperty(
                                    rule.isOfNodes(),
                                    rule.labels(),
                                    rule.properties().getFirst(),
                                    source,
                                    Optional.ofNullable(settings.get(IndexOptions.MODEL)),
                                    rule.options().vectors().dimensions()));
        }

        /** Whether an entity with these labels, or this single type, gets a vector. */
        public boolean covers(Set<String> others) {
            return labels.stream().anyMatch(others::contains);
        }

        /** For messages: {@code Article}, or {@code Article|Note}. */
        public String owner() {
            return String.join("|", labels);
        }
    }

    /**
     * @param version counted from 1
     * @param nextNumber the next free number for a type
     */
    public Schema(
            int version,
            int nextNumber,
            List<InterfaceType> interfaces,
            List<NodeType> nodes,
            List<EdgeType> edges) {
        this.version = version;
        this.nextNumber = nextNumber;
        this.interfaces = List.copyOf(interfaces);
        this.nodes = List.copyOf(nodes);
        HIDDEN.forEach(type -> byNumber.put(type.number(), type));
        enter(SystemTypes.QUERY);
        nodes.forEach(this::enter);
        this.edges = named(edges);
        this.edges.forEach(this::enter);
        this.embedded =
                Stream.<EntityType>concat(this.nodes.stream(), this.edges.stream())
                        .flatMap(Schema::embeddedIn)
                        .distinct()
                        .toList();
        this.labelRules =
                Stream.<EntityType>concat(this.nodes.stream(), this.edges.stream())
                        .flatMap(type -> type.constraints().stream())
                        .flatMap(each -> each.labelRule().stream())
                        .toList();
        this.indexed =
                labelRules.stream()
                        .filter(rule -> rule.kind().hasIndex())
                        .collect(
                                Collectors.partitioningBy(
                                        LabelRule::isOfNodes,
                                        Collectors.flatMapping(
                                                rule -> rule.properties().stream(),
                                                Collectors.toSet())));
        this.labelConstraints =
                labelRules.stream()
                        .filter(rule -> rule.kind().isOnValues())
                        .sorted(Comparator.comparing(LabelRule::name))
                        .collect(
                                Collectors.partitioningBy(
                                        LabelRule::isOfNodes, Collectors.toUnmodifiableList()));
    }

    /** The vectors that the node computes for the rows of a stored type. */
    public static Stream<EmbeddedProperty> embeddedIn(EntityType type) {
        return Stream.concat(
                type.shape().computedVectors().stream()
                        .map(each -> EmbeddedProperty.of(type, each)),
                type.constraints().stream()
                        .flatMap(each -> each.labelRule().flatMap(EmbeddedProperty::of).stream()));
    }

    private void enter(NodeType type) {
        byNumber.put(type.number(), type);
        nodesByName.put(type.name(), type);
    }

    private void enter(EdgeType type) {
        byNumber.put(type.number(), type);
        edgesByName.computeIfAbsent(type.declaredName(), _ -> new ArrayList<>()).add(type);
        edgesByName.computeIfAbsent(type.qualifiedName(), _ -> new ArrayList<>()).add(type);
        declarations.computeIfAbsent(type.declaration().id(), _ -> new ArrayList<>()).add(type);
    }

    /** Assigns the names of relationship types and the ids of their declarations. */
    private List<EdgeType> named(List<EdgeType> types) {
        var taken = new HashSet<String>(nodesByName.keySet());
        interfaces.forEach(type -> taken.add(type.name()));
        var shared = new HashSet<String>();
        var lowest = new HashMap<Integer, Integer>();
        for (EdgeType type : types) {
            if (!taken.add(type.declaredName())) {
                shared.add(type.declaredName());
            }
            lowest.merge(type.declaration().id(), type.number(), Math::min);
        }
        var named = new ArrayList<EdgeType>();
        for (EdgeType type : types) {
            String name = type.declaredName();
            int id = Objects.requireNonNull(lowest.get(type.declaration().id()));
            named.add(
                    type.with(
                            shared.contains(name) ? type.qualifiedName() : name,
                            type.declaration().withId(id)));
        }
        return List.copyOf(named);
    }

    /** Includes the codecs and checks that are derived from the types. */
    @Override
    public long heapBytes() {
        if (heapBytes == 0) {
            heapBytes = SchemaSize.heapBytes(this);
        }
        return heapBytes;
    }

    public int version() {
        return version;
    }

    /**
     * Whether the graph accepts any labels and properties. Its types are those of {@link OpenRow}.
     */
    public boolean isOpen() {
        return !nodes.isEmpty() && OpenRow.isOpen(nodes.getFirst());
    }

    /** The vectors that the node computes. */
    public List<EmbeddedProperty> embedded() {
        return embedded;
    }

    /** The indexes, constraints and merge policies of an open graph; those of nodes first. */
    public List<LabelRule> labelRules() {
        return labelRules;
    }

    /**
     * The rules that the properties of an open graph's nodes or relationships can violate, by name.
     * Indexes, of which there can be thousands, are none.
     */
    public List<LabelRule> labelConstraints(boolean ofNodes) {
        return Objects.requireNonNull(labelConstraints.get(ofNodes));
    }

    /** The properties of an open graph that have an index for some label or type. */
    public Set<String> indexed(boolean ofNodes) {
        return Collections.unmodifiableSet(Objects.requireNonNull(indexed.get(ofNodes)));
    }

    /**
     * The key from which an open graph derives ids; the same in all its versions. Empty for a typed
     * one.
     */
    public String seed() {
        return isOpen()
                ? Annotation.text(nodes.getFirst().annotations(), SystemTypes.SEED).orElse("")
                : "";
    }

    /** The SHA-256 of its text, which is equal for equal declarations in any graph and version. */
    public String fingerprint() {
        if (fingerprint.isEmpty()) {
            fingerprint = HexFormat.of().formatHex(Digests.sha256(toString()));
        }
        return fingerprint;
    }

    /** The same schema with a {@link #seed}, if it is open. */
    public Schema seeded(String seed) {
        return isOpen()
                ? SystemTypes.open(
                        version, seed, nodes.getFirst().shape(), edges.getFirst().shape())
                : this;
    }

    /** The next free number for a type. */
    public int nextNumber() {
        return nextNumber;
    }

    /** The interfaces in the order of the schema's text. */
    public List<InterfaceType> interfaces() {
        return interfaces;
    }

    public List<NodeType> nodes() {
        return nodes;
    }

    /** One type for each pair of ends of each declaration. */
    public List<EdgeType> edges() {
        return edges;
    }

    /** The relationship types with this declared or qualified name; empty if there is none. */
    public List<EdgeType> edges(String name) {
        return Collections.unmodifiableList(edgesByName.getOrDefault(name, List.of()));
    }

    /** The relationship types grouped by declaration, in the order of the schema's text. */
    public List<List<EdgeType>> declarations() {
        return declarations.values().stream().map(List::copyOf).toList();
    }

    /** All pairs of the declaration of a relationship type of this schema, including that type. */
    public List<EdgeType> pairs(EdgeType type) {
        return Collections.unmodifiableList(
                Objects.requireNonNull(declarations.get(type.declaration().id())));
    }

    /**
     * The types whose relationships count towards the same {@code @card} limit of a node: the
     * {@linkplain #pairs pairs} with the same source ({@code outgoing}) or the same target.
     */
    public List<EdgeType> countedTogether(EdgeType type, boolean outgoing) {
        int end = type.end(outgoing).number();
        return pairs(type).stream().filter(pair -> pair.end(outgoing).number() == end).toList();
    }

    /** The node types of the system, and those of the schema. */
    public List<NodeType> storedNodes() {
        return byNumber.values().stream()
                .filter(NodeType.class::isInstance)
                .map(NodeType.class::cast)
                .toList();
    }

    /** Whether the type with this name belongs to the system. */
    public static boolean isSystem(String type) {
        return type.equals(QUERIES)
                || type.equals(DATASET.name())
                || type.equals(BASELINE.name())
                || type.equals(MIGRATION.name());
    }

    public Optional<NodeType> node(String name) {
        return Optional.ofNullable(nodesByName.get(name));
    }

    /**
     * The relationship type with this name; empty if there is none, or if {@linkplain
     * #edges(String) several} have it.
     */
    public Optional<EdgeType> edge(String name) {
        List<EdgeType> named = edgesByName.get(name);
        return named != null && named.size() == 1
                ? Optional.of(named.getFirst())
                : Optional.empty();
    }

    public Optional<InterfaceType> interfaceType(String name) {
        return interfaces.stream().filter(type -> type.name().equals(name)).findFirst();
    }

    /** The node types that implement the interface. */
    public List<NodeType> implementing(InterfaceType type) {
        return nodes.stream().filter(node -> node.interfaces().contains(type.name())).toList();
    }

    /** The type with the number; empty if it was dropped or does not exist yet. */
    public Optional<EntityType> find(int number) {
        return Optional.ofNullable(byNumber.get(number));
    }

    /** The node type with a number from a stored key. Fails with CORRUPT if it does not exist. */
    public NodeType node(int number) {
        if (byNumber.get(number) instanceof NodeType type) {
            return type;
        }
        throw unknown("node", number);
    }

    /**
     * The relationship type with a number from a stored key. Fails with CORRUPT if it does not
     * exist.
     */
    public EdgeType edge(int number) {
        if (byNumber.get(number) instanceof EdgeType type) {
            return type;
        }
        throw unknown("edge", number);
    }

    private HedgerowException unknown(String kind, int number) {
        return HedgerowException.corrupt(
                "A stored key names the %s type %d, which version %d of the schema does not have"
                        .formatted(kind, number, version));
    }

    /** The schema in the schema language. */
    @Override
    public String toString() {
        return Schemas.print(this);
    }

    /** The same types with the same numbers, as version 1 of another graph. */
    public Schema asFirstVersion() {
        return PartNumbers.asFirstVersion(this);
    }

    /**
     * The node types that have other interfaces in another version, so that their nodes have other
     * labels.
     */
    public List<NodeType> relabelledIn(Schema other) {
        return nodes().stream()
                .filter(type ->
                        other.find(type.number()).orElse(type) instanceof NodeType then
                                && !ValueMap.setOf(then.interfaces())
                                        .equals(ValueMap.setOf(type.interfaces())))
                .toList();
    }
}
