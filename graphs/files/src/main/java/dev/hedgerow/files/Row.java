package dev.hedgerow.files;

import dev.hedgerow.kernel.Violation;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One row of input with its position. Values are raw: a {@link String} from CSV; from JSON a {@link
 * String}, {@link Boolean}, {@link Long}, {@link java.math.BigInteger} (beyond 64 bits signed),
 * {@link java.math.BigDecimal} (with a point or an exponent, at most 1,000 digits, the exponent
 * within 1,000), {@link List} or {@link Map}. Bytes are base64, which can be the only member {@code
 * $bytes} of a map. The graph parses them.
 */
public sealed interface Row extends RowSource.Part {
    /** Where the row begins. */
    SourceLocation place();

    /**
     * A node.
     *
     * @param type the name of the node type, not checked
     * @param id the node's id if the row has one
     * @param ifVersion the version the node must have, as the row writes it
     * @param values property to raw value, in the order of the row; null for no value
     */
    record NodeRow(
            SourceLocation place,
            RowOperation op,
            String type,
            Optional<String> id,
            Optional<String> ifVersion,
            Map<String, @Nullable Object> values)
            implements Row {
        // Not compact: javac drops the parameters' nullness from a compact constructor.
        public NodeRow(
                SourceLocation place,
                RowOperation op,
                String type,
                Optional<String> id,
                Optional<String> ifVersion,
                Map<String, @Nullable Object> values) {
            this.place = place;
            this.op = op;
            this.type = type;
            this.id = id;
            this.ifVersion = ifVersion;
            this.values = ordered(values);
        }
    }

    /**
     * A relationship.
     *
     * @param type the name of the relationship type, not checked
     * @param id the relationship's id if the row has one
     * @param from the key of the source node, one raw value for each key property, or its id
     * @param to the target node, likewise
     * @param ifVersion the version the relationship must have, as the row writes it
     * @param values property to raw value, in the order of the row; null for no value
     */
    record EdgeRow(
            SourceLocation place,
            RowOperation op,
            String type,
            Optional<String> id,
            List<Object> from,
            List<Object> to,
            Optional<String> ifVersion,
            Map<String, @Nullable Object> values)
            implements Row {
        // Not compact: javac drops the parameters' nullness from a compact constructor.
        public EdgeRow(
                SourceLocation place,
                RowOperation op,
                String type,
                Optional<String> id,
                List<Object> from,
                List<Object> to,
                Optional<String> ifVersion,
                Map<String, @Nullable Object> values) {
            this.place = place;
            this.op = op;
            this.type = type;
            this.id = id;
            this.from = List.copyOf(from);
            this.to = List.copyOf(to);
            this.ifVersion = ifVersion;
            this.values = ordered(values);
        }
    }

    /**
     * An invalid line with its problem. The source continues after it if possible.
     *
     * @param isMisencoded whether the problem is that the line is not valid UTF-8
     */
    record BadRow(SourceLocation place, Violation violation, boolean isMisencoded) implements Row {
        public BadRow(SourceLocation place, Violation violation) {
            this(place, violation, false);
        }
    }

    private static Map<String, @Nullable Object> ordered(Map<String, @Nullable Object> values) {
        return Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }
}
