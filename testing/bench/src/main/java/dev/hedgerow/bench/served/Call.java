package dev.hedgerow.bench.served;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * One statement with its parameters.
 *
 * @param expected the rows of the model, in any order, with integers as {@code Long}
 * @param adds what the call adds to the {@link Workload#total}
 * @param isManaged whether Bolt wraps it in BEGIN and COMMIT, like {@code execute_query} of a
 *     driver, but in one round trip
 */
record Call(
        String graph,
        String cypher,
        Map<String, Object> parameters,
        Optional<Supplier<List<?>>> expected,
        int adds,
        boolean isManaged) {
    static final String LARGE_GRAPH = "served";

    private static final Pattern WRITE = Pattern.compile("\\b(CREATE|MERGE|SET|DELETE|REMOVE)\\b");

    /** A call on the large graph. Names and values of the parameters alternate. */
    static Call of(String cypher, Object... parameters) {
        return new Call(LARGE_GRAPH, cypher, map(parameters), Optional.empty(), 0, false);
    }

    /** A map that keeps the order of its alternating names and values. */
    static Map<String, Object> map(Object... entries) {
        var map = new LinkedHashMap<String, Object>();
        for (int i = 0; i < entries.length; i += 2) {
            map.put((String) entries[i], entries[i + 1]);
        }
        return map;
    }

    Call on(String name) {
        return new Call(name, cypher, parameters, expected, adds, isManaged);
    }

    Call returning(Supplier<List<?>> rows) {
        return new Call(graph, cypher, parameters, Optional.of(rows), adds, isManaged);
    }

    Call adding(int count) {
        return new Call(graph, cypher, parameters, expected, count, isManaged);
    }

    Call managed() {
        return new Call(graph, cypher, parameters, expected, adds, true);
    }

    boolean isWrite() {
        return WRITE.matcher(cypher).find();
    }
}
