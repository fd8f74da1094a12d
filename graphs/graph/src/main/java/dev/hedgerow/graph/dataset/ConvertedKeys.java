package dev.hedgerow.graph.dataset;

import dev.hedgerow.graph.conversion.RowConverter;
import dev.hedgerow.graph.conversion.SchemaHistory;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.KeyCodec;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Values;
import dev.hedgerow.store.Tuple;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Recognizes a key of the files that {@code @convert} has changed in the graph. An import would
 * take its row for a new one, and a sync would undo the conversion.
 *
 * @param before the type whose rows were converted
 */
record ConvertedKeys(EntityType before, EntityType after, RowConverter converter) {
    /** Empty unless the latest change of the type's key had an expression. */
    static Optional<ConvertedKeys> of(SchemaHistory history, EntityType type) {
        Map<Integer, RowDefinition.Conversion> all = type.shape().conversions();
        return Optional.ofNullable(all.get(RowDefinition.ROWS))
                .filter(copy ->
                        type.key().stream()
                                .map(each -> all.get(each.number()))
                                .anyMatch(each ->
                                        each != null
                                                && each.from() == copy.from()
                                                && each.replaces() != 0
                                                && each.expression().isPresent()))
                .flatMap(copy ->
                        history.schema(copy.from())
                                .find(copy.replaces())
                                .map(before ->
                                        new ConvertedKeys(
                                                before,
                                                type,
                                                new RowConverter(
                                                        history,
                                                        copy.from(),
                                                        before,
                                                        type,
                                                        type.key()))));
    }

    /** The key that the conversion gives a row with these values. Empty if it gives none. */
    Optional<Ref> of(Ref ref, Map<Integer, Object> row) {
        var input = new HashMap<Integer, Object>();
        for (Property old : before.properties()) {
            after.property(old.name())
                    .map(each -> row.get(each.number()))
                    .map(value ->
                            Values.cast(old, value, "") instanceof Values.Typed(Object typed)
                                    ? typed
                                    : null)
                    .ifPresent(value -> input.put(old.number(), value));
        }
        Map<Integer, Object> key = converter.convert(input);
        if (key.size() < after.key().size()
                || key.values().stream().anyMatch(RowConverter.Failed.class::isInstance)) {
            return Optional.empty();
        }
        Tuple own =
                KeyCodec.encode(
                        after.key(),
                        after.key().stream().map(each -> key.get(each.number())).toList());
        return Optional.of(
                ref instanceof Ref.EdgeRef edge
                        ? new Ref.EdgeRef(ref.type(), edge.from(), edge.to(), own)
                        : new Ref.NodeRef(ref.type(), own));
    }
}
