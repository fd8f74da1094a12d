package dev.hedgerow.core;

import dev.hedgerow.api.FindResult;
import dev.hedgerow.api.History;
import dev.hedgerow.api.Row.Mutate;
import dev.hedgerow.api.RowEndpoints;
import dev.hedgerow.api.RowEndpoints.DiffRequest;
import dev.hedgerow.api.RowEndpoints.FeedRequest;
import dev.hedgerow.api.RowEndpoints.MutateRequest;
import dev.hedgerow.api.RowEndpoints.NodeHistoryRequest;
import dev.hedgerow.api.RowEndpoints.ShowNodeRequest;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.files.RowChange;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** REST routes that write, read and compare rows of a graph. */
public final class RowRoutes {
    private static final int OPS_MAX = 10_000;

    private final RowUseCases rows;

    private final GraphUseCases graphs;

    public RowRoutes(RowUseCases rows, GraphUseCases graphs) {
        this.rows = rows;

        this.graphs = graphs;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(RowEndpoints.MUTATE, this::mutate)
                        .needs(Privilege.WRITE, "write rows")
                        .onlyCommits(),
                Route.of(RowEndpoints.SHOW_NODE, this::node),
                Route.of(RowEndpoints.NODE_HISTORY, this::history),
                Route.of(RowEndpoints.DIFF, this::diff),
                Route.of(RowEndpoints.FEED, this::feed));
    }

    private WriteResult mutate(Call call, MutateRequest request) {
        Mutate body = request.body();
        if (body.ops().isEmpty() || body.ops().size() > OPS_MAX) {
            throw Call.invalid("A mutation needs 'ops', a list of 1 to %d rows".formatted(OPS_MAX));
        }
        var changes = new ArrayList<RowChange>(body.ops().size());
        for (Map<String, @Nullable Object> op : body.ops()) {
            changes.add(RowChanges.read(new SourceLocation("ops", changes.size() + 1L), op));
        }
        var mutation =
                new RowUseCases.Mutation(
                        Parameters.branch(body.on()),
                        changes,
                        body.ifHead().map(GraphUseCases::commit),
                        body.message().orElse(""),
                        call.key());
        WriteResult result = rows.mutate(call.principal(), request.graph(), mutation);
        if (body.wanted().filter("diff"::equals).isPresent()) {
            result =
                    result.withDiff(
                            RowViews.changes(
                                    rows.changes(
                                            call.principal(),
                                            request.graph(),
                                            result.branch(),
                                            GraphUseCases.commit(result.commit()))));
        }
        return result;
    }

    /** Finds a node. A composite key consists of its values, separated by commas. */
    private FindResult.NodeAt node(Call call, ShowNodeRequest request) {
        ViewAddress at = Parameters.view(request.at());
        return rows.node(
                call.principal(),
                request.graph(),
                request.type(),
                nodeKey(request.key()),
                at,
                Parameters.safeNumbers(request.numbers()));
    }

    private History.NodeHistory history(Call call, NodeHistoryRequest request) {
        return rows.history(
                call.principal(),
                request.graph(),
                Parameters.branch(request.on()),
                new EntityKey.NodeKey(request.type(), nodeKey(request.key())),
                request.page());
    }

    private static List<Object> nodeKey(String key) {
        return List.of((Object[]) key.split(",", -1));
    }

    private History.Diff diff(Call call, DiffRequest request) {
        ViewAddress from = ViewAddress.parse(request.from());
        ViewAddress to = Parameters.view(request.to());
        return rows.diff(
                call.principal(), request.graph(), from, to, selection(request.selection()));
    }

    /** The page of changes that the query selects. */
    public static Difference.Selection selection(RowEndpoints.Selection given) {
        return new Difference.Selection(
                given.type(),
                given.op().map(RowRoutes::kind),
                Parameters.nonEmpty(given.after()),
                given.limit());
    }

    private static Change.Kind kind(String op) {
        return switch (op) {
            case "insert" -> Change.Kind.INSERTED;
            case "update" -> Change.Kind.UPDATED;
            case "delete" -> Change.Kind.DELETED;
            default ->
                    throw Call.invalid(
                            "'%s' is not a value of 'op': expected insert, update or delete"
                                    .formatted(op));
        };
    }

    private History.Feed feed(Call call, FeedRequest request) {
        String graph = request.graph();
        String branch = Parameters.branch(request.on());
        CommitTimestamp after =
                request.page().after().map(GraphUseCases::commit).orElse(CommitTimestamp.ZERO);
        var patience = Duration.ofMillis(request.waitMs());
        List<Commit.Changes> commits =
                rows.feed(call.principal(), graph, branch, after, request.page().limit(), patience);
        if (patience.isPositive()) {
            var _ = call.reauthenticate();
        }
        CommitTimestamp next = commits.isEmpty() ? after : commits.getLast().commit().id();
        return new History.Feed(
                graphs.entry(call.principal(), graph).name(),
                branch,
                commits.stream().map(RowRoutes::commit).toList(),
                next.toString());
    }

    private static History.Delta commit(Commit.Changes commit) {
        return new History.Delta(
                commit.commit().id().toString(),
                ResponseFormats.time(commit.commit().time()),
                commit.commit().actor(),
                commit.commit().message(),
                RowViews.plain(commit.changes()));
    }
}
