package dev.hedgerow.query;

import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The materialization lock of each graph. Its holder alone promotes releases. A claim has a fencing
 * token that exceeds that of the previous claim. Transactions {@linkplain #check check} the claim,
 * so that a holder whose lease has ended changes nothing.
 */
public final class MaterializationLocks {
    /** How long a claim lasts without renewal. */
    public static final Duration LEASE = Duration.ofSeconds(30);

    public static final Duration LEASE_MAX = Duration.ofHours(1);

    private final Store store;
    private final Graphs graphs;
    private final Environment environment;
    private final Clock clock;
    private final Ids ids;

    public MaterializationLocks(Store store, Graphs graphs, Environment environment) {
        this.store = store;
        this.graphs = graphs;
        this.environment = environment;
        this.clock = environment.clock();
        this.ids = new Ids(environment);
    }

    /**
     * Takes the lock when it is free or its lease has run out.
     *
     * @param holder names the activity for people, and proves nothing; 1 to 255 characters
     * @throws HedgerowException LOCKED while it is held, with the holder and the end of the lease
     */
    public LockClaim acquire(GraphId graph, String holder, Duration lease) {
        return store.transact(tx -> acquire(tx, graph, holder, lease, false));
    }

    /** Takes the lock for an operation, and fences the claim of its earlier attempt. */
    public LockClaim acquire(GraphId graph, OperationId holder, Duration lease) {
        return store.transact(tx -> acquire(tx, graph, holder.value(), lease, true));
    }

    private LockClaim acquire(
            Transaction tx, GraphId graph, String holder, Duration lease, boolean resumes) {
        checkWords(holder, lease);
        Row row = row(tx, graph);
        Optional<LockView> other =
                held(graph, row).filter(view -> !(resumes && view.holder().equals(holder)));
        if (other.isPresent()) {
            throw locked(name(tx, graph), other.get());
        }
        var claim = new LockClaim(graph, holder, row.fence() + 1, ids.body());
        Instant now = Instant.ofEpochMilli(clock.millis());
        put(tx, claim, now, now.plus(lease));
        return claim;
    }

    /**
     * Returns the claim that a token proves.
     *
     * @throws HedgerowException STALE_EPOCH when the claim is not in force
     */
    public LockClaim claim(GraphId graph, String token) {
        return store.transact(tx -> {
            Row row = row(tx, graph);
            String holder = row.holding().map(Lease::holder).orElse("");
            var claim = new LockClaim(graph, holder, row.fence(), token);
            check(tx, claim);
            return claim;
        });
    }

    /** Takes the lock away from its holder, even if the lease has not expired. */
    public void breakLock(GraphId graph) {
        store.transact(tx -> {
            put(tx, graph, row(tx, graph).fence(), Optional.empty());
            return graph;
        });
    }

    /**
     * Continues the fencing tokens of a graph in the one that replaces it. The lock is free there.
     *
     * @return the holder that has not released the lock, if any
     */
    public static Optional<String> inherit(Transaction tx, GraphId graph, GraphId successor) {
        Row row = row(tx, graph);
        if (row.fence() > 0) {
            put(tx, successor, row.fence(), Optional.empty());
        }
        return row.holding().map(Lease::holder);
    }

    /**
     * Lets the transaction commit only while the claim is in force.
     *
     * @throws HedgerowException STALE_EPOCH if the claim was superseded or released, or has expired
     */
    public void check(Reader reader, LockClaim claim) {
        Row row = row(reader, claim.graph());
        boolean mine =
                row.fence() == claim.fence()
                        && row.holding()
                                .filter(holding -> holding.token().equals(claim.token()))
                                .isPresent();
        if (!mine) {
            throw lost(
                    name(reader, claim.graph()),
                    "it was released or taken over, or the lock token is wrong");
        }
        if (held(claim.graph(), row).isEmpty()) {
            throw lost(name(reader, claim.graph()), "its lease has expired");
        }
    }

    /** Extends the lease from now on. An expired claim is rejected, as in {@link #check}. */
    public void renew(LockClaim claim, Duration lease) {
        checkWords(claim.holder(), lease);
        store.transact(tx -> {
            check(tx, claim);
            Lease holding = row(tx, claim.graph()).holding().orElseThrow();
            put(tx, claim, holding.since(), Instant.ofEpochMilli(clock.millis()).plus(lease));
            return claim;
        });
    }

    /** Releases the lock, unless a later claim has superseded this claim. */
    public void release(LockClaim claim) {
        store.transact(tx -> {
            Row row = row(tx, claim.graph());
            if (row.fence() == claim.fence()) {
                put(tx, claim.graph(), row.fence(), Optional.empty());
            }
            return claim;
        });
    }

    /** Returns the current holder of the lock. */
    public Optional<LockView> inspect(GraphId graph) {
        return store.transact(tx -> held(graph, row(tx, graph)));
    }

    /**
     * Renews a claim in the background until the result is closed. The lease of a process that dies
     * expires.
     */
    public HeldLock hold(LockClaim claim, Duration lease) {
        return new HeldLock(this, environment, claim, lease);
    }

    private record Row(long fence, Optional<Lease> holding) {}

    private record Lease(String holder, String token, Instant since, Instant until) {}

    private static Row row(Reader reader, GraphId graph) {
        return reader.get(QueryKeys.lock(graph))
                .map(entry -> entry.record(MaterializationLocks::decode))
                .orElseGet(() -> new Row(0, Optional.empty()));
    }

    private static void put(Transaction tx, LockClaim claim, Instant since, Instant until) {
        put(
                tx,
                claim.graph(),
                claim.fence(),
                Optional.of(new Lease(claim.holder(), claim.token(), since, until)));
    }

    private static void put(Transaction tx, GraphId graph, long fence, Optional<Lease> lease) {
        NamedFields.NONE
                .with("fence", fence)
                .with("holder", lease.map(Lease::holder))
                .with("token", lease.map(Lease::token))
                .with("since", lease.map(Lease::since))
                .with("until", lease.map(Lease::until))
                .update(tx, QueryKeys.lock(graph));
    }

    private static Row decode(NamedFields row) {
        return new Row(
                row.number("fence"),
                row.find("holder", String.class)
                        .map(holder ->
                                new Lease(
                                        holder,
                                        row.string("token"),
                                        row.time("since"),
                                        row.time("until"))));
    }

    private Optional<LockView> held(GraphId graph, Row row) {
        return row.holding()
                .filter(holding -> clock.instant().isBefore(holding.until()))
                .map(holding ->
                        new LockView(
                                graph,
                                holding.holder(),
                                row.fence(),
                                holding.since(),
                                holding.until()));
    }

    private static void checkWords(String holder, Duration lease) {
        if (holder.isBlank() || holder.length() > 255) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "the lock holder must be a non-blank name of 1 to 255 characters");
        }
        if (!lease.isPositive() || lease.compareTo(LEASE_MAX) > 0) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "the lock lease must be positive and at most %s, got %s"
                            .formatted(LEASE_MAX, lease));
        }
    }

    private String name(Reader reader, GraphId graph) {
        return graphs.lastEntry(reader, graph).map(CatalogEntry::name).orElse(graph.value());
    }

    private static HedgerowException locked(String graph, LockView held) {
        return HedgerowException.of(
                Failure.LOCKED,
                "The materialization lock of the graph %s is held by %s until %s. Wait for it."
                        .formatted(graph, held.holder(), held.until()));
    }

    private static HedgerowException lost(String graph, String why) {
        return HedgerowException.of(
                Failure.STALE_EPOCH,
                "The materialization lock of the graph %s is lost: %s. Acquire it again."
                        .formatted(graph, why));
    }
}
