package dev.hedgerow.harness.runner;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Hashes everything that a test class can read.
 *
 * <ul>
 *   <li>Every class depends on the JDK, the machine, the environment, the programs on the path, the
 *       options of its JVM, and its module's class path with all resources.
 *   <li>A class that is among the {@link CheckoutReaders} also depends on every file of the
 *       checkout outside the directories of {@code .gitignore}, and on the distribution. The client
 *       libraries that are installed there follow from the checkout's lock files.
 * </ul>
 *
 * <p>Files of the checkout count by content. Others, and large ones, count by size and time of
 * modification. Thread-safe.
 */
final class Inputs {
    /** Debian keeps PostgreSQL's programs off the path. */
    private static final Path POSTGRESQL = Path.of("/usr/lib/postgresql");

    private static final List<String> MACHINE =
            List.of("java.home", "java.runtime.version", "os.arch", "os.version", "user.name");

    /** Larger files are libraries, which would take a second to hash. */
    private static final long CONTENT_BYTES_MAX = 10 << 20;

    private final Path root;
    private final CheckoutReaders readers;
    private final Set<String> ignored = new HashSet<>(Set.of(".git/"));
    private final Map<String, String> contentByVersion = new HashMap<>();
    private final Map<Path, String> classPathEntries = new HashMap<>();
    private final Map<Suite, String> suites = new HashMap<>();
    private final String common;
    private final String checkout;

    /**
     * @param environment that of the workers
     * @param options what the runner passes to every worker
     */
    Inputs(Path root, Map<String, String> environment, List<String> options) throws IOException {
        this.root = root;
        this.readers = new CheckoutReaders(root);
        ignored.addAll(Files.readAllLines(root.resolve(".gitignore")));
        var parts = new ArrayList<>(options);
        MACHINE.forEach(name -> parts.add(System.getProperty(name, "")));
        new TreeMap<>(environment).forEach((name, value) -> parts.add(name + "=" + value));
        for (String directory :
                environment.getOrDefault("PATH", "").split(File.pathSeparator, -1)) {
            parts.add(programs(Path.of(directory), 1));
        }
        parts.add(programs(POSTGRESQL, 3));
        parts.add(tree(root.resolve(JvmGroup.COMMON_OPTIONS), _ -> false));
        parts.add(tree(root.resolve(JvmGroup.LOGGING), _ -> false));
        this.common = hash(parts);
        this.checkout = checkout();
    }

    private String checkout() throws IOException {
        // servers write the class archives
        Predicate<String> skipped = name -> ignored.contains(name) || name.endsWith(".jsa");
        return tree(root, skipped) + tree(root.resolve("dist/target/hedgerow"), skipped);
    }

    /** The hash of a task's inputs, as they were when the run began. */
    synchronized String key(Task task) throws IOException {
        String files = readers.contains(task) ? checkout : "";
        return hash(List.of(common, suite(task.suite()), task.selector(), files));
    }

    /**
     * Whether the task's inputs are still those of its key. The lock of the build protects classes,
     * but a person may edit the checkout during a run.
     */
    synchronized boolean areUnchanged(Task task) throws IOException {
        return !readers.contains(task) || checkout().equals(checkout);
    }

    private String suite(Suite suite) throws IOException {
        String known = suites.get(suite);
        if (known == null) {
            var parts = new ArrayList<>(List.of(suite.ownOptions()));
            for (Path entry : suite.classPath()) {
                if (!classPathEntries.containsKey(entry)) {
                    classPathEntries.put(entry, tree(entry, _ -> false));
                }
                parts.add(classPathEntries.get(entry));
            }
            known = hash(parts);
            suites.put(suite, known);
        }
        return known;
    }

    private static String programs(Path directory, int depth) throws IOException {
        // a relative directory would be in the empty working directory of a worker
        if (!directory.isAbsolute()
                || !Files.isDirectory(directory)
                || !Files.isReadable(directory)) {
            return "";
        }
        try (Stream<Path> files = Files.walk(directory.toRealPath(), depth)) {
            return hash(
                    files.map(Path::toFile)
                            .filter(File::isFile)
                            .map(file -> file + " " + file.length() + " " + file.lastModified())
                            .sorted()
                            .toList());
        }
    }

    /**
     * Hashes a file, or the files below a directory.
     *
     * @param skipped tests the name of a file, or that of a directory with a trailing slash
     */
    private String tree(Path top, Predicate<String> skipped) throws IOException {
        var files = new TreeSet<String>();
        Files.walkFileTree(
                top,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(
                            Path directory, BasicFileAttributes attributes) {
                        return !directory.equals(top) && skipped.test(directory.getFileName() + "/")
                                ? FileVisitResult.SKIP_SUBTREE
                                : FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                            throws IOException {
                        try {
                            if (!skipped.test(file.getFileName().toString())) {
                                files.add(describe(file));
                            }
                        } catch (NoSuchFileException _) {
                            // deleted during the walk
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException failure)
                            throws IOException {
                        return failure instanceof NoSuchFileException
                                ? FileVisitResult.CONTINUE
                                : super.visitFileFailed(file, failure);
                    }
                });
        return hash(List.copyOf(files));
    }

    private String describe(Path file) throws IOException {
        var attributes = Files.readAttributes(file, BasicFileAttributes.class);
        String version = file + " " + attributes.size() + " " + attributes.lastModifiedTime();
        if (!file.startsWith(root)
                || !attributes.isRegularFile()
                || attributes.size() > CONTENT_BYTES_MAX) {
            return version;
        }
        if (!contentByVersion.containsKey(version)) {
            contentByVersion.put(version, hash(Files.readAllBytes(file)));
        }
        return file + " " + Files.isExecutable(file) + " " + contentByVersion.get(version);
    }

    static String hash(List<String> parts) {
        return hash(String.join("\0", parts).getBytes(StandardCharsets.UTF_8));
    }

    private static String hash(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }
}
