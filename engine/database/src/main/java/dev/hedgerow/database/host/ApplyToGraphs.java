package dev.hedgerow.database.host;

import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.RetryPolicy;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Operation that makes one {@link Change} to many graphs, one after the other. A graph that rejects
 * it does not stop the others, but the operation then fails, and keeps its report.
 *
 * <p>The graphs are processed in pages of two recorded steps: the first lists them and notes which
 * need the change, the second makes it. After a crash the second step runs again, and the change
 * skips what a graph has already. So the number of steps and the size of their results are bounded,
 * and no graph is migrated twice or left out.
 */
public final class ApplyToGraphs implements OperationType<ApplyToGraphs.Request> {
    public static final String KIND = "apply-to-graphs";

    /** The maximum number of graphs: 490 pages, because an operation has at most 1,000 steps. */
    private static final int GRAPHS_MAX = 490_000;

    private static final int PAGE = 1_000;

    private final BiFunction<Request, Steps, Change> changes;
    private final Graphs graphs;
    private final int pageSize;

    public ApplyToGraphs(Graphs graphs, BiFunction<Request, Steps, Change> changes) {
        this(graphs, changes, PAGE);
    }

    /**
     * @param pageSize the number of graphs in two steps
     */
    ApplyToGraphs(Graphs graphs, BiFunction<Request, Steps, Change> changes, int pageSize) {
        this.changes = changes;
        this.graphs = graphs;
        this.pageSize = pageSize;
    }

    /**
     * The stored request.
     *
     * @param pattern of the names of the graphs
     */
    public record Request(String tenant, String pattern, String branch) {}

    /** What one run of the operation does to each graph. Its methods throw to reject a graph. */
    public interface Change {
        boolean isPending(GraphId graph);

        /**
         * Starts background work for a pending graph, before {@link #apply} waits for the first of
         * its page.
         */
        default void prepare(GraphId graph) {}

        /** Makes the parts that the graph lacks, and returns whether there were any. */
        boolean apply(GraphId graph);
    }

    /**
     * The result.
     *
     * @param changed the number of migrated graphs
     * @param unchanged the number of graphs that were up to date
     * @param failed the number of graphs that could not be migrated
     * @param failures by reason
     */
    public record Report(long changed, long unchanged, long failed, List<FailedGraphs> failures) {
        public Report {
            failures = List.copyOf(failures);
        }
    }

    /** A graph, and whether it needed the change before the operation reached it. */
    record ListedGraph(String id, boolean wasPending) {}

    /**
     * A page of graphs.
     *
     * @param last the name of the last one; empty on the last page
     */
    record GraphPage(List<ListedGraph> graphs, Optional<String> last) {}

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Class<Request> request() {
        return Request.class;
    }

    @Override
    public boolean isCharged() {
        return true;
    }

    /** Two such operations of a tenant run one after the other. */
    @Override
    public List<Target> targets(Request request) {
        return List.of(Target.exclusive("schemas", request.tenant()));
    }

    @Override
    public Duration deadline() {
        return Duration.ofDays(7);
    }

    @Override
    public void run(Request request, Steps steps) {
        end(migrateAll(request, steps), steps);
    }

    /** A statement that somebody has terminated must not start again by itself. */
    @Override
    public RetryPolicy retry() {
        RetryPolicy usual = RetryPolicy.STANDARD;
        return new RetryPolicy(
                usual.attempts(), usual.first(), usual.max(), Set.of(Failure.CANCELLED));
    }

    /** Sets the output, and fails with WRONG_STATE if a graph was left behind. */
    public static void end(Report report, Steps steps) {
        steps.output(report);
        if (report.failed() > 0) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Cannot migrate %,d of %,d graphs: the operation's 'output' lists them with the reasons"
                            .formatted(
                                    report.failed(),
                                    report.failed() + report.changed() + report.unchanged()));
        }
    }

    /** Migrates the graphs of this cell. */
    public Report migrateAll(Request request, Steps steps) {
        var pattern = new GraphPattern(request.pattern());
        Change change = changes.apply(request, steps);
        long total = steps.run("count", Long.class, () -> count(request.tenant(), pattern));
        if (total > GRAPHS_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "More than %,d graphs match '%s': use a narrower pattern"
                            .formatted(GRAPHS_MAX, pattern));
        }
        long changed = 0;
        long unchanged = 0;
        var failures = new FailedGraphs.Groups();
        Optional<String> last = Optional.empty();
        int number = 1;
        do {
            Optional<String> after = last;
            GraphPage page =
                    steps.run(
                            "list " + number,
                            GraphPage.class,
                            () -> page(request, after, change, steps));
            long done = (number - 1L) * pageSize;
            Report report =
                    steps.run(
                            "change " + number,
                            Report.class,
                            () -> migrate(page, change, steps, done, total));
            changed += report.changed();
            unchanged += report.unchanged();
            report.failures().forEach(failures::add);
            last = page.last();
            number++;
        } while (last.isPresent());
        return report(changed, unchanged, failures);
    }

    public static Report sum(List<Report> reports) {
        var failures = new FailedGraphs.Groups();
        reports.forEach(each -> each.failures().forEach(failures::add));
        return report(
                reports.stream().mapToLong(Report::changed).sum(),
                reports.stream().mapToLong(Report::unchanged).sum(),
                failures);
    }

    private static Report report(long changed, long unchanged, FailedGraphs.Groups failures) {
        List<FailedGraphs> all = failures.all();
        long failed = all.stream().mapToLong(FailedGraphs::count).sum();
        return new Report(changed, unchanged, failed, all);
    }

    private long count(String tenant, GraphPattern pattern) {
        long count = 0;
        Optional<String> after = Optional.empty();
        do {
            var page = pattern.find(graphs, tenant, after, PAGE);
            count += page.size();
            after = page.size() < PAGE ? Optional.empty() : Optional.of(page.getLast().name());
        } while (after.isPresent() && count <= GRAPHS_MAX);
        return count;
    }

    private GraphPage page(Request request, Optional<String> after, Change change, Steps steps) {
        var found =
                new GraphPattern(request.pattern()).find(graphs, request.tenant(), after, pageSize);
        var listed = found.stream().map(entry -> listed(entry.id(), change, steps)).toList();
        return new GraphPage(
                listed,
                found.size() < pageSize ? Optional.empty() : Optional.of(found.getLast().name()));
    }

    private static ListedGraph listed(GraphId id, Change change, Steps steps) {
        steps.progress().check();
        try {
            return new ListedGraph(id.value(), change.isPending(id));
        } catch (HedgerowException e) {
            throwIfOfTheOperation(e, steps);
            return new ListedGraph(id.value(), false);
        }
    }

    private static void prepare(ListedGraph graph, Change change, Steps steps) {
        steps.progress().check();
        try {
            change.prepare(new GraphId(graph.id()));
        } catch (HedgerowException e) {
            // Change.apply meets the same failure of this graph later, and reports it.
            throwIfOfTheOperation(e, steps);
        }
    }

    private Report migrate(GraphPage page, Change change, Steps steps, long done, long total) {
        long changed = 0;
        long unchanged = 0;
        var failures = new FailedGraphs.Groups();
        page.graphs().stream()
                .filter(ListedGraph::wasPending)
                .forEach(each -> prepare(each, change, steps));
        long at = done;
        for (ListedGraph listed : page.graphs()) {
            steps.progress().at(at++, total, "graphs");
            Optional<CatalogEntry> entry = graphs.find(new GraphId(listed.id()));
            if (entry.isPresent()) {
                try {
                    if (change.apply(entry.get().id()) || listed.wasPending()) {
                        changed++;
                    } else {
                        unchanged++;
                    }
                } catch (HedgerowException e) {
                    throwIfOfTheOperation(e, steps);
                    String name = entry.get().name();
                    failures.add(new FailedGraphs(reason(e), 1, List.of(name)));
                }
            }
        }
        steps.progress().at(at, total, "graphs");
        return report(changed, unchanged, failures);
    }

    /**
     * Migrates a branch to a schema, as at most one commit. The caller then calls {@link
     * #settleIndexes}.
     *
     * @param schema is called in the transaction that begins the change
     */
    public static void changeSchema(
            CommitPolicy policy,
            Store store,
            Graph graph,
            String branch,
            Function<Reader, Schema> schema,
            Steps steps) {
        String actor = steps.origin().actor();
        int version =
                store.transact(tx ->
                                graph.changeSchema(
                                        policy,
                                        tx,
                                        branch,
                                        schema.apply(tx),
                                        Optional.empty(),
                                        actor))
                        .version();
        ApplySchema.abandonOnFailure(
                graph,
                branch,
                version,
                () ->
                        graph.completeSchema(
                                policy,
                                branch,
                                version,
                                actor,
                                (_, _) -> steps.progress().check()));
    }

    /** Does the work that follows the commit of a schema, also for an interrupted run. */
    public static void settleIndexes(Graph graph, String branch, Steps steps) {
        graph.dropIndexEntries(branch, graph.droppedRules(branch));
        var _ = graph.fillIndexes(branch, _ -> steps.progress().check());
    }

    /**
     * A failure of one graph must not stop the others, and one of the server must not be reported.
     */
    private static void throwIfOfTheOperation(HedgerowException e, Steps steps) {
        steps.progress().check();
        // One graph can be too large for the time or the memory of a statement.
        boolean isTooLarge = e.failure() == Failure.DEADLINE_EXCEEDED || e.has(Reason.MEMORY_MAX);
        if ((e.failure().kind() == Failure.Kind.UNAVAILABLE && !isTooLarge)
                || e.failure() == Failure.CANCELLED
                || e.failure() == Failure.STALE_EPOCH) {
            throw e;
        }
    }

    /** Describes a failure in one line. */
    public static String reason(HedgerowException e) {
        // a report has a limited size, and rows differ from graph to graph
        if (e.has(Reason.EXISTING_ROWS)) {
            return "Existing rows prevent the change: run 'schema plan' on one graph to list them";
        }
        return e.violations().isEmpty()
                ? String.valueOf(e.getMessage())
                : e.violations().stream()
                        .map(Violation::toString)
                        .collect(Collectors.joining("; "));
    }
}
