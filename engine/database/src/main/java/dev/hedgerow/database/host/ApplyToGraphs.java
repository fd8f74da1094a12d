package dev.hedgerow.database.host;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graph.CatalogEntry;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.SchemaMigrationResult;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Operation that migrates the main branches of many graphs to one schema, one after the other. A
 * graph that cannot be migrated is reported, and the others continue.
 *
 * <p>The graphs are processed in pages of two recorded steps: the first lists them with their
 * schema versions, the second migrates them. After a crash the second step runs again, and
 * recognizes the graphs that it has migrated by their versions. So the number of steps and the size
 * of their results are bounded, and no graph is migrated twice or left out.
 */
public final class ApplySchemaToGraphs implements OperationType<ApplySchemaToGraphs.Request> {
    public static final String KIND = "apply-schema-to-graphs";

    /** The maximum number of graphs: 490 pages, because an operation has at most 1,000 steps. */
    private static final int GRAPHS_MAX = 490_000;

    private static final int PAGE = 1_000;

    /** Instead of the version of a graph that could not be opened when it was listed. */
    private static final int UNKNOWN = 0;

    private final Store store;
    private final Graphs graphs;
    private final int pageSize;

    public ApplySchemaToGraphs(Store store, Graphs graphs) {
        this(store, graphs, PAGE);
    }

    /**
     * @param pageSize the number of graphs in two steps
     */
    ApplySchemaToGraphs(Store store, Graphs graphs, int pageSize) {
        this.store = store;
        this.graphs = graphs;
        this.pageSize = pageSize;
    }

    /**
     * The stored request.
     *
     * @param pattern of the names of the graphs
     * @param administers whether the caller can change protected branches
     */
    public record Request(String tenant, String pattern, String schema, boolean administers) {}

    /**
     * The result.
     *
     * @param changed the number of migrated graphs
     * @param unchanged the number of graphs that had the schema already
     * @param failed the number of graphs that could not be migrated
     * @param failures by reason
     */
    public record Report(long changed, long unchanged, long failed, List<FailedGraphs> failures) {
        public Report {
            failures = List.copyOf(failures);
        }
    }

    /** A graph with its schema version before the migration. */
    record ListedGraph(String id, int version) {}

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
        steps.output(migrateAll(request, steps));
    }

    /** Migrates the graphs of this cell. */
    public Report migrateAll(Request request, Steps steps) {
        var pattern = new GraphPattern(request.pattern());
        Schema schema = Schemas.parse("schema", request.schema());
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
                            () -> page(request.tenant(), pattern, after));
            long done = (number - 1L) * pageSize;
            Report report =
                    steps.run(
                            "change " + number,
                            Report.class,
                            () -> migrate(page, request, schema, steps, done, total));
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

    private GraphPage page(String tenant, GraphPattern pattern, Optional<String> after) {
        var found = pattern.find(graphs, tenant, after, pageSize);
        var listed = found.stream().flatMap(entry -> listed(entry.id()).stream()).toList();
        return new GraphPage(
                listed,
                found.size() < pageSize ? Optional.empty() : Optional.of(found.getLast().name()));
    }

    private Optional<ListedGraph> listed(GraphId id) {
        try {
            return graphs.find(id)
                    .map(entry ->
                            new ListedGraph(
                                    id.value(), graphs.open(entry).schema(Branch.MAIN).version()));
        } catch (HedgerowException e) {
            throwIfOfTheOperation(e);
            return Optional.of(new ListedGraph(id.value(), UNKNOWN));
        }
    }

    private Report migrate(
            GraphPage page, Request request, Schema schema, Steps steps, long done, long total) {
        long changed = 0;
        long unchanged = 0;
        var failures = new FailedGraphs.Groups();
        long at = done;
        for (ListedGraph listed : page.graphs()) {
            steps.progress().at(at++, total, "graphs");
            Optional<CatalogEntry> entry = graphs.find(new GraphId(listed.id()));
            if (entry.isPresent()) {
                try {
                    Graph graph = graphs.open(entry.get());
                    checkProtection(graph, request);
                    int before =
                            listed.version() == UNKNOWN
                                    ? graph.schema(Branch.MAIN).version()
                                    : listed.version();
                    if (migrate(graph, before, schema, steps)) {
                        changed++;
                    } else {
                        unchanged++;
                    }
                } catch (HedgerowException e) {
                    throwIfOfTheOperation(e);
                    String name = entry.get().name();
                    failures.add(new FailedGraphs(reason(e), 1, List.of(name)));
                }
            }
        }
        return report(changed, unchanged, failures);
    }

    private static void checkProtection(Graph graph, Request request) {
        Branch.Rules rules = graph.branch(Branch.MAIN).rules();
        if (rules.approvals() > 0) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "The branch main needs approvals: change the schema on another branch, and open a review of it");
        }
        if (!request.administers() && rules.isProtected()) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "The branch main is protected: this needs the right to administer");
        }
    }

    /** Returns whether this operation has migrated the graph, also in an earlier run. */
    private boolean migrate(Graph graph, int before, Schema schema, Steps steps) {
        SchemaMigrationResult result =
                store.transact(tx ->
                        graph.changeSchema(
                                tx, Branch.MAIN, schema, Optional.empty(), steps.origin().actor()));
        ApplySchema.abandonOnFailure(
                graph,
                Branch.MAIN,
                result.version(),
                () ->
                        graph.completeSchema(
                                Branch.MAIN,
                                result.version(),
                                steps.origin().actor(),
                                (_, _) -> steps.progress().check()));
        graph.dropIndexEntries(Branch.MAIN, graph.droppedRules(before, result.version()));
        var _ = graph.fillIndexes(Branch.MAIN, _ -> steps.progress().check());
        return result.version() != before;
    }

    /**
     * A failure of one graph must not stop the others, and one of the node must not be reported.
     */
    private static void throwIfOfTheOperation(HedgerowException e) {
        if (e.failure().kind() == Failure.Kind.UNAVAILABLE
                || e.failure() == Failure.CANCELLED
                || e.failure() == Failure.STALE_EPOCH) {
            throw e;
        }
    }

    private static String reason(HedgerowException e) {
        // a report has a limited size, and rows differ from graph to graph
        if (e.context().containsKey("rows")) {
            return "Rows prevent the change: 'schema plan' names them for one graph";
        }
        return e.violations().isEmpty()
                ? String.valueOf(e.getMessage())
                : e.violations().stream()
                        .map(Violation::toString)
                        .collect(Collectors.joining("; "));
    }
}
