package dev.hedgerow.graph.load.tables;

import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.commit.SourceLocations;
import dev.hedgerow.graph.load.rows.LoadSorter;
import dev.hedgerow.graph.load.rows.LoadedRow;
import dev.hedgerow.graph.open.NewEntities;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Tuple;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The stored rows that {@link TableLoad} change in one state of a branch, and their counts by
 * label.
 */
public final class JoinedRows implements AutoCloseable {

    /** The location of what a sync deletes. */
    static final byte[] SYNC = SourceLocations.encode("sync");

    final TableLoad tables;
    final GraphContext context;
    final BranchOverlay branch;
    final LoadRequest.Mode mode;
    final TypeRowCodec nodes;
    final TypeRowCodec relationships;

    private final SourceLocations locations;
    private final Violations violations;
    private final LoadRequest.Limits limits;
    private final LoadSorter rows;
    private final NewEntities created;
    private final OpenRecords records;
    private final Counts.Tally counts = new Counts.Tally();

    private final IdentityHashMap<TableShape, Template> templates = new IdentityHashMap<>();

    /**
     * What the new entities of a table have in common.
     *
     * @param merged the identity by which the join has looked for them
     * @param isPlain whether no constraint looks at more than the key, so that the cells stay
     *     encoded
     * @param byKey creates plain nodes that have a key
     * @param unique the number of the constraint on the key, if there is one
     */
    private record Template(
            List<String> labels,
            List<String> merged,
            boolean isPlain,
            @Nullable BiFunction<String, OpenValues.ByName, OpenRow> byKey,
            Optional<Integer> unique) {}

    JoinedRows(
            TableLoad tables,
            GraphContext context,
            RowMapper rowMapper,
            BranchOverlay branch,
            LoadRequest.Mode mode,
            SourceLocations locations,
            Violations violations) {
        this.tables = tables;
        this.context = context;

        this.branch = branch;
        this.mode = mode;
        this.locations = locations;
        this.violations = violations;
        limits = context.loads();
        nodes = rowMapper.of(rowMapper.schema().node(OpenRow.NODE).orElseThrow());
        relationships = rowMapper.of(rowMapper.schema().edges().getFirst());
        created = new NewEntities(context, rowMapper, branch);
        records = new OpenRecords(rowMapper, locations, violations);
        rows = new LoadSorter(rowMapper.schema(), branch::isEmpty, context);
    }

    boolean isSynced(TableLoad.Label label) {
        return mode == LoadRequest.Mode.SYNC && label.hasRows();
    }

    ExternalSorter newSorter() {
        return new ExternalSorter(limits.folder(), limits.partBytes());
    }

    /** The rows in the form of {@link LoadedRow}, after the joins. */
    public LoadSorter rows() {
        return rows;
    }

    Ref.NodeRef node(UUID id) {
        return new Ref.NodeRef(nodes.type().number(), Tuple.of(id));
    }

    /**
     * Adds an entity with the id that Cypher would give it, and returns that.
     *
     * @param pattern the properties by which {@code MERGE} would have looked for it; null for
     *     {@code CREATE}
     * @param isTaken whether the load knows an entity with an id
     */
    UUID insert(
            TableShape shape,
            OpenValues.ByName properties,
            List<UUID> ends,
            @Nullable List<String> pattern,
            Predicate<UUID> isTaken,
            byte[] location) {

        Template template = template(shape, pattern);
        OpenRow row =
                created.create(template.labels(), template.merged(), properties, ends, isTaken);
        if (template.isPlain() && template.unique().isEmpty()) {
            putValidated(row, ends, Tuple.of(), location);
        } else {
            put(Change.Kind.INSERTED, row, ends, location);
        }
        return row.id();
    }

    /** The same for a node with a key, whose value the caller has without decoding the cells. */
    UUID insertNode(
            TableShape shape,
            OpenValues.ByName properties,
            String key,
            KeyValue value,
            byte[] location) {
        Template template = template(shape, List.of(key));
        if (template.byKey() == null) {
            return insert(shape, properties, List.of(), List.of(key), _ -> false, location);
        }
        String exact =
                shape.inferred().isEmpty()
                        ? value.exact()
                        : OpenValues.canonical(Objects.requireNonNull(properties.get(key)));
        OpenRow row = template.byKey().apply(exact, properties);
        putValidated(
                row,
                List.of(),
                template.unique().isEmpty()
                        ? Tuple.of()
                        : Tuple.of((long) template.unique().get(), exact),
                location);
        return row.id();
    }

    private void putValidated(OpenRow row, List<UUID> ends, Tuple unique, byte[] location) {
        rows.add(
                records.key(row, ends),
                LoadedRow.validated(location, unique, records.row(row, ends.isEmpty(), location)));
        count(row, Change.Kind.INSERTED);
    }

    private Template template(TableShape shape, @Nullable List<String> pattern) {
        Template known = templates.get(shape);
        return known != null
                ? known
                : templates.computeIfAbsent(shape, _ -> newTemplate(shape, pattern));
    }

    private Template newTemplate(TableShape shape, @Nullable List<String> pattern) {
        TypeRowCodec codec = shape.isOfNodes() ? nodes : relationships;
        List<String> labels = List.of(shape.name());
        List<LabelRule> rules =
                codec.constraints().stream()
                        .filter(rule -> rule.label().equals(shape.name()))
                        .toList();
        boolean isPlain =
                tables.rows() >= limits.bulkRows()
                        && codec.indexes().isEmpty()
                        && rules.size() <= 1
                        && rules.stream()
                                .allMatch(rule ->
                                        rule.kind().isUnique()
                                                && rule.properties().equals(pattern));
        return new Template(
                labels,
                pattern == null ? List.of() : OpenRow.identity(labels, pattern),
                isPlain,
                isPlain && shape.isOfNodes() && pattern != null
                        ? created.nodes(shape.name(), pattern.getFirst())
                        : null,
                codec.uniques().stream()
                        .filter(each -> each.columns().rule().filter(rules::contains).isPresent())
                        .map(Constraint.Unique::number)
                        .findFirst());
    }

    /** Adds one of several relationships with the same ends and no key. */
    void insertParallel(
            String type,
            OpenValues.ByName properties,
            List<UUID> ends,
            AtomicLong ordinal,
            byte[] location) {
        put(
                Change.Kind.INSERTED,
                created.createParallel(type, properties, ends, ordinal, branch::has),
                ends,
                location);
    }

    void update(
            OpenRow before,
            List<String> labels,
            OpenValues.ByName properties,
            List<UUID> ends,
            byte[] location) {
        if (!labels.equals(before.labels()) || !properties.equals(before.properties())) {
            put(
                    Change.Kind.UPDATED,
                    new OpenRow(before.id(), labels, before.identity(), properties),
                    ends,
                    location);
        }
    }

    private void put(Change.Kind kind, OpenRow row, List<UUID> ends, byte[] location) {
        byte[] stored = records.row(row, ends.isEmpty(), location);
        RowOperation op = kind == Change.Kind.INSERTED ? RowOperation.INSERT : RowOperation.UPSERT;
        rows.add(records.key(row, ends), LoadedRow.value(op, location, false, false, stored));
        count(row, kind);
    }

    /** Encodes a row of valid values, which can still be too large or lack a required one. */
    public static byte[] encode(
            TypeRowCodec type,
            Map<Integer, Object> values,
            Supplier<String> location,
            Violations violations) {
        byte[] stored = type.encode(values);
        boolean isDoubtful =
                stored.length > RowCheck.UNCHECKED_BYTES
                        || (!type.isOpen()
                                && type.type().properties().stream()
                                        .anyMatch(each ->
                                                !each.nullable()
                                                        && !values.containsKey(each.number())));
        if (isDoubtful
                && type.check()
                                .checkTyped(
                                        new HashMap<>(values), location.get(), RowCheck.Mode.WHOLE)
                        instanceof RowCheck.Refused(List<Violation> all)) {
            all.forEach(violations::add);
        }
        return stored;
    }

    /**
     * Adds a deletion without counting it. {@code LoadInput} counts all deletions, cascaded ones
     * included.
     */
    void delete(OpenRow row, List<UUID> ends, byte[] location) {
        rows.add(records.key(row, ends), LoadedRow.deletion(location));
    }

    private void count(OpenRow row, Change.Kind kind) {
        counts.add(countedAs(row), kind);
    }

    /** The name under which a load counts an entity: its type, or all its labels. */
    public static String countedAs(OpenRow row) {
        return row.labels().size() > 1 ? String.join(":", row.labels()) : row.type();
    }

    public Counts counts() {
        return counts.counts();
    }

    String text(byte[] location) {
        return locations.decode(location);
    }

    void refuse(byte[] location, String problem, String fix) {
        violations.add(text(location), problem, fix);
    }

    @Override
    public void close() {
        rows.close();
    }
}
