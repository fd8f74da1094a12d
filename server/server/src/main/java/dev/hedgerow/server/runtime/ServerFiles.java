package dev.hedgerow.server.runtime;

import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.database.host.Identity;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.FolderLock;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.LocalPaths;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.kernel.PrivateFolders;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * The small files of a server. While it runs, {@code server.json} in the data directory and in
 * {@code .hedgerow/servers} of the home directory contains its address, so that commands find it.
 */
public final class ServerFiles {
    /** All files and directories that a server creates in its data directory. */
    private static final Set<String> OWN =
            Set.of(
                    "lock",
                    "store",
                    "volumes",
                    "uploads",
                    "logs",
                    "libraries",
                    "scratch",
                    "ballast",
                    "token",
                    "token.new",
                    "server.json",
                    KeptPorts.FILE,
                    "restored",
                    "identity",
                    "cluster");

    private static final System.Logger LOG = System.getLogger(ServerFiles.class.getName());

    private static final int BALLAST_BYTES = 2 << 20;

    private final Path data;
    private final Path home;
    private final Optional<Object> lock;
    private final List<Path> opened;

    /**
     * Creates the data directory if it does not exist. Only its owner can enter it, also if others
     * could before. Unfinished uploads of a killed process are deleted, so the caller must hold the
     * {@link #lock}.
     *
     * @param home the home directory of the user who runs the server, in which commands look for
     *     running servers
     */
    public ServerFiles(Path data, Path home) {
        this.data = data;
        this.home = home;
        this.lock = lockIdentity();
        try {
            DurableFiles.names(uploads())
                    .forEach(name -> DurableFiles.delete(uploads().resolve(name)));
            this.opened = closed();
        } catch (HedgerowException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INPUT_OUTPUT,
                    "The data directory %s cannot be used: %s; choose another with --data"
                            .formatted(data, e.getMessage()));
        }
        checkStore();
    }

    /** Fails if the store was deleted. */
    private void checkStore() {
        if (Identity.hasLostStore(data)) {
            throw HedgerowException.of(
                    Failure.CORRUPT,
                    "The directory %s is empty, but this server previously stored data there; restore a backup, or choose a new directory with --data"
                            .formatted(data.resolve("store")));
        }
    }

    /**
     * Locks a data directory, which is created if it does not exist. A new or empty directory
     * becomes private first.
     */
    public static FolderLock lock(Path data) {
        // a start empties these
        boolean hasOtherFiles =
                Stream.of("uploads", "scratch")
                        .anyMatch(name -> !DurableFiles.names(data.resolve(name)).isEmpty());
        if (hasOtherFiles
                && !Files.isRegularFile(data.resolve("lock"))
                && !Files.isRegularFile(data.resolve("store/FORMAT"))) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Cannot use %s: it contains no database, and starting would delete its files in 'uploads' or 'scratch'; choose another directory with --data"
                            .formatted(data));
        }
        if (PrivateFolders.isUnused(data)) {
            var _ = isClosedNow(data);
        }
        return FolderLock.take(data);
    }

    /**
     * Rejects a directory inside a data directory, where a server deletes what it does not know and
     * which is lost together with the data. Symbolic links are followed.
     *
     * @param own the data directory of this process, whose subdirectories can be links
     * @throws HedgerowException INVALID_REQUEST
     */
    public static void requireOutsideData(Path folder, Path own) {
        Path real = LocalPaths.real(folder);
        boolean isOwn =
                Stream.concat(Stream.of(own), OWN.stream().map(own::resolve))
                        .map(LocalPaths::real)
                        .anyMatch(real::startsWith);
        Optional<Path> data =
                isOwn
                        ? Optional.of(own)
                        : Stream.iterate(real, Objects::nonNull, Path::getParent)
                                .filter(ServerFiles::isDataFolder)
                                .findFirst();
        if (data.isPresent()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "%s is inside the data directory %s, where the server may delete it; choose a directory outside"
                            .formatted(folder, data.get()));
        }
    }

    private static boolean isDataFolder(Path folder) {
        return Files.isRegularFile(folder.resolve("identity"))
                && Files.isDirectory(folder.resolve("store"));
    }

    /** Makes the directories private. Returns those that other users could enter. */
    private List<Path> closed() {
        var opened = new ArrayList<Path>();
        // a directory with other files, such as /tmp, keeps its permissions
        if (DurableFiles.names(data).stream()
                .allMatch(
                        name -> OWN.contains(name) || PrivateFolders.PLACEHOLDERS.contains(name))) {
            if (isClosedNow(data)) {
                opened.add(data);
            }
            hideFromGit();
        }
        Stream.of("store", "volumes", "uploads", "logs", "libraries")
                .map(data::resolve)
                .filter(PrivateFolders::make)
                .forEach(opened::add);
        return opened;
    }

    /**
     * Makes the data directory private. Returns whether other users could enter it. A mounted
     * directory can belong to another user and stays unchanged: all secrets are in directories and
     * files of the server's own user.
     */
    private static boolean isClosedNow(Path data) {
        try {
            return PrivateFolders.make(data);
        } catch (HedgerowException e) {
            if (Files.isDirectory(data)) {
                return false;
            }
            throw e;
        }
    }

    /** Keeps {@code git add} from taking the token of a new directory. */
    private void hideFromGit() {
        Path file = data.resolve(".gitignore");
        try {
            if (!Files.exists(tokenFile()) && !Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                Files.writeString(file, "*\n!.gitkeep\n");
            }
        } catch (IOException e) {
            throw failed(e, file);
        }
    }

    /** The directories that other users could enter until this start. */
    List<Path> opened() {
        return opened;
    }

    /** Logs which directories other users could read until this start. */
    public void reportOpened() {
        for (Path folder : opened) {
            LOG.log(
                    Level.WARNING,
                    "Other users of this machine could read {0}; it is now private. Replace any tokens and access keys that they may have read.",
                    folder);
        }
    }

    public Path tokenFile() {
        return data.resolve("token");
    }

    /** The administrator's token. */
    public String readToken() {
        try {
            return Files.readString(tokenFile()).strip();
        } catch (IOException e) {
            throw failed(e, tokenFile());
        }
    }

    /** The directory for the files of forms while they are read. */
    public Path uploads() {
        return data.resolve("uploads");
    }

    public Path logs() {
        return data.resolve("logs");
    }

    /** The directory for unpacked native libraries, which later starts use too. */
    public Path libraries() {
        return data.resolve("libraries");
    }

    /**
     * An empty directory for temporary files of this process. Files of earlier processes are
     * deleted.
     */
    public Path emptiedScratch() {
        Path scratch = data.resolve("scratch");
        DurableFiles.delete(scratch);
        var _ = PrivateFolders.make(scratch);
        return scratch;
    }

    /**
     * Keeps a file whose deletion lets the server start on a disk without a free byte, like
     * CockroachDB's ballast.
     */
    public void adjustBallast() {
        Path ballast = data.resolve("ballast");
        long free = data.toFile().getUsableSpace();
        try {
            if (free < BALLAST_BYTES) {
                Platform.delete(ballast);
            } else if (free > 4L * BALLAST_BYTES && ballast.toFile().length() < BALLAST_BYTES) {
                Files.write(ballast, new byte[BALLAST_BYTES]);
            }
        } catch (IOException e) {
            throw failed(e, ballast);
        }
    }

    /**
     * Writes the administrator's token at the first start, atomically. A store without valid
     * tokens, for example a restored one, accepts the token of the file.
     */
    public void token(AccessTokens tokens) {
        if (!tokens.areHere()) {
            return;
        }
        try {
            if (Files.exists(tokenFile())) {
                if (!tokens.exist()) {
                    tokens.admit(Files.readString(tokenFile()).strip());
                }
                return;
            }
            presetToken(data, tokens.issueAdministrator());
        } catch (IOException e) {
            throw failed(e, tokenFile());
        }
    }

    /**
     * Writes the files with the server's address.
     *
     * @param cluster the id of its cluster
     * @param certificate the file with its certificate, so that commands trust it
     */
    public void announce(String url, Optional<String> cluster, Optional<Path> certificate) {
        Map<String, Object> fields = new LinkedHashMap<>();
        cluster.ifPresent(id -> fields.put("cluster", id));
        certificate.ifPresent(file -> fields.put("certificate", file.toString()));
        announce(url, fields);
    }

    private void announce(String url, Map<String, Object> more) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("url", url);
        fields.put("data", data.toString());
        fields.put("pid", ProcessHandle.current().pid());
        fields.putAll(more);
        for (Path file : List.of(inHome(), data.resolve("server.json"))) {
            try {
                Files.write(file, JsonMapper.shared().writeValueAsBytes(fields));
            } catch (IOException e) {
                throw failed(e, file);
            }
        }
    }

    /** The same for a managed server, which clients use only if they name its directory. */
    public void announceHolds(String url, int port) {
        announce(url, Map.of("holds", port));
    }

    /** Creates the user's server registry, without which no client would find this server. */
    public void createRegistry() {
        try {
            var _ = PrivateFolders.make(Platform.serverRegistry(home));
        } catch (HedgerowException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INPUT_OUTPUT,
                    "Cannot register the server: %s. Set HOME to a writable directory"
                            .formatted(e.getMessage()));
        }
    }

    /** Deletes the files with the server's address. */
    public void withdraw() {
        try {
            Platform.delete(data.resolve("server.json"));
        } catch (IOException e) {
            throw failed(e, data.resolve("server.json"));
        }
        unregister();
    }

    /**
     * Deletes only the registry entry. Clients ignore one that stays after its process has ended.
     */
    public void unregister() {
        var _ = inHome().toFile().delete();
    }

    private Path inHome() {
        return Platform.serverRegistry(home).resolve(ProcessHandle.current().pid() + ".json");
    }

    private static HedgerowException failed(IOException e, Path file) {
        return HedgerowException.causedBy(
                e,
                Failure.INPUT_OUTPUT,
                "Cannot access %s: check its permissions and the free disk space".formatted(file));
    }

    /** Writes the token file, unless it exists. */
    static void presetToken(Path data, String token) {
        Path file = data.resolve("token");
        Path made = data.resolve("token.new");
        if (Files.exists(file)) {
            return;
        }
        try {
            Platform.delete(made);
            Platform.createPrivateFile(made);
            Files.writeString(made, token + "\n", StandardOpenOption.SYNC);
            Platform.rename(made, file);
        } catch (IOException e) {
            throw failed(e, file);
        }
    }

    /**
     * Whether the directory was deleted or moved since the start. Its path may be another
     * database's now.
     */
    public boolean isLost() {
        return !lock.equals(lockIdentity());
    }

    private Optional<Object> lockIdentity() {
        try {
            return Optional.of(Platform.identity(data.resolve("lock")));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
