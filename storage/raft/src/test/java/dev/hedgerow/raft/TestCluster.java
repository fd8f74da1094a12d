package dev.hedgerow.raft;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.Backups;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Stores;
import dev.hedgerow.store.TransactionOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** Servers in one process, with their logs on disk and their requests over TCP with TLS. */
final class TestCluster implements AutoCloseable {

    /**
     * Outlasts several elections in a row, which the default timeout does not on a busy machine.
     */
    static final TransactionOptions PATIENT =
            TransactionOptions.DEFAULT.withTimeout(TransactionOptions.TIMEOUT_MAX);

    private static final Duration PAUSE = Duration.ofMillis(10);

    final Environment environment = Environment.system();
    private final Path folder;
    private final UUID group = UUID.randomUUID();
    private final CertificateAuthority authority = CertificateAuthority.create("test");
    private final Map<InstanceId, String> addresses = new HashMap<>();
    private final Map<InstanceId, Store> stores = new TreeMap<>();
    private final Map<InstanceId, RatisLog> logs = new HashMap<>();
    private final Map<Integer, RatisGroups> groups = new HashMap<>();
    private final Map<Integer, HedgerowException> failures = new ConcurrentHashMap<>();

    TestCluster(Path folder) {
        this.folder = folder;
    }

    static InstanceId member(int number) {
        return new InstanceId("in_%026d".formatted(number));
    }

    /** Starts servers that found the group. */
    void found(int members) {
        foundWithOneRunning(members);
        for (int i = 1; i < members; i++) {
            open(i);
        }
    }

    /** Starts only the first server of a new group. */
    void foundWithOneRunning(int members) {
        for (int i = 0; i < members; i++) {
            addresses.put(member(i), freeAddress());
        }
        open(0);
    }

    /** The options for the founders of a group, without starting them. */
    List<RaftGroupOptions> options(int members) {
        IntStream.range(0, members).forEach(i -> addresses.put(member(i), freeAddress()));
        return IntStream.range(0, members)
                .mapToObj(i ->
                        new RaftGroupOptions(
                                log(i),
                                group,
                                member(i),
                                addresses,
                                true,
                                certificate(member(i)),
                                0))
                .toList();
    }

    private static String freeAddress() {
        return "127.0.0.1:" + Ports.reserve();
    }

    /** The folder of a server's log. */
    Path log(int number) {
        return folder.resolve(member(number).value()).resolve("log");
    }

    UUID group() {
        return group;
    }

    /** Starts a server of the group, for the first time or again. */
    void open(int number) {
        open(number, true);
    }

    /**
     * @param isNew whether the server is one of the first voters
     */
    void open(int number, boolean isNew) {
        InstanceId member = member(number);
        Path own = folder.resolve(member.value());
        var options =
                new RaftGroupOptions(
                        log(number), group, member, addresses, isNew, certificate(member), 0);
        var groups = new RatisGroups(options, environment, listener(number));
        logs.put(member, groups.system());
        this.groups.put(number, groups);
        stores.put(
                member,
                Stores.open(own.resolve("store"), environment, StoreOptions.DEFAULT, groups));
    }

    private LogListener listener(int number) {
        return new LogListener() {
            @Override
            public void outdated(InstanceId leader, String address) {}

            @Override
            public void failed(HedgerowException failure) {
                failures.put(number, failure);
            }
        };
    }

    /** Why the log of a server cannot go on, if it has reported that. */
    Optional<HedgerowException> failure(int number) {
        return Optional.ofNullable(failures.get(number));
    }

    RatisGroups groups(int number) {
        return Objects.requireNonNull(groups.get(number));
    }

    RatisLog ratis(int number) {
        return Objects.requireNonNull(logs.get(member(number)));
    }

    private MemberCertificate certificate(InstanceId member) {
        KeyPair keys = CertificateAuthority.keys();
        return new MemberCertificate(
                keys.getPrivate(),
                authority.issue(member, "127.0.0.1", keys.getPublic()),
                authority.certificate());
    }

    /** Adds a server with a copy of another one's store. */
    void join(int number, int source) {
        InstanceId member = member(number);
        Path copy = folder.resolve("copy-" + number);
        store(source).backup(copy);
        Backups.restoreReplica(copy, folder.resolve(member.value()).resolve("store"));
        String address = freeAddress();
        addresses.put(member, address);
        open(number, false);
        leader().members().add(member, address);
    }

    /** Gives a stopped server a copy instead of its store, and deletes its entries. */
    void replaceStore(int number, Path copy) throws IOException {
        Path store = log(number).resolveSibling("store");
        Files.move(store, store.resolveSibling("old-store"));
        Backups.restoreReplica(copy, store);
        try (var segments =
                Files.newDirectoryStream(log(number).resolve(group + "/current"), "log_*")) {
            for (Path segment : segments) {
                Files.delete(segment);
            }
        }
    }

    /** The log of the server that leads. */
    RatisLog leader() {
        var deadline = environment.clock().deadline(Duration.ofSeconds(30));
        while (!deadline.passed(environment.clock())) {
            for (RatisLog log : logs.values()) {
                if (log.division().getInfo().isLeaderReady()) {
                    return log;
                }
            }
            environment.clock().sleep(PAUSE);
        }
        throw new AssertionError("no member leads");
    }

    Store store(int number) {
        return Objects.requireNonNull(stores.get(member(number)));
    }

    Collection<Store> stores() {
        return stores.values();
    }

    void close(int number) {
        store(number).close();
        stores.remove(member(number));
        logs.remove(member(number));
    }

    /** A snapshot of a server that may have to catch up first. */
    Store.Snapshot ready(Store store) {
        var deadline = environment.clock().deadline(Duration.ofMinutes(1));
        while (true) {
            try {
                return store.snapshot();
            } catch (HedgerowException e) {
                if (e.failure() != Failure.NOT_READY || deadline.passed(environment.clock())) {
                    throw e;
                }
            }
            environment.clock().sleep(PAUSE);
        }
    }

    @Override
    public void close() {
        stores.values().forEach(Store::close);
    }
}
