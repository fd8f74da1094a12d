package dev.hedgerow.uploads;

import dev.hedgerow.api.Operation;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.cells.Requirements;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.GraphResource;
import dev.hedgerow.core.LoadEvents;
import dev.hedgerow.core.LoadResource;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Progress;
import dev.hedgerow.core.SchemaResource;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.reviews.ReviewResource;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/**
 * Loads the rows of a proposal: into a new graph, into a branch, or on a new branch with a review.
 * If it fails or is cancelled, a new graph or branch is deleted again.
 */
final class ImportLoad {
    private static final Duration CHECK = Duration.ofSeconds(1);

    private final Core core;
    private final ReviewResource reviews;
    private final Principal principal;
    private final ImportFolder folder;
    private final Request request;

    /**
     * @param branch of a graph that exists, which gets the rows
     * @param progress of the client
     */
    public record Request(String graph, String branch, String message, Progress progress) {}

    /**
     * What was loaded.
     *
     * @param review the id of the review; empty for a new graph, and if no row differs
     */
    public record Loaded(WriteResult written, Optional<String> review) {}

    ImportLoad(
            Core core,
            ReviewResource reviews,
            Principal principal,
            ImportFolder folder,
            Request request) {
        this.core = core;
        this.reviews = reviews;
        this.principal = principal;
        this.folder = folder;
        this.request = request;
    }

    /** Creates the graph with the rows. */
    public Loaded create() {
        return folder.load(
                "the new graph " + request.graph(),
                proposal -> {
                    GraphResource.Summary created =
                            core.catalog()
                                    .create(
                                            principal,
                                            request.graph(),
                                            Schemas.print(proposal.schema()),
                                            request.graph(),
                                            Requirements.NONE,
                                            Optional.empty());
                    try {
                        return core.branches()
                                .asImport(
                                        principal,
                                        request.graph(),
                                        Branch.MAIN,
                                        progress ->
                                                new Loaded(
                                                        load(proposal, Branch.MAIN, progress),
                                                        Optional.empty()));
                    } catch (RuntimeException | Error e) {
                        core.catalog().discard(principal, created);
                        throw e;
                    }
                });
    }

    /** Commits the rows to a branch that exists. */
    public Loaded commit() {
        return folder.load(
                request.graph() + "@" + request.branch(),
                proposal ->
                        new Loaded(load(proposal, request.branch(), _ -> {}), Optional.empty()));
    }

    /** What {@link #commit} would change. */
    public Loaded preview() {
        return folder.preview(proposal ->
                new Loaded(load(proposal, request.branch(), _ -> {}, true), Optional.empty()));
    }

    /** Writes the rows to a new branch of the graph, and asks for its merge into main. */
    public Loaded update() {
        return folder.load(
                "a new branch of " + request.graph(),
                proposal -> {
                    String branch = request.branch();
                    core.branches().create(principal, request.graph(), branch, ViewAddress.MAIN);
                    try {
                        return core.branches()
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
                new ReviewResource.OpenRequest(
                        branch, Branch.MAIN, Optional.empty(), request.message());
        return new Loaded(
                written,
                Optional.of(
                        reviews.open(principal, request.graph(), review, Optional.empty()).id()));
    }

    private void delete(String branch) {
        var _ = core.branches().delete(principal, request.graph(), branch, Optional.empty());
    }

    private void migrate(ImportFolder.Converted proposal, String branch, LongConsumer progress) {
        var schema =
                new SchemaResource.Change(
                        branch, Schemas.print(proposal.schema()), request.graph());
        Optional<Operation> operation =
                core.schemas()
                        .apply(principal, request.graph(), schema, Optional.empty())
                        .operation();
        if (operation.isEmpty()) {
            return;
        }
        var id = new OperationId(operation.get().id());
        try (Store.Watch watch = core.operationResource().watch(principal, id)) {
            Operation change = core.operationResource().show(principal, id);
            while (!change.ended()) {
                folder.checkOpen();
                progress.accept(0);
                var _ = watch.await(CHECK);
                change = core.operationResource().show(principal, id);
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
        return load(proposal, branch, progress, false);
    }

    private WriteResult load(
            ImportFolder.Converted proposal,
            String branch,
            LongConsumer progress,
            boolean isPreview) {
        List<RowSource> sources = proposal.sources().get();
        var read = new AtomicLong();
        var events = new LoadEvents(request.progress(), sources, core.environment().clock());
        var reports =
                new LoadRequest.Progress() {
                    @Override
                    public void at(long rows, long bytes) {
                        folder.checkOpen();
                        read.set(rows);
                        progress.accept(rows);
                        events.at(rows, bytes);
                    }

                    @Override
                    public void written(long rows, long total, long bytes) {
                        folder.checkOpen();
                        progress.accept(total);
                        events.written(rows, total, bytes);
                    }

                    @Override
                    public void buildsColumns() {
                        events.buildsColumns();
                    }
                };
        try {
            var load =
                    new LoadResource.Load(
                            branch,
                            sources,
                            request.message(),
                            Optional.empty(),
                            reports,
                            proposal.mode());
            WriteResult written =
                    isPreview
                            ? core.loads().preview(principal, request.graph(), load)
                            : core.loads().load(principal, request.graph(), load);
            return written.withRead(read.get());
        } finally {
            sources.forEach(RowSource::close);
        }
    }
}
