package dev.hedgerow.reviews.memory;

import dev.hedgerow.api.Memory;
import dev.hedgerow.core.Call;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.QueryAnswer;
import dev.hedgerow.query.QueryRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Remembers and forgets, each with one statement. A statement first looks up what its request
 * names, and changes nothing if something is unknown or ambiguous.
 */
final class MemoryWrites {
    /** Two agents can have remembered one text, so all facts with the text of a deleted one go. */
    private static final String REMEMBER =
            """
            WITH [each IN $replaced WHERE NOT EXISTS { MATCH (f:Fact) WHERE id(f) = each }]
                 + [each IN $replaced WHERE EXISTS {
                     MATCH (f:Fact) WHERE id(f) = each AND hedgerow.hasAmbiguousId(f)
                   } | {ambiguous: each}] AS unknown
            CALL (unknown) {
              UNWIND CASE WHEN unknown = [] THEN $replaced ELSE [] END AS replaced
              MATCH (old:Fact) WHERE id(old) = replaced
              MATCH (same:Fact {text: old.text})
              WITH DISTINCT same, elementId(same) AS gone
              DETACH DELETE same
              RETURN collect(gone) AS deleted
            }
            CALL (unknown) {
              UNWIND CASE WHEN unknown = [] THEN $facts ELSE [] END AS fact
              WITH fact WHERE fact.text IN $unseen OR NOT EXISTS { MATCH (:Fact {text: fact.text}) }
              CREATE (f:Fact {text: fact.text})
              FOREACH (name IN fact.about | MERGE (e:Entity {name: name}) CREATE (f)-[:ABOUT]->(e))
              RETURN collect([fact.text, id(f)]) AS added
            }
            CALL (unknown) {
              UNWIND CASE WHEN unknown = [] THEN $links ELSE [] END AS link
              MERGE (a:Entity {name: link.from})
              MERGE (b:Entity {name: link.to})
              MERGE (a)-[:$(link.type)]->(b)
            }
            RETURN unknown, deleted, added, size(deleted)\
            """;

    private static final String IDS =
            "UNWIND $texts AS text MATCH (f:Fact {text: text}) RETURN text, min(id(f))";

    private static final String FORGET =
            """
            WITH [each IN $facts WHERE NOT EXISTS { MATCH (f:Fact) WHERE id(f) = each }]
                 + [each IN $facts WHERE EXISTS {
                     MATCH (f:Fact) WHERE id(f) = each AND hedgerow.hasAmbiguousId(f)
                   } | {ambiguous: each}]
               + [each IN $entities WHERE NOT EXISTS { MATCH (:Entity {name: each}) }]
               + [each IN $links WHERE NOT EXISTS {
                    MATCH (:Entity {name: each.from})-[:$(each.type)]->(:Entity {name: each.to})
                  } | each.from + ' ' + each.type + ' ' + each.to] AS unknown
            CALL (unknown) {
              UNWIND CASE WHEN unknown = [] THEN $links ELSE [] END AS link
              MATCH (:Entity {name: link.from})-[r:$(link.type)]->(:Entity {name: link.to})
              DELETE r
            }
            CALL (unknown) {
              WITH COLLECT {
                     UNWIND $facts AS each
                     MATCH (f:Fact) WHERE id(f) = each
                     MATCH (same:Fact {text: f.text}) RETURN same
                   } + COLLECT {
                     UNWIND $entities AS each
                     MATCH (:Entity {name: each})<-[:ABOUT]-(f:Fact)
                     MATCH (same:Fact {text: f.text}) RETURN same
                   } + COLLECT { UNWIND $entities AS each MATCH (e:Entity {name: each}) RETURN e } AS nodes
              UNWIND CASE WHEN unknown = [] THEN nodes ELSE [] END AS node
              WITH DISTINCT node, elementId(node) AS gone, toInteger(node:Fact) AS isFact ORDER BY isFact
              DETACH DELETE node
              RETURN collect(gone)[..100] AS deleted, sum(isFact) AS facts
            }
            RETURN unknown, deleted, [], facts\
            """;

    private MemoryWrites() {}

    /** A validated request, which is executed when the branch is ready. */
    @FunctionalInterface
    interface Write {
        /**
         * @param unmerged the commits of {@code main} that the branch lacks, and that a recall sees
         */
        Result run(
                MemoryBranch memory, Optional<QueryRequest.Merged> unmerged, Optional<String> key);
    }

    /** See {@link Memory.Written}. */
    record Result(List<String> ids, List<String> known, List<String> deleted, long deletedFacts) {}

    static Write remember(Memory.Remember request) {
        List<Memory.NewFact> given = Arguments.list("facts", request.facts(), Arguments.ITEMS_MAX);
        List<Map<String, String>> links = Arguments.links(request.links());
        if (given.isEmpty() && links.isEmpty()) {
            throw Call.invalid("There is nothing to remember: give 'facts' or 'links'");
        }
        var texts = new ArrayList<String>();
        var about = new LinkedHashMap<String, LinkedHashSet<String>>();
        var replaced = new LinkedHashSet<Long>();
        for (Memory.NewFact fact : given) {
            texts.add(Arguments.text("fact", fact.text()));
            about.computeIfAbsent(texts.getLast(), _ -> new LinkedHashSet<>())
                    .addAll(Arguments.names("about", fact.about(), Arguments.NAMES_MAX));
            Arguments.list("replaces", fact.replaces(), Arguments.NAMES_MAX)
                    .forEach(id -> replaced.add(Arguments.number(id)));
        }

        return (memory, unmerged, key) -> {
            var names =
                    new EntityNames(
                            memory, about.values().stream().flatMap(LinkedHashSet::stream), links);
            var facts = new ArrayList<Map<String, Object>>();
            about.forEach((text, entities) ->
                    facts.add(Map.of("text", text, "about", names.of(entities))));
            Map<String, Object> parameters =
                    Map.of(
                            "facts",
                            facts,
                            "replaced",
                            List.copyOf(replaced),
                            "links",
                            names.links(),
                            "unseen",
                            unmerged.isEmpty() ? List.of() : unseen(memory, unmerged, texts));
            return remembered(
                    memory,
                    texts,
                    checked(
                            memory.write(REMEMBER, parameters, "Remember", key),
                            unmerged.isPresent()));
        };
    }

    /**
     * The texts that a recall does not see. The branch can still have one that {@code main} has
     * deleted.
     */
    private static List<String> unseen(
            MemoryBranch memory, Optional<QueryRequest.Merged> unmerged, List<String> texts) {
        var unseen = new ArrayList<>(texts);
        try {
            for (List<@Nullable Object> row :
                    memory.read(
                                    new ViewAddress.Head(memory.name()),
                                    unmerged,
                                    IDS,
                                    Map.of("texts", texts))
                            .rows()) {
                unseen.removeIf(String.valueOf(row.getFirst())::equals);
            }
        } catch (HedgerowException _) {
            // Without the preview, a second copy of a fact is better than none.
        }
        return unseen;
    }

    private static Result remembered(
            MemoryBranch memory, List<String> texts, Optional<List<@Nullable Object>> row) {
        var ids = new HashMap<String, String>();
        row.ifPresent(cells ->
                MemoryBranch.list(cells, 2)
                        .forEach(added ->
                                ids.put(
                                        (String) ((List<?>) added).getFirst(),
                                        Arguments.id(((List<?>) added).getLast()))));
        List<String> known =
                texts.stream().filter(text -> !ids.containsKey(text)).distinct().toList();
        if (!known.isEmpty()) {
            for (List<@Nullable Object> found :
                    memory.read(
                                    new ViewAddress.Head(memory.name()),
                                    Optional.empty(),
                                    IDS,
                                    Map.of("texts", known))
                            .rows()) {
                ids.put(String.valueOf(found.getFirst()), Arguments.id(found.getLast()));
            }
        }
        // Another conversation can have forgotten a known fact since the statement.
        Function<List<String>, List<String>> idsOf =
                all -> all.stream().map(text -> ids.getOrDefault(text, "")).toList();
        return result(idsOf.apply(texts), row.isEmpty() ? List.of() : idsOf.apply(known), row);
    }

    static Write forget(Memory.Forget request) {
        List<Long> facts =
                Arguments.list("facts", request.facts(), Arguments.ITEMS_MAX).stream()
                        .map(Arguments::number)
                        .toList();
        List<String> entities =
                Arguments.names("entities", request.entities(), Arguments.ITEMS_MAX);
        List<Map<String, String>> links = Arguments.links(request.links());
        if (facts.isEmpty() && entities.isEmpty() && links.isEmpty()) {
            throw Call.invalid("There is nothing to forget: give 'facts', 'entities' or 'links'");
        }
        return (memory, unmerged, key) -> {
            var names = new EntityNames(memory, entities.stream(), links);
            Map<String, Object> parameters =
                    Map.of("facts", facts, "entities", names.of(entities), "links", names.links());
            return result(
                    List.of(),
                    List.of(),
                    checked(memory.write(FORGET, parameters, "Forget", key), unmerged.isPresent()));
        };
    }

    private static Result result(
            List<String> ids, List<String> known, Optional<List<@Nullable Object>> row) {
        return new Result(
                ids,
                known,
                row.stream()
                        .flatMap(cells -> MemoryBranch.list(cells, 1).stream())
                        .map(String::valueOf)
                        .toList(),
                row.map(cells -> (Long) cells.get(3)).orElse(0L));
    }

    /**
     * The row of a statement; empty if an earlier request with its idempotency key has run it.
     *
     * @throws HedgerowException ENTITY_NOT_FOUND if the statement names something unknown;
     *     WRONG_STATE for an ambiguous id
     */
    private static Optional<List<@Nullable Object>> checked(QueryAnswer answer, boolean isBehind) {
        if (answer.rows().isEmpty()) {
            return Optional.empty();
        }
        List<@Nullable Object> row = answer.rows().getFirst();
        List<?> unknown = MemoryBranch.list(row, 0);
        for (Object each : unknown) {
            if (each instanceof Map<?, ?> id) {
                throw HedgerowException.of(
                        Failure.WRONG_STATE,
                        "The id %s is ambiguous: by chance it fits two nodes of the memory; nothing was changed. Leave it out, and ask a person to delete the fact"
                                .formatted(Arguments.id(id.get("ambiguous"))));
            }
        }
        if (!unknown.isEmpty()) {
            throw HedgerowException.of(
                    Failure.ENTITY_NOT_FOUND,
                    "The memory has no %s; nothing was changed. %s"
                            .formatted(
                                    unknown.stream()
                                            .limit(5)
                                            .map(each ->
                                                    each instanceof Long
                                                            ? "fact " + Arguments.id(each)
                                                            : "'" + each + "'")
                                            .collect(Collectors.joining(", no ")),
                                    isBehind
                                            ? "What others have added lately can be changed only after a person has decided the conflicts of your review: propose, and go on without it"
                                            : "Recall has the present ids and names"));
        }
        return Optional.of(row);
    }
}
