package dev.hedgerow.server.live.uploads;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.live.uploads.ImportedGraph.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Imports 30 releases of random files into typed and open graphs, between manual edits, branches,
 * reverts, forks, bad files and restarts. Git decides each value and conflict. The model adds the
 * two rules that Git lacks: a conflict with a deletion concerns the whole row, and only owned rows
 * are deleted. It also takes what a team has decided out of the changes of the files.
 */
@SystemTier
@Timeout(300)
final class ReimportModelTest {
    private static final int RELEASES = 30;
    private static final int PEOPLE = 14;
    private static final List<String> COLUMNS = List.of("name", "score", "town");
    private static final String TOWNS = "town_id,name\nT0,Bonn\nT1,Graz\nT2,Lyon\nT3,Oslo\n";

    private final Random random = new Random(Seeds.next());
    private final List<String> keys =
            Stream.generate(() -> new UUID(random.nextLong(), random.nextLong()).toString())
                    .limit(PEOPLE)
                    .toList();
    private final Map<String, String> upstream = new TreeMap<>();

    @TempDir Path folder;
    private LiveServer server;
    private int generation;
    private int conflicts;

    /**
     * The values of a branch and of its baseline, as {@code key.column}, and the keys that the
     * dataset owns.
     *
     * @param decided {@code key absent}, {@code key kept}, and {@code key.column=value} for an
     *     overruled value
     */
    private record State(
            Map<String, String> graph,
            Map<String, String> baseline,
            Set<String> owned,
            Set<String> decided) {
        State copy() {
            return new State(
                    new TreeMap<>(graph),
                    new TreeMap<>(baseline),
                    new TreeSet<>(owned),
                    new TreeSet<>(decided));
        }

        boolean isEdited(String file) {
            return !Objects.equals(graph.get(file), baseline.get(file));
        }

        boolean hasEdit(String key) {
            return COLUMNS.stream().anyMatch(column -> isEdited(key + "." + column));
        }
    }

    @BeforeEach
    void start() throws IOException {
        server = LiveServer.withBulkPaths(folder, List.of());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void releasesMergeWithManualEditsAsInGit() throws Exception {
        keys.stream().limit(PEOPLE - 4).forEach(key -> add(upstream, key));
        for (Kind kind : Kind.values()) {
            ImportedGraph.create(
                    server, name(kind), kind, "people.csv", csv(upstream), "towns.csv", TOWNS);
        }
        State main = new State(upstream, upstream, keysOf(upstream), Set.of()).copy();
        for (int release = 0; release < RELEASES; release++) {
            for (int i = 0; i < 3; i++) {
                edit(main, random.nextInt(5));
                change(upstream, keys.get(random.nextInt(PEOPLE)), random.nextInt(5));
            }
            switch (release % 6) {
                case 1 -> main = onBranch(main);
                case 3 -> importAndRevert(main);
                default -> main = imported(main, "main");
            }
            switch (release % 15) {
                case 4 -> {
                    stop();
                    start();
                }
                case 7 -> graphs("main").forEach(this::importBadFile);
                case 5, 10 -> graphs("main").forEach(ReimportModelTest::addSecondTowns);
                case 14 -> forkGraphs();
                default -> {}
            }
            check(main, "main");
        }
        assertThat(conflicts).isPositive();
    }

    private String name(Kind kind) {
        return kind + "-" + generation;
    }

    private List<ImportedGraph> graphs(String branch) {
        return Stream.of(Kind.values())
                .map(kind -> new ImportedGraph(server, server.token(), name(kind), branch))
                .toList();
    }

    private void forkGraphs() {
        Iterator<ImportedGraph> old = graphs("main").iterator();
        generation++;
        for (Kind kind : Kind.values()) {
            old.next().post("/fork", Map.of("name", name(kind)));
        }
    }

    /** The limit of the reference column survives merges, reverts, restarts and forks. */
    private static void addSecondTowns(ImportedGraph graph) {
        String cypher =
                "MATCH (t:Town) WITH collect(t) AS towns CREATE (p:Person {person_id: '%s', name: 'n', score: 1}) WITH p, towns UNWIND towns AS t CREATE (p)-[:HasTown]->(t)"
                        .formatted(new UUID(0, 0));
        assertThat(graph.server().cypher(graph.token(), graph.name(), "main", cypher).body())
                .contains("at least 2 outgoing relationships of type HasTown");
    }

    private void importBadFile(ImportedGraph graph) {
        String head = graph.head();
        assertThat(
                        graph.load(
                                        Map.of("sync", true),
                                        "people.csv",
                                        csv(upstream)
                                                + "%s,a,1,T0\n%<s,b,2,T0\n"
                                                        .formatted(keys.getFirst()),
                                        "towns.csv",
                                        TOWNS)
                                .code())
                .isEqualTo("rows_invalid");
        assertThat(graph.head()).isEqualTo(head);
    }

    private String value(String column) {
        return (column.equals("town") ? "T" : column.equals("name") ? "n" : "10")
                + random.nextInt(4);
    }

    private void add(Map<String, String> values, String key) {
        COLUMNS.forEach(column -> values.put(key + "." + column, value(column)));
    }

    private static String keyOf(String file) {
        return file.substring(0, file.indexOf('.'));
    }

    private static Set<String> keysOf(Map<String, String> values) {
        return values.keySet().stream()
                .map(ReimportModelTest::keyOf)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Adds a missing row. Otherwise, it changes a column, or for step 3 deletes the row. */
    private void change(Map<String, String> values, String key, int step) {
        if (!keysOf(values).contains(key)) {
            add(values, key);
        } else if (step == 3) {
            values.keySet().removeIf(file -> file.startsWith(key));
        } else {
            values.put(key + "." + COLUMNS.get(step % 3), value(COLUMNS.get(step % 3)));
        }
    }

    private void edit(State state, int step) {
        edit(state, keys.get(random.nextInt(PEOPLE)), step);
    }

    private void edit(State state, String key, int step) {
        boolean isNew = !keysOf(state.graph()).contains(key);
        change(state.graph(), key, step);
        String person = "(p:Person {person_id: '%s'})".formatted(key);
        String town = "(t:Town {town_id: '%s'})".formatted(state.graph().get(key + ".town"));
        String values =
                "name: '%s', score: %s"
                        .formatted(
                                state.graph().get(key + ".name"),
                                state.graph().get(key + ".score"));
        List<String> statements =
                isNew
                        ? List.of(
                                "MATCH %s CREATE (:Person {person_id: '%s', %s})-[:HasTown]->(t)"
                                        .formatted(town, key, values))
                        : switch (step) {
                            case 2 ->
                                    List.of(
                                            "MATCH %s-[r]->() DELETE r".formatted(person),
                                            "MATCH %s, %s CREATE (p)-[:HasTown]->(t)"
                                                    .formatted(person, town));
                            case 3 -> List.of("MATCH %s DETACH DELETE p".formatted(person));
                            default -> List.of("MATCH %s SET p += {%s}".formatted(person, values));
                        };
        System.out.println(statements);
        graphs("main").forEach(graph -> statements.forEach(graph::rows));
    }

    private static String csv(Map<String, String> values) {
        return keysOf(values).stream()
                .map(key ->
                        COLUMNS.stream()
                                .map(column -> values.get(key + "." + column))
                                .collect(Collectors.joining(",", key + ",", "\n")))
                .collect(Collectors.joining("", "person_id,name,score,town_id\n", ""));
    }

    private static Map<String, String> resolved(
            GitMerge merge, Map<String, String> ours, Map<String, String> theirs, String policy) {
        Map<String, String> winner = policy.equals("ours") ? ours : theirs;
        var result = new TreeMap<>(merge.merged());
        for (String file : merge.conflicts()) {
            boolean isOfRow = !ours.containsKey(file) || !theirs.containsKey(file);
            (isOfRow ? COLUMNS.stream().map(column -> keyOf(file) + "." + column) : Stream.of(file))
                    .forEach(each -> result.compute(each, (_, _) -> winner.get(each)));
        }
        return result;
    }

    /** The baseline without the removals that delete nothing, and without decided changes. */
    private static Map<String, String> base(
            State state, Map<String, String> theirs, boolean overwrites) {
        var base = new TreeMap<>(state.baseline());
        base.keySet()
                .removeIf(file -> {
                    String key = keyOf(file);
                    return !theirs.containsKey(file)
                            && (!state.owned().contains(key)
                                    || state.decided().contains(key + " absent")
                                    || (!overwrites
                                            && state.decided().contains(key + " kept")
                                            && state.hasEdit(key)));
                });
        base.replaceAll((file, value) ->
                !overwrites
                                && state.isEdited(file)
                                && state.decided().contains(file + "=" + theirs.get(file))
                        ? theirs.get(file)
                        : value);
        return base;
    }

    /**
     * Records what has stayed against the files, and keeps the baselines of edited rows that they
     * lack.
     */
    private void decide(State old, State next, boolean overwrites) {
        for (String key : keysOf(old.baseline())) {
            boolean wasInGraph = keysOf(old.graph()).contains(key);
            boolean isInGraph = keysOf(next.graph()).contains(key);
            List<String> files = COLUMNS.stream().map(column -> key + "." + column).toList();
            if (keysOf(upstream).contains(key)) {
                next.decided().remove(key + " absent");
                for (String file : files) {
                    if (!Objects.equals(old.baseline().get(file), upstream.get(file))) {
                        next.decided().add(file + "=" + old.baseline().get(file));
                        if (!next.isEdited(file)) {
                            next.decided().removeIf(each -> each.startsWith(file + "="));
                        }
                    }
                }
                if (overwrites || (isInGraph && !wasInGraph)) {
                    next.decided().removeIf(each -> each.startsWith(key));
                }
            } else if (!keysOf(next.baseline()).contains(key)) {
                boolean wasAbsent = old.decided().contains(key + " absent");
                if (wasAbsent || (old.hasEdit(key) && isInGraph == wasInGraph)) {
                    files.forEach(file -> next.baseline().put(file, old.baseline().get(file)));
                    next.decided().add(key + " absent");
                    if (!wasAbsent && isInGraph && old.owned().contains(key)) {
                        next.decided().add(key + " kept");
                    }
                } else {
                    next.decided().removeIf(each -> each.startsWith(key));
                }
            }
        }
    }

    private State imported(State state, String branch) throws Exception {
        boolean syncs = random.nextInt(3) > 0;
        boolean overwrites = random.nextInt(10) == 0;
        String policy = overwrites || random.nextBoolean() ? "theirs" : "ours";
        var theirs = new TreeMap<String, String>(syncs ? Map.of() : state.baseline());
        theirs.keySet().removeIf(file -> state.decided().contains(keyOf(file) + " absent"));
        theirs.putAll(upstream);
        Map<String, String> base = base(state, theirs, overwrites);
        GitMerge merge = GitMerge.of(folder.resolve("git"), base, state.graph(), theirs);
        conflicts += merge.conflicts().size();
        var next =
                new State(
                        resolved(merge, state.graph(), theirs, policy),
                        theirs,
                        new TreeSet<>(state.owned()),
                        new TreeSet<>(state.decided()));
        next.graph().putAll(overwrites ? upstream : Map.of());
        keysOf(upstream).stream()
                .filter(key ->
                        overwrites
                                || (keysOf(next.graph()).contains(key)
                                        && !keysOf(state.graph()).contains(key)))
                .forEach(next.owned()::add);
        decide(state, next, overwrites);
        next.owned().retainAll(keysOf(next.baseline()));
        String[] files =
                Arrays.copyOf(
                        new String[] {"people.csv", csv(upstream), "towns.csv", TOWNS},
                        random.nextBoolean() && !syncs ? 2 : 4);
        System.out.printf(
                "import into %s, sync %s, overwrite %s, %s for %s%n%s",
                branch, syncs, overwrites, policy, merge.conflicts(), files[1]);
        for (ImportedGraph graph : graphs(branch)) {
            String head = graph.head();
            Answer answer = graph.load(Map.of("sync", syncs, "overwrite", overwrites), files);
            if (!overwrites && !merge.conflicts().isEmpty()) {
                assertThat(answer.code())
                        .as("%s: %s", graph.name(), answer)
                        .isEqualTo("merge_conflict");
                assertThat(graph.head()).isEqualTo(head);
                answer = graph.load(Map.of("sync", syncs, "take", policy), files);
            }
            ok(answer);
            head = graph.head();
            ok(graph.load(Map.of("sync", syncs), files));
            assertThat(graph.head()).as("equal files make no commit").isEqualTo(head);
        }
        check(next, branch);
        return next;
    }

    private State onBranch(State main) throws Exception {
        graphs("main").forEach(graph -> graph.fork("release"));
        State base = main.copy();
        State result = imported(main, "release");
        keysOf(main.graph()).stream().limit(3).forEach(key -> edit(main, key, 1));
        if (random.nextInt(4) == 0) {
            result = main;
        } else {
            String policy = random.nextBoolean() ? "theirs" : "ours";
            System.out.println("merge with " + policy);
            GitMerge merge =
                    GitMerge.of(folder.resolve("git"), base.graph(), main.graph(), result.graph());
            result =
                    new State(
                            resolved(merge, main.graph(), result.graph(), policy),
                            result.baseline(),
                            result.owned(),
                            result.decided());
            graphs("main")
                    .forEach(graph ->
                            graph.post("/merge", Map.of("from", "release", "take", policy)));
        }
        graphs("main").forEach(graph -> ok(server.delete(graph.path("/branches/release"))));
        return result;
    }

    private void importAndRevert(State main) throws Exception {
        List<String> heads = graphs("main").stream().map(ImportedGraph::head).toList();
        imported(main, "main");
        System.out.println("revert");
        graphs("main").stream()
                .filter(graph -> !heads.contains(graph.head()))
                .forEach(graph -> graph.post("/revert", Map.of("commit", graph.head())));
    }

    private void check(State state, String branch) {
        for (ImportedGraph graph : graphs(branch)) {
            assertThat(
                            graph.rows(
                                            "MATCH (p:Person) OPTIONAL MATCH (p)-->(t) RETURN p.person_id, p.name, p.score, t.town_id")
                                    .valueStream()
                                    .map(row -> row.toString().replaceAll("[\\[\\]\"]", "")))
                    .as(graph.name())
                    .containsExactlyInAnyOrderElementsOf(
                            csv(state.graph()).lines().skip(1).toList());
        }
    }
}
