package dev.hedgerow.database.host;

import dev.hedgerow.database.ErasureReport;
import dev.hedgerow.database.ErasureReport.Copy;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.ClonedGraphs;
import dev.hedgerow.graph.DeletedGraphs;
import dev.hedgerow.graph.Erasure;
import dev.hedgerow.graph.ErasurePreview;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.RowSelection;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.RetryPolicy;
import dev.hedgerow.operations.State;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.query.Queries;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tools.jackson.databind.json.JsonMapper;

/**
 * Operation that erases rows, dropped types and properties, or a whole graph: from the rows of the
 * store, and then from the files of all members. Every step can be repeated.
 */
public final class Erase implements OperationType<Erase.Request> {
    public static final String KIND = "erase";

    /** All erasures have this target, so that they can be counted. */
    public static final Target ERASURES = Target.shared("erasure", "store");

    /**
     * Held for the steps that wait for all members, so that one that is down keeps only one worker
     * busy.
     */
    private final AtomicBoolean isWaitingForMembers = new AtomicBoolean();

    private final Store store;
    private final Graphs graphs;
    private final Operations operations;
    private final Queries queries;
    private final Copies copies;
    private final GraphParts parts;
    private final Replaced replaced;

    Erase(
            Store store,
            Graphs graphs,
            Operations operations,
            Queries queries,
            GraphParts parts,
            Replaced replaced) {
        this.replaced = replaced;
        this.parts = parts;
        this.store = store;
        this.graphs = graphs;
        this.operations = operations;
        this.queries = queries;
        copies = new Copies(store, graphs);
    }

    /**
     * The stored request. It has no key of a node.
     *
     * @param erasure the id of the {@link Erasure}; empty for a whole graph, which is abandoned
     * @param subject a description of what is erased
     */
    public record Request(String graph, String name, String erasure, String subject) {}

    /** The graphs that a restore has replaced; see {@link GraphReplacement}. */
    record Replaced(
            BiFunction<GraphId, Steps, GraphReplacement.Purged> purge,
            Function<GraphId, List<GraphId>> restorable,
            BiFunction<Reader, GraphId, List<GraphId>> restorableHere) {}

    /** The result of the step that ends the erasure in the graph. */
    record Removed(Map<String, Long> versions) {}

    /** The result of a step that lists something. */
    record Lines(List<String> lines) {}

    /** The result of a step that finds copies. */
    record CopyList(List<Copy> copies) {}

    /**
     * Plans the erasure of what a schema change drops, in the transaction that begins the change.
     * The new operation waits for the current one.
     */
    public void afterDrop(
            Transaction tx, Graph graph, String branch, List<SchemaStep> dropped, Steps steps) {
        String id = steps.id().value();
        Origin origin =
                Origin.of(steps.origin().actor(), steps.origin().tenant()).withParent(steps.id());
        graphs.erasure(graph.id(), id)
                .plan(tx, branch, dropped)
                .ifPresent(subject -> {
                    requirePurged(replaced.restorableHere().apply(tx, graph.id()));
                    var _ =
                            operations.enqueue(
                                    tx,
                                    this,
                                    new Request(
                                            graph.id().value(), graph.entry().name(), id, subject),
                                    origin);
                });
    }

    /** The operation that {@link #afterDrop} has created. */
    public Optional<OperationId> after(OperationId change) {
        return operations.children(change, Page.Request.first(1)).items().stream()
                .findFirst()
                .map(Operation::id);
    }

    /** Starts to erase rows from every commit and every file. */
    public OperationId start(
            Transaction tx, CatalogEntry graph, RowSelection rows, String id, Origin origin) {
        return start(tx, graph, erasure -> erasure.plan(tx, rows), id, origin);
    }

    /** Lists what such an erasure would remove, and changes nothing. */
    public ErasurePreview preview(GraphId graph, RowSelection rows) {
        CommitTimestamp upTo = store.versions().settle(_ -> {});
        return graphs.erasure(graph, "")
                .preview(
                        rows,
                        search -> {
                            // these Mentions match nothing, so redact only passes each text to the
                            // search
                            var none =
                                    new Erasure.Mentions(
                                            _ -> false,
                                            text -> {
                                                search.accept(text);
                                                return false;
                                            });
                            parts.all().forEach(part -> part.redact(graph, none, upTo));
                        });
    }

    /**
     * Starts to erase nodes.
     *
     * @param plan plans the erasure in the transaction, and returns its description
     */
    public OperationId start(
            Transaction tx,
            CatalogEntry graph,
            Function<Erasure, String> plan,
            String id,
            Origin origin) {
        parts.requireComplete("erase a node");
        if (ClonedGraphs.isClone(tx, graph.id())) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Cannot erase in the clone '%s': erase in the origin and pull, or remove the clone's source first"
                            .formatted(graph.name()));
        }
        String subject = plan.apply(graphs.erasure(graph.id(), id));
        return operations.enqueue(
                tx, this, new Request(graph.id().value(), graph.name(), id, subject), origin);
    }

    /** The erasure of what this cell has kept of a graph that another one owns. */
    public static Target ofCopy(GraphId graph) {
        return Target.exclusive("copy", graph.value());
    }

    /** The erasures of one graph. */
    public static Target of(GraphId graph) {
        return Target.exclusive("erasure", graph.value());
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Class<Request> request() {
        return Request.class;
    }

    /** A schema change can copy rows, so none runs meanwhile. */
    @Override
    public List<Target> targets(Request request) {
        return List.of(
                Target.shared("graph", request.graph()),
                Target.exclusive("schema", request.graph()),
                of(new GraphId(request.graph())),
                ERASURES);
    }

    /** It waits for bulk loads and for members. */
    @Override
    public RetryPolicy retry() {
        return new RetryPolicy(
                RetryPolicy.ATTEMPTS_MAX, Duration.ofSeconds(1), Duration.ofMinutes(10), Set.of());
    }

    @Override
    public Duration deadline() {
        return Duration.ofDays(365);
    }

    @Override
    public void run(Request request, Steps steps) {
        var graph = new GraphId(request.graph());

        var remaining = new ArrayList<Copy>();
        boolean isWhole = request.erasure().isEmpty();
        Erasure erasure = graphs.erasure(graph, request.erasure());
        String actor = steps.origin().actor();
        if (!isWhole) {
            check(erasure, steps);
            if (!step(steps, "search", Boolean.class, () -> search(graph, erasure, steps))) {
                endUnchanged(request, erasure, steps);
                return;
            }
            Supplier<List<String>> rows =
                    () ->
                            erasure.run(
                                    actor,
                                    read -> steps.progress().at(read, "versions"),
                                    waiting(steps));
            step(steps, "rows", Lines.class, () -> new Lines(rows.get()))
                    .lines()
                    .forEach(note -> remaining.add(new Copy("commits", note)));
        }
        // after the checks, because an erasure that is rejected must destroy nothing
        GraphReplacement.Purged purged = replaced.purge().apply(graph, steps);
        remaining.addAll(purged.remaining());
        var removed = new TreeMap<String, Long>();
        if (purged.graphs() > 0) {
            removed.put("replaced graphs", purged.graphs());
        }
        if (!isWaitingForMembers.compareAndSet(false, true)) {
            throw HedgerowException.of(
                    Failure.LOCKED,
                    "Another erasure is cleaning the files; this erasure continues later automatically");
        }
        try {
            finish(request, erasure, removed, remaining, steps);
        } finally {
            isWaitingForMembers.set(false);
        }
    }

    /** Whether there is anything to erase, and the erasure may begin. */
    private boolean search(GraphId graph, Erasure erasure, Steps steps) {
        if (!erasure.search(read -> steps.progress().at(read, "versions"), waiting(steps))
                && !(erasure.isOfSelection() && eraseMentions(graph, false, erasure, steps) > 0)) {
            return false;
        }
        List<GraphId> restorable = replaced.restorable().apply(graph);
        if (!restorable.isEmpty()) {
            CommitTimestamp upTo = settle(steps);
            steps.commit("abandon", tx -> erasure.abandon(tx, upTo));
        }
        requirePurged(restorable);
        return true;
    }

    /**
     * Fails while a graph that a restore has replaced can be undeleted. That graph has the only
     * copy of the commits after the backup, so an erasure does not purge it.
     */
    private static void requirePurged(List<GraphId> restorable) {
        if (!restorable.isEmpty()) {
            throw HedgerowException.of(
                    Failure.CONFIRMATION_REQUIRED,
                    "Nothing was erased, because "
                            + purgeAdvice(restorable.getLast())
                            + ", and erase again");
        }
    }

    private static String purgeAdvice(GraphId replaced) {
        return "%s, which a restore has replaced, can be undeleted: take what you need from it, run %s"
                .formatted(
                        replaced, ShellWords.cited("hedgerow graph delete", replaced, "--purge"));
    }

    private void endUnchanged(Request request, Erasure erasure, Steps steps) {
        CommitTimestamp upTo = settle(steps);
        long returning = steps.commit("abandon", Long.class, tx -> erasure.abandon(tx, upTo));
        steps.output(
                new ErasureReport(
                        request.name(),
                        request.subject(),
                        returning == 0 ? Map.of() : Map.of(ErasureReport.BANS, returning),
                        List.of(),
                        replaced.restorable().apply(new GraphId(request.graph())).stream()
                                .map(each ->
                                        new Copy(
                                                "replaced graph",
                                                "not searched: " + purgeAdvice(each)))
                                .toList()));
    }

    private void finish(
            Request request,
            Erasure erasure,
            Map<String, Long> removed,
            List<Copy> remaining,
            Steps steps) {
        var graph = new GraphId(request.graph());
        CatalogEntry entry = graphs.lastEntry(graph);
        boolean isWhole = request.erasure().isEmpty();
        String actor = steps.origin().actor();
        if (isWhole) {
            // the records of its copies are erased with the graph
            remaining.addAll(
                    steps.run("known copies", CopyList.class, () -> new CopyList(copies.of(entry)))
                            .copies());
        }
        removed.put(
                "review and release versions",
                step(
                        steps,
                        "reviews",
                        Long.class,
                        () -> eraseMentions(graph, isWhole, erasure, steps)));
        removed.put(
                "operation records",
                step(
                        steps,
                        "operations",
                        Long.class,
                        () ->
                                eraseOperations(
                                        entry,
                                        isWhole ? _ -> true : hasSchema(erasure.mentions().texts()),
                                        settle(steps))));
        if (!isWhole) {
            CommitTimestamp upTo = settle(steps);
            removed.putAll(
                    steps.commit(
                                    "record",
                                    Removed.class,
                                    tx -> new Removed(erasure.finish(tx, actor, upTo)))
                            .versions());
            removed.putAll(
                    step(steps, "vectors", Removed.class, () -> sweep(graph, steps)).versions());
        }
        Lines members =
                step(steps, "files", Lines.class, () -> new Lines(purge(graph, isWhole, steps)));
        remaining.addAll(
                steps.run("other copies", CopyList.class, () -> eraseCopies(graph, steps))
                        .copies());
        copies.of(entry).stream().filter(copy -> !remaining.contains(copy)).forEach(remaining::add);
        steps.output(
                new ErasureReport(
                        request.name(), request.subject(), removed, members.lines(), remaining));
    }

    /**
     * It follows the new epoch of the graph, with which no vector of an erased text can be stored
     * any more.
     */
    private Removed sweep(GraphId graph, Steps steps) {
        long vectors =
                graphs.sweepVectors(
                        graph, read -> steps.progress().at(read, "versions"), waiting(steps));
        return new Removed(vectors == 0 ? Map.of() : Map.of("computed vectors", vectors));
    }

    private CopyList eraseCopies(GraphId graph, Steps steps) {
        return new CopyList(
                parts.all().stream()
                        .flatMap(part -> part.eraseCopies(graph, steps).stream())
                        .toList());
    }

    private long eraseMentions(GraphId graph, boolean isWhole, Erasure erasure, Steps steps) {
        if (isWhole) {
            // releases protect commits, which erasing their rows would not end
            queries.drop(graph);
            var eraser = new TextEraser(store, settle(steps));
            return parts.keys(graph).stream()
                    .mapToLong(keys -> eraser.erase(keys, _ -> true))
                    .sum();
        }
        CommitTimestamp upTo = settle(steps);
        Erasure.Mentions mentions = erasure.mentions();
        return parts.all().stream().mapToLong(part -> part.redact(graph, mentions, upTo)).sum();
    }

    /** The text of a schema has literals, such as those of a conversion. */
    private static Predicate<Operation> hasSchema(Predicate<String> isErased) {
        return each ->
                isErased.test(
                        JsonMapper.shared()
                                .readTree(each.work().request())
                                .path("schema")
                                .asString(""));
    }

    private long eraseOperations(
            CatalogEntry graph, Predicate<Operation> isErased, CommitTimestamp upTo) {
        return operations.erase(
                each ->
                        quotesRows(each, graph.tenant(), graph.id())
                                || (!List.of(KIND, RemoveGraph.KIND).contains(each.kind())
                                        && each.targets()
                                                .contains(
                                                        Target.shared("graph", graph.id().value()))
                                        && isErased.test(each)),
                upTo);
    }

    private void check(Erasure erasure, Steps steps) {
        // After a completed drop, a new branch of an old commit must not prevent the erasure.
        if (steps.origin()
                .parent()
                .flatMap(operations::find)
                .filter(drop -> drop.state() == State.SUCCEEDED)
                .isEmpty()) {
            steps.commit("check", erasure::check);
        }
    }

    /** Errors of the store name keys, which must not get into the record of this operation. */
    private static <T> T step(Steps steps, String name, Class<T> type, Supplier<T> body) {
        return steps.run(
                name,
                type,
                () -> {
                    try {
                        return body.get();
                    } catch (HedgerowException e) {
                        throw switch (e.failure()) {
                            case LOCKED ->
                                    HedgerowException.of(
                                            Failure.LOCKED,
                                            "The erasure is blocked by a bulk load, a large merge or a long read; it continues later");
                            case TRANSACTION_CONFLICT ->
                                    HedgerowException.of(
                                            Failure.TRANSACTION_CONFLICT,
                                            "Other writers keep changing the erased data; the erasure continues later");
                            default -> e;
                        };
                    }
                });
    }

    private CommitTimestamp settle(Steps steps) {
        return store.versions().settle(waiting(steps));
    }

    /** Shows what a step waits for, and stops it when the operation must stop. */
    public static Consumer<String> waiting(Steps steps) {
        return reason -> steps.progress().at(0, "done, waiting for " + reason);
    }

    /** Errors name the rows that prevent a change. */
    public static boolean quotesRows(Operation operation, String tenant, GraphId graph) {
        if (operation.kind().equals(ApplyToGraphs.KIND)) {
            return operation.origin().tenant().equals(tenant)
                    && Operations.output(operation, ApplyToGraphs.Report.class)
                            .map(report -> report.failed() > 0)
                            .orElse(operation.state().ended());
        }
        return operation
                        .fault()
                        .filter(fault ->
                                !operation.kind().equals(KIND)
                                        || fault.code() == Failure.ROWS_INVALID)
                        .isPresent()
                && operation.targets().stream()
                        .anyMatch(target -> target.id().equals(graph.value()));
    }

    private List<String> purge(GraphId graph, boolean isWhole, Steps steps) {
        var ranges = new ArrayList<>(parts.keys(graph));
        ranges.add(Operations.keys());
        CommitTimestamp upTo = settle(steps);
        parts.all().forEach(part -> ranges.addAll(part.erase(graph, isWhole, upTo)));
        ranges.add(Graphs.keys(graph));
        var members = new ArrayList<String>();
        Runnable files =
                () ->
                        store.versions()
                                .purge(ranges, waiting(steps))
                                .forEach(member -> members.add(member.value()));
        if (isWhole) {
            queries.drop(graph);
            new DeletedGraphs(store, graphs).removeRows(graph, _ -> files.run());
        } else {
            files.run();
        }
        return members;
    }
}
