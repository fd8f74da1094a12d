package dev.hedgerow.database;

import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.ValueTypes;
import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.DurationValue;
import dev.hedgerow.kernel.PointValue;
import dev.hedgerow.kernel.VectorValue;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Copies Cypher values into immutable public values. The engine's nodes and relationships are only
 * references, so a copy can be far larger than its original; an instance counts the bytes that it
 * has copied. Not thread-safe.
 */
final class ResultValues {
    private static final int ENTITY_BYTES = 256;

    private final LongConsumer check;
    private long bytes;

    ResultValues() {
        this(_ -> {});
    }

    /**
     * @param check receives the estimated total bytes, and throws to stop the copy
     */
    ResultValues(LongConsumer check) {
        this.check = check;
    }

    Row row(List<String> columns, List<@Nullable Object> values) {
        count(ValueSizes.of(values));
        return new Row(columns, list(values));
    }

    private void count(long more) {
        bytes += more;
        check.accept(bytes);
    }

    Object of(Object value) {
        return switch (value) {
            case String _, Number _, Boolean _, Temporal _ -> value;
            case NodeValue node -> node(node);
            case RelationshipValue relationship -> relationship(relationship);
            case PathValue path ->
                    new GraphPath(
                            path.nodes().stream().map(this::node).toList(),
                            path.relationships().stream().map(this::relationship).toList());
            case DurationValue(long months, long days, long seconds, int nanoseconds) ->
                    new CypherDuration(months, days, seconds, nanoseconds);
            case PointValue point -> new Point(point.srid(), point.coordinates());
            case VectorValue _ ->
                    FloatVector.of(Objects.requireNonNull(ValueTypes.coordinates(value)));
            case Blob blob -> Bytes.of(blob.bytes());
            case List<?> list ->
                    ValueSizes.isPacked(list) ? Collections.unmodifiableList(list) : list(list);
            case Map<?, ?> map -> map(map);
            default -> throw new IllegalStateException("No public type for " + value.getClass());
        };
    }

    private List<@Nullable Object> list(List<?> values) {
        var copy = new ArrayList<@Nullable Object>(values.size());
        for (Object each : values) {
            copy.add(each == null ? null : of(each));
        }
        return Collections.unmodifiableList(copy);
    }

    private Map<String, @Nullable Object> map(Map<?, ?> values) {
        var copy = new LinkedHashMap<String, @Nullable Object>();
        values.forEach(
                (name, each) -> copy.put(String.valueOf(name), each == null ? null : of(each)));
        return Collections.unmodifiableMap(copy);
    }

    private Node node(NodeValue node) {
        return new Node(node.id(), labels(node.labels()), properties(node.properties()));
    }

    private Relationship relationship(RelationshipValue value) {
        return new Relationship(
                value.id(),
                value.type(),
                value.source().id(),
                value.target().id(),
                properties(value.properties()));
    }

    static Set<String> labels(Collection<String> labels) {
        return Collections.unmodifiableSet(new TreeSet<>(labels));
    }

    Map<String, Object> properties(Map<String, Object> values) {
        count(ENTITY_BYTES + ValueSizes.of(values));
        var copy = new LinkedHashMap<String, Object>();
        values.forEach((name, each) -> {
            if (each != null) {
                copy.put(name, of(each));
            }
        });
        return Collections.unmodifiableMap(copy);
    }
}
