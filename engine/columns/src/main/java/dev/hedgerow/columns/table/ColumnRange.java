package dev.hedgerow.columns.table;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.cypher.ValueRange;
import java.util.List;

/** A range of a column, without null. */
public record ColumnRange(Column column, ValueRange range) {
    /** Whether a zone map shows that no row of a chunk is in all ranges. */
    public static boolean anyExcludes(List<ColumnRange> ranges, int first) {
        for (ColumnRange range : ranges) {
            if (range.excludes(first)) {
                return true;
            }
        }
        return false;
    }

    /** Whether the zone map shows that no row of a chunk is in the range. */
    private boolean excludes(int first) {
        Chunk chunk = column.chunk(first);
        Chunk.Zone zone = chunk.zone();
        if (zone == null) {
            zone = zone(first, chunk.rows());
            chunk.keep(zone);
        }
        return zone.least() < 0
                || range.endsBefore(column.get(first + zone.least()))
                || range.startsAfter(column.get(first + zone.greatest()));
    }

    private Chunk.Zone zone(int first, int rows) {
        int least = -1;
        int greatest = -1;
        Object low = null;
        Object high = null;
        for (int place = 0; place < rows; place++) {
            Object value = column.get(first + place);
            if (value != null && (least < 0 || ValueRange.order(value, low) < 0)) {
                least = place;
                low = value;
            }
            if (value != null && (greatest < 0 || ValueRange.order(value, high) > 0)) {
                greatest = place;
                high = value;
            }
        }
        return new Chunk.Zone(least, greatest);
    }
}
