package dev.hedgerow.graph.write;

import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.schema.RowDefinition;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A row with a known type, whose key and values are parsed and validated as far as this needs no
 * stored data.
 *
 * @param op never DEFAULT
 * @param ifVersion the commit that must have written the stored row
 */
public record TypedRow(
        RowOperation op, Ref ref, Optional<CommitTimestamp> ifVersion, Content content) {
    /** The properties of the row. */
    public interface Content {
        /** Where the row comes from, for violations. */
        String place();

        /**
         * The parsed values of the row, by number of the property; null clears the value. See also
         * {@link OpenPatch#REMOVED}.
         */
        Map<Integer, @Nullable Object> given();

        /**
         * Whether the row has an invalid value. Its load fails, and needs its key to check the
         * other rows.
         */
        default boolean isRefused() {
            return false;
        }

        /** Applies the values to the stored ones. Null after a violation. */
        @Nullable Map<Integer, Object> onto(
                @Nullable Map<Integer, Object> stored, Violations violations);
    }

    /** Applies the values to the stored ones. Null after a violation. */
    @Nullable Map<Integer, Object> onto(
            @Nullable Map<Integer, Object> stored, Violations violations) {
        return content.onto(stored, violations);
    }

    public String place() {
        return content.place();
    }

    /** The stored values, replaced by the given ones. */
    public static Map<Integer, Object> over(
            Map<Integer, Object> stored, Map<Integer, @Nullable Object> given) {
        var values = new LinkedHashMap<Integer, Object>(stored);
        given.forEach((number, value) -> {
            if (value == null) {
                values.remove(number);
            } else if (number != OpenPatch.REMOVED) {
                values.put(number, value);
            }
        });
        return values;
    }

    /**
     * The same for a change of some properties. A new text without a new vector drops the vector of
     * the old text.
     */
    public static Map<Integer, Object> updated(
            RowDefinition type, Map<Integer, Object> stored, Map<Integer, @Nullable Object> given) {
        Map<Integer, Object> values = over(stored, OpenPatch.completed(stored, given));
        for (RowDefinition.ComputedVector each : type.computedVectors()) {
            if (each.isOutdated(stored, values) && !given.containsKey(each.vector().number())) {
                values.remove(each.vector().number());
            }
        }
        return values;
    }

    /**
     * Like {@link #updated}, but also reports a row that an {@link OpenPatch} makes exceed its
     * limits.
     */
    public static Map<Integer, Object> applied(
            RowCheck check,
            Map<Integer, Object> stored,
            Map<Integer, @Nullable Object> given,
            String place,
            Violations violations) {
        Map<Integer, Object> values = updated(check.type().shape(), stored, given);
        if (given.containsKey(OpenPatch.REMOVED)
                && check.checkTyped(
                                new HashMap<Integer, @Nullable Object>(values),
                                place,
                                RowCheck.Mode.WHOLE)
                        instanceof RowCheck.Refused(var refused)) {
            refused.forEach(violations::add);
        }
        return values;
    }
}
