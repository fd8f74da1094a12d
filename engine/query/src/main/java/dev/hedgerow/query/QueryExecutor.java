package dev.hedgerow.query;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.columns.GraphVersions;
import dev.hedgerow.columns.MergedVersion;
import dev.hedgerow.columns.WritableVersion;
import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.QueryLimits;
import dev.hedgerow.cypher.RowSink;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.query.Queries.WriteAttempt;
import dev.hedgerow.query.admission.WorkScheduler;
import dev.hedgerow.query.admission.WriteTurns;
import dev.hedgerow.query.compare.CountedRows;
import dev.hedgerow.query.compare.ResultComparison;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Executes queries: waits for admission, resolves the snapshot, runs the plan, and commits the
 * write set optimistically.
 */
final class QueryExecutor {
    private static final Duration CHECK_MAX = Duration.ofSeconds(10);

    private final GraphVersions versions;
    private final Releases releases;
    private final RunningQueries running;
    private final Cypher cypher;
    private final PlanCache plans;
    private final WorkScheduler scheduler;
    private final WriteRetries retries;
    private final SlowQueryLog log;
    private final Environment environment;
    private final Clock clock;

    QueryExecutor(
            GraphVersions versions,
            Releases releases,
            RunningQueries running,
            SlowQueryLog log,
            WorkScheduler scheduler,
            Environment environment) {
        this.versions = versions;
        this.releases = releases;
        this.running = running;
        this.cypher = new Cypher(environment);
        this.plans = new PlanCache(cypher);
        this.clock = environment.clock();
        this.scheduler = scheduler;
        this.retries = new WriteRetries(environment);
        this.log = log;
        this.environment = environment;
    }

    /** A request with its deadline, the way to cancel it, and its measurements. */
    private record Call(
            Graph graph,
            ViewAddress at,
            QueryRequest request,
            Deadline deadline,
            Cancellation cancellation,
            SlowQueryLog.Entry log,
            ResourceAccount account) {
        Call with(Cancellation other, SlowQueryLog.Entry measured, ResourceAccount admitted) {
            return new Call(graph, at, request, deadline, other, measured, admitted);
        }
    }

    /** Runs work when the call gets a slot. The work gets the call with its account. */
    private <T> T admitted(Call call, Function<Call, T> work) {
        return scheduler.run(
                call.request().owner(),
                call.graph().id().value(),
                call.deadline(),
                account -> work.apply(call.with(call.cancellation(), call.log(), account)));
    }

    private Call call(
            Graph graph, ViewAddress at, QueryRequest request, Cancellation cancellation) {
        return call(graph, at, request, cancellation, log.begin(graph, request));
    }

    private Call call(
            Graph graph,
            ViewAddress at,
            QueryRequest request,
            Cancellation cancellation,
            SlowQueryLog.Entry measured) {
        Deadline deadline = clock.deadline(request.limits().timeout());
        return new Call(
                graph, at, request, deadline, cancellation, measured, ResourceAccount.UNLIMITED);
    }

    QueryAnswer run(Graph graph, ViewAddress at, QueryRequest request, WriteAccess access) {
        try (var entry = running.begin(graph, request);
                var measured = log.begin(graph, request)) {
            WriteAccess recorded =
                    branch -> {
                        WriteAccess.Author author = access.allow(branch);
                        entry.changes(branch);
                        return author;
                    };
            Call call = call(graph, at, request, entry.cancellation(), measured);
            QueryAnswer answer = run(call, recorded);
            measured.ended(answer.rows().size());
            return answer;
        }
    }

    private QueryAnswer run(Call call, WriteAccess access) {
        Supplier<Result> execution = () -> admitted(call, each -> execute(each, access));
        return switch (execution.get()) {
            case Result.Answer(QueryAnswer answer) -> answer;
            case Result.Changes(Update first) ->
                    retries.run(
                            new WriteTurns.Branch(call.graph().id(), first.branch()),
                            new WriteTurns.WaitLimit(
                                    call.deadline(), call.cancellation()::isRequested),
                            first.attempt(call.graph(), versions),
                            () ->
                                    switch (execution.get()) {
                                        case Result.Answer(QueryAnswer replayed) ->
                                                WriteAttempt.done(replayed);
                                        case Result.Changes(Update next) ->
                                                next.attempt(call.graph(), versions);
                                    });
        };
    }

    WriteRetries retries() {
        return retries;
    }

    /** The result of one execution. */
    private sealed interface Result {
        record Answer(QueryAnswer answer) implements Result {}

        record Changes(Update update) implements Result {}
    }

    private Result execute(Call call, WriteAccess access) {
        GraphVersion version = version(call);
        PreparedQuery query = prepare(call, version, each -> prepare(call, each));
        if (query.isUpdate()) {
            return update(call, access);
        }
        requireCommit(version, call.request().minCommit());
        var rows = new ResultRows(call.request().limits(), false, call.account());
        return new Result.Answer(run(call, query, version, version.data(), rows));
    }

    private Result update(Call call, WriteAccess access) {
        if (!(call.at() instanceof ViewAddress.Head(String branch))) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The query changes the graph, but '%s' is not a branch. Only branches change."
                            .formatted(call.at()));
        }
        QueryRequest request = call.request();
        if (request.merged().isPresent()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST, "A query on the preview of a merge cannot change it.");
        }
        WriteAccess.Author author = access.allow(branch);
        GraphVersion version = version(call, call.at());
        requireCommit(version, request.minCommit());
        PreparedQuery query = prepare(call, version);
        var rows = new ResultRows(request.limits(), true, call.account());
        Optional<WriteOutcome.Committed> earlier =
                author.idempotencyKey()
                        .flatMap(key -> call.graph().replay(key, branch, Update.text(request)));
        if (earlier.isPresent()) {
            return new Result.Answer(answer(query, version, rows, 0).committedAs(earlier.get()));
        }
        var writable = new WritableVersion(version, environment);
        QueryAnswer answer = run(call, query, version, writable.data(), rows);
        WritableVersion.Changes changes = writable.finish();
        return new Result.Changes(
                new Update(branch, request, author, changes, answer.of(changes.version())));
    }

    /** Texts that are still being written are checked, so no plan is kept. */
    QueryCheck check(Graph graph, ViewAddress at, String text, String owner) {
        var limits = QueryRequest.Limits.INTERACTIVE.withTimeout(CHECK_MAX);
        var request = new QueryRequest(text, Map.of(), Optional.empty(), limits).chargedTo(owner);
        return admitted(
                call(graph, at, request, new Cancellation()),
                call -> {
                    List<String> parameters = List.of();
                    try {
                        parameters = cypher.parameters(text);
                        PreparedQuery query =
                                prepare(
                                        call,
                                        version(call),
                                        each ->
                                                cypher.prepare(
                                                        text,
                                                        each.data(),
                                                        Set.of(),
                                                        call.deadline(),
                                                        call.account()));
                        return new QueryCheck(
                                query.columns(), parameters, query.isUpdate(), List.of());
                    } catch (HedgerowException e) {
                        var problem = QueryCheck.Problem.of(e, text);
                        return new QueryCheck(List.of(), parameters, false, List.of(problem));
                    }
                });
    }

    private PreparedQuery prepare(Call call, GraphVersion version) {
        PreparedQuery query =
                plans.prepare(
                        call.graph().id(),
                        version,
                        call.request(),
                        call.deadline(),
                        call.account());
        call.log().planned(query);
        return query;
    }

    /** Plans a query for what readers see, and one that writes for the head, where it runs. */
    private PreparedQuery prepare(
            Call call, GraphVersion read, Function<GraphVersion, PreparedQuery> planner) {
        try {
            return planner.apply(read);
        } catch (HedgerowException e) {
            if (e.failure() != Failure.CYPHER_INVALID
                    || call.request().merged().isPresent()
                    || !(call.at() instanceof ViewAddress.Head(String branch))
                    || call.graph().schema(branch).version() == read.schema().version()) {
                throw e;
            }
            PreparedQuery atHead = planner.apply(version(call, call.at()));
            if (!atHead.isUpdate()) {
                throw e;
            }
            return atHead;
        }
    }

    private GraphVersion version(Call call) {
        if (call.request().merged().isPresent()) {
            return merged(call, call.request().merged().get());
        }
        return releases.read(call.graph(), call.at(), at -> version(call, at));
    }

    private GraphVersion version(Call call, ViewAddress at) {
        return versions.get(call.graph(), at, call.deadline(), call.account());
    }

    private GraphVersion merged(Call call, String from) {
        if (call.at() instanceof ViewAddress.Head(String into)) {
            MergedVersion merged =
                    call.account()
                            .offCpu(() ->
                                    versions.merged(
                                            call.graph(),
                                            MergeRequest.of(from, into, ""),
                                            call.deadline()));
            long conflicts = merged.preview().inConflict();
            if (conflicts > 0) {
                throw HedgerowException.of(
                        Failure.MERGE_CONFLICT,
                        "The merge of '%s' into '%s' has %d conflicts. Resolve them first."
                                .formatted(from, into, conflicts));
            }
            return merged.result();
        }
        throw HedgerowException.of(
                Failure.INVALID_REQUEST,
                "A merge changes a branch, and '%s' is none.".formatted(call.at()));
    }

    private static void requireCommit(GraphVersion version, Optional<CommitTimestamp> wanted) {
        if (wanted.isPresent() && wanted.get().isAfter(version.commit())) {
            throw HedgerowException.of(
                    Failure.BEHIND,
                    "Readers see the commit %s, not yet %s. Is a release pinned?"
                            .formatted(version.commit(), wanted.get()));
        }
    }

    /** The newest commit of a branch, also if a release is pinned, or the version of a view. */
    Comparison.Versions pair(Graph graph, ViewAddress from, ViewAddress to, Deadline deadline) {
        return new Comparison.Versions(
                versions.get(graph, from, deadline),
                versions.get(graph, to, deadline),
                Optional.empty());
    }

    Comparison.Versions pair(
            Graph graph, Optional<ViewAddress> from, MergeRequest merge, Deadline deadline) {
        MergedVersion merged = versions.merged(graph, merge, deadline);
        GraphVersion before =
                from.isPresent() ? versions.get(graph, from.get(), deadline) : merged.base();
        return new Comparison.Versions(before, merged.result(), Optional.of(merged.preview()));
    }

    /** Runs work with one query that only reads, on versions that stay the same. */
    private <T> T pinned(
            Graph graph, GraphVersion version, QueryRequest request, Function<Call, T> work) {
        try (var entry = running.begin(graph, request);
                var measured = log.begin(graph, request)) {
            var at = new ViewAddress.AtCommit(version.commit());
            return admitted(call(graph, at, request, entry.cancellation(), measured), work);
        }
    }

    /** Returns the columns. */
    private List<String> read(Call call, GraphVersion version, RowSink rows) {
        PreparedQuery query = prepareRead(call, version);
        execute(call, query, version, version.data(), rows);
        return query.columns();
    }

    private PreparedQuery prepareRead(Call call, GraphVersion version) {
        PreparedQuery query = prepare(call, version);
        if (query.isUpdate()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The query changes the graph, and only queries that read are allowed here.");
        }
        return query;
    }

    void requireRead(Graph graph, ViewAddress at, QueryRequest request) {
        var _ =
                admitted(
                        call(graph, at, request, new Cancellation()),
                        call -> prepareRead(call, version(call, at)));
    }

    boolean isValid(Graph graph, GraphVersion version, QueryRequest request) {
        var at = new ViewAddress.AtCommit(version.commit());
        Call call = call(graph, at, request, new Cancellation());
        try {
            var _ = admitted(call, each -> prepareRead(each, version));
            return true;
        } catch (HedgerowException e) {
            if (e.failure() == Failure.CYPHER_INVALID) {
                return false;
            }
            throw e;
        }
    }

    boolean hasRows(Graph graph, GraphVersion version, QueryRequest request) {
        return pinned(
                graph,
                version,
                request,
                call -> {
                    var rows =
                            new ResultRows(request.limits().withMaxRows(1), false, call.account());
                    var _ = read(call, version, rows);
                    call.log().ended(rows.rows().size());
                    // a row can be too large to be kept
                    return !rows.rows().isEmpty() || rows.isTruncated();
                });
    }

    Comparison compare(Graph graph, Comparison.Versions versions, QueryRequest request, int limit) {
        var both = request.limits().withTimeout(request.limits().timeout().multipliedBy(2));
        var longer =
                new QueryRequest(request.cypher(), request.parameters(), Optional.empty(), both)
                        .chargedTo(request.owner());
        return pinned(graph, versions.to(), longer, call -> compare(call, versions, limit));
    }

    private Comparison compare(Call call, Comparison.Versions versions, int limit) {
        long begun = clock.nanos();
        var from = new CountedRows(call.account());
        var to = new CountedRows(call.account());
        var _ = read(call, versions.from(), from);
        List<String> columns = read(call, versions.to(), to);
        call.log().ended(from.count() + to.count());
        Comparison.Difference difference = ResultComparison.of(from, to, limit);
        Comparison.Counts counts = difference.counts();
        boolean truncated =
                !ResultComparison.isPossible(from, to)
                        || Math.max(counts.changed(), Math.max(counts.added(), counts.removed()))
                                > limit;
        return new Comparison(
                columns,
                from.count(),
                to.count(),
                difference,
                truncated,
                (clock.nanos() - begun) / 1e6);
    }

    private void execute(
            Call call, PreparedQuery query, GraphVersion version, GraphData data, RowSink rows) {
        var parameters = call.request().parameters();
        call.log()
                .used(
                        versions.holding(
                                call.graph().id(),
                                version,
                                () -> query.measure(data, parameters, limits(call), rows)));
    }

    private QueryLimits limits(Call call) {
        Duration left = call.deadline().left(clock);
        return new QueryLimits(
                left.toMillis() < 1 ? Duration.ofMillis(1) : left,
                scheduler.share(),
                call.cancellation(),
                call.account());
    }

    private QueryAnswer run(
            Call call, PreparedQuery query, GraphVersion version, GraphData data, ResultRows rows) {
        long begun = clock.nanos();
        execute(call, query, version, data, rows);
        return answer(query, version, rows, (clock.nanos() - begun) / 1e6);
    }

    private static QueryAnswer answer(
            PreparedQuery query, GraphVersion version, ResultRows rows, double milliseconds) {
        return new QueryAnswer(
                version,
                query.columns(),
                rows.rows(),
                rows.isTruncated(),
                Optional.empty(),
                milliseconds);
    }

    Optional<QueryStream> stream(Graph graph, ViewAddress at, QueryRequest request) {
        return admitted(
                call(graph, at, request, new Cancellation()),
                call -> {
                    GraphVersion version = version(call);
                    PreparedQuery query = prepare(call, version, each -> prepare(call, each));
                    if (query.isUpdate()) {
                        return Optional.empty();
                    }
                    requireCommit(version, request.minCommit());
                    return Optional.of(
                            new QueryStream(
                                    version,
                                    query.columns(),
                                    page -> stream(call, query, version, page)));
                });
    }

    private QueryStream.Summary stream(
            Call prepared,
            PreparedQuery query,
            GraphVersion version,
            Consumer<QueryStream.Page> sink) {
        long begun = clock.nanos();
        try (var entry = running.begin(prepared.graph(), prepared.request());
                var measured = log.begin(prepared.graph(), prepared.request())) {
            measured.planned(query);
            StreamedRows rows =
                    admitted(
                            prepared.with(
                                    entry.cancellation(), measured, ResourceAccount.UNLIMITED),
                            call -> {
                                var streamed =
                                        new StreamedRows(
                                                call.account(),
                                                call.request().limits().maxRows(),
                                                sink);
                                execute(call, query, version, version.data(), streamed);
                                streamed.send();
                                return streamed;
                            });
            measured.ended(rows.count());
            return new QueryStream.Summary(
                    rows.count(), rows.isTruncated(), (clock.nanos() - begun) / 1e6);
        }
    }
}
