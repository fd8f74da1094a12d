package dev.hedgerow.dynamodb.item;

import dev.hedgerow.dynamodb.schema.IndexSchema;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** The consumed capacity units of a request on one table, counted as DynamoDB does. */
public final class Capacity {
    private static final int WRITE_UNIT = 1024;

    /** The least that a request on a vector index consumes. */
    public static final int VECTOR_BYTES_MIN = 1024;

    public static final int READ_UNIT = 4 * 1024;

    private final String table;
    private double tableUnits;
    private final Map<String, Double> local = new TreeMap<>();
    private final Map<String, Double> global = new TreeMap<>();
    private final Map<String, Integer> vectorBytes = new TreeMap<>();
    private double reads;
    private double writes;

    public Capacity(String table) {
        this.table = table;
    }

    /** The units for a write of this size. */
    static double write(int bytes) {
        return Math.max(1, (bytes + WRITE_UNIT - 1) / WRITE_UNIT);
    }

    /** The units for a consistent read of this size. */
    public static double read(long bytes) {
        return Math.max(1, (bytes + READ_UNIT - 1) / READ_UNIT);
    }

    void addWrite(double units) {
        tableUnits += units;
        writes += units;
    }

    public void addRead(double units) {
        tableUnits += units;
        reads += units;
    }

    /** Counts a page of the table or of one of its indexes. */
    public void addPage(Optional<IndexSchema> index, long bytes, boolean consistent) {
        double units = consistent ? read(bytes) : read(bytes) / 2;
        if (index.isPresent()) {
            addIndexRead(index.get(), units);
        } else {
            addRead(units);
        }
    }

    void addIndexWrite(IndexSchema index, double units) {
        (index.global() ? global : local).merge(index.name(), units, Double::sum);
        writes += units;
    }

    /** Counts a write to a vector index, which consumes bytes and no units. */
    void addVectorWrite(IndexSchema index, int bytes) {
        vectorBytes.merge(index.name(), Math.max(VECTOR_BYTES_MIN, bytes), Integer::sum);
    }

    private void addIndexRead(IndexSchema index, double units) {
        (index.global() ? global : local).merge(index.name(), units, Double::sum);
        reads += units;
    }

    /** Adds the units of another request on the table. */
    public void add(Capacity other) {
        tableUnits += other.tableUnits;
        other.local.forEach((index, units) -> local.merge(index, units, Double::sum));
        other.global.forEach((index, units) -> global.merge(index, units, Double::sum));
        other.vectorBytes.forEach((index, bytes) -> vectorBytes.merge(index, bytes, Integer::sum));
        reads += other.reads;
        writes += other.writes;
    }

    /** Counts everything so far twice, as in a transaction. */
    public void doubled() {
        tableUnits *= 2;
        local.replaceAll((_, units) -> 2 * units);
        global.replaceAll((_, units) -> 2 * units);
        reads *= 2;
        writes *= 2;
    }

    private double total() {
        return reads + writes;
    }

    /** Writes the JSON object for one table. */
    public void write(JsonGenerator out, CapacityReport report, boolean transaction) {
        out.writeStartObject();
        out.writeStringProperty("TableName", table);
        out.writeNumberProperty("CapacityUnits", total());
        if (transaction) {
            split(out);
        }
        if (report == CapacityReport.INDEXES) {
            out.writeName("Table");
            units(out, tableUnits);
            indexes(out, "LocalSecondaryIndexes", local);
            indexes(out, "GlobalSecondaryIndexes", global);
            vectorIndexes(out);
        }
        out.writeEndObject();
    }

    private void split(JsonGenerator out) {
        if (reads > 0) {
            out.writeNumberProperty("ReadCapacityUnits", reads);
        }
        if (writes > 0) {
            out.writeNumberProperty("WriteCapacityUnits", writes);
        }
    }

    private static void indexes(JsonGenerator out, String name, Map<String, Double> indexes) {
        if (!indexes.isEmpty()) {
            out.writeName(name);
            out.writeStartObject();
            for (var index : indexes.entrySet()) {
                out.writeName(index.getKey());
                units(out, index.getValue());
            }
            out.writeEndObject();
        }
    }

    private void vectorIndexes(JsonGenerator out) {
        if (!vectorBytes.isEmpty()) {
            out.writeName("VectorIndexes");
            out.writeStartObject();
            for (var index : vectorBytes.entrySet()) {
                out.writeName(index.getKey());
                out.writeStartObject();
                out.writeNumberProperty("VectorWriteRequestBytes", (double) index.getValue());
                out.writeEndObject();
            }
            out.writeEndObject();
        }
    }

    private static void units(JsonGenerator out, double units) {
        out.writeStartObject();
        out.writeNumberProperty("CapacityUnits", units);
        out.writeEndObject();
    }

    /** Writes the member of a response with several tables. */
    public static void writeAll(
            JsonGenerator out,
            @Nullable String parameter,
            Iterable<Capacity> capacities,
            boolean transaction) {
        CapacityReport report = CapacityReport.of(parameter);
        if (report != CapacityReport.NONE) {
            out.writeName("ConsumedCapacity");
            out.writeStartArray();
            for (Capacity capacity : capacities) {
                capacity.write(out, report, transaction);
            }
            out.writeEndArray();
        }
    }
}
