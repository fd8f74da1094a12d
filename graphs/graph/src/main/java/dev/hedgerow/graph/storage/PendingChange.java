package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.conversion.RowConverter;
import dev.hedgerow.graph.conversion.SchemaHistory;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A version of the schema that writers obey and readers do not see yet. Types that get a new key
 * are not part of it: they are copied at the end. Thread-safe.
 */
public final class PendingChange {
    public static final PendingChange NONE = new PendingChange(Map.of(), Map.of(), List.of(), 0);

    private final Map<Integer, TypeChange> types;
    private final Map<DegreeLimit, SchemaStep> limits;
    private final List<DegreeLimit> ordered;
    private final List<SchemaStep.ChangeKey> keys;
    private final long heapBytes;

    private PendingChange(
            Map<Integer, TypeChange> types,
            Map<DegreeLimit, SchemaStep> limits,
            List<SchemaStep.ChangeKey> keys,
            long heapBytes) {
        this.heapBytes = heapBytes;
        this.types = types;
        this.limits = limits;
        this.ordered = List.copyOf(limits.keySet());
        this.keys = keys;
    }

    /**
     * @param steps from one schema to the other
     * @throws HedgerowException SCHEMA_INVALID for an invalid expression, and for steps that do not
     *     go together
     */
    public static PendingChange of(
            SchemaHistory history, Schema current, Schema target, List<SchemaStep> steps) {
        List<SchemaStep.ChangeKey> keys =
                steps.stream()
                        .filter(SchemaStep.ChangeKey.class::isInstance)
                        .map(SchemaStep.ChangeKey.class::cast)
                        .toList();
        if (!keys.isEmpty()
                && steps.stream().anyMatch(SchemaStep.TightenCardinality.class::isInstance)) {
            throw HedgerowException.of(
                    Failure.SCHEMA_INVALID,
                    "Cannot change a key and tighten @card in one schema change: apply them separately");
        }
        var types = new LinkedHashMap<Integer, TypeChange>();
        for (EntityType type :
                Stream.<EntityType>concat(current.nodes().stream(), current.edges().stream())
                        .toList()) {
            List<SchemaStep> own =
                    steps.stream()
                            .filter(step ->
                                    step.category().readsRows()
                                            && step.subject().orElseThrow().number()
                                                    == type.number())
                            .toList();
            if (own.isEmpty()) {
                continue;
            }
            Optional<SchemaStep.ChangeKey> key = keys.stream().filter(own::contains).findFirst();
            EntityType after =
                    target.find(key.map(SchemaStep.ChangeKey::after).orElse(type).number())
                            .orElse(type);
            var change =
                    new TypeChange(
                            type,
                            new TypeRowCodec(after),
                            new RowConverter(history, current.version(), type, after),
                            own);
            if (key.isEmpty() && !change.isEmpty()) {
                types.put(type.number(), change);
            }
        }
        return new PendingChange(
                types, DegreeLimit.tightened(steps, target), keys, target.heapBytes());
    }

    /** What is demanded of the rows of a type; null for nothing. */
    public @Nullable TypeChange of(int type) {
        return types.isEmpty() ? null : types.get(type);
    }

    public List<TypeChange> types() {
        return List.copyOf(types.values());
    }

    /** The stricter limits for the numbers of relationships. */
    public List<DegreeLimit> limits() {
        return ordered;
    }

    public SchemaStep stepOf(DegreeLimit limit) {
        return Objects.requireNonNull(limits.get(limit));
    }

    public List<SchemaStep.ChangeKey> keys() {
        return keys;
    }

    /** The approximate heap size of the pending version. */
    public long heapBytes() {
        return heapBytes;
    }
}
