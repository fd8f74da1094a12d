package dev.hedgerow.memory;

import dev.hedgerow.api.Memory.Link;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the links of some entities, and those whose types a question names. */
record LinkSearch(MemoryView view, Optional<Question> question) {
    /** Of each statement. */
    private static final long DEPTH = 500;

    private static final String RETURN =
            """
            WITH DISTINCT r LIMIT $limit
            RETURN [each IN [startNode(r).name, type(r), endNode(r).name] | left(toStringOrNull(each), %d)]\
            """
                    .formatted(Arguments.NAME_MAX);

    private static final String OF_NAMES =
            "UNWIND $names AS name %s MATCH (e)-[r:!ABOUT]-(other:Entity|ScopedEntity) WHERE %s\n"
                    .formatted(Visibility.NAMED, Visibility.OF_RELATIONSHIP);
    private static final String OF_BOTH = OF_NAMES + "AND type(r) IN $types\n";
    private static final String OF_TYPES =
            "UNWIND $types AS type MATCH (e:Entity|ScopedEntity)-[r:$(type)]->(other:Entity|ScopedEntity) WHERE %s\n"
                    .formatted(Visibility.OF_RELATIONSHIP);

    /**
     * Those with the most terms of the question come first, and otherwise those of the first names.
     */
    List<Link> find(List<String> names) {
        List<String> types = question.map(this::typesIn).orElse(List.of());
        Map<String, ?> parameters = Map.of("names", names, "types", types, "limit", DEPTH);
        var links = new LinkedHashMap<Link, Long>();
        for (String match :
                types.isEmpty() ? List.of(OF_NAMES) : List.of(OF_BOTH, OF_NAMES, OF_TYPES)) {
            view.column(match + RETURN, parameters).stream()
                    .map(StoredFact::strings)
                    .filter(parts -> parts.size() == 3)
                    .forEach(parts ->
                            links.computeIfAbsent(
                                    new Link(parts.get(0), parts.get(1), parts.get(2)),
                                    _ ->
                                            question.map(each ->
                                                            common(each, String.join(" ", parts)))
                                                    .orElse(0L)));
        }
        return links.entrySet().stream()
                .sorted(Map.Entry.<Link, Long>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                .toList();
    }

    private List<String> typesIn(Question asked) {
        String visible =
                """
                CALL () { MATCH (e:Entity) RETURN e UNION ALL MATCH (e:ScopedEntity {scope: $scope}) RETURN e }
                MATCH (e)-[r]->() RETURN DISTINCT type(r)\
                """;
        return StoredFact.strings(view.column(visible, Map.of())).stream()
                .filter(type -> !type.equals(MemorySchema.ABOUT) && common(asked, type) > 0)
                .toList();
    }

    private static long common(Question asked, String text) {
        return MemorySchema.terms(text).stream().filter(asked.terms()::contains).count();
    }
}
