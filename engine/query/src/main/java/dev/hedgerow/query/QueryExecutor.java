package dev.hedgerow.query;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.columns.GraphVersions;
import dev.hedgerow.columns.MergedVersion;
import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.Notification;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.QueryLimits;
import dev.hedgerow.cypher.RowSink;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphMarks;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.query.GraphTransaction.Behavior;
import dev.hedgerow.query.admission.ResultRows;
import dev.hedgerow.query.admission.WorkScheduler;
import dev.hedgerow.query.admission.WriteGroups;
import dev.hedgerow.query.compare.CountedRows;
import dev.hedgerow.query.transaction.SeenValues;
import dev.hedgerow.query.transaction.Workspace;
import dev.hedgerow.query.transaction.WriteRetries;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Executes queries: waits for admission, resolves the snapshot, and runs the plan. An {@link
 * Update} does so in a transaction.
 */
final class QueryExecutor {
    private static final Duration CHECK_MAX = Duration.ofSeconds(10);

    private final GraphVersions versions;
    private final GraphMarks marks;
    private final Releases releases;
    private final RunningQueries running;
    private final Cypher cypher;
    private final PlanCache plans;
    private final WorkScheduler scheduler;
    private final Workspace.Shared transactions;
    private final SlowQueryLog log;
    private final Environment environment;
    private final Clock clock;

    QueryExecutor(
            GraphVersions versions,
            GraphMarks marks,
            Releases releases,
            RunningQueries running,
            SlowQueryLog log,
            WorkScheduler scheduler,
            WriteGroups groups,
            Cypher cypher,
            Environment environment) {
        this.versions = versions;
        this.marks = marks;
        this.releases = releases;
        this.running = running;
        this.cypher = cypher;
        this.plans = new PlanCache(cypher);
        this.clock = environment.clock();
        this.scheduler = scheduler;
        this.transactions =
                new Workspace.Shared(
                        versions,
                        running.locks(),
                        new WriteRetries(environment),
                        groups,
                        scheduler,
                        clock);
        this.log = log;
        this.environment = environment;
    }

    /** A query with the version for which it was planned. */
    record Plan(GraphVersion version, PreparedQuery query) {}

    /**
     * A version as a statement may see it. Whatever plans a statement, runs it or shows its result
     * takes the version from here.
     */
    GraphVersion visible(Call call, GraphVersion version) {
        return call.request().isMasked() && version.hidden().isEmpty()
                ? version.masked(marks.of(call.graph().id()))
                : version;
    }

    /** Runs work once the call gets a CPU slot, and passes it the call with its account. */
    <T> T admitted(Call call, Function<Call, T> work) {
        return scheduler.run(
                call.control().job(),
                call.graph().id().value(),
                call.deadline(),
                account -> work.apply(call.with(account)));
    }

    private Call call(Graph graph, ViewAddress at, QueryRequest request) {
        var cancellation = new Cancellation();
        var job = new WorkScheduler.Job(request.owner(), cancellation);
        var control =
                new Call.Control(
                        deadline(request),
                        cancellation,
                        job,
                        Optional.empty(),
                        Behavior.OF_REQUEST);
        return call(graph, at, request, control);
    }

    Call call(Graph graph, ViewAddress at, QueryRequest request, Call.Control control) {
        return new Call(
                graph,
                at,
                request,
                control,
                log.begin(graph, request),
                ResourceAccount.UNLIMITED,
                new AtomicReference<>());
    }

    Deadline deadline(QueryRequest request) {
        return clock.deadline(request.limits().timeout());
    }

    /** Runs work as a running query, and adds it to the statistics. */
    <T> T tracked(Call call, WriteAccess access, BiFunction<Call, WriteAccess, T> work) {
        return call.log()
                .measure(() -> {
                    try (var entry = running.begin(call)) {
                        return work.apply(
                                call,
                                branch -> {
                                    WriteAccess.Author author = access.allow(branch);
                                    entry.changes(branch);
                                    return author;
                                });
                    }
                });
    }

    /**
     * Plans a statement that will be {@link #tracked} when it runs, and logs a failure before that.
     */
    Plan admitAndPlan(Call call, Function<Call, GraphVersion> version) {
        try {
            return admitted(call, each -> plan(each, version.apply(each)));
        } catch (HedgerowException e) {
            call.log().failed(e.failure());
            throw e;
        }
    }

    /**
     * The outcome of {@link #read}.
     *
     * @param answer empty for a query that changes rows
     */
    record Read(PreparedQuery query, Optional<QueryAnswer> answer) {}

    /** Plans a statement, and runs it in the same slot if it only reads. */
    Read read(Call call) {
        GraphVersion version = version(call);
        try {
            return read(call, version);
        } catch (HedgerowException e) {
            if (version.isDamaged()) {
                return read(call, version(call));
            }
            throw e;
        }
    }

    private Read read(Call call, GraphVersion whole) {
        Plan plan = plan(call, whole);
        GraphVersion version = plan.version();
        PreparedQuery query = plan.query();
        if (query.isUpdate()) {
            var command = query.command(call.request().parameters());
            return new Read(query, command.map(each -> QueryAnswer.of(version, each)));
        }
        requireCommit(version, call);
        long begun = clock.nanos();
        var rows = new ResultRows(call.request().limits(), false, call.account());
        var _ = execute(call, query, version, version.data(), rows);
        double milliseconds = (clock.nanos() - begun) / 1e6;
        return new Read(
                query, Optional.of(QueryAnswer.of(version, call, query, rows, milliseconds)));
    }

    Workspace workspace(Graph graph, String branch, boolean isSerializable, WorkScheduler.Job job) {
        return new Workspace(transactions, graph, branch, isSerializable, job);
    }

    Workspace.Shared transactions() {
        return transactions;
    }

    Environment environment() {
        return environment;
    }

    private Plan plan(Call call, GraphVersion whole) {
        GraphVersion version = visible(call, whole);
        return new Plan(version, prepare(call, version, each -> prepare(call, each)));
    }

    /** Bypasses the plan cache, because an editor checks texts while they are being typed. */
    QueryCheck check(Graph graph, ViewAddress at, String text, String owner, Dbms caller) {
        var limits = QueryRequest.Limits.INTERACTIVE.withTimeout(CHECK_MAX);
        var request =
                new QueryRequest(text, Map.of(), Optional.empty(), limits)
                        .chargedTo(owner)
                        .from(caller);
        return admitted(
                call(graph, at, request),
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
                                                        request.language(),
                                                        visible(call, each).data(),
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

    PreparedQuery prepare(Call call, GraphVersion whole) {
        GraphVersion version = visible(call, whole);
        PlanCache.Prepared prepared;
        try {
            prepared =
                    stage(
                            "plan",
                            () ->
                                    plans.prepare(
                                            call.graph(),
                                            version,
                                            call.request(),
                                            call.deadline(),
                                            call.account()));
        } catch (HedgerowException e) {
            throw version.masked(e);
        }
        PreparedQuery query = prepared.query();
        prepared.offloadUnlessShort();
        query.requireDatabase(call.request().dbms());
        if (call.request().isStored() && !version.schema().isOpen()) {
            reject(query, version, call.request(), Notification.Kind.IMPOSSIBLE, "stored query");
        }
        call.log().planned(prepared);
        return query;
    }

    /**
     * Plans a query for the version that readers see. If a release has an older schema, a query
     * that writes is planned for the head, where it runs.
     */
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

    GraphVersion version(Call call) {
        return stage(
                "snapshot",
                () ->
                        call.request().merged().isPresent()
                                ? merged(call, call.request().merged().get())
                                : released(call));
    }

    private GraphVersion released(Call call) {
        Optional<GraphVersion> known =
                call.at() instanceof ViewAddress.Head head
                        ? releases.inMemory(call.graph(), head)
                        : Optional.empty();
        return known.orElseGet(
                () -> releases.read(call.graph(), call.at(), at -> version(call, at)));
    }

    <T> T stage(String name, Supplier<T> work) {
        return environment.tracer().stage(name, work);
    }

    GraphVersion version(Call call, ViewAddress at) {
        return versions.get(call.graph(), at, call.deadline(), call.account());
    }

    private GraphVersion merged(Call call, QueryRequest.Merged source) {
        String from = source.branch();
        if (call.request().dbms().isMasked()) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "The preview of a merge needs the right 'unmask', because the graph has hidden properties. Query the branch itself.",
                    Reason.MASKED.with(true));
        }
        if (call.at() instanceof ViewAddress.Head(String into)) {
            var merge =
                    MergeRequest.of(from, into, "")
                            .resolving(source.resolutions().orElse(Map.of()));
            MergedVersion merged =
                    call.account()
                            .offCpu(() ->
                                    call.account()
                                            .bind(() ->
                                                    versions.merged(
                                                            call.graph(), merge, call.deadline())));
            long conflicts = merged.preview().inConflict();
            if (conflicts > 0 && source.resolutions().isEmpty()) {
                throw HedgerowException.of(
                        Failure.MERGE_CONFLICT,
                        "The merge of '%s' into '%s' has %d conflicts. Resolve them first."
                                .formatted(from, into, conflicts));
            }
            call.pair().set(pair(merged.base(), merge, merged));
            return merged.result();
        }
        throw HedgerowException.of(
                Failure.INVALID_REQUEST,
                "Cannot merge into '%s': it is not a branch.".formatted(call.at()));
    }

    static void requireCommit(GraphVersion version, Call call) {
        Optional<CommitTimestamp> wanted = call.request().minCommit();
        if (call.has(Behavior.FAILS_IF_BEHIND)
                && wanted.isPresent()
                && wanted.get().isAfter(version.commit())) {
            throw HedgerowException.of(
                    Failure.BEHIND,
                    "Readers see the commit %s, which is older than the requested %s. Try again, or check whether a release is pinned, which keeps readers on an older commit."
                            .formatted(version.commit(), wanted.get()));
        }
    }

    /** Reads two versions. A branch is read at its head, even if a release is pinned. */
    Comparison.Versions pair(Graph graph, ViewAddress from, ViewAddress to, Deadline deadline) {
        return new Comparison.Versions(
                versions.get(graph, from, deadline),
                versions.get(graph, to, deadline),
                Optional.empty(),
                Optional.empty());
    }

    Comparison.Versions pair(
            Graph graph, Optional<ViewAddress> from, MergeRequest merge, Deadline deadline) {
        MergedVersion merged = versions.merged(graph, merge, deadline);
        GraphVersion before =
                from.isPresent() ? versions.get(graph, from.get(), deadline) : merged.base();
        return pair(before, merge, merged);
    }

    private static Comparison.Versions pair(
            GraphVersion before, MergeRequest merge, MergedVersion merged) {
        return new Comparison.Versions(
                before, merged.result(), Optional.of(merged.preview()), Optional.of(merge));
    }

    /** Runs work as one tracked, read-only query on immutable versions. */
    private <T> T pinned(
            Graph graph, GraphVersion version, QueryRequest request, Function<Call, T> work) {
        var at = new ViewAddress.AtCommit(version.commit());
        return tracked(
                call(graph, at, request), WriteAccess.NONE, (call, _) -> admitted(call, work));
    }

    /** Runs a read-only query on the second of two versions, and returns its columns. */
    private List<String> read(Call call, Comparison.Versions pair, RowSink rows) {
        GraphVersion version = visible(call, pair.to());
        call.pair().set(pair);
        PreparedQuery query = prepareRead(call, version);
        var _ = execute(call, query, version, version.data(), rows);
        return query.columns();
    }

    private PreparedQuery prepareRead(Call call, GraphVersion version) {
        PreparedQuery query = prepare(call, version);
        call.account().reserve(Cypher.planBytes(call.request().text()));
        if (query.isUpdate()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The query changes the graph, but only read queries are allowed here.");
        }
        return query;
    }

    PreparedQuery prepare(Graph graph, ViewAddress at, QueryRequest request) {
        return admitted(call(graph, at, request), call -> prepare(call, version(call, at)));
    }

    void requirePossible(Graph graph, ViewAddress at, QueryRequest check) {
        GraphVersion version = admitted(call(graph, at, check), call -> version(call, at));
        requirePossible(graph, version, check);
    }

    void requirePossible(Graph graph, GraphVersion version, QueryRequest request) {
        var at = new ViewAddress.AtCommit(version.commit());
        Call call = call(graph, at, request);
        PreparedQuery query = admitted(call, each -> prepare(each, version));
        GraphVersion visible = visible(call, version);
        reject(query, visible, request, Notification.Kind.IMPOSSIBLE, "check");
        reject(query, visible, request, Notification.Kind.IMPOSSIBLE_VALUE, "check");
    }

    /** Turns a kind of warning into an error. */
    private static void reject(
            PreparedQuery query,
            GraphVersion version,
            QueryRequest request,
            Notification.Kind kind,
            String noun) {
        for (Notification each :
                query.warnings(version.data().vocabulary(), request.parameters())) {
            if (each.kind() == kind) {
                throw HedgerowException.of(
                        Failure.CYPHER_INVALID,
                        "%d:%d: %s Correct the %s, because this part ignores the data."
                                .formatted(each.line(), each.column(), each.message(), noun));
            }
        }
    }

    PlanCache plans() {
        return plans;
    }

    RunningQueries running() {
        return running;
    }

    Cypher cypher() {
        return cypher;
    }

    QueryAnswer readWithDeleted(Graph graph, QueryRequest request) {
        GraphVersion version = versions.withDeleted(graph, deadline(request));
        return pinned(
                graph,
                version,
                request,
                call -> {
                    var _ = prepareRead(call, version);
                    return read(call, version).answer().orElseThrow();
                });
    }

    boolean hasRows(Graph graph, Comparison.Versions pair, QueryRequest request) {
        return pinned(
                graph,
                pair.to(),
                request,
                call -> {
                    var rows =
                            new ResultRows(request.limits().withMaxRows(1), false, call.account());
                    var _ = read(call, pair, rows);
                    call.log().ended(rows.rows().size());
                    // A row can be too large to be kept, which leaves only the truncation.
                    return !rows.rows().isEmpty() || rows.isTruncated();
                });
    }

    Comparison compare(Graph graph, Comparison.Versions versions, QueryRequest request, int limit) {
        var both = request.limits().withTimeout(request.limits().timeout().multipliedBy(2));
        var longer =
                new QueryRequest(request.text(), request.parameters(), Optional.empty(), both)
                        .in(request.language())
                        .chargedTo(request.owner());
        return pinned(graph, versions.to(), longer, call -> compare(call, versions, limit));
    }

    private Comparison compare(Call call, Comparison.Versions versions, int limit) {
        long begun = clock.nanos();
        var from = new CountedRows(call.account());
        var to = new CountedRows(call.account());
        var _ = read(call, versions.unchanged(), from);
        List<String> columns = read(call, versions, to);
        call.log().ended(from.count() + to.count());
        return Comparison.of(columns, from, to, limit, (clock.nanos() - begun) / 1e6);
    }

    PreparedQuery.Summary execute(
            Call call, PreparedQuery query, GraphVersion version, GraphData data, RowSink rows) {
        assert visible(call, version).hidden().isEmpty() == version.hidden().isEmpty()
                : "a statement runs on the version that it may see";
        boolean showsPlan =
                call.has(Behavior.PLAN_AS_ROWS) && (query.isExplained() || query.isProfiled());
        Optional<PlanCache.Prepared> prepared = call.log().plan();
        // A later request of a session can have taken the thread back to its event loop.
        prepared.ifPresent(PlanCache.Prepared::offloadUnlessShort);
        Runnable release = versions.hold(call.graph().id(), version, call.control().job().holder());
        long begun = clock.nanos();
        try {
            call.log().reads(version.commit());
            QueryLimits limits =
                    limits(call)
                            .spillingTo(
                                    scheduler.spillSpace(
                                            call.account(), call.graph().id(), version));
            PreparedQuery.Summary summary =
                    stage(
                            "execution",
                            () ->
                                    query.execute(
                                            data,
                                            QueryParameters.forGraph(
                                                    data, call.request().parameters()),
                                            limits,
                                            call.request().dbms(),
                                            new QueryHistory(
                                                    call, version, releases, scheduler, marks),
                                            showsPlan ? _ -> true : rows));
            call.log().used(summary.peakBytes());
            if (showsPlan) {
                summary.plan().forEach(rows::accept);
            }
            return summary;
        } finally {
            release.run();
            prepared.ifPresent(each -> each.usage().recordRun(clock.nanos() - begun));
        }
    }

    QueryLimits limits(Call call) {
        Duration left = call.deadline().left(clock);
        return new QueryLimits(
                left.toMillis() < 1 ? Duration.ofMillis(1) : left,
                scheduler.share(),
                call.cancellation(),
                call.account());
    }

    /**
     * @param seen of a transaction that can write later
     */
    QueryStream stream(Call call, Plan plan, Optional<SeenValues> seen) {
        return new QueryStream(
                plan,
                call.columns(plan.query()),
                Optional.empty(),
                call.request().parameters(),
                sink ->
                        tracked(
                                call,
                                WriteAccess.NONE,
                                (tracked, _) ->
                                        admitted(tracked, each -> stream(each, plan, seen, sink))));
    }

    private QueryStream.Summary stream(
            Call call, Plan plan, Optional<SeenValues> seen, Consumer<QueryStream.Page> sink) {
        long begun = clock.nanos();
        var rows = new StreamedRows(call.account(), call.request().limits().maxRows(), sink);
        GraphData data = plan.version().data();
        SeenValues.Execution observed =
                seen.map(each -> each.observeRead(plan.query().flow(), plan.version()))
                        .orElse(null);
        PreparedQuery.Summary run =
                observed == null
                        ? execute(call, plan.query(), plan.version(), data, rows)
                        : execute(
                                call,
                                plan.query(),
                                plan.version(),
                                observed.data(),
                                observed.sending(rows));
        if (observed != null) {
            var _ = observed.accept();
        }
        rows.finish();
        call.log().ended(rows.count());
        return new QueryStream.Summary(
                rows.count(), rows.isTruncated(), (clock.nanos() - begun) / 1e6, run);
    }
}
