package dev.hedgerow.dynamodb.item;

import dev.hedgerow.dynamodb.schema.KeyAttribute;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.dynamodb.wire.ValueWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonGenerator;

/** The metrics of item collections that a request can ask for. */
public final class ItemCollections {
    private ItemCollections() {}

    /** Writes the member. Only tables with local indexes have item collections. */
    public static void write(JsonGenerator out, TableSchema table, Map<String, Value> attributes) {
        if (table.indexes().stream().anyMatch(index -> !index.global())) {
            out.writeName("ItemCollectionMetrics");
            writeObject(out, table, attributes);
        }
    }

    private static void writeObject(
            JsonGenerator out, TableSchema table, Map<String, Value> attributes) {
        var key = new LinkedHashMap<String, Value>();
        for (KeyAttribute part : table.keys().hash()) {
            key.put(part.name(), SchemaValidation.require(attributes.get(part.name())));
        }
        out.writeStartObject();
        out.writeName("ItemCollectionKey");
        new ValueWriter(out).attributes(key);
        // a range that is correct for every collection below a gigabyte; this server has no
        // limit of ten
        out.writeName("SizeEstimateRangeGB");
        out.writeStartArray();
        out.writeNumber(0.0);
        out.writeNumber(1.0);
        out.writeEndArray();
        out.writeEndObject();
    }

    /** Writes the member of a response with several tables. */
    public static void writeAll(
            JsonGenerator out, List<ItemChange> changes, Map<String, TableSchema> tables) {
        out.writeName("ItemCollectionMetrics");
        out.writeStartObject();
        for (var named : tables.entrySet()) {
            TableSchema table = named.getValue();
            if (table.indexes().stream().anyMatch(index -> !index.global())) {
                out.writeName(named.getKey());
                out.writeStartArray();
                for (ItemChange change : changes) {
                    if (change.table().equals(named.getKey())) {
                        writeObject(out, table, change.attributes());
                    }
                }
                out.writeEndArray();
            }
        }
        out.writeEndObject();
    }
}
