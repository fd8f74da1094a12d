package dev.hedgerow.imports;

import dev.hedgerow.files.Row;
import dev.hedgerow.imports.column.Cells;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.CompositeKey;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The rows that the graph has before an import. */
final class CurrentGraph {
    private final Schema schema;
    private final TargetGraph rows;

    CurrentGraph(Schema schema, TargetGraph rows) {
        this.schema = schema;
        this.rows = rows;
    }

    void read(Set<String> types, Consumer<Row> consumer) {
        rows.read(types, (row, _) -> consumer.accept(row));
    }

    /**
     * Adds the nodes of some types to the hashes of their keys.
     *
     * @param synced the types whose imported nodes count only if the files still have them
     */
    void addNodes(Map<NodeType, EndColumn.Targets> keys, Set<NodeType> synced) {
        var byName = new HashMap<String, BiConsumer<Row.NodeRow, Boolean>>();
        keys.forEach((type, nodes) -> {
            boolean isSynced = synced.contains(type);
            byName.put(
                    type.name(),
                    (node, isOwned) ->
                            (isSynced && isOwned ? nodes.synced() : nodes.known())
                                    .add(hash(type, node)));
        });
        rows.read(
                byName.keySet(),
                (row, isOwned) -> {
                    if (row instanceof Row.NodeRow node) {
                        Objects.requireNonNull(byName.get(node.type())).accept(node, isOwned);
                    }
                });
    }

    private static long hash(NodeType type, Row.NodeRow node) {
        return Cells.hash(new CompositeKey(key(type.key(), node.values())));
    }

    /** The tables of all types whose key is one property. */
    List<TableDraft> tables() {
        Map<NodeType, ColumnProfile> keys = new LinkedHashMap<>();
        read(
                schema.nodes().stream().map(NodeType::name).collect(Collectors.toSet()),
                row -> {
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
}
