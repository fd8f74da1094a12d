package dev.hedgerow.architecture;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Repository;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Limits cycles: the strongly connected components of the top-level classes of a module, and of its
 * packages. Dependencies come from constant pools, because ArchUnit misses inlined constants and
 * {@code permits} clauses.
 */
final class CyclesTest {
    private static final int CLASSES_MAX = 20;
    private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");

    /** Ends before a {@code $}, so a nested class counts as its top-level class. */
    private static final Pattern TOP_LEVEL = Pattern.compile("dev/hedgerow/[\\w/]+");

    /**
     * The cycles of packages that remain, each with its reason. A cycle that gains or loses a
     * package fails the test. {@code graph} has none.
     */
    private static final Map<String, String> KNOWN =
            Map.ofEntries(
                    entry(
                            "storage/store [cluster, group]",
                            "ClusterCoordinator starts the two-phase commit, whose messages travel through the cluster"),
                    entry(
                            "storage/store [commit, load, log, range, replica, version]",
                            "Intents, ranges and bulk loads are state of the replica, and are written by commits through its log"),
                    entry(
                            "storage/search [segment, text]",
                            "SegmentWriter needs the analyzers, and text queries read segments"),
                    entry(
                            "dynamodb [expression, expression/parser]",
                            "Expressions caches the results of the grammars, which build its syntax trees"),
                    entry(
                            "dynamodb [access, item, job, operation, request, schema]",
                            "TableCatalog starts backfills and writes tags in the transaction that changes a table"),
                    entry(
                            "engine/cypher [temporal, value]",
                            "Values include temporal ones, and durations use the arithmetic of numbers"),
                    entry(
                            "engine/cypher [apoc, execution, function, gds, procedure, update]",
                            "The registries of functions and procedures list the libraries that are built on them"),
                    entry(
                            "engine/columns [table, vector]",
                            "Tables hold computed vectors, which are computed from their other columns"),
                    entry(
                            "features/core [access, catalog, change, operation, route, row, usage]",
                            "Its packages are subjects, not layers: each has its rows, which others read, and its resources, which use the others"),
                    entry(
                            "server/bolt [cluster, session]",
                            "A session forwards to other members through tunnels, whose far end is a session"),
                    entry(
                            "clients/cli [session, terminal]",
                            "A session owns the terminal, and OperationOutputs prints with the session's JsonOutput"),
                    entry(
                            "clients/cli [admin, command, imports]",
                            "Commands of one group reuse the options and steps of another"));

    /** The root package is exempt: it has both the types that all packages share and the facade. */
    @Test
    void subpackagesOfEveryModuleAreLayered() throws IOException {
        var found = new TreeSet<String>();
        for (var module :
                MODULE.matcher(Files.readString(Repository.file("pom.xml"))).results().toList()) {
            packageCycles(module.group(1))
                    .forEach(cycle -> found.add(module.group(1) + " " + cycle));
        }

        assertThat(found).containsExactlyInAnyOrderElementsOf(KNOWN.keySet());
    }

    private static List<Set<String>> packageCycles(String module) throws IOException {
        Map<String, Set<String>> classes = uses(module);
        int root =
                classes.keySet().stream().mapToInt(name -> name.lastIndexOf('/')).min().orElse(0);
        UnaryOperator<String> subpackage =
                name ->
                        name.lastIndexOf('/') == root
                                ? ""
                                : name.substring(root + 1, name.lastIndexOf('/'));
        var packages = new TreeMap<String, Set<String>>();
        classes.forEach((name, used) ->
                used.stream()
                        .filter(classes::containsKey)
                        .map(subpackage)
                        .forEach(
                                packages.computeIfAbsent(
                                                subpackage.apply(name), _ -> new TreeSet<>())
                                        ::add));
        packages.remove("");
        return cycles(packages);
    }

    @Test
    void filesOfGraphHaveNoCycles() throws IOException {
        assertThat(cycles("graphs/graph")).isEmpty();
    }

    static Stream<String> bounded() {
        return Stream.concat(Stream.of("engine/cypher", "engine/database"), ofTheServer());
    }

    /** The console has one class. */
    private static Stream<String> ofTheServer() {
        return Stream.of("features", "server")
                .flatMap(group ->
                        Stream.of(Objects.requireNonNull(Repository.file(group).toFile().list()))
                                .map(name -> group + "/" + name))
                .filter(module ->
                        !module.equals("server/console")
                                && Files.exists(Repository.file(module + "/pom.xml")));
    }

    @ParameterizedTest
    @MethodSource("bounded")
    void noCycleExceeds20Classes(String module) throws IOException {
        List<String> large =
                cycles(module).stream()
                        .filter(cycle -> cycle.size() > CLASSES_MAX)
                        .map(cycle -> cycle.size() + " classes: " + cycle)
                        .toList();

        assertThat(large)
                .withFailMessage("cycles in %s:%n%s", module, String.join("\n", large))
                .isEmpty();
    }

    @Test
    void cycleHasTheClassesThatReachEachOther() {
        var uses =
                Map.of("a", Set.of("b"), "b", Set.of("c"), "c", Set.of("b", "d"), "d", Set.of("d"));

        assertThat(cycles(uses)).containsExactly(Set.of("b", "c"));
    }

    private static List<Set<String>> cycles(String module) throws IOException {
        Map<String, Set<String>> uses = uses(module);
        assertThat(uses.values())
                .as("classes of %s that use others of it", module)
                .anyMatch(used -> used.stream().filter(uses::containsKey).count() > 1);
        return cycles(uses);
    }

    private static Map<String, Set<String>> uses(String module) throws IOException {
        var uses = new TreeMap<String, Set<String>>();
        if (Files.exists(Repository.file(module + "/src/main/java"))) {
            try (var files = Files.walk(Repository.file(module + "/target/classes"))) {
                for (Path file :
                        files.filter(each -> each.toString().endsWith(".class")).toList()) {
                    read(file, uses);
                }
            }
        }
        return uses;
    }

    private static void read(Path classFile, Map<String, Set<String>> uses) throws IOException {
        var model = ClassFile.of().parse(classFile);
        String file = model.thisClass().asInternalName().split("\\$", 2)[0];
        Set<String> used = uses.computeIfAbsent(file, _ -> new TreeSet<>());
        for (PoolEntry entry : model.constantPool()) {
            if (entry instanceof Utf8Entry text) {
                TOP_LEVEL.matcher(text).results().forEach(match -> used.add(match.group()));
            }
        }
    }

    private static List<Set<String>> cycles(Map<String, Set<String>> uses) {
        var reached = new TreeMap<String, Set<String>>();
        uses.keySet().forEach(file -> reached.put(file, reachable(file, uses)));
        return reached.entrySet().stream()
                .map(entry -> {
                    Set<String> component = new TreeSet<>(entry.getValue());
                    component.removeIf(other ->
                            !reached.getOrDefault(other, Set.of()).contains(entry.getKey()));
                    return component;
                })
                .filter(component -> component.size() > 1)
                .distinct()
                .toList();
    }

    private static Set<String> reachable(String start, Map<String, Set<String>> uses) {
        var reached = new TreeSet<String>();
        var queue = new ArrayDeque<>(List.of(start));
        while (!queue.isEmpty()) {
            uses.getOrDefault(queue.remove(), Set.of()).stream()
                    .filter(reached::add)
                    .forEach(queue::add);
        }
        return reached;
    }
}
