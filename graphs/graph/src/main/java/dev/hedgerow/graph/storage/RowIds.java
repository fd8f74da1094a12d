package dev.hedgerow.graph.storage;

import dev.hedgerow.files.Row;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.schema.Values;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The ids in a row: its own id, and a value {@code id} if the type has no such property, as in
 * files of other products.
 *
 * @param ids without repetitions
 * @param values the row's values without an id
 */
public record RowIds(Set<String> ids, Map<String, @Nullable Object> values) {
    private static final String ID = "id";

    public static RowIds of(
            EntityType type, Optional<String> id, Map<String, @Nullable Object> values) {
        boolean inValues = values.containsKey(ID) && type.property(ID).isEmpty();
        if (!inValues) {
            return new RowIds(id.map(Set::of).orElse(Set.of()), values);
        }
        Set<String> ids = new LinkedHashSet<>();
        id.ifPresent(ids::add);
        var rest = new LinkedHashMap<String, @Nullable Object>(values);
        Object value = rest.remove(ID);
        if (value != null) {
            ids.add(value.toString());
        }
        return new RowIds(ids, rest);
    }

    /**
     * Whether an id is the one that OmniGraph exports for a row with this key. That of a
     * relationship begins with the ids of its ends.
     */
    public static boolean isExported(
            RowMapper mapper, EntityType type, Row row, List<Object> key, String id) {
        List<Object> own = List.of(id);
        if (type instanceof EdgeType edge && row instanceof Row.EdgeRow ends) {
            List<Object> parts = RowCheck.parts(id);
            RowCheck from = mapper.of(edge.from()).check();
            RowCheck to = mapper.of(edge.to()).check();
            if (parts.size() != key.size() + 2
                    || !from.key(parts.subList(0, 1), "").equals(from.key(ends.from(), ""))
                    || !to.key(parts.subList(1, 2), "").equals(to.key(ends.to(), ""))) {
                return false;
            }
            own = parts.subList(2, parts.size());
        }
        return mapper.of(type).check().key(own, "").equals(new RowCheck.Key(key));
    }

    public boolean isGiven() {
        return !ids.isEmpty();
    }

    /**
     * Reports an id that is not the key of the row: the caller probably means another row.
     *
     * @param isIdOfRow recognizes further spellings
     */
    public Optional<Violation> contradiction(
            EntityType type, List<Object> key, String place, Predicate<String> isIdOfRow) {
        if (ids.isEmpty()) {
            return Optional.empty();
        }
        List<String> texts =
                key.stream().map(value -> String.valueOf(Values.toJson(value, false))).toList();
        // addresses write a composite key with commas, and responses as a list
        List<String> same =
                key.size() == 1 ? texts : List.of(String.join(",", texts), texts.toString());
        return ids.stream()
                .filter(id -> !same.contains(id) && !isIdOfRow.test(id))
                .findFirst()
                .map(id ->
                        new Violation(
                                place,
                                "the id is '%s', but the key of the %s is %s"
                                        .formatted(id, type.name(), String.join(", ", texts)),
                                "leave the id out, or correct one of them"));
    }
}
