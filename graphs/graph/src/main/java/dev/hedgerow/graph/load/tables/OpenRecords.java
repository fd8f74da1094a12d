package dev.hedgerow.graph.load.tables;

import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.commit.SourceLocations;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.TupleWriter;
import java.util.HashMap;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Encodes new entities of an open graph as records of {@link LoadedRow}. The rows of a table differ
 * only in their ids and properties, so the bytes around those are copied from the first one.
 */
public final class OpenRecords {
    /** The format of a stored row, and the number of the property {@code id}. */
    private static final int BEFORE_ID = 3;

    private static final int AFTER_ID = BEFORE_ID + 1 + 2 * Long.BYTES;
    private static final int EMPTY_MAP = 2;

    private final TypeRowCodec nodes;
    private final TypeRowCodec relationships;
    private final SourceLocations locations;
    private final Violations violations;
    private final TupleWriter out = new TupleWriter();
    private @Nullable Template template;

    /**
     * @param row stored, without properties
     */
    private record Template(
            TypeRowCodec codec,
            List<String> labels,
            List<String> identity,
            byte[] prefix,
            byte[] type,
            byte[] row) {}

    /**
     * @param violations receives the rows that are too large
     */
    public OpenRecords(RowMapper rows, SourceLocations locations, Violations violations) {
        nodes = rows.of(rows.schema().nodes().getFirst());
        relationships = rows.of(rows.schema().edges().getFirst());
        this.locations = locations;
        this.violations = violations;
    }

    private Template template(OpenRow row, boolean isNode) {
        TypeRowCodec codec = isNode ? nodes : relationships;
        if (template == null
                || template.codec() != codec
                || !template.labels().equals(row.labels())
                || !template.identity().equals(row.identity())) {
            var bare = new OpenRow(row.id(), row.labels(), row.identity(), OpenValues.ByName.EMPTY);
            template =
                    new Template(
                            codec,
                            row.labels(),
                            row.identity(),
                            SortKeys.prefix(codec.type()),
                            Tuple.of(row.type()).encode(),
                            codec.encode(bare.values(isNode)));
        }
        return template;
    }

    /**
     * @param ends the ids of a relationship's nodes, or none
     */
    public byte[] key(OpenRow row, List<UUID> ends) {
        Template known = template(row, ends.isEmpty());
        out.clear();
        out.encoded(known.prefix(), 0, known.prefix().length);
        for (int i = 0; i < ends.size(); i++) {
            out.beginNested();
            out.uuid(ends.get(i));
            out.endNested();
        }
        out.encoded(known.type(), 0, ends.isEmpty() ? 0 : known.type().length);
        out.uuid(row.id());
        return out.bytes();
    }

    /** The stored row. */
    public byte[] row(OpenRow row, boolean isNode, byte[] location) {
        Template known = template(row, isNode);
        out.clear();
        out.encoded(known.row(), 0, BEFORE_ID);
        out.uuid(row.id());
        out.encoded(known.row(), AFTER_ID, known.row().length - EMPTY_MAP);
        out.beginNested();
        row.properties().write(new OpenValues.Encoder(out));
        out.endNested();
        if (out.length() > RowCheck.UNCHECKED_BYTES
                && known.codec()
                                .check()
                                .checkTyped(
                                        new HashMap<>(row.values(isNode)),
                                        locations.decode(location),
                                        RowCheck.Mode.WHOLE)
                        instanceof RowCheck.Refused(List<Violation> all)) {
            all.forEach(violations::add);
        }
        return out.bytes();
    }
}
