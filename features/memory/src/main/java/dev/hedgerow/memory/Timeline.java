package dev.hedgerow.memory;

import dev.hedgerow.graph.Commit.ValueOrigin;
import dev.hedgerow.schema.OpenRow;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Finds facts by time. The id of a remembered fact begins with the time of its creation (UUID
 * version 7), but a writer can choose it, and a replacement keeps it. So ids only select
 * candidates, and commits decide.
 *
 * @param about if there are any, only facts about these entities count
 */
record Timeline(MemoryView view, List<String> about) {
    /** The changes at the end of the log. If they have enough facts, no scan is needed. */
    private static final int LOGGED = 1_000;

    private static final String LOGGED_FACTS =
            """
            UNWIND $keys AS key MATCH (f:Fact) WHERE elementId(f) = key AND %s
              AND ($about = [] OR EXISTS { (f)-[:ABOUT]->(e:Entity|ScopedEntity) WHERE e.name IN $about AND %s })
            RETURN key\
            """
                    .formatted(StoredFact.IS_VISIBLE, Visibility.of("e"));

    private static final String LAST_CREATED =
            "WITH f, elementId(f) AS id ORDER BY CASE substring(id, 14, 1) WHEN '7' THEN id ELSE '' END DESC LIMIT $limit";

    /** As strings, a year or month sorts before its days, and with a tilde after them. */
    private static final String DURING =
            """
            WITH f, split(toStringOrNull(f.when), '/') AS ends
            WHERE any(each IN $periods WHERE CASE WHEN ends IS NULL
              THEN each.firstId <= elementId(f) < each.nextId
              ELSE ends[0] <= each.last AND ends[-1] + '~' >= each.first END)
            """;

    /** Binds {@code f} to each fact. */
    private String all() {
        return (about.isEmpty()
                        ? "MATCH (f:Fact)"
                        : Visibility.factsAbout("$about") + " WITH DISTINCT f")
                + " WHERE "
                + StoredFact.IS_VISIBLE
                + "\n";
    }

    long count() {
        return (Long) view.column(all() + "RETURN count(f)", Map.of("about", about)).getFirst();
    }

    /**
     * So many facts or more, if they exist, the newest first.
     *
     * @param count of all facts
     */
    List<StoredFact> newest(int limit, long count) {
        // Copies of a text are shown once.
        int depth = 2 * limit;
        List<String> logged = count > depth ? logged() : List.of();
        // A merge also brings old facts, so the order of the log is not enough.
        var facts = new LinkedHashSet<>(view.withKeys(logged.stream().limit(depth).toList()));
        facts.addAll(
                view.facts(
                        (logged.size() < depth
                                        ? all()
                                        : "UNWIND $keys AS key MATCH (f:Fact) WHERE elementId(f) = key\n")
                                + LAST_CREATED,
                        Map.of("keys", logged, "about", about, "limit", (long) depth)));
        return newestFirst(facts);
    }

    /** The element ids of the facts that the last commits have written. */
    private List<String> logged() {
        List<String> keys =
                view.memory().graph().lastWritten(view.at(), LOGGED).stream()
                        .filter(node -> node.type().equals(OpenRow.NODE))
                        .map(node -> node.key().getFirst().toString())
                        .toList();
        return StoredFact.strings(view.column(LOGGED_FACTS, Map.of("keys", keys, "about", about)));
    }

    List<StoredFact> newestFirst(Collection<StoredFact> facts) {
        Map<String, ValueOrigin> origins = view.origins(facts);
        return facts.stream()
                .sorted(
                        Comparator.<StoredFact>comparingLong(fact ->
                                        Optional.ofNullable(origins.get(fact.key()))
                                                .map(origin -> origin.since().value())
                                                .orElse(0L))
                                .thenComparing(StoredFact::key)
                                .reversed())
                .toList();
    }

    /** Candidates for {@link #within}. */
    List<StoredFact> during(List<Period> periods, int limit) {
        List<Map<String, String>> bounds =
                periods.stream()
                        .map(each ->
                                Map.of(
                                        "first", each.first().toString(),
                                        "last", each.last().toString(),
                                        "firstId", firstId(each.first()),
                                        "nextId", firstId(each.last().plusDays(1))))
                        .toList();
        return view.facts(
                all() + DURING + LAST_CREATED,
                Map.of("about", about, "periods", bounds, "limit", (long) limit));
    }

    private static String firstId(LocalDate day) {
        long millis = Math.max(0, day.atStartOfDay(ZoneOffset.UTC).toInstant().toEpochMilli());
        return new UUID(millis << 16, 0).toString();
    }

    /** Those of some facts whose time, or else whose commit in UTC, overlaps one of the periods. */
    List<StoredFact> within(List<Period> periods, Collection<StoredFact> facts) {
        Map<String, ValueOrigin> origins =
                view.origins(facts.stream().filter(fact -> fact.when().isEmpty()).toList());
        return facts.stream()
                .filter(fact ->
                        fact.when()
                                .or(() ->
                                        Optional.ofNullable(origins.get(fact.key()))
                                                .map(origin ->
                                                        Period.of(
                                                                LocalDate.ofInstant(
                                                                        origin.time(),
                                                                        ZoneOffset.UTC))))
                                .filter(time -> periods.stream().anyMatch(time::overlaps))
                                .isPresent())
                .toList();
    }
}
