package dev.hedgerow.archives;

import dev.hedgerow.api.ArchiveEndpoints;
import dev.hedgerow.api.ArchiveEndpoints.RestoreInPlaceRequest;
import dev.hedgerow.api.Graph;
import dev.hedgerow.cells.CatalogChanges;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphResource;
import dev.hedgerow.core.catalog.GraphViews;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.GraphReplacement;
import dev.hedgerow.database.host.RequestOperation;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.json.JsonMapper;

/** Restores the archived backup of a graph, as a new graph or in place. */
record RestoreResource(Core core) {
    private static final String RESTORE_BACKUP = "restore a backup";
    private static final String RESTORE_IN_PLACE = "restore a graph in place";
    private static final System.Logger LOG = System.getLogger(RestoreResource.class.getName());

    List<Route> routes() {
        return List.of(
                Route.of(ArchiveEndpoints.RESTORE_BACKUP, this::restore)
                        .needs(Privilege.ADMINISTER, RESTORE_BACKUP)
                        .announced(
                                Graph.RestoreBackup.class,
                                request -> "%s as %s".formatted(request.graph(), request.name())),
                Route.of(ArchiveEndpoints.RESTORE_IN_PLACE, this::restoreInPlace)
                        .needs(Privilege.ADMINISTER, RESTORE_IN_PLACE)
                        .auditedByItself());
    }

    /** Creates a graph in this cell from a backup. */
    private Graph restore(Call call, Graph.RestoreBackup request) {
        Principal principal = call.principal();
        core.authorizer().checkTenant(principal, Privilege.ADMINISTER, RESTORE_BACKUP);
        BackupSeries series = series(principal, request.graph());
        Optional<Instant> at = request.at().map(RestoreResource::time);
        String backup = choose(series, request.backup(), at, _ -> true);
        InputStream dump = GraphBackup.read(series, backup);
        String name = request.name();
        GraphResource graphs = core.catalog();
        if (at.isEmpty()) {
            return GraphViews.restored(
                    graphs.loadDump(principal, name, dump, call.key()),
                    Optional.of(backup),
                    List.of());
        }
        var restore = new UnlistedRestore(core, principal, name, at);
        String act = "load dump %s at %s".formatted(name, at.get());
        return GraphViews.restored(
                restore.cleaningUp(() ->
                        graphs.load(
                                principal, name, call.key(), act, run -> restore.stage(dump, run))),
                Optional.of(backup),
                List.of(onlyMain(at.get())));
    }

    private static Graph.Omission onlyMain(Instant time) {
        return new Graph.Omission(
                "time",
                ("Only main, with its checks and stored queries, is restored to %s."
                                + " Other branches and a pinned release are as in the backup: readers see that release"
                                + " until you promote another")
                        .formatted(time));
    }

    private BackupSeries series(Principal principal, String name) {
        return BackupSeries.ofGraph(core.egress().archive(), principal.tenant(), name);
    }

    private static String choose(
            BackupSeries series,
            Optional<String> backup,
            Optional<Instant> at,
            Predicate<String> isEligible) {
        return at.map(time -> series.requireAfter(backup, time, isEligible))
                .orElseGet(() -> series.requireAmong(backup, isEligible));
    }

    private static Instant time(String text) {
        if (ViewAddress.parse(text) instanceof ViewAddress.AtTime(String branch, Instant time)
                && branch.equals(Branch.MAIN)) {
            return time;
        }
        throw HedgerowException.of(
                Failure.INVALID_REQUEST,
                "Invalid time '%.100s': expected a time such as 2026-01-31T12:00:00Z"
                        .formatted(text));
    }

    /** The stored result of a restore in place, which a retry gets too. */
    private record Outcome(GraphId graph, Graph.Restored report) {}

    private Graph restoreInPlace(Call call, RestoreInPlaceRequest request) {
        String act = "restore %s in place\n%s".formatted(request.graph(), request.body());
        String result =
                core.once()
                        .previousResult(call.principal(), call.key(), act)
                        .orElseGet(() -> replaceOnce(call, request, act));
        Outcome outcome = outcome(result);
        try {
            core.accessTokens().followRevocations();
        } catch (HedgerowException e) {
            LOG.log(System.Logger.Level.DEBUG, "The next heartbeat refreshes the tokens", e);
        }
        // The grants of this request can still name the replaced graph, so they are not asked.
        return GraphViews.graph(core.catalog().summary(core.graphs().entry(outcome.graph())))
                .with(outcome.report());
    }

    private static Outcome outcome(String stored) {
        return JsonMapper.shared().readValue(stored, Outcome.class);
    }

    /**
     * The key of the switch stays in this cell. A retry follows a move, so the graph has it too.
     */
    private String replaceOnce(Call call, RestoreInPlaceRequest request, String act) {
        CatalogEntry graph = target(call.principal(), request.graph());
        Optional<String> earlier =
                core.once().of(graph.id()).previousResult(call.principal(), call.key(), act);
        if (earlier.isPresent()) {
            return earlier.get();
        }
        String result = replace(call, graph, request.body(), act);
        if (call.key().isPresent()) {
            var _ = core.once().of(outcome(result).graph()).execute(call, act, _ -> result);
        }
        return result;
    }

    private String replace(Call call, CatalogEntry graph, Graph.RestoreInPlace body, String act) {
        Principal principal = call.principal();
        core.authorizer().checkStorage(principal);
        BackupSeries series = series(principal, body.formerName().orElse(graph.name()));
        Optional<Instant> at = body.at().map(RestoreResource::time);
        var plan =
                new Plan(
                        principal,
                        graph,
                        choose(series, body.backup(), at, requireOwn(series, graph, body.backup())),
                        at,
                        body.allowErased().orElse(false));
        // before the erased data gets into the files again
        var _ = core.store().transact(plan::undoneErasure);
        var restore = new UnlistedRestore(core, principal, graph.name(), at);
        return restore.cleaningUp(() ->
                RequestOperation.ofNewGraph(
                        core.operations(),
                        principal.origin(),
                        "restore",
                        graph.name(),
                        Optional.empty(),
                        run -> {
                            InputStream dump = GraphBackup.read(series, plan.backup());
                            try (Graphs.Staged staged = restore.stage(dump, run);
                                    var change = core.cells().catalog().begin()) {
                                return core.once()
                                        .execute(call, act, tx -> swap(tx, change, plan, staged))
                                        .text();
                            }
                        }));
    }

    /** Wakes a hibernated graph, whose protections are in its rows. */
    private CatalogEntry target(Principal principal, String graph) {
        try {
            return core.authorizer().whole(principal, RESTORE_IN_PLACE, graph).entry();
        } catch (HedgerowException e) {
            if (e.failure() != Failure.GRAPH_NOT_FOUND) {
                throw e;
            }
            throw HedgerowException.causedBy(
                    e,
                    e.failure(),
                    "Cannot restore in place; a deleted graph must be undeleted first. "
                            + e.getMessage());
        }
    }

    /**
     * Accepts the backups of a graph, and those of its predecessors until they were replaced.
     * Another graph that had the name can belong to someone else, and its erasures are unknown.
     */
    private Predicate<String> ownBackups(GraphId graph) {
        var until = new HashMap<String, Instant>();
        until.put(graph.value(), Instant.MAX);
        core.store()
                .transact(tx -> GraphReplacement.predecessors(tx, graph))
                .forEach(each -> until.put(each.graph().value(), each.replaced().instant()));
        return backup ->
                !BackupSeries.time(backup)
                        .isAfter(until.getOrDefault(BackupSeries.owner(backup), Instant.MIN));
    }

    /** {@link #ownBackups}, unless only other graphs of this name have the wanted one. */
    private Predicate<String> requireOwn(
            BackupSeries series, CatalogEntry graph, Optional<String> backup) {
        Predicate<String> isOwn = ownBackups(graph.id());
        List<String> listed =
                series.list().stream()
                        .filter(each -> backup.map(each::equals).orElse(true))
                        .toList();
        if (!listed.isEmpty() && listed.stream().noneMatch(isOwn)) {
            throw HedgerowException.of(
                    Failure.NOT_FOUND,
                    "Cannot restore '%s' in place: the backup %s belongs to another graph that had this name. Restore it as a new graph"
                            .formatted(graph.name(), listed.getFirst()));
        }
        return isOwn;
    }

    /** A restore in place that is authorized. */
    private record Plan(
            Principal principal,
            CatalogEntry graph,
            String backup,
            Optional<Instant> at,
            boolean allowsErased) {
        /**
         * The time of the last erasure, if the backup is older.
         *
         * @throws HedgerowException PRECONDITION_FAILED unless the request allows that
         */
        Optional<Instant> undoneErasure(Reader reader) {
            Optional<Instant> erased =
                    GraphReplacement.lastErasure(reader, graph.id())
                            .map(CommitTimestamp::instant)
                            .filter(time -> !BackupSeries.time(backup).isAfter(time));
            if (erased.isPresent() && !allowsErased) {
                throw HedgerowException.of(
                        Failure.PRECONDITION_FAILED,
                        "Cannot restore '%s' in place: the backup %s is older than the erasure at %s, and would bring the erased data back. Choose a later backup, or pass --allow-erased (in a request: allowErased) and erase again"
                                .formatted(graph.name(), backup, erased.get()));
            }
            return erased;
        }
    }

    /** The graph can have been renamed, erased, deleted or replaced during the download. */
    private String swap(
            Transaction tx, CatalogChanges.Change change, Plan plan, Graphs.Staged staged) {
        Principal principal = plan.principal();
        CatalogEntry graph =
                core.authorizer().whole(tx, principal, RESTORE_IN_PLACE, plan.graph().id().value());
        Optional<Instant> erased = plan.undoneErasure(tx);
        var omitted = new ArrayList<Graph.Omission>();
        omitted.add(
                new Graph.Omission(
                        "later changes",
                        "Commits, branches, tags, reviews and releases after %s are only in the deleted graph %s"
                                .formatted(BackupSeries.time(plan.backup()), graph.id())));
        plan.at().map(RestoreResource::onlyMain).ifPresent(omitted::add);
        omitted.add(new Graph.Omission("approvals", "Open reviews must be approved again"));
        erased.ifPresent(time ->
                omitted.add(
                        new Graph.Omission(
                                "erasures",
                                "Data that was erased between the backup and %s is back: erase it again"
                                        .formatted(time))));
        core.engine()
                .replacement()
                .replace(tx, change, graph, staged, principal.origin())
                .forEach(each -> omitted.add(new Graph.Omission(each.kind(), each.detail())));
        core.audit()
                .record(
                        tx,
                        principal,
                        RESTORE_IN_PLACE,
                        graph.name(),
                        staged.id().value(),
                        "from %s, replacing %s%s"
                                .formatted(
                                        plan.backup(),
                                        graph.id(),
                                        erased.isPresent() ? ", with erased data" : ""));
        var report =
                new Graph.Restored(
                        Optional.of(plan.backup()), Optional.of(graph.id().value()), omitted);
        return JsonMapper.shared().writeValueAsString(new Outcome(staged.id(), report));
    }
}
