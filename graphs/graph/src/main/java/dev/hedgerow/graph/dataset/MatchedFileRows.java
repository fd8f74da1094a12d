package dev.hedgerow.graph.dataset;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.ImportRequest;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.baseline.Baseline;
import dev.hedgerow.graph.baseline.Datasets;
import dev.hedgerow.graph.baseline.PlannedRows;
import dev.hedgerow.graph.baseline.RowParts;
import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.commit.SourceLocations;
import dev.hedgerow.graph.load.Loader;
import dev.hedgerow.graph.load.rows.LoadMemory;
import dev.hedgerow.graph.load.rows.LoadSorter;
import dev.hedgerow.graph.load.tables.Endpoints;
import dev.hedgerow.graph.load.tables.HeldBatches;
import dev.hedgerow.graph.load.tables.KeyJoin;
import dev.hedgerow.graph.load.tables.Mention;
import dev.hedgerow.graph.merge.value.OpenMerge;
import dev.hedgerow.graph.open.NewEntities;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.write.LoadViolations;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Values;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the ids of an open graph for the rows of tables or graph files, by {@link KeyJoin}.
 *
 * <p>The files name a node by a <i>handle</i>: a table by label and key, and a graph file by an id
 * of its own. The nodes and the ends of relationships are sorted by handle, and get the ids of the
 * {@link EntityMatcher} with their keys, or new ones. Then the same happens to the relationships,
 * by ends, type and key.
 */
final class MatchedFileRows implements FileRows {
    /** Of the combinations of labels. */
    private static final int SHAPES_MAX = 10_000;

    private static final byte[] NOTHING = {};

    private final Optional<Schema> tables;
    private final boolean syncs;
    private final Datasets datasets;
    private final Baseline baseline;
    private final SourceLocations locations;
    private final PlannedRows out;
    private final TypeRowCodec nodes;
    private final TypeRowCodec relationships;
    private final NewEntities created;
    private final OpenCells cells;
    private final Violations violations = new LoadViolations(Loader.VIOLATIONS_MAX);
    private final Map<String, List<String>> nodeKeys = new HashMap<>();
    private final Map<String, Set<List<String>>> typeKeys = new HashMap<>();
    private final Set<String> keylessTypes = new HashSet<>();

    /** By table, see {@link FileRow#retired}. */
    private final Map<String, Set<String>> retired = new HashMap<>();

    private final List<Shape> shapes = new ArrayList<>();
    private final List<List<String>> identities = new ArrayList<>();
    private final Map<Shape, Integer> shapeNumbers = new HashMap<>();
    private final List<ExternalSorter> sorters = new ArrayList<>();
    private final KeyJoin byHandle;

    /** For graph files, the handle of each node under each of its keys. */
    private final KeyJoin byKey;

    private final HeldBatches held;
    private Optional<InsertedRows> inserted = Optional.empty();

    private long ends;

    /**
     * What many rows have in common.
     *
     * @param name the label whose key gives a new node its id, or the type of a relationship
     */
    private record Shape(
            String table,
            String name,
            List<String> labels,
            List<String> key,
            Set<String> columns) {}

    MatchedFileRows(
            ImportRequest.Files files,
            Datasets datasets,
            Baseline baseline,
            SourceLocations locations,
            PlannedRows out,
            boolean isFirst) {
        this.datasets = datasets;
        this.baseline = baseline;
        this.locations = locations;
        this.out = out;
        ImportRequest.Format format = files.format();
        syncs = files.syncs();
        Schema open = datasets.rows.schema();
        if (!open.isOpen()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Cannot import the files: they were prepared for an open graph, but the target graph has a typed schema. Run the import again");
        }
        nodes = datasets.rows.of(open.nodes().getFirst());
        relationships = datasets.rows.of(open.edges().getFirst());
        cells = new OpenCells(nodes, violations);
        created = new NewEntities(datasets.context, datasets.rows, datasets.state);
        tables =
                format instanceof ImportRequest.Format.Tables(Schema schema)
                        ? Optional.of(schema)
                        : Optional.empty();
        if (format instanceof ImportRequest.Format.GraphFiles(var ofNodes, var ofTypes)) {
            ofNodes.forEach((label, key) -> nodeKeys.put(label, List.of(key)));
            ofTypes.forEach((type, key) -> typeKeys.put(type, Set.of(List.of(key))));
        }
        for (Schema schema : tables.stream().toList()) {
            schema.nodes().forEach(type -> nodeKeys.put(type.name(), keyOf(type)));
            schema.edges()
                    .forEach(type ->
                            typeKeys.computeIfAbsent(type.declaredName(), _ -> new HashSet<>())
                                    .add(keyOf(type)));
            schema.edges().stream()
                    .filter(type -> type.isMulti() && type.key().isEmpty())
                    .map(EdgeType::declaredName)
                    .forEach(keylessTypes::add);
        }
        for (Dataset.Table table : files.before().tables()) {
            var numbers = new HashSet<>(table.key());
            numbers.removeAll(table.properties().values());
            ImportRequest.Table next = files.tables().get(table.name());
            if (next != null
                    && !table.options().isEmpty()
                    && numbers.stream().noneMatch(next.key()::contains)) {
                retired.put(table.name(), numbers);
            }
        }
        byHandle = new KeyJoin(newSorter());
        byKey = new KeyJoin(newSorter());
        held = new HeldBatches(new LoadMemory(datasets.context), isFirst, this::addTable);
    }

    private static List<String> keyOf(EntityType type) {
        return type.key().stream().map(Property::name).toList();
    }

    private ExternalSorter newSorter() {
        LoadRequest.Limits limits = datasets.context.loads();
        // About twice as many buffers fill at once as in a load.
        sorters.add(new ExternalSorter(limits.folder(), limits.partBytes() / 2));
        return sorters.getLast();
    }

    private int number(Shape shape) {
        return shapeNumbers.computeIfAbsent(
                shape,
                _ -> {
                    if (shapes.size() == SHAPES_MAX) {
                        throw HedgerowException.of(
                                Failure.LIMIT_EXCEEDED,
                                "An import must have at most %,d types and combinations of labels: split the files"
                                        .formatted(SHAPES_MAX));
                    }
                    shapes.add(shape);
                    identities.add(OpenRow.identity(List.of(shape.name()), shape.key()));
                    return shapes.size() - 1;
                });
    }

    @Override
    public Violations violations() {
        return violations;
    }

    private void refuse(Mention row, String problem, String fix) {
        violations.add(locations.decode(row.location()), problem, fix);
    }

    @Override
    public void add(RowSource.Part part) {
        if (!(part instanceof RowBatch)) {
            held.sort();
        }
        switch (part) {
            case RowBatch batch when tables.isPresent() ->
                    held.add(batch, locations.number(batch.file()));
            case RowBatch batch ->
                    IntStream.range(0, batch.size()).mapToObj(batch::row).forEach(this::add);
            case Row.BadRow bad -> violations.add(bad.violation());
            case Row.NodeRow node when node.type().equals(OpenRow.NODE) -> addNode(node);
            // The retired ids of another graph mean nothing here.
            case Row.NodeRow _ -> {}
            case Row.EdgeRow edge -> {
                String type = String.valueOf(edge.values().get("type"));
                int shape =
                        number(
                                new Shape(
                                        Dataset.GRAPH_FILES,
                                        type,
                                        List.of(type),
                                        keysOfType(type).iterator().next(),
                                        Set.of()));
                byHandle.add(
                        Tuple.of(edge.from().getFirst().toString()).encode(),
                        mention(
                                shape,
                                edge,
                                ends++,
                                Values.encode(cells.properties(edge, edge.values()))));
                byHandle.add(
                        Tuple.of(edge.to().getFirst().toString()).encode(),
                        mention(shape, edge, ends++, NOTHING));
            }
        }
    }

    private Set<List<String>> keysOfType(String type) {
        return typeKeys.getOrDefault(type, tables.isPresent() ? Set.of() : Set.of(List.of()));
    }

    private Mention mention(int shape, Row row, long end, byte[] content) {
        return Mention.of(
                shape,
                locations.number(row.place().file()),
                row.place().line(),
                end,
                NOTHING,
                content);
    }

    private void addNode(Row.NodeRow node) {
        OpenValues.ByName properties = cells.properties(node, node.values());
        List<String> labels = OpenRow.names(node.values().get("labels"));
        List<Tuple> keys = keysOfNode(labels, properties);
        if (keys.isEmpty()) {
            violations.add(
                    node.place().toString(),
                    "the node (%s) has no key, so a later import cannot match it"
                            .formatted(
                                    labels.stream().map(":"::concat).collect(Collectors.joining())),
                    "name the property that identifies the nodes of its label, with --by LABEL=PROPERTY");
            return;
        }
        String label = Collections.min(keys).string(1);
        int shape =
                number(
                        new Shape(
                                Dataset.GRAPH_FILES,
                                label,
                                labels,
                                nodeKeys.getOrDefault(label, List.of()),
                                Set.of()));
        byte[] handle = Tuple.of(String.valueOf(node.values().get("id"))).encode();
        keys.forEach(key -> byKey.add(key.encode(), mention(shape, node, Mention.NODE, handle)));
        byHandle.add(handle, mention(shape, node, Mention.NODE, Values.encode(properties)));
    }

    private void addTable(RowBatch batch, int file) {
        EntityType type = OpenCells.typeOf(batch, tables.orElseThrow());
        int shape =
                number(
                        new Shape(
                                Dataset.nameOf(type),
                                type.declaredName(),
                                List.of(type.declaredName()),
                                keyOf(type),
                                ValueMap.setOf(batch.values().keySet())));
        List<Property> columns = OpenCells.columnsOf(batch, type);
        List<RawVector> vectors = List.copyOf(batch.values().values());
        for (int i = 0; i < batch.size(); i++) {
            Map<String, Object> values = cells.of(batch, i, columns, vectors);
            byte[] content = Values.encode(OpenValues.ByName.of(values));
            long line = batch.lines()[i];
            if (type instanceof EdgeType edge) {
                byHandle.add(
                        keyOfNode(
                                        edge.from().name(),
                                        cells.of(batch, i, edge.from().key(), batch.from()))
                                .encode(),
                        Mention.of(shape, file, line, ends++, NOTHING, content));
                byHandle.add(
                        keyOfNode(edge.to().name(), cells.of(batch, i, edge.to().key(), batch.to()))
                                .encode(),
                        Mention.of(shape, file, line, ends++, NOTHING, NOTHING));
            } else {
                byHandle.add(
                        keyOfNode(type.name(), values).encode(),
                        Mention.of(shape, file, line, Mention.NODE, NOTHING, content));
            }
        }
    }

    private Tuple texts(List<String> key, Map<String, Object> values) {
        var texts = new ArrayList<String>(key.size());
        for (String name : key) {
            Object value = values.getOrDefault(name, "");
            texts.add(tables.isPresent() ? Dataset.text(value) : OpenValues.canonical(value));
        }
        return Tuple.ofAll(texts);
    }

    private Tuple keyOfNode(String label, Map<String, Object> values) {
        return Tuple.of(true, label, texts(nodeKeys.getOrDefault(label, List.of()), values));
    }

    private List<Tuple> keysOfNode(List<String> labels, OpenValues.ByName values) {
        var keys = new ArrayList<Tuple>(1);
        for (String label : labels) {
            List<String> key = nodeKeys.get(label);
            if (key != null && values.keySet().containsAll(key)) {
                keys.add(keyOfNode(label, values));
            }
        }
        return keys;
    }

    private Tuple keyOfRelationship(
            Tuple nodeIds, String type, List<String> key, OpenValues.ByName values) {
        boolean isUnique = !key.isEmpty() || !isKeyless(type);
        List<String> names = isUnique ? key : values.names();
        return Tuple.of(isUnique, nodeIds, type, Tuple.ofAll(names), texts(names, values));
    }

    private List<Tuple> keysOfRelationship(byte[] stored, OpenRow row) {
        Tuple edge = Tuple.decode(stored);
        return keysOfType(row.type()).stream()
                .filter(row.properties().keySet()::containsAll)
                .map(own ->
                        keyOfRelationship(
                                edge.tuple(2).with(edge.tuple(3)),
                                row.type(),
                                own,
                                row.properties()))
                .toList();
    }

    private String named(byte[] key) {
        Tuple parts = Tuple.decode(key);
        return "%s with %s '%.100s'"
                .formatted(
                        parts.string(1),
                        String.join(", ", nodeKeys.getOrDefault(parts.string(1), List.of())),
                        parts.tuple(2).elements().stream()
                                .map(String::valueOf)
                                .collect(Collectors.joining(", ")));
    }

    @Override
    public Iterator<KeyedBytes> sorted() {
        ExternalSorter result = newSorter();

        join((row, entity, nodeIds) ->
                result.add(
                        SortKeys.of(created.ref(entity, nodeIds)),
                        row.with(
                                        (nodeIds.isEmpty() ? nodes : relationships)
                                                .encode(entity.values(nodeIds.isEmpty())))
                                .bytes()));
        return result.sorted();
    }

    @Override
    public LoadSorter inserted(PlannedRows hidden, Counts.Tally counts) {
        InsertedRows rows = begin(hidden, violations.fresh());
        if (!held.holds()
                || tables.isEmpty()
                || !rows.addTables(held, tables.get(), this::keyOfNode)) {
            InsertedRows all = begin(hidden, violations);
            join((row, entity, nodeIds) -> all.add(entity, nodeIds, row.location(), false));
            rows = all;
        }
        held.close();
        counts.addAll(rows.counts);
        return rows.sorter;
    }

    private InsertedRows begin(PlannedRows hidden, Violations problems) {
        inserted.ifPresent(InsertedRows::close);
        inserted = Optional.of(new InsertedRows(datasets, created, locations, problems, hidden));
        return inserted.get();
    }

    /** Receives each row of the files with its id. */
    private interface Sink {
        void add(Mention row, OpenRow entity, List<UUID> nodeIds);
    }

    private void join(Sink result) {
        held.sort();
        var found = new Endpoints(newSorter());
        var movedNodes = new HashMap<Tuple, Tuple>();
        BiConsumer<Ref, Ref> move = (from, to) -> baseline.move(from, to, out);
        try (byHandle;
                var stored =
                        new EntityMatcher(
                                datasets.context.loads(),
                                move.andThen(
                                        (from, to) -> movedNodes.put(from.tuple(), to.tuple())))) {
            Iterator<KeyedBytes> all =
                    stored.read(
                            baseline,
                            nodes,
                            nodeKeys.keySet(),
                            (_, node) -> keysOfNode(node.labels(), node.properties()));
            byHandle.join(
                    tables.isPresent() ? all : matches(all, stored),
                    (handle, entities, rows) ->
                            matchNode(
                                    handle,
                                    tables.isPresent() ? stored.ids(entities) : distinct(entities),
                                    rows,
                                    found,
                                    result));
        }
        if (!movedNodes.isEmpty()) {
            moveEnds(movedNodes);
        }
        try (var paired = new KeyJoin(newSorter());
                var stored = new EntityMatcher(datasets.context.loads(), move)) {
            found.pair((row, nodeIds, _) -> addRelationship(row, nodeIds, paired));
            paired.join(
                    stored.read(baseline, relationships, matchedTypes(), this::keysOfRelationship),
                    (key, entities, rows) ->
                            matchRelationships(
                                    Tuple.decode(key),
                                    stored.ids(entities),
                                    rows,
                                    !stored.isEmpty(),
                                    result));
        }
        if (!violations.isEmpty()) {
            var _ = violations.rejected().orThrow();
        }
    }

    /**
     * The types of the relationships that can match a row of the files, or replace an imported one.
     */
    private Set<String> matchedTypes() {
        var types = new HashSet<>(typeKeys.keySet());
        if (tables.isEmpty()) {
            shapes.forEach(shape -> types.add(shape.name()));
            baseline.scan(relationships.type())
                    .forEachRemaining(row ->
                            types.add(((Ref.EdgeRef) SortKeys.ref(row.key())).key().string(0)));
        }
        return types;
    }

    /** Lets the imported relationships follow the nodes that have other ids now. */
    private void moveEnds(Map<Tuple, Tuple> movedNodes) {
        baseline.scan(relationships.type())
                .forEachRemaining(row -> {
                    var edge = (Ref.EdgeRef) SortKeys.ref(row.key());
                    var moved =
                            new Ref.EdgeRef(
                                    edge.type(),
                                    movedNodes.getOrDefault(edge.from(), edge.from()),
                                    movedNodes.getOrDefault(edge.to(), edge.to()),
                                    edge.key());
                    if (!moved.equals(edge)) {
                        baseline.move(edge, moved, out);
                    }
                });
    }

    private void refuseAmbiguous(Mention row, byte[] key) {
        refuse(
                row,
                "several nodes match " + named(key),
                "delete one of them, or choose a key that is unique");
    }

    /** Finds the nodes of graph files by each of their labels, and sorts their ids by handle. */
    private Iterator<KeyedBytes> matches(Iterator<KeyedBytes> all, EntityMatcher stored) {
        ExternalSorter matches = newSorter();
        try (byKey) {
            byKey.join(
                    all,
                    (key, entities, rows) -> {
                        List<UUID> ids = stored.ids(entities);
                        Mention first = null;
                        for (Mention row : rows) {
                            if (first != null) {
                                refuse(
                                        row,
                                        "%s already appears in %s"
                                                .formatted(
                                                        named(key),
                                                        locations.decode(first.location())),
                                        "keep one of the rows");
                            } else if (ids.size() > 1) {
                                refuseAmbiguous(row, key);
                            } else if (ids.size() == 1) {
                                matches.add(row.cells(), Tuple.of(ids.getFirst()).encode());
                            }
                            first = first == null ? row : first;
                        }
                    });
        }
        return matches.sorted();
    }

    private static List<UUID> distinct(Iterable<byte[]> matches) {
        var ids = new LinkedHashSet<UUID>();
        matches.forEach(match -> ids.add(id(Tuple.decode(match), 0)));
        return List.copyOf(ids);
    }

    private static UUID id(Tuple tuple, int index) {
        return (UUID) Objects.requireNonNull(tuple.get(index));
    }

    private void matchNode(
            byte[] handle, List<UUID> ids, Iterable<Mention> rows, Endpoints found, Sink result) {
        Optional<UUID> id = ids.isEmpty() ? Optional.empty() : Optional.of(ids.getFirst());
        boolean isAmbiguous = ids.size() > 1;
        for (Mention row : rows) {
            if (isAmbiguous && tables.isPresent()) {
                refuseAmbiguous(row, handle);
            } else if (isAmbiguous) {
                refuse(
                        row,
                        "the keys of the labels %s match different nodes"
                                .formatted(String.join(" and ", shapes.get(row.shape()).labels())),
                        "delete one of these nodes, or give the labels keys that agree");
            }
            isAmbiguous = false;
            if (row.isNode()) {
                OpenRow node = entity(row, id, List.of());
                id = Optional.of(node.id());
                result.add(row, node, List.of());
            } else if (id.isPresent()) {
                found.add(row, id.get(), false);
            } else if (tables.isPresent() || violations.isEmpty()) {
                refuse(
                        row,
                        "the relationship refers to a missing "
                                + (tables.isPresent() ? named(handle) : "node"),
                        "import that node too");
            }
        }
    }

    private OpenRow entity(Mention row, Optional<UUID> id, List<UUID> nodeIds) {
        Shape shape = shapes.get(row.shape());
        var properties = new OpenValues.Encoded(row.cells());
        return id.isPresent()
                ? new OpenRow(id.get(), shape.labels(), List.of(), properties)
                : created.create(
                        shape.labels(),
                        identities.get(row.shape()),
                        properties,
                        nodeIds,
                        _ -> false);
    }

    private void addRelationship(Mention row, List<UUID> nodeIds, KeyJoin paired) {
        Shape shape = shapes.get(row.shape());
        var values = new OpenValues.Encoded(row.cells());
        if (values.keySet().containsAll(shape.key())) {
            paired.add(
                    keyOfRelationship(Tuple.ofAll(nodeIds), shape.name(), shape.key(), values)
                            .encode(),
                    row);
        } else {
            refuse(
                    row,
                    "the relationship %s has no `%s`"
                            .formatted(shape.name(), String.join(", ", shape.key())),
                    "add that value, or specify no key for its type");
        }
    }

    private void matchRelationships(
            Tuple key, List<UUID> ids, Iterable<Mention> rows, boolean hasStored, Sink result) {
        List<UUID> nodeIds = List.of(id(key.tuple(1), 0), id(key.tuple(1), 1));
        var attempts = new AtomicLong();
        int ordinal = 0;
        for (Mention row : rows) {
            if (key.bool(0) && (ordinal > 0 || ids.size() > 1)) {
                refuse(
                        row,
                        "several %s relationships in the %s have the same endpoints and key"
                                .formatted(key.string(2), ordinal > 0 ? "files" : "graph"),
                        "delete one of them, or choose a key that is unique");
            }
            Optional<UUID> id =
                    ordinal < ids.size() ? Optional.of(ids.get(ordinal)) : Optional.empty();
            OpenRow edge =
                    id.isPresent() || key.bool(0)
                            ? entity(row, id, nodeIds)
                            : created.createParallel(
                                    key.string(2),
                                    new OpenValues.Encoded(row.cells()),
                                    nodeIds,
                                    attempts,
                                    ref ->
                                            hasStored
                                                    && (datasets.state.has(ref)
                                                            || baseline.get(ref) != null));
            result.add(row, edge, nodeIds);
            ordinal++;
        }
    }

    @Override
    public boolean isKeyless(MergedRow relationship) {
        return isKeyless(((Ref.EdgeRef) relationship.ref()).key().string(0));
    }

    private boolean isKeyless(String type) {
        return tables.isEmpty() ? !typeKeys.containsKey(type) : keylessTypes.contains(type);
    }

    @Override
    public FileRow row(KeyedBytes record, MergedRow target) {
        var row = new Mention(record.value());
        Shape shape = shapes.get(row.shape());
        return new Found(row, shape, target, syncs, retired.getOrDefault(shape.table(), Set.of()));
    }

    private record Found(
            Mention mention, Shape shape, MergedRow target, boolean syncs, Set<String> retired)
            implements FileRow {
        @Override
        public byte[] location() {
            return mention.location();
        }

        @Override
        public String table() {
            return shape.table();
        }

        @Override
        public boolean isStoredAs(byte[] row) {
            return RowParts.areEqual(target.type.rows(), mention.cells(), row);
        }

        @Override
        public Map<Integer, Object> onto(@Nullable Map<Integer, Object> row) {
            OpenRow own = OpenRow.of(target.type.rows().decode(mention.cells()));
            OpenRow old = row == null ? own : OpenRow.of(row);
            // In a sync, a graph file has all properties and labels, unless a table has given the
            // row others.
            boolean isWhole = syncs && target.table().equals(Dataset.GRAPH_FILES);
            var values = new HashMap<String, Object>(isWhole ? Map.of() : old.properties());
            shape.columns().forEach(values::remove);
            retired.forEach(values::remove);
            values.putAll(own.properties());
            for (String name :
                    isWhole || (target.isOwned() && target.table().equals(table()))
                            ? List.<String>of()
                            : shape.key()) {
                // A table does not know whether somebody else's key is a string or a number.
                Object stored = OpenMerge.properties(target.ours()).get(name);
                values.computeIfPresent(
                        name,
                        (_, value) ->
                                stored != null && Dataset.text(stored).equals(Dataset.text(value))
                                        ? stored
                                        : value);
            }
            var labels = new LinkedHashSet<>(old.labels());
            Map<Integer, Object> base = target.base();
            if (isWhole && base != null) {
                labels.removeIf(label ->
                        !own.labels().contains(label) && OpenRow.of(base).labels().contains(label));
            }
            labels.addAll(own.labels());
            return new OpenRow(
                            own.id(),
                            List.copyOf(labels),
                            old.identity(),
                            OpenValues.ByName.of(values))
                    .values(target.type.type() instanceof NodeType);
        }
    }

    @Override
    public void close() {
        held.close();
        inserted.ifPresent(InsertedRows::close);
        sorters.forEach(ExternalSorter::close);
    }
}
