package dev.hedgerow.core.row;

import dev.hedgerow.files.BatchSource;
import dev.hedgerow.files.JsonTree;
import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.ValueType;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a load with a zone. Where the schema has a {@code DateTime}, a time without an offset
 * becomes the instant that it names in that zone. A time that the zone skips or repeats stays as it
 * is, so the load rejects it with its place.
 */
final class LocalTimes extends BatchSource {
    private static final Pattern LOCAL = Pattern.compile("[0-9-]{10}[Tt ][0-9:.]{5,18}");

    private final RowSource source;
    private final Schema schema;
    private final ZoneId zone;

    LocalTimes(RowSource source, Schema schema, ZoneId zone) {
        this.source = source;
        this.schema = schema;
        this.zone = zone;
    }

    @Override
    public Optional<Part> nextPart() {
        return source.nextPart().map(this::zoned);
    }

    private Part zoned(Part part) {
        return switch (part) {
            case Row.NodeRow row ->
                    schema.node(row.type()).map(type -> node(type, row)).orElse(row);
            case Row.EdgeRow row ->
                    schema.edge(row.type()).map(type -> edge(type, row)).orElse(row);
            case RowBatch batch when batch.isOfEdges() ->
                    schema.edge(batch.type()).map(type -> batch(type, batch)).orElse(batch);
            case RowBatch batch ->
                    schema.node(batch.type()).map(type -> batch(type, batch)).orElse(batch);
            case Row.BadRow _ -> part;
        };
    }

    private Row.NodeRow node(EntityType type, Row.NodeRow row) {
        return new Row.NodeRow(
                row.place(),
                row.op(),
                row.type(),
                row.id(),
                row.ifVersion(),
                values(type, row.values()));
    }

    private Row.EdgeRow edge(EdgeType type, Row.EdgeRow row) {
        return new Row.EdgeRow(
                row.place(),
                row.op(),
                row.type(),
                row.id(),
                end(type, true, row.from(), this::value),
                end(type, false, row.to(), this::value),
                row.ifVersion(),
                values(type, row.values()));
    }

    private RowBatch batch(EntityType type, RowBatch batch) {
        var values = new LinkedHashMap<>(batch.values());
        for (Property property : type.properties()) {
            values.computeIfPresent(property.name(), (_, cells) -> column(property.type(), cells));
        }
        return new RowBatch(
                batch.file(),
                batch.lines(),
                batch.type(),
                values,
                batch.id(),
                end(type, true, batch.from(), this::column),
                end(type, false, batch.to(), this::column));
    }

    private Map<String, @Nullable Object> values(
            EntityType type, Map<String, @Nullable Object> raw) {
        var values = new LinkedHashMap<String, @Nullable Object>(raw);
        for (Property property : type.properties()) {
            Object value = raw.get(property.name());
            if (value != null) {
                values.put(property.name(), value(property.type(), value));
            }
        }
        return values;
    }

    private static <T> List<T> end(
            EntityType type, boolean isSource, List<T> parts, BiFunction<ValueType, T, T> zoned) {
        List<Property> key = type instanceof EdgeType edge ? edge.end(isSource).key() : List.of();
        var result = new ArrayList<>(parts);
        for (int i = 0; i < Math.min(key.size(), parts.size()); i++) {
            result.set(i, zoned.apply(key.get(i).type(), parts.get(i)));
        }
        return result;
    }

    private RawVector column(ValueType type, RawVector cells) {
        if (!hasTimes(type)) {
            return cells;
        }
        var zoned = RawVector.withRoom(cells.name(), cells.size(), 0);
        for (int row = 0; row < cells.size(); row++) {
            Object raw = cells.raw(row);
            zoned.add(raw == null ? null : value(type, raw));
        }
        return zoned;
    }

    private static boolean hasTimes(ValueType type) {
        return (type instanceof ValueType.ListOf list ? list.element() : type)
                == ValueType.Scalar.DATE_TIME;
    }

    private Object value(ValueType type, Object raw) {
        if (!hasTimes(type)) {
            return raw;
        }
        if (type == ValueType.Scalar.DATE_TIME) {
            return time(raw);
        }
        // CSV has a list as JSON.
        Object tree =
                raw instanceof String text
                        ? JsonTree.parse(text).map(JsonTree::root).orElse(raw)
                        : raw;
        return tree instanceof List<?> list
                ? list.stream()
                        .<@Nullable Object>map(each -> each == null ? null : time(each))
                        .toList()
                : raw;
    }

    private Object time(Object raw) {
        if (!(raw instanceof String text) || !LOCAL.matcher(text).matches()) {
            return raw;
        }
        try {
            LocalDateTime local = LocalDateTime.parse(text.replace(' ', 'T'));
            List<ZoneOffset> offsets = zone.getRules().getValidOffsets(local);
            return offsets.size() == 1 ? local.toInstant(offsets.getFirst()).toString() : raw;
        } catch (DateTimeException _) {
            return raw;
        }
    }

    @Override
    public String name() {
        return source.name();
    }

    @Override
    public long bytesRead() {
        return source.bytesRead();
    }

    @Override
    public OptionalLong bytesTotal() {
        return source.bytesTotal();
    }

    @Override
    public boolean isBroken() {
        return source.isBroken();
    }

    @Override
    public void close() {
        source.close();
    }
}
