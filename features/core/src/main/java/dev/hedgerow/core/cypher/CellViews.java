package dev.hedgerow.core.cypher;

import dev.hedgerow.api.QueryEndpoints.ValueForm;
import dev.hedgerow.api.QueryResult;
import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.change.Captions;
import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.LineSink;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.kernel.DurationValue;
import dev.hedgerow.kernel.PackedColumn;
import dev.hedgerow.kernel.PointValue;
import dev.hedgerow.kernel.TaggedJson;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Values;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Converts the values of a query result to JSON. A node shows its key, and a relationship the keys
 * of its ends.
 *
 * <p>The typed form has {@link TaggedJson}. Not thread-safe.
 */
public final class CellViews {
    private static final int BATCH_ROWS = 8_192;

    /**
     * Naming an end reads its properties, which a bulk read of relationships should not pay for.
     */
    private static final int NAMED_ENDS_MAX = 1_000;

    private final GraphVersion version;
    private final Form form;
    private final Set<String> omitted;
    private final Supplier<Map<String, String>> naming;
    private final Map<Long, String> endNames = new HashMap<>();
    private @Nullable Captions captions;

    /**
     * @param version the graph of the nodes and relationships
     * @param naming the graph's {@linkplain GraphSettings#captions captions}. It is called only if
     *     the form is typed and a value has a node or relationship.
     */
    public CellViews(GraphVersion version, Form form, Supplier<Map<String, String>> naming) {
        this(version, form, naming, Set.of());
    }

    /**
     * @param omitted properties that nodes and relationships do not show, unless they are strings
     */
    CellViews(
            GraphVersion version,
            Form form,
            Supplier<Map<String, String>> naming,
            Set<String> omitted) {
        this.naming = naming;
        this.omitted = omitted;
        this.version = version;
        this.form = form;
    }

    /**
     * How values become JSON.
     *
     * @param safe whether integers beyond 2^53 are written as strings
     * @param typed whether values that JSON does not have show their type
     * @param packed whether a stream has batches of columns in place of rows
     */
    public record Form(boolean safe, boolean typed, boolean packed) {
        /** Parses the form that a request asks for. */
        public static Form of(ValueForm form) {
            String values = form.values().filter(word -> !word.isEmpty()).orElse("plain");
            if (!List.of("plain", "typed", "packed").contains(values)) {
                throw Call.invalid(
                        "'values' must be plain, typed or packed, got '%.100s'".formatted(values));
            }
            return new Form(
                    Parameters.safeNumbers(form.numbers()),
                    !values.equals("plain"),
                    values.equals("packed"));
        }
    }

    /** Writes rows to a stream: a line for each, or batches of columns. */
    void write(List<List<@Nullable Object>> rows, LineSink lines) {
        if (!form.packed()) {
            lines.lines(rows.stream().map(this::row));
            return;
        }
        for (int first = 0; first < rows.size(); first += BATCH_ROWS) {
            var batch = rows.subList(first, Math.min(rows.size(), first + BATCH_ROWS));
            @Nullable Object[][] values = new Object[batch.getFirst().size()][batch.size()];
            for (int row = 0; row < batch.size(); row++) {
                transpose(batch.get(row), row, values);
            }
            var columns = new ArrayList<Object>();
            for (@Nullable Object[] column : values) {
                columns.add(column(column));
            }
            lines.line(Map.of("rows", batch.size(), "columns", columns));
        }
    }

    private static void transpose(
            List<@Nullable Object> cells, int row, @Nullable Object[][] columns) {
        for (int i = 0; i < columns.length; i++) {
            columns[i][row] = cells.get(i);
        }
    }

    private Object column(@Nullable Object[] values) {
        for (Object value : values) {
            if (value != null && !(value instanceof String)) {
                return PackedColumn.of(values)
                        .<Object>map(PackedColumn::json)
                        .orElseGet(() -> cells(Arrays.asList(values)));
            }
        }
        // An array of strings is written without a lookup of the serializer for each.
        return Arrays.copyOf(values, values.length, String[].class);
    }

    public List<@Nullable Object> row(List<@Nullable Object> row) {
        return cells(row);
    }

    private @Nullable Object cell(@Nullable Object cell) {
        if (cell instanceof String) {
            return cell;
        }
        Object plain = plain(cell);
        if (!form.typed()) {
            return plain;
        }
        String type =
                switch (cell) {
                    case NodeValue _ -> "$node";
                    case RelationshipValue _ -> "$edge";
                    case PathValue _ -> "$path";
                    case Map<?, ?> map when TaggedJson.isTagged(map) -> "$map";
                    case null, default -> TaggedJson.tag(cell);
                };
        return type.isEmpty() ? plain : Collections.singletonMap(type, plain);
    }

    private @Nullable Object plain(@Nullable Object cell) {
        return switch (cell) {
            case null -> null;
            case NodeValue node -> node(node);
            case RelationshipValue edge -> edge(edge);
            case PathValue path ->
                    new QueryResult.PathCell(cells(path.nodes()), cells(path.relationships()));
            case ZonedDateTime time
                    when (form.typed() ? time.getZone() : time.getOffset())
                            .equals(ZoneOffset.UTC) ->
                    time.toInstant().toString();
            case Temporal _, DurationValue _, PointValue _ -> TaggedJson.content(cell);
            case VectorValue vector -> computed(vector.dimensions(), vector::get);
            case Double number when !Double.isFinite(number) -> number.toString();
            case List<?> list -> cells(list);
            case Map<?, ?> map -> members(map);
            default -> Values.toJson(cell, form.safe());
        };
    }

    private List<@Nullable Object> cells(List<?> list) {
        return CellViews.<@Nullable Object>computed(list.size(), index -> cell(list.get(index)));
    }

    /**
     * A list whose elements exist only while they are written. One row can refer to more nodes than
     * fit into the heap, and a boxed float is five times as large as a packed one.
     */
    static <T extends @Nullable Object> List<T> computed(int size, IntFunction<T> element) {
        return new AbstractList<T>() {
            @Override
            public T get(int index) {
                return element.apply(index);
            }

            @Override
            public int size() {
                return size;
            }
        };
    }

    /** The same for a map. */
    private Map<String, @Nullable Object> members(Map<?, ?> map) {
        return new AbstractMap<String, @Nullable Object>() {
            @Override
            public Set<Entry<String, @Nullable Object>> entrySet() {
                return new AbstractSet<>() {
                    @Override
                    public Iterator<Entry<String, @Nullable Object>> iterator() {
                        return map.entrySet().stream().map(CellViews.this::member).iterator();
                    }

                    @Override
                    public int size() {
                        return map.size();
                    }
                };
            }
        };
    }

    private Map.Entry<String, @Nullable Object> member(Map.Entry<?, ?> entry) {
        return new AbstractMap.SimpleImmutableEntry<String, @Nullable Object>(
                String.valueOf(entry.getKey()), cell(entry.getValue()));
    }

    QueryResult.NodeCell node(NodeValue node) {
        List<Object> key = keyValues(node);
        Object id =
                key.size() == 1 ? plain(key.getFirst()) : key.stream().map(this::plain).toList();
        if (!version.schema().isOpen() || node.isVirtual()) {
            Map<String, Object> properties = node.properties();
            return new QueryResult.NodeCell(
                    type(node),
                    key(node),
                    String.valueOf(id),
                    properties(properties),
                    Optional.empty(),
                    Optional.empty(),
                    name(() -> state(node, properties)),
                    elementId(node),
                    virtual(node.isVirtual()));
        }
        OpenRow row = version.openNode(node.number());
        return new QueryResult.NodeCell(
                row.type(),
                id,
                String.valueOf(id),
                properties(node.properties()),
                Optional.of(row.labels()),
                Optional.of(row.caption()),
                name(() -> state(row)),
                elementId(node),
                virtual(node.isVirtual()));
    }

    private Optional<Boolean> virtual(boolean isVirtual) {
        return isVirtual && form.typed() ? Optional.of(true) : Optional.empty();
    }

    private Optional<String> elementId(NodeValue node) {
        return form.typed() ? Optional.of(node.id()) : Optional.empty();
    }

    private Optional<String> name(Supplier<ChangedRow.State> node) {
        return form.typed() ? captions().name(node.get()) : Optional.empty();
    }

    private Captions captions() {
        if (captions == null) {
            captions = new Captions(naming.get());
        }
        return captions;
    }

    private ChangedRow.State state(OpenRow node) {
        return ChangedRow.State.of(version.schema().nodes().getFirst(), node);
    }

    private ChangedRow.State state(NodeValue node, Map<String, Object> properties) {
        return node.isVirtual()
                ? new ChangedRow.State(List.copyOf(node.labels()), List.of(), properties)
                : ChangedRow.State.typed(version.nodeType(node.number()), properties);
    }

    /** The label and the name of each end, while there is room to remember them. */
    private Optional<List<String>> endNames(RelationshipValue edge) {
        if (!form.typed() || edge.isVirtual()) {
            return Optional.empty();
        }
        var names = new ArrayList<String>();
        for (NodeValue end : List.of(edge.source(), edge.target())) {
            if (endNames.size() >= NAMED_ENDS_MAX && !endNames.containsKey(end.number())) {
                return Optional.empty();
            }
            names.add(endNames.computeIfAbsent(end.number(), _ -> endName(end)));
        }
        return Optional.of(names);
    }

    private String endName(NodeValue end) {
        return name(() ->
                        version.schema().isOpen()
                                ? state(version.openNode(end.number()))
                                : state(end, end.properties()))
                .map(name -> type(end) + " " + name)
                .orElseGet(() ->
                        type(end)
                                + " "
                                + String.join(
                                        ", ",
                                        keyValues(end).stream().map(String::valueOf).toList()));
    }

    QueryResult.EdgeCell edge(RelationshipValue edge) {
        boolean isOpen = version.schema().isOpen();
        Map<String, Object> properties = edge.properties();
        var from = Optional.ofNullable(key(edge.source()));
        var to = Optional.ofNullable(key(edge.target()));
        // Equal keys of different types do not tell the direction.
        boolean needsEnds =
                form.typed()
                        || (from.equals(to) && !type(edge.source()).equals(type(edge.target())));
        return new QueryResult.EdgeCell(
                edge.type(),
                isOpen || edge.isVirtual()
                        ? Optional.empty()
                        : Optional.of(version.edgeType(edge.number()).name())
                                .filter(name -> !name.equals(edge.type())),
                from,
                to,
                properties(properties),
                isOpen || form.typed() ? Optional.of(edge.id()) : Optional.empty(),
                (isOpen && !edge.isVirtual()) || !needsEnds
                        ? Optional.empty()
                        : Optional.of(List.of(type(edge.source()), type(edge.target()))),
                endNames(edge),
                form.typed()
                        ? captions().ofRelationship(edge.type(), properties)
                        : Optional.empty(),
                virtual(edge.isVirtual()));
    }

    private static String type(NodeValue node) {
        return node.labels().stream().findFirst().orElse(OpenRow.NODE);
    }

    /** A single value as itself, a composite key as a list, a generated id as text. */
    private @Nullable Object key(NodeValue node) {
        List<Object> key = keyValues(node);
        return key.size() == 1 ? cell(key.getFirst()) : cells(key);
    }

    private Map<String, @Nullable Object> properties(Map<String, Object> properties) {
        var view = new LinkedHashMap<String, @Nullable Object>();
        properties.forEach((name, value) -> {
            if (!omitted.contains(name) || value instanceof String) {
                view.put(name, cell(value));
            }
        });
        return view;
    }

    /** A node that a procedure has made up is in no version. */
    private List<Object> keyValues(NodeValue node) {
        return node.isVirtual() ? List.of(node.id()) : version.nodeKey(node.number());
    }
}
