package dev.hedgerow.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.hedgerow.api.Endpoint.Site;
import dev.hedgerow.api.schema.Constraint;
import java.util.Optional;

/** Graphs that the server makes of files. */
public interface ImportEndpoints {

    /**
     * Sends a file for an import. An import is a proposal to make a graph of files, as {@code
     * hedgerow import} does. The server keeps the files for the token until they are loaded, the
     * import is deleted, or half an hour has passed without a request. After that, and after a
     * restart, requests fail with {@code not_found}, and the caller sends the files again. An
     * import has at most 1,000 files with 16 GiB together.
     */
    Endpoint<SendImportFileRequest, Import.ImportFile> SEND_IMPORT_FILE =
            Endpoint.put(
                            "/v1/imports/{import}/files/{file}",
                            SendImportFileRequest.class,
                            Import.ImportFile.class)
                    .reading(Endpoint.BYTES, byte[].class)
                    .withoutKey()
                    .at(Site.OWNER);

    /**
     * The request of {@link #SEND_IMPORT_FILE}.
     *
     * @param id an id that the caller chooses: letters, digits and hyphens
     * @param file its name. For a table, the extension determines the format: csv, jsonl, ndjson,
     *     json or parquet, also with .gz or .zst. A .zip archive stands for its files
     * @param path the file's path on the client, with slashes. Errors refer to it, and its last
     *     segment replaces {@code file} as the table name, so several files can share a name. A
     *     part such as {@code sales/region=north/part-0.csv} gets its table and further columns
     *     from its directories
     * @param graph in a fleet, every request of an import into an existing graph names it, so that
     *     the files go to its cell
     */
    record SendImportFileRequest(
            @JsonProperty("import") @Constraint(pattern = "^[A-Za-z0-9-]{1,64}$") String id,
            @Constraint(max = 100) String file,
            @Constraint(max = 4096) Optional<String> path,
            Optional<String> graph) {}

    /**
     * Proposes types, keys and relationships for the files. The request can override what the
     * server infers. With {@code graph}, the rows are for a graph that exists, and its schema gets
     * what is new in them. Files that describe a graph, such as GML or a Cypher script, become a
     * new open graph or update one, and accept no options but {@code dataset}, {@code by} and
     * {@code sync}. Its last event is called {@code proposal}. If known files or columns are
     * missing, it fails with {@code answer_required}, lists the {@code questions}, and keeps the
     * files.
     */
    Endpoint<ProposeImportRequest, Object> PROPOSE_IMPORT =
            Endpoint.post("/v1/imports/{import}/proposal", ProposeImportRequest.class, Object.class)
                    .withProgress()
                    .withoutKey()
                    .at(Site.OWNER);

    /**
     * The request of {@link #PROPOSE_IMPORT}.
     *
     * @param id an id that the caller chooses: letters, digits and hyphens
     * @param graph in a fleet, every request of an import into an existing graph names it, so that
     *     the files go to its cell
     */
    record ProposeImportRequest(
            @JsonProperty("import") @Constraint(pattern = "^[A-Za-z0-9-]{1,64}$") String id,
            Optional<String> graph,
            Import.ImportChoices body) {}

    /**
     * Loads the rows of the last proposal. With {@code create} they are the first commit of a new
     * graph. With {@code on} they are a commit on that branch. Otherwise they are a commit on a new
     * branch of the graph, with a review for its merge into {@code main}. After a failure, and when
     * the import is deleted meanwhile, there is neither the graph nor the branch. A repeated
     * request returns the first response, and one for another graph or branch fails with {@code
     * wrong_state}. An import into an existing graph is a three-way merge of the dataset's previous
     * files, the new files and the graph. With unresolved conflicts, it and its dry run fail with
     * {@code merge_conflict}, list them in {@code conflicts}, and keep the files.
     */
    Endpoint<LoadImportRequest, Import.LoadedImport> LOAD_IMPORT =
            Endpoint.post(
                            "/v1/imports/{import}/load",
                            LoadImportRequest.class,
                            Import.LoadedImport.class)
                    .withProgress()
                    .withoutKey()
                    .at(Site.OWNER);

    /**
     * The request of {@link #LOAD_IMPORT}.
     *
     * @param id an id that the caller chooses: letters, digits and hyphens
     * @param graph in a fleet, every request of an import into an existing graph names it, so that
     *     the files go to its cell
     */
    record LoadImportRequest(
            @JsonProperty("import") @Constraint(pattern = "^[A-Za-z0-9-]{1,64}$") String id,
            Optional<String> graph,
            Import.LoadImport body) {}

    /**
     * The rows that the last proposal has skipped, as CSV: file, line, problem, text and header. A
     * cell that a spreadsheet would run as a formula begins with an apostrophe.
     *
     * <p>It is empty if there are none.
     */
    Endpoint<OfImport, byte[]> SKIPPED_IMPORT_ROWS =
            Endpoint.get("/v1/imports/{import}/skipped", OfImport.class, byte[].class)
                    .as(Endpoint.BYTES)
                    .at(Site.OWNER);

    /** Cancels what the import does, waits for its end, and deletes the files. */
    Endpoint<OfImport, Import.ImportEnded> END_IMPORT =
            Endpoint.delete("/v1/imports/{import}", OfImport.class, Import.ImportEnded.class)
                    .withoutKey()
                    .at(Site.OWNER);

    /**
     * Names one import.
     *
     * @param id an id that the caller chooses: letters, digits and hyphens
     * @param graph in a fleet, every request of an import into an existing graph names it, so that
     *     the files go to its cell
     */
    record OfImport(
            @JsonProperty("import") @Constraint(pattern = "^[A-Za-z0-9-]{1,64}$") String id,
            Optional<String> graph) {}

    /** Lists the datasets of a branch, with the keys and file names of their tables. */
    Endpoint<ListDatasetsRequest, Import.Datasets> LIST_DATASETS =
            Endpoint.get(
                    "/v1/graphs/{graph}/datasets",
                    ListDatasetsRequest.class,
                    Import.Datasets.class);

    /**
     * The request of {@link #LIST_DATASETS}.
     *
     * @param on the branch; main by default
     */
    record ListDatasetsRequest(String graph, Optional<String> on) {}

    /**
     * Deletes the mapping and the baseline of a dataset, as one commit. Its nodes and relationships
     * stay, and the next import under its name is a first import.
     */
    Endpoint<DeleteDatasetRequest, WriteResult> DELETE_DATASET =
            Endpoint.delete(
                    "/v1/graphs/{graph}/datasets/{dataset}",
                    DeleteDatasetRequest.class,
                    WriteResult.class);

    /**
     * The request of {@link #DELETE_DATASET}.
     *
     * @param on the branch; main by default
     */
    record DeleteDatasetRequest(String graph, String dataset, Optional<String> on) {}
}
