package dev.hedgerow.core.branch;

import dev.hedgerow.api.BranchEndpoints;
import dev.hedgerow.api.BranchEndpoints.CreateTagRequest;
import dev.hedgerow.api.BranchEndpoints.OfTag;
import dev.hedgerow.api.BranchEndpoints.PageOfGraph;
import dev.hedgerow.api.History;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.IdempotentExecutor;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import java.util.List;
import java.util.Optional;

/** Lists, creates and deletes tags. */
public record TagResource(Authorizer authorizer, IdempotentExecutor once) {
    private static final String CREATE_TAG = "create a tag";
    private static final String DELETE_TAG = "delete a tag";

    public List<Route> routes() {
        return List.of(
                Route.of(BranchEndpoints.LIST_TAGS, this::list),
                Route.of(BranchEndpoints.CREATE_TAG, this::create)
                        .needs(Privilege.WRITE, CREATE_TAG)
                        .unaudited("It names its creator, and its deletion has an entry"),
                Route.of(BranchEndpoints.DELETE_TAG, this::delete)
                        .needs(Privilege.ADMINISTER, DELETE_TAG));
    }

    private History.Tags list(Call call, PageOfGraph request) {
        Graph graph =
                authorizer.graph(call.principal(), Privilege.READ, "list tags", request.graph());
        List<History.Tag> tags =
                graph.tags(request.page().after(), request.page().limit()).stream()
                        .map(tag -> view(graph, tag))
                        .toList();
        return new History.Tags(
                graph.entry().name(), tags, request.page().next(tags, History.Tag::name));
    }

    private History.Tag create(Call call, CreateTagRequest request) {
        var body = request.body();
        return create(
                call.principal(),
                request.graph(),
                body.name(),
                Parameters.view(body.at()),
                body.message().orElse(""),
                call.key());
    }

    /** Tags a view. The grant must cover its name like that of a branch. */
    public History.Tag create(
            Principal principal,
            String graph,
            String name,
            ViewAddress at,
            String message,
            Optional<String> key) {
        Graph open = authorizer.graph(principal, Privilege.WRITE, CREATE_TAG, graph);
        authorizer.checkBranch(principal, Privilege.WRITE, CREATE_TAG, open.entry(), name);
        var tag = CreateBranch.of(name, principal.actor()).from(at);
        var _ =
                once.of(open.id())
                        .execute(
                                principal,
                                key,
                                "tag %s %s %s\n%s".formatted(open.id(), name, at, message),
                                tx -> {
                                    open.createTag(tx, tag, message, Engine.TAGS);
                                    return name;
                                });
        return view(open, open.tag(name));
    }

    /**
     * Deletes a tag. Its commit can then become unreadable, so this needs the right to administer.
     */
    private History.DeletedTag delete(Call call, OfTag request) {
        Principal principal = call.principal();
        String name = request.tag();
        Graph open = authorizer.graph(principal, Privilege.ADMINISTER, DELETE_TAG, request.graph());
        authorizer.checkBranch(principal, Privilege.ADMINISTER, DELETE_TAG, open.entry(), name);
        var deleted =
                once.of(open.id())
                        .execute(
                                call,
                                "delete tag %s %s".formatted(open.id(), name),
                                tx -> open.deleteTag(tx, name).commit().toString());
        open.purgeDeletedBranches();
        return new History.DeletedTag(open.entry().name(), name, deleted.text());
    }

    private static History.Tag view(Graph graph, Branch.Tag tag) {
        return new History.Tag(
                graph.entry().name(),
                tag.name(),
                tag.commit().toString(),
                tag.created().instant(),
                tag.actor(),
                tag.message());
    }
}
