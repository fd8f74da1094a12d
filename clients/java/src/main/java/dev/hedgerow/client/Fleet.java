package dev.hedgerow.client;

import dev.hedgerow.api.Cell;
import dev.hedgerow.api.Cell.Placement;
import dev.hedgerow.api.Instance;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Volume;
import dev.hedgerow.client.http.Paths;
import dev.hedgerow.client.http.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/** Cells, tiers, instances, volumes and placements. */
public final class Fleet {
    private final Transport transport;

    Fleet(Transport transport) {
        this.transport = transport;
    }

    /** Those of the cells that answer. */
    public List<Instance> instances() {
        return instances(_ -> {});
    }

    /**
     * @param silent gets the name of each cell that does not answer
     */
    public List<Instance> instances(Consumer<String> silent) {
        return all(
                "/v1/instances",
                Instance.Page.class,
                page -> new Part<>(page.instances(), page.next(), page.silentCells()),
                silent);
    }

    /** Those of the cells that answer. */
    public List<Volume> volumes() {
        return volumes(_ -> {});
    }

    /**
     * @param silent gets the name of each cell that does not answer
     */
    public List<Volume> volumes(Consumer<String> silent) {
        return all(
                "/v1/volumes",
                Volume.Page.class,
                page -> new Part<>(page.volumes(), page.next(), page.silentCells()),
                silent);
    }

    /** The cell of a graph. */
    public Placement placement(String graph) {
        return transport.get("/v1/placements/" + Paths.segment(graph), Placement.class);
    }

    /** Where a new graph would go, and why. */
    public Cell.Explanation explain(String name, Optional<Cell.Requirements> where) {
        Paths path =
                Paths.of("/v1/allocations/" + Paths.segment(name))
                        .with("tier", where.flatMap(Cell.Requirements::tier))
                        .with("zone", where.flatMap(Cell.Requirements::zone))
                        .with("cell", where.flatMap(Cell.Requirements::cell))
                        .with("parent", where.flatMap(Cell.Requirements::parent));
        return transport.get(path.toString(), Cell.Explanation.class);
    }

    public List<Cell> cells() {
        return transport.get("/v1/cells", Cell.Cells.class).cells();
    }

    /** Adds a cell. The result has the token for its first node. */
    public Cell createCell(String name, Optional<String> tier) {
        return transport.post("/v1/cells", new Cell.CreateCell(name, tier), null, Cell.class);
    }

    /** Excludes a cell from new placements. */
    public Cell cordon(String cell) {
        return transport.post(path(cell) + "/cordon", null, null, Cell.class);
    }

    public Cell uncordon(String cell) {
        return transport.post(path(cell) + "/uncordon", null, null, Cell.class);
    }

    /**
     * Fails with {@code wrong_state} while the cell has graphs.
     *
     * @param isLost gives up the graphs of a silent cell
     */
    public Cell removeCell(String cell, boolean isLost) {
        return transport.delete(path(cell) + "?lost=" + isLost, null, Cell.class);
    }

    /** What {@link #rebalance}, or the {@link #drain} of a cell, would move. */
    public Cell.Plan plan(Optional<String> drain) {
        return transport.get(
                Paths.of("/v1/fleet/plan").with("drain", drain).toString(), Cell.Plan.class);
    }

    /** Cordons a cell, and starts to move its graphs to the others of its tier. */
    public Operation drain(String cell) {
        return transport.post(path(cell) + "/drain", null, null, Operation.class);
    }

    /** Starts to even out the cells of each tier. */
    public Operation rebalance() {
        return transport.post("/v1/fleet/rebalance", null, null, Operation.class);
    }

    /** Starts to compare registry, cells and volumes. */
    public Operation reconcile(boolean apply) {
        return transport.post(
                "/v1/fleet/reconcile",
                new Cell.Reconcile(Optional.of(apply)),
                null,
                Operation.class);
    }

    private static String path(String cell) {
        return "/v1/cells/" + Paths.segment(cell);
    }

    public List<Cell.Tier> tiers() {
        return transport.get("/v1/tiers", Cell.Tiers.class).tiers();
    }

    /** Creates a tier, or replaces all its limits. */
    public Cell.Tier putTier(String name, Cell.PutTier limits) {
        return transport.put("/v1/tiers/" + Paths.segment(name), limits, Cell.Tier.class);
    }

    /** The graphs of all tenants in a cell, with the deleted ones, over all pages. */
    public List<Placement> graphsIn(String cell) {
        var all = new ArrayList<Placement>();
        Optional<String> after = Optional.empty();
        do {
            Cell.PlacementPage page =
                    transport.get(
                            Paths.of(path(cell) + "/graphs").with("after", after).toString(),
                            Cell.PlacementPage.class);
            all.addAll(page.placements());
            after = page.next();
        } while (after.isPresent());
        return all;
    }

    private record Part<T>(
            List<T> items, Optional<String> next, Optional<List<String>> silentCells) {}

    private <P, T> List<T> all(
            String path, Class<P> type, Function<P, Part<T>> parts, Consumer<String> silent) {
        var items = new ArrayList<T>();
        var cells = new TreeSet<String>();
        Optional<String> after = Optional.empty();
        do {
            Part<T> part =
                    parts.apply(
                            transport.get(Paths.of(path).with("after", after).toString(), type));
            items.addAll(part.items());
            part.silentCells().ifPresent(cells::addAll);
            after = part.next();
        } while (after.isPresent());
        cells.forEach(silent);
        return items;
    }
}
