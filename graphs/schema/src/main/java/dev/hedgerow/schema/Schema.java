package dev.hedgerow.schema;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.language.SystemTypes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The types of a graph in one version. Immutable; {@link Schemas} creates it.
 *
 * <p>Every schema also has the types of the system. They are found by name and number, but are not
 * listed, so that queries, exports and counts leave them out.
 */
public final class Schema {
    /** The name of the node type for the queries that belong to a graph. */
    public static final String QUERIES = "_Query";

    private final int version;
    private final int nextNumber;
    private final List<InterfaceType> interfaces;
    private final List<NodeType> nodes;
    private final List<EdgeType> edges;
    private final Map<Integer, EntityType> byNumber = new LinkedHashMap<>();
    private final Map<String, EntityType> byName = new LinkedHashMap<>();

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
        this.edges = List.copyOf(edges);
        enter(SystemTypes.QUERY);
        nodes.forEach(this::enter);
        edges.forEach(this::enter);
    }

    private void enter(EntityType type) {
        byNumber.put(type.number(), type);
        byName.put(type.name(), type);
    }

    public int version() {
        return version;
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

    public List<EdgeType> edges() {
        return edges;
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
        return type.startsWith("_");
    }

    public Optional<NodeType> node(String name) {
        return byName.get(name) instanceof NodeType type ? Optional.of(type) : Optional.empty();
    }

    public Optional<EdgeType> edge(String name) {
        return byName.get(name) instanceof EdgeType type ? Optional.of(type) : Optional.empty();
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

    /** The edge type with a number from a stored key. Fails with CORRUPT if it does not exist. */
    public EdgeType edge(int number) {
        if (byNumber.get(number) instanceof EdgeType type) {
            return type;
        }
        throw unknown("edge", number);
    }

    private HedgerowException unknown(String kind, int number) {
        return HedgerowException.of(
                Failure.CORRUPT,
                "A stored key names the %s type %d, which version %d of the schema does not have"
                        .formatted(kind, number, version));
    }

    /** The schema in the schema language. */
    @Override
    public String toString() {
        return Schemas.print(this);
    }
}
