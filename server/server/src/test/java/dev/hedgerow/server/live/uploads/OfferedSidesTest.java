package dev.hedgerow.server.live.uploads;

import static dev.hedgerow.server.live.GraphTour.done;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Each side that a conflict offers can be merged: in imports, and beside erased nodes, dropped
 * parts and id collisions. {@code ConflictChoicesTest} has the plain merges.
 */
@LongTier
@Timeout(600)
final class OfferedSidesTest {
    private static final String TOWNS =
            "MATCH (a:Town {town_id: 'A'}), (b:Town {town_id: 'B'}), (c:Town {town_id: 'C'}) ";
    private static final String ROAD = "MATCH (a:Town)-[r:Road]->(b:Town) ";
    private static final String MOVE =
            "MATCH (a:Town {town_id: 'A'})-[r:HasRegion]->(), (to:Region {region_id: '%s'}) DELETE r CREATE (a)-[:HasRegion]->(to)";
    private static final String RESIZE = TOWNS + "SET b.size = b.size + 5";
    private static final String DELETE = TOWNS + "DETACH DELETE b";
    private static final String LINK = TOWNS + "CREATE (c)-[:Road {km: 3}]->(b)";
    private static final String MEASURE = ROAD + "SET r.km = 7";
    private static final List<String> EDITS =
            List.of(
                    RESIZE,
                    DELETE,
                    LINK,
                    MEASURE,
                    ROAD + "DELETE r",
                    TOWNS + "DETACH DELETE a",
                    MOVE.formatted("S"),
                    MOVE.formatted("E"),
                    "MATCH (n:Region {region_id: 'N'}) DETACH DELETE n",
                    "MATCH (n:Region {region_id: 'S'}) DETACH DELETE n");

    /** These remove what they match from the schema. */
    private static final List<String> DROPS =
            List.of(
                    "(?m)^ *size:.*$",
                    "(?m)^ *km:.*$",
                    "(?s)edge Road[^}]*}",
                    "(?m)^edge HasRegion.*$");

    private static final String[] FIRST = files("A,1,N B,1,N", "A,B,1", "N S E");
    private static final List<String[]> RELEASES =
            List.of(
                    files("A,2,N B,2,N", "A,B,2", "N S E"),
                    files("A,1,N B,1,N", "A,B,2", "N S E"),
                    files("A,1,N", "", "N S E"),
                    files("A,1,N B,1,N", "B,A,2", "N S E"),
                    files("A,1,S B,1,", "A,B,1", "N S E"),
                    files("A,1,S B,1,S", "A,B,1", "S E"),
                    files("A,1,N B,1,N", "A,B,1", "N E"));

    @TempDir Path folder;
    private LiveServer server;
    private int branches;
    private final Set<String> kinds = new TreeSet<>();
    private final List<String> failures = new ArrayList<>();

    /** Merges into a branch with some resolutions. */
    private interface Merge extends BiFunction<ImportedGraph, List<Map<String, Object>>, Answer> {}

    private record Case(String name, ImportedGraph target, Merge merge) {}

    @BeforeEach
    void start() throws IOException {
        server = new LiveServer(folder);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** Spaces separate the rows. Further ones, which never change, show the keys and references. */
    private static String[] files(String towns, String roads, String regions) {
        return new String[] {
            "towns.csv", lines("town_id,size,region_id C,1,W D,1,W " + towns),
            "roads.csv", lines("from_town_id,to_town_id,km C,D,1 D,C,1 " + roads),
            "regions.csv",
                    lines("region_id,name " + ("W " + regions).replaceAll("\\w", "$0,name$0"))
        };
    }

    private static String lines(String rows) {
        return rows.strip().replace(' ', '\n') + "\n";
    }

    private ImportedGraph imported(boolean isOpen) {
        return ImportedGraph.create(
                server, "g", isOpen ? ImportedGraph.Kind.OPEN : ImportedGraph.Kind.TYPED, FIRST);
    }

    /** A fork with a statement or one of {@link #DROPS}; empty if that changes nothing there. */
    private Optional<ImportedGraph> changed(ImportedGraph from, String change) {
        ImportedGraph fork = from.fork("b" + branches++);
        if (change.startsWith("(?")) {
            String schema = server.get(fork.path("/schema?at=" + fork.branch())).text("text");
            Answer plan =
                    server.post(
                            fork.path("/schema/apply"),
                            Map.of("on", fork.branch(), "schema", schema.replaceAll(change, "")));
            assertThat(plan.status()).as(plan.body()).isLessThan(300);
            if (plan.json().has("operation")) {
                done(server, plan);
            }
        } else {
            var _ = server.cypher(server.token(), fork.name(), fork.branch(), change);
        }
        return Optional.of(fork).filter(_ -> !fork.head().equals(from.head()));
    }

    /** The merge, cherry-pick and revert of each change against each other one. */
    private List<Case> merges(ImportedGraph main, List<String> changes) {
        var cases = new ArrayList<Case>();
        List<ImportedGraph> forks =
                changes.stream()
                        .map(each ->
                                changed(main, each).orElseThrow(() -> new AssertionError(each)))
                        .toList();
        for (int theirs = 0; theirs < changes.size(); theirs++) {
            ImportedGraph source = forks.get(theirs);
            String commit = source.head();
            for (int ours = 0; ours < changes.size(); ours++) {
                String name = "%s | %s".formatted(changes.get(ours), changes.get(theirs));
                cases.add(
                        new Case(
                                "merge " + name,
                                forks.get(ours),
                                (into, how) ->
                                        server.post(
                                                into.path("/merge"),
                                                Map.of(
                                                        "from",
                                                        source.branch(),
                                                        "into",
                                                        into.branch(),
                                                        "resolutions",
                                                        how))));
                cases.add(new Case("pick " + name, forks.get(ours), pick("/cherry-pick", commit)));
                changed(source, changes.get(ours))
                        .ifPresent(later ->
                                cases.add(
                                        new Case(
                                                "revert " + name, later, pick("/revert", commit))));
            }
        }
        return cases;
    }

    private Merge pick(String path, String commit) {
        return (into, how) ->
                server.post(
                        into.path(path),
                        Map.of("commit", commit, "on", into.branch(), "resolutions", how));
    }

    /** The sync of each release against each change. */
    private List<Case> imports(ImportedGraph main, List<String> changes) {
        var cases = new ArrayList<Case>();
        for (String change : changes) {
            ImportedGraph target = changed(main, change).orElseThrow();
            for (String[] files : RELEASES) {
                cases.add(
                        new Case(
                                "import %s | release %d".formatted(change, RELEASES.indexOf(files)),
                                target,
                                (into, how) ->
                                        into.load(
                                                Map.of("sync", true, "resolutions", how), files)));
            }
        }
        return cases;
    }

    private void assertMergeable(List<Case> cases, String... expectedKinds) {
        cases.forEach(each -> tryAll(each, List.of()));
        assertThat(failures).isEmpty();
        assertThat(kinds).containsExactlyInAnyOrder(expectedKinds);
    }

    /** Follows each offer, also those of the conflicts that appear only then. */
    private void tryAll(Case tried, List<Map<String, Object>> decided) {
        Answer answer = tried.merge().apply(tried.target().fork("b" + branches++), decided);
        JsonNode conflicts = answer.json().path("conflicts");
        if (conflicts.isEmpty()) {
            if (answer.status() >= 500 || (answer.status() >= 300 && !decided.isEmpty())) {
                failures.add("%s; %s: %s%n".formatted(tried.name(), decided, answer.body()));
            }
            return;
        }
        JsonNode first = conflicts.get(0);
        kinds.add(first.get("kind").asString());
        if (first.path("choices").isEmpty() || decided.size() > 8) {
            failures.add("%s; %s: no way past %s%n".formatted(tried.name(), decided, first));
            return;
        }
        for (JsonNode side : first.path("choices")) {
            var resolution = new HashMap<String, Object>(Map.of("entity", first.get("entity")));
            if (first.has("property")) {
                resolution.put("property", first.get("property"));
            }
            resolution.putAll(
                    side.asString().equals("value") ? Map.of("value", 42) : Map.of("take", side));
            tryAll(tried, Stream.concat(decided.stream(), Stream.of(resolution)).toList());
        }
    }

    /** Without {@code allowReturn}, an import of the node would be refused before any conflict. */
    private void erase(ImportedGraph main, boolean isOpen, String label, String key) {
        String id =
                "MATCH (n:%s) WHERE %s IN [n.town_id, n.region_id] RETURN elementId(n)"
                        .formatted(label, "'" + key + "'");
        done(
                server,
                server.post(
                        main.path("/erase"),
                        isOpen
                                ? Map.of(
                                        "type",
                                        "Node",
                                        "key",
                                        main.rows(id).get(0),
                                        "allowReturn",
                                        true)
                                : Map.of("type", label, "key", List.of(key), "allowReturn", true)));
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void importTakesEveryOfferedSide(boolean isOpen, boolean erases) {
        ImportedGraph main = imported(isOpen);
        List<Case> cases =
                imports(
                        main,
                        erases
                                ? EDITS
                                : Stream.concat(
                                                EDITS.stream(),
                                                isOpen ? Stream.empty() : DROPS.stream())
                                        .toList());
        if (erases) {
            erase(main, isOpen, "Town", "B");
            erase(main, isOpen, "Region", "S");
        }

        cases.forEach(each -> tryAll(each, List.of()));

        assertThat(failures).isEmpty();
        assertThat(kinds).contains("deleted-and-changed", "to-one");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void mergeBesideErasedNodesTakesEveryOfferedSide(boolean isOpen) {
        ImportedGraph main = imported(isOpen);
        List<Case> cases = merges(main, EDITS);
        erase(main, isOpen, "Town", "B");
        erase(main, isOpen, "Region", "N");

        assertMergeable(cases, "deleted-and-changed", "to-one");
    }

    @Test
    void mergeOfDroppedPartsTakesEveryOfferedSide() {
        List<String> changes =
                Stream.concat(
                                DROPS.stream(),
                                Stream.of(RESIZE, DELETE, LINK, MEASURE, MOVE.formatted("S")))
                        .toList();

        assertMergeable(
                merges(imported(false), changes),
                "dropped-and-changed",
                "deleted-and-changed",
                "property");
    }

    @Test
    void mergeOfCollidingIdsTakesEveryOfferedSide() {
        var _ = server.post("/v1/graphs", Map.of("name", "g"));
        var main = new ImportedGraph(server, server.token(), "g", "main");
        var _ =
                main.rows(
                        "MERGE (s:Seat {n: 1}) MERGE (p:Plane {n: 1}) MERGE (s)-[r:IN]->(p) SET s.size = 1, r.km = 1");
        String seat = "MATCH (s:Seat {n: 1}), (p:Plane) ";
        String again = "WITH p MERGE (t:Seat {n: 1}) ";
        List<String> changes =
                List.of(
                        seat + "SET s.size = 2",
                        seat + "DETACH DELETE s",
                        seat + "DETACH DELETE p",
                        seat + "CREATE (p)-[:SOLD]->(s)",
                        seat + "DETACH DELETE s " + again + "SET t.size = 3",
                        seat + "DETACH DELETE s " + again + "MERGE (t)-[r:IN]->(p) SET r.km = 3",
                        "MATCH ()-[r:IN]->() SET r.km = 2",
                        "MATCH (s)-[r:IN]->(p) DELETE r WITH s, p MERGE (s)-[q:IN]->(p) SET q.km = 4",
                        "MATCH (p:Plane) MERGE (s:Seat {n: 2}) MERGE (s)-[:IN]->(p)",
                        "MATCH (p:Plane) MERGE (s:Seat {n: 2}) MERGE (s)-[:IN]->(p) SET s.n = 3");

        assertMergeable(merges(main, changes), "id-collision", "deleted-and-changed", "property");
    }
}
