package dev.hedgerow.server.live.uploads;

import static dev.hedgerow.server.live.GraphTour.ok;

import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Imports into one branch over REST, as one caller. */
record ImportedGraph(LiveServer server, String token, String name, String branch) {
    /** So many rows make the first commit of a graph its baseline. */
    static final String PADDING =
            IntStream.range(0, 1_000)
                    .mapToObj(i -> "X" + i + ",x\n")
                    .collect(Collectors.joining("", "pad_id,text\n", ""));

    enum Kind {
        TYPED,
        TYPED_LARGE,
        OPEN,
        OPEN_LARGE;

        boolean isOpen() {
            return this == OPEN || this == OPEN_LARGE;
        }
    }

    static ImportedGraph create(LiveServer server, String name, Kind kind, String... files) {
        var graph = new ImportedGraph(server, server.token(), name, "main");
        String[] all =
                Stream.concat(
                                Stream.of(files),
                                kind == Kind.TYPED || kind == Kind.OPEN
                                        ? Stream.empty()
                                        : Stream.of("pads.csv", PADDING))
                        .toArray(String[]::new);
        if (kind.isOpen()) {
            ok(server.post("/v1/graphs", Map.of("name", name)));
        }
        ok(
                kind.isOpen()
                        ? graph.load(Map.of(), all)
                        : graph.run(Map.of(), Map.of("graph", name, "create", true), all));
        return graph;
    }

    /**
     * @param options of the proposal and the load together
     */
    Answer load(Map<String, ?> options, String... namesAndTexts) {
        var choices = new HashMap<String, Object>(options);
        var load = new HashMap<String, Object>(Map.of("graph", name, "on", branch));
        choices.putAll(load);
        List.of("dryRun", "take", "overwrite", "resolutions")
                .forEach(option -> load.compute(option, (_, _) -> choices.remove(option)));
        // A sync has all files of its dataset.
        boolean pads =
                Objects.equals(options.get("sync"), true)
                        && Objects.equals(choices.getOrDefault("dataset", "default"), "default")
                        && server.get(path("/datasets?on=" + branch)).body().contains("pads.csv");
        return run(
                choices,
                load,
                Stream.concat(
                                Stream.of(namesAndTexts),
                                pads ? Stream.of("pads.csv", PADDING) : Stream.empty())
                        .toArray(String[]::new));
    }

    Answer run(Map<String, Object> choices, Map<String, Object> load, String... namesAndTexts) {
        String path = "/v1/imports/" + name.replace('_', '-');
        for (int i = 0; i < namesAndTexts.length; i += 2) {
            ok(server.ask(token, "PUT", path + "/files/" + namesAndTexts[i], namesAndTexts[i + 1]));
        }
        Answer proposal = server.ask(token, "POST", path + "/proposal", choices);
        Answer answer =
                proposal.status() == 200
                        ? server.ask(token, "POST", path + "/load", load)
                        : proposal;
        ok(server.ask(token, "DELETE", path, null));
        return answer;
    }

    String path(String rest) {
        return "/v1/graphs/" + name + rest;
    }

    JsonNode post(String rest, Map<String, ?> body) {
        Answer answer = server.ask(token, "POST", path(rest), body);
        ok(answer);
        return answer.json();
    }

    ImportedGraph fork(String other) {
        post("/branches", Map.of("name", other, "from", branch));
        return new ImportedGraph(server, token, name, other);
    }

    JsonNode rows(String cypher) {
        return post("/query", Map.of("cypher", cypher, "at", branch)).get("rows");
    }

    /** The rows without quotes. */
    String query(String cypher) {
        return rows(cypher).toString().replace("\"", "");
    }

    String head() {
        return post("/query", Map.of("cypher", "RETURN 1", "at", branch)).get("commit").asString();
    }
}
