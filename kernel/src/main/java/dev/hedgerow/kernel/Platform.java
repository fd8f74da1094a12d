package dev.hedgerow.kernel;

import com.sun.security.auth.module.NTSystem;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What differs between POSIX and Windows in files and processes (docs/internals/clients.md).
 *
 * <p>Three differences need no code here, but bind all callers. Locks are mandatory on Windows, so
 * the file of a {@link FolderLock} has no content. An open file can be deleted only if {@code
 * java.nio} has opened it. A mapped file cannot be deleted, so its owner unmaps it first.
 */
public final class Platform {
    public static final boolean IS_WINDOWS = File.separatorChar == '\\';

    /** Windows takes these for devices, also with an extension. */
    private static final Pattern DEVICE =
            Pattern.compile(
                    "(?i)^(CON|PRN|AUX|NUL|CONIN\\$|CONOUT\\$|(COM|LPT)[0-9¹²³])(?= *(\\.|$))");

    private static final int SHARING_ATTEMPTS = 40;
    private static final Duration SHARING_PAUSE = Duration.ofMillis(50);

    private Platform() {}

    /**
     * A name for a file that is called after something of a user. It is no device on any system,
     * and valid on this one. Two names can have the same result, or results that differ by case.
     */
    public static String fileName(String name) {
        String valid = IS_WINDOWS ? name.replaceAll("[<>:\"/\\\\|?*\\p{Cntrl}]|[. ]$", "_") : name;
        return DEVICE.matcher(valid).replaceFirst("$1_");
    }

    /** A path as archives and the API spell it. */
    public static String withSlashes(Path path) {
        return path.toString().replace(File.separatorChar, '/');
    }

    /** Empty if the text is no path on this system. */
    public static Optional<Path> path(String text) {
        try {
            return Optional.of(Path.of(text));
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }

    /** Whether the text is a path that begins with a slash, or on Windows with a drive or share. */
    public static boolean isAbsolute(String text) {
        return path(text).filter(Path::isAbsolute).isPresent();
    }

    /**
     * The home directory that these environment variables name, or else that of the user's account.
     * It holds credentials and server addresses, so it is never relative to the working directory.
     */
    public static Path home(Map<String, String> environment) {
        return Stream.of(
                        environment.getOrDefault(IS_WINDOWS ? "USERPROFILE" : "HOME", ""),
                        System.getProperty("user.home", ""))
                .filter(Platform::isAbsolute)
                .findFirst()
                .map(Path::of)
                .orElse(Path.of("/nonexistent"));
    }

    /** The user's private directory in which each running server has a file {@code PID.json}. */
    public static Path serverRegistry(Path home) {
        return home.resolve(".hedgerow/servers");
    }

    /**
     * Makes the content of a file, or the names in a directory, durable. Java cannot open a
     * directory on Windows. Like SQLite and RocksDB, we rely on the journal of NTFS there.
     */
    public static void sync(Path path) throws IOException {
        if (IS_WINDOWS && Files.isDirectory(path)) {
            return;
        }
        try (var channel =
                FileChannel.open(
                        path, IS_WINDOWS ? StandardOpenOption.WRITE : StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** Renames atomically, and replaces the target. */
    public static void rename(Path source, Path target) throws IOException {
        whenUnshared(() -> Files.move(source, target, StandardCopyOption.ATOMIC_MOVE));
    }

    /** Deletes a file that other programs may be reading, if it exists. */
    public static void delete(Path file) throws IOException {
        whenUnshared(() -> Files.deleteIfExists(file));
    }

    private interface NameChange {
        void run() throws IOException;
    }

    /**
     * Windows refuses a change while a reader or a virus scanner has the file open, so it is tried
     * for two seconds.
     */
    private static void whenUnshared(NameChange change) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                change.run();
                return;
            } catch (FileSystemException e) {
                boolean mayBeOpen =
                        e instanceof AccessDeniedException
                                || e.getClass() == FileSystemException.class;
                if (!IS_WINDOWS || !mayBeOpen || attempt == SHARING_ATTEMPTS) {
                    throw e;
                }
                Environment.system().clock().sleep(SHARING_PAUSE);
            }
        }
    }

    /**
     * Deletes a directory whose files are deleted. Windows can keep their names while they are
     * open, also through another hard link, as the tables of RocksDB are. The directory then stays
     * behind.
     */
    static void deleteEmptied(Path folder) throws IOException {
        try {
            Files.deleteIfExists(folder);
        } catch (DirectoryNotEmptyException e) {
            if (!IS_WINDOWS) {
                throw e;
            }
        }
    }

    /** Tells a file from a later one with its path. */
    public static Object identity(Path file) throws IOException {
        var attributes = Files.readAttributes(file, BasicFileAttributes.class);
        return attributes.fileKey() == null ? attributes.creationTime() : attributes.fileKey();
    }

    /** Creates an empty file that only this user can open. */
    public static void createPrivateFile(Path file) throws IOException {
        if (IS_WINDOWS) {
            restrict(Files.createFile(file));
        } else {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(mode(false)));
        }
    }

    /** With modes, new parents become private too: they contain nothing else. */
    static void createPrivateFolder(Path folder) throws IOException {
        if (IS_WINDOWS) {
            restrict(Files.createDirectories(folder));
        } else {
            Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(mode(true)));
        }
    }

    /** Sets the mode 0700 or 0600, or an ACL with only this user, which new files inherit. */
    static void restrict(Path path) throws IOException {
        if (!IS_WINDOWS) {
            Files.setPosixFilePermissions(path, mode(Files.isDirectory(path)));
        } else if (hasAcl(path)) {
            var entry =
                    AclEntry.newBuilder()
                            .setType(AclEntryType.ALLOW)
                            .setPrincipal(user(path))
                            .setPermissions(EnumSet.allOf(AclEntryPermission.class));
            if (Files.isDirectory(path)) {
                entry.setFlags(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT);
            }
            Files.getFileAttributeView(path, AclFileAttributeView.class)
                    .setAcl(List.of(entry.build()));
        }
    }

    /** Whether the mode or ACL of the directory grants access only to its user. */
    static boolean isRestricted(Path folder) throws IOException {
        if (!IS_WINDOWS) {
            return mode(true).containsAll(Files.getPosixFilePermissions(folder));
        }
        return !hasAcl(folder)
                || Files.getFileAttributeView(folder, AclFileAttributeView.class).getAcl().stream()
                        .map(AclEntry::principal)
                        .distinct()
                        .toList()
                        .equals(List.of(user(folder)));
    }

    /**
     * Whether ordinary users are known to have access to the directory. Java cannot tell them from
     * the system and the administrators, which nearly every ACL names.
     */
    static boolean isExposed(Path folder) throws IOException {
        return !IS_WINDOWS && !isRestricted(folder);
    }

    private static Set<PosixFilePermission> mode(boolean isFolder) {
        return PosixFilePermissions.fromString(isFolder ? "rwx------" : "rw-------");
    }

    /** FAT has none. */
    private static boolean hasAcl(Path path) throws IOException {
        return Files.getFileStore(path).supportsFileAttributeView(AclFileAttributeView.class);
    }

    /** The owner of a file would not do: for an elevated process, that is the administrators. */
    private static UserPrincipal user(Path path) throws IOException {
        var token = new NTSystem();
        return path.getFileSystem()
                .getUserPrincipalLookupService()
                .lookupPrincipalByName(token.getDomain() + "\\" + token.getName());
    }

    /** Java has only the text of an error, which Windows can also have translated. */
    static boolean isDiskFull(String reason) {
        return reason.contains("No space left")
                || reason.contains("quota exceeded")
                || reason.contains("not enough space");
    }

    /** Whether a write has failed because the reader of its pipe has ended. */
    public static boolean isBrokenPipe(String reason) {
        return reason.equals("Broken pipe") || reason.startsWith("The pipe ");
    }

    /**
     * A process without input that our Ctrl-C does not reach. Job control gives it a process group
     * of its own. On Windows it gets a hidden console, unless it inherits an output.
     */
    public static ProcessBuilder detached(List<String> command) {
        var words = new ArrayList<>(command);
        if (!IS_WINDOWS) {
            words.addAll(0, List.of("bash", "-c", "set -m; \"$@\" & wait $!", "hedgerow"));
        }
        return new ProcessBuilder(words).redirectInput(new File(IS_WINDOWS ? "NUL" : "/dev/null"));
    }

    /**
     * Whether the standard output is a terminal, as the launcher reports. That of a container's
     * first process or its child does not count, because the container runtime logs it.
     */
    public static boolean printsToTerminal() {
        return System.getProperty("hedgerow.out") != null
                && ProcessHandle.current().parent().filter(parent -> parent.pid() != 1).isPresent();
    }

    /** The program that opens a file in the user's application for it. */
    public static String opener() {
        // Windows would look for a bare name in the working directory first.
        return IS_WINDOWS
                ? System.getenv().getOrDefault("SystemRoot", "C:\\Windows") + "\\explorer.exe"
                : System.getProperty("os.name", "").startsWith("Mac") ? "open" : "xdg-open";
    }

    /**
     * Refuses on Windows what only clusters and fleets need.
     *
     * @throws HedgerowException INVALID_CONFIGURATION
     */
    public static void requireClusters(String subject) {
        if (IS_WINDOWS) {
            throw HedgerowException.of(
                    Failure.INVALID_CONFIGURATION,
                    "%s is for clusters and fleets, which do not run on Windows: use Linux, macOS or WSL 2"
                            .formatted(subject));
        }
    }
}
