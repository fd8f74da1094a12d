package dev.hedgerow.cypher;

/** The changes of a run, counted as Neo4j does: an assignment counts also if the value stays. */
public record Counters(
        long nodesCreated,
        long nodesDeleted,
        long relationshipsCreated,
        long relationshipsDeleted,
        long propertiesSet,
        long labelsAdded,
        long labelsRemoved) {
    public static final Counters NONE = new Counters(0, 0, 0, 0, 0, 0, 0);

    public Counters plus(Counters other) {
        return new Counters(
                nodesCreated + other.nodesCreated,
                nodesDeleted + other.nodesDeleted,
                relationshipsCreated + other.relationshipsCreated,
                relationshipsDeleted + other.relationshipsDeleted,
                propertiesSet + other.propertiesSet,
                labelsAdded + other.labelsAdded,
                labelsRemoved + other.labelsRemoved);
    }
}
