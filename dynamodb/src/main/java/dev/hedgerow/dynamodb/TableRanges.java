package dev.hedgerow.dynamodb;

import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.dynamodb.item.StreamRecords;
import dev.hedgerow.dynamodb.job.TableLifecycleJob;
import dev.hedgerow.dynamodb.schema.TableCatalog;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The keys of the store that hold a table, so that they can move to another Raft group. */
public final class TableRanges {
    private static final int SEGMENTS_MAX = 256;

    private final TableSchema table;

    private TableRanges(TableSchema table) {
        this.table = table;
    }

    /**
     * @throws HedgerowException NOT_FOUND if there is no such table
     */
    public static TableRanges of(Reader reader, String name) {
        return new TableCatalog()
                .find(reader, name)
                .map(found -> new TableRanges(found.schema()))
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.NOT_FOUND, "Unknown table '%s'".formatted(name)));
    }

    /** Those of all tables. */
    public static List<TableRanges> list(Reader reader) {
        return new TableCatalog()
                .list(reader, Optional.empty(), Integer.MAX_VALUE).stream()
                        .map(TableRanges::new)
                        .toList();
    }

    public String name() {
        return table.name();
    }

    /**
     * What a write of an item uses: the description, the items with their indexes, and the present
     * stream.
     */
    public List<KeyRange> all() {
        var all =
                new ArrayList<>(
                        List.of(
                                KeyRange.single(TableCatalog.key(table.name())),
                                ItemKeys.all(table.id())));
        table.settings().stream().ifPresent(stream -> all.add(StreamRecords.all(stream.id())));
        return all;
    }

    /**
     * The items of one segment of a parallel scan.
     *
     * @param segment from 0
     */
    public KeyRange segment(int segment, int segments) {
        if (segment < 0 || segment >= segments || segments > SEGMENTS_MAX) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Invalid segment %d of %d: segments are numbered from 0, and there must be at most %d"
                            .formatted(segment, segments, SEGMENTS_MAX));
        }
        return ItemKeys.segment(table.id(), ItemKeys.TABLE_ITSELF, segment, segments);
    }

    /** The target of the operations that create, change and delete the table. */
    public Target target() {
        return TableLifecycleJob.target(table.id());
    }
}
