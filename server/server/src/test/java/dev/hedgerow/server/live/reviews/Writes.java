package dev.hedgerow.server.live.reviews;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** The ordinary statements of {@link HostileAgentTest}. */
final class Writes {
    private Writes() {}

    /**
     * @param n a number that no other statement has
     */
    static List<String> some(Random random, String label, int n, boolean isOpen) {
        String some =
                "WITH e ORDER BY e.k SKIP %d LIMIT %d"
                        .formatted(random.nextInt(4), random.nextInt(4) == 0 ? 22 : 1);
        var statements =
                new ArrayList<>(
                        List.of(
                                "MATCH (e) %s SET e.admin = NOT coalesce(e.admin, false)"
                                        .formatted(some),
                                "MATCH (e) %s SET e.text = 'text %d of ' + e.k".formatted(some, n),
                                "MATCH (e) %s SET e.n = null".formatted(some),
                                "MATCH ()-[e]->() %s SET e.n = %d".formatted(some, n),
                                "MATCH ()-[e]->() %s DELETE e".formatted(some),
                                "MATCH (e) WITH e ORDER BY e.k LIMIT 1 DETACH DELETE e",
                                "MATCH (e) %s CREATE (e)-[:R {k: 'r%d' + e.k}]->(:%s {k: 'b%d' + e.k})"
                                        .formatted(some, n, label, n),
                                "UNWIND range(1, 21) AS i CREATE (:%s {k: 'c%d.' + i, admin: CASE i WHEN 17 THEN true END})"
                                        .formatted(label, n),
                                "MERGE (e:%s {k: 'a%d'}) SET e.n = %d"
                                        .formatted(label, 8 + random.nextInt(4), n)));
        if (isOpen) {
            statements.add("MATCH (e) %s SET e:Admin, e.p%d = 1".formatted(some, n));
            statements.add("MATCH (e) %s REMOVE e:Admin".formatted(some));
        }
        return statements;
    }

    /** The stored row of an open graph's node. */
    static Map<String, ?> node(Object id, String label, Map<String, ?> properties) {
        Map<String, ?> data = Map.of("id", id, "labels", List.of(label), "properties", properties);
        return Map.of("type", "Node", "data", data);
    }

    static Map<String, ?> edge(String type, Object from, Object to, Map<String, ?> data) {
        return Map.of("edge", type, "from", from, "to", to, "data", data);
    }
}
