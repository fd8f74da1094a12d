package dev.hedgerow.api;

import dev.hedgerow.api.Endpoint.Site;
import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.Preview;
import java.util.List;
import java.util.Optional;

/** Exports, archived backups and hibernation. */
public interface ArchiveEndpoints {

    /**
     * Exports all nodes, then all relationships, as one JSON row a line. {@code load} accepts the
     * same format. The header {@code Hedgerow-Commit} has the commit. If the export fails, the last
     * line is {@code {"problem": {…}}}. If the graph has had migrations, the first row has the type
     * {@code _Migration}, and their records.
     *
     * <p>Parquet and CSV come as a ZIP archive with a directory for each type. Its last file is
     * {@code manifest.json}, or {@code problem.json} if the export fails.
     */
    Endpoint<ExportRequest, Row> EXPORT =
            Endpoint.get("/v1/graphs/{graph}/export", ExportRequest.class, Row.class)
                    .as(Endpoint.LINES)
                    .orAs("application/zip", byte[].class);

    /**
     * The request of {@link #EXPORT}.
     *
     * @param at a view: a branch, a commit or a time. Default: {@code main}.
     * @param format the format of the rows
     */
    record ExportRequest(
            String graph,
            Optional<String> at,
            @Constraint(
                            oneOf = {"jsonl", "parquet", "csv"},
                            byDefault = "jsonl")
                    Optional<String> format) {}

    /**
     * Starts an operation that writes a commit as Parquet or CSV to a location of the setting
     * {@code export-locations}. Requires the right to administer. Its output has {@code to}, {@code
     * commit} and {@code rows}.
     */
    Endpoint<StartExportRequest, Operation> START_EXPORT =
            Endpoint.post("/v1/graphs/{graph}/export", StartExportRequest.class, Operation.class)
                    .withStatus(202);

    record StartExportRequest(String graph, Graph.StartExport body) {}

    /**
     * Starts an operation that creates or updates a publication, from which other servers can clone
     * and pull what readers of main see. Requires the right to administer. Its output has {@code
     * to}, {@code commit} and {@code sequence}.
     */
    @Preview
    Endpoint<PublishRequest, Operation> PUBLISH_GRAPH =
            Endpoint.post("/v1/graphs/{graph}/publish", PublishRequest.class, Operation.class)
                    .withStatus(202);

    record PublishRequest(String graph, Publish body) {}

    /**
     * A request to publish a graph.
     *
     * @param to a directory of the server or {@code s3://BUCKET/PREFIX}, within the setting {@code
     *     export-locations}
     * @param everyMs also sets a schedule with this interval
     * @param replace whether to overwrite the tenant's existing publication at that location
     */
    record Publish(
            String to,
            @Constraint(min = 5_000) Optional<Long> everyMs,
            Optional<Boolean> replace) {}

    /** The locations to which the graph was published. Requires the right to administer. */
    @Preview
    Endpoint<OfGraph, Publications> LIST_PUBLICATIONS =
            Endpoint.get("/v1/graphs/{graph}/publications", OfGraph.class, Publications.class);

    /** At most 10 publications, ordered by location. */
    record Publications(List<Publication> publications) {}

    /**
     * A location to which a graph was published.
     *
     * @param commit the one that was published last; absent before the first run has succeeded, and
     *     after a withdrawal
     * @param everyMs the interval of its schedule, if it has one
     * @param withdrawn why an erasure has deleted its files. Publishing again restores it.
     */
    record Publication(
            String location,
            Optional<String> commit,
            Optional<Long> everyMs,
            Optional<String> withdrawn) {}

    /**
     * Removes the schedule of a publication, and starts an operation that deletes the files that it
     * has written. Requires the right to administer. Its output has {@code to}, the number of
     * deleted {@code files}, and a {@code note} if it has left them to another publisher.
     */
    @Preview
    Endpoint<RemovePublicationRequest, Operation> REMOVE_PUBLICATION =
            Endpoint.delete(
                            "/v1/graphs/{graph}/publications",
                            RemovePublicationRequest.class,
                            Operation.class)
                    .withStatus(202);

    record RemovePublicationRequest(String graph, String location) {}

    /** Moves the graph's rows to the archive location until a request needs them. */
    Endpoint<OfGraph, Operation> HIBERNATE_GRAPH =
            Endpoint.post("/v1/graphs/{graph}/hibernate", OfGraph.class, Operation.class)
                    .withStatus(202);

    /**
     * Wakes a hibernated graph. After 20 seconds it fails with {@code not_ready}, and the graph
     * continues to wake.
     */
    Endpoint<OfGraph, Graph> WAKE_GRAPH =
            Endpoint.post("/v1/graphs/{graph}/wake", OfGraph.class, Graph.class).withoutKey();

    /** Backs the graph up to the archive location, incrementally. */
    Endpoint<OfGraph, Operation> BACK_UP_GRAPH =
            Endpoint.post("/v1/graphs/{graph}/backups", OfGraph.class, Operation.class)
                    .withStatus(202);

    /** Backs the cell of this server up to the archive location now, incrementally. */
    Endpoint<NoParameters, Operation> BACK_UP_CELL =
            Endpoint.post("/v1/backups", NoParameters.class, Operation.class)
                    .withStatus(202)
                    .at(Site.SERVER);

    /**
     * Starts an operation that reads an archived backup of the graph completely, and verifies its
     * checksums. Its output has {@code backup}, {@code chunks} and {@code bytes}.
     */
    Endpoint<CheckGraphBackupRequest, Operation> CHECK_GRAPH_BACKUP =
            Endpoint.post(
                            "/v1/graphs/{graph}/backups/check",
                            CheckGraphBackupRequest.class,
                            Operation.class)
                    .withStatus(202);

    record CheckGraphBackupRequest(String graph, Graph.CheckBackup body) {}

    /**
     * Starts an operation that reads an archived backup of this server's cell and verifies its
     * checksums.
     */
    Endpoint<Graph.CheckBackup, Operation> CHECK_CELL_BACKUP =
            Endpoint.post("/v1/backups/check", Graph.CheckBackup.class, Operation.class)
                    .withStatus(202)
                    .at(Site.SERVER);

    /** Lists the archived backups of a graph, or by default those of this server's cell. */
    Endpoint<ListBackupsRequest, Graph.ArchivedBackups> LIST_BACKUPS =
            Endpoint.get("/v1/backups", ListBackupsRequest.class, Graph.ArchivedBackups.class)
                    .at(Site.SERVER);

    /**
     * The request of {@link #LIST_BACKUPS}.
     *
     * @param graph the current or a former name of the graph
     */
    record ListBackupsRequest(Optional<String> graph) {}

    /**
     * Creates a graph in this server's cell from a backup. It has a new id, and the same commit
     * ids. {@code restored} lists what it lacks, such as the tokens of the original.
     */
    Endpoint<Graph.RestoreBackup, Graph> RESTORE_BACKUP =
            Endpoint.post("/v1/restores", Graph.RestoreBackup.class, Graph.class)
                    .withStatus(201)
                    .at(Site.SERVER);

    /**
     * Replaces a graph with one of its backups, atomically. It gets a new id, and keeps its name
     * and its current tokens, grants, protections, retention, schedules and webhooks. The earlier
     * state becomes a deleted graph without tokens. Requires the right to administer all branches.
     * A backup that is older than an erasure fails with {@code precondition_failed}, unless the
     * request allows it.
     */
    Endpoint<RestoreInPlaceRequest, Graph> RESTORE_IN_PLACE =
            Endpoint.post("/v1/graphs/{graph}/restore", RestoreInPlaceRequest.class, Graph.class);

    record RestoreInPlaceRequest(String graph, Graph.RestoreInPlace body) {}

    /**
     * Reads the index of each hibernated graph of this server's cell, and the newest manifest of
     * each series of backups, and looks for their objects in a listing. Lists the keys that they
     * need.
     */
    Endpoint<NoParameters, ServerStatus.Archive> CHECK_ARCHIVE =
            Endpoint.get("/v1/archive", NoParameters.class, ServerStatus.Archive.class)
                    .at(Site.SERVER);
}
