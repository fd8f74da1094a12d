package dev.hedgerow.server.live.uploads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.live.uploads.ImportedGraph.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * A publisher changes the shape of its files, with each event alone and with each pair of them,
 * while a team has edits and an open review. After each release, the graph must be the publisher's
 * rows with the edits, and only the first release may ask anything. Below full scale, a random
 * sample of the pairs runs.
 */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SystemTier
final class ReleaseEventsTest {
    private static final String REGIONS = "code,name\nNO,North\nSO,South\nWE,West\n";
    private static final int CORRECTED = 1;
    private static final int DELETED = 2;
    private static final int MOVED = 3;
    private static final int RANKED = 4;
    private static final int REVIEWED = 5;
    private static final int UNKNOWN = 6;
    private static final int TWIN = 7;
    private static final int CHANGING = 8;

    private LiveServer server;
    private int serial;

    /** The first four pass after a release, and return in the one after that. */
    enum Event {
        MISSING_ROWS,
        EMPTY_CELLS,
        BAD_CELL,
        REPEATED_KEY,
        NEW_COLUMN,
        DROPPED_COLUMN,
        RENAMED_COLUMN,
        RENAMED_KEY,
        RENAMED_REFERENCE,
        RENAMED_FILE,
        SPLIT_FILE,
        OTHER_KEY
    }

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = new LiveServer(folder);
    }

    @AfterAll
    void stop() {
        server.close();
    }

    Stream<Arguments> series() {
        var alone = new ArrayList<Arguments>();
        var pairs = new ArrayList<Arguments>();
        for (Kind kind : List.of(Kind.TYPED, Kind.OPEN)) {
            for (Event one : Event.values()) {
                for (Event other : EnumSet.range(one, Event.OTHER_KEY)) {
                    (one == other ? alone : pairs).add(Arguments.of(kind, EnumSet.of(one, other)));
                }
            }
        }
        Collections.shuffle(pairs, new Random(Seeds.next()));
        return Stream.concat(alone.stream(), pairs.stream().limit(Scale.of(pairs.size(), 16)));
    }

    @ParameterizedTest
    @MethodSource("series")
    void editsSurviveAndNothingIsAskedTwice(Kind kind, Set<Event> events) {
        var graph =
                ImportedGraph.create(
                        server, "g" + serial++, kind, new Release(Set.of(), 0).files());
        graph.rows("MATCH (t:Town {id: %d}) SET t.people = 1".formatted(CORRECTED));
        graph.rows("MATCH (t:Town {id: %d}) DETACH DELETE t".formatted(DELETED));
        graph.rows(
                "MATCH (t:Town {id: %d})-[r]->(), (w:Region {code: 'WE'}) DELETE r CREATE (t)-[:HasRegion]->(w)"
                        .formatted(MOVED));
        graph.rows("MATCH (t:Town {id: %d}) SET t.rank = 99".formatted(RANKED));
        graph.fork("team")
                .rows("MATCH (t:Town {id: %d}) SET t.name = 'Reviewed'".formatted(REVIEWED));
        String review = graph.post("/reviews", Map.of("from", "team")).get("id").asString();
        // A new key gives the rows of a typed graph new identities, which conflicts with any
        // review.
        int mergedBefore = events.contains(Event.OTHER_KEY) && !kind.isOpen() ? 1 : 3;

        for (int week = 1; week <= 4; week++) {
            if (week == mergedBefore) {
                merge(graph, review);
            }
            var release = new Release(events, week);
            merge(graph, imported(graph, release).json().get("review").asString());

            assertThat(
                            graph.rows(
                                            "MATCH (t:Town) RETURN t.id, t.name, t.people, t.rank, [(t)-->(r) | r.code], size(keys(t)) ORDER BY t.id")
                                    .valueStream()
                                    .map(row -> row.toString().replace("\"", "")))
                    .as("week %d", week)
                    .containsExactlyElementsOf(release.expected(week >= mergedBefore));
        }
    }

    private void merge(ImportedGraph graph, String review) {
        JsonNode effect = server.get(graph.path("/reviews/" + review)).json().get("effect");
        graph.post(
                "/reviews/%s/merge".formatted(review),
                Map.of("ifResolutions", effect.get("resolutions")));
    }

    /** Does what each stop says. The team keeps its own side of a conflict. */
    private static Answer imported(ImportedGraph graph, Release release) {
        var choices = new HashMap<String, Object>(Map.of("graph", graph.name(), "sync", true));
        var load = new HashMap<String, Object>(Map.of("graph", graph.name()));
        var answers = new HashMap<String, String>();
        if (release.week() == 1 && release.has(Event.OTHER_KEY)) {
            choices.put(
                    "files",
                    release.names().stream()
                            .collect(
                                    Collectors.toMap(
                                            name -> name, _ -> Map.of("key", List.of("tag")))));
        }
        Answer answer = graph.run(choices, load, release.files());
        for (int stop = 0; stop < 5 && release.mayAsk() && answer.status() != 200; stop++) {
            for (JsonNode question : answer.json().path("questions")) {
                JsonNode proposed = question.at("/answers/0/answers");
                String subject = question.get("subject").asString();
                answers.put(
                        subject,
                        subject.endsWith(".rank") ? "dropped" : proposed.get(subject).asString());
                choices.put("answers", answers);
            }
            if (answer.code().equals("merge_conflict")) {
                load.put("take", "ours");
            } else if (answer.body().contains("--null")) {
                choices.put("nulls", List.of("12?"));
            } else if (answer.body().contains("--repeated")) {
                choices.put("repeated", "LAST");
            }
            answer = graph.run(choices, load, release.files());
        }
        assertThat(answer.status())
                .as("week %d with %s: %s", release.week(), choices, answer.body())
                .isEqualTo(200);
        return answer;
    }

    /** Each week changes a row, removes one and adds one. */
    private record Release(Set<Event> events, int week) {
        boolean has(Event event) {
            return events.contains(event)
                    && (event.compareTo(Event.REPEATED_KEY) > 0 || week % 2 == 1);
        }

        /** The deleted row gets a new column only when it returns, which is a new question. */
        boolean mayAsk() {
            return week == 1
                    || (week == 2
                            && events.containsAll(Set.of(Event.MISSING_ROWS, Event.NEW_COLUMN)));
        }

        /** By id, the cells under the first names of their columns. */
        Map<Integer, Map<String, String>> rows() {
            var rows = new TreeMap<Integer, Map<String, String>>();
            for (int id = 1; id <= 20 + week; id++) {
                var row = new LinkedHashMap<String, String>();
                row.put("id", "" + id);
                row.put("tag", "t-" + id * 7);
                row.put("name", "Town " + id);
                row.put(
                        "people",
                        id == UNKNOWN ? "NA" : "" + (1000 * id + (id == CHANGING ? week : 0)));
                row.put("rank", "" + (30 + id % 4));
                row.put("region_code", id % 2 == 0 ? "NO" : "SO");
                rows.put(id, row);
            }
            rows.keySet().removeIf(id -> id > 10 && id <= 10 + week);
            return rows;
        }

        List<String> names() {
            String stem = has(Event.RENAMED_FILE) ? "places" : "towns";
            return has(Event.SPLIT_FILE)
                    ? List.of(stem + "-east.csv", stem + "-west.csv")
                    : List.of(stem + ".csv");
        }

        String[] files() {
            var lines = new ArrayList<Map<String, String>>();
            rows().forEach((id, row) -> {
                if (has(Event.EMPTY_CELLS)) {
                    row.replaceAll((column, cell) ->
                            (id == CORRECTED && column.equals("people"))
                                            || (id == MOVED && column.equals("region_code"))
                                    ? ""
                                    : cell);
                }
                if (has(Event.BAD_CELL) && id == UNKNOWN) {
                    row.put("people", "12?");
                }
                if (has(Event.NEW_COLUMN)) {
                    row.put("note", "Note " + id % 3);
                }
                if (has(Event.DROPPED_COLUMN)) {
                    row.remove("rank");
                }
                if (has(Event.REPEATED_KEY) && id == TWIN) {
                    lines.add(new LinkedHashMap<>(row));
                    lines.getLast().put("name", "Twin");
                }
                if (!has(Event.MISSING_ROWS) || (id != DELETED && id != RANKED)) {
                    lines.add(row);
                }
            });
            var files = new ArrayList<>(List.of("regions.csv", REGIONS));
            int size = Math.ceilDiv(lines.size(), names().size());
            for (int part = 0; part < names().size(); part++) {
                files.add(names().get(part));
                files.add(
                        lines.stream()
                                .skip((long) part * size)
                                .limit(size)
                                .map(row -> String.join(",", row.values()) + "\n")
                                .collect(
                                        Collectors.joining(
                                                "", header(lines.getFirst().keySet()), "")));
            }
            return files.toArray(String[]::new);
        }

        private String header(Set<String> columns) {
            return columns.stream()
                    .map(column ->
                            switch (column) {
                                case "id" -> has(Event.RENAMED_KEY) ? "number" : column;
                                case "people" -> has(Event.RENAMED_COLUMN) ? "population" : column;
                                case "region_code" ->
                                        has(Event.RENAMED_REFERENCE) ? "area" : column;
                                default -> column;
                            })
                    .collect(Collectors.joining(",", "", "\n"));
        }

        /** The last number counts the properties, so that no stale one can hide. */
        List<String> expected(boolean isReviewed) {
            var expected = new ArrayList<String>();
            rows().forEach((id, row) -> {
                String people = id == CORRECTED ? "1" : id == UNKNOWN ? "null" : row.get("people");
                String rank =
                        id == RANKED ? "99" : has(Event.DROPPED_COLUMN) ? "null" : row.get("rank");
                boolean hasNote =
                        has(Event.NEW_COLUMN)
                                && !(id == RANKED && week == 1 && has(Event.MISSING_ROWS));
                long properties =
                        Stream.of(people, rank)
                                        .filter(each -> !Objects.equals(each, "null"))
                                        .count()
                                + (hasNote ? 4 : 3);
                if (id != DELETED) {
                    expected.add(
                            "[%d,%s,%s,%s,[%s],%d]"
                                    .formatted(
                                            id,
                                            id == REVIEWED && isReviewed
                                                    ? "Reviewed"
                                                    : row.get("name"),
                                            people,
                                            rank,
                                            id == MOVED ? "WE" : row.get("region_code"),
                                            properties));
                }
            });
            return expected;
        }
    }
}
