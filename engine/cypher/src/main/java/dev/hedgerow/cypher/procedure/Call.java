package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.cypher.EntitySet;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.function.NestedQuery;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.ListValue;
import dev.hedgerow.cypher.value.Lists;
import dev.hedgerow.cypher.value.MapValue;
import dev.hedgerow.cypher.value.Properties;
import dev.hedgerow.cypher.value.RangeList;
import dev.hedgerow.cypher.value.Reservation;
import dev.hedgerow.cypher.value.ValueFormat;
import dev.hedgerow.kernel.Blob;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One call of a procedure: its arguments with their types, its query, and the rows that it returns.
 */
public final class Call {
    private final Procedure procedure;
    private final List<@Nullable Object> arguments;
    private final Execution execution;
    private final Reservation memory;
    private final Consumer<String> remarks;
    private final List<List<@Nullable Object>> rows = new ArrayList<>();
    private @Nullable Iterator<List<@Nullable Object>> stream;

    private Call(
            Procedure procedure,
            List<@Nullable Object> arguments,
            Execution execution,
            Reservation memory,
            Consumer<String> remarks) {
        this.procedure = procedure;
        this.remarks = remarks;
        this.arguments = arguments;
        this.execution = execution;
        this.memory = memory;
    }

    /**
     * Calls a procedure. One without columns returns one empty row.
     *
     * @param memory gets the bytes of the rows and of the procedure's own data
     * @param remarks gets what the profile should say about the call
     */
    public static Iterator<List<@Nullable Object>> rows(
            Procedure procedure,
            List<@Nullable Object> arguments,
            Execution execution,
            Reservation memory,
            Consumer<String> remarks) {
        // a range costs no memory until a procedure copies it
        arguments.replaceAll(each ->
                each instanceof RangeList range ? ListValue.of(range, execution.budget()) : each);
        var call = new Call(procedure, arguments, execution, memory, remarks);
        arguments.forEach(execution.budget()::visit);
        procedure.body().run(call);
        if (procedure.outputs().isEmpty()) {
            return List.<List<@Nullable Object>>of(List.of()).iterator();
        }
        return call.stream != null ? call.stream : call.rows.iterator();
    }

    /** Rows that are computed on demand, and hold a file or memory until they are closed. */
    public interface Cursor extends Iterator<List<@Nullable Object>> {
        void close();
    }

    public Procedure procedure() {
        return procedure;
    }

    /** What is around the graph, if the caller may reach it with this procedure. */
    public Dbms dbms() {
        Dbms dbms = execution.context().statement().dbms();
        dbms.checkCall(procedure.name());
        return dbms;
    }

    /** Runs work that waits for something else than the CPU. */
    public <T> T offCpu(Supplier<T> work) {
        return budget().account().offCpu(work);
    }

    /** Adds a row to the result. */
    public void emit(@Nullable Object... values) {
        List<@Nullable Object> row = Arrays.asList(values);
        reserve(ValueSizes.of(row));
        rows.add(row);
    }

    /** Makes the result rows that are computed when they are needed. */
    public void stream(Iterator<List<@Nullable Object>> lazy) {
        stream = lazy;
    }

    /** Counts memory that the procedure keeps, and the work to fill it. */
    public void reserve(long bytes) {
        budget().step(1 + (bytes >>> 6));
        memory.reserve(bytes);
    }

    public Reservation memory() {
        return memory;
    }

    public void remark(String text) {
        remarks.accept(text);
    }

    public Execution execution() {
        return execution;
    }

    public GraphData graph() {
        return execution.graph();
    }

    public Budget budget() {
        return execution.budget();
    }

    /** An argument; null if the call leaves it out. */
    public @Nullable Object value(int index) {
        return index < arguments.size() ? arguments.get(index) : null;
    }

    /** An argument that is not null. */
    public <T> T get(Class<T> type, int index) {
        return typed(type, procedure.inputs().get(index).name(), value(index));
    }

    /**
     * @param name of the argument or option, for the error
     */
    public <T> T typed(Class<T> type, String name, @Nullable Object value) {
        if (!type.isInstance(value)) {
            throw failure(
                    "Wrong type for '%s': expected %s, got %s."
                            .formatted(
                                    name,
                                    type.getSimpleName()
                                            .replace("Long", "Integer")
                                            .replace("Value", ""),
                                    ValueFormat.described(value)));
        }
        return type.cast(value);
    }

    /** The elements of an argument; null has none. */
    public List<?> list(int index) {
        return value(index) == null
                ? List.of()
                : value(index) instanceof Blob array
                        ? Lists.elements(array)
                        : get(List.class, index);
    }

    /** The entries of an argument; null has none. */
    public Map<String, @Nullable Object> map(int index) {
        Object value = value(index);
        return value == null ? Map.of() : Properties.all(value);
    }

    /** A map of options, of which none may be unknown. */
    public Options options(int index, String... known) {
        Map<String, @Nullable Object> values = map(index);
        for (String name : values.keySet()) {
            if (!List.of(known).contains(name)) {
                throw failure(
                        "The option '%.60s' is not supported. The options are %s."
                                .formatted(name, List.of(known)));
            }
        }
        return new Options(this, values);
    }

    /** The {@code config} argument of a call. */
    public record Options(Call call, Map<String, @Nullable Object> values) {
        public <T> T get(Class<T> type, String name, T otherwise) {
            return values.get(name) == null ? otherwise : call.typed(type, name, values.get(name));
        }

        /** A limit; without one, or for a negative one, the largest. */
        public long limit(String name, long otherwise) {
            long limit = get(Number.class, name, otherwise).longValue();
            return limit < 0 ? Long.MAX_VALUE : limit;
        }
    }

    /** An argument that is a node of the graph. */
    public NodeValue node(int index) {
        return nodes(get(NodeValue.class, index)).getFirst();
    }

    /** The nodes that a node, an id, an element id or a list of these stands for. */
    public List<NodeValue> nodes(@Nullable Object value) {
        return each(value)
                .map(each ->
                        each instanceof NodeValue node && !node.isVirtual()
                                ? node
                                : present(findNode(each), "node", each))
                .toList();
    }

    /** The same for relationships. */
    public List<RelationshipValue> relationships(@Nullable Object value) {
        return each(value)
                .map(each ->
                        each instanceof RelationshipValue relationship && !relationship.isVirtual()
                                ? relationship
                                : present(findRelationship(each), "relationship", each))
                .toList();
    }

    private Stream<?> each(@Nullable Object value) {
        List<?> values = value instanceof List<?> list ? list : Stream.ofNullable(value).toList();
        reserve(32L * values.size());
        return values.stream();
    }

    private <T> T present(@Nullable T entity, String kind, @Nullable Object id) {
        if (entity == null) {
            throw failure("The graph has no %s for %s.".formatted(kind, ValueFormat.described(id)));
        }
        return entity;
    }

    /** The node with an id or element id, or null. */
    public @Nullable NodeValue findNode(@Nullable Object id) {
        long found =
                find(
                        graph().nodes(_ -> true),
                        id,
                        graph()::nodeId,
                        graph()::numericNodeId,
                        budget());
        return found == GraphData.NONE ? null : new NodeValue(graph(), found);
    }

    /** The number of the node with an {@code id()} among some; else {@link GraphData#NONE}. */
    public static long findNumbered(GraphData graph, EntitySet nodes, long id, Budget budget) {
        return find(nodes, id, graph::nodeId, graph::numericNodeId, budget);
    }

    public @Nullable RelationshipValue findRelationship(@Nullable Object id) {
        long found =
                find(
                        graph().relationships(_ -> true),
                        id,
                        graph()::relationshipId,
                        graph()::numericRelationshipId,
                        budget());
        return found == GraphData.NONE ? null : new RelationshipValue(graph(), found);
    }

    private static long find(
            EntitySet entities,
            @Nullable Object id,
            LongFunction<String> elementId,
            LongUnaryOperator numericId,
            Budget budget) {
        return switch (id) {
            case String text ->
                    first(
                            entities.identified(text),
                            each -> elementId.apply(each).equals(text),
                            budget);
            case Long number ->
                    first(
                            entities.numbered(number),
                            each -> numericId.applyAsLong(each) == number,
                            budget);
            case null, default -> GraphData.NONE;
        };
    }

    private static long first(EntitySet.Cursor candidates, LongPredicate isWanted, Budget budget) {
        var page = new long[8];
        budget.batch(1);
        for (int count = candidates.next(page); count > 0; count = candidates.next(page)) {
            budget.batch(count);
            for (int i = 0; i < count; i++) {
                if (isWanted.test(page[i])) {
                    return page[i];
                }
            }
        }
        return GraphData.NONE;
    }

    /** The entities of a cursor, within the deadline. */
    public LongStream read(EntitySet.Cursor cursor) {
        var page = new long[64];
        budget().batch(page.length);
        return IntStream.generate(() -> cursor.next(page))
                .takeWhile(count -> count > 0)
                .boxed()
                .flatMapToLong(count -> {
                    budget().batch(count);
                    return Arrays.stream(page, 0, count);
                });
    }

    public RuntimeException failure(String sentence) {
        return CypherError.PROCEDURE_CALL_FAILED.of(procedure.name() + ": " + sentence);
    }

    /**
     * Makes the rows of a query those of a procedure with one column. One that only reads runs as
     * they are needed.
     */
    public void emitQuery(
            NestedQuery.Text text, boolean mayWrite, Function<MapValue, @Nullable Object> column) {
        var query =
                execution
                        .context()
                        .statement()
                        .queries()
                        .open(execution.context(), text, mayWrite ? execution.writer() : null);
        if (mayWrite) {
            try (query) {
                query.forEach(row -> emit(column.apply(row)));
                query.finish();
            }
            return;
        }
        stream(
                new Cursor() {
                    @Override
                    public boolean hasNext() {
                        return query.hasNext();
                    }

                    @Override
                    public List<@Nullable Object> next() {
                        List<@Nullable Object> row =
                                Collections.singletonList(column.apply(query.next()));
                        reserve(ValueSizes.of(row));
                        return row;
                    }

                    @Override
                    public void close() {
                        query.close();
                    }
                });
    }
}
