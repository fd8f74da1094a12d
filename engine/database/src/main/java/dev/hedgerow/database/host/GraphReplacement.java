package dev.hedgerow.database.host;

import dev.hedgerow.cells.CatalogChanges;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.cells.Intent;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.database.ErasureReport.Copy;
import dev.hedgerow.database.host.GraphPart.Omission;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.DeletedGraphs;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphMarks;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.UnlistedGraphs;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Puts a restored or an empty graph in the place of an existing one (docs/internals/backups.md).
 *
 * <p>The restored graph has a new id. One transaction deletes the existing graph, and gives its
 * name, protections and {@linkplain GraphPart#replaced parts} to the successor. Caches and open
 * transactions belong to the old id, so nothing has to invalidate them. The registry {@linkplain
 * Intent#replace follows} as it does for a rename, and transfers the tokens.
 *
 * <p>A restored successor records all of its predecessors, in subspace 20. Their backups are its
 * own. Its erasures wait for the purge of those that can be undeleted, and purge the others. An
 * empty successor has none of their rows, and records none.
 *
 * <pre>
 * 'replaced' graph predecessor  its deletion, epoch, last erasure or null, whether it is purged
 * </pre>
 */
public final class GraphReplacement {
    /** The maximum number of times that a graph can be restored in place. */
    public static final int PREDECESSORS_MAX = 1_000;

    private static final Subspace SERVICE = new Subspace(20, "service");
    private static final String REPLACED = "replaced";
    private static final CellLink.Method<Purge, Fate> PURGE =
            new CellLink.Method<>("replaced.purge", Purge.class, Fate.class);
    private static final CellLink.Method<Purge, Boolean> IS_RESTORABLE =
            new CellLink.Method<>("replaced.restorable", Purge.class, Boolean.class);
    private static final CellLink.Method<GraphId, Boolean> IS_PURGING =
            new CellLink.Method<>("replaced.purging", GraphId.class, Boolean.class);

    private final Engine engine;
    private final CellLink link;

    GraphReplacement(Engine engine, CellLink link) {
        this.engine = engine;
        this.link = link;
        link.serve(PURGE, this::beginPurge);
        link.serve(
                IS_RESTORABLE,
                request ->
                        engine.store()
                                .transact(tx ->
                                        isRestorable(tx, request.graph(), request.replaced())));
        link.serve(IS_PURGING, graph -> engine.operations().inFlight(Erase.of(graph)));
    }

    /**
     * A graph that was replaced.
     *
     * @param replaced see {@link DeletedGraphs#deletion}
     * @param epoch its erasure epoch at that time
     * @param erased the last erasure before that, also in its own predecessors
     */
    public record Predecessor(
            GraphId graph,
            CommitTimestamp replaced,
            long epoch,
            Optional<CommitTimestamp> erased,
            boolean isPurged) {
        private Predecessor purged() {
            return new Predecessor(graph, replaced, epoch, erased, true);
        }

        private void put(Transaction tx, GraphId successor) {
            tx.put(
                    SERVICE.key(REPLACED, successor.value(), graph.value()),
                    Tuple.of(replaced, epoch, erased.orElse(null), isPurged));
        }

        private static Predecessor decode(Reader.Entry entry) {
            Tuple row = entry.tuple();
            return new Predecessor(
                    new GraphId(entry.key().tuple().string(2)),
                    row.stamp(0),
                    row.number(1),
                    row.isNull(2) ? Optional.empty() : Optional.of(row.stamp(2)),
                    row.bool(3));
        }
    }

    static KeyRange keys(GraphId graph) {
        return KeyRange.below(SERVICE, Tuple.of(REPLACED, graph.value()));
    }

    /** The graphs that this one has replaced, directly or not, the earliest first. */
    public static List<Predecessor> predecessors(Reader reader, GraphId graph) {
        var all = new ArrayList<Predecessor>();
        reader.stream(keys(graph)).forEach(row -> all.add(Predecessor.decode(row)));
        all.sort(Comparator.comparing(Predecessor::replaced));
        return all;
    }

    /** The last commit with which an erasure changed a graph or one of its predecessors. */
    public static Optional<CommitTimestamp> lastErasure(Reader reader, GraphId graph) {
        Optional<CommitTimestamp> changed = Graphs.epochChanged(reader, graph);
        List<Predecessor> all = predecessors(reader, graph);
        if (all.isEmpty()) {
            return changed;
        }
        Predecessor last = all.getLast();
        // The replacement can have raised the epoch too, so the number tells more than its commit.
        return Graphs.epoch(reader, graph) > last.epoch() ? changed : last.erased();
    }

    /**
     * Deletes a graph, and publishes an {@linkplain UnlistedGraphs unlisted} one in its place.
     *
     * @return what the successor does not get, beyond the rows that are newer than its backup
     * @throws HedgerowException LOCKED during an erasure or a move; LIMIT_EXCEEDED
     */
    public List<Omission> replace(
            Transaction tx,
            CatalogChanges.Change change,
            CatalogEntry graph,
            Graphs.Staged restored,
            Origin origin) {
        record(tx, graph, restored.id());
        return swap(tx, change, graph, restored, Branch.Rules.NONE, origin);
    }

    /**
     * @param main the least protection of the successor's main
     */
    private List<Omission> swap(
            Transaction tx,
            CatalogChanges.Change change,
            CatalogEntry graph,
            Graphs.Staged restored,
            Branch.Rules main,
            Origin origin) {
        GraphId successor = restored.id();
        var omitted = new ArrayList<Omission>();
        List<String> missing = UnlistedGraphs.inherit(tx, successor, graph.id());
        if (!missing.isEmpty()) {
            omitted.add(
                    new Omission(
                            "protections",
                            "The backup lacks the protected branches %s: create and protect them again"
                                    .formatted(String.join(", ", missing))));
        }
        // An old backup must not reveal what was hidden since.
        var _ =
                restored.hiding(
                        List.copyOf(
                                new GraphMarks(engine.graphs())
                                        .resolve(tx, graph.id(), graph.hidden())
                                        .marks()));
        engine.parts().all().forEach(part -> omitted.addAll(part.replaced(tx, graph, successor)));
        if (engine.operations().inFlight(tx, Target.shared("graph", graph.id().value()))) {
            omitted.add(
                    new Omission(
                            "operations",
                            "The operations that were queued or running on %s are cancelled"
                                    .formatted(graph.id())));
        }
        var intent =
                Intent.replace(graph.id(), graph.tenant(), graph.actor(), graph.name(), successor);
        var _ = engine.deletion().delete(tx, change, graph, intent, origin);
        var _ =
                engine.graphs()
                        .publish(tx, restored, graph.tenant(), graph.name(), graph.actor(), main);
        return omitted;
    }

    /**
     * Replaces a graph with an empty open one.
     *
     * @param confirm joins the transaction with the id of the successor, and returns the graph that
     *     has the name now
     */
    public void replaceWithEmpty(
            String name,
            Branch.Rules main,
            Origin origin,
            BiFunction<Transaction, GraphId, CatalogEntry> confirm) {
        Graphs graphs = engine.graphs();
        Function<RequestOperation, GraphId> work =
                operation -> {
                    // While the operation runs, the unlisted graph is not taken for a leftover.
                    operation.progress(0);
                    Graph empty =
                            graphs.createUnlisted(
                                    CommitPolicy.TRUSTED,
                                    origin.tenant(),
                                    name,
                                    origin.actor(),
                                    Schemas.parse("open.pg", Schemas.OPEN),
                                    Optional.empty());
                    try (Graphs.Staged staged = graphs.stage(empty, _ -> {});
                            var change = engine.cells().catalog().begin()) {
                        var _ =
                                engine.store()
                                        .transact(tx ->
                                                swap(
                                                        tx,
                                                        change,
                                                        confirm.apply(tx, empty.id()),
                                                        staged,
                                                        main,
                                                        origin));
                    }
                    return empty.id();
                };
        var _ =
                engine.deletion()
                        .cleaningUp(() ->
                                RequestOperation.ofNewGraph(
                                        engine.operations(),
                                        origin,
                                        "replace-graph",
                                        name,
                                        Optional.empty(),
                                        work));
    }

    private static void record(Transaction tx, CatalogEntry graph, GraphId successor) {
        List<Predecessor> earlier = predecessors(tx, graph.id());
        if (earlier.size() >= PREDECESSORS_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "Cannot restore '%s' in place more than %,d times: restore it under another name"
                            .formatted(graph.name(), PREDECESSORS_MAX));
        }
        earlier.forEach(each -> each.put(tx, successor));
        new Predecessor(
                        graph.id(),
                        tx.stamp(),
                        Graphs.epoch(tx, graph.id()),
                        lastErasure(tx, graph.id()),
                        false)
                .put(tx, successor);
    }

    /**
     * What an erasure has done about the predecessors of its graph.
     *
     * @param graphs the number of purged ones
     * @param remaining those that it does not reach
     */
    record Purged(long graphs, List<Copy> remaining) {}

    /** A request to the cell of a predecessor. */
    private record Purge(GraphId graph, CommitTimestamp replaced, String actor) {}

    /** What has become of a predecessor. */
    enum Fate {
        PURGING,
        UNDELETED,
        UNREACHABLE
    }

    /** A predecessor, and the cell that was asked to purge it. */
    record Begun(GraphId graph, int cell, Fate fate) {}

    /** The result of the step that starts the purges. */
    record AllBegun(List<Begun> graphs) {}

    /**
     * Purges the predecessors of a graph, as steps of its erasure. They stay in their cell when the
     * graph moves. One that was undeleted is an independent graph, like a fork.
     *
     * @throws HedgerowException LOCKED until the purges have ended, so that the erasure frees its
     *     worker for them
     */
    Purged purge(GraphId graph, Steps steps) {
        List<Predecessor> all = engine.store().transact(tx -> predecessors(tx, graph));
        // The purge of a whole graph erases these rows, so a later run needs the recorded steps.
        if (all.isEmpty() && steps.epoch() == 1) {
            return new Purged(0, List.of());
        }
        String actor = steps.origin().actor();
        List<Begun> begun =
                steps.run(
                                "replaced graphs",
                                AllBegun.class,
                                () ->
                                        new AllBegun(
                                                all.stream()
                                                        .filter(each -> !each.isPurged())
                                                        .map(each -> begin(each, actor))
                                                        .toList()))
                        .graphs();
        List<Begun> purging = begun.stream().filter(each -> each.fate() == Fate.PURGING).toList();
        if (purging.stream().anyMatch(each -> link.call(each.cell(), IS_PURGING, each.graph()))) {
            throw HedgerowException.of(
                    Failure.LOCKED,
                    "Earlier copies of this graph, which a restore replaced, are being purged; the erasure continues later");
        }
        List<GraphId> ids = purging.stream().map(Begun::graph).toList();
        steps.commit(
                "replaced graphs purged",
                tx ->
                        all.stream()
                                .filter(each -> ids.contains(each.graph()))
                                .forEach(each -> each.purged().put(tx, graph)));
        return new Purged(
                purging.size(),
                begun.stream()
                        .filter(each -> each.fate() != Fate.PURGING)
                        .map(GraphReplacement::remaining)
                        .toList());
    }

    private static Copy remaining(Begun graph) {
        return new Copy(
                "replaced graph",
                (graph.fate() == Fate.UNDELETED
                                ? "%s was undeleted after a restore replaced it: erase or purge it too"
                                : "%s was replaced by a restore, and its cell is not in the fleet")
                        .formatted(graph.graph()));
    }

    private DeletedGraphs catalog() {
        return new DeletedGraphs(engine.store(), engine.graphs());
    }

    /** The predecessors that can still be undeleted, in any cell. */
    List<GraphId> restorable(GraphId graph) {
        return engine.store().transact(tx -> predecessors(tx, graph)).stream()
                .filter(each ->
                        !each.isPurged()
                                && cell(each.graph())
                                        .filter(cell ->
                                                link.call(
                                                        cell,
                                                        IS_RESTORABLE,
                                                        new Purge(
                                                                each.graph(), each.replaced(), "")))
                                        .isPresent())
                .map(Predecessor::graph)
                .toList();
    }

    /** The {@link #restorable} predecessors in this cell. */
    List<GraphId> restorableHere(Reader reader, GraphId graph) {
        return predecessors(reader, graph).stream()
                .filter(each -> isRestorable(reader, each.graph(), each.replaced()))
                .map(Predecessor::graph)
                .toList();
    }

    private boolean isRestorable(Reader reader, GraphId graph, CommitTimestamp replaced) {
        return catalog().deletion(reader, graph).equals(Optional.of(replaced))
                && catalog().find(reader, engine.graphs().lastEntry(graph)).isPresent();
    }

    private Optional<Integer> cell(GraphId id) {
        return engine.store().transact(tx -> catalog().isOwned(tx, id))
                ? Optional.of(link.self())
                : engine.cells().directory().read(List.of(id)).stream()
                        .map(Placement::cell)
                        .filter(each -> link.refresh().peer(each).isPresent())
                        .findFirst();
    }

    private Begun begin(Predecessor predecessor, String actor) {
        GraphId id = predecessor.graph();
        var request = new Purge(id, predecessor.replaced(), actor);
        return cell(id).map(each -> new Begun(id, each, link.call(each, PURGE, request)))
                .orElseGet(() -> new Begun(id, link.self(), Fate.UNREACHABLE));
    }

    /** Can be repeated. A predecessor that has expired can still be in the files. */
    private Fate beginPurge(Purge request) {
        try (var change = engine.cells().catalog().begin()) {
            return engine.store().transact(tx -> beginPurge(tx, change, request));
        }
    }

    private Fate beginPurge(Transaction tx, CatalogChanges.Change change, Purge request) {
        if (!catalog().isOwned(tx, request.graph())) {
            return Fate.UNREACHABLE;
        }
        CatalogEntry entry = engine.graphs().lastEntry(request.graph());
        Optional<CommitTimestamp> deletion = catalog().deletion(tx, entry.id());
        boolean isGone = deletion.isPresent() && catalog().find(tx, entry).isEmpty();
        Origin origin = Origin.of(request.actor(), entry.tenant());
        if (isGone) {
            var erasure = new Erase.Request(entry.id().value(), entry.name(), "", "the graph");
            var _ = engine.operations().enqueue(tx, engine.erase(), erasure, origin);
        } else if (deletion.equals(Optional.of(request.replaced()))) {
            var _ = engine.deletion().purge(tx, change, entry, origin);
        } else {
            return Fate.UNDELETED;
        }
        return Fate.PURGING;
    }
}
