package dev.hedgerow.core;

import dev.hedgerow.api.BranchEndpoints;
import dev.hedgerow.api.BranchEndpoints.ChangeBranchRequest;
import dev.hedgerow.api.BranchEndpoints.CreateBranchRequest;
import dev.hedgerow.api.BranchEndpoints.CreateTagRequest;
import dev.hedgerow.api.BranchEndpoints.ListCommitsRequest;
import dev.hedgerow.api.BranchEndpoints.OfBranch;
import dev.hedgerow.api.BranchEndpoints.OfTag;
import dev.hedgerow.api.BranchEndpoints.PageOfGraph;
import dev.hedgerow.api.BranchEndpoints.RevertToRequest;
import dev.hedgerow.api.History;
import dev.hedgerow.api.History.ChangeBranch;
import dev.hedgerow.api.History.CreateBranch;
import dev.hedgerow.api.History.RevertTo;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** REST routes {@code /v1/graphs/{graph}/branches}, {@code /tags} and {@code /commits}. */
final class BranchRoutes {
    private final GraphUseCases graphs;
    private final BranchUseCases branches;
    private final StorageUseCases storage;

    BranchRoutes(GraphUseCases graphs, BranchUseCases branches, StorageUseCases storage) {
        this.graphs = graphs;
        this.branches = branches;
        this.storage = storage;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(BranchEndpoints.LIST_BRANCHES, this::list),
                Route.of(BranchEndpoints.CREATE_BRANCH, this::create)
                        .needs(Privilege.WRITE, "create a branch")
                        .unaudited("It names its creator, and its deletion has an entry"),
                Route.of(BranchEndpoints.CHANGE_BRANCH, this::change)
                        .needs(Privilege.ADMINISTER, "protect a branch")
                        .auditedByItself(),
                Route.of(BranchEndpoints.DELETE_BRANCH, this::delete)
                        .needs(Privilege.WRITE, "delete a branch")
                        .auditedByItself(),
                Route.of(BranchEndpoints.LIST_TAGS, this::tags),
                Route.of(BranchEndpoints.CREATE_TAG, this::createTag)
                        .needs(Privilege.WRITE, "create a tag")
                        .unaudited("It names its creator, and its deletion has an entry"),
                Route.of(BranchEndpoints.DELETE_TAG, this::deleteTag)
                        .needs(Privilege.ADMINISTER, "delete a tag"),
                Route.of(BranchEndpoints.LIST_COMMITS, this::commits),
                Route.replying(BranchEndpoints.REVERT_TO, this::revertTo)
                        .needs(Privilege.READ, "revert")
                        .onlyCommits());
    }

    /** The name of the graph. The request can have its id. */
    private String name(Principal principal, String graph) {
        return graphs.entry(principal, graph).name();
    }

    private History.Branches list(Call call, PageOfGraph request) {
        Principal principal = call.principal();
        int limit = request.page().limit();
        String graph = name(principal, request.graph());
        List<Branch> page = branches.list(principal, graph, request.page().after(), limit);
        var views =
                page.stream().map(branch -> branches.details(principal, graph, branch)).toList();

        Optional<String> next = request.page().next(page, last -> last.name());
        return new History.Branches(graph, views, next);
    }

    private History.Branch create(Call call, CreateBranchRequest request) {
        Principal principal = call.principal();
        CreateBranch body = request.body();
        ViewAddress from = Parameters.view(body.from());
        String graph = name(principal, request.graph());
        Branch branch =
                branches.create(principal, graph, body.name(), from, body.lifetime(), call.key());
        return branches.details(principal, graph, branch);
    }

    private History.Branch change(Call call, ChangeBranchRequest request) {
        ChangeBranch body = request.body();
        String graph = name(call.principal(), request.graph());
        return branches.protect(
                call.principal(),
                graph,
                request.branch(),
                body.isProtected(),
                body.allowSelfMerge().orElse(false),
                body.approvals(),
                call.key());
    }

    private History.Branch delete(Call call, OfBranch request) {
        return branches.delete(call.principal(), request.graph(), request.branch(), call.key());
    }

    private History.Tags tags(Call call, PageOfGraph request) {
        int limit = request.page().limit();
        String graph = name(call.principal(), request.graph());
        List<History.Tag> tags =
                branches.tags(call.principal(), graph, request.page().after(), limit).stream()
                        .map(tag -> tag(graph, tag))
                        .toList();
        return new History.Tags(graph, tags, request.page().next(tags, last -> last.name()));
    }

    private History.Tag createTag(Call call, CreateTagRequest request) {
        History.CreateTag body = request.body();
        ViewAddress at = Parameters.view(body.at());
        String graph = name(call.principal(), request.graph());
        return tag(
                graph,
                branches.createTag(
                        call.principal(),
                        graph,
                        body.name(),
                        at,
                        body.message().orElse(""),
                        call.key()));
    }

    private History.DeletedTag deleteTag(Call call, OfTag request) {
        String graph = name(call.principal(), request.graph());
        String name = request.tag();
        return new History.DeletedTag(
                graph,
                name,
                branches.deleteTag(call.principal(), graph, name, call.key()).toString());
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

    private History.Log commits(Call call, ListCommitsRequest request) {
        Principal principal = call.principal();
        int limit = request.page().limit();
        String graph = name(principal, request.graph());
        String branch = Parameters.branch(request.on());
        Optional<CommitTimestamp> before = request.page().after().map(GraphUseCases::commit);
        List<Commit> commits = branches.log(principal, graph, branch, before, limit);
        Optional<String> next = request.page().next(commits, last -> last.id().toString());
        Set<CommitTimestamp> gone = storage.unreadable(principal, graph, commits);
        return new History.Log(
                graph,
                branch,
                commits.stream()
                        .map(each -> GraphViews.commit(each, !gone.contains(each.id())))
                        .toList(),
                next);
    }

    private Reply revertTo(Call call, RevertToRequest request) {
        RevertTo body = request.body();
        String graph = request.graph();
        var revert =
                new BranchUseCases.RevertTo(
                        Parameters.branch(body.on()),
                        body.at(),
                        body.ifHead().map(GraphUseCases::commit),
                        body.message().orElse(""),
                        call.key());
        if (body.preview().orElse(false)) {
            return Reply.ok(branches.previewRevertTo(call.principal(), graph, revert));
        }
        return Progress.written(
                call, progress -> branches.revertTo(call.principal(), graph, revert, progress));
    }
}
