package dev.hedgerow.cells;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * The place of a server's store in a fleet: its number, its join, and its heartbeats. A new store
 * is the control cell of a fleet of its own.
 */
public final class Membership {
    /** The interval of {@link #beat}. */
    public static final Duration BEAT = Duration.ofSeconds(5);

    public static final Duration INVITATION_VALID = Duration.ofHours(1);
    private static final Key SELF = Rows.SPACE.key("self");
    private static final Key PEERS = Rows.SPACE.key("peers");
    private static final Key GENERATION = Rows.SPACE.key("own-generation");
    private static final Key CONTROL_GENERATION = Rows.SPACE.key("control-generation");
    private static final Key LEFT = Rows.SPACE.key("left");
    private static final int BATCH = 2_000;
    private static final CellLink.Method<Succession, Long> SUCCEED =
            new CellLink.Method<>("cell.succeed", Succession.class, Long.class);
    private static final CellLink.Method<Join, Welcome> JOIN =
            new CellLink.Method<>(CellLink.JOIN, Join.class, Welcome.class);
    private static final CellLink.Method<Heartbeat, Integer> REPORT =
            new CellLink.Method<>(CellLink.REPORT, Heartbeat.class, Integer.class);
    private static final String ANNOUNCE = "cell.announce";
    private final Store store;
    private final Environment environment;
    private final CellRegistry cells;
    private final String key;
    private final long generation;
    private final CellLink link;

    private record Join(int cell, String secret, String instance) {}

    private record Welcome(String key, Topology topology) {}

    private record Succession(int cell, long generation, String instance) {}

    private record Heartbeat(
            int cell, long generation, String name, Tier tier, Cell.Report report) {}

    /** Needs no other cell. */
    public Membership(Store store, CellNetwork network, Environment environment) {
        this.store = store;
        this.environment = environment.withTime(store::time);
        this.cells = new CellRegistry(this.environment.clock());
        Tuple self =
                store.transact(
                        tx -> tx.get(SELF).map(Reader.Entry::tuple).orElseGet(() -> found(tx)));
        int number = Math.toIntExact(self.number(0));
        this.key = self.string(1);
        Topology known =
                store.transact(tx ->
                        number == Cell.CONTROL
                                ? topology(tx.snapshot(), number)
                                : Rows.json(tx, PEERS, Topology.class).orElseThrow());
        this.generation = store.transact(tx -> generation(tx, GENERATION));
        this.link = new CellLink(number, generation, key, known, network);
        syncGeneration();
        if (link.isControl()) {
            link.serve(JOIN, join -> store.transact(tx -> admit(tx, join)));
            link.serve(REPORT, beat -> store.transact(tx -> record(tx, beat)));
            link.serve(SUCCEED, next -> store.transact(tx -> nextGeneration(tx, next)));
            link.serve(CellLink.TOPOLOGY, this::update);
        } else {
            link.serve(
                    ANNOUNCE,
                    request -> {
                        link.adopt(Rows.JSON.readValue(request, Topology.class));
                        syncGeneration();
                        return new byte[0];
                    });
        }
    }

    /**
     * The store keeps the highest generation of the control cell, for restarts and other members.
     */
    private void syncGeneration() {
        long seen = link.controlGeneration();
        long stored;
        try (var now = store.snapshot()) {
            stored = generation(now, CONTROL_GENERATION);
        }
        link.learn(stored);
        if (seen > stored) {
            store.transact(tx -> {
                tx.put(
                        CONTROL_GENERATION,
                        Tuple.of(Math.max(seen, generation(tx, CONTROL_GENERATION))));
                return seen;
            });
        }
    }

    /**
     * Asks all other cells for the control cell's generation, for up to ten seconds. In a former
     * store, {@link CellLink#removal} is then present, unless no cell that knows its successor has
     * answered.
     */
    public void askCells() {
        byte[] ping = Rows.JSON.writeValueAsBytes(true);
        var _ =
                FanOut.ask(
                        environment.threads(),
                        members(link.refresh().peers().stream()),
                        member ->
                                link.call(
                                        member.getKey(),
                                        member.getValue(),
                                        Directory.PING.name(),
                                        ping,
                                        CellLink.SHORT));
        syncGeneration();
    }

    /** The members of those cells that are not the control cell. */
    private static List<Map.Entry<Topology.Peer, Cell.Member>> members(
            Stream<Topology.Peer> peers) {
        return peers.filter(peer -> peer.number() != Cell.CONTROL)
                .flatMap(peer -> peer.members().stream().map(member -> Map.entry(peer, member)))
                .toList();
    }

    private Tuple found(Transaction tx) {
        Tuple self = Tuple.of(Cell.CONTROL, Tickets.secret(environment));
        tx.put(SELF, self);
        cells.put(tx, Tier.STANDARD);
        var _ = cells.create(tx, "control", Tier.STANDARD.name());
        return self;
    }

    public CellLink link() {
        return link;
    }

    /** Has rows only in the control cell. */
    public CellRegistry cells() {
        return cells;
    }

    private static long generation(Reader reader, Key key) {
        return reader.get(key).map(row -> row.tuple().number(0)).orElse(0L);
    }

    private static Key generationOf(int cell) {
        return Rows.SPACE.key("generation", cell);
    }

    /**
     * Refuses the former store of a cell that was restored. Returns the generation in the registry.
     */
    private static long fence(Reader reader, int cell, long claimed) {
        long newest = generation(reader, generationOf(cell));
        if (claimed < newest) {
            throw CellLink.removal(cell);
        }
        return newest;
    }

    private int record(Transaction tx, Heartbeat beat) {
        // a restored registry can be behind
        if (fence(tx, beat.cell(), beat.generation()) < beat.generation()) {
            tx.put(generationOf(beat.cell()), Tuple.of(beat.generation()));
        }
        cells.recall(tx, beat.cell(), beat.name(), beat.tier());
        cells.report(tx, beat.cell(), beat.report());
        return beat.cell();
    }

    private long nextGeneration(Transaction tx, Succession next) {
        long known = Math.max(generation(tx, generationOf(next.cell())), next.generation());
        // a restored registry would count to the same number again
        long raised = Math.max(known + 1, store.time().toEpochMilli());
        tx.put(generationOf(next.cell()), Tuple.of(raised));
        // the backup has the id of an instance that can have been replaced since
        tx.delete(Rows.SPACE.key("replaced", next.instance()));
        return raised;
    }

    /**
     * Makes this restored store the one of its cell. The generation is a fencing token: a former
     * store serves nothing after its next contact with the control cell, or if it was that, with a
     * cell that has heard of this one. The caller then opens a new {@link Membership}.
     *
     * @throws HedgerowException WRONG_STATE while a server of the cell answers; UNAVAILABLE without
     *     the control cell
     */
    public void succeed(InstanceId instance) {
        // the backup can be of an earlier generation, which would get no topology
        Topology current =
                link.call(
                                Cell.CONTROL,
                                CellLink.TOPOLOGY,
                                new CellLink.Known(link.self(), Long.MAX_VALUE, -1))
                        .topology()
                        .orElseThrow();
        Topology.Peer own = current.peer(link.self()).orElseThrow();
        byte[] ping = Rows.JSON.writeValueAsBytes(true);
        FanOut.ask(
                        environment.threads(),
                        own.members(),
                        member ->
                                link.call(own, member, Directory.PING.name(), ping, CellLink.SHORT))
                .answers()
                .keySet()
                .stream()
                .findFirst()
                .ifPresent(member -> {
                    throw HedgerowException.of(
                            Failure.WRONG_STATE,
                            "The cell %s still answers at %s. Stop its servers first, or start this one with --restore-as copy"
                                    .formatted(own.name(), member.url()));
                });
        if (link.isControl()) {
            askCells();
        }
        long known = link.isControl() ? link.controlGeneration() : generation;
        long next =
                link.call(
                        Cell.CONTROL,
                        SUCCEED,
                        new Succession(link.self(), known, instance.value()));
        store.transact(tx -> {
            tx.put(GENERATION, Tuple.of(next));
            return next;
        });
    }

    /**
     * Makes a store forget its fleet, its key and any registry, as if it were new. Can be repeated.
     */
    public static void leave(Store store) {
        // until the end the store can open as what it was
        Set<String> last =
                Set.of(
                        "self",
                        "peers",
                        "own-generation",
                        "control-generation",
                        "generation",
                        "cell",
                        "tier");
        List<Key> keys =
                store.transact(tx ->
                        Rows.stream(tx.snapshot(), KeyRange.all(Rows.SPACE))
                                .map(Reader.Entry::key)
                                .toList());
        var isLast =
                keys.stream()
                        .collect(
                                Collectors.partitioningBy(
                                        key -> last.contains(key.tuple().string(0))));
        Stream.concat(
                        isLast.getOrDefault(false, List.of()).stream()
                                .gather(Gatherers.windowFixed(BATCH)),
                        Stream.of(isLast.getOrDefault(true, List.of())))
                .forEach(batch ->
                        store.transact(tx -> {
                            batch.forEach(tx::delete);
                            tx.put(LEFT, Tuple.of());
                            return batch;
                        }));
    }

    private CellLink.Update update(CellLink.Known known) {
        try (var now = store.snapshot()) {
            var _ = fence(now, known.cell(), known.generation());
            return new CellLink.Update(
                    CellRegistry.version(now) == known.version()
                            ? Optional.empty()
                            : Optional.of(topology(now, known.cell())));
        }
    }

    private Topology topology(Reader reader, int receiver) {
        List<Topology.Peer> peers =
                cells.statuses(reader).stream()
                        .map(each ->
                                peer(
                                        each,
                                        Tickets.ticket(
                                                Tickets.key(key, each.cell().number()), receiver)))
                        .toList();
        return new Topology(
                CellRegistry.version(reader),
                CellRegistry.count(reader),
                cells.tier(reader, cells.require(reader, receiver).tier()),
                peers);
    }

    private static Topology.Peer peer(CellStatus status, String ticket) {
        return new Topology.Peer(
                status.cell().number(),
                status.cell().name(),
                status.report().members(),
                status.report().authority(),
                ticket);
    }

    /**
     * Returns the token for the first server of a cell that waits for one. It replaces earlier
     * tokens.
     */
    public String invite(Transaction tx, Cell cell) {
        if (cells.status(tx.snapshot(), cells.require(tx, Cell.CONTROL)).report().members().stream()
                .anyMatch(member -> isWildcard(member.url()))) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "The control cell listens on all addresses, so other cells would not know where to reach it: restart its servers with --advertise HOST");
        }
        String secret = Tickets.secret(environment);
        tx.put(
                Rows.SPACE.key("invitation", cell.number()),
                Tuple.of(
                        Tickets.sign(key, "join " + secret),
                        store.time().plus(INVITATION_VALID).toEpochMilli(),
                        null));
        return new Invitation(
                        cell.number(),
                        secret,
                        peer(cells.status(tx.snapshot(), cells.require(tx, Cell.CONTROL)), "none"))
                .text();
    }

    private Welcome admit(Transaction tx, Join join) {
        Key at = Rows.SPACE.key("invitation", join.cell());
        Tuple row =
                tx.get(at)
                        .map(Reader.Entry::tuple)
                        .filter(stored ->
                                admits(stored, join)
                                        && cells.require(tx, join.cell()).state()
                                                == Cell.State.JOINING)
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.UNAUTHENTICATED,
                                        "The cell token was already used, was replaced, or expired after an hour. 'hedgerow fleet cell create' prints a new one; further servers of a cell join with 'hedgerow cluster token'"));
        tx.put(at, Tuple.of(row.string(0), row.number(1), join.instance()));
        return new Welcome(Tickets.key(key, join.cell()), topology(tx.snapshot(), join.cell()));
    }

    private boolean admits(Tuple invitation, Join join) {
        return invitation.string(0).equals(Tickets.sign(key, "join " + join.secret()))
                && invitation.number(1) > store.time().toEpochMilli()
                && (invitation.isNull(2) || invitation.string(2).equals(join.instance()));
    }

    /** Whether a server has got the key of the cell. No second store may get it. */
    static boolean isTaken(Reader reader, Cell cell) {
        return cell.state() != Cell.State.JOINING
                || reader.get(Rows.SPACE.key("invitation", cell.number()))
                        .filter(entry -> !entry.tuple().isNull(2))
                        .isPresent();
    }

    /**
     * Makes a new store a cell of another fleet, before its first {@link Membership}. Can be
     * repeated with the same token.
     *
     * @throws HedgerowException WRONG_STATE if the store is another cell; UNAUTHENTICATED;
     *     UNAVAILABLE
     */
    public static void join(Store store, CellNetwork network, String token, InstanceId instance) {
        Invitation invitation = Invitation.parse(token);
        String receipt = Tickets.sign(invitation.secret(), "joined");
        Optional<Tuple> self = store.transact(tx -> tx.get(SELF).map(Reader.Entry::tuple));
        if (self.isPresent()) {
            if (self.get().number(0) == Cell.CONTROL || !self.get().string(2).equals(receipt)) {
                throw HedgerowException.of(
                        Failure.WRONG_STATE,
                        "This server has run before, alone or as another cell. A new cell needs a new directory: choose one with --data");
            }
            return;
        }
        var link =
                new CellLink(
                        invitation.cell(),
                        0,
                        "",
                        new Topology(
                                0,
                                invitation.cell() + 1,
                                Tier.STANDARD,
                                List.of(invitation.control())),
                        network);
        Welcome welcome =
                link.call(
                        Cell.CONTROL,
                        JOIN,
                        new Join(invitation.cell(), invitation.secret(), instance.value()));
        store.transact(tx -> {
            tx.put(SELF, Tuple.of(invitation.cell(), welcome.key(), receipt));
            tx.put(PEERS, Rows.JSON.writeValueAsBytes(welcome.topology()));
            return instance;
        });
    }

    /**
     * Refreshes the topology, after sending the cell's heartbeat.
     *
     * @param report empty unless this server speaks for its cell
     */
    public void beat(Optional<Cell.Report> report) {
        syncGeneration();
        report.ifPresent(own ->
                link.call(
                        Cell.CONTROL,
                        REPORT,
                        new Heartbeat(
                                link.self(),
                                generation,
                                link.topology().peer(link.self()).orElseThrow().name(),
                                link.topology().tier(),
                                own)));
        Topology now = link.refresh();
        if (!link.isControl() && report.isPresent()) {
            store.transact(tx -> {
                if (!Rows.json(tx, PEERS, Topology.class).equals(Optional.of(now))) {
                    tx.put(PEERS, Rows.JSON.writeValueAsBytes(now));
                }
                return now;
            });
        }
    }

    /**
     * Sends cells the topology: after a change that should not wait for a heartbeat, or because
     * they may have lost the address of the control cell. A member that does not answer asks with
     * its next heartbeat.
     */
    public void announce(Predicate<CellStatus> receivers) {
        Topology known = link.refresh();
        try (var now = store.snapshot()) {
            var members =
                    members(
                            cells.statuses(now).stream()
                                    .filter(receivers)
                                    .flatMap(each -> known.peer(each.cell().number()).stream()));
            var _ =
                    FanOut.ask(
                            environment.threads(),
                            members,
                            member -> announce(member.getKey(), member.getValue()));
        }
    }

    private byte[] announce(Topology.Peer peer, Cell.Member member) {
        Topology topology = store.transact(tx -> topology(tx.snapshot(), peer.number()));
        return link.call(
                peer, member, ANNOUNCE, Rows.JSON.writeValueAsBytes(topology), CellLink.SHORT);
    }

    /** Whether a URL or {@code HOST:PORT} names no machine. */
    public static boolean isWildcard(String address) {
        return address.matches("(\\w+://)?[\\[\\]0.:]+:\\d+");
    }

    /** Whether a store has joined a fleet as a further cell. */
    public static boolean hasJoined(Store store) {
        return store.transact(tx ->
                tx.get(SELF).filter(row -> row.tuple().number(0) != Cell.CONTROL).isPresent());
    }

    /** Whether a store has ever begun to {@link #leave}. */
    public static boolean hasLeft(Store store) {
        return store.transact(tx -> tx.get(LEFT).isPresent());
    }
}
