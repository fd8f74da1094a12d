package dev.hedgerow.schema.language;

import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.schema.Annotation;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.ValueType;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The size of an expanded schema, in which each node type has its own copy of its interfaces'
 * properties, and each pair of ends its own copy of the relationship declaration. That can be a
 * thousand times the size of the text, so the compiler counts each declaration before it goes on to
 * the next.
 */
public final class SchemaSize {
    private static final int TYPE_BYTES = 1_500;
    private static final int PROPERTY_BYTES = 350;
    private static final int RULE_BYTES = 300;
    private static final int ANNOTATION_BYTES = 150;

    private final Problems problems;
    private final LongConsumer memory;
    private long characters;

    SchemaSize(Problems problems, LongConsumer memory) {
        this.problems = problems;
        this.memory = memory;
    }

    /**
     * Counts copies of a type. Its text is a lower bound of its stored size, so this rejects no
     * schema that could be stored.
     *
     * @throws dev.hedgerow.kernel.HedgerowException SCHEMA_INVALID above the limit
     */
    void add(Token name, EntityType type, int copies) {
        characters += (long) copies * Printer.lengthWithoutEnds(type);
        if (characters > SchemaCodec.BYTES_MAX) {
            problems.report(
                    name,
                    "the expanded schema must have at most %,d bytes, got at least %,d with %s"
                            .formatted(SchemaCodec.BYTES_MAX, characters, name),
                    "each pair of ends repeats its relationship type, and each node type its interfaces: list fewer of them, or shorten enums and descriptions");
            problems.throwIfAny();
        }
        memory.accept(copies * heapBytes(type));
    }

    /** See {@link Schema#heapBytes}. */
    public static long heapBytes(Schema schema) {
        List<EntityType> types =
                Stream.<EntityType>concat(schema.storedNodes().stream(), schema.edges().stream())
                        // All schemas share the hidden types and their codecs.
                        .filter(type -> !Schema.HIDDEN.contains(type))
                        .toList();
        // Equal patterns share one program.
        var patterns = new HashMap<String, Long>();
        for (EntityType type : types) {
            for (Constraint rule : type.constraints()) {
                if (rule instanceof Constraint.Check check) {
                    patterns.put(check.pattern().toString(), check.pattern().heapBytes());
                }
            }
        }
        return sum(types, SchemaSize::heapBytes)
                + sum(patterns.values(), Long::longValue)
                + sum(schema.interfaces(), type -> body(type.properties(), type.annotations()));
    }

    private static long heapBytes(EntityType type) {
        return body(type.properties(), type.annotations())
                + sum(type.constraints(), SchemaSize::rule)
                + sum(
                        type.shape().conversions().values(),
                        each -> RULE_BYTES + value(each.expression()));
    }

    private static long body(List<Property> properties, List<Annotation> annotations) {
        return TYPE_BYTES
                + sum(properties, SchemaSize::property)
                + sum(annotations, SchemaSize::annotation);
    }

    private static long property(Property property) {
        ValueType type =
                property.type() instanceof ValueType.ListOf(ValueType element)
                        ? element
                        : property.type();
        return PROPERTY_BYTES
                + property.name().length()
                + (type instanceof ValueType.Enumeration(List<String> words)
                        ? HeapSize.of(words)
                        : 0)
                + value(property.defaultValue())
                + value(property.filler())
                + sum(property.annotations(), SchemaSize::annotation);
    }

    private static long annotation(Annotation annotation) {
        return ANNOTATION_BYTES
                + annotation.name().length()
                + value(annotation.argument())
                + HeapSize.of(annotation.options());
    }

    private static long rule(Constraint rule) {
        return RULE_BYTES
                + 16L * rule.properties().size()
                + rule.labelRule()
                        .map(each ->
                                HeapSize.of(
                                        List.of(
                                                each.name(),
                                                each.labels(),
                                                each.properties(),
                                                each.argument(),
                                                each.options().settings(),
                                                each.options().filters())))
                        .orElse(0L);
    }

    private static long value(Optional<?> value) {
        return HeapSize.of(value.orElse(null));
    }

    private static <T> long sum(Collection<T> parts, ToLongFunction<T> bytes) {
        long sum = 0;
        for (T part : parts) {
            sum += bytes.applyAsLong(part);
        }
        return sum;
    }
}
