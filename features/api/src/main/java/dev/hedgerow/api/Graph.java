package dev.hedgerow.api;

import dev.hedgerow.api.Release.Freshness;
import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A graph with its default branch, row counts and last operation.
 *
 * @param branch the default branch
 * @param commit the head of the default branch
 * @param counts the number of nodes or relationships by type
 * @param hibernated whether its rows are in the archive location, until the next request for them
 * @param restored the restore report; only in the response to a restore, or to the load of a dump
 * @param recentExecutionMs only in the order by usage: the execution time of the last seven days,
 *     in its current cell
 * @param behindSource since when and why main lacks changes of its source; absent if it is fresh or
 *     has none
 */
public record Graph(
        String id,
        String name,
        String tenant,
        Instant createdAt,
        long schemaVersion,
        String branch,
        String commit,
        Map<String, Long> counts,
        Optional<Freshness> freshness,
        Optional<Operation> lastOperation,
        boolean hibernated,
        Optional<Restored> restored,
        Optional<Double> recentExecutionMs,
        Optional<Source.Period> behindSource) {
    /** The same graph as the result of a restore. */
    public Graph with(Restored report) {
        return new Graph(
                id,
                name,
                tenant,
                createdAt,
                schemaVersion,
                branch,
                commit,
                counts,
                freshness,
                lastOperation,
                hibernated,
                Optional.of(report),
                recentExecutionMs,
                behindSource);
    }

    /**
     * The report of a restore.
     *
     * @param backup the id of the backup; absent for a dump
     * @param replaced after a restore in place, the id of the deleted graph that has the earlier
     *     state
     * @param omitted what the restore did not carry over
     */
    @SchemaName("RestoreReport")
    public record Restored(
            Optional<String> backup, Optional<String> replaced, List<Omission> omitted) {}

    /**
     * Something that a restore did not carry over.
     *
     * @param kind such as {@code tokens} or {@code schedules}
     * @param detail what is missing, and what to do about it
     */
    @SchemaName("RestoreOmission")
    public record Omission(String kind, String detail) {}

    /**
     * A page of graphs.
     *
     * @param next the position of the next page, empty on the last one
     * @param offline when sorted by name, the graphs of this page whose cell did not answer
     * @param silentCells in other sort orders, the cells that did not answer, and whose graphs are
     *     missing
     */
    @SchemaName("GraphPage")
    public record Page(
            List<Graph> graphs,
            Optional<String> next,
            Optional<List<Offline>> offline,
            Optional<List<String>> silentCells)
            implements Paged {
        public Page(List<Graph> graphs, Optional<String> next) {
            this(graphs, next, Optional.empty(), Optional.empty());
        }
    }

    /** A graph whose cell did not answer for it. */
    @SchemaName("OfflineGraph")
    public record Offline(String id, String name, String cell) {}

    /**
     * A request to create a graph.
     *
     * @param schema the text of a .pg file. Without it the graph is open: it takes any labels and
     *     properties.
     * @param file the file name in error messages. Default: the name with {@code .pg}.
     */
    public record CreateGraph(
            @Constraint(pattern = "^[A-Za-z][A-Za-z0-9._/-]{0,99}$") String name,
            Optional<String> schema,
            Optional<String> file,
            Optional<Cell.Requirements> placement) {}

    /** The new name of a graph. */
    public record RenameGraph(
            @Constraint(pattern = "^[A-Za-z][A-Za-z0-9._/-]{0,99}$") String name) {}

    /**
     * The retention of a graph, and its size on the server that answers. The sizes of a large graph
     * can be some minutes old.
     *
     * @param retentionDays how long a commit stays readable after the next one; absent if history
     *     is kept forever
     * @param readableSince every state from this time on is readable; absent if the whole history
     *     is
     * @param stateBytes the size of the current rows, indexes and logs of all branches, before
     *     compression
     * @param historyBytes the size of older versions and deleted rows, before compression
     * @param diskBytes the approximate total size on disk, which counts against the tenant's quota;
     *     0 while the graph is hibernated
     */
    @SchemaName("GraphStorage")
    public record Storage(
            String graph,
            Optional<Integer> retentionDays,
            Optional<Instant> readableSince,
            long stateBytes,
            long historyBytes,
            long diskBytes) {}

    /**
     * The new retention of a graph.
     *
     * @param days how many days old commits stay readable; absent to keep the whole history from
     *     now on
     */
    public record RetainGraph(@Constraint(min = 1, max = 36500) Optional<Integer> days) {}

    /**
     * A graph that can be undeleted.
     *
     * @param expiresAt it is removed within an hour after this time
     */
    @SchemaName("DeletedGraph")
    public record Deleted(
            String id, String name, Instant createdAt, Instant deletedAt, Instant expiresAt) {}

    /**
     * A page of deleted graphs. {@code next} is the position of the next page, empty on the last
     * one.
     */
    public record DeletedGraphPage(List<Deleted> graphs, Optional<String> next) implements Paged {}

    /**
     * A request to undelete a graph.
     *
     * @param name the name of the restored graph; default: its former name
     */
    public record UndeleteGraph(
            @Constraint(pattern = "^[A-Za-z][A-Za-z0-9._/-]{0,99}$") Optional<String> name) {}

    /**
     * What to erase: a node by its type and key, or what a query returns. It is in the body,
     * because URLs are logged.
     *
     * @param key the values of its key as a string, or its generated id
     * @param cypher reads main together with the deleted rows and those of other branches. It
     *     returns at most 2,000 nodes and relationships. For a map such as {@code {row: n, earlier:
     *     ['name']}}, the row stays, and those properties keep only their present value on main
     * @param parameters JSON values; {@code {"$date": "2026-01-31"}} is a date
     * @param texts at most 100; messages and reviews that contain one of them are erased too
     * @param allowReturn whether imports and pushes may create the nodes again
     */
    public record EraseNode(
            Optional<String> type,
            Optional<List<String>> key,
            @Constraint(max = 65_536) Optional<String> cypher,
            Optional<Map<String, @Nullable Object>> parameters,
            Optional<List<String>> texts,
            Optional<Boolean> allowReturn) {
        public EraseNode(String type, List<String> key) {
            this(
                    Optional.of(type),
                    Optional.of(key),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        }
    }

    /**
     * What an erasure would remove, and where the strings of those rows would remain.
     *
     * @param relationships the number of those that go, also with their nodes
     * @param occurrences the rarest first
     * @param notes what the erasure or this search cannot reach
     */
    public record ErasurePlan(
            List<ErasedRow> rows,
            long relationships,
            List<Occurrence> occurrences,
            List<String> notes) {}

    /**
     * A row of an erasure.
     *
     * @param properties those that lose their earlier values; empty if the whole row goes
     * @param versions the stored versions that go or change
     */
    public record ErasedRow(String row, List<String> properties, long versions) {}

    /**
     * A string that remains in other rows, their history, messages or reviews.
     *
     * @param count the number of places
     * @param places the first ten
     */
    public record Occurrence(String value, long count, List<String> places) {}

    /**
     * An export that the server writes.
     *
     * @param to an empty directory of the server, or {@code s3://BUCKET/PREFIX}, that its operator
     *     has allowed
     * @param at a branch, tag, commit or time; default: {@code main}
     * @param format {@code parquet}, which is the default, or {@code csv}
     */
    public record StartExport(String to, Optional<String> at, Optional<String> format) {}

    /**
     * A request to move a graph with its subgraphs.
     *
     * @param graph a name, or the id of any tenant's graph
     * @param to the name of a cell
     */
    @SchemaName("MoveGraph")
    public record Move(String graph, String to) {}

    /**
     * What a move would do.
     *
     * @param graphs the graph and its subgraphs
     * @param bytes the approximate size on disk
     */
    public record MovePlan(List<String> graphs, String from, String to, long bytes) {}

    /**
     * A backup in the archive location.
     *
     * @param at the backup contains every commit before this time
     */
    public record ArchivedBackup(String id, Instant at) {}

    /**
     * A request to check an archived backup.
     *
     * @param backup the id of the backup. Default: the newest.
     */
    public record CheckBackup(Optional<String> backup) {}

    /** Backups, newest first. */
    public record ArchivedBackups(List<ArchivedBackup> backups) {}

    /**
     * A request to create a graph from a backup.
     *
     * @param graph the name at the time of the backup
     * @param backup the id of the backup. Default: the newest, or the first after {@code at}.
     * @param at a time, as in a view. A last commit returns {@code main} to its state at that time.
     * @param name the name of the new graph
     */
    public record RestoreBackup(
            String graph,
            Optional<String> backup,
            Optional<String> at,
            @Constraint(pattern = "^[A-Za-z][A-Za-z0-9._/-]{0,99}$") String name) {}

    /**
     * A request to replace a graph with one of its backups.
     *
     * @param backup the id of the backup. Default: the newest, or the first after {@code at}.
     * @param at a time, as in a view. A last commit returns {@code main} to its state at that time.
     * @param formerName the name of the graph at the time of the backup. Default: its current name.
     * @param allowErased whether to accept a backup that is older than an erasure, and thus brings
     *     the erased data back
     */
    public record RestoreInPlace(
            Optional<String> backup,
            Optional<String> at,
            Optional<String> formerName,
            Optional<Boolean> allowErased) {}
}
