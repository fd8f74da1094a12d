package dev.hedgerow.server.runtime;

import dev.hedgerow.cluster.ClusterRecovery;
import dev.hedgerow.cluster.ClusterSetup;
import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.core.access.Sessions;
import dev.hedgerow.core.access.Suspensions;
import dev.hedgerow.database.host.Identity;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.FolderLock;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.LocalPaths;
import dev.hedgerow.kernel.PrivateFolders;
import dev.hedgerow.sources.Sources;
import dev.hedgerow.store.Backups;
import dev.hedgerow.store.Backups.Backup;
import dev.hedgerow.store.LostCommits;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Stores;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A data directory that was restored from a backup. It contains only the store. At the first start,
 * the server creates its volume, records the lost commits, and suspends or revokes the credentials
 * of the backup. The file {@code restored} marks that this is not done yet.
 */
public final class RestoredDataFolder {
    private static final String MARK = "restored";

    /** What the first start does with the tokens, users and access keys of the backup. */
    public enum Credentials {
        SUSPEND("suspend tokens"),
        KEEP("keep tokens"),
        REVOKE("revoke tokens");

        private final String line;

        Credentials(String line) {
            this.line = line;
        }
    }

    private final Path mark;

    RestoredDataFolder(Path data) {
        this.mark = data.resolve(MARK);
    }

    /**
     * Creates a data directory from a backup.
     *
     * @param data an empty or new directory
     * @throws HedgerowException NOT_FOUND if there is no complete backup, CORRUPT if a file has
     *     changed, ALREADY_EXISTS if the data directory is not empty
     */
    public static Backup restore(Path backup, Path data, Credentials credentials) {
        prepare(backup, data);
        return install(backup, data, credentials);
    }

    /**
     * Creates the data directory of a single server from that of a stopped cluster member, which
     * does not change.
     *
     * @throws HedgerowException LOCKED if the member runs, or as {@link ClusterRecovery#backUp} and
     *     {@link #restore}
     */
    public static ClusterRecovery.Result recover(
            Path member, Path data, Credentials credentials, Environment environment) {
        if (!ClusterSetup.isMember(member)) {
            throw HedgerowException.of(
                    Failure.NOT_FOUND,
                    "%s is not the data directory of a cluster member".formatted(member));
        }
        try (var _ = FolderLock.take(member)) {
            prepare(member, data);
            Path scratch = data.resolve("scratch");
            try {
                var result =
                        ClusterRecovery.backUp(
                                member,
                                scratch.resolve("store"),
                                scratch.resolve("backup"),
                                environment);
                DurableFiles.delete(scratch.resolve("store"));
                // The fleet knows this member as a running instance, unlike a founder that was
                // removed. A recovered store may be older than the member's directory.
                Identity.read(member).ifPresent(identity -> identity.withEpoch(0).write(data));
                ClusterSetup.copySecret(member, data);
                var _ = install(scratch.resolve("backup"), data, credentials);
                return result;
            } finally {
                DurableFiles.delete(scratch);
            }
        }
    }

    /** What the sources in a data directory that was just restored need. */
    public static List<String> sources(Path data, Environment environment) {
        // the server's retention is not known here, so nothing may expire
        var options =
                new StoreOptions(
                        Duration.ofDays(36_500),
                        Duration.ofDays(1),
                        StoreOptions.DEFAULT.loadPartBytes(),
                        new StoreOptions.Memory(StoreOptions.Memory.STORAGE_MIN, 0, 0));
        try (Store store = Stores.open(data.resolve("store"), environment, options)) {
            return Sources.afterRestore(store);
        }
    }

    private static void prepare(Path source, Path data) {
        if (!PrivateFolders.isEmpty(LocalPaths.requireLocal(data))) {
            throw HedgerowException.of(
                    Failure.ALREADY_EXISTS,
                    "%s is not empty: choose a new or empty directory with --data".formatted(data));
        }
        if (LocalPaths.real(data).startsWith(LocalPaths.real(source))) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The target %s is inside the source %s; choose a directory outside it with --data"
                            .formatted(data, source));
        }
        var _ = PrivateFolders.make(data);
    }

    private static Backup install(Path backup, Path data, Credentials credentials) {
        Backup found = Backups.verify(backup);
        // The mark comes first, so that no crash leaves a store that starts without it.
        String text = found.stamp() + "\n" + credentials.line + "\n";
        DurableFiles.write(data.resolve(MARK), text.getBytes(StandardCharsets.US_ASCII));
        return Backups.restore(backup, data.resolve("store"));
    }

    /**
     * Makes the store reject what the restore has ended. It comes before any other commit of the
     * layers.
     */
    void fence(Store store) {
        List<String> lines;
        try {
            lines = Files.readAllLines(mark);
        } catch (IOException e) {
            throw HedgerowException.ofFile(
                    e, "Cannot finish the restore: failed to read %s".formatted(mark));
        }
        CommitTimestamp backup =
                lines.stream()
                        .findFirst()
                        .flatMap(CommitTimestamp::parse)
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.CORRUPT,
                                        "%s is corrupt; restore the backup again".formatted(mark)));
        var _ =
                store.transact(tx -> {
                    LostCommits.record(tx, backup);
                    AccessTokens.invalidateCaches(tx);
                    return backup;
                });
        if (lines.contains(Credentials.REVOKE.line)) {
            Sessions.revokeAll(store);
        } else if (!lines.contains(Credentials.KEEP.line)) {
            Suspensions.suspendAll(store);
        }
    }

    /** Whether the registry still has the volumes of the original server. */
    boolean isDue() {
        return Files.exists(mark);
    }

    /** Removes the mark after the volume was created. The next start is an ordinary one. */
    void complete() {
        try {
            Files.delete(mark);
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INPUT_OUTPUT,
                    "Cannot finish the restore: failed to delete %s. Check its permissions, and start the server again"
                            .formatted(mark));
        }
    }
}
