package dev.hedgerow.imports;

import dev.hedgerow.files.JsonLines;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.imports.column.Cells;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.CompositeKey;
import dev.hedgerow.imports.column.Hash;
import dev.hedgerow.imports.column.LongSet;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Values;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The rows that the graph has before an import. A reference that changes is another edge for the
 * graph, so the import deletes the edge of the old value.
 */
final class CurrentGraph {
    private final Schema schema;
    private final Path export;

    /**
     * By edge type: the owners of edges in the files, alone and with the ends of each of their
     * edges.
     */
    private final Map<String, LongSet> ends = new HashMap<>();

    /**
     * @param export the rows of the graph as JSONL
     */
    CurrentGraph(Schema schema, Path export) {
        this.schema = schema;
        this.export = export;
    }

    void read(Consumer<Row> consumer) {
        try (RowSource source = JsonLines.open(export)) {
            for (var row = source.next(); row.isPresent(); row = source.next()) {
                consumer.accept(row.get());
            }
        }
    }

    /**
     * Adds the nodes of some types to the hashes of their keys.
     *
     * @param synced the types whose nodes with only a key are left out, so that a reference creates
     *     them again
     */
    void addNodes(Map<NodeType, LongSet> keys, Set<NodeType> synced) {
        readNodes(
                keys.keySet(),
                (type, node) -> {
                    if (!synced.contains(type) || !hasOnlyKey(type, node)) {
                        Objects.requireNonNull(keys.get(type)).add(hash(type, node));
                    }
                });
    }

    private void readNodes(Set<NodeType> types, BiConsumer<NodeType, Row.NodeRow> consumer) {
        var byName = new HashMap<String, NodeType>();
        types.stream()
                .filter(type -> !type.hasGeneratedId())
                .forEach(type -> byName.put(type.name(), type));
        if (!byName.isEmpty()) {
            read(row -> {
                if (row instanceof Row.NodeRow node && byName.containsKey(node.type())) {
                    consumer.accept(byName.get(node.type()), node);
                }
            });
        }
    }

    private static long hash(NodeType type, Row.NodeRow node) {
        return Cells.hash(new CompositeKey(key(type.key(), node.values())));
    }

    /** Whether the node is what a reference would have created. */
    private static boolean hasOnlyKey(NodeType type, Row.NodeRow node) {
        return type.properties().stream()
                .filter(property -> !type.key().contains(property))
                .allMatch(property -> {
                    Object raw = node.values().get(property.name());
                    return raw == null
                            || (property.defaultValue().isPresent()
                                    && Values.typed(property, raw, "")
                                            .equals(
                                                    new Values.Typed(
                                                            property.defaultValue().get())));
                });
    }

    /**
     * Passes the key of each node that has nothing else, that the files lack, and that is the end
     * of an edge.
     *
     * @param written the types to search, and whether the files have the node with a hash
     * @param replaced the names of the edge types that do not count
     */
    void readReferenced(
            Map<NodeType, LongPredicate> written,
            Set<String> replaced,
            BiConsumer<NodeType, List<Object>> consumer) {
        var lacking = new HashMap<String, LongSet>();
        readNodes(
                written.keySet(),
                (type, node) -> {
                    if (hasOnlyKey(type, node)
                            && !Objects.requireNonNull(written.get(type)).test(hash(type, node))) {
                        lacking.computeIfAbsent(type.name(), _ -> new LongSet())
                                .add(hash(type, node));
                    }
                });
        if (lacking.isEmpty()) {
            return;
        }
        var passed = new LongSet();
        BiConsumer<NodeType, List<Object>> end =
                (type, key) -> {
                    LongSet nodes = lacking.get(type.name());
                    var whole = new CompositeKey(key);
                    if (nodes != null
                            && nodes.contains(Cells.hash(whole))
                            && passed.add(Hash.of(List.of(type.name(), whole)))) {
                        consumer.accept(type, key);
                    }
                };
        read(row -> {
            if (row instanceof Row.EdgeRow edge && !replaced.contains(edge.type())) {
                schema.edge(edge.type())
                        .ifPresent(type -> {
                            end.accept(type.from(), edge.from());
                            end.accept(type.to(), edge.to());
                        });
            }
        });
    }

    /** The tables of all types whose key is one property. */
    List<TableDraft> tables() {
        Map<NodeType, ColumnProfile> keys = new LinkedHashMap<>();
        read(row -> {
            if (row instanceof Row.NodeRow node) {
                schema.node(node.type())
                        .filter(type -> type.key().size() == 1)
                        .ifPresent(type -> {
                            String name = type.key().getFirst().name();
                            keys.computeIfAbsent(type, _ -> new ColumnProfile(name))
                                    .add(node.values().get(name));
                        });
            }
        });
        return keys.entrySet().stream()
                .map(entry -> {
                    ColumnProfile key = entry.getValue();
                    String type = entry.getKey().name();
                    return TableDraft.known(TableProfile.known(type, key), key.name());
                })
                .toList();
    }

    private static List<String> key(List<Property> key, Map<String, ?> values) {
        return key.stream().map(p -> Objects.toString(values.get(p.name()), "")).toList();
    }

    /**
     * Records the ends of an edge in the files.
     *
     * @param owner what the edge belongs to: its key, or the node whose row has the reference
     * @param nodes the keys of both ends; empty if the row has no reference any more
     */
    void expect(EdgeType type, List<?> owner, List<?> nodes) {
        LongSet known = ends.computeIfAbsent(type.name(), _ -> new LongSet());
        known.add(Hash.of(owner));
        known.add(hash(owner, nodes));
    }

    private static long hash(List<?> owner, List<?> nodes) {
        return Hash.of(List.of(Hash.of(owner), Hash.of(nodes)));
    }

    /** Writes the deletion of each edge whose owner has other ends now. */
    void deleteChanged(Consumer<Row> output) {
        if (ends.isEmpty()) {
            return;
        }
        ends.keySet().removeAll(withSharedKeys());
        read(row -> {
            if (row instanceof Row.EdgeRow edge && ends.containsKey(edge.type())) {
                EdgeType type = schema.edge(edge.type()).orElseThrow();
                List<Object> nodes = new ArrayList<>(edge.from());
                nodes.addAll(edge.to());
                List<?> owner = type.key().isEmpty() ? edge.from() : key(type.key(), edge.values());
                LongSet now = ends.get(edge.type());
                if (now.contains(Hash.of(owner)) && !now.contains(hash(owner, nodes))) {
                    output.accept(deletion(edge, type));
                }
            }
        });
    }

    /**
     * The edge types whose key only tells parallel edges apart, as a date does. It says nothing
     * about edges with other ends.
     */
    private Set<String> withSharedKeys() {
        var seen = new LongSet();
        var shared = new HashSet<String>();
        read(row -> {
            if (row instanceof Row.EdgeRow edge && ends.containsKey(edge.type())) {
                List<Property> key = schema.edge(edge.type()).orElseThrow().key();
                if (!key.isEmpty()
                        && !seen.add(hash(List.of(edge.type()), key(key, edge.values())))) {
                    shared.add(edge.type());
                }
            }
        });
        seen.discard();
        return shared;
    }

    private static Row deletion(Row.EdgeRow edge, EdgeType type) {
        Map<String, @Nullable Object> key = new HashMap<>();
        type.key().forEach(p -> key.put(p.name(), edge.values().get(p.name())));
        return new Row.EdgeRow(
                edge.place(),
                RowOperation.DELETE,
                edge.type(),
                edge.id(),
                edge.from(),
                edge.to(),
                edge.ifVersion(),
                key);
    }
}
