package dev.hedgerow.server.rest;

import dev.hedgerow.api.History;
import dev.hedgerow.api.History.Merge;
import dev.hedgerow.api.History.PreviewMerge;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Source;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.EventSink;
import dev.hedgerow.server.http.Problems;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.server.rest.view.ConflictViews;
import dev.hedgerow.server.rest.view.GraphViews;
import dev.hedgerow.server.rest.view.RowViews;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.GraphUseCases;
import dev.hedgerow.service.MergeUseCases;
import dev.hedgerow.service.Principal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * REST routes that preview and execute three-way merges: {@code /v1/graphs/{graph}/merge}, {@code
 * /revert} and {@code /cherry-pick}.
 */
final class MergeRoutes {
    private final RestContext restContext;

    MergeRoutes(RestContext restContext) {
        this.restContext = restContext;
    }

    List<Route> routes() {
        return List.of(
                Route.post("/v1/graphs/{graph}/merge", this::merge),
                Route.post("/v1/graphs/{graph}/merge/preview", this::preview),
                Route.post("/v1/graphs/{graph}/merge/unify", this::unify),
                Route.post("/v1/graphs/{graph}/revert", call -> pick(call, Source.REVERT)),
                Route.post(
                        "/v1/graphs/{graph}/revert/preview",
                        call -> previewPick(call, Source.REVERT)),
                Route.post(
                        "/v1/graphs/{graph}/cherry-pick", call -> pick(call, Source.CHERRY_PICK)),
                Route.post(
                        "/v1/graphs/{graph}/cherry-pick/preview",
                        call -> previewPick(call, Source.CHERRY_PICK)));
    }

    private Reply preview(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        return preview(call, principal, Source.BRANCH, call.body(PreviewMerge.class));
    }

    private Reply unify(Call call) {
        Principal principal =
                restContext.caller(
                        call.allowQueryParameters(), AccessLevel.WRITE, "unify duplicates");
        History.Unify body = call.body(History.Unify.class);

        return Reply.ok(
                RowViews.written(
                        restContext
                                .useCases()
                                .rows()
                                .unify(
                                        principal,
                                        RestContext.graph(call),
                                        body.from(),
                                        RestContext.branch(body.into()),
                                        body.message(),
                                        call.key())));
    }

    private Reply previewPick(Call call, Source source) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        History.PreviewPick body = call.body(History.PreviewPick.class);
        return preview(
                call,
                principal,
                source,
                new PreviewMerge(
                        body.commit(),
                        body.on(),
                        Optional.empty(),
                        Optional.empty(),
                        body.limit(),
                        body.after()));
    }

    private Reply preview(Call call, Principal principal, Source source, PreviewMerge body) {
        String into = RestContext.branch(body.into());
        int limit = body.limit().orElse(MergeConflict.LISTED_MAX);
        if (limit < 0 || limit > MergeConflict.LISTED_MAX) {
            throw Call.invalid("'limit' is 0 to %d".formatted(MergeConflict.LISTED_MAX));
        }
        var listing = new MergePreview.Page(MergePreview.Page.FIRST.changes(), limit, body.after());
        var requested =
                new MergeUseCases.Preview(
                        source, body.from(), into, heads(body.ifFrom(), body.ifHead()), listing);
        var namedPreview =
                restContext
                        .useCases()
                        .merges()
                        .preview(principal, RestContext.graph(call), requested);
        MergePreview preview = namedPreview.preview();
        List<MergeConflict> conflicts = preview.conflicts();
        return Reply.ok(
                new History.MergePreview(
                        namedPreview.graph(),
                        body.from(),
                        into,
                        preview.from().toString(),
                        preview.into().toString(),
                        GraphViews.counts(preview.counts()),
                        restContext.changes(
                                principal, call, preview.changes(), preview.from(), preview.into()),
                        namedPreview.schema(),
                        conflicts.stream().map(ConflictViews::conflict).toList(),
                        preview.inConflict(),
                        preview.violations(),
                        preview.isTruncated(),
                        conflicts.size() == limit && limit > 0
                                ? Optional.of(conflicts.getLast().id())
                                : Optional.empty()));
    }

    static MergeRequest.Heads heads(Optional<String> from, Optional<String> into) {
        return new MergeRequest.Heads(
                from.map(GraphUseCases::commit), into.map(GraphUseCases::commit));
    }

    private Reply merge(Call call) {
        Principal principal =
                restContext.caller(call.allowQueryParameters(), AccessLevel.WRITE, "merge");
        return merge(call, principal, Source.BRANCH, call.body(Merge.class));
    }

    private Reply pick(Call call, Source source) {
        Principal principal =
                restContext.caller(call.allowQueryParameters(), AccessLevel.WRITE, source.verb());
        History.Pick body = call.body(History.Pick.class);
        return merge(
                call,
                principal,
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

    private Reply merge(Call call, Principal principal, Source source, Merge body) {
        String into = RestContext.branch(body.into());
        String graph = RestContext.graph(call);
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
        return written(
                call,
                progress ->
                        written(
                                restContext
                                        .useCases()
                                        .merges()
                                        .merge(principal, graph, merge, progress),
                                into));
    }

    /** The result of a write that may take long. Clients that accept events get its progress. */
    static Reply written(Call call, Function<MergeRequest.Progress, WriteResult> write) {
        if (!call.accepts("text/event-stream")) {
            return Reply.ok(write.apply(_ -> {}));
        }
        return Reply.events(events -> {
            try {
                events.send("written", write.apply(rows -> progress(events, rows)));
            } catch (HedgerowException e) {
                events.send("problem", Problems.document(e));
            }
        });
    }

    private static void progress(EventSink events, long rows) {
        events.send(
                "progress", new Operation.Progress(rows, Optional.of(0L), "rows", "of this step"));
    }

    static WriteResult written(MergeUseCases.Merged merged, String into) {
        return switch (merged.outcome()) {
            case MergeOutcome.Merged(CommitTimestamp commit, Counts counts, boolean replayed) ->
                    written(merged.graph(), into, commit, counts, replayed);
            case MergeOutcome.UpToDate(CommitTimestamp head) ->
                    written(merged.graph(), into, head, Counts.NONE, false);
            case MergeOutcome.Conflicts conflicts -> throw refused(conflicts);
            case MergeOutcome.Rejected(var violations, long total) ->
                    throw HedgerowException.refused(
                            Failure.ROWS_INVALID,
                            "The merged rows would break %s; nothing was merged"
                                    .formatted(total == 1 ? "a rule" : total + " rules"),
                            violations);
            case MergeOutcome.HeadMoved(String branch, CommitTimestamp head) ->
                    throw MergeUseCases.moved(branch, head);
        };
    }

    private static HedgerowException refused(MergeOutcome.Conflicts conflicts) {
        int listed = conflicts.conflicts().size();
        return HedgerowException.of(
                Failure.MERGE_CONFLICT,
                "%d %s%s; nothing was merged, each needs a resolution%s%s"
                        .formatted(
                                conflicts.total(),
                                conflicts.total() == 1 ? "conflict" : "conflicts",
                                listed < conflicts.total()
                                        ? ", the first %d listed".formatted(listed)
                                        : "",
                                listed < conflicts.total() ? ", or a policy for all" : "",
                                conflicts.conflicts().stream()
                                                .map(MergeConflict::kind)
                                                .anyMatch(kind ->
                                                        kind == MergeConflict.Kind.DUPLICATE
                                                                || kind
                                                                        == MergeConflict.Kind
                                                                                .ID_COLLISION)
                                        ? "; no policy resolves a duplicate or an id collision: see its problem"
                                        : ""),
                Map.of(
                        "conflicts",
                        conflicts.conflicts().stream().map(ConflictViews::conflict).toList()));
    }

    private static WriteResult written(
            String graph, String branch, CommitTimestamp commit, Counts counts, boolean replayed) {
        return WriteResult.committed(
                graph, branch, commit.toString(), GraphViews.counts(counts), replayed);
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
        MergePreview preview =
                restContext.useCases().merges().preview(principal, graph, requested).preview();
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
