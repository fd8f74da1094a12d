package dev.hedgerow.cells;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.cells.CellLink.Method;
import dev.hedgerow.kernel.CacheBudget;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The registry as any server reads it, with a cache of routes. Calls that ask it fail with
 * UNAVAILABLE without the control cell. Thread-safe.
 */
public final class Directory {
    /** Each has an entry in two caches, and a tenth as many names are known to be free. */
    private static final long ROUTES_MAX = CacheBudget.ROUTES.entries(500);

    private static final int NAME_MAX = 100;
    private static final Method<Name, Found> RESOLVE =
            new Method<>("registry.resolve", Name.class, Found.class);
    private static final Method<Names, Some> LIST =
            new Method<>("registry.list", Names.class, Some.class);
    private static final Method<Graphs, Some> READ =
            new Method<>("registry.read", Graphs.class, Some.class);
    private static final Method<Wish, Explanation> EXPLAIN =
            new Method<>("registry.explain", Wish.class, Explanation.class);
    static final Method<Boolean, Boolean> PING =
            new Method<>("cell.ping", Boolean.class, Boolean.class);
    private static final Method<Integer, Boolean> WITNESS =
            new Method<>("cell.witness", Integer.class, Boolean.class);
    private static final int PINGS_MAX = 3;

    /** A witness answers within the time limit of the call that has asked it. */
    private static final Duration WITNESS_WAIT = Duration.ofSeconds(3);

    private final CellLink link;
    private final Placements placements;
    // maintenance runs on the calling thread, which keeps simulations deterministic
    private final Cache<Name, Boolean> free =
            Caffeine.newBuilder().maximumSize(ROUTES_MAX / 10).executor(Runnable::run).build();
    private final Cache<Name, Route> routes =
            Caffeine.newBuilder().maximumSize(ROUTES_MAX).executor(Runnable::run).build();

    private final Cache<GraphId, Optional<String>> names =
            Caffeine.newBuilder().maximumSize(ROUTES_MAX).executor(Runnable::run).build();

    private record Name(String tenant, String name) {}

    private record Names(String tenant, String after, int limit) {}

    private record Graphs(List<GraphId> ids) {}

    private record Some(List<Placement> placements) {}

    private record Wish(String tenant, String name, Requirements wanted) {}

    /** Where a graph was last seen. */
    public record Route(GraphId graph, int cell) {}

    /**
     * What the registry knows about a name or an id.
     *
     * @param deleted some graphs that had the name, and can be undeleted
     */
    public record Found(Optional<Placement> placement, List<Placement> deleted) {}

    Directory(Store store, CellLink link, Placements placements) {
        this.link = link;
        this.placements = placements;
        link.onSuccession(() -> List.of(free, routes, names).forEach(Cache::invalidateAll));
        link.serve(PING, Function.identity());
        link.serve(WITNESS, cell -> answers(cell, WITNESS_WAIT));
        if (link.isControl()) {
            serve(store, RESOLVE, this::find);
            serve(
                    store,
                    LIST,
                    (now, page) ->
                            new Some(
                                    placements
                                            .named(now, page.tenant(), page.after())
                                            .limit(page.limit())
                                            .toList()));
            serve(
                    store,
                    READ,
                    (now, graphs) ->
                            new Some(
                                    graphs.ids().stream()
                                            .flatMap(id -> placements.find(now, id).stream())
                                            .toList()));
            serve(
                    store,
                    EXPLAIN,
                    (now, wish) ->
                            placements.explain(now, wish.tenant(), wish.name(), wish.wanted()));
        }
    }

    private <Q, A> void serve(Store store, Method<Q, A> method, BiFunction<Reader, Q, A> read) {
        link.serve(
                method,
                request -> {
                    try (var now = store.snapshot()) {
                        return read.apply(now, request);
                    }
                });
    }

    private Found find(Reader now, Name name) {
        return new Found(
                placements.find(now, name.tenant(), name.name()),
                PlacementRows.indexed(now, Rows.below("deleted", name.tenant(), name.name()))
                        .limit(Placements.NAMED_MAX)
                        .toList());
    }

    public Optional<Route> cached(String tenant, String nameOrId) {
        return Optional.ofNullable(routes.getIfPresent(new Name(tenant, nameOrId)));
    }

    /** Whether no graph had the name when this server last heard of it. */
    public boolean wasFree(String tenant, String name) {
        return cached(tenant, name).isEmpty() && free.getIfPresent(new Name(tenant, name)) != null;
    }

    public void remember(String tenant, String nameOrId, Route route) {
        routes.put(new Name(tenant, nameOrId), route);
    }

    /** Asks the registry, and corrects the cache. */
    public Found resolve(String tenant, String nameOrId) {
        if (nameOrId.length() > NAME_MAX) {
            return new Found(Optional.empty(), List.of());
        }
        var name = new Name(tenant, nameOrId);
        Found found = link.call(Cell.CONTROL, RESOLVE, name);
        if (found.placement().isEmpty()) {
            free.put(name, true);
        } else {
            free.invalidate(name);
        }
        found.placement()
                .filter(row ->
                        row.state() == Placement.State.ACTIVE
                                || row.state() == Placement.State.MOVING)
                .ifPresentOrElse(
                        row -> routes.put(name, new Route(row.graph(), row.cell())),
                        () -> routes.invalidate(name));
        return found;
    }

    /** The tenant's graphs after a name, by name. */
    public List<Placement> list(String tenant, String after, int limit) {
        return link.call(Cell.CONTROL, LIST, new Names(tenant, after, limit)).placements();
    }

    /** Those of the graphs that the registry knows, in any state. */
    public List<Placement> read(Collection<GraphId> graphs) {
        return graphs.isEmpty()
                ? List.of()
                : link.call(Cell.CONTROL, READ, new Graphs(List.copyOf(graphs))).placements();
    }

    /**
     * The names of those graphs that are not deleted. Without the control cell, its last answers if
     * all are known.
     */
    public List<String> names(Set<GraphId> graphs) {
        var found = new HashMap<GraphId, Optional<String>>();
        try {
            graphs.forEach(graph -> found.put(graph, Optional.empty()));
            read(graphs).stream()
                    .filter(row -> row.state().isLive())
                    .forEach(row -> found.put(row.graph(), Optional.of(row.name())));
            names.putAll(found);
        } catch (HedgerowException e) {
            Map<GraphId, Optional<String>> known = names.getAllPresent(graphs);
            if (e.failure() != Failure.UNAVAILABLE || known.size() < graphs.size()) {
                throw e;
            }
            found.putAll(known);
        }
        return found.values().stream().flatMap(Optional::stream).sorted().toList();
    }

    /** See {@link Placements#explain}. */
    public Explanation explain(String tenant, String name, Requirements wanted) {
        return link.call(Cell.CONTROL, EXPLAIN, new Wish(tenant, name, wanted));
    }

    /**
     * The best cell for a new graph that answers now. If the name is taken, its cell, which refuses
     * the request.
     */
    public int choose(String tenant, String name, Requirements wanted) {
        Optional<Placement> holder = resolve(tenant, name).placement();
        if (holder.isPresent()) {
            return holder.get().cell();
        }
        Explanation explanation = explain(tenant, name, wanted);
        return explanation.candidates().stream()
                .filter(each -> each.refusal().isEmpty())
                .map(each -> each.cell().number())
                .limit(PINGS_MAX)
                .filter(cell -> answers(cell, CellLink.SHORT))
                .findFirst()
                .orElseGet(() -> explanation.require(name).number());
    }

    /**
     * Asks a cell whether it reaches another one: the indirect probe of SWIM (Das et al., DSN
     * 2002).
     *
     * @throws HedgerowException UNAVAILABLE if the witness does not answer
     */
    public boolean reaches(int witness, int cell) {
        return link.call(witness, WITNESS, cell);
    }

    private boolean answers(int cell, Duration timeout) {
        try {
            var _ = link.call(cell, PING.name(), Rows.JSON.writeValueAsBytes(true), timeout);
            return true;
        } catch (HedgerowException _) {
            return false;
        }
    }
}
