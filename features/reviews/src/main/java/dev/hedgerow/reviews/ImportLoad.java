package dev.hedgerow.reviews;

import dev.hedgerow.api.Operation;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.cells.Requirements;
import dev.hedgerow.core.BranchResource;
import dev.hedgerow.core.GraphResource;
import dev.hedgerow.core.LoadResource;
import dev.hedgerow.core.OperationResource;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.RowResource;
import dev.hedgerow.core.SchemaResource;
import dev.hedgerow.files.JsonLines;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongConsumer;

/**
 * Loads the rows of a proposal: into a new graph, or on a new branch of a graph that exists, with a
 * review. If it fails or is cancelled, the graph or the branch is deleted again.
 */
final class ImportLoad {
    private static final Duration CHECK = Duration.ofSeconds(1);

    private final Target target;
    private final Principal principal;
    private final ImportFolder folder;
    private final Request request;

    /**
     * @param branch of a graph that exists, which gets the rows before a review
     * @param progress gets the number of rows so far
     */
    public record Request(
            String graph, String branch, String message, LoadRequest.Progress progress) {}

    /**
     * What was loaded.
     *
     * @param review the id of the review; empty for a new graph, and if no row differs
     */
    public record Loaded(WriteResult written, Optional<String> review) {}

    /** The use cases through which an import reads and changes a graph. */
    public record Target(
            GraphResource graphs,
            BranchResource branches,
            SchemaResource schemas,
            RowResource rows,
            ReviewUseCases reviews,
            OperationResource operations) {}

    ImportLoad(Target target, Principal principal, ImportFolder folder, Request request) {
        this.target = target;
        this.principal = principal;
        this.folder = folder;
        this.request = request;
    }

    /** Creates the graph with the rows. */
    public Loaded create() {
        return folder.load(proposal -> {
            GraphResource.Summary created =
                    target.graphs()
                            .create(
                                    principal,
                                    request.graph(),
                                    Schemas.print(proposal.schema()),
                                    request.graph(),
                                    Requirements.NONE,
                                    Optional.empty());
            try {
                return target.branches()
                        .asImport(
                                principal,
                                request.graph(),
                                Branch.MAIN,
                                progress ->
                                        new Loaded(
                                                load(proposal, Branch.MAIN, progress),
                                                Optional.empty()));
            } catch (RuntimeException | Error e) {
                target.graphs().discard(principal, created);
                throw e;
            }
        });
    }

    /** Writes the rows to a new branch of the graph, and asks for its merge into main. */
    public Loaded update() {
        return folder.load(proposal -> {
            String branch = request.branch();
            var _ =
                    target.branches()
                            .create(
                                    principal,
                                    request.graph(),
                                    branch,
                                    ViewAddress.MAIN,
                                    Optional.empty());
            try {
                return target.branches()
                        .asImport(
                                principal,
                                request.graph(),
                                branch,
                                progress -> propose(proposal, branch, progress));
            } catch (RuntimeException | Error e) {
                delete(branch);
                throw e;
            }
        });
    }

    private Loaded propose(ImportFolder.Converted proposal, String branch, LongConsumer progress) {
        migrate(proposal, branch, progress);
        WriteResult written = load(proposal, branch, progress);
        if (written.counts().isEmpty()) {
            delete(branch);
            return new Loaded(written, Optional.empty());
        }
        var review =
                new ReviewUseCases.OpenRequest(
                        branch, Branch.MAIN, Optional.empty(), request.message());
        return new Loaded(
                written,
                Optional.of(
                        target.reviews()
                                .open(principal, request.graph(), review, Optional.empty())
                                .id()));
    }

    private void delete(String branch) {
        var _ = target.branches().delete(principal, request.graph(), branch, Optional.empty());
    }

    private void migrate(ImportFolder.Converted proposal, String branch, LongConsumer progress) {
        var schema =
                new SchemaResource.SchemaRequest(
                        branch,
                        Schemas.print(proposal.schema()),
                        request.graph(),
                        Optional.empty(),
                        Optional.empty());
        Optional<OperationId> operation =
                target.schemas().apply(principal, request.graph(), schema).operation();
        if (operation.isEmpty()) {
            return;
        }
        OperationId id = operation.get();
        try (Store.Watch watch = target.operations().watch(principal, id)) {
            Operation change = target.operations().show(principal, id);
            while (!change.ended()) {
                folder.checkOpen();
                progress.accept(0);
                var _ = watch.await(CHECK);
                change = target.operations().show(principal, id);
            }
            if (!change.succeeded()) {
                throw HedgerowException.of(
                        Failure.SCHEMA_INVALID,
                        "The schema of %s could not be changed: see the operation %s"
                                .formatted(request.graph(), id));
            }
        }
    }

    private WriteResult load(
            ImportFolder.Converted proposal, String branch, LongConsumer progress) {
        List<RowSource> sources = new ArrayList<>();
        try {
            for (Path file : proposal.rows()) {
                sources.add(
                        JsonLines.of(
                                Files.newInputStream(file),
                                String.valueOf(file.getFileName()),
                                OptionalLong.of(Files.size(file))));
            }
            var load =
                    new LoadResource.Load(
                            branch,
                            sources,
                            request.message(),
                            Optional.empty(),
                            (rows, bytes) -> {
                                folder.checkOpen();
                                progress.accept(rows);
                                request.progress().at(rows, bytes);
                            },
                            LoadRequest.Mode.MERGE);
            return target.rows().load(principal, request.graph(), load);
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "The converted rows cannot be read");
        } finally {
            sources.forEach(RowSource::close);
        }
    }
}
