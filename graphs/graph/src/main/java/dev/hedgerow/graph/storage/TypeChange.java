package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.conversion.RowConverter;
import dev.hedgerow.graph.conversion.RowRules;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.schema.RowCodec;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a pending schema demands of the rows of one type. Thread-safe. */
public final class TypeChange {
    private final EntityType current;
    private final TypeRowCodec target;
    private final RowConverter converter;
    private final RowRules rules;
    private final Map<Constraint.Unique, SchemaStep> uniques = new LinkedHashMap<>();
    private final Map<Integer, SchemaStep> converted = new LinkedHashMap<>();

    /** For rows with the properties of the current version and the converted ones. */
    private final RowCodec both;

    TypeChange(
            EntityType current,
            TypeRowCodec target,
            RowConverter converter,
            List<SchemaStep> steps) {
        this.current = current;
        this.target = target;
        this.converter = converter;
        rules = new RowRules(target.type(), steps);
        var properties = new ArrayList<>(type().properties());
        for (SchemaStep step : steps) {
            if (step instanceof SchemaStep.CheckRule(_, Constraint.Unique unique, _)) {
                uniques.put(unique, step);
            } else if (step instanceof SchemaStep.ConvertProperty convert) {
                converted.put(convert.property().number(), step);
                properties.add(convert.property());
            }
        }
        both =
                new RowCodec(
                        new RowDefinition(
                                properties, List.of(), List.of(), target.type().shape().next()));
    }

    /** The type in the current schema. */
    public EntityType type() {
        return current;
    }

    boolean isEmpty() {
        return rules.isEmpty();
    }

    /** Whether stored rows get converted values. */
    public boolean convertsValues() {
        return !converted.isEmpty();
    }

    /** The new unique rules with their steps. */
    public Map<Constraint.Unique, SchemaStep> uniques() {
        return uniques;
    }

    /** See {@link TypeRowCodec#describe}. */
    public String describe(Tuple taken) {
        return target.describe(taken);
    }

    /**
     * The row as it is stored until the change is committed, with its old and its converted values.
     *
     * @return empty after a violation
     */
    public Optional<Prepared> prepare(
            Map<Integer, Object> row,
            Supplier<String> place,
            BiConsumer<SchemaStep, Violation> report) {
        Map<Integer, Object> next = converter.convert(row);
        if (!rules.check(next, place, report)) {
            return Optional.empty();
        }
        Map<Integer, Object> values = convertsValues() ? new HashMap<>(row) : row;
        converted.keySet().forEach(number -> values.compute(number, (_, _) -> next.get(number)));
        var prepared = new Prepared(next, values);
        if (!converted.isEmpty() && prepared.stored().length > RowCheck.ROW_BYTES_MAX) {
            report.accept(
                    converted.values().iterator().next(),
                    new Violation(
                            place.get(),
                            "the row exceeds %,d bytes with its old and new values"
                                    .formatted(RowCheck.ROW_BYTES_MAX),
                            "shorten it"));
            return Optional.empty();
        }
        return Optional.of(prepared);
    }

    /** {@link #prepare} for a writer, who learns why the row is refused. */
    public Optional<Prepared> prepare(
            Map<Integer, Object> row, String place, Consumer<Violation> violations) {
        return prepare(
                row,
                () -> place,
                (step, problem) ->
                        violations.accept(
                                new Violation(
                                        place,
                                        "%s, which prevents a running schema change: %s"
                                                .formatted(problem.problem(), step),
                                        "correct the row, or cancel the change")));
    }

    /**
     * The entry that a stored row has in a new unique rule. The backfill may not have reached it.
     */
    public Optional<Tuple> held(
            BranchOverlay stored,
            Constraint.Unique unique,
            Ref ref,
            @Nullable Map<Integer, Object> row) {
        return Optional.ofNullable(row)
                .flatMap(values -> prepare(values, "", _ -> {}))
                .flatMap(prepared -> prepared.unique(unique, ref))
                .filter(values ->
                        stored.get(space -> space.unique(ref.type(), values))
                                .filter(entry -> Arrays.equals(entry.value(), ref.tuple().encode()))
                                .isPresent());
    }

    /** A row that obeys the pending schema. */
    public final class Prepared {
        private final Map<Integer, Object> next;
        private final Map<Integer, Object> values;
        private byte @Nullable [] stored;

        private Prepared(Map<Integer, Object> next, Map<Integer, Object> values) {
            this.next = next;
            this.values = values;
        }

        public byte[] stored() {
            if (stored == null) {
                stored = TypeRowCodec.stored(both.encode(values));
            }
            return stored;
        }

        /** The entry in a new unique rule; empty if one of the values is null. */
        public Optional<Tuple> unique(Constraint.Unique unique, Ref ref) {
            return target.unique(unique, ref, next);
        }

        /** The entries in all new unique rules. */
        public List<Tuple> uniques(Ref ref) {
            return uniques.keySet().stream().flatMap(each -> unique(each, ref).stream()).toList();
        }

        /** Whether a stored row has the converted values already. */
        public boolean isIn(byte[] row) {
            return converted.isEmpty() || both.decode(Tuple.decode(row, 1)).equals(values);
        }
    }
}
