package dev.hedgerow.server.live.uploads;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/**
 * An import has its own pass over the files (docs/internals/merges.md), but must decide as the
 * merge of a branch does that has only imported them. Each pair of an edit and a release has its
 * own rows: the towns {@code a} and {@code b}, and a road between them.
 */
final class ImportAgreesWithMergeTest {
    private static final String A = "MATCH (a:Town {id: 'a#'}) ";
    private static final String ROAD = A + "MATCH (a)-[r]->(:Town) ";
    private static final List<String> EDITS =
            List.of(
                    A + "SET a.size = 7",
                    A + "DETACH DELETE a",
                    "MATCH (b:Town {id: 'b#'}) DETACH DELETE b",
                    ROAD + "SET r.km = 7",
                    ROAD + "DELETE r",
                    A + "CREATE (a)-[:Road {km: 7}]->(a)");

    /** The lines of the two files. */
    private record Release(String towns, String roads) {}

    private static final Release FIRST = new Release("a#,1\nb#,1\n", "a#,b#,1\n");
    private static final List<Release> RELEASES =
            List.of(
                    FIRST,
                    new Release("a#,2\nb#,1\n", "a#,b#,1\n"),
                    new Release("a#,2\nb#,2\n", "a#,b#,1\n"),
                    new Release("b#,1\n", ""),
                    new Release("a#,2\n", ""),
                    new Release("", ""),
                    new Release("a#,1\nb#,1\n", "a#,b#,2\n"),
                    new Release("a#,2\nb#,2\n", "a#,b#,2\n"),
                    new Release("a#,1\nb#,1\n", ""),
                    new Release("a#,2\nb#,2\n", "a#,b#,1\nb#,a#,2\n"));

    /**
     * The one intended difference: only the road has changed, and one of its towns was deleted. For
     * {@code theirs}, an import restores that town from the files, and a merge is rejected.
     */
    private static final Set<Integer> RESTORING =
            Set.of(6 * EDITS.size() + 1, 6 * EDITS.size() + 2);

    private static String[] files(IntFunction<Release> release) {
        var towns = new StringBuilder("id,size\n");
        var roads = new StringBuilder("from_town_id,to_town_id,km\n");
        for (int n = 0; n < EDITS.size() * RELEASES.size(); n++) {
            towns.append(release.apply(n).towns().replace("#", "" + n));
            roads.append(release.apply(n).roads().replace("#", "" + n));
        }
        return new String[] {"towns.csv", towns.toString(), "roads.csv", roads.toString()};
    }

    private static List<String> state(ImportedGraph graph) {
        return graph.rows(
                        "MATCH (t:Town) OPTIONAL MATCH (t)-[r]->(to) RETURN t.id, t.size, r.km, to.id")
                .valueStream()
                .map(JsonNode::toString)
                .toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void everyEditAndReleaseHaveTheResultOfAMerge(ImportedGraph.Kind kind, @TempDir Path folder)
            throws IOException {
        try (var server = new LiveServer(folder)) {
            ImportedGraph main = ImportedGraph.create(server, "g", kind, files(_ -> FIRST));
            String[] next = files(n -> RELEASES.get(n / EDITS.size()));
            ok(main.fork("release").load(Map.of("sync", true), next));

            for (String side : List.of("ours", "theirs")) {
                ImportedGraph imported = main.fork("imported-" + side);
                IntStream.range(0, EDITS.size() * RELEASES.size())
                        .filter(n -> side.equals("ours") || !RESTORING.contains(n))
                        .forEach(n ->
                                imported.rows(EDITS.get(n % EDITS.size()).replace("#", "" + n)));
                ImportedGraph merged = imported.fork("merged-" + side);
                ok(imported.load(Map.of("sync", true, "take", side), next));
                main.post(
                        "/merge", Map.of("from", "release", "into", merged.branch(), "take", side));

                assertThat(state(imported))
                        .as(side)
                        .containsExactlyInAnyOrderElementsOf(state(merged));
            }
        }
    }

    /** The empty text is no reference. */
    private static final List<String> REGIONS = List.of("", "N", "S", "E");

    /**
     * The digits of a town's id are its region in the first files, the graph and the next files.
     */
    private static String region(int town, int digit) {
        return REGIONS.get(town >> (2 * digit) & 3);
    }

    private static String[] references(int digit) {
        String towns =
                IntStream.range(0, 64)
                        .mapToObj(n -> "%d,t%d,%s\n".formatted(n, n, region(n, digit)))
                        .collect(Collectors.joining("", "town_id,name,region_id\n", ""));
        return new String[] {
            "towns.csv", towns, "regions.csv", "region_id,name\nN,North\nS,South\nE,East\n"
        };
    }

    private static List<String> described(JsonNode conflicts) {
        return conflicts
                .valueStream()
                .map(each ->
                        Stream.of("/id", "/kind", "/base/text", "/ours/text", "/theirs/text")
                                .map(field -> each.at(field).asString())
                                .collect(Collectors.joining(" ")))
                .toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void everyChangeOfAReferenceHasTheConflictAndResultOfAMerge(
            ImportedGraph.Kind kind, @TempDir Path folder) throws IOException {
        try (var server = new LiveServer(folder)) {
            ImportedGraph main = ImportedGraph.create(server, "g", kind, references(0));
            ok(main.fork("release").load(Map.of(), references(2)));
            for (String region : REGIONS) {
                String match =
                        "MATCH (t:Town) WHERE t.town_id IN %s "
                                .formatted(
                                        IntStream.range(0, 64)
                                                .filter(n ->
                                                        region(n, 1).equals(region)
                                                                && !region(n, 0).equals(region))
                                                .boxed()
                                                .toList());
                main.rows(match + "MATCH (t)-[r]->() DELETE r");
                main.rows(
                        match
                                + "MATCH (r:Region {region_id: '%s'}) CREATE (t)-[:HasRegion]->(r)"
                                        .formatted(region));
            }
            JsonNode conflicts =
                    main.post("/merge/dry-run", Map.of("from", "release")).get("conflicts");
            assertThat(described(main.load(Map.of(), references(2)).json().get("conflicts")))
                    .hasSize(4 * 3 * 2)
                    .containsExactlyInAnyOrderElementsOf(described(conflicts));

            String state =
                    "MATCH (t:Town) OPTIONAL MATCH (t)-->(r) RETURN t.town_id, r.region_id ORDER BY t.town_id";
            for (String side : List.of("ours", "theirs", "base")) {
                var resolutions =
                        conflicts
                                .valueStream()
                                .map(each ->
                                        Map.of(
                                                "entity",
                                                each.get("entity"),
                                                "property",
                                                ":HasRegion",
                                                "take",
                                                side))
                                .toList();
                ImportedGraph imported = main.fork("imported-" + side);
                ImportedGraph merged = main.fork("merged-" + side);
                ok(imported.load(Map.of("resolutions", resolutions), references(2)));
                main.post(
                        "/merge",
                        Map.of(
                                "from",
                                "release",
                                "into",
                                merged.branch(),
                                "resolutions",
                                resolutions));

                assertThat(imported.query(state)).as(side).isEqualTo(merged.query(state));
            }

            // An import does not know a reference that no release had.
            ok(main.load(Map.of("overwrite", true), references(2)));
            assertThat(main.rows(state).valueStream().map(row -> row.get(1).asString("")))
                    .containsExactlyElementsOf(
                            IntStream.range(0, 64)
                                    .mapToObj(n ->
                                            region(
                                                    n,
                                                    (region(n, 0) + region(n, 2)).isEmpty()
                                                            ? 1
                                                            : 2))
                                    .toList());
        }
    }
}
