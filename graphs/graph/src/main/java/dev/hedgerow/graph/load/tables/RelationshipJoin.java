package dev.hedgerow.graph.load.tables;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.SortedRanges;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.store.Tuple;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/**
 * Joins the rows of relationships, whose ends are found, with the stored ones of the same ends and
 * type.
 */
final class RelationshipJoin {
    private final JoinedRows out;
    private final boolean hasStored;
    private final SortedRanges storedRows;

    private record Row(
            Mention mention,
            TableShape shape,
            OpenValues.ByName cells,
            OpenValues.ByName properties) {}

    RelationshipJoin(JoinedRows out) {
        this.out = out;
        hasStored = out.branch.count(out.relationships.type()) > 0;
        storedRows = new SortedRanges(out.branch, space -> space.rows(out.relationships.type()));
    }

    void run(Endpoints found) {
        try (var groups = new KeyJoin(out.newSorter())) {
            found.pair((mention, ends, hasNewEnd) -> add(mention, ends, hasNewEnd, groups));
            groups.join(synced(), (key, _, mentions) -> match(key, mentions));
        }
    }

    private Row row(Mention mention) {
        TableShape shape = out.tables.shapes().get(mention.shape());
        OpenValues.ByName cells = TableShape.decode(mention.cells());
        return new Row(mention, shape, cells, out.tables.properties(shape, cells));
    }

    private void add(Mention mention, List<UUID> ends, boolean hasNewEnd, KeyJoin groups) {
        String type = out.tables.shapes().get(mention.shape()).name();
        if (out.mode == LoadRequest.Mode.INSERT && out.tables.keyOfType(type).isEmpty()) {
            Row row = row(mention);
            var _ =
                    out.insert(
                            row.shape(),
                            row.properties(),
                            ends,
                            null,
                            _ -> false,
                            mention.location());
        } else {
            groups.add(
                    Tuple.of(ends.getFirst(), ends.getLast(), type, hasNewEnd).encode(), mention);
        }
    }

    /**
     * A sync also visits the ends and types that have only stored relationships. The store has them
     * in this order.
     */
    private Iterator<KeyedBytes> synced() {
        Set<String> types = out.tables.syncedTypes();
        if (out.mode != LoadRequest.Mode.SYNC || types.isEmpty()) {
            return Collections.emptyIterator();
        }
        return StreamSupport.stream(
                        out.branch
                                .scan(space -> space.rows(out.relationships.type()))
                                .spliterator(),
                        false)
                .map(entry -> {
                    ResourceAccount.current().checkpoint();
                    return GraphKeys.edge(entry.key());
                })
                .filter(edge -> types.contains(edge.key().string(0)))
                .map(edge ->
                        new KeyedBytes(
                                edge.from()
                                        .with(edge.to())
                                        .with(edge.key().string(0), false)
                                        .encode(),
                                new byte[0]))
                .iterator();
    }

    private void match(byte[] key, Iterable<Mention> mentions) {
        Tuple parts = Tuple.decode(key);
        var group = new Group(parts);
        for (Mention mention : mentions) {
            group.hold(mention.bytes().length);
            group.rows.add(row(mention));
        }
        boolean hasNewEnd = parts.bool(3);
        if (hasStored && !hasNewEnd) {
            group.readStored();
        }
        group.join();
        ResourceAccount.current().release(group.reserved);
    }

    /**
     * The rows and the stored relationships with the same ends and type. They are in memory
     * together.
     */
    private final class Group {
        /** Of an entity as objects, beside its values. */
        private static final int ENTITY_BYTES = 400;

        /** Nearly all groups are small, and need no account. */
        private static final int FREE_BYTES = 64 << 10;

        private final List<UUID> ends;
        private final String type;
        private final Optional<String> key;
        private final List<Row> rows = new ArrayList<>(1);

        /** Those that no row has found so far. */
        private final Map<UUID, OpenRow> stored = new LinkedHashMap<>();

        private final Set<UUID> taken = new HashSet<>();
        private long bytes;
        private long reserved;

        Group(Tuple group) {
            ends =
                    List.of(
                            (UUID) Objects.requireNonNull(group.get(0)),
                            (UUID) Objects.requireNonNull(group.get(1)));
            type = group.string(2);
            key = out.tables.keyOfType(type);
        }

        void hold(int values) {
            bytes += ENTITY_BYTES + 3L * values;
            if (bytes > reserved + FREE_BYTES) {
                ResourceAccount.current().reserve(bytes - reserved);
                reserved = bytes;
            }
        }

        void readStored() {
            int number = out.relationships.type().number();
            storedRows.read(
                    space ->
                            space.between(
                                    number,
                                    Tuple.of(ends.getFirst()),
                                    Tuple.of(ends.getLast()),
                                    type),
                    entry -> {
                        hold(entry.value().length);
                        OpenRow row = OpenRow.of(out.relationships.decode(entry.value()));
                        stored.put(row.id(), row);
                        taken.add(row.id());
                    });
        }

        void join() {
            boolean syncs = out.mode == LoadRequest.Mode.SYNC;
            if (key.isPresent()) {
                joinByKey(key.get());
            } else if (syncs) {
                joinAsMultisets();
            } else {
                joinByEnds();
            }
            if (syncs && !stored.isEmpty() && (!rows.isEmpty() || isCovered())) {
                stored.values().stream()
                        .filter(row -> key.map(row.properties()::containsKey).orElse(true))
                        .forEach(row -> out.delete(row, ends, JoinedRows.SYNC));
            }
        }

        private boolean isCovered() {
            List<OpenRow> nodes =
                    ends.stream()
                            .map(id ->
                                    out.branch.get(space -> space.node(out.node(id))).orElseThrow())
                            .map(entry -> OpenRow.of(out.nodes.decode(entry.value())))
                            .toList();
            return out.tables.covers(nodes.getFirst(), type, nodes.getLast());
        }

        /** Among parallel relationships, nothing says which one a row would change. */
        private void joinByEnds() {
            Row first = rows.getFirst();
            rows.stream()
                    .skip(1)
                    .forEach(row ->
                            out.refuse(
                                    row.mention().location(),
                                    "a %s with these endpoints already appears in %s"
                                            .formatted(type, out.text(first.mention().location())),
                                    "name the property that tells parallel relationships apart as the key of %s, or use the mode insert"
                                            .formatted(type)));
            if (stored.isEmpty()) {
                insert(first);
            } else if (stored.size() > 1
                    && stored.values().stream()
                            .anyMatch(old -> !applied(first, old).equals(old.properties()))) {
                out.refuse(
                        first.mention().location(),
                        "the row matches %,d parallel %s relationships"
                                .formatted(stored.size(), type),
                        "name the property that tells them apart with %s, or add the row with --mode insert"
                                .formatted(ShellWords.of("--by", type + "=PROPERTY")));
                return;
            }
            List.copyOf(stored.values()).forEach(old -> update(first, old));
        }

        private void joinByKey(String property) {
            var byKey = new HashMap<String, List<OpenRow>>();
            stored.values().stream()
                    .filter(row -> row.properties().containsKey(property))
                    .forEach(row ->
                            byKey.computeIfAbsent(
                                            keyOf(row.properties(), property, false).canonical(),
                                            _ -> new ArrayList<>())
                                    .add(row));
            var locations = new HashMap<Object, Row>();
            for (Row row : rows) {
                KeyValue own = keyOf(row.cells(), property, row.shape().inferred().isPresent());
                List<OpenRow> found =
                        byKey.getOrDefault(own.canonical(), List.of()).stream()
                                .filter(old -> own.finds(keyOf(old.properties(), property, false)))
                                .toList();
                Row earlier =
                        locations.putIfAbsent(
                                found.isEmpty()
                                        ? keyOf(row.properties(), property, false)
                                        : found.getFirst().id(),
                                row);
                String named = "a %s with these endpoints and %s %s".formatted(type, property, own);
                if (earlier != null) {
                    out.refuse(
                            row.mention().location(),
                            "%s already appears in %s"
                                    .formatted(named, out.text(earlier.mention().location())),
                            "keep one of the rows");
                } else if (found.isEmpty()) {
                    insert(row);
                } else if (found.size() > 1) {
                    out.refuse(
                            row.mention().location(),
                            named + " exists several times",
                            "delete one of them, or choose a key that is unique");
                } else if (out.mode == LoadRequest.Mode.INSERT) {
                    out.refuse(
                            row.mention().location(),
                            named + " already exists",
                            "use the mode merge or replace");
                } else {
                    update(row, found.getFirst());
                }
            }
        }

        private static KeyValue keyOf(
                OpenValues.ByName properties, String property, boolean isUntyped) {
            return KeyValue.of(Objects.requireNonNull(properties.get(property)), isUntyped);
        }

        /**
         * Rows take the relationships that they would not change. Among parallel ones, nothing says
         * which an unequal row means, and it must not inherit the other properties of just any.
         */
        private void joinAsMultisets() {
            if (rows.size() == 1 && stored.size() <= 1) {
                joinByEnds();
                return;
            }
            var byValues = new HashMap<List<String>, Map<String, Deque<OpenRow>>>();
            var unequal = new ArrayList<Row>();
            for (Row row : rows) {
                List<String> columns = row.shape().columns();
                Deque<OpenRow> equal =
                        byValues.computeIfAbsent(
                                        columns,
                                        _ ->
                                                stored.values().stream()
                                                        .collect(
                                                                Collectors.groupingBy(
                                                                        old ->
                                                                                values(
                                                                                        old
                                                                                                .properties(),
                                                                                        columns),
                                                                        Collectors.toCollection(
                                                                                ArrayDeque::new))))
                                .getOrDefault(
                                        values(row.properties(), columns), new ArrayDeque<>());
                while (!equal.isEmpty() && !stored.containsKey(equal.getFirst().id())) {
                    equal.removeFirst();
                }
                if (equal.isEmpty()) {
                    unequal.add(row);
                } else {
                    update(row, equal.removeFirst());
                }
            }
            var ordinals = new HashMap<OpenValues.ByName, AtomicLong>();
            for (Row row : unequal) {
                out.insertParallel(
                        type,
                        row.properties(),
                        ends,
                        ordinals.computeIfAbsent(row.properties(), _ -> new AtomicLong()),
                        row.mention().location());
            }
        }

        private static String values(OpenValues.ByName properties, List<String> columns) {

            return columns.stream()
                    .map(properties::get)
                    .map(value -> value == null ? "" : OpenValues.canonical(value))
                    .collect(Collectors.joining("\n"));
        }

        private void insert(Row row) {
            taken.add(
                    out.insert(
                            row.shape(),
                            row.properties(),
                            ends,
                            key.stream().toList(),
                            taken::contains,
                            row.mention().location()));
        }

        private void update(Row row, OpenRow old) {
            stored.remove(old.id());
            out.update(old, old.labels(), applied(row, old), ends, row.mention().location());
        }

        private OpenValues.ByName applied(Row row, OpenRow old) {
            return row.shape()
                    .applied(
                            row.properties(),
                            old.properties(),
                            key.orElse(null),
                            out.mode == LoadRequest.Mode.REPLACE);
        }
    }
}
