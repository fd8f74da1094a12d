package dev.hedgerow.service.move;

import dev.hedgerow.cells.CellLink;
import dev.hedgerow.graph.Graph.CatalogEntry;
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
import dev.hedgerow.service.UseCases.ServiceDependencies;
import dev.hedgerow.service.archive.Hibernation;
import dev.hedgerow.service.retention.Copies;
import dev.hedgerow.service.retention.Erase;
import dev.hedgerow.service.source.SourceStore;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Operation that removes a graph from the files of a cell that has had it. An erasure at the owner
 * starts it, and waits for it.
 */
public final class EraseCopy implements OperationType<EraseCopy.Request> {
    private static final CellLink.Method<Request, Answer> ERASE =
            new CellLink.Method<>("move.erase", Request.class, Answer.class);

    /** Then the erasure frees its worker, which an erasure of the other cell may wait for. */
    private static final Duration WAIT_MAX = Duration.ofMinutes(1);

    private final ServiceDependencies parts;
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

    public EraseCopy(ServiceDependencies parts, Moves moves, Hibernation hibernation) {
        this.parts = parts;
        this.moves = moves;
        this.hibernation = hibernation;
        parts.cells().link().serve(ERASE, this::poll);
    }

    private Answer poll(Request request) {
        Operations operations = parts.operations();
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
                    "The operation %s has not erased another cell's copy".formatted(id));
        }
        return new Answer(
                now.state().ended(),
                parts.store()
                        .transact(tx ->
                                Copies.backupsSince(tx.snapshot(), request.created()).count()));
    }

    /** Whether an erasure in another cell has reached what this one had of a graph. */
    public static boolean hasBegun(Operations operations, GraphId graph) {
        return operations.latest(target(graph.value())).isPresent();
    }

    private static Target target(String graph) {
        return Target.exclusive("copy", graph);
    }

    /** Erases the archives of a graph, and its copies in all other cells. Returns what remains. */
    public List<String> everywhere(GraphId graph, Steps steps) {
        hibernation.deleteArchives(graph);
        CellLink link = parts.cells().link();
        Clock clock = parts.environment().clock();
        var request =
                new Request(
                        graph.value(),
                        steps.origin().tenant(),
                        steps.id().value(),
                        parts.graphs().lastEntry(graph).created());
        var remaining = new ArrayList<>(namesakes(parts.graphs().lastEntry(graph)));
        for (int cell : parts.store().transact(tx -> Moves.copies(tx, graph.value()))) {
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
                            "The cell %s still erases its copy; the erasure continues later"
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
            return parts
                    .cells()
                    .directory()
                    .resolve(graph.tenant(), graph.name())
                    .deleted()
                    .stream()
                    .filter(row -> row.cell() != parts.cells().link().self())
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
        return List.of(target(request.graph()), Target.exclusive("copies", "store"));
    }

    @Override
    public void run(Request request, Steps steps) {
        var graph = new GraphId(request.graph());
        Store store = parts.store();
        steps.run(
                "erase",
                () -> {
                    // before the check of the owner, so that a graph that returns meanwhile loses
                    // nothing
                    CommitTimestamp upTo = store.versions().settle(Erase.waiting(steps));
                    moves.discard(request.graph());
                    hibernation.deleteArchives(graph);
                    var _ =
                            parts.operations()
                                    .erase(
                                            each -> Erase.quotesRows(each, request.tenant(), graph),
                                            upTo);
                    var ranges = new ArrayList<>(GraphCargo.extentOf(request.graph()).ranges());
                    ranges.addAll(SourceStore.erase(store, graph, true, upTo));
                    ranges.addAll(List.of(Operations.keys(), Moves.keys()));
                    var _ = store.versions().purge(ranges, Erase.waiting(steps));
                });
    }
}
