package dev.hedgerow.dynamodb.operation;

import dev.hedgerow.dynamodb.schema.Arns;
import dev.hedgerow.dynamodb.schema.IndexSchema;
import dev.hedgerow.dynamodb.schema.IndexSchema.Kind;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.schema.TableStatistics;
import dev.hedgerow.dynamodb.schema.VectorSchema;
import dev.hedgerow.dynamodb.schema.VectorSchema.SearchAttribute;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JsonGenerator;

/** Writes the definitions of vector indexes. */
final class VectorDescription {
    private VectorDescription() {}

    /**
     * Writes the member with the vector indexes of the table, if it has any.
     *
     * @param tableStatistics empty for a backup, which has only the definitions
     */
    static void write(
            JsonGenerator out, TableSchema table, Optional<TableStatistics> tableStatistics) {
        List<IndexSchema> indexes = table.indexes(Kind.VECTOR);
        if (indexes.isEmpty()) {
            return;
        }
        out.writeName("VectorIndexes");
        out.writeStartArray();
        for (IndexSchema index : indexes) {
            out.writeStartObject();
            out.writeStringProperty("IndexName", index.name());
            definition(out, index.vector().orElseThrow());
            TableDescription.projection(out, index);
            if (tableStatistics.isPresent()) {
                out.writeStringProperty("IndexArn", Arns.index(table.name(), index.name()));
                TableDescription.status(out, table, index);
                TableDescription.count(out, tableStatistics.get().of(index.number()));
            }
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    private static void definition(JsonGenerator out, VectorSchema vector) {
        out.writeName("VectorAttribute");
        out.writeStartObject();
        out.writeStringProperty("AttributeName", vector.attribute());
        out.writeEndObject();
        out.writeNumberProperty("Dimensions", vector.dimensions());
        out.writeStringProperty("DistanceFunction", vector.distance().name());
        if (!vector.search().isEmpty()) {
            out.writeName("SearchSchema");
            out.writeStartArray();
            for (SearchAttribute each : vector.search()) {
                String type = each.hash() ? "HASH" : "INLINE_FILTER";
                TableDescription.pair(out, each.name(), "SearchSchemaElementType", type);
            }
            out.writeEndArray();
        }
    }
}
