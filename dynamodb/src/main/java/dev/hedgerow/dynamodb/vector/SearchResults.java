package dev.hedgerow.dynamodb.vector;

import dev.hedgerow.dynamodb.expression.ItemView;
import dev.hedgerow.dynamodb.expression.Projection;
import dev.hedgerow.dynamodb.item.VectorEntries;
import dev.hedgerow.dynamodb.schema.IndexSchema;
import dev.hedgerow.dynamodb.schema.VectorSchema;
import dev.hedgerow.dynamodb.value.Floats;
import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.dynamodb.value.Type;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.dynamodb.vector.NearestEntries.Hit;
import dev.hedgerow.dynamodb.wire.JsonOutput;
import dev.hedgerow.dynamodb.wire.ValueWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.core.JsonGenerator;

/** Writes the response of a search. */
record SearchResults(IndexSchema index, VectorSchema vector, Optional<Projection> projection) {
    /**
     * @param bytes what the search has read, if the request asks for it
     */
    byte[] answer(List<Hit> hits, Optional<Long> bytes) {
        return JsonOutput.object(out -> {
            out.writeName("SearchResults");
            out.writeStartArray();
            for (Hit hit : hits) {
                out.writeStartObject();
                out.writeName("Item");
                write(out, hit.entry());
                out.writeNumberProperty("Score", hit.score());
                out.writeEndObject();
            }
            out.writeEndArray();
            if (bytes.isPresent()) {
                out.writeName("ConsumedCapacity");
                out.writeStartObject();
                out.writeNumberProperty("VectorSearchRequestBytes", (double) bytes.get());
                out.writeEndObject();
            }
        });
    }

    /** Writes the projected attributes. The vector is one of them only if the request names it. */
    private void write(JsonGenerator out, StoredItem entry) {
        Map<String, Value> attributes = VectorEntries.attributes(entry);
        if (projection.isPresent()) {
            if (index.holds(vector.attribute(), Set.of())) {
                List<Value> values = Floats.values(VectorEntries.vector(entry));
                attributes.put(vector.attribute(), new Value.Sequence(values));
            }
            attributes = projection.get().of(ItemView.of(attributes));
        }
        var valueWriter = new ValueWriter(out);
        out.writeStartObject();
        for (var attribute : attributes.entrySet()) {
            out.writeName(attribute.getKey());
            if (attribute.getKey().equals(vector.attribute())
                    && attribute.getValue() instanceof Value.Sequence(List<Value> values)) {
                writeVector(out, Floats.of(values));
            } else {
                valueWriter.value(attribute.getValue());
            }
        }
        out.writeEndObject();
    }

    /** Writes numbers as DynamoDB does here, which always have a fraction. */
    private static void writeVector(JsonGenerator out, float[] floats) {
        out.writeStartObject();
        out.writeName(Type.L.name());
        out.writeStartArray();
        for (float each : floats) {
            out.writeStartObject();
            out.writeStringProperty(Type.N.name(), Float.toString(each));
            out.writeEndObject();
        }
        out.writeEndArray();
        out.writeEndObject();
    }
}
