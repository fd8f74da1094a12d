package dev.hedgerow.cypher.execution;

import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.Counters;
import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.PropertyReader;
import dev.hedgerow.cypher.ValueVector;
import dev.hedgerow.cypher.Writes;
import dev.hedgerow.cypher.ast.Expression.Parameter;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.kernel.ResourceAccount;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One run of a query: its graph, parameters and limits. Used by one thread. */
public final class Execution {
    private static final int FIRST_ROWS = 64;

    private static final int ROWS_MIN = 4;

    /** Libraries for Neo4j look for the first two words. */
    private static final String EXPECTED =
            "Expected parameter(s): %s. Pass a value or null for each.";

    private final GraphData graph;
    private final Map<String, @Nullable Object> parameters;
    private final CallContext context;
    private final List<Slot> slots;
    private final List<PropertyKey> properties;
    private final @Nullable PropertyReader[] readers;
    private final @Nullable SubqueryRun[] subqueries;
    private final @Nullable ValueVector[] vectors;
    private final @Nullable Object[] values;
    private final PlanLayout layout;
    private final List<Runnable> stops = new ArrayList<>();
    private final List<Runnable> deferred = new ArrayList<>();
    private int rowsMax = Batch.CAPACITY;
    private boolean hasIndexOrder = true;
    private @Nullable Batch constants;
    private @Nullable Profile profile;
    private @Nullable CountedWriter writer;

    /** A property that the query reads. */
    public record PropertyKey(boolean ofNode, String name) {}

    public Execution(
            GraphData graph,
            Map<String, @Nullable Object> parameters,
            CallContext context,
            PlanLayout layout) {
        this.graph = graph;
        this.parameters = parameters;
        this.context = context;
        this.layout = layout;
        this.slots = layout.slots();
        this.properties = layout.properties();
        this.readers = new PropertyReader[properties.size()];
        this.subqueries = new SubqueryRun[layout.subqueries()];
        this.vectors = new ValueVector[layout.vectors()];
        this.values = new Object[layout.constants()];
    }

    /** An execution of the same query for another thread, which must not be a write. */
    public Execution forHelper(ResourceAccount account, Cancellation stop) {
        return new Execution(
                graph,
                parameters,
                context.with(budget().forHelper(account, stop), context.statement()),
                layout);
    }

    /** Counts the changes of this execution, which is a nested query, as those of another. */
    public void writeFor(CountedWriter outer) {
        writer = outer;
    }

    /** Registers what stops the helpers of an operator when the query ends, however it ends. */
    public void onEnd(Runnable stop) {
        stops.add(stop);
    }

    /** Registers a change that has to wait until all clauses have run. */
    public void afterLastClause(Runnable change) {
        deferred.add(change);
    }

    /** Makes these changes. */
    public void finish() {
        deferred.forEach(Runnable::run);
    }

    public void end() {
        stops.forEach(Runnable::run);
        stops.clear();
    }

    /** Records that a scan could not use the index whose order a later sort expects. */
    public void loseIndexOrder() {
        hasIndexOrder = false;
    }

    public boolean hasIndexOrder() {
        return hasIndexOrder;
    }

    public boolean isProfiled() {
        return profile != null;
    }

    /** Measures each step from now on. */
    public void profile(Profile measurements) {
        profile = measurements;
    }

    /** Adds to the details of a step in the profile, if there is one. */
    public void remark(Step step, String text) {
        if (profile != null) {
            profile.of(step).remarks().add(text);
        }
    }

    Operator measured(Step step, Operator operator) {
        return profile == null ? operator : profile.measured(step, operator);
    }

    public GraphData graph() {
        return graph;
    }

    public CallContext context() {
        return context;
    }

    public Budget budget() {
        return context.budget();
    }

    /**
     * An empty batch for the first rows of an operator. It has space for few rows, because most
     * queries of applications return few, and the memory of a full batch takes longer to clear than
     * such a query needs otherwise.
     */
    public Batch batch() {
        return batch(FIRST_ROWS);
    }

    /**
     * The batch for the next rows of an operator: the last one, a larger one if it was full, or a
     * smaller one after {@link #observe}.
     */
    public Batch next(Batch last) {
        last.reuse();
        boolean grows = last.wasFull() && last.capacity() < rowsMax;
        return grows || last.capacity() > rowsMax ? batch(rowsMax) : last;
    }

    /** Lets the batches of all operators shrink if the values of some rows were large. */
    void observe(int rows, long bytes) {
        if (bytes > Batch.BYTES_MAX) {
            int fitting = Integer.highestOneBit((int) ((long) rows * Batch.BYTES_MAX / bytes));
            rowsMax = Math.clamp(fitting, ROWS_MIN, rowsMax);
        }
    }

    /** An empty batch for a few rows of this query. */
    public Batch batch(int capacity) {
        return new Batch(slots.size(), capacity, budget()::reserve);
    }

    /** A batch for rows that an operator keeps and whose memory it counts itself. */
    public Batch storage(int capacity) {
        return new Batch(slots.size(), capacity, _ -> {});
    }

    /** A batch without variables, for expressions that are constant. */
    public Batch constants() {
        if (constants == null) {
            constants = batch(1);
        }
        return constants;
    }

    /** Slots by their numbers. */
    public List<Slot> slots(BitSet numbers) {
        return numbers.stream().mapToObj(slots::get).toList();
    }

    /** The changes of the graph, which count as memory; fails for a read-only graph. */
    public CountedWriter writer() {
        if (writer == null) {
            writer =
                    graph.writer()
                            .map(changes -> new CountedWriter(graph, changes, budget()))
                            .orElseThrow(() ->
                                    CypherError.UNSUPPORTED.of(
                                            "This graph is read-only for Cypher queries."));
        }
        return writer;
    }

    public Writes writes() {
        return writer == null ? Writes.NONE : writer.writes();
    }

    public Counters counters() {
        return writer == null ? Counters.NONE : writer.counters();
    }

    /** Grows with each change of the graph, so that what was read before can be known as stale. */
    public long changes() {
        return writer == null ? 0 : writer.changes();
    }

    /** The value of a parameter; fails when the request does not have it. */
    public @Nullable Object parameter(String name) {
        Object value = parameters.get(name);
        if (value == null && !parameters.containsKey(name)) {
            throw CypherError.MISSING_PARAMETER.of(EXPECTED.formatted(name));
        }
        return value;
    }

    /** Fails at the first parameter that has no value, and names all of them. */
    public static void requireParameters(
            List<Parameter> used, Map<String, ? extends @Nullable Object> given) {
        for (Parameter each : used) {
            if (!given.containsKey(each.name())) {
                String names =
                        used.stream()
                                .map(Parameter::name)
                                .filter(name -> !given.containsKey(name))
                                .collect(Collectors.joining(", "));
                throw CypherError.MISSING_PARAMETER.at(each.position(), EXPECTED.formatted(names));
            }
        }
    }

    /** All parameters of the request. */
    public Map<String, @Nullable Object> parameters() {
        return parameters;
    }

    /**
     * Reads a property.
     *
     * @param index of the property in the plan's layout
     */
    public PropertyReader reader(int index) {
        PropertyReader reader = readers[index];
        if (reader == null) {
            PropertyKey key = properties.get(index);
            reader =
                    key.ofNode()
                            ? graph.nodeProperty(key.name())
                            : graph.relationshipProperty(key.name());
            readers[index] = reader;
        }
        return reader;
    }

    /** Memory for the values of one expression. */
    public ValueVector vector(int index) {
        ValueVector vector = vectors[index];
        if (vector == null) {
            vector = new ValueVector();
            vectors[index] = vector;
        }
        return vector;
    }

    /** The value of a constant expression; null until it is kept. */
    public @Nullable Object constant(int index) {
        return values[index];
    }

    /** Keeps the value of a constant expression for all further rows. */
    public void keepConstant(int index, Object value) {
        values[index] = value;
    }

    /**
     * The operators of a subquery in an expression; they are created once and run for many rows.
     */
    public SubqueryRun subquery(int index, QueryPlan plan) {
        SubqueryRun run = subqueries[index];
        if (run == null) {
            run = new SubqueryRun(plan, this);
            subqueries[index] = run;
        }
        return run;
    }
}
