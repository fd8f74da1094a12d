package dev.hedgerow.cypher;

import dev.hedgerow.cypher.EntitySet.Cursor;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A graph without a schema, for tests: any node has any labels and properties. */
public final class MemoryGraph implements GraphData, GraphWriter {
    private final Map<Long, Node> nodes = new LinkedHashMap<>();
    private final Map<Long, Relationship> relationships = new LinkedHashMap<>();
    private final Map<Long, String> deletedRelationships = new LinkedHashMap<>();
    private final List<SchemaRule> rules = new ArrayList<>();
    private long next;
    private long writtenBytes;

    private record Node(Set<String> labels, Map<String, Object> properties, List<Long> links) {}

    private record Relationship(
            String type, long source, long target, Map<String, Object> properties) {}

    private Node node(long number) {
        Node node = nodes.get(number);
        if (node == null) {
            throw deleted();
        }
        return node;
    }

    private Relationship relationship(long number) {
        Relationship relationship = relationships.get(number);
        if (relationship == null) {
            throw deleted();
        }
        return relationship;
    }

    private static RuntimeException deleted() {
        return CypherError.DELETED_ENTITY_ACCESS.of("The entity was deleted.");
    }

    @Override
    public GraphVocabulary vocabulary() {
        return new GraphVocabulary() {
            @Override
            public boolean isClosed() {
                return false;
            }

            @Override
            public Set<String> labels() {
                return names(nodes.values().stream().map(Node::labels));
            }

            @Override
            public Set<String> relationshipTypes() {
                return names(relationships.values().stream().map(each -> Set.of(each.type)));
            }

            @Override
            public Set<String> nodeProperties(String label) {
                return names(
                        nodes.values().stream()
                                .filter(each -> each.labels.contains(label))
                                .map(each -> each.properties.keySet()));
            }

            @Override
            public Set<String> relationshipProperties(String type) {
                return names(
                        relationships.values().stream()
                                .filter(each -> each.type.equals(type))
                                .map(each -> each.properties.keySet()));
            }

            @Override
            public List<SchemaRule> rules() {
                return rules;
            }
        };
    }

    private static Set<String> names(Stream<Set<String>> sets) {
        return sets.flatMap(Set::stream).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Runs work, and undoes its changes if it fails. */
    public <T> T atomically(Supplier<T> work) {
        var oldNodes = new LinkedHashMap<>(nodes);
        var oldRelationships = new LinkedHashMap<>(relationships);
        nodes.replaceAll((_, each) ->
                new Node(
                        new TreeSet<>(each.labels),
                        new TreeMap<>(each.properties),
                        new ArrayList<>(each.links)));
        relationships.replaceAll((_, each) ->
                new Relationship(
                        each.type, each.source, each.target, new TreeMap<>(each.properties)));
        try {
            return work.get();
        } catch (HedgerowException e) {
            nodes.clear();
            nodes.putAll(oldNodes);
            relationships.clear();
            relationships.putAll(oldRelationships);
            throw e;
        }
    }

    /** Lists a rule in the vocabulary. Nothing enforces it. */
    public void declare(SchemaRule rule) {
        rules.add(rule);
    }

    @Override
    public NodeSet nodes(Predicate<Set<String>> labels) {
        return new NodeSet() {
            @Override
            public boolean contains(long node) {
                return labels.test(node(node).labels);
            }

            @Override
            public long size() {
                return nodes.size();
            }

            // reads the nodes of all labels, which the caller cannot count from the result.
            @Override
            public Cursor seek(Map<String, ValueRange> ranges, ResourceAccount account) {
                account.checkpoint();
                return scan();
            }

            @Override
            public Cursor scan() {
                var matching =
                        nodes.entrySet().stream()
                                .filter(each -> labels.test(each.getValue().labels))
                                .map(Map.Entry::getKey)
                                .toList()
                                .iterator();
                return found -> {
                    int count = 0;
                    while (count < found.length && matching.hasNext()) {
                        found[count++] = matching.next();
                    }
                    return count;
                };
            }
        };
    }

    @Override
    public RelationshipSet relationships(Predicate<Set<String>> types) {
        return new RelationshipSet() {
            @Override
            public boolean contains(long relationship) {
                return types.test(Set.of(relationship(relationship).type));
            }

            @Override
            public long size() {
                return relationships.size();
            }

            @Override
            public Cursor scan() {
                return Cursor.of(
                        relationships.keySet().stream()
                                .filter(this::contains)
                                .mapToLong(each -> each)
                                .toArray());
            }

            @Override
            public NeighbourCursor neighbours(Direction direction) {
                return new Neighbours(types, direction);
            }
        };
    }

    private final class Neighbours implements NeighbourCursor {
        private final Predicate<Set<String>> types;
        private final Direction direction;
        private List<long[]> found = List.of();
        private int used;

        Neighbours(Predicate<Set<String>> types, Direction direction) {
            this.types = types;
            this.direction = direction;
        }

        private List<long[]> all(long node) {
            var all = new ArrayList<long[]>();
            for (long number : node(node).links) {
                Relationship each = relationship(number);
                if (!types.test(Set.of(each.type))) {
                    continue;
                }
                boolean out = each.source == node;
                boolean in = each.target == node;
                if (direction != Direction.INCOMING && out) {
                    all.add(new long[] {number, each.target});
                }
                if (direction != Direction.OUTGOING
                        && in
                        && !(out && direction == Direction.BOTH)) {
                    all.add(new long[] {number, each.source});
                }
            }
            return all;
        }

        @Override
        public void open(long node) {
            found = all(node);
            used = 0;
        }

        @Override
        public int next(long @Nullable [] relationships, long[] nodes, int from) {
            int count = 0;
            while (from + count < nodes.length && used < found.size()) {
                if (relationships != null) {
                    relationships[from + count] = found.get(used)[0];
                }
                nodes[from + count++] = found.get(used++)[1];
            }
            return count;
        }

        @Override
        public long degree(long node) {
            return all(node).size();
        }
    }

    @Override
    public PropertyReader nodeProperty(String name) {
        return number -> node(number).properties.get(name);
    }

    @Override
    public PropertyReader relationshipProperty(String name) {
        return number -> relationship(number).properties.get(name);
    }

    @Override
    public Set<String> labels(long node) {
        return node(node).labels;
    }

    @Override
    public Map<String, Object> nodeProperties(long node) {
        return node(node).properties;
    }

    /** The type stays readable after the relationship is deleted, as the test suite expects it. */
    @Override
    public String type(long relationship) {
        String deleted = deletedRelationships.get(relationship);
        return deleted == null ? relationship(relationship).type : deleted;
    }

    @Override
    public long source(long relationship) {
        return relationship(relationship).source;
    }

    @Override
    public long target(long relationship) {
        return relationship(relationship).target;
    }

    @Override
    public Map<String, Object> relationshipProperties(long relationship) {
        return relationship(relationship).properties;
    }

    @Override
    public String nodeId(long node) {
        return "n" + node;
    }

    @Override
    public String relationshipId(long relationship) {
        return "r" + relationship;
    }

    @Override
    public Optional<GraphWriter> writer() {
        return Optional.of(this);
    }

    @Override
    public long writtenEntities() {
        return next;
    }

    @Override
    public long writtenBytes() {
        return writtenBytes;
    }

    @Override
    public long createNode(Set<String> labels, Map<String, Object> properties) {
        properties.forEach((_, value) -> writtenBytes += ValueSizes.of(value));
        nodes.put(
                next,
                new Node(new TreeSet<>(labels), new TreeMap<>(properties), new ArrayList<>()));
        return next++;
    }

    @Override
    public long createRelationship(
            String type, long source, long target, Map<String, Object> properties) {
        properties.forEach((_, value) -> writtenBytes += ValueSizes.of(value));
        Node from = node(source);
        Node to = node(target);
        relationships.put(next, new Relationship(type, source, target, new TreeMap<>(properties)));
        from.links.add(next);
        if (source != target) {
            to.links.add(next);
        }
        return next++;
    }

    @Override
    public void setProperties(boolean isNode, long number, Map<String, @Nullable Object> assigned) {
        Map<String, Object> properties =
                isNode ? node(number).properties : relationship(number).properties;
        assigned.forEach((name, value) ->
                properties.compute(
                        name,
                        (_, old) -> {
                            writtenBytes += ValueSizes.of(value) - ValueSizes.of(old);
                            return value;
                        }));
    }

    @Override
    public void addLabels(long node, Set<String> labels) {
        node(node).labels.addAll(labels);
    }

    @Override
    public void removeLabels(long node, Set<String> labels) {
        node(node).labels.removeAll(labels);
    }

    @Override
    public void deleteNode(long node) {
        nodes.remove(node);
    }

    @Override
    public void deleteRelationship(long relationship) {
        Relationship deleted = relationships.remove(relationship);
        if (deleted != null) {
            deletedRelationships.put(relationship, deleted.type);
            Node source = nodes.get(deleted.source);
            Node target = nodes.get(deleted.target);
            unlink(source, relationship);
            unlink(target, relationship);
        }
    }

    private static void unlink(@Nullable Node node, long relationship) {
        if (node != null) {
            node.links.remove((Long) relationship);
        }
    }
}
