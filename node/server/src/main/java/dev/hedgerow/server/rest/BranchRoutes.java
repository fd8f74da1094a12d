package dev.hedgerow.server.rest;

import dev.hedgerow.api.History;
import dev.hedgerow.api.History.ChangeBranch;
import dev.hedgerow.api.History.CreateBranch;
import dev.hedgerow.api.History.RevertTo;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.server.rest.view.GraphViews;
import dev.hedgerow.server.rest.view.RowViews;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.BranchUseCases;
import dev.hedgerow.service.GraphUseCases;
import dev.hedgerow.service.Principal;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** REST routes {@code /v1/graphs/{graph}/branches}, {@code /tags} and {@code /commits}. */
final class BranchRoutes {
    private final RestContext restContext;

    BranchRoutes(RestContext restContext) {
        this.restContext = restContext;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/v1/graphs/{graph}/branches", this::list),
                Route.post("/v1/graphs/{graph}/branches", this::create),
                Route.put("/v1/graphs/{graph}/branches/{branch}", this::change),
                Route.delete("/v1/graphs/{graph}/branches/{branch}", this::delete),
                Route.get("/v1/graphs/{graph}/tags", this::tags),
                Route.post("/v1/graphs/{graph}/tags", this::createTag),
                Route.delete("/v1/graphs/{graph}/tags/{tag}", this::deleteTag),
                Route.get("/v1/graphs/{graph}/commits", this::commits),
                Route.post("/v1/graphs/{graph}/revert-to", this::revertTo));
    }

    private BranchUseCases branches() {
        return restContext.useCases().branches();
    }

    /** The name of the graph. The request can have its id. */
    private String name(Principal principal, Call call) {
        return restContext.useCases().graphs().entry(principal, RestContext.graph(call)).name();
    }

    private Reply list(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters("limit", "after"));
        int limit = RestContext.limit(call);
        String graph = name(principal, call);
        List<Branch> branches = branches().list(principal, graph, call.query("after"), limit);
        var views =
                branches.stream()
                        .map(branch -> branches().details(principal, graph, branch))
                        .map(branch -> GraphViews.branch(graph, branch))
                        .toList();
        Optional<String> next =
                branches.size() == limit
                        ? Optional.of(branches.getLast().name())
                        : Optional.empty();
        return Reply.ok(new History.Branches(graph, views, next));
    }

    private Reply create(Call call) {
        Principal principal =
                restContext.caller(
                        call.allowQueryParameters(), AccessLevel.WRITE, "create a branch");
        CreateBranch body = call.body(CreateBranch.class);
        ViewAddress from = body.from().map(ViewAddress::parse).orElse(ViewAddress.MAIN);
        String graph = name(principal, call);
        Branch branch = branches().create(principal, graph, body.name(), from, call.key());
        return Reply.json(
                201, GraphViews.branch(graph, branches().details(principal, graph, branch)));
    }

    private Reply change(Call call) {
        Principal principal =
                restContext.caller(
                        call.allowQueryParameters(), AccessLevel.ADMINISTER, "protect a branch");
        ChangeBranch body = call.body(ChangeBranch.class);
        String graph = name(principal, call);
        return Reply.ok(
                GraphViews.branch(
                        graph,
                        branches()
                                .protect(
                                        principal,
                                        graph,
                                        call.parameter("branch"),
                                        body.isProtected(),
                                        body.allowSelfMerge().orElse(false),
                                        call.key())));
    }

    private Reply delete(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        var deletedBranch =
                branches()
                        .delete(
                                principal,
                                RestContext.graph(call),
                                call.parameter("branch"),
                                call.key());
        return Reply.ok(
                new History.Branch(
                        deletedBranch.graph(),
                        deletedBranch.branch(),
                        deletedBranch.head().toString(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        false,
                        false,
                        Optional.empty(),
                        0,
                        0,
                        Optional.empty(),
                        List.of(),
                        Optional.empty()));
    }

    private Reply tags(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters("limit", "after"));
        int limit = RestContext.limit(call);
        String graph = name(principal, call);
        List<History.Tag> tags =
                branches().tags(principal, graph, call.query("after"), limit).stream()
                        .map(tag -> tag(graph, tag))
                        .toList();
        return Reply.ok(
                new History.Tags(
                        graph,
                        tags,
                        tags.size() == limit
                                ? Optional.of(tags.getLast().name())
                                : Optional.empty()));
    }

    private Reply createTag(Call call) {
        Principal principal =
                restContext.caller(call.allowQueryParameters(), AccessLevel.WRITE, "create a tag");
        History.CreateTag body = call.body(History.CreateTag.class);
        ViewAddress at = body.at().map(ViewAddress::parse).orElse(ViewAddress.MAIN);
        String graph = name(principal, call);
        return Reply.json(
                201,
                tag(
                        graph,
                        branches()
                                .createTag(
                                        principal,
                                        graph,
                                        body.name(),
                                        at,
                                        body.message().orElse(""),
                                        call.key())));
    }

    private Reply deleteTag(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        String graph = name(principal, call);
        String name = call.parameter("tag");
        return Reply.ok(
                new History.DeletedTag(
                        graph,
                        name,
                        branches().deleteTag(principal, graph, name, call.key()).toString()));
    }

    private static History.Tag tag(String graph, Branch.Tag tag) {
        return new History.Tag(
                graph,
                tag.name(),
                tag.commit().toString(),
                tag.created().instant(),
                tag.actor(),
                tag.message());
    }

    private Reply commits(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters("on", "limit", "after"));
        int limit = RestContext.limit(call);
        String graph = name(principal, call);
        String branch = RestContext.branch(call.given("on"));
        Optional<CommitTimestamp> before = call.query("after").map(GraphUseCases::commit);
        List<Commit> commits = branches().log(principal, graph, branch, before, limit);
        Optional<String> next =
                commits.size() == limit
                        ? Optional.of(commits.getLast().id().toString())
                        : Optional.empty();
        Set<CommitTimestamp> gone =
                restContext.useCases().storage().unreadable(principal, graph, commits);
        return Reply.ok(
                new History.Log(
                        graph,
                        branch,
                        commits.stream()
                                .map(each -> GraphViews.commit(each, !gone.contains(each.id())))
                                .toList(),
                        next));
    }

    private Reply revertTo(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        RevertTo body = call.body(RevertTo.class);
        String graph = RestContext.graph(call);
        var revert =
                new BranchUseCases.RevertTo(
                        RestContext.branch(body.on()),
                        body.at(),
                        body.ifHead().map(GraphUseCases::commit),
                        body.message().orElse(""),
                        call.key());
        if (body.preview().orElse(false)) {
            return Reply.ok(
                    RowViews.previewed(branches().previewRevertTo(principal, graph, revert)));
        }
        return MergeRoutes.written(
                call,
                progress ->
                        RowViews.written(branches().revertTo(principal, graph, revert, progress)));
    }
}
