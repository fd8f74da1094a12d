package dev.hedgerow.cli.launcher;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the loaded classes with which a JVM starts: an AOT cache of the wheels, or else a class
 * archive that the JVM writes at its first exit (docs/internals/clients.md).
 */
final class ClassArchives {
    /** 2000-01-01, the time that the jars had in the training. */
    private static final long JAR_MILLIS = 946_684_800_000L;

    private static final int UNUSED_DAYS_MAX = 30;

    private final File home;
    private final File lib;
    private final boolean isOfWheels;
    private final Map<String, String> environment;

    /** Where the installation keeps what it derives from its jars; null if it can write nowhere. */
    private final @Nullable File folder;

    /** The jars of the training, in its order. */
    private final List<File> trained = new ArrayList<>();

    /** The same, followed by the optional ones. */
    private final List<File> jars = new ArrayList<>();

    ClassArchives(File home, Map<String, String> environment) {
        this.home = home;
        this.environment = environment;
        lib = new File(home, "lib");
        isOfWheels = new File(home, "__init__.py").isFile();
        // The removal of wheels would leave files in their own folder behind.
        folder = isOfWheels ? inCacheOfUser(home, environment) : lib.canWrite() ? lib : null;
        for (String name : names(lib)) {
            if (name.endsWith(".jar")) {
                boolean isOptional =
                        name.equals("hedgerow-onnx.jar")
                                || name.startsWith("onnxruntime-")
                                || name.startsWith("tokenizers-");
                (isOptional ? jars : trained).add(new File(lib, name));
            }
        }
        jars.addAll(0, trained);
    }

    private static @Nullable File inCacheOfUser(File home, Map<String, String> environment) {
        String cache =
                environment.getOrDefault(
                        Launcher.IS_WINDOWS ? "LOCALAPPDATA" : "XDG_CACHE_HOME", "");
        String user = environment.getOrDefault("HOME", "");
        if (cache.isEmpty() && user.isEmpty()) {
            return null;
        }
        var all = new File(cache.isEmpty() ? user + "/.cache" : cache, "hedgerow/classes");
        var own = new File(all, Integer.toHexString(home.hashCode()));
        if (own.mkdirs()) {
            // Old files belong to environments that are probably gone.
            long oldest = own.lastModified() - TimeUnit.DAYS.toMillis(UNUSED_DAYS_MAX);
            for (String other : names(all)) {
                for (String name : names(new File(all, other))) {
                    var file = new File(new File(all, other), name);
                    if (file.lastModified() < oldest) {
                        var _ = file.delete();
                    }
                }
            }
        }
        return own.canWrite() ? own : null;
    }

    String allJars() {
        return new File(lib, "*").getPath();
    }

    /**
     * The AOT cache needs the class path of its training. A command line of Windows is too short
     * for that, but NTFS lists a folder in a fixed order, and those wheels have no optional jars.
     */
    String classPathOfServer() {
        if (!isOfWheels || Launcher.IS_WINDOWS) {
            return allJars();
        }
        return classPath(jars);
    }

    String classPathOfClient(Command command) {
        return command.isClientOnly() ? classPath(clientJars()) : allJars();
    }

    private List<File> clientJars() {
        var needed = new ArrayList<File>();
        for (File jar : jars) {
            if (ClientCommands.needs(jar.getName())) {
                needed.add(jar);
            }
        }
        return needed;
    }

    private static String classPath(List<File> jars) {
        var paths = new ArrayList<String>();
        for (File jar : jars) {
            paths.add(jar.getPath());
        }
        return String.join(File.pathSeparator, paths);
    }

    List<String> forServer(Command command) throws IOException {
        var cache = new File(home, "cache/server.aot");
        return matches(cache, trained)
                ? List.of("-XX:AOTCache=" + cache)
                : archive(folder, "server-", 26_000, command);
    }

    /**
     * The JVM options for a command's AOT cache or class archive. Each class path has its own
     * archive, which is in the user's cache if the installation is read-only.
     */
    List<String> forClient(Command command) throws IOException {
        var cache = new File(home, "cache/client.aot");
        if (command.isClientOnly() && matches(cache, clientJars())) {
            return List.of("-XX:AOTCache=" + cache);
        }
        return archive(
                folder != null ? folder : inCacheOfUser(home, environment),
                command.isClientOnly() ? "client-" : "cli-",
                9_000,
                command);
    }

    /**
     * Whether the cache is intact and was made from these jars, neither of which the JVM checks.
     * Their content is compared once, and again when a file has changed.
     */
    private boolean matches(File cache, List<File> classPath) throws IOException {
        var sums = new File(home, "cache/checksums");
        File runtime = new File(home, "runtime").getCanonicalFile();
        if (!isOfWheels
                || !cache.isFile()
                || !sums.isFile()
                || !runtime.equals(new File(System.getProperty("java.home")).getCanonicalFile())) {
            return false;
        }
        var files = new ArrayList<>(classPath);
        files.add(cache);
        String expected = text(sums);
        String mark = "checked-" + Integer.toHexString(expected.hashCode()) + "-";
        if (folder != null && new File(folder, mark + key(files)).isFile()) {
            return true;
        }
        List<String> lines = List.of(expected.split("\n", -1));
        for (File file : files) {
            if (!lines.contains(checksum(file) + " " + file.getName())) {
                return false;
            }
        }
        // Installers set the times of files, and a JVM may demand those of the training. Setting
        // one again would change the key under which the other cache has been checked.
        for (File jar : classPath) {
            var _ = jar.lastModified() == JAR_MILLIS || jar.setLastModified(JAR_MILLIS);
        }
        try {
            var _ = folder != null && new File(folder, mark + key(files)).createNewFile();
        } catch (IOException _) {
            // On a full disk, the next start compares the content again.
        }
        return true;
    }

    /**
     * The JVM knows its jars by size and time of writing, which reproducible builds keep, so the
     * name of an archive tells installations apart. It has the classes of the run that writes it.
     * One from a run that ended early is small, and is written again.
     */
    private List<String> archive(
            @Nullable File folder, String prefix, long kilobytesMin, Command command)
            throws IOException {
        // While it records, the JVM opens every jar for every class, which is too slow on Windows.
        if (folder == null || Launcher.IS_WINDOWS) {
            return List.of();
        }
        // The jars of libraries have their versions in their names.
        var own = new ArrayList<File>();
        for (File jar : jars) {
            if (jar.getName().startsWith("hedgerow-")) {
                own.add(jar);
            }
        }
        var file = new File(folder, prefix + key(own) + ".jsa");
        if (file.length() <= kilobytesMin << 10) {
            for (String name : names(folder)) {
                if (name.startsWith(prefix) && name.endsWith(".jsa")) {
                    var _ = new File(folder, name).delete();
                }
            }
            if (command.isHelp()) {
                return List.of();
            }
        }
        return List.of("-XX:+AutoCreateSharedArchive", "-XX:SharedArchiveFile=" + file);
    }

    /** Changes when one of the files is written or replaced. */
    private static String key(List<File> files) throws IOException {
        String changed = Launcher.IS_WINDOWS ? "creationTime" : "unix:ctime";
        long key = 0;
        for (File file : files) {
            var time = (FileTime) Files.getAttribute(file.toPath(), changed);
            key = 31 * key + time.to(TimeUnit.NANOSECONDS) + file.lastModified() + file.length();
        }
        return Long.toHexString(key);
    }

    private static long checksum(File file) throws IOException {
        var checksum = new CRC32();
        var buffer = new byte[1 << 16];
        try (var in = new FileInputStream(file)) {
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                checksum.update(buffer, 0, read);
            }
        }
        return checksum.getValue();
    }

    static String text(File file) throws IOException {
        try (var in = new FileInputStream(file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String[] names(File folder) {
        String[] names = folder.list();
        if (names == null) {
            return new String[0];
        }
        Arrays.sort(names);
        return names;
    }
}
