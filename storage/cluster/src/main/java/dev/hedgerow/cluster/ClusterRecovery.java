package dev.hedgerow.cluster;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.raft.StoppedGroups;
import dev.hedgerow.store.Backups.Backup;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Stores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Reads the data of one stopped member after its cluster has lost the majority, like etcd's {@code
 * --force-new-cluster}. The result is a backup, and the member's files do not change
 * (docs/internals/replication.md).
 */
public final class ClusterRecovery {

    /** An attempt waits for 5 s, and the longest logs take minutes. */
    private static final int ATTEMPTS_MAX = 720;

    private ClusterRecovery() {}

    /**
     * What a recovery has found.
     *
     * @param newest the last commit of the member
     * @param groups the number of Raft groups of its cluster
     */
    public record Result(CommitTimestamp newest, int groups) {}

    /**
     * Applies the member's logs to a copy of its store, resolves open transactions across groups,
     * and backs up the result.
     *
     * @param data of the member, which the caller has locked
     * @param work a new directory for the copy, which the caller deletes
     * @param backup a new directory
     * @throws HedgerowException WRONG_STATE if it is not the directory of a member with a store, or
     *     CORRUPT
     */
    public static Result backUp(Path data, Path work, Path backup, Environment environment) {
        Stores.checkFormat(data.resolve("store"));
        var folder = new ClusterFolder(data);
        ClusterSettings settings =
                folder.settings()
                        .filter(_ ->
                                folder.isCopied()
                                        && !DurableFiles.names(data.resolve("store")).isEmpty())
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.WRONG_STATE,
                                        "%s is not the data directory of a cluster member with a complete store; choose another member, or restore a backup"
                                                .formatted(data)));
        copy(data.resolve("store"), work);
        var groups =
                new StoppedGroups(
                        settings.group(folder, settings.addresses(), folder.certificate(), 0));
        // this machine's settings must not shorten the history
        var options = StoreOptions.DEFAULT.withPace(Duration.ofDays(365));
        try (Store store = Stores.open(work, environment, options, groups)) {
            catchUp(store, groups);
            Backup made = store.backup(backup);
            return new Result(
                    made.stamp(),
                    (int) store.ranges().stream().map(Store.Range::group).distinct().count());
        }
    }

    /** Waits until all groups are replayed, and have resolved their intents. */
    private static void catchUp(Store store, StoppedGroups groups) {
        for (int attempt = 1; ; attempt++) {
            groups.requireIntact();
            try {
                store.catchUp();
                return;
            } catch (HedgerowException e) {
                if (e.failure() != Failure.NOT_READY || attempt == ATTEMPTS_MAX) {
                    throw e;
                }
            }
        }
    }

    private static void copy(Path from, Path to) {
        DurableFiles.make(to);
        try {
            for (String name : DurableFiles.names(from)) {
                if (Files.isRegularFile(from.resolve(name))) {
                    Files.copy(from.resolve(name), to.resolve(name));
                }
            }
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "%s could not be copied to %s".formatted(from, to));
        }
    }
}
