package dev.hedgerow.graph;

import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.SchemaStep;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Inputs for one load, which is one commit.
 *
 * @param sources read once, in order; the caller closes them
 * @param progress called about every thousand rows, on the loading thread
 * @param mode for rows that name no operation
 * @param tables for an open graph whose sources have labels and relationship types, and not its
 *     stored rows
 * @param mapsIds which unknown ids stand for others
 */
public record LoadRequest(
        String branch,
        List<RowSource> sources,
        String message,
        String actor,
        Optional<IdempotencyKey> idempotencyKey,
        Progress progress,
        Mode mode,
        Optional<Tables> tables,
        IdMap mapsIds) {
    public LoadRequest {
        sources = List.copyOf(sources);
    }

    /** A load in the mode {@link Mode#MERGE}. */
    public LoadRequest(
            String branch,
            List<RowSource> sources,
            String message,
            String actor,
            Optional<IdempotencyKey> idempotencyKey,
            Progress progress) {
        this(
                branch,
                sources,
                message,
                actor,
                idempotencyKey,
                progress,
                Mode.MERGE,
                Optional.empty(),
                IdMap.NONE);
    }

    /** A request without an idempotency key and without progress reports. */
    public static LoadRequest of(String branch, List<RowSource> sources, String actor) {
        return new LoadRequest(branch, sources, "", actor, Optional.empty(), (_, _) -> {});
    }

    public LoadRequest mode(Mode requested) {
        return new LoadRequest(
                branch,
                sources,
                message,
                actor,
                idempotencyKey,
                progress,
                requested,
                tables,
                mapsIds);
    }

    public LoadRequest ofTables(Optional<Tables> given) {
        return new LoadRequest(
                branch, sources, message, actor, idempotencyKey, progress, mode, given, mapsIds);
    }

    /** Returns this request with {@link #mapsIds} set. */
    public LoadRequest mappingIds(IdMap maps) {
        return new LoadRequest(
                branch, sources, message, actor, idempotencyKey, progress, mode, tables, maps);
    }

    /**
     * How the tables of a load name the entities of an open graph. A table of nodes has a label as
     * its type, and one of relationships {@code Source:TYPE:Target}, or only {@code TYPE} after the
     * nodes of one label. Its values are those of {@code OpenValues.ofCell}.
     *
     * @param keys by label or relationship type, the property that identifies an entity. For a
     *     label, the default is the key of a dataset, that of its uniqueness constraint, or else
     *     {@code id}.
     * @param textFiles the names of the sources that have only texts, whose types are inferred by
     *     column
     */
    public record Tables(Map<String, String> keys, List<String> textFiles) {
        public Tables {
            keys = Collections.unmodifiableMap(new TreeMap<>(keys));
            textFiles = List.copyOf(textFiles);
        }
    }

    public LoadRequest withSources(List<RowSource> others) {
        return new LoadRequest(
                branch, others, message, actor, idempotencyKey, progress, mode, tables, mapsIds);
    }

    /**
     * The ids that a load replaces with hashes, if its branch lacks them.
     *
     * @param ofNodes see {@link WriteRequest#mapsIds}
     * @param ofClone those of relationships, and derived ones that are not what {@code MERGE} would
     *     derive (docs/internals/sources.md)
     */
    public record IdMap(boolean ofNodes, boolean ofClone) {
        public static final IdMap NONE = new IdMap(false, false);
    }

    /** Receives the progress of a load. */
    @FunctionalInterface
    public interface Progress {
        /**
         * Receives the progress while rows are read.
         *
         * @param rows the rows read so far, from all inputs
         * @param bytes the bytes read so far, from all inputs
         */
        void at(long rows, long bytes);

        /**
         * Receives the progress of a large load while it checks and writes its rows. By default,
         * this repeats the last report of reading.
         *
         * @param bytes of all inputs
         */
        default void written(long rows, long total, long bytes) {
            at(total, bytes);
        }

        /** Tells that the load is committed, and that the engine reads its rows for queries. */
        default void buildsColumns() {}

        /** Receives a warning for the result. A load that is tried again repeats it. */
        default void warn(String warning) {}
    }

    /** How a load treats rows without an explicit operation. */
    public enum Mode {
        /** Inserts or updates rows. Properties that a row omits keep their values. */
        MERGE(RowOperation.MERGE),
        /** Inserts or replaces whole rows. Properties that a row omits lose their values. */
        REPLACE(RowOperation.UPSERT),
        /** Inserts rows. The load is rejected if any of them exists. */
        INSERT(RowOperation.INSERT),
        /**
         * Works like MERGE, and also deletes the rows that the load lacks, in each type of which
         * the load has at least one row.
         */
        SYNC(RowOperation.MERGE);

        private final RowOperation rowOperation;

        Mode(RowOperation rowOperation) {
            this.rowOperation = rowOperation;
        }

        public RowOperation op() {
            return rowOperation;
        }
    }

    /**
     * Limits for memory, disk space and step sizes of a load, a large merge or a backfill.
     *
     * @param folder the directory for temporary files, which are unlinked at once
     * @param transactionBytes the approximate size up to which a load or merge is one ordinary
     *     transaction; anything larger uses a bulk load
     * @param partBytes the size of a sort buffer; a load uses up to three at once, a merge up to
     *     five
     * @param bulkRows from this many rows on, an update commits as a batch, new rows of an open
     *     graph stay encoded, and a deleted branch gets range tombstones
     * @param progressRows the rows between two progress reports, at which the work can be cancelled
     * @param backfillRows the most rows in one transaction of a backfill
     */
    public record Limits(
            Path folder,
            long transactionBytes,
            int partBytes,
            int bulkRows,
            int progressRows,
            int backfillRows) {
        public static final int BULK_ROWS = 1_000;
        public static final long TRANSACTION_BYTES = 15L << 20;
        private static final int PROGRESS_ROWS = 10_000;
        private static final int BACKFILL_ROWS = 1_000;

        public Limits(Path folder, long transactionBytes, int partBytes, int bulkRows) {
            this(folder, transactionBytes, partBytes, bulkRows, PROGRESS_ROWS, BACKFILL_ROWS);
        }

        /** The default limits, with temporary files in the folder. */
        public static Limits in(Path folder) {
            return new Limits(folder, TRANSACTION_BYTES, 32 << 20, BULK_ROWS);
        }

        public Limits withTransactionBytes(long bytes) {
            return new Limits(folder, bytes, partBytes, bulkRows, progressRows, backfillRows);
        }

        public Limits withBulkRows(int rows) {
            return new Limits(
                    folder, transactionBytes, partBytes, rows, progressRows, backfillRows);
        }

        public Limits withProgressRows(int rows) {
            return new Limits(folder, transactionBytes, partBytes, bulkRows, rows, backfillRows);
        }

        public Limits withBackfillRows(int rows) {
            return new Limits(folder, transactionBytes, partBytes, bulkRows, progressRows, rows);
        }

        /** Returns these limits, lowered if the heap is smaller than about a GiB. */
        public Limits within(long heapBytes) {
            return new Limits(
                    folder,
                    Math.min(transactionBytes, heapBytes / 64),
                    (int) Math.min(partBytes, heapBytes / 32),
                    bulkRows,
                    progressRows,
                    backfillRows);
        }

        /** The default limits, with temporary files in the system's temporary folder. */
        public static Limits temporary() {
            return in(Path.of(System.getProperty("java.io.tmpdir")));
        }
    }

    /**
     * The effect that a load or revert would have now.
     *
     * @param head the newest commit of the branch
     * @param counts what it would change
     * @param changes the first {@link MergePreview#CHANGES_MAX} changes
     * @param schema what a revert changes in the schema
     */
    public record Preview(
            CommitTimestamp head, Counts counts, List<Change> changes, List<SchemaStep> schema) {
        public Preview(CommitTimestamp head, Counts counts, List<Change> changes) {
            this(head, counts, changes, List.of());
        }

        public Preview {
            schema = List.copyOf(schema);
            changes = List.copyOf(changes);
        }
    }
}
