package dev.hedgerow.core.catalog;

import dev.hedgerow.cells.CellLink;
import dev.hedgerow.cells.Cells;
import dev.hedgerow.cells.Directory;
import dev.hedgerow.cells.Placement;
import dev.hedgerow.cells.Router;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.route.IdempotentExecutor;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.GraphPattern;
import dev.hedgerow.kernel.GraphId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/** Finds graphs in all cells of the fleet, for handlers and for servers that forward requests. */
public final class GraphLocator {
    private static final int PAGE = 1_000;

    private final Authorizer authorizer;
    private final Cells cells;
    private final LocalCatalog local;
    private final Router router;
    private final Receipts receipts;

    public GraphLocator(Engine engine, Authorizer authorizer, IdempotentExecutor once) {
        this.authorizer = authorizer;
        cells = engine.cells();
        local = new LocalCatalog(engine.store(), engine.graphs());
        router = new Router(cells, local, engine.environment().clock());
        receipts = new Receipts(cells.link(), once);
    }

    /** For servers that forward requests. The cell that answers authorizes them. */
    public Router router() {
        return router;
    }

    /** See {@link #router}. */
    public Directory directory() {
        return cells.directory();
    }

    /** See {@link #router}. */
    public CellLink link() {
        return cells.link();
    }

    /** The registry's row of a graph in any cell; fails with GRAPH_NOT_FOUND. */
    public Placement placement(Principal principal, String graph) {
        authorizer.check(principal, Privilege.RUN, "locate a graph");
        return directory()
                .resolve(principal.tenant(), graph)
                .placement()
                .filter(row ->
                        row.state().isLive()
                                && Authorizer.allows(
                                        principal, Privilege.RUN, row.graph(), row.name()))
                .orElseThrow(() -> authorizer.missing(principal, graph));
    }

    /** The id of a graph in any cell. One of this cell needs no registry. */
    public GraphId id(Principal principal, String graph) {
        return local.find(principal.tenant(), graph)
                .filter(id -> authorizer.allows(principal, Privilege.RUN, id))
                .orElseGet(() -> placement(principal, graph).graph());
    }

    /** Like {@link GraphResource#list}, for all cells. */
    public List<Placement> graphs(
            Principal principal, String pattern, Optional<String> after, int limit) {
        authorizer.check(principal, Privilege.READ, "list graphs");
        var matching = new GraphPattern(pattern);

        Stream<Placement> found =
                principal
                        .onlyIds()
                        .map(ids ->
                                directory().read(ids).stream()
                                        .filter(row ->
                                                row.state().isLive()
                                                        && matching.matches(row.name())
                                                        && row.name().compareTo(after.orElse(""))
                                                                > 0)
                                        .sorted(Comparator.comparing(Placement::name)))
                        .orElseGet(() ->
                                matching.scan(
                                        (last, size) ->
                                                directory()
                                                        .list(
                                                                principal.tenant(),
                                                                last.orElse(""),
                                                                size),
                                        Placement::name,
                                        after,
                                        Math.min(limit, PAGE)));
        return found.filter(row ->
                        row.state() != Placement.State.RESERVED
                                && Authorizer.allows(
                                        principal, Privilege.READ, row.graph(), row.name()))
                .limit(limit)
                .toList();
    }

    /**
     * @param result of the request that the cell has executed under this key
     */
    public record Addressee(int cell, Optional<String> result) {}

    /**
     * The cell for a creation, rename or deletion: that of its first execution, or else the current
     * one.
     */
    public Addressee addressee(Principal principal, Optional<String> key, IntSupplier current) {
        return key.map(text -> receipts.find(principal, text, current))
                .orElseGet(() -> new Addressee(current.getAsInt(), Optional.empty()));
    }

    /** The graphs of all cells whose names match. */
    public static Stream<Placement> matching(Directory directory, String tenant, String pattern) {
        return new GraphPattern(pattern)
                .scan(
                        (last, size) -> directory.list(tenant, last.orElse(""), size),
                        Placement::name,
                        Optional.empty(),
                        PAGE);
    }
}
