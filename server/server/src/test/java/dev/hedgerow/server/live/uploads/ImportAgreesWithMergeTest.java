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
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/**
 * An import has its own pass over the files (decision 0171), but must decide as the merge of a
 * branch does that has only imported them. Each pair of an edit and a release has its own rows: the
 * towns {@code a} and {@code b}, and a road between them.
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
}
