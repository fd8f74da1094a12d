package dev.hedgerow.graph.load.tables;

import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.load.rows.LoadMemory;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.TextValues;
import dev.hedgerow.store.ExternalSorter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Loads tables into an open graph, as {@code MERGE} and {@code SET} would, by turning them into its
 * stored rows (docs/internals/loads.md).
 *
 * <p>A table names nodes by the values of a key property, and the store by their ids. So the rows,
 * and the ends of the relationships, are sorted by label and key while they are read. {@link
 * NodeJoin} joins them with the stored nodes, and {@link RelationshipJoin} then joins the
 * relationships with the stored ones. Both use a {@link KeyJoin}, so memory does not depend on the
 * number of rows. Their result is loaded like the rows of a typed graph, which checks all
 * constraints.
 */
public final class TableLoad implements AutoCloseable {
    /** Of labels, of relationship types, and of sets of columns. */
    private static final int NAMES_MAX = 10_000;

    private static final String DEFAULT_KEY = "id";

    private final LoadRequest.Tables tables;
    private final RowMapper rowMapper;
    private final Violations violations;
    private final KeyJoin mentions;
    private final HeldBatches held;
    private final List<TableShape> shapes = new ArrayList<>();
    private final Map<List<Object>, Integer> shapeNumbers = new HashMap<>();
    private final Map<String, Label> labels = new LinkedHashMap<>();
    private final IdentityHashMap<TableShape, Map<String, String>> declared =
            new IdentityHashMap<>();

    private final Map<String, String> importedNodeKeys;
    private final Map<String, String> importedTypeKeys;

    private long relationships;
    private long keys;
    private long rows;
    private boolean hasUnread;

    /**
     * A label of the load.
     *
     * @param key empty if its nodes can only be added
     */
    record Label(int number, String name, Optional<String> key, boolean hasRows) {}

    /**
     * @param isFirst whether the graph is empty, so that a {@link HashKeyJoin} may do
     * @param violations receives the problems of rows while they are read
     */
    public TableLoad(
            LoadRequest.Tables tables,
            RowMapper rowMapper,
            List<Dataset> datasets,
            GraphContext context,
            boolean isFirst,
            Violations violations) {
        LoadRequest.Limits limits = context.loads();
        held = new HeldBatches(new LoadMemory(context), isFirst, this::sort);
        this.tables = tables;
        this.rowMapper = rowMapper;
        this.violations = violations;
        mentions = new KeyJoin(new ExternalSorter(limits.folder(), limits.partBytes()));
        importedNodeKeys = Dataset.simpleKeys(datasets, true);
        importedTypeKeys = Dataset.simpleKeys(datasets, false);
    }

    /** The key of a node in the {@link KeyJoin}. */
    static byte[] joinKey(int label, KeyValue key) {
        byte[] text = key.canonical().replace('\0', '\1').getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(Short.BYTES + text.length + 1)
                .putShort((short) label)
                .put(text)
                .array();
    }

    /** A source has failed to read a row, so a missing node may be no further problem. */
    public void addUnread() {
        held.sort();
        hasUnread = true;
    }

    /** Whether a label has its key only because nothing names another. */
    boolean hasDefaultKey(Label label) {
        return label.key().equals(Optional.of(DEFAULT_KEY))
                && !tables.keys().containsKey(label.name())
                && !importedNodeKeys.containsKey(label.name());
    }

    boolean hasUnread() {
        return hasUnread;
    }

    /**
     * @param file its number in the {@link SourceLocations}
     * @throws HedgerowException INVALID_REQUEST if the table does not say which entities it means
     */
    public void add(RowBatch batch, int file) {
        TableShape shape = shape(batch);
        rows += batch.size();
        if (held.holds() && !observe(batch, shape)) {
            held.sort();
        }
        held.add(batch, file);
    }

    TableShape shape(RowBatch batch) {
        return shapes.get(shapeNumber(batch));
    }

    /** Infers the types of a batch's columns; false if a row has a problem or an unusual key. */
    private boolean observe(RowBatch batch, TableShape shape) {
        for (int i = 0; i < shape.columns().size(); i++) {
            RawVector column = Objects.requireNonNull(batch.values().get(shape.columns().get(i)));
            for (int row = 0; row < batch.size(); row++) {
                try {
                    if ((shape.inferred().isPresent() || column.kind(row) == RawVector.Kind.OBJECT)
                            && TableShape.cell(column, row) instanceof String text
                            && shape.inferred().isPresent()) {
                        shape.inferred().get().get(i).observe(text);
                    }
                } catch (IllegalArgumentException _) {
                    return false;
                }
            }
        }
        Optional<String> key =
                shape.isOfNodes() ? label(shape.name()).key() : keyOfType(shape.name());
        return key.stream()
                        .allMatch(name ->
                                Optional.ofNullable(batch.values().get(name))
                                        .filter(HashKeyJoin::isPlain)
                                        .isPresent())
                && Stream.concat(batch.from().stream(), batch.to().stream())
                        .allMatch(HashKeyJoin::isPlain);
    }

    /** The batches that are not among the {@link #mentions} yet. None of them has a violation. */
    HeldBatches held() {
        return held;
    }

    private void sort(RowBatch batch, int file) {
        int number = shapeNumber(batch);
        TableShape shape = shapes.get(number);
        List<RawVector> vectors = shape.columns().stream().map(batch.values()::get).toList();
        @Nullable Object[] cells = new Object[vectors.size()];
        for (int row = 0; row < batch.size(); row++) {
            for (int i = 0; i < cells.length; i++) {
                cells[i] = cell(batch, vectors.get(i), row);
                if (shape.inferred().isPresent() && cells[i] instanceof String text) {
                    shape.inferred().get().get(i).observe(text);
                }
            }
            if (shape.isOfNodes()) {
                addNode(batch, row, number, file, cells);
            } else {
                addRelationship(batch, row, number, file, cells);
            }
        }
    }

    private @Nullable Object cell(RowBatch batch, RawVector vector, int row) {
        try {
            return TableShape.cell(vector, row);
        } catch (IllegalArgumentException e) {
            refuse(
                    batch,
                    row,
                    "the column `%s` cannot be %s".formatted(vector.name(), e.getMessage()),
                    "convert it, or leave it out");
            return null;
        }
    }

    private void refuse(RowBatch batch, int row, String problem, String fix) {
        violations.add(batch.file() + ":" + batch.lines()[row], problem, fix);
    }

    /** The key in a column; empty after a violation. */
    private Optional<KeyValue> key(
            RowBatch batch,
            int row,
            @Nullable RawVector column,
            String name,
            @Nullable Object cell) {
        if (column == null || column.isNull(row)) {
            refuse(
                    batch,
                    row,
                    "the row of %s has no `%s`"
                            .formatted(batch.type(), column == null ? name : column.name()),
                    "add that value, or leave the row out");
        } else if (cell instanceof Double number && number.isNaN()) {
            refuse(
                    batch,
                    row,
                    "`%s` is NaN, which cannot be used as a key".formatted(column.name()),
                    "leave the row out");
            return Optional.empty();
        }
        return cell == null
                ? Optional.empty()
                : Optional.of(KeyValue.of(cell, tables.textFiles().contains(batch.file())));
    }

    private void addNode(RowBatch batch, int row, int number, int file, @Nullable Object[] cells) {
        TableShape shape = shapes.get(number);
        Label label = label(shape.name());
        Optional<KeyValue> key =
                label.key().isEmpty()
                        ? Optional.of(KeyValue.of("", false))
                        : key(batch, row, shape, label.key().get(), cells);
        if (key.isPresent()) {
            add(
                    label,
                    key.get(),
                    Mention.of(
                            number,
                            file,
                            batch.lines()[row],
                            Mention.NODE,
                            key.get().encode(),
                            shape.encode(cells)));
        }
    }

    private Optional<KeyValue> key(
            RowBatch batch, int row, TableShape shape, String property, @Nullable Object[] cells) {
        int column = Collections.binarySearch(shape.columns(), property);
        return key(
                batch,
                row,
                batch.values().get(property),
                property,
                column < 0 ? null : cells[column]);
    }

    private void addRelationship(
            RowBatch batch, int row, int number, int file, @Nullable Object[] cells) {
        TableShape shape = shapes.get(number);
        String own = keyOfType(shape.name()).orElse(null);
        boolean isValid = own == null || key(batch, row, shape, own, cells).isPresent();
        List<Optional<KeyValue>> ends =
                Stream.of(batch.from().getFirst(), batch.to().getFirst())
                        .map(end -> key(batch, row, end, "", cell(batch, end, row)))
                        .toList();
        if (isValid && ends.getFirst().isPresent() && ends.getLast().isPresent()) {
            for (int end = 0; end < 2; end++) {
                KeyValue key = ends.get(end).orElseThrow();
                add(
                        label(shape.ends().get(end)),
                        key,
                        Mention.of(
                                number,
                                file,
                                batch.lines()[row],
                                2 * relationships + end,
                                key.encode(),
                                end == 0 ? shape.encode(cells) : new byte[0]));
            }
            relationships++;
        }
    }

    private void add(Label label, KeyValue key, Mention mention) {
        mentions.add(joinKey(label.number(), key), mention);
        keys++;
    }

    private int shapeNumber(RowBatch batch) {
        List<String> columns = batch.values().keySet().stream().sorted().toList();
        return shapeNumber(
                List.of(batch.file(), batch.type(), batch.isOfEdges(), columns),
                () -> shape(batch, columns));
    }

    private int shapeNumber(List<Object> name, Supplier<TableShape> shape) {
        return shapeNumbers.computeIfAbsent(
                name,
                _ -> {
                    if (shapes.size() == NAMES_MAX) {
                        throw invalid(
                                "The load has more than %,d tables or sets of columns: give the rows of a label the same columns"
                                        .formatted(NAMES_MAX));
                    }
                    shapes.add(shape.get());
                    return shapes.size() - 1;
                });
    }

    private TableShape shape(RowBatch batch, List<String> columns) {
        if (batch.id().isPresent() || batch.from().size() > 1 || batch.to().size() > 1) {
            throw invalid(
                    "%s: @id and multi-column endpoints are not supported in an open graph, which matches nodes by one key property"
                            .formatted(batch.file()));
        }
        List<String> names =
                batch.isOfEdges() ? namesOfRelationships(batch.type()) : List.of(batch.type());
        for (String name : names) {
            OpenRow.problemOfNames(List.of(name), columns)
                    .ifPresent(problem -> {
                        throw invalid("%s: %s".formatted(batch.file(), problem));
                    });
        }
        List<String> ends = names.subList(1, names.size());
        if (ends.isEmpty()) {
            labels.compute(
                    batch.type(),
                    (name, known) ->
                            known == null
                                    ? new Label(
                                            labels.size(),
                                            name,
                                            key(name, Optional.of(columns)),
                                            true)
                                    : new Label(known.number(), name, known.key(), true));
        }
        for (String end : ends) {
            if (labels.computeIfAbsent(
                            end,
                            name ->
                                    new Label(
                                            labels.size(),
                                            name,
                                            key(name, Optional.empty()),
                                            false))
                    .key()
                    .isEmpty()) {
                throw withoutKey(
                        "Cannot load the relationships %s without a key for %s"
                                .formatted(batch.type(), end),
                        end);
            }
        }
        Optional<String> key =
                ends.isEmpty() ? label(batch.type()).key() : keyOfType(names.getFirst());
        return new TableShape(
                names.getFirst(),
                ends,
                columns,
                Optional.of(textColumns(columns, key))
                        .filter(_ -> tables.textFiles().contains(batch.file())));
    }

    private static List<TextValues.Column> textColumns(List<String> columns, Optional<String> key) {
        return columns.stream()
                .map(name -> new TextValues.Column(key.equals(Optional.of(name))))
                .toList();
    }

    /** The type, the label of the source, and that of the target. */
    private List<String> namesOfRelationships(String name) {
        List<String> parts = List.of(name.split(":", -1));
        List<String> own =
                labels.values().stream().filter(Label::hasRows).map(Label::name).toList();
        if (parts.size() == 3) {
            return List.of(parts.get(1), parts.getFirst(), parts.getLast());
        }
        if (parts.size() == 1 && own.size() == 1) {
            return List.of(name, own.getFirst(), own.getFirst());
        }
        throw invalid(
                "Cannot tell which labels the relationships %s connect: name them like '%s:%s:%s'"
                        .formatted(
                                name,
                                own.isEmpty() ? "Source" : own.getFirst(),
                                parts.getFirst(),
                                own.isEmpty() ? "Target" : own.getLast()));
    }

    /**
     * @param columns empty for a label that only relationships name
     */
    private Optional<String> key(String label, Optional<List<String>> columns) {
        Predicate<String> isColumn = name -> columns.map(all -> all.contains(name)).orElse(true);
        List<String> unique =
                rowMapper.schema().labelConstraints(true).stream()
                        .filter(rule ->
                                rule.kind().isUnique()
                                        && rule.label().equals(label)
                                        && rule.properties().size() == 1)
                        .map(rule -> rule.properties().getFirst())
                        .filter(isColumn)
                        .toList();
        Optional<String> given =
                Optional.ofNullable(tables.keys().get(label))
                        .or(() ->
                                Optional.ofNullable(importedNodeKeys.get(label)).filter(isColumn));
        if (given.isEmpty() && unique.size() > 1 && !unique.contains(DEFAULT_KEY)) {
            throw withoutKey(
                    "The key is ambiguous, because the properties %s are unique for %s"
                            .formatted(String.join(" and ", unique), label),
                    label);
        }
        return given.or(() ->
                Optional.of(unique.size() == 1 ? unique.getFirst() : DEFAULT_KEY).filter(isColumn));
    }

    private static HedgerowException withoutKey(String problem, String label) {
        return invalid(
                "%s: name the property that identifies a node, with %s or in keys"
                        .formatted(problem, ShellWords.of("--by", label + "=PROPERTY")));
    }

    private static HedgerowException invalid(String sentence) {
        return HedgerowException.of(Failure.INVALID_REQUEST, sentence);
    }

    /**
     * Ends the reading.
     *
     * @param isSmall whether the rows are kept in memory, so that they can be joined again
     */
    public void finish(LoadRequest.Mode mode, boolean isSmall) {

        for (String name : hasUnread ? Set.<String>of() : tables.keys().keySet()) {
            if (!shapes.isEmpty()
                    && !labels.containsKey(name)
                    && shapes.stream().noneMatch(shape -> shape.name().equals(name))) {
                throw invalid(
                        "A key was given for %s, but the load has no such label or relationship type: remove the key"
                                .formatted(name));
            }
        }
        for (Label label : labels.values()) {
            if (label.key().isEmpty()
                    && (mode == LoadRequest.Mode.REPLACE || mode == LoadRequest.Mode.SYNC)) {
                throw withoutKey(
                        "The nodes with the label %s have no key, so they can only be added, not replaced or synced"
                                .formatted(label.name()),
                        label.name());
            }
        }
        if (isSmall) {
            held.sort();
            mentions.keep();
        }
    }

    KeyJoin mentions() {
        return mentions;
    }

    Label label(String name) {
        return Objects.requireNonNull(labels.get(name));
    }

    /** In the order of their numbers. */
    List<Label> labels() {
        return List.copyOf(labels.values());
    }

    /** The number of nodes and relationships that were read. */
    long rows() {
        return rows;
    }

    /** The number of nodes and of ends of relationships that were read. */
    long keys() {
        return keys;
    }

    List<TableShape> shapes() {
        return shapes;
    }

    /** The relationship types that a sync covers. */
    Set<String> syncedTypes() {
        return shapes.stream()
                .filter(shape -> !shape.isOfNodes())
                .map(TableShape::name)
                .collect(Collectors.toSet());
    }

    /**
     * Whether a sync deletes the relationships of a {@linkplain #syncedTypes synced type} between
     * two nodes, if the load lacks them.
     */
    boolean covers(OpenRow source, String type, OpenRow target) {
        return shapes.stream()
                .anyMatch(shape ->
                        !shape.isOfNodes()
                                && shape.name().equals(type)
                                && source.labels().contains(shape.ends().getFirst())
                                && target.labels().contains(shape.ends().getLast()));
    }

    /** The key property of a relationship type. */
    Optional<String> keyOfType(String type) {
        return Optional.ofNullable(tables.keys().get(type))
                .or(() -> Optional.ofNullable(importedTypeKeys.get(type)));
    }

    /** The properties in the cells of a row. */
    OpenValues.ByName properties(TableShape shape, OpenValues.ByName cells) {
        if (shape.inferred().isEmpty()) {
            return cells;
        }
        return shape.properties(
                cells,
                declared.computeIfAbsent(
                        shape,
                        _ ->
                                rowMapper.schema().labelConstraints(shape.isOfNodes()).stream()
                                        .filter(rule ->
                                                rule.kind() == LabelRule.Kind.PROPERTY_TYPE
                                                        && rule.label().equals(shape.name()))
                                        .collect(
                                                Collectors.toMap(
                                                        rule -> rule.properties().getFirst(),
                                                        LabelRule::argument))));
    }

    @Override
    public void close() {
        held.close();
        mentions.close();
    }
}
