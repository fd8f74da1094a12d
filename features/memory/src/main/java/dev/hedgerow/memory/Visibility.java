package dev.hedgerow.memory;

/** Cypher fragments that select the entities and links that {@code $scope} can read. */
final class Visibility {
    /** Binds {@code e} to the global entity called {@code name}, and to that of the scope. */
    static final String NAMED =
            """
            CALL (name) {
              MATCH (e:Entity {name: name}) RETURN e
              UNION ALL MATCH (e:ScopedEntity {name: name, scope: $scope}) RETURN e }
            """;

    /** Whether the relationship {@code r} between {@code e} and {@code other} is visible. */
    static final String OF_RELATIONSHIP = String.join(" AND ", of("e"), of("r"), of("other"));

    /** The pattern of the visible facts and links through which the entity {@code e} is visible. */
    static final String USES = "(e)-[r]-(other) WHERE " + OF_RELATIONSHIP;

    private Visibility() {}

    /** Whether a variable is global or belongs to the scope. */
    static String of(String variable) {
        return "(%1$s.scope IS NULL OR %1$s.scope = $scope)".formatted(variable);
    }

    /** Binds {@code f} to the facts about a list of names. The caller checks their visibility. */
    static String factsAbout(String names) {
        return "UNWIND %s AS name %s MATCH (e)<-[:ABOUT]-(f:Fact)".formatted(names, NAMED);
    }
}
