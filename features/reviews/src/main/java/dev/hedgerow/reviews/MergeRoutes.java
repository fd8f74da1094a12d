package dev.hedgerow.reviews;

import dev.hedgerow.api.History;
import dev.hedgerow.api.History.Merge;
import dev.hedgerow.api.History.PreviewMerge;
import dev.hedgerow.api.MergeEndpoints;
import dev.hedgerow.api.MergeEndpoints.MergeInGraph;
import dev.hedgerow.api.MergeEndpoints.PickRequest;
import dev.hedgerow.api.MergeEndpoints.PreviewMergeRequest;
import dev.hedgerow.api.MergeEndpoints.PreviewPickRequest;
import dev.hedgerow.api.MergeEndpoints.UnifyDuplicatesRequest;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.GraphViews;
import dev.hedgerow.core.Parameters;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.Progress;
import dev.hedgerow.core.Reply;
import dev.hedgerow.core.Route;
import dev.hedgerow.core.RowResource;
import dev.hedgerow.core.ValueTexts;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Source;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * REST routes that preview and execute three-way merges: {@code /v1/graphs/{graph}/merge}, {@code
 * /revert} and {@code /cherry-pick}.
 */
final class MergeRoutes {
    private final RowResource rows;
    private final MergeUseCases merges;
    private final ReviewAudit audit;

    MergeRoutes(RowResource rows, MergeUseCases merges, ReviewAudit audit) {
        this.audit = audit;
        this.rows = rows;
        this.merges = merges;
    }

    public List<Route> routes() {
        return List.of(
                Route.replying(MergeEndpoints.MERGE, this::merge)
                        .needs(Privilege.WRITE, "merge")
                        .auditedByItself(),
                Route.of(MergeEndpoints.PREVIEW_MERGE, this::preview),
                Route.of(MergeEndpoints.UNIFY_DUPLICATES, this::unify)
                        .needs(Privilege.WRITE, "unify duplicates")
                        .onlyCommits(),
                Route.replying(
                                MergeEndpoints.REVERT,
                                (call, request) -> pick(call, request, Source.REVERT))
                        .needs(Privilege.WRITE, Source.REVERT.verb())
                        .onlyCommits(),
                Route.of(
                        MergeEndpoints.PREVIEW_REVERT,
                        (call, request) -> previewPick(call, request, Source.REVERT)),
                Route.replying(
                                MergeEndpoints.CHERRY_PICK,
                                (call, request) -> pick(call, request, Source.CHERRY_PICK))
                        .needs(Privilege.WRITE, Source.CHERRY_PICK.verb())
                        .onlyCommits(),
                Route.of(
                        MergeEndpoints.PREVIEW_CHERRY_PICK,
                        (call, request) -> previewPick(call, request, Source.CHERRY_PICK)));
    }

    private History.MergePreview preview(Call call, PreviewMergeRequest request) {
        return preview(call, request.graph(), Source.BRANCH, request.body());
    }

    private WriteResult unify(Call call, UnifyDuplicatesRequest request) {
        History.Unify body = request.body();

        return rows.unify(
                call.principal(),
                request.graph(),
                body.from(),
                Parameters.branch(body.into()),
                body.message(),
                call.key());
    }

    private History.MergePreview previewPick(Call call, PreviewPickRequest request, Source source) {
        History.PreviewPick body = request.body();
        return preview(
                call,
                request.graph(),
                source,
                new PreviewMerge(
                        body.commit(),
                        body.on(),
                        Optional.empty(),
                        Optional.empty(),
                        body.limit(),
                        body.after()));
    }

    private History.MergePreview preview(
            Call call, String graph, Source source, PreviewMerge body) {
        Principal principal = call.principal();
        String into = Parameters.branch(body.into());
        int limit = body.limit().orElse(MergeConflict.LISTED_MAX);
        if (limit < 0 || limit > MergeConflict.LISTED_MAX) {
            throw Call.invalid("'limit' is 0 to %d".formatted(MergeConflict.LISTED_MAX));
        }
        var listing = new MergePreview.Page(MergePreview.Page.FIRST.changes(), limit, body.after());
        var requested =
                new MergeUseCases.Preview(
                        source, body.from(), into, heads(body.ifFrom(), body.ifHead()), listing);
        var namedPreview = merges.preview(principal, graph, requested);
        MergePreview preview = namedPreview.preview();
        List<MergeConflict> conflicts = preview.conflicts();
        return new History.MergePreview(
                namedPreview.graph(),
                body.from(),
                into,
                preview.from().toString(),
                preview.into().toString(),
                GraphViews.counts(preview.counts()),
                rows.captioned(
                        principal,
                        graph,
                        preview.changes(),
                        List.of(preview.from(), preview.into())),
                preview.schemaSteps().stream()
                        .map(step -> ValueTexts.visible(step.description()))
                        .toList(),
                conflicts.stream().map(ConflictViews::conflict).toList(),
                preview.inConflict(),
                preview.violations(),
                preview.isTruncated(),
                conflicts.size() == limit && limit > 0
                        ? Optional.of(conflicts.getLast().id())
                        : Optional.empty());
    }

    static MergeRequest.Heads heads(Optional<String> from, Optional<String> into) {
        return new MergeRequest.Heads(from.map(Parameters::commit), into.map(Parameters::commit));
    }

    private Reply merge(Call call, MergeInGraph request) {
        return merge(call, request.graph(), Source.BRANCH, request.body());
    }

    private Reply pick(Call call, PickRequest request, Source source) {
        History.Pick body = request.body();
        return merge(
                call,
                request.graph(),
                source,
                new Merge(
                        body.commit(),
                        body.on(),
                        body.resolutions(),
                        body.policy(),
                        Optional.empty(),
                        body.ifHead(),
                        body.message()));
    }

    private Reply merge(Call call, String graph, Source source, Merge body) {
        String into = Parameters.branch(body.into());
        Principal principal = call.principal();
        var merge =
                new MergeUseCases.Merge(
                        source,
                        body.from(),
                        into,
                        resolutions(principal, graph, source, body, into),
                        body.policy().flatMap(MergeRoutes::policy),
                        heads(body.ifFrom(), body.ifHead()),
                        body.message().orElse(""),
                        call.key());
        return Progress.written(
                call,
                progress ->
                        audit.refusable(
                                principal,
                                source.verb(),
                                graph,
                                into,
                                () -> merges.merge(principal, graph, merge, progress)));
    }

    private static Optional<MergeRequest.Resolution> policy(String word) {
        return switch (word) {
            case "manual" -> Optional.empty();
            case "ours" -> Optional.of(new MergeRequest.Resolution.Ours());
            case "theirs" -> Optional.of(new MergeRequest.Resolution.Theirs());
            default ->
                    throw Call.invalid(
                            "'%s' is not a policy: expected manual, ours or theirs"
                                    .formatted(word));
        };
    }

    /**
     * The resolutions by the id of the conflict. The request names the entity instead. For a large
     * merge, not all conflicts are listed, so a resolution without a listed conflict is taken as it
     * is.
     */
    private Map<String, MergeRequest.Resolution> resolutions(
            Principal principal, String graph, Source source, Merge body, String into) {
        var resolutions = new LinkedHashMap<String, MergeRequest.Resolution>();
        List<History.Resolution> settled = body.resolutions().orElse(List.of());
        if (settled.isEmpty()) {
            return resolutions;
        }
        var requested =
                new MergeUseCases.Preview(
                        source, body.from(), into, MergeRequest.Heads.ANY, MergePreview.Page.FIRST);
        MergePreview preview = merges.preview(principal, graph, requested).preview();
        Set<String> listed =
                preview.conflicts().stream().map(MergeConflict::id).collect(Collectors.toSet());
        boolean all = preview.inConflict() == listed.size();
        for (History.Resolution each : settled) {
            String id = each.entity() + each.property().map(name -> "." + name).orElse("");
            MergeConflict.requireResolvable(id);
            // in an open graph, :Label.property stands for many conflicts
            boolean isListed =
                    listed.contains(id)
                            || (id.startsWith(":")
                                    && preview.conflicts().stream()
                                            .anyMatch(conflict ->
                                                    conflict.row()
                                                                    .filter(row ->
                                                                            row.labels()
                                                                                    .contains(
                                                                                            each.entity()
                                                                                                    .substring(
                                                                                                            1)))
                                                                    .isPresent()
                                                            && conflict.property()
                                                                    .equals(each.property())));
            if (all && !isListed) {
                throw Call.invalid("There is no conflict of %s to resolve".formatted(id));
            }
            resolutions.put(id, choice(each.take(), each.value()));
        }
        return resolutions;
    }

    /** The choice of a request: a side, or a value. */
    static MergeRequest.Resolution.Choice choice(Optional<String> take, Optional<Object> value) {
        if (value.isPresent()) {
            return new MergeRequest.Resolution.Value(value.get());
        }
        return switch (take.orElse("")) {
            case "ours" -> new MergeRequest.Resolution.Ours();
            case "theirs" -> new MergeRequest.Resolution.Theirs();
            case "base" -> new MergeRequest.Resolution.Base();
            default ->
                    throw Call.invalid("A resolution takes ours, theirs or base, or gives a value");
        };
    }
}
