package dev.hedgerow.cluster;

import dev.hedgerow.cluster.upkeep.AddressBook;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.raft.LogFolders;
import dev.hedgerow.raft.LogListener;
import dev.hedgerow.raft.RaftGroupOptions;
import dev.hedgerow.raft.RatisGroups;
import dev.hedgerow.store.Backups;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Replaces the closed store of this server by a copy from another member. The old store stays until
 * the copy has arrived.
 *
 * @param group the options of the system group, for some addresses
 */
record StoreDownload(
        Path data,
        ClusterSettings settings,
        Function<Map<InstanceId, String>, RaftGroupOptions> group,
        Environment environment) {
    private static final System.Logger LOG = System.getLogger(StoreDownload.class.getName());

    /** A member that can give a copy. */
    record Source(String memberId, String address) {}

    /** For each group, the newest entry that only the replaced store has, and not the log. */
    record Replaced(List<Long> logIndexes) {
        Replaced {
            logIndexes = List.copyOf(logIndexes);
        }
    }

    /**
     * For a server without a complete store. The source of an interrupted copy is the first one,
     * because the members at the time of the join can all be gone.
     *
     * @throws HedgerowException UNAVAILABLE if no member answers, DISK_FULL or INPUT_OUTPUT
     */
    void fromAnyMember() {
        var sources = new LinkedHashSet<Source>();
        new ClusterFolder(data).source().ifPresent(sources::add);
        logs().members()
                .forEach((member, address) -> {
                    if (!member.equals(settings.self())) {
                        sources.add(new Source(member.value(), address));
                    }
                });
        settings.members().forEach((member, address) -> sources.add(new Source(member, address)));
        for (Source source : sources) {
            if (from(source)) {
                return;
            }
        }
        throw HedgerowException.of(
                Failure.UNAVAILABLE,
                "Cannot copy the store from any cluster member: start one of %s, and then this server"
                        .formatted(sources.stream().map(Source::address).toList()));
    }

    /**
     * Returns false if the member gives no copy. The store is unchanged then.
     *
     * @throws HedgerowException DISK_FULL or INPUT_OUTPUT
     */
    boolean from(Source source) {
        var addresses = new HashMap<>(settings.addresses());
        addresses.put(new InstanceId(source.memberId()), source.address());
        var groups = new RatisGroups(group.apply(addresses), environment, LogListener.NONE);
        groups.system().locateBy(new AddressBook(new ClusterFolder(data).path())::find);
        Path image = data.resolve("scratch").resolve("store-image");
        try (var _ = groups.system()) {
            DurableFiles.delete(image);
            var folder = new ClusterFolder(data);
            if (folder.isCopied()) {
                folder.write(replaced());
            }
            if (!fetch(groups, new InstanceId(source.memberId()), image)) {
                return false;
            }
            folder.write(source);
            folder.setCopied(false);
            DurableFiles.delete(data.resolve("store"));
            var _ = Backups.restoreReplica(image, data.resolve("store"));
            folder.setCopied(true);
            return true;
        } finally {
            DurableFiles.delete(image);
        }
    }

    private LogFolders logs() {
        return new LogFolders(group.apply(settings.addresses()));
    }

    private Replaced replaced() {
        var indexes = new ArrayList<>(Backups.logIndexesOfStore(data.resolve("store")));
        for (int number = 0; number < indexes.size(); number++) {
            long dropped = logs().firstIndex(number).orElse(Long.MAX_VALUE) - 1;
            indexes.set(number, Math.min(indexes.get(number), dropped));
        }
        return new Replaced(indexes);
    }

    /**
     * This server's logs have dropped entries that its store had. With an older copy, they would be
     * missing in both.
     */
    private void requireNewer(InstanceId member, Path image) {
        List<Long> own =
                new ClusterFolder(data).replaced().map(Replaced::logIndexes).orElse(List.of());
        List<Long> copied = Backups.logIndexes(image);
        for (int number = 0; number < own.size(); number++) {
            if (copied.get(number) < own.get(number)) {
                throw HedgerowException.of(
                        Failure.NOT_READY,
                        "Cannot copy the store from a member that is behind: %s has applied entry %d of group %d, and this server needs entry %d; try again when that member has caught up"
                                .formatted(member, copied.get(number), number, own.get(number)));
            }
        }
    }

    private boolean fetch(RatisGroups groups, InstanceId member, Path image) {
        LOG.log(Level.INFO, "This server is copying the store of {0}", member);
        try {
            StoreCopies.fetch(groups.transport(), member, image, environment.clock());
            requireNewer(member, image);
            groups.copyConfigurations(member);
            return true;
        } catch (HedgerowException e) {
            if (e.failure() == Failure.DISK_FULL || e.failure() == Failure.INPUT_OUTPUT) {
                throw HedgerowException.causedBy(
                        e,
                        e.failure(),
                        "The copy of the store cannot be written: %s. Free disk space in %s, and start the server again; it continues to join"
                                .formatted(e.getMessage(), data));
            }
            LOG.log(Level.WARNING, "The store could not be copied: {0}", e.getMessage());
            return false;
        }
    }
}
