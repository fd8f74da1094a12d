package dev.hedgerow.server.rest;

import dev.hedgerow.api.Graph;
import dev.hedgerow.api.History;
import dev.hedgerow.api.Row.Mutate;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.exports.Manifest;
import dev.hedgerow.files.RowChange;
import dev.hedgerow.files.RowWriter;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.LineSink;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.ResponseFormats;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.server.rest.view.GraphViews;
import dev.hedgerow.server.rest.view.OperationViews;
import dev.hedgerow.server.rest.view.RowViews;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.GraphUseCases;
import dev.hedgerow.service.Principal;
import dev.hedgerow.service.RowUseCases;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** REST routes that write, find, export and compare rows of a graph. */
final class RowRoutes {
    private static final int OPS_MAX = 10_000;
    private static final int DIFF_MAX = 10_000;
    private static final int WAIT_MAX_MS = 30_000;
    private static final int FLUSH_BYTES = 32 << 10;

    private final RestContext restContext;

    RowRoutes(RestContext restContext) {
        this.restContext = restContext;
    }

    List<Route> routes() {
        return List.of(
                Route.post("/v1/graphs/{graph}/mutate", this::mutate),
                Route.get("/v1/graphs/{graph}/nodes/{type}/{key}", this::node),
                Route.get("/v1/graphs/{graph}/nodes/{type}/{key}/history", this::history),
                Route.get("/v1/graphs/{graph}/export", this::export),
                Route.post("/v1/graphs/{graph}/export", this::startExport),
                Route.get("/v1/graphs/{graph}/diff", this::diff),
                Route.get("/v1/graphs/{graph}/feed", this::feed));
    }

    private Reply mutate(Call call) {
        Principal principal =
                restContext.caller(call.allowQueryParameters(), AccessLevel.WRITE, "write rows");
        Mutate body = call.body(Mutate.class);
        if (body.ops().isEmpty() || body.ops().size() > OPS_MAX) {
            throw Call.invalid("A mutation needs 'ops', a list of 1 to %d rows".formatted(OPS_MAX));
        }
        var rows = new ArrayList<RowChange>(body.ops().size());
        for (Map<String, @Nullable Object> op : body.ops()) {
            rows.add(RowChanges.read(new SourceLocation("ops", rows.size() + 1L), op));
        }
        var mutation =
                new RowUseCases.Mutation(
                        RestContext.branch(body.on()),
                        rows,
                        body.ifHead().map(GraphUseCases::commit),
                        body.message().orElse(""),
                        call.key());
        var namedResult =
                restContext.useCases().rows().mutate(principal, RestContext.graph(call), mutation);
        WriteResult result = RowViews.written(namedResult);
        if (body.wanted().filter("diff"::equals).isPresent()) {
            result =
                    result.withDiff(
                            RowViews.changes(
                                    restContext
                                            .useCases()
                                            .rows()
                                            .changes(
                                                    principal,
                                                    RestContext.graph(call),
                                                    namedResult.branch(),
                                                    namedResult.outcome().commit())));
        }
        return Reply.ok(result);
    }

    /** Finds a node. A composite key consists of its values, separated by commas. */
    private Reply node(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters("at", "numbers"));
        ViewAddress at = RestContext.at(call);
        var found =
                restContext
                        .useCases()
                        .rows()
                        .node(
                                principal,
                                RestContext.graph(call),
                                call.parameter("type"),
                                nodeKey(call),
                                at);
        return Reply.ok(RowViews.node(found, at.toString(), RestContext.safeNumbers(call)));
    }

    private Reply history(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters("on", "limit", "after"));
        int limit = RestContext.limit(call);
        String branch = RestContext.branch(call.given("on"));
        var found =
                restContext
                        .useCases()
                        .rows()
                        .history(
                                principal,
                                RestContext.graph(call),
                                branch,
                                new EntityKey.NodeKey(call.parameter("type"), nodeKey(call)),
                                call.query("after").map(GraphUseCases::commit),
                                limit);
        List<Commit.NodeChange> commits = found.commits();
        Optional<String> next =
                commits.size() == limit
                        ? Optional.of(commits.getLast().commit().id().toString())
                        : Optional.empty();
        return Reply.ok(
                new History.NodeHistory(
                        found.graph(),
                        branch,
                        commits.stream().map(RowRoutes::change).toList(),
                        commits.stream().allMatch(Commit.NodeChange::complete),
                        next));
    }

    private static History.NodeChange change(Commit.NodeChange change) {
        return new History.NodeChange(
                change.commit().id().toString(),
                change.commit().branch(),
                ResponseFormats.time(change.commit().time()),
                change.commit().actor(),
                change.commit().message(),
                RowViews.changes(List.of(change.change())),
                change.merged().stream().map(RowRoutes::change).toList());
    }

    private static List<Object> nodeKey(Call call) {
        return List.of((Object[]) call.parameter("key").split(",", -1));
    }

    private Reply startExport(Call call) {
        Principal principal =
                restContext.caller(
                        call.allowQueryParameters(),
                        AccessLevel.ADMINISTER,
                        "export to a location");
        Graph.StartExport body = call.body(Graph.StartExport.class);
        var started =
                restContext
                        .useCases()
                        .exports()
                        .start(
                                principal,
                                RestContext.graph(call),
                                body.at().map(ViewAddress::parse).orElse(ViewAddress.MAIN),
                                Manifest.Format.parse(body.format().orElse("parquet")),
                                body.to(),
                                call.key());
        return Reply.json(
                202,
                OperationViews.seen(restContext.useCases().operations().show(principal, started)));
    }

    private Reply archive(
            Call call, Principal principal, RowUseCases.Pinned pinned, Manifest.Format format) {
        var exports = restContext.useCases().exports();
        String graph = RestContext.graph(call.allowQueryParameters("at", "format"));
        return new Reply.Archive(
                files ->
                        exports.stream(
                                principal,
                                graph,
                                pinned,
                                format,
                                (name, content) -> {
                                    // an export ends when its token becomes invalid
                                    var _ = restContext.authenticated(call);
                                    files.accept(name, content);
                                }),
                Map.of("Hedgerow-Commit", pinned.commit().toString()));
    }

    private Reply export(Call call) {
        Principal principal =
                restContext.caller(call.allowQueryParameters("at", "numbers", "format"));
        var rows = restContext.useCases().rows();
        String graph = RestContext.graph(call);
        ViewAddress at = RestContext.at(call);
        // the header names the commit, because the head of the branch can change during the
        // export
        var pinned = rows.pin(principal, graph, at, true);
        String format = call.given("format").orElse("jsonl");
        if (!format.equals("jsonl")) {
            return archive(call, principal, pinned, Manifest.Format.parse(format));
        }
        return Reply.lines(
                        lines -> {
                            try (var writer =
                                    new RowWriter(
                                            new Lines(lines, () -> restContext.authenticated(call)),
                                            "export")) {
                                rows.export(principal, graph, pinned, writer);
                            }
                        })
                .with("Hedgerow-Commit", pinned.commit().toString());
    }

    private Reply diff(Call call) {
        Principal principal =
                restContext.caller(
                        call.allowQueryParameters("from", "to", "type", "op", "limit", "after"));
        ViewAddress from =
                call.query("from")
                        .map(ViewAddress::parse)
                        .orElseThrow(() -> Call.invalid("A diff needs 'from', a view"));
        ViewAddress to = call.given("to").map(ViewAddress::parse).orElse(ViewAddress.MAIN);
        var diffResult =
                restContext
                        .useCases()
                        .rows()
                        .diff(principal, RestContext.graph(call), from, to, selection(call));
        Difference difference = diffResult.difference();
        return Reply.ok(
                new History.Diff(
                        diffResult.graph(),
                        difference.from().toString(),
                        difference.to().toString(),
                        GraphViews.counts(difference.counts()),
                        difference.counted(),
                        restContext.changes(
                                principal,
                                call,
                                difference.changes(),
                                difference.to(),
                                difference.from()),
                        difference.truncated(),
                        difference.next()));
    }

    /** The page of changes that the query selects. */
    static Difference.Selection selection(Call call) {
        return new Difference.Selection(
                call.given("type"),
                call.given("op").map(RowRoutes::kind),
                call.query("after"),
                call.intParameter("limit", 0, DIFF_MAX, 100));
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

    private Reply feed(Call call) {
        Principal principal =
                restContext.caller(call.allowQueryParameters("on", "after", "limit", "waitMs"));
        String graph = RestContext.graph(call);
        String branch = RestContext.branch(call.given("on"));
        CommitTimestamp after =
                call.query("after").map(GraphUseCases::commit).orElse(CommitTimestamp.ZERO);
        var patience = Duration.ofMillis(call.intParameter("waitMs", 0, WAIT_MAX_MS, 0));
        List<Commit.Changes> commits =
                restContext
                        .useCases()
                        .rows()
                        .feed(principal, graph, branch, after, RestContext.limit(call), patience);
        if (patience.isPositive()) {
            var _ = restContext.authenticated(call);
        }
        CommitTimestamp next = commits.isEmpty() ? after : commits.getLast().commit().id();
        return Reply.ok(
                new History.Feed(
                        restContext.useCases().graphs().entry(principal, graph).name(),
                        branch,
                        commits.stream().map(RowRoutes::commit).toList(),
                        next.toString()));
    }

    private static History.Delta commit(Commit.Changes commit) {
        return new History.Delta(
                commit.commit().id().toString(),
                ResponseFormats.time(commit.commit().time()),
                commit.commit().actor(),
                commit.commit().message(),
                RowViews.changes(commit.changes()));
    }

    /** Passes the output of a writer to a response, split at line ends. */
    private static final class Lines extends OutputStream {
        private final LineSink sink;
        private final Supplier<Principal> caller;
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();
        private int unflushed;

        Lines(LineSink sink, Supplier<Principal> caller) {
            this.sink = sink;
            this.caller = caller;
        }

        @Override
        public void write(int b) {
            if (b != '\n') {
                line.write(b);
                return;
            }
            unflushed += line.size();
            sink.raw(line.toByteArray());
            line.reset();
            if (unflushed >= FLUSH_BYTES) {
                // an export ends when its token becomes invalid
                var _ = caller.get();
                sink.flush();
                unflushed = 0;
            }
        }
    }
}
