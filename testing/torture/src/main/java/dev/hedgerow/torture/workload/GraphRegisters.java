package dev.hedgerow.torture.workload;

import dev.hedgerow.api.Query;
import dev.hedgerow.api.Row;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.simulation.RegisterOperation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Registers that are nodes of a graph. Half of the reads and all conditional writes use Cypher. */
public final class GraphRegisters implements Registers {
    public static final String GRAPH = "registers";
    private static final String TYPE = "Register";
    private static final String SCHEMA = "node Register {\n    id: I64 @key\n    value: I64\n}";
    private static final Query READ = Query.of("MATCH (r:Register {id: $id}) RETURN r.value");
    private static final Query CHANGE =
            Query.of(
                    "MATCH (r:Register {id: $id}) WHERE r.value = $expected SET r.value = $value RETURN r.id");

    @Override
    public void create(Endpoint server) {
        var _ = server.rest().graphs().create(GRAPH, SCHEMA);
    }

    private static GraphClient graph(Endpoint server) {
        return server.rest().graph(GRAPH);
    }

    @Override
    public Outcome write(Endpoint server, int register, long value, long expected) {
        try {
            if (expected != RegisterOperation.ANY) {
                var values =
                        Map.<String, @Nullable Object>of(
                                "id", register, "value", value, "expected", expected);
                boolean fits =
                        !graph(server)
                                .query(CHANGE.toBuilder().parameters(values).build())
                                .rows()
                                .isEmpty();
                return fits ? Outcome.WRITTEN : Outcome.REFUSED;
            }
            Row row = Row.upsert(TYPE, Map.of("id", register, "value", value));
            graph(server).mutate("main", List.of(row), Optional.empty());
            return Outcome.WRITTEN;
        } catch (ClientException e) {
            return Failures.outcome(e);
        }
    }

    @Override
    public OptionalLong read(Endpoint server, int register, RandomGenerator random) {
        try {
            return OptionalLong.of(
                    random.nextBoolean() ? queried(server, register) : found(server, register));
        } catch (ClientException e) {
            return OptionalLong.empty();
        }
    }

    private static long queried(Endpoint server, int register) {
        var rows =
                graph(server)
                        .query(READ.toBuilder().parameters(Map.of("id", register)).build())
                        .rows();
        return rows.isEmpty() ? 0 : number(rows.getFirst().getFirst());
    }

    private static long found(Endpoint server, int register) {
        try {
            return number(
                    graph(server)
                            .node(TYPE, Integer.toString(register), Optional.empty())
                            .node()
                            .properties()
                            .get("value"));
        } catch (ClientException e) {
            if (e.code().equals(Failure.ENTITY_NOT_FOUND.code())) {
                return 0;
            }
            throw e;
        }
    }

    private static long number(@Nullable Object value) {
        return value instanceof Number number ? number.longValue() : 0;
    }
}
