package dev.hedgerow.files.parquet;

import dev.hedgerow.files.Times;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type;

/**
 * A node of a file's schema, which the footer lists depth-first.
 *
 * @param times how its dates and times become raw values
 */
// Thrift calls every field nullable; a missing one is reported as damage
@SuppressWarnings("NullAway")
record Field(SchemaElement element, List<Field> children, Times times) {
    private static final int DEPTH_MAX = 32;
    private static final int FIELDS_MAX = 10_000;

    /** The root of the schema. */
    static Field root(List<SchemaElement> elements, Times times) {
        if (elements.size() > FIELDS_MAX) {
            throw new IllegalArgumentException(
                    "it has more than %,d columns".formatted(FIELDS_MAX));
        }
        return next(elements.iterator(), 0, times);
    }

    private static Field next(Iterator<SchemaElement> elements, int depth, Times times) {
        if (depth > DEPTH_MAX) {
            throw new IllegalArgumentException(
                    "its columns are nested more than %d deep".formatted(DEPTH_MAX));
        }
        SchemaElement element = elements.next();
        var children = new ArrayList<Field>();
        for (int i = 0; i < element.getNum_children(); i++) {
            children.add(next(elements, depth + 1, times));
        }
        if (children.stream().map(Field::name).distinct().count() < children.size()) {
            throw new IllegalArgumentException("it has two columns with the same name");
        }
        return new Field(element, children, times);
    }

    String name() {
        return element.getName();
    }

    boolean isGroup() {
        return !children.isEmpty() || !element.isSetType();
    }

    boolean isRepeated() {
        return element.getRepetition_type() == FieldRepetitionType.REPEATED;
    }

    /** The annotation of newer writers; none of its members is set if there is none. */
    LogicalType logical() {
        return element.isSetLogicalType() ? element.getLogicalType() : new LogicalType();
    }

    /** Whether it has one of the annotations that older writers use. */
    boolean is(ConvertedType... types) {
        return element.isSetConverted_type()
                && List.of(types).contains(element.getConverted_type());
    }

    boolean is(org.apache.parquet.format.Type physical) {
        return !isGroup() && element.getType() == physical;
    }

    /** The physical type, without annotations. */
    Type physical() {
        var repetition = Type.Repetition.valueOf(element.getRepetition_type().name());
        if (isGroup()) {
            return new GroupType(
                    repetition, name(), children.stream().map(Field::physical).toList());
        }
        String type = element.getType().name();
        return new PrimitiveType(
                repetition,
                type.equals("BYTE_ARRAY")
                        ? PrimitiveTypeName.BINARY
                        : PrimitiveTypeName.valueOf(type),
                element.getType_length(),
                name());
    }

    /** Whether its values say that they are local times or bytes. */
    boolean isExact() {
        return times != Times.TEXT_IN_UTC;
    }

    /** A date or time as a raw value, for which a text has this form. */
    Object time(Temporal value, Function<Temporal, String> text) {
        if (times != Times.OBJECTS) {
            return text.apply(value);
        }
        return value instanceof Instant instant ? instant.atZone(ZoneOffset.UTC) : value;
    }
}
