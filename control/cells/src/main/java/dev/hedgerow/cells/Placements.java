package dev.hedgerow.cells;

import dev.hedgerow.cells.Placement.State;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The names, quotas and cells of all graphs, in transactions of the control cell. A registry that
 * cannot be read is an error, never "not found".
 */
public final class Placements {
    static final int NAMED_MAX = 10;
    private static final int BATCH = 500;
    private final CellRegistry cells;
    private final Allocator allocator;
    private final Limits limits;
    private final Clock clock;
    private volatile Successions successions = (_, _, _, _) -> {};

    /** The most graphs of a tenant, of those that one actor has created, and below one parent. */
    public record Limits(int tenant, int actor, int subgraphs) {}

    /**
     * @param clock the time of the store
     */
    public Placements(Limits limits, Clock clock) {
        this.cells = new CellRegistry(clock);
        this.allocator = new Allocator(cells);
        this.limits = limits;
        this.clock = clock;
    }

    /** Also a tombstone. */
    public Optional<Placement> find(Reader reader, GraphId graph) {
        return PlacementRows.find(reader, graph);
    }

    /** The tenant's graph with this id in any state, or the one that has or claims this name. */
    public Optional<Placement> find(Reader reader, String tenant, String nameOrId) {
        return GraphId.matches(nameOrId)
                ? find(reader, new GraphId(nameOrId)).filter(row -> row.tenant().equals(tenant))
                : reader.get(PlacementRows.name(tenant, nameOrId))
                        .map(entry -> PlacementRows.of(reader, entry));
    }

    /** Fails with PLACEMENT_NOT_FOUND. */
    public Placement require(Reader reader, GraphId graph) {
        return find(reader, graph)
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.PLACEMENT_NOT_FOUND,
                                "The registry does not know the graph %s; run 'hedgerow fleet reconcile'"
                                        .formatted(graph)));
    }

    /** All placements after an id, with the tombstones. */
    public Stream<Placement> all(Reader reader, Optional<GraphId> after) {
        KeyRange all = Rows.below("placement");
        return Rows.stream(reader, after.map(PlacementRows::key).map(all::after).orElse(all))
                .map(PlacementRows::decode);
    }

    /** The graphs that a cell stores or receives, by id. */
    public Stream<Placement> in(Reader reader, int cell, String after) {
        return PlacementRows.indexed(
                reader,
                Rows.below("cell-graph", cell).after(Rows.SPACE.key("cell-graph", cell, after)));
    }

    /** The graphs between {@link #beginMove} and {@link #endMove}. */
    public Stream<Placement> moving(Reader reader) {
        return PlacementRows.indexed(reader, Rows.below("moving"));
    }

    /** The tenant's graphs after a name, by name. */
    Stream<Placement> named(Reader reader, String tenant, String after) {
        return Rows.stream(
                        reader, Rows.below("name", tenant).after(PlacementRows.name(tenant, after)))
                .flatMap(entry ->
                        Stream.of(PlacementRows.of(reader, entry))
                                .filter(row ->
                                        row.state().isLive()
                                                && row.name()
                                                        .equals(entry.key().tuple().string(2))));
    }

    /** The number of a tenant's graphs. */
    public long count(Reader reader, String tenant) {
        return Rows.counter(reader, Rows.SPACE.key("graphs", tenant));
    }

    /** A graph, followed by its subgraphs. */
    public List<Placement> family(Reader reader, GraphId root) {
        return Stream.concat(
                        Stream.of(require(reader, root)),
                        PlacementRows.indexed(reader, Rows.below("subgraph", root.value())))
                .toList();
    }

    /** Where a new graph would go now, and why. Changes nothing. */
    public Explanation explain(Reader reader, String tenant, String name, Requirements wanted) {
        return wanted.parent().isEmpty()
                ? allocator.explain(reader, tenant, name, wanted)
                : allocator.only(
                        reader,
                        cells.require(reader, parent(reader, tenant, wanted.parent().get()).cell()),
                        wanted);
    }

    private Placement parent(Reader reader, String tenant, String name) {
        Placement parent =
                find(reader, tenant, name)
                        .filter(row -> row.state().isLive())
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.GRAPH_NOT_FOUND,
                                        "Unknown parent graph '%s'".formatted(name)));
        if (parent.parent().isPresent()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The graph '%s' is a subgraph, so it cannot be a parent".formatted(name));
        }
        parent.requireAtRest();
        if (family(reader, parent.graph()).size() > limits.subgraphs()) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "The graph '%s' has %d subgraphs, which is the limit: delete one first"
                            .formatted(name, limits.subgraphs()));
        }
        return parent;
    }

    /**
     * Reserves what a change needs, until {@link #settle}. A request with the nonce of the open
     * claim returns it again.
     *
     * @param cell whose catalog changes
     * @throws HedgerowException ALREADY_EXISTS, LIMIT_EXCEEDED, NO_CAPACITY; TRANSACTION_CONFLICT
     *     during another claim; LOCKED during a move; WRONG_STATE for a purged graph, or the
     *     deletion of a parent
     */
    public Placement prepare(Transaction tx, int cell, Intent intent, long nonce) {
        Optional<Placement> before = find(tx, intent.graph());
        if (before.flatMap(Placement::claim).filter(claim -> claim.nonce() == nonce).isPresent()) {
            return before.get();
        }
        if (intent.state().isLive()) {
            requireFree(tx, intent);
        }
        Placement row =
                before.isEmpty() && intent.creation().isPresent()
                        ? reserve(tx, cell, intent, intent.creation().get())
                        : changeable(tx, cell, intent);
        return PlacementRows.put(
                tx,
                row.with(
                        row.state(),
                        row.name(),
                        Optional.of(
                                new Placement.Claim(
                                        nonce, intent.state(), intent.name(), intent.successor())),
                        clock.millis()));
    }

    private void requireFree(Reader reader, Intent intent) {
        Optional<Placement> holder =
                reader.get(PlacementRows.name(intent.tenant(), intent.name()))
                        .map(entry -> PlacementRows.of(reader, entry))
                        .filter(other -> !other.graph().equals(intent.graph()));
        if (holder.isPresent()) {
            holder.get().requireSettled();
            throw HedgerowException.of(
                    Failure.ALREADY_EXISTS,
                    "The tenant %s already has a graph '%s': choose another name"
                            .formatted(intent.tenant(), intent.name()));
        }
    }

    private Placement reserve(Transaction tx, int number, Intent intent, Requirements wanted) {
        takeQuota(tx, intent);
        Optional<Placement> parent = wanted.parent().map(name -> parent(tx, intent.tenant(), name));
        parent.ifPresent(row -> row.requireIn(number));
        Cell cell =
                allocator
                        .only(tx.snapshot(), cells.require(tx, number), wanted)
                        .require(intent.name());
        if (parent.isEmpty()) {
            allocator.requireOpen(tx, intent.tenant(), cell.tier());
            limitSlots(tx, cell);
        }
        return new Placement(
                intent.graph(),
                intent.tenant(),
                intent.actor(),
                intent.name(),
                parent.map(Placement::graph),
                number,
                State.RESERVED,
                1,
                Optional.empty(),
                Optional.empty(),
                0);
    }

    private void limitSlots(Transaction tx, Cell cell) {
        tx.add(PlacementRows.slots(cell.number()), 0, cells.tier(tx, cell.tier()).slots());
    }

    private Placement changeable(Transaction tx, int cell, Intent intent) {
        Placement row = require(tx, intent.graph());
        if (intent.creation().isPresent() || !row.state().isStored()) {
            throw HedgerowException.of(
                    row.state().isLive() ? Failure.ALREADY_EXISTS : Failure.WRONG_STATE,
                    row.state() == State.FREED
                            ? "The graph %s is not registered; run 'hedgerow fleet reconcile'"
                                    .formatted(row.graph())
                            : "The graph %s is %s, and an id is never used again"
                                    .formatted(row.graph(), Rows.word(row.state())));
        }
        row.requireAtRest();
        row.requireIn(cell);
        if (intent.successor().isPresent()) {
            PlacementRows.checkDeleted(limits, tx.snapshot(), intent.tenant());
        } else if (!intent.state().isLive()) {
            List<String> subgraphs =
                    family(tx, row.graph()).stream()
                            .skip(1)
                            .limit(NAMED_MAX)
                            .map(Placement::name)
                            .toList();
            if (!subgraphs.isEmpty()) {
                throw HedgerowException.of(
                        Failure.WRONG_STATE,
                        "The graph '%s' has subgraphs; delete them first: %s"
                                .formatted(row.name(), String.join(", ", subgraphs)));
            }
        } else if (row.state() == State.DELETED) {
            takeQuota(tx, intent);
            // a deleted subgraph does not follow its parent
            if (row.parent().filter(parent -> !adopts(family(tx, parent), cell)).isPresent()) {
                allocator.requireOpen(tx, intent.tenant(), cells.require(tx, cell).tier());
                limitSlots(
                        tx,
                        allocator
                                .only(tx.snapshot(), cells.require(tx, cell), Requirements.NONE)
                                .require(intent.name()));
                return row.withParent(Optional.empty());
            }
        }
        return row;
    }

    private boolean adopts(List<Placement> family, int cell) {
        Placement parent = family.getFirst();
        parent.requireSettled();
        return parent.state() == State.ACTIVE
                && parent.cell() == cell
                && family.size() <= limits.subgraphs();
    }

    /** Fails like {@link #prepare} if name or quota would refuse a new graph now. */
    void precheck(Reader reader, int cell, Intent intent) {
        requireFree(reader, intent);
        PlacementRows.checkQuota(limits, reader, intent);
        var _ =
                allocator
                        .only(reader, cells.require(reader, cell), Requirements.NONE)
                        .require(intent.name());
    }

    /** The commit checks the limits again, so concurrent requests cannot exceed them. */
    private void takeQuota(Transaction tx, Intent intent) {
        PlacementRows.checkQuota(limits, tx.snapshot(), intent);
        tx.add(Rows.SPACE.key("graphs", intent.tenant()), 0, limits.tenant());
        tx.add(PlacementRows.created(intent.tenant(), intent.actor()), 0, limits.actor());
    }

    /**
     * Ends the claim of a prepared row with its cell's decision. Does nothing if the claim has
     * ended.
     */
    public Placement settle(Transaction tx, Placement prepared, boolean isCommitted) {
        Placement row = require(tx, prepared.graph());
        if (row.changed() != prepared.changed()) {
            return row;
        }
        Placement.Claim claim = row.claim().orElseThrow();
        if (!isCommitted) {
            return PlacementRows.put(
                    tx,
                    row.with(
                            row.state() == State.RESERVED ? State.FREED : row.state(),
                            row.name(),
                            Optional.empty(),
                            clock.millis()));
        }

        Placement settled =
                PlacementRows.put(
                        tx,
                        row.with(claim.state(), claim.name(), Optional.empty(), clock.millis()));
        claim.successor().ifPresent(successor -> succeed(tx, settled, successor));
        return settled;
    }

    /** The successor needs no free slot, so that a full or draining cell can restore a graph. */
    private void succeed(Transaction tx, Placement replaced, GraphId successor) {
        var _ = PlacementRows.put(tx, replaced.succeededBy(successor));
        family(tx, replaced.graph()).stream()
                .skip(1)
                .forEach(each -> PlacementRows.put(tx, each.withParent(Optional.of(successor))));
        successions.succeed(tx, replaced.tenant(), replaced.graph(), successor);
    }

    /** Updates other rows of the control cell that name a graph by its id. */
    @FunctionalInterface
    public interface Successions {
        /** Joins the transaction that gives the name of a replaced graph to its successor. */
        void succeed(Transaction tx, String tenant, GraphId replaced, GraphId successor);
    }

    /** Sets the listener, before the server accepts requests. */
    public void onSuccessor(Successions listener) {
        successions = listener;
    }

    /**
     * Marks a graph and its subgraphs as moving, under a new epoch, and takes a slot of the
     * destination.
     *
     * @param bytes the disk space that they need
     * @return the {@link #family}
     * @throws HedgerowException like {@link #checkMove}
     */
    public List<Placement> beginMove(Transaction tx, GraphId root, int destination, long bytes) {
        checkMove(tx.snapshot(), root, destination, bytes);
        limitSlots(tx, cells.require(tx, destination));
        List<Placement> family = family(tx, root);
        long epoch = family.stream().mapToLong(Placement::epoch).max().orElseThrow() + 1;
        return family.stream()
                .map(row ->
                        PlacementRows.put(
                                tx,
                                row.at(
                                        row.cell(),
                                        State.MOVING,
                                        epoch,
                                        Optional.of(destination),
                                        clock.millis())))
                .toList();
    }

    /**
     * @throws HedgerowException NO_CAPACITY; WRONG_STATE for a subgraph, or a graph that is not
     *     active or is there already; TRANSACTION_CONFLICT during a claim
     */
    public void checkMove(Reader reader, GraphId root, int destination, long bytes) {
        List<Placement> family = family(reader, root);
        Placement first = family.getFirst();
        family.forEach(Placement::requireSettled);
        if (first.parent().isPresent()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Cannot move the subgraph '%s' on its own: move its parent '%s'"
                            .formatted(first.name(), require(reader, first.parent().get()).name()));
        }
        if (first.state() != State.ACTIVE || destination == first.cell()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "The graph '%s' is already %s in the cell %s"
                            .formatted(
                                    first.name(),
                                    Rows.word(first.state()),
                                    cells.require(reader, first.cell()).name()));
        }
        CellStatus status = cells.status(reader, cells.require(reader, destination));
        var _ =
                new Explanation(List.of(Explanation.Candidate.of(status, status.refusal(bytes))))
                        .require(first.name());
    }

    /**
     * Publishes the outcome of {@link #beginMove}.
     *
     * @return false if that move has ended, or another has begun
     */
    public boolean endMove(Transaction tx, GraphId root, long epoch, boolean hasArrived) {
        List<Placement> family = family(tx, root);
        Placement first = family.getFirst();
        if (first.epoch() != epoch || first.state() != State.MOVING) {
            return false;
        }

        int cell = first.destination().filter(_ -> hasArrived).orElse(first.cell());
        family.forEach(row ->
                PlacementRows.put(
                        tx, row.at(cell, State.ACTIVE, epoch, Optional.empty(), clock.millis())));
        return true;
    }

    /**
     * A graph as the catalog of a cell has it.
     *
     * @param epoch of the last move that the cell knows
     */
    public record Copy(Intent entry, int cell, long epoch) {
        /** The registry can be ahead in epochs, by moves that never reached the cell. */
        public boolean matches(Placement row) {
            return row.cell() == cell
                    && row.state() == entry.state()
                    && row.name().equals(entry.name())
                    && row.epoch() >= epoch;
        }
    }

    /**
     * Registers a graph as its cell has it, whatever quotas and slots say.
     *
     * @param seen its row when it was compared
     * @throws HedgerowException PRECONDITION_FAILED if the row has changed; ALREADY_EXISTS if
     *     another graph has the name
     */
    public Placement adopt(Transaction tx, Optional<Placement> seen, Copy copy) {
        Intent entry = copy.entry();
        requireUnchanged(tx, entry.graph(), seen);
        if (entry.state().isLive()) {
            requireFree(tx, entry);
        }
        Placement row =
                seen.orElseGet(() ->
                        new Placement(
                                entry.graph(),
                                entry.tenant(),
                                entry.actor(),
                                entry.name(),
                                Optional.empty(),
                                copy.cell(),
                                entry.state(),
                                0,
                                Optional.empty(),
                                Optional.empty(),
                                0));
        // a freed subgraph has not followed its parent
        if (row.state() == State.FREED
                && row.parent().filter(id -> !adopts(family(tx, id), copy.cell())).isPresent()) {
            row = row.withParent(Optional.empty());
        }
        long now = clock.millis();
        return PlacementRows.put(
                tx,
                row.with(entry.state(), entry.name(), Optional.empty(), now)
                        .at(
                                copy.cell(),
                                entry.state(),
                                Math.max(row.epoch(), copy.epoch()),
                                Optional.empty(),
                                now));
    }

    /**
     * Frees name and slot of a graph that no cell has. If it turns up, {@link #adopt} takes it
     * back.
     */
    public Placement forget(Transaction tx, Placement seen) {
        requireUnchanged(tx, seen.graph(), Optional.of(seen));
        long now = clock.millis();
        return PlacementRows.put(
                tx,
                seen.with(State.FREED, seen.name(), Optional.empty(), now)
                        .at(seen.cell(), State.FREED, seen.epoch(), Optional.empty(), now));
    }

    private void requireUnchanged(Reader reader, GraphId graph, Optional<Placement> seen) {
        if (!find(reader, graph).equals(seen)) {
            throw HedgerowException.of(
                    Failure.PRECONDITION_FAILED,
                    "The fleet registry's entry for the graph %s has changed concurrently; try again"
                            .formatted(graph));
        }
    }

    /**
     * Forgets some graphs of a cell that is lost for good, and ends moves to it. Returns whether
     * there were any.
     *
     * @throws HedgerowException WRONG_STATE unless the cell is silent
     */
    public boolean abandon(Transaction tx, Cell cell) {
        if (!cells.status(tx, cell).isSilent()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Cannot treat the cell '%s' as lost, because it still sends heartbeats: drain it instead"
                            .formatted(cell.name()));
        }
        List<Placement> rows = in(tx, cell.number(), "").limit(BATCH).toList();
        for (Placement row : rows) {
            var _ =
                    row.cell() == cell.number()
                            ? forget(tx, row)
                            : PlacementRows.put(
                                    tx,
                                    row.at(
                                            row.cell(),
                                            State.ACTIVE,
                                            row.epoch(),
                                            Optional.empty(),
                                            clock.millis()));
        }
        return !rows.isEmpty();
    }
}
