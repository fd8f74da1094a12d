package dev.hedgerow.columns;

import dev.hedgerow.columns.read.RawValues;
import dev.hedgerow.columns.read.SchemaVocabulary;
import dev.hedgerow.columns.table.ColumnType;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.ValueType;
import org.jspecify.annotations.Nullable;

/** What queries see of a schema and of its typed values, without a graph in memory. */
public final class SchemaValues {
    private SchemaValues() {}

    /** The names and types of a schema. An open one accepts all names. */
    public static GraphVocabulary vocabulary(Schema schema) {
        return schema.isOpen() ? GraphVocabulary.OPEN : new SchemaVocabulary(schema);
    }

    /** What queries see of a value with the Java type that {@link ValueType} names. */
    public static Object visible(ValueType type, Object typed) {
        return new ColumnType(type).visible(typed);
    }

    /** A value of a query as a row would have it, for {@link dev.hedgerow.schema.Values#typed}. */
    public static @Nullable Object raw(ValueType type, @Nullable Object value) {
        return RawValues.of(type, value);
    }
}
