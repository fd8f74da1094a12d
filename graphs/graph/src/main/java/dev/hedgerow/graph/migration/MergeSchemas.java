package dev.hedgerow.graph.migration;

import dev.hedgerow.graph.conversion.RowConverter;
import dev.hedgerow.graph.conversion.RowRules;
import dev.hedgerow.graph.conversion.SchemaHistory;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.DegreeLimit;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The schemas of the three states of a merge, and the one after it. Every state is read with its
 * own schema and converted, whichever is older. Not thread-safe.
 */
public final class MergeSchemas {
    private final GraphContext context;
    private final SchemaHistory history;
    private final RowMapper result;
    private final Schema target;
    private final IdentityHashMap<BranchOverlay, RowMapper> mappers = new IdentityHashMap<>();
    private final Map<List<?>, RowConverter> converters = new HashMap<>();
    private final IdentityHashMap<EntityType, Map<Property, Schema>> convertedLater =
            new IdentityHashMap<>();
    private final Map<Integer, RowRules> rules = new HashMap<>();
    private final Set<Integer> rewritten = new HashSet<>();
    private final Map<Integer, EntityType> scanned = new TreeMap<>();
    private final Map<Integer, List<Constraint.Unique>> rebuilt = new TreeMap<>();
    private final List<DegreeLimit> limits;

    /**
     * @param into the target branch, whose state is {@code ours}
     * @param result the schema after the merge
     */
    public MergeSchemas(
            GraphContext context,
            BranchRecord into,
            BranchOverlay ours,
            BranchOverlay theirs,
            RowMapper result) {
        this.context = context;
        history = context.history();
        target = context.rows(into.schemaVersion()).schema();
        this.result = result.schema().version() == target.version() ? context.rows(into) : result;
        mappers.put(ours, context.rows(target.version()));
        List<SchemaStep> own = stepsFrom(target);
        var steps = new ArrayList<>(own);
        steps.addAll(stepsFrom(of(theirs).schema()));
        for (TypeRowCodec type : steps.isEmpty() ? List.<TypeRowCodec>of() : result.all()) {
            rules.put(type.type().number(), new RowRules(type.type(), steps));
        }
        limits = List.copyOf(DegreeLimit.tightened(own, result.schema()).keySet());
        for (EntityType type : history.unreadable(target, result.schema())) {
            rewritten.add(type.number());
            scanned.put(type.number(), type);
        }
        for (TypeRowCodec type :
                result.schema().version() == target.version()
                        ? List.<TypeRowCodec>of()
                        : result.all()) {
            int number = type.type().number();
            if (!new RowRules(type.type(), own).isEmpty()) {
                scanned.put(number, type.type());
            }
            List<Constraint.Unique> missing =
                    type.uniques().stream()
                            .filter(unique -> needsEntries(type.type(), unique))
                            .toList();
            if (!missing.isEmpty()) {
                rebuilt.put(number, missing);
            }
        }
    }

    private List<SchemaStep> stepsFrom(Schema side) {
        return side.version() == result.schema().version()
                ? List.of()
                : Schemas.compare(side, result.schema());
    }

    /** Whether stored rows of the target branch can have values of a rule that it does not have. */
    private boolean needsEntries(EntityType type, Constraint.Unique unique) {
        Optional<EntityType> own = target.find(type.number());
        if (own.filter(each -> each.constraints().contains(unique)).isPresent()) {
            return false;
        }
        return rewritten.contains(type.number())
                || (own.isPresent()
                        && type.shape().properties(unique.columns()).stream()
                                .allMatch(property ->
                                        own.get().shape().find(property.number()).isPresent()
                                                || property.filler().isPresent()));
    }

    public GraphContext context() {
        return context;
    }

    /** The rows with the schema after the merge. */
    public RowMapper rows() {
        return result;
    }

    /** The schema of the target branch before the merge. */
    public Schema target() {
        return target;
    }

    /** The rows with the schema of a state. */
    public RowMapper of(BranchOverlay state) {
        RowMapper known = mappers.get(state);
        if (known == null) {
            known = context.rows(state.schemaVersion());
            mappers.put(state, known);
        }
        return known;
    }

    /** Whether rows must be read that no commit has changed. Only a large merge does that. */
    public boolean readsWholeTypes() {
        return !scanned.isEmpty() || !rebuilt.isEmpty() || !limits.isEmpty();
    }

    /**
     * The types of which every row is merged, because the target's rows must be checked or
     * converted.
     */
    public Collection<EntityType> scanned() {
        return scanned.values();
    }

    /**
     * Whether stored rows of the type can be wrong for the result, although no side changed them.
     */
    public boolean isRewritten(int type) {
        return rewritten.contains(type);
    }

    /**
     * Whether every row of the type must be written. A conversion logs no rows, so readers assume
     * that it gives an unlisted row the same value on every branch. That is false if the target has
     * dropped its input.
     */
    public boolean writesAllRows(int type) {
        return isRewritten(type)
                && target.find(type).isPresent()
                && converter(target, result.schema(), type).hasDroppedInput();
    }

    /** The unique rules of a type whose entries must be built. */
    public List<Constraint.Unique> rebuilt(int type) {
        return rebuilt.getOrDefault(type, List.of());
    }

    /** The limits that the target's nodes did not have to obey. */
    public List<DegreeLimit> limits() {
        return limits;
    }

    /** A stored row of a state in a schema; null if one of them does not have its type. */
    public @Nullable Map<Integer, Object> read(
            BranchOverlay state, Ref ref, byte[] row, Schema to) {
        RowMapper own = of(state);
        if (own.schema().find(ref.type()).isEmpty() || to.find(ref.type()).isEmpty()) {
            return null;
        }
        Map<Integer, Object> values = own.values(ref, row);
        return own.schema().version() == to.version()
                ? values
                : converter(own.schema(), to, ref.type()).convert(values);
    }

    /** The conversion of a type that both schemas have. */
    public RowConverter converter(Schema from, Schema to, int type) {
        return converters.computeIfAbsent(
                List.of(from.version(), to.version(), type),
                _ ->
                        new RowConverter(
                                history,
                                from.version(),
                                from.find(type).orElseThrow(),
                                to.find(type).orElseThrow()));
    }

    /**
     * The properties of a type that were converted after all states of the merge base, each with
     * the schema that has its inputs.
     */
    public Map<Property, Schema> convertedAfter(List<BranchOverlay> states, EntityType type) {
        return convertedLater.computeIfAbsent(type, _ -> findConverted(states, type));
    }

    private Map<Property, Schema> findConverted(List<BranchOverlay> states, EntityType type) {
        var converted = new LinkedHashMap<Property, Schema>();
        type.shape()
                .conversions()
                .forEach((number, conversion) -> {
                    if (number != RowDefinition.ROWS
                            && history.schema(conversion.from()).find(type.number()).isPresent()
                            && states.stream().allMatch(state -> computes(state, type, number))) {
                        converted.put(
                                type.shape().property(number), history.schema(conversion.from()));
                    }
                });
        return converted;
    }

    /** Whether a state has never had a converted property, nor dropped one of its inputs. */
    private boolean computes(BranchOverlay state, EntityType type, int property) {
        Schema own = of(state).schema();
        return !history.hadProperty(own.version(), type.number(), property)
                && own.find(type.number())
                        .filter(stored -> converter(own, stored, type, property).hasDroppedInput())
                        .isEmpty();
    }

    /** The conversion that computes one property of a type from the rows of a schema. */
    public RowConverter converter(Schema from, EntityType stored, EntityType to, int property) {
        return converters.computeIfAbsent(
                List.of(from.version(), to, property),
                _ ->
                        new RowConverter(
                                history,
                                from.version(),
                                stored,
                                to,
                                List.of(to.shape().property(property))));
    }

    /** Reports what a merged row violates, and returns it without values that do not convert. */
    public Map<Integer, Object> checked(Ref ref, Map<Integer, Object> row, Violations violations) {
        Supplier<String> place = () -> result.key(ref).toString();
        // both sides can have made the same step
        var problems = new LinkedHashSet<Violation>();
        RowRules ofType = rules.get(ref.type());
        if (ofType != null) {
            var _ = ofType.check(row, place, (_, problem) -> problems.add(problem));
        }
        for (Object value : row.values()) {
            if (value instanceof RowConverter.Failed failed) {
                problems.add(new Violation(place.get(), failed.problem(), failed.fix()));
            }
        }
        if (problems.isEmpty()) {
            return row;
        }
        problems.forEach(violations::add);
        var valid = new LinkedHashMap<>(row);
        valid.values().removeIf(RowConverter.Failed.class::isInstance);
        return valid;
    }
}
