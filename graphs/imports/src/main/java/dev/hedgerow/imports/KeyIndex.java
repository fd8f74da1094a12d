package dev.hedgerow.imports;

import dev.hedgerow.files.Row;
import dev.hedgerow.imports.ImportOptions.RepeatedKeys;
import dev.hedgerow.imports.TableLayout.End;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.Hash;
import dev.hedgerow.imports.column.ImportResources;
import dev.hedgerow.imports.column.LongSet;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The keys of all rows: which nodes exist, and which of several rows with one key counts. */
final class KeyIndex {
    /** Instead of the number of the row that counts: it is the next one. */
    private static final long NEXT = 0;

    private static final long NONE = -1;

    /** An entry of a HashMap with two boxed numbers. */
    private static final int ENTRY_BYTES = 64;

    private final Map<String, LongSet> nodes = new HashMap<>();
    private final Map<TableLayout, Map<Long, Long>> repeated = new HashMap<>();
    private final Set<EntityType> grown = new HashSet<>();
    private final RepeatedKeys rule;

    /**
     * For references by another property than the key: its values, with the keys of their nodes.
     */
    private final Map<End, Map<String, Object>> lookups = new HashMap<>();

    /**
     * @param rule which of several rows with the same key counts
     */
    KeyIndex(RepeatedKeys rule) {
        this.rule = rule;
    }

    /** Reads the keys of a table. */
    void add(TableLayout layout) {
        var keys = new LongSet();
        var counting = new HashMap<Long, Long>();
        repeated.put(layout, counting);
        RowPosition.read(
                layout.table(),
                (row, position) ->
                        identity(layout, row, position)
                                .ifPresent(key -> {
                                    long hash = Hash.of(key);
                                    if (!keys.add(hash)) {
                                        if (!counting.containsKey(hash)) {
                                            ImportResources.account().reserve(ENTRY_BYTES);
                                        }
                                        counting.put(
                                                hash,
                                                rule == RepeatedKeys.LAST
                                                        ? position.inTable()
                                                        : NEXT);
                                    }
                                    if (layout.type() instanceof NodeType node) {
                                        addNode(node, key);
                                    }
                                }),
                () -> {});
        keys.discard();
    }

    /** The types of tables that have new rows, and all edge types. */
    Set<EntityType> grown() {
        return grown;
    }

    /** Adds a node; false if the index has it. */
    boolean addNode(NodeType type, List<?> key) {
        return nodes.computeIfAbsent(type.name(), _ -> new LongSet()).add(Hash.of(key));
    }

    boolean hasNode(NodeType type, List<?> key) {
        LongSet keys = nodes.get(type.name());
        return keys != null && keys.contains(Hash.of(key));
    }

    /** Whether several rows of the table have the key. */
    boolean isRepeated(TableLayout layout, List<Object> key) {
        return repeated.getOrDefault(layout, Map.of()).containsKey(Hash.of(key));
    }

    /** Whether the row is the one that counts among those with its key. */
    boolean counts(TableLayout layout, List<Object> key, long number) {
        Map<Long, Long> counting = repeated.getOrDefault(layout, Map.of());
        long hash = Hash.of(key);
        Long row = counting.get(hash);
        if (row != null && row == NEXT) {
            counting.put(hash, NONE);
            return true;
        }
        return row == null || row == number;
    }

    /**
     * What identifies a row in its type: the key of a node, or both ends and the key of an edge.
     * Empty if the row lacks a part of it.
     */
    Optional<List<Object>> identity(TableLayout layout, Row.NodeRow row, RowPosition position) {
        List<Object> key = new ArrayList<>();
        if (layout.isEdge()) {
            layout.ends().forEach(end -> end(end, row).ifPresent(key::add));
        }
        for (Property property : layout.type().key()) {
            ColumnProfile column = layout.properties().get(property);
            if (column != null) {
                Object cell = row.values().get(column.name());
                Optional.ofNullable(CellValue.key(property, column, cell)).ifPresent(key::add);
            } else {
                position.value(layout, property).ifPresent(key::add);
            }
        }
        int parts = layout.type().key().size() + (layout.isEdge() ? 2 : 0);
        return key.size() == parts ? Optional.of(key) : Optional.empty();
    }

    /** The key of the node at an end of a row's edge. */
    Optional<Object> end(End end, Row.NodeRow row) {
        return key(end, row.values().get(end.column().name()));
    }

    /** The key of the node that a value names. */
    Optional<Object> key(End end, @Nullable Object cell) {
        Optional<Object> value =
                Optional.ofNullable(CellValue.key(end.property(), end.column(), cell));
        return end.by().isEmpty()
                ? value
                : value.map(each -> lookups.getOrDefault(end, Map.of()).get(each.toString()));
    }

    /** Reads the values by which a reference finds its nodes. The files override the graph. */
    void addLookup(
            End end, Property by, List<TableLayout> layouts, Optional<CurrentGraph> current) {
        Property key = end.target().key().getFirst();
        var values = new HashMap<Object, String>();
        BiConsumer<@Nullable Object, @Nullable Object> add =
                (id, value) -> {
                    if (id != null && value != null) {
                        ImportResources.account()
                                .reserve(
                                        3L * ENTRY_BYTES
                                                + 2L
                                                        * (id.toString().length()
                                                                + value.toString().length()));
                        values.put(id, value.toString().strip());
                    }
                };
        current.ifPresent(graph ->
                graph.read(row -> {
                    if (row instanceof Row.NodeRow node
                            && node.type().equals(end.target().name())) {
                        add.accept(node.values().get(key.name()), node.values().get(by.name()));
                    }
                }));
        for (TableLayout layout : layouts) {
            ColumnProfile ids = layout.properties().get(key);
            ColumnProfile column = layout.properties().get(by);
            if (layout.type().equals(end.target()) && ids != null && column != null) {
                layout.table()
                        .read(row ->
                                add.accept(
                                        CellValue.key(key, ids, row.values().get(ids.name())),
                                        CellValue.key(
                                                by, column, row.values().get(column.name()))));
            }
        }
        var keys = new HashMap<String, Object>();
        values.forEach((id, value) -> {
            if (keys.put(value, id) != null) {
                throw HedgerowException.of(
                        Failure.ROWS_INVALID,
                        "The column '%s' refers to %s by %s, but several nodes have '%.100s': make these values unique"
                                .formatted(
                                        end.column().name(),
                                        end.target().name(),
                                        by.name(),
                                        value));
            }
        });
        lookups.put(end, keys);
    }

    /**
     * Where a row is. This is the key of rows that no columns identify.
     *
     * @param inTable the number of the row in all files of its table, from 1
     * @param inFile the same in the files of this name
     */
    record RowPosition(long inTable, String file, long inFile) {
        /** Passes the rows of a table with their positions. */
        static void read(
                TableProfile table,
                BiConsumer<Row.NodeRow, RowPosition> consumer,
                Runnable afterFile) {
            long[] inTable = {0};
            Map<String, long[]> inFiles = new HashMap<>();
            for (InputFile file : table.files()) {
                String name = file.name();
                long[] inFile = inFiles.computeIfAbsent(name, _ -> new long[1]);
                file.read(row ->
                        consumer.accept(row, new RowPosition(++inTable[0], name, ++inFile[0])));
                afterFile.run();
            }
        }

        /**
         * The value of a key property that has no column; empty if it is not part of a position.
         */
        Optional<Object> value(TableLayout layout, Property property) {
            if (property.name().startsWith(ColumnNames.SOURCE_FILE)) {
                return Optional.of(file);
            }
            return property.name().startsWith(ColumnNames.ROW_NUMBER)
                    ? Optional.of(layout.isKeyedBy(ColumnNames.SOURCE_FILE) ? inFile : inTable)
                    : Optional.empty();
        }
    }
}
