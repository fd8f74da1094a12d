package dev.hedgerow.cluster;

import dev.hedgerow.cluster.upkeep.AddressBook;
import dev.hedgerow.cluster.upkeep.Formats;
import dev.hedgerow.cluster.upkeep.KeyRotation;
import dev.hedgerow.cluster.upkeep.Upkeep;
import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.raft.LogFolders;
import dev.hedgerow.raft.LogListener;
import dev.hedgerow.raft.MemberCertificate;
import dev.hedgerow.raft.RaftGroupOptions;
import dev.hedgerow.raft.RatisGroups;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Stores;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Opens the store of a member, and waits until it can read and write. See {@link Cluster#open}. */
final class MemberStart {

    private static final System.Logger LOG = System.getLogger(MemberStart.class.getName());

    /** Free space without which a server does not start, because it would soon end again. */
    private static final long ROOM_MIN = 16L << 20;

    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration REPORT_EVERY = Duration.ofSeconds(10);

    private static final Set<Failure> WITHOUT_LEADER =
            EnumSet.of(
                    Failure.NOT_READY,
                    Failure.UNAVAILABLE,
                    Failure.OUTCOME_UNKNOWN,
                    Failure.DEADLINE_EXCEEDED);

    private final Path data;
    private final ClusterFolder folder;
    private final ClusterSettings settings;
    private final Environment environment;
    private final long logBytes;
    private final CompletableFuture<HedgerowException> failure;

    /** The parts of a running member. */
    record Member(
            MemberChecks store, ClusterRecords records, MemberRequests requests, Upkeep upkeep) {}

    /**
     * @param failure completed when the server cannot go on
     */
    MemberStart(
            Path data,
            ClusterSettings settings,
            Environment environment,
            long logBytes,
            CompletableFuture<HedgerowException> failure) {
        this.data = data;
        this.folder = new ClusterFolder(data);
        this.settings = settings;
        this.environment = environment;
        this.logBytes = logBytes;
        this.failure = failure;
    }

    Member open(StoreOptions options) {
        Formats.check(folder.path());
        awaitRoom();
        var download = new StoreDownload(data, settings, this::group, environment);
        boolean copied = !folder.isCopied();
        if (copied) {
            download.fromAnyMember();
        }
        while (true) {
            var events = new LogEvents();
            Optional<Member> member = tryOpen(options, events, copied);
            if (member.isPresent()) {
                return member.get();
            }
            copied = download.from(events.outdated.join());
        }
    }

    /** Empty if the store is too old for the leader's log. */
    private Optional<Member> tryOpen(StoreOptions options, LogEvents events, boolean copied) {
        var book = new AddressBook(folder.path());
        requireOwnAddress(book);
        RatisGroups groups = groups(events, book);
        Store store;
        try {
            store = Stores.open(data.resolve("store"), environment, options, groups);
        } catch (RuntimeException | Error e) {
            groups.system().close();
            throw e;
        }
        var records = new ClusterRecords(store, folder.secret(), new Ids(environment));
        var removed = new RemovedMembers(records);
        var requests =
                new MemberRequests(
                        groups,
                        records,
                        folder.secret(),
                        settings.addresses().keySet(),
                        environment.clock());
        var upkeep =
                new Upkeep(folder.path(), store, groups, book, new KeyFiles(records), environment);
        var checked =
                new MemberChecks(
                        store,
                        data,
                        requests,
                        removed,
                        upkeep,
                        environment.clock(),
                        failure::complete);
        try {
            removed.start(environment.threads());
            groups.refuse(removed::contains);
            upkeep.start(failure::complete);
            requests.serve(groups.transport());
            // the majority for which this server waits can need its copy first
            Path images = data.resolve("scratch").resolve("images");
            groups.copiesIn(images);
            new StoreCopies(store, images, groups::holdLogs, environment).serve(groups.transport());
            if (copied) {
                enter(requests);
            }
            if (awaitReady(records, options, requests, events)) {
                // open snapshots use the store, so only a new process can replace it
                var _ = events.outdated.thenRun(this::failAsOutdated);
                ReplicaChecksums.serve(store, groups.transport());
                checked.start(environment.threads());
                return Optional.of(new Member(checked, records, requests, upkeep));
            }
        } catch (RuntimeException | Error e) {
            checked.close();
            throw e;
        }
        checked.close();
        return Optional.empty();
    }

    /** The groups, after the running members have said what they know about this server. */
    private RatisGroups groups(LogEvents events, AddressBook book) {
        var addresses = new HashMap<>(new LogFolders(group(settings.addresses())).members());
        Set<InstanceId> stored = Set.copyOf(addresses.keySet());
        addresses.putAll(settings.addresses());
        var groups = new RatisGroups(group(addresses), environment, events);
        try {
            groups.system().locateBy(book::find);
            requireOnlyOne(groups.transport(), settings, data);
            groups.learnProgress(stored.isEmpty() ? addresses.keySet() : stored);
        } catch (RuntimeException | Error e) {
            groups.system().close();
            throw e;
        }
        return groups;
    }

    /** Two processes with the same id could vote twice. */
    static void requireOnlyOne(PeerTransport transport, ClusterSettings settings, Path data) {
        if (MemberRequests.isRunning(transport, settings.self())) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "%s is already running at %s, so %s is a copy of its data directory. A copy cannot be used: let a new server join with an empty directory"
                            .formatted(settings.self(), settings.address(), data));
        }
    }

    private RaftGroupOptions group(Map<InstanceId, String> addresses) {
        return settings.group(folder, addresses, folder.certificate(), logBytes);
    }

    /** A server that ended because its disk was full continues by itself when there is room. */
    private void awaitRoom() {
        var report = environment.clock().deadline(Duration.ZERO);
        while (MemberChecks.room(data) < ROOM_MIN) {
            if (report.passed(environment.clock())) {
                report = environment.clock().deadline(REPORT_EVERY);
                LOG.log(
                        Level.WARNING,
                        "This server starts when {0} has {1} MB of free space",
                        data,
                        ROOM_MIN >> 20);
            }
            environment.clock().sleep(PAUSE);
        }
    }

    private void failAsOutdated() {
        failure.complete(
                HedgerowException.of(
                        Failure.UNAVAILABLE,
                        "This server is too far behind to catch up from the cluster's log: restart it, and it will copy the store"));
    }

    /** What the log of this server has reported since it was opened. */
    private final class LogEvents implements LogListener {
        private final CompletableFuture<StoreDownload.Source> outdated = new CompletableFuture<>();

        @Override
        public void outdated(InstanceId leader, String address) {
            outdated.complete(new StoreDownload.Source(leader.value(), address));
        }

        @Override
        public void failed(HedgerowException reason) {
            failure.complete(reason);
        }
    }

    /** Waits for a leader. Returns false if the store is too old. */
    private boolean awaitReady(
            ClusterRecords records,
            StoreOptions options,
            MemberRequests requests,
            LogEvents events) {
        var report = environment.clock().deadline(REPORT_EVERY);
        while (!events.outdated.isDone()) {
            if (failure.isDone()) {
                throw failure.join();
            }
            try {
                records.store().catchUp();
                var _ = records.retentionOr(options.retention());
                return true;
            } catch (HedgerowException e) {
                if (!WITHOUT_LEADER.contains(e.failure())) {
                    throw e;
                }
                if (report.passed(environment.clock())) {
                    report = environment.clock().deadline(REPORT_EVERY);
                    LOG.log(
                            Level.WARNING,
                            "This server is waiting for a majority of its cluster: {0}. If the majority is lost for good, see ''hedgerow cluster recover --help''",
                            e.getMessage());
                }
                if (!events.outdated.isDone()) {
                    // it was removed, or an earlier process has ended before it was added
                    enter(requests);
                }
            }
            environment.clock().sleep(PAUSE);
        }
        return false;
    }

    /**
     * Asks the leader to add this server, which changes nothing if it is a member. Without a
     * leader, nothing happens, and the next attempt follows.
     */
    private void enter(MemberRequests requests) {
        try {
            var _ =
                    requests.ask(
                            RaftGroups.SYSTEM,
                            MemberRequests.Kind.ADD,
                            settings.member(),
                            settings.address());
        } catch (HedgerowException e) {
            if (!WITHOUT_LEADER.contains(e.failure())) {
                throw e;
            }
        }
    }

    private void requireOwnAddress(AddressBook book) {
        String known = book.find(settings.self()).orElse(settings.address());
        if (!known.equals(settings.address())) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "The member %s has moved to %s. If the address change was interrupted, start with the new address in --cluster-address; otherwise %s is an old copy and cannot be used"
                            .formatted(settings.self(), known, data));
        }
    }

    private final class KeyFiles implements KeyRotation.Holder {
        private final ClusterRecords records;

        KeyFiles(ClusterRecords records) {
            this.records = records;
        }

        @Override
        public Instant issued() {
            return folder.certified();
        }

        @Override
        public MemberCertificate renew() {
            MemberCertificate old = folder.certificate();
            MemberCertificate next =
                    records.authority(old.authority())
                            .renew(settings.self(), ClusterSettings.host(settings.address()), old);
            folder.replace(next);
            return next;
        }
    }
}
