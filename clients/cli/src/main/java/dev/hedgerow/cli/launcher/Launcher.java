package dev.hedgerow.cli.launcher;

import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.StringTokenizer;

/**
 * Prints the command line of the JVM for the arguments of {@code hedgerow}: for a POSIX shell, or
 * on Windows for {@code CreateProcess}.
 *
 * <p>The shim sets the property {@code hedgerow.home}, and others of that prefix, which are passed
 * on. It moves {@code JAVA_TOOL_OPTIONS} and its relatives into {@code HEDGEROW_IMPLICIT_OPTS},
 * because agents and heap sizes are not meant for this JVM.
 */
final class Launcher {
    static final boolean IS_WINDOWS = File.separatorChar == '\\';

    private static final String SERVER = "dev.hedgerow.server.Main";
    private static final int SMALL_HEAP_MEGABYTES = 256;
    private static final int HEAP_MEGABYTES_MIN = 64;
    private static final int GIGABYTE = 1024;

    /** A larger heap has no compressed pointers, and the AOT cache of the wheels needs them. */
    private static final int DEFAULT_HEAP_MEGABYTES_MAX = 31 * GIGABYTE;

    private static final int IDLE_MILLIS = 60_000;
    private static final int TESTED_JAVA = 25;

    private final Map<String, String> environment;
    private final Command command;
    private final File home = new File(System.getProperty("hedgerow.home", ""));
    private final ClassArchives archives;
    private final List<String> line = new ArrayList<>();

    private Launcher(Command command, Map<String, String> environment) {
        this.command = command;
        this.environment = environment;
        this.archives = new ClassArchives(home, environment);
    }

    static void main(String[] arguments) {
        try {
            String line = new Launcher(Command.of(List.of(arguments)), System.getenv()).line();
            // The arguments were decoded with this character set.
            System.out.write(
                    line.getBytes(Charset.forName(System.getProperty("sun.jnu.encoding"))));
            System.out.flush();
        } catch (IllegalArgumentException | IOException e) {
            System.err.println("hedgerow: " + e.getMessage());
            System.exit(1);
        }
    }

    private String line() throws IOException {
        addCommon();
        if (command.is("up")) {
            addServer();
        } else if (command.isOffline()) {
            // Only C2 uses the CPU's instructions for AES.
            add("-XX:TieredStopAtLevel=" + (command.is("backup", "fetch") ? 4 : 1));
            add("-Xmx" + defaultHeap(SMALL_HEAP_MEGABYTES) + "m");
            addMain(archives.allJars(), SERVER, 0);
        } else {
            addClient();
        }
        var text = new StringBuilder(IS_WINDOWS ? "" : shellPrefix());
        for (String word : line) {
            text.append(IS_WINDOWS ? forWindows(word) : "'" + word.replace("'", "'\\''") + "'")
                    .append(' ');
        }
        return text.toString();
    }

    private String shellPrefix() {
        // Long reads allocate beside the heap on all carriers, and as many arenas would keep that.
        return (command.is("up") ? "export MALLOC_ARENA_MAX=${MALLOC_ARENA_MAX:-2}; " : "")
                + (command.writesData() ? "umask 077; exec " : "exec ");
    }

    /**
     * Quotes a word for {@code CommandLineToArgvW}, where backslashes escape only before a quote.
     * Without quotes, {@code java.exe} would expand wildcards.
     */
    private static String forWindows(String word) {
        var quoted = new StringBuilder("\"");
        int backslashes = 0;
        for (int i = 0; i < word.length(); i++) {
            char next = word.charAt(i);
            quoted.repeat('\\', next == '"' ? backslashes + 1 : 0).append(next);
            backslashes = next == '\\' ? backslashes + 1 : 0;
        }
        return quoted.repeat('\\', backslashes).append('"').toString();
    }

    private void addCommon() {
        add(
                new File(System.getProperty("java.home"), IS_WINDOWS ? "bin/java.exe" : "bin/java")
                        .getPath());
        for (String name : System.getProperties().stringPropertyNames()) {
            if (name.startsWith("hedgerow.")) {
                add("-D" + name + "=" + System.getProperty(name));
            }
        }
        add("-Dfile.encoding=UTF-8", "-Dstdout.encoding=UTF-8", "-Dstderr.encoding=UTF-8");
        if (!command.isClientOnly()) {
            // Client commands omit this option, because it disables the JVM's archived module
            // graph.
            add("--enable-native-access=ALL-UNNAMED");
        }
        add("--sun-misc-unsafe-memory-access=allow");
        add("-XX:-UsePerfData", "-Xlog:disable");
        if (IS_WINDOWS) {
            // Schemas, exports and answers have the same bytes on every system.
            add("-Dline.separator=\n");
        }
        // Wheels have RocksDB's library as a file, so that no data directory needs a copy.
        // The default path of macOS and Windows includes the working directory.
        add("-Djava.library.path=" + new File(home, "lib/native"));
    }

    private void addServer() throws IOException {
        int heap = heapMegabytes(DEFAULT_HEAP_MEGABYTES_MAX);
        if (!choosesArchive()) {
            line.addAll(archives.forServer(command));
        }
        add("-XX:+UnlockExperimentalVMOptions");
        // Lucene compares vectors with the incubating SIMD API, of which the JVM warns at each
        // start.
        if (hasModule("jdk.incubator.vector")) {
            add("--add-modules=jdk.incubator.vector");
            // The JVM sets these when it defines that module, which it skips with an AOT cache.
            add("-XX:+EnableVectorSupport");
            add("-XX:+EnableVectorReboxing", "-XX:+EnableVectorAggressiveReboxing");
        }
        add("-Xlog:all=error:stderr", "-Xlog:cds*=off:stderr", "-Xlog:aot*=off:stderr");
        add("-ea:dev.hedgerow...", "-XX:+UseCompactObjectHeaders");
        add("-XX:+ExitOnOutOfMemoryError", "-Xmx" + heap + "m");
        if (heap <= SMALL_HEAP_MEGABYTES) {
            // One thread collects a small heap faster, and needs no tables of its own for it.
            add("-XX:+UseSerialGC", "-Xms48m");
            // The old generation must hold the pools of HeapBudget, which are 85% of the heap. With
            // the default of two thirds, full pools turn every collection into a full one.
            add("-XX:MaxNewSize=" + heap / 7 + "m");
        } else {
            // G1's adaptive threshold falls below the live data of a heap that has not grown, and
            // every third collection then marks all of it.
            add("-Xms128m", "-XX:-G1UseAdaptiveIHOP", "-XX:InitiatingHeapOccupancyPercent=50");
            // G1 grows by a share of the unused heap. A larger limit must not make its steps
            // larger.
            add("-XX:G1ExpandByPercentOfAvailable=" + Math.clamp(20L * GIGABYTE / heap, 1, 20));
            // An idle server returns what a load has left in the heap (JEP 346).
            add("-XX:G1PeriodicGCInterval=" + IDLE_MILLIS);
        }
        add("-XX:TrimNativeHeapInterval=" + IDLE_MILLIS);

        if (command.has("--managed")) {
            // A managed server is short-lived, so the C2 compiler pays off only in loops over rows
            // (docs/internals/clients.md).
            add("-XX:+UnlockDiagnosticVMOptions");
            add("-XX:CompilerDirectivesFile=" + new File(home, "lib/compiler.directives"));
            // Methods of the AOT cache run without profiling for about a million calls.
            add("-XX:Tier2InvokeNotifyFreqLog=20", "-XX:Tier2BackedgeNotifyFreqLog=23");
            // Profiled code is slow, so higher thresholds would slow down heavy queries.
            add("-XX:Tier4InvocationThreshold=50000", "-XX:Tier4CompileThreshold=100000");
            add("-XX:Tier4BackEdgeThreshold=200000");
        }
        // A call into RocksDB pins the carrier of its virtual thread.
        int carriers = Runtime.getRuntime().availableProcessors() + 6;
        add("-Djdk.virtualThreadScheduler.parallelism=" + carriers);
        // Short requests run on the event loops, as virtual threads with a scheduler of their own.
        add("--add-opens=java.base/java.lang=ALL-UNNAMED");
        // Jetty would delay the start: it asks JMX for the size of a cache line, and loads all
        // locales.
        add("-Dorg.eclipse.jetty.util.referencesPerCacheLine=16", "-Djava.locale.providers=SPI");
        addMain(archives.classPathOfServer(), SERVER, 1);
    }

    private static boolean hasModule(String name) throws IOException {
        return ClassArchives.text(new File(System.getProperty("java.home"), "release"))
                .contains(name);
    }

    /** The JVM takes only one archive, and the user's comes first. */
    private boolean choosesArchive() {
        String given = variable("HEDGEROW_JAVA_OPTS") + " " + variable("HEDGEROW_IMPLICIT_OPTS");
        return given.contains("-XX:AOTC")
                || given.contains("-XX:AOTMode=off")
                || given.contains("-Xshare")
                || given.contains("SharedArchiveFile");
    }

    private void addClient() throws IOException {
        // These two convert exports and the rows of other databases themselves.
        int heap = command.is("import") || command.is("load") ? heapMegabytes(GIGABYTE) : 0;
        if (!choosesArchive()) {
            line.addAll(archives.forClient(command));
        }
        add("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
        add("-Xmx" + Math.max(defaultHeap(SMALL_HEAP_MEGABYTES), heap) + "m");
        // Map the class archive at its preferred address, because relocation rewrites every page.
        add("-XX:+UnlockDiagnosticVMOptions", "-XX:ArchiveRelocationMode=0");
        // Picocli would load the classes of JDBC, and search all jars for Groovy.
        add("-Dpicocli.converters.excludes=java.sql.*", "-Dpicocli.disable.closures=true");
        if (command.isClientOnly()) {
            // Jackson's date format would load all locales.
            add("-Djava.locale.providers=SPI");
            // Each buffer of a large result passes between two threads.
            add("-Djdk.httpclient.bufsize=262144");
        }
        addMain(archives.classPathOfClient(command), "dev.hedgerow.cli.Main", 0);
    }

    private void addMain(String classPath, String main, int firstWord) {
        if (Runtime.version().feature() > TESTED_JAVA) {
            JvmFlags.removeUnknown(line);
        }
        for (var given = new StringTokenizer(variable("HEDGEROW_JAVA_OPTS"));
                given.hasMoreTokens(); ) {
            add(given.nextToken());
        }
        add("-cp", classPath, main);
        line.addAll(command.words().subList(firstWord, command.words().size()));
    }

    /**
     * The options of this JVM limit its heap to a quarter of the memory, less a survivor space. So
     * HotSpot reads the limits of cgroups and job objects, and no management classes are loaded.
     */
    private static int defaultHeap(int megabytesMax) {
        return defaultHeap(Runtime.getRuntime().maxMemory() >> 20, megabytesMax);
    }

    /** A quarter of the memory, or up to half of it to reach 1 GiB. All sizes are in MiB. */
    static int defaultHeap(long quarter, int max) {
        return Math.clamp(
                Math.max(quarter, Math.min(GIGABYTE, 2 * quarter)), HEAP_MEGABYTES_MIN, max);
    }

    private int heapMegabytes(int defaultMax) {
        String heap = variable("HEDGEROW_HEAP");
        if (heap.isEmpty()) {
            return defaultHeap(defaultMax);
        }
        int digits = heap.length() - 1;
        boolean isSize = digits >= 1 && digits <= 6 && "mMgG".indexOf(heap.charAt(digits)) >= 0;
        for (int i = 0; i < digits; i++) {
            isSize &= Character.isDigit(heap.charAt(i));
        }
        if (!isSize) {
            throw new IllegalArgumentException(
                    "HEDGEROW_HEAP must be a size such as 96m or 4g, got '" + heap + "'");
        }
        int unit = Character.toLowerCase(heap.charAt(digits)) == 'g' ? GIGABYTE : 1;
        int megabytes = unit * Integer.parseInt(heap.substring(0, digits));
        if (megabytes < HEAP_MEGABYTES_MIN) {
            throw new IllegalArgumentException("HEDGEROW_HEAP must be at least 64m, got " + heap);
        }
        return megabytes;
    }

    private String variable(String name) {
        return environment.getOrDefault(name, "");
    }

    private void add(String... words) {
        Collections.addAll(line, words);
    }
}
