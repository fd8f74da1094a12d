package dev.hedgerow.torture.workload;

import dev.hedgerow.api.Query;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.torture.workload.Registers.Outcome;
import dev.hedgerow.torture.workload.SetWorkload.Member;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Sets of nodes. One Cypher statement counts the members and adds one. */
public final class GraphSets implements SetWorkload.Sets {
    public static final String GRAPH = "sets";
    private static final String ADD =
            "OPTIONAL MATCH (m:Member {bag: $set}) WITH count(m) AS seen CREATE (:Member {id: $value, bag: $set, seen: seen})";
    private static final String READ =
            "MATCH (m:Member {bag: $set}) RETURN m.id, m.seen ORDER BY m.seen";

    @Override
    public void create(Endpoint server) {
        var _ =
                server.rest()
                        .graphs()
                        .create(GRAPH, "node Member { id: I64 @key  bag: I64  seen: I64 }");
    }

    @Override
    public Outcome add(Endpoint server, long set, long value) {
        try {
            var _ = query(server, ADD, Map.of("set", set, "value", value));
            return Outcome.WRITTEN;
        } catch (ClientException e) {
            return Failures.outcome(e);
        }
    }

    @Override
    public Optional<List<Member>> read(Endpoint server, long set) {
        try {
            return Optional.of(
                    query(server, READ, Map.of("set", set)).stream()
                            .map(row -> new Member(row.getFirst(), row.getLast()))
                            .toList());
        } catch (ClientException _) {
            return Optional.empty();
        }
    }

    private static List<List<Long>> query(
            Endpoint server, String cypher, Map<String, @Nullable Object> parameters) {
        return server
                .rest()
                .graph(GRAPH)
                .query(Query.builder(cypher).parameters(parameters).build())
                .rows()
                .stream()
                .map(row -> row.stream().map(cell -> Long.valueOf(String.valueOf(cell))).toList())
                .toList();
    }
}
