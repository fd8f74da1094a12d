package dev.hedgerow.reviews.memory;

import dev.hedgerow.api.Memory;
import dev.hedgerow.api.Memory.Link;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.ResponseFormats;
import dev.hedgerow.cypher.VectorValue;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.QueryAnswer;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds facts in one state of a memory. Words (BM25) and meaning each give a ranking, and a fact
 * gets the sum of its min-max normalized scores (Bruch, Gai and Ingber, "An Analysis of Fusion
 * Functions for Hybrid Retrieval", TOIS 2023). Unlike a fusion of ranks, that lets a clear match by
 * words stay ahead of vague ones by both.
 *
 * @param merged a merge to preview
 */
record Recall(MemoryBranch memory, ViewAddress at, Optional<QueryRequest.Merged> merged) {
    private static final int FACTS = 10;
    private static final int ENTITIES_MAX = 20;
    private static final int LINKS_MAX = 30;

    /** The length of each ranking: a fact can be good in the fusion without leading either. */
    private static final long DEPTH = 200;

    private static final String NAMED =
            "MATCH (e:Entity) WHERE toLower(toStringOrNull(e.name)) IN $about RETURN e.name LIMIT 100";

    private static final String ALL = "WITH null AS among\n";

    private static final String ABOUT =
            """
            WITH COLLECT {
              UNWIND $about AS name MATCH (:Entity {name: name})<-[:ABOUT]-(f:Fact) RETURN DISTINCT f
            } AS among
            """;

    private static final String WORDS =
            """
            COLLECT {
              CALL hedgerow.search.text($words, $query, {limit: $depth, among: among}) YIELD entity, score
              RETURN [entity, score]
            }\
            """;

    private static final String MEANING =
            """
            COLLECT {
              CALL hedgerow.search.vector($meaning, $vector, {limit: $depth, among: among}) YIELD entity, score
              RETURN [entity, score]
            }\
            """;

    /** Follows a list of rankings. A fact without any of the words has the BM25 score 0. */
    private static final String FUSED =
            """
            AS rankings
            UNWIND range(0, size(rankings) - 1) AS i
            WITH i, rankings[i] AS hits
            WITH hits, hits[0][1] AS best,
                 CASE WHEN i = 0 AND size(hits) < $depth THEN 0 ELSE hits[-1][1] END AS worst
            UNWIND hits AS hit
            WITH hit[0] AS f,
                 sum(CASE WHEN best > worst THEN (hit[1] - worst) / (best - worst) ELSE 1 END) AS total
            ORDER BY total DESC, elementId(f) DESC LIMIT $limit
            """;

    /**
     * The ids of remembered facts begin with their time (UUID version 7), and those of imported
     * ones do not.
     */
    private static final String NEWEST =
            "WITH f, elementId(f) AS id ORDER BY CASE substring(id, 14, 1) WHEN '7' THEN id ELSE '' END DESC LIMIT $limit\n";

    private static final String FOUND =
            "RETURN id(f), elementId(f), f.text, [(f)-[:ABOUT]->(e:Entity) | e.name]";

    private static final String MAIN_ENTITIES =
            "MATCH (e:Entity) RETURN e.name ORDER BY COUNT { (e)--() } DESC, e.name LIMIT $limit";

    private static final String LINKS =
            """
            UNWIND $names AS name
            MATCH (:Entity {name: name})-[r:!ABOUT]-(:Entity)
            WITH DISTINCT r LIMIT $limit
            RETURN startNode(r).name, type(r), endNode(r).name\
            """;

    /** The result has no notices. */
    Memory.Recalled run(Memory.Recall request) {
        int limit = request.limit().orElse(FACTS);
        if (limit < 1 || limit > Arguments.ITEMS_MAX) {
            throw Call.invalid("'limit' is 1 to %d".formatted(Arguments.ITEMS_MAX));
        }
        Optional<String> query =
                request.query()
                        .filter(text -> !text.isBlank())
                        .map(text -> Arguments.text("query", text));
        List<String> asked = Arguments.names("about", request.about(), Arguments.NAMES_MAX);
        List<String> about =
                asked.isEmpty()
                        ? List.of()
                        : column(
                                NAMED,
                                Map.of(
                                        "about",
                                        asked.stream()
                                                .map(name -> name.toLowerCase(Locale.ROOT))
                                                .toList()));
        var warnings = new ArrayList<String>();
        if (about.isEmpty() && !asked.isEmpty()) {
            warnings.add("No entity has such a name, so all facts were searched for it.");
            query = Optional.of(String.join(" ", asked) + query.map(" "::concat).orElse(""));
        }
        // Two agents can have remembered one text, which is returned once.
        var parameters = new HashMap<String, Object>(Map.of("about", about, "limit", 2L * limit));
        QueryAnswer answer =
                query.isPresent()
                        ? ranked(query.get(), parameters, request.wordsOnly().orElse(false))
                        : read(
                                (about.isEmpty()
                                                ? "MATCH (f:Fact)\n"
                                                : ABOUT + "UNWIND among AS f\n")
                                        + NEWEST
                                        + FOUND,
                                parameters);
        if (query.isPresent() && answer.rows().isEmpty() && !parameters.containsKey("meaning")) {
            warnings.add(
                    "Only words were compared, not meaning. Try other words, 'about', or no arguments.");
        }
        var rows = new LinkedHashMap<String, List<@Nullable Object>>();
        var entities = new LinkedHashSet<>(about);
        for (List<@Nullable Object> row : answer.rows()) {
            if (rows.size() < limit && rows.putIfAbsent(String.valueOf(row.get(2)), row) == null) {
                MemoryBranch.list(row, 3).forEach(name -> entities.add(String.valueOf(name)));
            }
        }
        List<String> names =
                query.isEmpty() && asked.isEmpty()
                        ? column(MAIN_ENTITIES, Map.of("limit", (long) ENTITIES_MAX))
                        : entities.stream().limit(ENTITIES_MAX).toList();
        warnings.addAll(memory.core().staleness().of(memory.graph(), at, answer.commit()));
        return new Memory.Recalled(
                facts(List.copyOf(rows.values())), names, links(names), List.of(), warnings);
    }

    private QueryAnswer ranked(String query, Map<String, Object> parameters, boolean isWordsOnly) {
        Schema schema;
        try (GraphView view = memory.core().queries().releases().view(memory.graph(), at)) {
            schema = view.schema();
        }
        parameters.putAll(
                Map.of("query", query, "depth", DEPTH, "words", MemoryIndexes.words(schema)));
        Optional<LabelRule> meaning = MemoryIndexes.meaning(schema).filter(_ -> !isWordsOnly);
        meaning.ifPresent(index ->
                parameters.putAll(Map.of("meaning", index.name(), "vector", embed(query, index))));
        String among = List.of().equals(parameters.get("about")) ? ALL : ABOUT;
        String rankings = meaning.isEmpty() ? WORDS : WORDS + ", " + MEANING;
        return read(among + "WITH [" + rankings + "] " + FUSED + FOUND, parameters);
    }

    private VectorValue embed(String query, LabelRule index) {
        Optional<String> model = Schema.EmbeddedProperty.of(index).orElseThrow().model();
        String advice = " Recall again with words_only, and tell the user.";
        if (!memory.core().queries().hasModel(model)) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "This memory is searched by meaning, but the node lacks the embedding model%s: it needs --embedding-model, or the setting embedding-models."
                                    .formatted(model.map(" "::concat).orElse(""))
                            + advice);
        }
        try {
            return new VectorValue(
                    memory.core()
                            .queries()
                            .embed(
                                    query,
                                    model,
                                    memory.principal().account(),
                                    MemoryBranch.TIMEOUT));
        } catch (HedgerowException e) {
            throw HedgerowException.causedBy(
                    e,
                    e.failure(),
                    "The embedding model has failed: %s.%s".formatted(e.getMessage(), advice));
        }
    }

    private List<Link> links(List<String> names) {
        var links = new ArrayList<Link>();
        if (!names.isEmpty()) {
            for (List<@Nullable Object> row :
                    read(LINKS, Map.of("names", names, "limit", (long) LINKS_MAX)).rows()) {
                links.add(
                        new Link(
                                String.valueOf(row.get(0)),
                                String.valueOf(row.get(1)),
                                String.valueOf(row.get(2))));
            }
        }
        return links;
    }

    /** Adds the commit that wrote each fact. */
    private List<Memory.Fact> facts(List<List<@Nullable Object>> rows) {
        var keys = new ArrayList<EntityKey.NodeKey>();
        for (List<@Nullable Object> row : rows) {
            keys.add(
                    EntityKey.NodeKey.of(
                            OpenRow.NODE, UUID.fromString(String.valueOf(row.get(1)))));
        }
        var origins = new HashMap<>(memory.graph().origins(at, keys));
        // Main knows the authors of facts that only the preview has, or that a reviewer has brought
        // back.
        List<EntityKey.NodeKey> others =
                keys.stream()
                        .filter(key ->
                                !origins.containsKey(key)
                                        || origins.get(key)
                                                .actor()
                                                .endsWith(MemoryReviews.AS_REVIEWER))
                        .toList();
        if (!others.isEmpty()) {
            origins.putAll(memory.graph().origins(ViewAddress.MAIN, others));
        }
        var facts = new ArrayList<Memory.Fact>();
        for (int i = 0; i < rows.size(); i++) {
            Optional<Commit> origin = Optional.ofNullable(origins.get(keys.get(i)));
            facts.add(
                    new Memory.Fact(
                            Arguments.id(rows.get(i).get(0)),
                            String.valueOf(rows.get(i).get(2)),
                            origin.map(commit -> ResponseFormats.time(commit.id().instant())),
                            origin.map(Commit::actor)
                                    .filter(actor -> !actor.equals(memory.principal().actor()))));
        }
        return facts;
    }

    private List<String> column(String cypher, Map<String, Object> parameters) {
        var values = new ArrayList<String>();
        for (List<@Nullable Object> row : read(cypher, parameters).rows()) {
            values.add(String.valueOf(row.getFirst()));
        }
        return values;
    }

    private QueryAnswer read(String cypher, Map<String, Object> parameters) {
        return memory.read(at, merged, cypher, parameters);
    }
}
