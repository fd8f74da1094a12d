package dev.hedgerow.memory;

import dev.hedgerow.api.Memory;
import dev.hedgerow.api.Memory.Link;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Deletes facts with their copies, links, and entities with the facts about them. */
final class Forget extends MemoryWrite {
    /** Binds {@code r} to the visible relationships of each {@code link}. */
    private static final String LINKS =
            """
            UNWIND $links AS link WITH link, link[0] AS name %s
            MATCH (e)-[r:$(link[1])]->(other:Entity|ScopedEntity) WHERE other.name = link[2] AND %s
            """
                    .formatted(Visibility.NAMED, Visibility.OF_RELATIONSHIP);

    /** {@code $global} says whether the caller may also delete what has no scope. */
    private static final String STATEMENT =
            """
            CALL () { %1$s AND ($global OR r.scope = $scope) DELETE r }
            CALL () {
              UNWIND COLLECT { UNWIND $facts AS key MATCH (f:Fact) WHERE elementId(f) = key RETURN f } + COLLECT {
                %2$s WHERE ($global AND f.scope IS NULL) OR f.scope = $scope
                OPTIONAL MATCH (same:Fact {text: f.text})
                WHERE coalesce(same.scope, '') = coalesce(f.scope, '') AND coalesce(same.when, '') = coalesce(f.when, '')
                RETURN coalesce(same, f) } AS fact
              WITH DISTINCT fact, elementId(fact) AS key ORDER BY key DETACH DELETE fact
              RETURN collect(key)[..100] AS facts, count(key) AS count }
            CALL () {
              UNWIND $entities AS name %3$s
              MATCH (e)-[r:!ABOUT]-(other:Entity|ScopedEntity) WHERE %4$s AND ($global OR r.scope = $scope)
              WITH DISTINCT r DELETE r }
            CALL () {
              UNWIND $entities AS name %3$s
              WITH e WHERE ($global OR e.scope = $scope) AND NOT EXISTS { (e)--(:Fact|Entity|ScopedEntity) }
              WITH DISTINCT e, elementId(e) AS key ORDER BY key DETACH DELETE e
              RETURN collect(key) AS entities }
            RETURN (entities + facts)[..100], count\
            """
                    .formatted(
                            LINKS,
                            Visibility.factsAbout("$entities"),
                            Visibility.NAMED,
                            Visibility.OF_RELATIONSHIP);

    private static final String OWN_ENTITIES =
            "UNWIND $names AS name MATCH (:ScopedEntity {name: name, scope: $scope}) RETURN name";

    private final List<Long> ids;
    private final List<String> entities;
    private final List<Link> links;

    Forget(Memory.Forget request) {
        ids =
                Arguments.list("facts", request.facts(), Arguments.ITEMS_MAX).stream()
                        .map(Arguments::number)
                        .toList();
        entities = Arguments.names("entities", request.entities(), Arguments.ITEMS_MAX);
        links = Arguments.links(request.links());
        if (ids.isEmpty() && entities.isEmpty() && links.isEmpty()) {
            throw Call.invalid("There is nothing to forget: give 'facts', 'entities' or 'links'");
        }
    }

    @Override
    Optional<Result> attempt(Attempt attempt) {
        var names = new EntityNames(attempt.view(), true);
        List<StoredFact> facts =
                attempt.withIds(ids).stream()
                        .flatMap(fact -> attempt.withCopies(fact).stream())
                        .toList();
        Map<String, List<String>> spellings = names.spellings(entities);
        attempt.requireNone(
                entities.stream()
                        .filter(name -> List.of().equals(spellings.get(name)))
                        .map("'%s'"::formatted)
                        .toList());
        if (attempt.view().memory().isBound()) {
            spellings.forEach((name, all) -> requireOwn(attempt, name, names.withJoined(all)));
        }
        List<String> named = spellings.values().stream().flatMap(List::stream).toList();
        List<String> stored = names.withJoined(named);
        if (EntityNames.isCut(named, stored)) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "SAME_AS joins too many other names to these entities; nothing was changed. Forget fewer entities at a time, or first forget some of their SAME_AS links");
        }
        List<String> similar =
                new EntityNames(attempt.view())
                        .resembling(entities).values().stream()
                                .flatMap(List::stream)
                                .filter(name -> !stored.contains(name))
                                .distinct()
                                .limit(Arguments.NAMES_MAX)
                                .toList();
        Map<String, Object> parameters =
                Map.of(
                        "facts",
                        facts.stream().map(StoredFact::key).toList(),
                        "entities",
                        stored,
                        "global",
                        !attempt.view().memory().isBound(),
                        "links",
                        storedLinks(attempt));
        return attempt.write(STATEMENT, facts, parameters)
                .map(row ->
                        new Result(
                                List.of(),
                                List.of(),
                                List.of(),
                                stored,
                                similar,
                                StoredFact.strings(row.getFirst()),
                                (Long) Objects.requireNonNull(row.getLast()),
                                true));
    }

    private static void requireOwn(Attempt attempt, String name, List<String> stored) {
        if (attempt.view().column(OWN_ENTITIES, Map.of("names", stored)).isEmpty()) {
            attempt.checkGlobalChange(
                    "forget the global entity '%s': leave it out".formatted(name));
        }
    }

    /**
     * The links between all names of their ends. {@code SAME_AS} itself needs the names that it
     * joins.
     */
    private List<Object> storedLinks(Attempt attempt) {
        var names = new EntityNames(attempt.view());
        Map<String, List<String>> spellings =
                names.spellings(
                        links.stream().flatMap(link -> Stream.of(link.from(), link.to())).toList());
        var stored = new ArrayList<Object>();
        var unknown = new ArrayList<String>();
        for (Link link : links) {
            Function<String, List<String>> all =
                    name -> {
                        List<String> own = spellings.getOrDefault(name, List.of());
                        return link.type().equals(MemorySchema.SAME_AS)
                                ? own
                                : names.withJoined(own);
                    };
            List<String> targets = all.apply(link.to());
            List<List<String>> possible =
                    all.apply(link.from()).stream()
                            .flatMap(from ->
                                    targets.stream().map(to -> List.of(from, link.type(), to)))
                            .toList();
            String shown = "'%s %s %s'".formatted(link.from(), link.type(), link.to());
            Function<String, List<Object>> existing =
                    condition ->
                            attempt.view()
                                    .column(
                                            LINKS + condition + " RETURN DISTINCT link",
                                            Map.of("links", possible));
            if (!stored.addAll(existing.apply(""))) {
                unknown.add(shown);
            } else if (existing.apply("AND r.scope = $scope").isEmpty()) {
                attempt.checkGlobalChange(
                        "forget the global link %s: leave it out".formatted(shown));
            }
        }
        attempt.requireNone(unknown);
        return stored;
    }

    @Override
    Result repeated(Attempt attempt, CommittedWrite earlier) {
        return new Result(
                List.of(),
                List.of(),
                List.of(),
                entities,
                List.of(),
                earlier.deleted(),
                earlier.deletedFacts(),
                true);
    }
}
