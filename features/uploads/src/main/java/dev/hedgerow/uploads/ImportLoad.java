package dev.hedgerow.uploads;

import dev.hedgerow.api.Import.LoadImport;
import dev.hedgerow.api.Import.LoadedImport;
import dev.hedgerow.api.Rules.Lifetime;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.cells.Requirements;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphResource;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.catalog.SchemaResource;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Progress;
import dev.hedgerow.core.row.LoadEvents;
import dev.hedgerow.core.row.LoadResource;
import dev.hedgerow.core.row.RowViews;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.ClonedGraphs;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ImportRequest;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.SchemaAdvice;
import dev.hedgerow.reviews.ConflictViews;
import dev.hedgerow.reviews.ReviewResource;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.uploads.ImportFolder.Converted;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Loads the rows of a proposal: into a new graph, into a branch, or on a new branch with a review.
 * If it fails or is cancelled, a new graph or branch is deleted again.
 *
 * @param draft the name for a new branch
 */
record ImportLoad(
        Core core,
        ReviewResource reviews,
        Principal principal,
        ImportFolder folder,
        LoadImport request,
        String draft,
        Progress client) {

    private static final String CHANGE_SCHEMA = "change the schema for an import";

    /** A crash leaves a temporary branch for a day. */
    private static final Lifetime TEMPORARY = new Lifetime(Optional.of(86_400), Optional.empty());

    LoadedImport run() {
        boolean creates = request.create().orElse(false);
        if (creates && (request.on().isPresent() || isPreview())) {
            throw Call.invalid("'create' cannot be combined with 'on' or 'dryRun'");
        }
        if (request.overwrite().orElse(false)
                && (request.take().isPresent()
                        || !request.resolutions().orElse(List.of()).isEmpty())) {
            throw Call.invalid(
                    "--overwrite leaves no conflicts, so it cannot be combined with --take or resolutions");
        }
        if (isPreview()) {
            return folder.preview(checked(this::commit));
        }
        if (creates) {
            return folder.load("the new graph " + request.graph(), checked(this::create));
        }
        return request.on().isPresent()
                ? folder.load(request.graph() + "@" + branch(), checked(this::commit))
                : folder.load("a new branch of " + request.graph(), checked(this::review));
    }

    private Function<Converted, LoadedImport> checked(Function<Converted, LoadedImport> load) {
        return proposal -> {
            if (!proposal.refusals().isEmpty()) {
                throw HedgerowException.refused(
                        Failure.ROWS_INVALID,
                        "Nothing was imported into %s: %s"
                                .formatted(request.graph(), proposal.refusals().getFirst()),
                        proposal.refusals());
            }
            ImportCaptions captions = proposal.captions();
            boolean storesCaptions =
                    !isPreview()
                            && !captions.all().isEmpty()
                            && (request.create().orElse(false)
                                    || captions.areAllowed(core, principal, graph(Privilege.READ)));
            LoadedImport loaded = load.apply(proposal);
            if (storesCaptions) {
                captions.store(core, principal, graph(Privilege.READ));
            }
            return loaded;
        };
    }

    private boolean isPreview() {
        return request.dryRun().orElse(false);
    }

    private String branch() {
        return Parameters.branch(request.on());
    }

    private String message() {
        return request.message().orElse("Import files");
    }

    private LoadedImport create(Converted proposal) {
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
                            progress -> load(proposal, Branch.MAIN, progress));
        } catch (RuntimeException | Error e) {
            core.catalog().discard(principal, created);
            throw e;
        }
    }

    /**
     * Rows that need another schema go to a temporary branch, whose merge commits both together.
     */
    private LoadedImport commit(Converted proposal) {
        Graph graph = graph(branch());
        if (!changesSchema(proposal, branch())) {
            return load(proposal, branch(), _ -> {});
        }
        core.branches()
                .create(
                        principal,
                        request.graph(),
                        draft,
                        new ViewAddress.Head(branch()),
                        Optional.of(TEMPORARY),
                        _ -> false);
        try {
            LoadedImport loaded = migrateAndLoad(proposal, _ -> {});
            WriteResult written = loaded.written();
            String commit = isPreview() ? graph.head(branch()).toString() : merge(graph);
            return with(
                    loaded,
                    new WriteResult(
                            written.graph(),
                            branch(),
                            commit,
                            written.counts(),
                            false,
                            written.dryRun(),
                            written.diff(),
                            written.read(),
                            written.schema(),
                            written.queries(),
                            written.warnings()),
                    Optional.empty());
        } finally {
            deleteDraft();
        }
    }

    private String merge(Graph graph) {
        MergeRequest merge = MergeRequest.of(draft, branch(), principal.actor()).message(message());
        CommitPolicy policy = core.authorizer().guard(principal, graph, branch()).ofMerge();
        MergeOutcome outcome =
                reviews.checks()
                        .merge(
                                policy,
                                principal,
                                graph,
                                merge,
                                "",
                                "import through a review, and merge it with a reason",
                                _ -> folder.checkOpen());
        if (outcome instanceof MergeOutcome.Conflicts) {
            throw HedgerowException.of(
                    Failure.TRANSACTION_CONFLICT,
                    "Imported rows of '%s' changed during the import; nothing was written: import again"
                            .formatted(branch()));
        }
        return ConflictViews.written(core.store(), graph, branch(), outcome).commit();
    }

    private Graph graph(Privilege privilege) {
        return core.authorizer()
                .graph(principal, privilege, LoadResource.LOAD_ROWS, request.graph());
    }

    /** A caller who needs a review can still see a preview. */
    private Graph graph(String branch) {
        return isPreview() && request.on().isEmpty()
                ? graph(Privilege.READ)
                : core.authorizer()
                        .commit(principal, LoadResource.LOAD_ROWS, request.graph(), branch);
    }

    /**
     * Whether the branch needs the schema of the proposal.
     *
     * @throws HedgerowException WRONG_STATE if that would undo a change since the proposal
     */
    private boolean changesSchema(Converted proposal, String branch) {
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
                    "The schema of %s@%s has changed since the import was proposed: import the files again"
                            .formatted(request.graph(), branch()));
        }
        if (request.on().isPresent()) {
            var _ =
                    core.authorizer()
                            .change(
                                    principal,
                                    Privilege.SCHEMA,
                                    CHANGE_SCHEMA,
                                    request.graph(),
                                    branch);
        }
        return true;
    }

    /** Writes the rows to a new branch of the graph, and asks for its merge into main. */
    private LoadedImport review(Converted proposal) {
        Graph graph = graph(Privilege.WRITE);
        String input =
                List.of(
                                folder.digest(),
                                Schemas.print(proposal.schema()),
                                request.overwrite().orElse(false),
                                request.take(),
                                request.resolutions())
                        .toString();
        var waiting =
                WaitingImports.of(
                        core,
                        reviews,
                        principal,
                        graph,
                        proposal.files(),
                        !request.resolutions().orElse(List.of()).isEmpty(),
                        input);
        LoadedImport loaded =
                waiting.identical()
                        .map(same ->
                                new LoadedImport(
                                        WriteResult.committed(
                                                graph.entry().name(),
                                                same.branch(),
                                                same.head().toString(),
                                                Map.of(),
                                                true),
                                        Optional.of(same.review()),
                                        0,
                                        0,
                                        false))
                        .orElseGet(() -> newReview(proposal, waiting));
        waiting.tidy(loaded.review());
        return loaded;
    }

    private LoadedImport newReview(Converted proposal, WaitingImports waiting) {
        core.branches().create(principal, request.graph(), draft, ViewAddress.MAIN);
        try {
            return core.branches()
                    .asImport(
                            principal,
                            request.graph(),
                            draft,
                            progress -> openReview(migrateAndLoad(proposal, progress), waiting));
        } catch (RuntimeException | Error e) {
            deleteDraft();
            throw e;
        }
    }

    private LoadedImport openReview(LoadedImport loaded, WaitingImports waiting) {
        if (!loaded.changesDataset() && loaded.written().schema().isEmpty()) {
            deleteDraft();
            return loaded;
        }
        waiting.add(draft, Parameters.commit(loaded.written().commit()));
        String edits =
                loaded.keptEdits() + loaded.overwrittenEdits() == 0
                        ? ""
                        : "\n\nRows with manual edits: %,d overwritten, %,d kept."
                                .formatted(loaded.overwrittenEdits(), loaded.keptEdits());
        var review =
                new ReviewResource.OpenRequest(
                        draft, Branch.MAIN, Optional.empty(), message() + edits);
        return with(
                loaded,
                loaded.written(),
                Optional.of(
                        reviews.open(principal, request.graph(), review, Optional.empty()).id()));
    }

    private static LoadedImport with(
            LoadedImport loaded, WriteResult written, Optional<String> review) {
        return new LoadedImport(
                written,
                review,
                loaded.keptEdits(),
                loaded.overwrittenEdits(),
                loaded.changesDataset());
    }

    private void deleteDraft() {
        var _ = core.branches().delete(principal, request.graph(), draft, Optional.empty());
    }

    private LoadedImport migrateAndLoad(Converted proposal, LongConsumer progress) {
        List<String> steps = List.of();
        if (proposal.base().isEmpty() || changesSchema(proposal, draft)) {
            var plan =
                    core.schemas()
                            .apply(
                                    principal,
                                    request.graph(),
                                    new SchemaResource.Change(
                                            draft,
                                            Schemas.print(proposal.schema()),
                                            request.graph()),
                                    Optional.empty());
            plan.operation()
                    .ifPresent(operation -> await(new OperationId(operation.id()), progress));
            steps = plan.steps();
        }
        LoadedImport loaded = load(proposal, draft, progress);
        return steps.isEmpty()
                ? loaded
                : with(loaded, loaded.written().with(steps), Optional.empty());
    }

    private void await(OperationId id, LongConsumer progress) {
        Runnable check =
                () -> {
                    folder.checkOpen();
                    progress.accept(0);
                };
        if (!core.operationResource().await(principal, id, check).succeeded()) {
            throw HedgerowException.of(
                    Failure.SCHEMA_INVALID,
                    "The schema of %s could not be changed: see the operation %s"
                            .formatted(request.graph(), id));
        }
    }

    /** Without its baseline, an import would bring back rows that were deleted by hand. */
    private void requireBaseline(Graph graph, ImportRequest.Files files) {
        try (var now = core.store().snapshot()) {
            if (ClonedGraphs.isClone(now, graph.id())) {
                throw HedgerowException.of(
                        Failure.WRONG_STATE,
                        "Cannot import into the clone '%s': the baselines of imports are neither pulled nor pushed. Import into the origin, or use 'hedgerow load'"
                                .formatted(request.graph()));
            }
            String dataset = files.after().name();
            if (files.before().tables().isEmpty()
                    && !request.overwrite().orElse(false)
                    && GraphSettings.isDatasetOfOrigin(now, graph.id(), dataset)) {
                throw HedgerowException.of(
                        Failure.WRONG_STATE,
                        "Cannot import the dataset '%s' into '%s': the graph was a clone and lacks the dataset's baseline, so it cannot tell manual edits from changes of the files. Pass --overwrite to take the files' values, or start another dataset with --dataset"
                                .formatted(dataset, request.graph()));
            }
        }
    }

    private LoadedImport load(Converted proposal, String branch, LongConsumer progress) {
        Graph graph = graph(branch);
        requireBaseline(graph, proposal.files());
        var resolutions = new LinkedHashMap<String, MergeRequest.Resolution>();
        request.resolutions()
                .orElse(List.of())
                .forEach(each ->
                        resolutions.put(
                                each.entity() + each.property().map("."::concat).orElse(""),
                                ConflictViews.choice(each.take(), each.value())));
        var merge =
                new ImportRequest(
                        proposal.files(),
                        request.overwrite().orElse(false),
                        resolutions,
                        request.take().flatMap(ConflictViews::policy),
                        limitChanges(graph, branch),
                        isPreview());
        List<RowSource> sources = proposal.files().sources().get();
        var events = new LoadEvents(client, sources, core.environment().clock());
        sources.forEach(RowSource::close);
        var load =
                new LoadResource.Load(
                        branch,
                        List.of(),
                        message(),
                        Optional.empty(),
                        reports(events, progress),
                        LoadRequest.Mode.MERGE);
        BiFunction<CommitPolicy, LoadRequest, ImportRequest.Imported> work =
                (policy, commit) ->
                        switch (advised(branch, () -> graph.importFiles(policy, commit, merge))) {
                            case ImportRequest.Imported done -> done;
                            case ImportRequest.Conflicted(var conflicts) ->
                                    throw ConflictViews.refused(
                                            core.store(), graph, branch, conflicts);
                        };
        ImportRequest.Imported done =
                isPreview()
                        ? core.loads().preview(principal, graph, load, work)
                        : core.loads().write(principal, graph, load, work);
        WriteResult written =
                isPreview()
                        ? RowViews.previewed(graph, branch, done.effect())
                        : warmed(graph, branch, done.effect(), events);
        return new LoadedImport(
                written.withRead(events.rowsRead()).with(done.schemaSteps()),
                Optional.empty(),
                done.keptEdits(),
                done.overwrittenEdits(),
                done.changesDataset());
    }

    /** A failed import deletes its draft or its new graph, so a command must name what stays. */
    private <T> T advised(String branch, Supplier<T> work) {
        try {
            return work.get();
        } catch (HedgerowException e) {
            throw request.create().orElse(false)
                    ? e
                    : SchemaAdvice.addressed(
                            e, request.graph(), branch.equals(draft) ? Branch.MAIN : branch);
        }
    }

    private WriteResult warmed(
            Graph graph, String branch, LoadRequest.Preview effect, LoadEvents events) {
        var committed = new WriteOutcome.Committed(effect.head(), effect.counts(), false);
        return RowViews.written(graph, branch, committed)
                .withWarning(
                        core.queries()
                                .warmAfterLoad(graph, branch, committed, events::buildsColumns));
    }

    /** A rule that the caller could not bring to main would only obstruct the merge of its rows. */
    private ImportRequest.LimitChanges limitChanges(Graph graph, String branch) {
        Predicate<String> mayChange =
                name ->
                        Authorizer.allows(
                                principal, Privilege.SCHEMA, graph.entry(), graph.branch(name));
        if (!mayChange.test(branch)) {
            return ImportRequest.LimitChanges.NONE;
        }
        return mayChange.test(Branch.MAIN)
                ? ImportRequest.LimitChanges.WITHDRAW_AND_DECLARE
                : ImportRequest.LimitChanges.WITHDRAW;
    }

    private LoadRequest.Progress reports(LoadEvents events, LongConsumer operation) {
        return new LoadRequest.Progress() {
            @Override
            public void at(long rows, long bytes) {
                folder.checkOpen();
                operation.accept(rows);
                events.at(rows, bytes);
            }

            @Override
            public void written(long rows, long total, long bytes) {
                folder.checkOpen();
                operation.accept(total);
                events.written(rows, total, bytes);
            }
        };
    }
}
