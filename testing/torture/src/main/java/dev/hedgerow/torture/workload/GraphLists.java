package dev.hedgerow.torture.workload;

import dev.hedgerow.api.Query;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.torture.workload.Registers.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Lists in properties of nodes. Each transaction is one Cypher statement. */
public final class GraphLists implements ListWorkload.Lists {
    public static final String GRAPH = "lists";
    private static final String APPEND =
            "UNWIND $ids AS id MERGE (l:Log {id: id}) SET l.entries = coalesce(l.entries, []) + $value";
    private static final String READ =
            "UNWIND range(0, size($ids) - 1) AS i OPTIONAL MATCH (l:Log {id: $ids[i]}) RETURN l.entries ORDER BY i";

    @Override
    public void create(Endpoint server) {
        var _ =
                server.rest()
                        .graphs()
                        .create(GRAPH, "node Log { id: String @key  entries: [I64]? }");
    }

    @Override
    public Outcome append(Endpoint server, List<String> ids, long value) {
        try {
            var _ =
                    server.rest()
                            .graph(GRAPH)
                            .query(
                                    Query.builder(APPEND)
                                            .parameters(Map.of("ids", ids, "value", value))
                                            .build());
            return Outcome.WRITTEN;
        } catch (ClientException e) {
            return Failures.outcome(e);
        }
    }

    @Override
    public Optional<List<List<Long>>> read(Endpoint server, List<String> ids) {
        Query query = Query.builder(READ).parameters(Map.of("ids", ids)).build();
        try {
            return Optional.of(
                    server.rest().graph(GRAPH).query(query).rows().stream()
                            .map(row -> numbers(row.getFirst()))
                            .toList());
        } catch (ClientException _) {
            return Optional.empty();
        }
    }

    private static List<Long> numbers(@Nullable Object entries) {
        return entries instanceof List<?> list
                ? list.stream().map(each -> Long.valueOf(String.valueOf(each))).toList()
                : List.of();
    }
}
