package dev.hedgerow.placement;

import dev.hedgerow.archives.Hibernation;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.core.Core;
import dev.hedgerow.database.host.Copies;
import dev.hedgerow.database.host.Erase;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.moves.Moves;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.State;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Operation that removes a graph from the files of a cell that has had it. An erasure at the owner
 * starts it, and waits for it.
 */
final class EraseCopy implements OperationType<EraseCopy.Request> {
    private static final CellLink.Method<Request, Answer> ERASE =
            new CellLink.Method<>("move.erase", Request.class, Answer.class);

    /** Then the erasure frees its worker, which an erasure of the other cell may wait for. */
    private static final Duration WAIT_MAX = Duration.ofMinutes(1);

    private final Core core;
    private final Moves moves;
    private final Hibernation hibernation;

    /**
     * @param erasure the id of the owner's operation
     */
    public record Request(String graph, String tenant, String erasure, CommitTimestamp created) {}

    /**
     * @param backups the number that the cell has made since the creation of the graph
     */
    record Answer(boolean isErased, long backups) {}

    EraseCopy(Core core, Moves moves, Hibernation hibernation) {
        this.core = core;
        this.moves = moves;
        this.hibernation = hibernation;
        core.cells().link().serve(ERASE, this::poll);
    }

    private Answer poll(Request request) {
        Operations operations = core.operations();
        OperationId id =
                operations
                        .latest(targets(request).getFirst())
                        .filter(last ->
                                Operations.request(last, this).equals(Optional.of(request))
                                        && (!last.state().ended()
                                                || last.state() == State.SUCCEEDED))
                        .map(Operation::id)
                        .orElseGet(() ->
                                operations.enqueue(
                                        this, request, Origin.of("graphs", request.tenant())));
        Operation now = operations.await(id, Duration.ofSeconds(1));
        if (now.state().ended() && now.state() != State.SUCCEEDED) {
            throw HedgerowException.of(
                    Failure.LOCKED,
                    "Cannot erase the graph's copy in another cell: the operation %s failed or was cancelled there; see 'hedgerow operation show'"
                            .formatted(id));
        }
        return new Answer(
                now.state().ended(),
                core.store()
                        .transact(tx ->
                                Copies.backupsSince(tx.snapshot(), request.created()).count()));
    }

    /** Erases the copies of a graph in all other cells. Returns what remains. */
    public List<String> everywhere(GraphId graph, Steps steps) {
        CellLink link = core.cells().link();
        Clock clock = core.environment().clock();
        var request =
                new Request(
                        graph.value(),
                        steps.origin().tenant(),
                        steps.id().value(),
                        core.graphs().lastEntry(graph).created());
        var remaining = new ArrayList<>(namesakes(core.graphs().lastEntry(graph)));
        for (int cell : core.store().transact(tx -> Moves.copies(tx, graph.value()))) {
            if (cell == link.self()) {
                continue;
            }
            if (link.refresh().peer(cell).isEmpty()) {
                remaining.add("the disks of cell %d, which is not in the fleet".formatted(cell));
                continue;
            }
            Deadline deadline = clock.deadline(WAIT_MAX);
            Answer answer;
            for (answer = link.call(cell, ERASE, request);
                    !answer.isErased();
                    answer = link.call(cell, ERASE, request)) {
                steps.progress().at(0, "done, waiting for the cell " + link.peer(cell).name());
                if (deadline.passed(clock)) {
                    throw HedgerowException.of(
                            Failure.LOCKED,
                            "The cell %s is still erasing its copy; the erasure continues later"
                                    .formatted(link.peer(cell).name()));
                }
            }
            if (answer.backups() > 0) {
                remaining.add(
                        "backups of the cell %s, which has made %d since the graph was created"
                                .formatted(link.peer(cell).name(), answer.backups()));
            }
        }
        return remaining;
    }

    /** Deleted graphs of other cells that had this name, and so perhaps the same rows. */
    private List<String> namesakes(CatalogEntry graph) {
        try {
            return core.cells().directory().resolve(graph.tenant(), graph.name()).deleted().stream()
                    .filter(row -> row.cell() != core.cells().link().self())
                    .map(row -> "the deleted graph %s had the same name".formatted(row.graph()))
                    .toList();
        } catch (HedgerowException e) {
            return List.of("any deleted graph of the same name in another cell. " + e.getMessage());
        }
    }

    @Override
    public String kind() {
        return "erase-copy";
    }

    @Override
    public Class<Request> request() {
        return Request.class;
    }

    @Override
    public List<Target> targets(Request request) {
        return List.of(
                Erase.ofCopy(new GraphId(request.graph())), Target.exclusive("copies", "store"));
    }

    @Override
    public void run(Request request, Steps steps) {
        var graph = new GraphId(request.graph());
        Store store = core.store();
        steps.run(
                "erase",
                () -> {
                    // before the check of the owner, so that a graph that returns meanwhile loses
                    // nothing
                    CommitTimestamp upTo = store.versions().settle(Erase.waiting(steps));
                    moves.discard(request.graph());
                    var _ =
                            core.operations()
                                    .erase(
                                            each -> Erase.quotesRows(each, request.tenant(), graph),
                                            upTo);
                    var ranges =
                            new ArrayList<>(new GraphCargo(core).extent(request.graph()).ranges());
                    core.engine()
                            .parts()
                            .all()
                            .forEach(part -> ranges.addAll(part.erase(graph, true, upTo)));
                    ranges.add(Operations.keys());
                    var _ = store.versions().purge(ranges, Erase.waiting(steps));
                });
        // last, because a bucket can refuse it
        steps.run("archives", () -> hibernation.deleteArchives(graph));
    }
}
