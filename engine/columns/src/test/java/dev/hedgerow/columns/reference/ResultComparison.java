package dev.hedgerow.columns.reference;

import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphHistory;
import dev.hedgerow.cypher.IdleCpus;
import dev.hedgerow.cypher.MemoryGraph;
import dev.hedgerow.cypher.MemorySpill;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.QueryLimits;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.SpillSpace;
import dev.hedgerow.cypher.ast.Query;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.function.StatementContext;
import dev.hedgerow.cypher.parser.CypherParser;
import dev.hedgerow.cypher.plan.NestedQueries;
import dev.hedgerow.cypher.procedure.Procedures;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Runs a query in the engine and in the reference, and compares the rows. */
final class ResultComparison {
    private static final QueryLimits LIMITS = new QueryLimits(Duration.ofMinutes(1), 256L << 20);

    private final Environment environment = Environment.system();
    private final Cypher cypher = new Cypher(environment);

    private final int workMax;

    /**
     * @param workMax the steps after which the reference gives up
     */
    ResultComparison(int workMax) {
        this.workMax = workMax;
    }

    /** What both returned; {@code skipped} when the reference needs too much time. */
    record Outcome(
            List<String> engine,
            List<String> reference,
            boolean skipped,
            List<List<@Nullable Object>> plan) {
        boolean isEqual() {
            return engine.equals(reference);
        }
    }

    /**
     * Compares the rows of a query.
     *
     * @param planned the graph that the plan is made for; a plan is right for all graphs
     */
    Outcome run(
            GeneratedQuery query,
            GraphData planned,
            GraphData data,
            ReferenceGraph plain,
            Set<Mutant> mistakes) {
        List<String> reference;
        try {
            reference = reference(query, plain, mistakes);
        } catch (Interpreter.TooLarge _) {
            return new Outcome(List.of(), List.of(), true, List.of());
        }
        var plan = new ArrayList<List<@Nullable Object>>();
        return new Outcome(engine(query, planned, data, plan), reference, false, plan);
    }

    private List<String> engine(
            GeneratedQuery query,
            GraphData planned,
            GraphData data,
            List<List<@Nullable Object>> plan) {
        var rows = new ArrayList<String>();
        try {
            PreparedQuery prepared = cypher.prepare(query.text(), planned);
            plan.addAll(prepared.plan());
            List<GeneratedType> kinds =
                    prepared.columns().stream().map(query.columns()::get).toList();
            prepared.run(
                    data,
                    nullable(RandomQuery.parameters()),
                    new QueryLimits(
                            LIMITS.timeout(),
                            LIMITS.maxBytes(),
                            new Cancellation(),
                            new IdleCpus(2),
                            // every operator of every second query spills
                            query.text().length() % 2 == 0
                                    ? new MemorySpill(MemorySpill.ALWAYS)
                                    : SpillSpace.NONE),
                    values -> rows.add(text(values, kinds)));
        } catch (HedgerowException e) {
            return List.of("error: " + e.getMessage());
        } catch (RuntimeException e) {
            return List.of("crash: " + e + " at " + e.getStackTrace()[0]);
        }
        return ordered(query, rows);
    }

    private List<String> reference(
            GeneratedQuery query, ReferenceGraph plain, Set<Mutant> mistakes) {
        var budget =
                new Budget(
                        environment.clock(),
                        environment.clock().deadline(LIMITS.timeout()),
                        LIMITS.maxBytes());
        var context =
                new CallContext(
                        new MemoryGraph(),
                        budget,
                        environment.clock(),
                        environment.random(),
                        new StatementContext(
                                "",
                                Dbms.NONE,
                                GraphHistory.NONE,
                                new NestedQueries(Procedures.STANDARD),
                                budget));
        try {
            Query parsed = CypherParser.parse(query.text(), budget).statement().query();
            var interpreter =
                    new Interpreter(
                            plain, nullable(RandomQuery.parameters()), context, mistakes, workMax);
            var rows = new ArrayList<String>();
            for (Row row : interpreter.rows(parsed)) {
                var values = new ArrayList<@Nullable Object>();
                query.columns().keySet().forEach(name -> values.add(row.get(name)));
                rows.add(text(values, List.copyOf(query.columns().values())));
            }
            return ordered(query, rows);
        } catch (HedgerowException e) {
            return List.of("error: " + e.getMessage());
        }
    }

    private static Map<String, @Nullable Object> nullable(Map<String, Object> parameters) {
        return new TreeMap<>(parameters);
    }

    private static List<String> ordered(GeneratedQuery query, List<String> rows) {
        if (!query.isOrdered()) {
            Collections.sort(rows);
        }
        return rows;
    }

    private static String text(List<@Nullable Object> values, List<GeneratedType> kinds) {
        var text = new StringBuilder();
        for (int i = 0; i < values.size(); i++) {
            text.append(i == 0 ? "" : ", ").append(text(values.get(i), kinds.get(i)));
        }
        return text.toString();
    }

    private static String text(@Nullable Object value, GeneratedType kind) {
        return switch (value) {
            case null -> "null";
            case Double number when Double.isFinite(number) && kind != GeneratedType.MAP -> {
                // the order of a sum decides about its last digits
                String digits =
                        new BigDecimal(number)
                                .round(new MathContext(9))
                                .stripTrailingZeros()
                                .toPlainString();
                yield kind == GeneratedType.FLOAT ? digits + "f" : digits;
            }
            case BigDecimal number -> number.stripTrailingZeros().toPlainString();
            case NodeValue node -> "(" + node.property("uid") + ")";
            case RelationshipValue relationship -> "[" + relationship.property("rid") + "]";
            case PathValue path when kind == GeneratedType.SOME_PATH ->
                    "path of " + path.relationships().size();
            case PathValue path ->
                    text(path.nodes(), kind) + " by " + text(path.relationships(), kind);
            case List<?> list -> {
                var texts = new ArrayList<String>();
                list.forEach(each -> texts.add(text(each, kind)));
                if (kind == GeneratedType.BAG) {
                    Collections.sort(texts);
                }
                yield texts.toString();
            }
            case Map<?, ?> map -> {
                var texts = new TreeMap<String, String>();
                map.forEach((key, each) -> texts.put(String.valueOf(key), text(each, kind)));
                yield texts.toString();
            }
            case ZonedDateTime time -> time.toInstant().toString();
            case String text -> "'" + text + "'";
            default -> value.toString();
        };
    }
}
