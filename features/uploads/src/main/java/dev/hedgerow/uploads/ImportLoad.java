package dev.hedgerow.uploads;

import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Rules.Lifetime;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.cells.Requirements;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphResource;
import dev.hedgerow.core.catalog.SchemaResource;
import dev.hedgerow.core.route.Progress;
import dev.hedgerow.core.row.LoadEvents;
import dev.hedgerow.core.row.LoadResource;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.reviews.ReviewResource;
import dev.hedgerow.schema.Schema;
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
    private static final String CHANGE_SCHEMA = "change the schema for an import";

    /** A crash leaves the branch of a preview for a day. */
    private static final Lifetime TRIAL = new Lifetime(Optional.of(86_400), Optional.empty());

    private final Core core;
    private final ReviewResource reviews;
    private final Principal principal;
    private final ImportFolder folder;
    private final Request request;

    /**
     * @param branch of a graph that exists, which gets the rows
     * @param draft the name for a new branch
     * @param progress of the client
     */
    public record Request(
            String graph, String branch, String draft, String message, Progress progress) {}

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
                        new Loaded(
                                write(
                                        proposal,
                                        request.branch(),
                                        _ -> {},
                                        changesSchema(proposal, request.branch())),
                                Optional.empty()));
    }

    /**
     * What {@link #commit} would change. Rows that need other types are tried on a branch, which is
     * deleted again.
     */
    public Loaded preview() {
        return folder.preview(proposal -> {
            if (!changesSchema(proposal, request.branch()) || proposal.tables().isPresent()) {
                return new Loaded(
                        load(proposal, request.branch(), _ -> {}, true), Optional.empty());
            }
            String draft = request.draft();
            core.branches()
                    .create(
                            principal,
                            request.graph(),
                            draft,
                            new ViewAddress.Head(request.branch()),
                            Optional.of(TRIAL),
                            _ -> false);
            try {
                migrate(proposal, draft, _ -> {});
                return new Loaded(load(proposal, draft, _ -> {}, true), Optional.empty());
            } finally {
                delete(draft);
            }
        });
    }

    /**
     * Whether the branch needs the schema of the proposal, which the caller may then give it.
     *
     * @throws HedgerowException WRONG_STATE if that would undo a change since the proposal
     */
    private boolean changesSchema(ImportFolder.Converted proposal, String branch) {
        String wanted = Schemas.print(proposal.schema());
        String base = proposal.base().map(Schemas::print).orElse(wanted);
        String now =
                Schemas.print(
                        core.authorizer()
                                .graph(principal, Privilege.READ, CHANGE_SCHEMA, request.graph())
                                .schema(branch));
        if (wanted.equals(base) || wanted.equals(now)) {
            return false;
        }
        if (!now.equals(base)) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "The schema of %s@%s is not that of the proposal any more: import the files again"
                            .formatted(request.graph(), branch));
        }
        var _ =
                core.authorizer()
                        .change(
                                principal,
                                Privilege.SCHEMA,
                                CHANGE_SCHEMA,
                                request.graph(),
                                branch);
        return true;
    }

    /**
     * A typed graph needs its types first. An open one notes the import last, so that a bad file
     * changes nothing.
     */
    private WriteResult write(
            ImportFolder.Converted proposal,
            String branch,
            LongConsumer progress,
            boolean changesSchema) {
        if (changesSchema && proposal.tables().isEmpty()) {
            migrate(proposal, branch, progress);
        }
        WriteResult written = load(proposal, branch, progress);
        if (changesSchema && proposal.tables().isPresent()) {
            Schema now =
                    core.authorizer()
                            .graph(principal, Privilege.READ, CHANGE_SCHEMA, request.graph())
                            .schema(branch);
            migrate(
                    OpenImport.withNotesOf(proposal.schema(), now),
                    Optional.of(now.version()),
                    branch,
                    progress);
        }
        return written;
    }

    /** Writes the rows to a new branch of the graph, and asks for its merge into main. */
    public Loaded update() {
        return folder.load(
                "a new branch of " + request.graph(),
                proposal -> {
                    String branch = request.draft();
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
        WriteResult written =
                write(
                        proposal,
                        branch,
                        progress,
                        proposal.base().isEmpty() || changesSchema(proposal, branch));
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
        migrate(proposal.schema(), Optional.empty(), branch, progress);
    }

    private void migrate(
            Schema wanted, Optional<Integer> ifVersion, String branch, LongConsumer progress) {
        var schema =
                new SchemaResource.Change(
                        branch, Schemas.print(wanted), request.graph(), ifVersion, false);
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
                            proposal.mode(),
                            proposal.tables());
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
