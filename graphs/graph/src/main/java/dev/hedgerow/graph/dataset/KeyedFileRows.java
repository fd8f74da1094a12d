package dev.hedgerow.graph.dataset;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.baseline.PlannedRows;
import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.commit.SourceLocations;
import dev.hedgerow.graph.load.Loader;
import dev.hedgerow.graph.load.rows.BatchEncoder;
import dev.hedgerow.graph.load.rows.LoadSorter;
import dev.hedgerow.graph.load.rows.LoadedRow;
import dev.hedgerow.graph.open.RowIdentities;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.write.RowValidator;
import dev.hedgerow.graph.write.TypedRow;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowCodec;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Tuple;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Rows that have the types and keys of the graph's schema. */
final class KeyedFileRows implements FileRows {
    private final RowMapper rows;
    private final SourceLocations locations;
    private final Ids ids;
    private final RowValidator validator;
    private final RowIdentities identities;
    private final LoadSorter sorter;

    /** The rows of types with generated ids, which get a hash of their values instead. */
    private final ExternalSorter keyless;

    KeyedFileRows(
            GraphContext context,
            String branch,
            RowMapper rows,
            SourceLocations locations,
            boolean isFirst) {
        this.rows = rows;
        this.locations = locations;
        ids = new Ids(context.environment());
        validator =
                new RowValidator(
                        rows,
                        ids,
                        Optional.of(LoadRequest.Mode.MERGE),
                        Loader.VIOLATIONS_MAX,
                        this::sort);
        identities = new RowIdentities(context, branch, rows);
        sorter = new LoadSorter(rows.schema(), _ -> isFirst, context);
        keyless = new ExternalSorter(context.loads().folder(), context.loads().partBytes());
    }

    private static boolean isKeyless(EntityType type) {
        return type.key().isEmpty() && (!(type instanceof EdgeType edge) || edge.isMulti());
    }

    @Override
    public boolean isKeyless(MergedRow relationship) {
        return isKeyless(relationship.type.type());
    }

    @Override
    public void add(RowSource.Part part) {
        switch (part) {
            case Row row -> validator.add(identities.identified(row));
            case RowBatch batch -> {
                BatchEncoder encoder =
                        BatchEncoder.of(batch, rows, LoadRequest.Mode.MERGE, ids)
                                .filter(each -> !each.hasGeneratedId())
                                .orElse(null);
                int file = locations.number(batch.file());
                BiConsumer<byte[], byte[]> records = sorter::add;
                for (int row = 0; row < batch.size(); row++) {
                    if (encoder == null || !encoder.add(row, file, records)) {
                        add(batch.row(row));
                    }
                }
            }
        }
    }

    private void sort(TypedRow row) {
        TypeRowCodec type = rows.of(row.ref());
        byte[] value = LoadedRow.value(row, type);
        if (!isKeyless(type.type())) {
            sorter.add(SortKeys.of(row.ref()), value);
            return;
        }
        // Defaults are left out, so that a new property changes no id.
        var values = new TreeMap<String, Object>();
        for (Property property : type.type().properties()) {
            Optional.ofNullable(row.content().given().get(property.number()))
                    .filter(given -> !property.defaultValue().equals(Optional.of(given)))
                    .ifPresent(given -> values.put(Integer.toString(property.number()), given));
        }
        keyless.add(keyWithId(row.ref(), RowCodec.encodeByName(values)), value);
    }

    private static byte[] keyWithId(Ref ref, Tuple name) {
        Tuple id = Tuple.of(UUID.nameUUIDFromBytes(name.encode()).toString());
        return SortKeys.of(
                ref instanceof Ref.EdgeRef edge
                        ? new Ref.EdgeRef(ref.type(), edge.from(), edge.to(), id)
                        : new Ref.NodeRef(ref.type(), id));
    }

    @Override
    public Violations violations() {
        return validator.violations();
    }

    @Override
    public LoadSorter inserted(PlannedRows hidden, Counts.Tally counts) {
        hidden.sorted().forEachRemaining(row -> sorter.add(row.key(), row.value()));
        addKeyless();
        return sorter;
    }

    @Override
    public Iterator<KeyedBytes> sorted() {
        addKeyless();
        return sorter.sorted();
    }

    private void addKeyless() {
        byte[] last = {};
        long ordinal = 0;
        for (Iterator<KeyedBytes> all = keyless.sorted(); all.hasNext(); ) {
            KeyedBytes row = all.next();
            ordinal = Arrays.equals(last, row.key()) ? ordinal + 1 : 0;
            last = row.key();
            sorter.add(keyWithId(SortKeys.ref(last), Tuple.of(last, ordinal)), row.value());
        }
    }

    @Override
    public FileRow row(KeyedBytes record, MergedRow target) {
        return new Encoded(LoadedRow.read(target.type, record));
    }

    private record Encoded(LoadedRow loaded) implements FileRow {
        @Override
        public byte[] location() {
            return loaded.encodedLocation();
        }

        @Override
        public String table() {
            return "";
        }

        @Override
        public boolean isStoredAs(byte[] row) {
            return Arrays.equals(loaded.row(), row);
        }

        @Override
        public Map<Integer, Object> onto(@Nullable Map<Integer, Object> row) {
            return loaded.isPartial()
                    ? TypedRow.updated(
                            loaded.type().type().shape(),
                            row == null ? Map.of() : row,
                            loaded.given())
                    : loaded.type().rows().decode(loaded.row());
        }
    }

    @Override
    public void close() {
        try (keyless) {
            sorter.close();
        }
    }
}
