package dev.hedgerow.graph.migration;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.commit.PeekingCursor;
import dev.hedgerow.graph.conversion.RowConverter;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Tuple;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds what one side of a merge has written to a property or type that the result does not have.
 * These values would be lost, so each is a conflict.
 */
public final class DroppedWrites {
    private final MergeSchemas schemas;
    private final BranchOverlay side;
    private final RowMapper rows;

    /** By number of the type; an empty list if the whole type is dropped. */
    private final Map<Integer, List<Property>> dropped = new HashMap<>();

    /**
     * A write that would be lost, with the schema of the side that made it.
     *
     * @param property empty for a row of a dropped type
     */
    public record Write(
            RowMapper rows,
            Ref ref,
            Optional<Property> property,
            @Nullable Map<Integer, Object> base,
            @Nullable Map<Integer, Object> values) {}

    public DroppedWrites(MergeSchemas schemas, BranchOverlay side) {
        this.schemas = schemas;
        this.side = side;
        rows = schemas.of(side);
        Schema result = schemas.rows().schema();
        for (TypeRowCodec codec :
                rows.schema().version() == result.version()
                        ? List.<TypeRowCodec>of()
                        : rows.all()) {
            EntityType type = codec.type();
            if (result.find(type.number()).isEmpty()) {
                dropped.put(type.number(), List.of());
                continue;
            }
            RowConverter converter = schemas.converter(rows.schema(), result, type.number());
            List<Property> lost =
                    type.properties().stream().filter(each -> !converter.reads(each)).toList();
            if (!lost.isEmpty()) {
                dropped.put(type.number(), lost);
            }
        }
    }

    /**
     * @param changed passes the rows that can differ between the side and the base; they can repeat
     * @param base reads a row of the base in a schema
     */
    public void find(
            Consumer<Consumer<Ref>> changed,
            BiFunction<Ref, Schema, @Nullable Map<Integer, Object>> base,
            LoadRequest.Limits limits,
            Consumer<Write> found) {
        if (dropped.isEmpty()) {
            return;
        }
        try (var sorter = new ExternalSorter(limits.folder(), limits.partBytes())) {
            changed.accept(ref -> {
                if (dropped.containsKey(ref.type())) {
                    sorter.add(Tuple.of(ref.type(), ref.tuple()).encode(), BranchOverlay.TOMBSTONE);
                }
            });
            var sorted = new PeekingCursor(sorter.sorted());
            for (KeyedBytes next = sorted.peek(); next != null; next = sorted.peek()) {
                sorted.skip();
                Tuple key = Tuple.decode(next.key());
                EntityType type = rows.schema().find((int) key.number(0)).orElseThrow();
                Ref ref = Ref.of(type, key.tuple(1));
                compare(type, ref, base.apply(ref, rows.schema()), found);
            }
        }
    }

    private void compare(
            EntityType type, Ref ref, @Nullable Map<Integer, Object> base, Consumer<Write> found) {
        Map<Integer, Object> values =
                side.get(space -> space.row(ref))
                        .map(entry -> rows.values(ref, entry.value()))
                        .orElse(null);
        List<Property> properties = dropped.getOrDefault(type.number(), List.of());
        if (properties.isEmpty()
                && !Objects.equals(base, values)
                && (values != null || isCopied(type))) {
            found.accept(new Write(rows, ref, Optional.empty(), base, values));
        }
        for (Property property : properties) {
            Object value = values == null ? null : values.get(property.number());
            Object before =
                    base == null ? property.filler().orElse(null) : base.get(property.number());
            if (value != null && !value.equals(before)) {
                found.accept(new Write(rows, ref, Optional.of(property), base, values));
            }
        }
    }

    /**
     * Whether the rows live on under another key, so that a deletion would be lost too. That is the
     * earlier key if the change is undone.
     */
    private boolean isCopied(EntityType type) {
        for (TypeRowCodec codec : schemas.rows().all()) {
            EntityType other = codec.type();
            if (other.name().equals(type.name()) || isCopy(other, type) || isCopy(type, other)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isCopy(EntityType type, EntityType of) {
        RowDefinition.Conversion copy = type.shape().conversions().get(RowDefinition.ROWS);
        return copy != null && copy.replaces() == of.number();
    }
}
