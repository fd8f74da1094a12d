package dev.hedgerow.cells;

import dev.hedgerow.cells.Directory.Route;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Finds the next cell on the way to a graph. Only the own catalog says that a graph is here. Cache
 * and registry are hints, and a cell that has released a graph points to the one that took it. So a
 * cached route needs no control cell, also after a move.
 */
public final class Router {
    /** How long a request waits for a graph between two cells. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private static final Duration PAUSE_MAX = Duration.ofMillis(50);

    /** A request passes at most so many cells before its first server resolves it again. */
    public static final int HOPS_MAX = 3;

    private static final CellLink.Method<Question, Hop> NEXT =
            new CellLink.Method<>("route.next", Question.class, Hop.class);
    private final CellLink link;
    private final Directory directory;
    private final Catalog catalog;
    private final Clock clock;

    /** The graphs of this cell. */
    public interface Catalog {
        /** The graph, if this cell serves it under this name now. */
        Optional<GraphId> find(String tenant, String nameOrId);

        /** The cell to which this one has given the graph. */
        Optional<Integer> releasedTo(GraphId graph);
    }

    /**
     * The cell to ask.
     *
     * @param graph empty if no graph has the name
     */
    public record Hop(int cell, Optional<GraphId> graph) {}

    private record Question(String tenant, String name, Optional<GraphId> expected) {}

    public Router(Cells cells, Catalog catalog, Clock clock) {
        this.link = cells.link();
        this.directory = cells.directory();
        this.catalog = catalog;
        this.clock = clock;
        link.serve(NEXT, question -> next(question.tenant(), question.name(), question.expected()));
    }

    /**
     * One step of a request.
     *
     * @param expected the graph for which another cell has sent it here
     * @throws HedgerowException MOVED while the graph is arriving here; UNAVAILABLE for an uncached
     *     name without the control cell
     */
    public Hop next(String tenant, String nameOrId, Optional<GraphId> expected) {
        Optional<GraphId> here = catalog.find(tenant, nameOrId);
        if (here.isPresent()) {
            learn(tenant, nameOrId, new Hop(link.self(), here));
            return new Hop(link.self(), here);
        }
        Optional<Route> hint =
                expected.map(graph -> new Route(graph, link.self()))
                        .or(() -> directory.cached(tenant, nameOrId));
        return hint.flatMap(this::follow)
                .orElseGet(() -> resolve(tenant, nameOrId, expected.isPresent()));
    }

    private Optional<Hop> follow(Route route) {
        return (route.cell() == link.self()
                        ? catalog.releasedTo(route.graph())
                        : Optional.of(route.cell()))
                .map(cell -> new Hop(cell, Optional.of(route.graph())));
    }

    private Hop resolve(String tenant, String nameOrId, boolean isExpected) {
        Directory.Found found;
        try {
            found = directory.resolve(tenant, nameOrId);
        } catch (HedgerowException e) {
            throw isExpected && e.failure() == Failure.UNAVAILABLE
                    ? HedgerowException.of(Failure.MOVED, String.valueOf(e.getMessage()))
                    : e;
        }
        Optional<Placement> live =
                found.placement().filter(row -> row.state().isLive() || row.claim().isPresent());
        if (live.isEmpty()) {

            return new Hop(link.self(), Optional.empty());
        }
        Placement row = live.get();
        if (isExpected && row.destination().equals(Optional.of(link.self()))) {
            throw between(nameOrId);
        }
        return follow(new Route(row.graph(), row.cell()))
                .orElseGet(() -> new Hop(link.self(), Optional.of(row.graph())));
    }

    /** The failure of a request that has found no owner yet. */
    public static HedgerowException between(String graph) {
        return HedgerowException.of(
                Failure.MOVED,
                "The graph '%s' is moving to another cell. Nothing was written; try again"
                        .formatted(graph));
    }

    /** Caches the cell that has answered for a graph. */
    public void learn(String tenant, String nameOrId, Hop owner) {
        owner.graph()
                .map(graph -> new Route(graph, owner.cell()))
                .filter(route -> !directory.cached(tenant, nameOrId).equals(Optional.of(route)))
                .ifPresent(route -> directory.remember(tenant, nameOrId, route));
    }

    /**
     * Asks the registry after a route has failed. Returns whether it has another one. Without an
     * answer, the route stays.
     */
    private boolean correct(String tenant, String nameOrId) {
        Optional<Route> before = directory.cached(tenant, nameOrId);
        try {
            var _ = directory.resolve(tenant, nameOrId);
        } catch (HedgerowException _) {
            return false;
        }
        return !directory.cached(tenant, nameOrId).equals(before);
    }

    /**
     * Repeats a request while it fails with MOVED, or finds a cell unavailable that no longer has
     * the graph.
     *
     * @param canRepeat false once the request has used up its body
     */
    public <T> T persistently(
            String tenant, String nameOrId, BooleanSupplier canRepeat, Supplier<T> request) {
        Deadline deadline = clock.deadline(PATIENCE);
        for (int attempt = 1; ; attempt++) {
            try {
                return request.get();
            } catch (HedgerowException e) {
                boolean isUnsent = e.has(Reason.UNREACHABLE) || e.has(Reason.TOO_MANY_HOPS);
                // a request with an unknown outcome is not repeated, but the next one should not
                // follow it
                boolean isStale =
                        (isUnsent || e.failure() == Failure.OUTCOME_UNKNOWN)
                                && correct(tenant, nameOrId)
                                && isUnsent;
                if ((e.failure() != Failure.MOVED && !isStale)
                        || deadline.passed(clock)
                        || !canRepeat.getAsBoolean()) {
                    throw e;
                }
                clock.sleep(Duration.ofMillis(Math.min(2L * attempt, PAUSE_MAX.toMillis())));
            }
        }
    }

    /** The failure of a request after {@link #HOPS_MAX}. */
    public static HedgerowException lost(String graph) {
        return HedgerowException.of(
                Failure.MOVED,
                String.valueOf(between(graph).getMessage()),
                Reason.TOO_MANY_HOPS.with(HOPS_MAX));
    }

    /** The cell that serves a graph now, as it confirms itself. */
    public Hop owner(String tenant, String nameOrId) {
        return persistently(
                tenant,
                nameOrId,
                () -> true,
                () -> {
                    int asked = link.self();
                    Hop hop = next(tenant, nameOrId, Optional.empty());
                    for (int hops = 0; hop.cell() != asked && hop.graph().isPresent(); hops++) {
                        if (hops == HOPS_MAX) {
                            throw lost(nameOrId);
                        }
                        asked = hop.cell();
                        hop = link.call(asked, NEXT, new Question(tenant, nameOrId, hop.graph()));
                    }
                    learn(tenant, nameOrId, hop);
                    return hop;
                });
    }
}
