package dev.hedgerow.graph.index;

import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Sizes;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Values;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds rows of one type by property values, in key order. It uses the complete index that covers
 * most of the properties, or else reads all rows. Both ways give the same result.
 */
public final class Finder {
    private final BranchOverlay branchOverlay;
    private final RowMapper rowMapper;
    private final boolean wasErased;

    /**
     * @param wasErased whether an erasure can have left nulls in old versions, which no index has
     */
    public Finder(BranchOverlay branchOverlay, RowMapper rowMapper, boolean wasErased) {
        this.wasErased = wasErased;
        this.branchOverlay = branchOverlay;
        this.rowMapper = rowMapper;
    }

    /** A matching row. */
    public record Found(Ref ref, Entry entry) {}

    /**
     * The rows of the type after {@code after} that have the values.
     *
     * @param requested raw values by the names of properties; null finds rows without a value
     */
    public List<Found> find(
            EntityType type,
            Map<String, @Nullable Object> requested,
            Optional<? extends Ref> after,
            int limit) {
        Map<Integer, @Nullable Object> values = typed(type, requested);
        var found = new ArrayList<Found>();
        Iterator<Entry> candidates = candidates(type, values, after, limit);
        while (found.size() < limit && candidates.hasNext()) {
            ResourceAccount.current().checkpoint();
            Entry entry = candidates.next();
            Ref ref = GraphKeys.ref(type, entry.key());
            Map<Integer, Object> row = rowMapper.values(ref, entry.value());
            boolean matches =
                    values.entrySet().stream()
                            .allMatch(value ->
                                    Objects.equals(row.get(value.getKey()), value.getValue()));
            if (matches) {
                Sizes.charge(Sizes.of(row));
                found.add(new Found(ref, entry));
            }
        }
        return found;
    }

    private static Map<Integer, @Nullable Object> typed(
            EntityType type, Map<String, @Nullable Object> requested) {
        var values = new LinkedHashMap<Integer, @Nullable Object>();
        var violations = new ArrayList<Violation>();
        for (var each : requested.entrySet()) {
            Optional<Property> property = type.property(each.getKey());
            if (property.isEmpty()) {
                violations.add(
                        new Violation(
                                type.name(),
                                "unknown property `%s`".formatted(each.getKey()),
                                SpellingSuggester.fix(
                                        each.getKey(),
                                        type.properties().stream().map(Property::name).toList())));
                continue;
            }
            Object raw = each.getValue();
            Values.Outcome outcome =
                    raw == null
                            ? new Values.Typed(null)
                            : Values.typed(property.get(), raw, type.name());
            switch (outcome) {
                case Values.Typed(Object value) -> values.put(property.get().number(), value);
                case Values.Refused(Violation violation) -> violations.add(violation);
            }
        }
        if (!violations.isEmpty()) {
            throw HedgerowException.refused(
                    Failure.INVALID_REQUEST, violations.getFirst().toString(), violations);
        }
        return values;
    }

    private Iterator<Entry> candidates(
            EntityType type,
            Map<Integer, @Nullable Object> values,
            Optional<? extends Ref> after,
            int limit) {
        Optional<Constraint.Index> index =
                rowMapper.of(type).indexes().stream()
                        .filter(each -> covers(each, values))
                        .filter(each ->
                                !wasErased
                                        || each.columns().properties().stream()
                                                .allMatch(number -> values.get(number) != null))
                        .filter(each -> IndexBackfill.isFilled(branchOverlay, type, each))
                        .max(Comparator.comparingInt(each -> each.columns().properties().size()));
        if (index.isPresent()) {
            return indexed(type, index.get(), values, after, limit);
        }
        return branchOverlay
                .scan(space -> {
                    KeyRange all = space.rows(type);
                    return after.map(ref -> all.after(space.row(ref))).orElse(all);
                })
                .iterator();
    }

    /** Whether the request has all columns of the index. Then its entries are sorted by key. */
    private static boolean covers(Constraint.Index index, Map<Integer, @Nullable Object> values) {
        Constraint.Columns columns = index.columns();
        return !columns.source()
                && !columns.target()
                && values.keySet().containsAll(columns.properties());
    }

    private Iterator<Entry> indexed(
            EntityType type,
            Constraint.Index index,
            Map<Integer, @Nullable Object> values,
            Optional<? extends Ref> after,
            int limit) {
        Tuple place = rowMapper.of(type).indexPrefix(index, null, values);
        Iterator<Entry> entries =
                branchOverlay
                        .scan(
                                space -> {
                                    KeyRange all = space.indexed(type.number(), place);
                                    return after.map(ref -> all.after(last(space, place, ref)))
                                            .orElse(all);
                                },
                                Math.clamp(limit + 1L, 1, Reader.PAGE))
                        .iterator();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return entries.hasNext();
            }

            @Override
            public Entry next() {
                Ref ref = GraphKeys.indexed(type, entries.next().key());
                return branchOverlay
                        .get(space -> space.row(ref))
                        .orElseThrow(() ->
                                HedgerowException.corrupt(
                                        "An index of %s is corrupt: it refers to the missing row %s"
                                                .formatted(type.name(), rowMapper.key(ref))));
            }
        };
    }

    private static Key last(BranchKeys space, Tuple place, Ref ref) {
        return space.index(ref.type(), place.with((Object) ref.tuple()));
    }
}
