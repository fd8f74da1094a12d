package dev.hedgerow.cypher.gds;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.ProjectionCatalog;
import dev.hedgerow.cypher.algorithm.CountedArrays;
import dev.hedgerow.cypher.ast.Keywords;
import dev.hedgerow.cypher.execution.CountedWriter;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.procedure.Procedure;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What becomes of the result of an algorithm. Each algorithm has a procedure for each mode. */
enum Mode {
    STREAM("A row for each node"),
    STATS("Only a summary"),
    WRITE("A summary, after it has set `writeProperty` on the nodes where that differs");

    private static final String TIMES =
            "preProcessingMillis: INTEGER, computeMillis: INTEGER, postProcessingMillis: INTEGER";

    private final String description;

    Mode(String description) {
        this.description = description;
    }

    /**
     * @param streamed its columns after {@code nodeId}
     * @param summarized its columns in a summary
     * @param prepare reads its options, before any work is done
     */
    record Algorithm(
            String name,
            String description,
            String streamed,
            String summarized,
            BiFunction<Config, Mode, Computation> prepare) {}

    /** An algorithm with its options. */
    @FunctionalInterface
    interface Computation {
        Result run(Projection projection, Call call);
    }

    /**
     * @param value what {@code write} sets on a node; null if the node is left out
     * @param row the columns of a node in {@code stream}, given its id
     */
    record Result(
            IntFunction<@Nullable Object> value, Row row, Supplier<Map<String, Object>> summary) {}

    @FunctionalInterface
    interface Row {
        @Nullable List<@Nullable Object> of(int node, long id);
    }

    Procedure procedure(Algorithm algorithm) {
        String columns =
                switch (this) {
                    case STREAM -> "nodeId: INTEGER, " + algorithm.streamed();
                    case STATS ->
                            "%s, %s, configuration: MAP".formatted(algorithm.summarized(), TIMES);
                    case WRITE ->
                            "%s, %s, writeMillis: INTEGER, nodePropertiesWritten: INTEGER, configuration: MAP"
                                    .formatted(algorithm.summarized(), TIMES);
                };
        return Procedure.of(
                "gds.%s.%s(graphName: STRING, configuration?: MAP) YIELD %s"
                        .formatted(algorithm.name(), Keywords.lower(name()), columns),
                this == STREAM
                        ? algorithm.description()
                        : "%s. Otherwise like `gds.%s.stream`."
                                .formatted(description, algorithm.name()),
                this == WRITE ? Procedure.Mode.WRITE : Procedure.Mode.READ,
                call -> run(algorithm, call));
    }

    private void run(Algorithm algorithm, Call call) {
        CallContext context = call.execution().context();
        var watch = new Stopwatch(context.clock());
        String name = call.get(String.class, 0);
        var config = new Config(call.procedure().name(), call.value(1));
        Computation computation = algorithm.prepare().apply(config, this);
        config.only("nodeLabels", List.of("*"), "Project only the labels that you need.");
        config.only("relationshipTypes", List.of("*"), "Project only the types that you need.");
        String id =
                config.show(
                        "jobId",
                        config.job("concurrency")
                                .orElseGet(() ->
                                        "jid-" + Long.toHexString(context.random().nextLong())));
        Optional<String> property =
                this == WRITE ? Optional.of(writeProperty(config)) : Optional.empty();
        var row =
                new HashMap<String, @Nullable Object>(
                        Map.of(
                                "configuration",
                                config.finish(),
                                "preProcessingMillis",
                                watch.lap()));
        var _ =
                Catalog.of(call)
                        .run(
                                name,
                                new ProjectionCatalog.Job(
                                        id, call.procedure().name(), context.now()),
                                entry -> {
                                    var projection = (Projection) entry.content();
                                    Result result = computation.run(projection, call);
                                    if (this == STREAM) {
                                        stream(call, projection.ids(), result.row());
                                        return true;
                                    }
                                    row.put("computeMillis", watch.lap());
                                    row.putAll(result.summary().get());
                                    row.put("postProcessingMillis", watch.lap());
                                    property.ifPresent(each ->
                                            row.put(
                                                    "nodePropertiesWritten",
                                                    write(call, projection.ids(), each, result)));
                                    row.put("writeMillis", watch.lap());
                                    Catalog.emit(call, row);
                                    return true;
                                })
                        .orElseThrow(() -> Catalog.missing(call, name));
    }

    private static String writeProperty(Config config) {
        config.positive("writeConcurrency", 1);
        config.only("writeToResultStore", false, "Use stream mode.");
        return config.text("writeProperty")
                .orElseThrow(() ->
                        config.failure(
                                "'writeProperty' is required: it names the property that stores the result."));
    }

    /** The rows can outlast the projection, so its ids count once more. */
    private static void stream(Call call, long[] ids, Row rows) {
        call.reserve((long) Long.BYTES * ids.length);
        call.stream(
                new Iterator<>() {
                    private int node;
                    private @Nullable List<@Nullable Object> next;

                    @Override
                    public boolean hasNext() {
                        for (; next == null && node < ids.length; node++) {
                            next = rows.of(node, ids[node]);
                        }
                        return next != null;
                    }

                    @Override
                    public List<@Nullable Object> next() {
                        List<@Nullable Object> row =
                                Objects.requireNonNull(hasNext() ? next : null);
                        next = null;
                        return row;
                    }
                });
    }

    /** Returns how many nodes have their value afterwards. */
    private static long write(Call call, long[] ids, String property, Result result) {
        GraphData.NodeSet nodes = call.graph().nodes(_ -> true);
        GraphData.PropertyReader stored = call.graph().nodeProperty(property);
        CountedWriter writer = call.execution().writer();
        // All reads come first, because a read can make the graph apply its pending changes.
        long[] changed = new CountedArrays(ids.length, call.memory()).longs();
        long count = 0;
        for (int node = 0; node < ids.length; node++) {
            long found = Call.findNumbered(call.graph(), nodes, ids[node], call.budget());
            if (found == GraphData.NONE || writer.isDeleted(found)) {
                throw call.failure(
                        "The projected node with id() %d no longer exists. Nothing was written. Drop the projection, and project the nodes again."
                                .formatted(ids[node]));
            }
            if (call.graph().hasAmbiguousId(found)) {
                throw call.failure(
                        "The id() %d of the projection is ambiguous: %s and another node have the same hash. Nothing was written. Project without the nodes for which hedgerow.hasAmbiguousId is true."
                                .formatted(ids[node], call.graph().nodeId(found)));
            }
            Object value = result.value().apply(node);
            count += value == null ? 0 : 1;
            changed[node] =
                    value == null || value.equals(stored.get(found)) ? GraphData.NONE : found;
        }
        for (int node = 0; node < ids.length; node++) {
            if (changed[node] != GraphData.NONE) {
                writer.setProperties(
                        true,
                        changed[node],
                        Collections.singletonMap(property, result.value().apply(node)));
            }
        }
        return count;
    }
}
