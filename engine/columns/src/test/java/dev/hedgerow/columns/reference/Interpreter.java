package dev.hedgerow.columns.reference;

import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.Projection;
import dev.hedgerow.cypher.ast.Projection.Item;
import dev.hedgerow.cypher.ast.Projection.SortItem;
import dev.hedgerow.cypher.ast.Query;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.semantic.Aggregates;
import dev.hedgerow.cypher.value.Comparisons;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Executes the syntax tree of a query clause by clause and row by row, in the way that openCypher
 * describes them. It has no plan, no batches and no indexes, so that it is easy to see that it is
 * right.
 */
final class Interpreter {
    private final ReferenceGraph graph;
    private final Set<Mutant> mistakes;
    private final Evaluation evaluation;
    private final PatternSearch patterns;
    private final int workMax;
    private int work;

    /** The query needs too much time without a plan. */
    static final class TooLarge extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /**
     * @param workMax steps after which it gives up with {@link TooLarge}
     */
    Interpreter(
            ReferenceGraph graph,
            Map<String, @Nullable Object> parameters,
            CallContext context,
            Set<Mutant> mistakes,
            int workMax) {
        this.graph = graph;
        this.workMax = workMax;
        this.mistakes = mistakes;
        this.evaluation = new Evaluation(this, parameters, context);
        this.patterns = new PatternSearch(this, evaluation);
    }

    ReferenceGraph graph() {
        return graph;
    }

    boolean makes(Mutant mistake) {
        return mistakes.contains(mistake);
    }

    void work() {
        if (++work > workMax) {
            throw new TooLarge();
        }
    }

    PatternSearch patterns() {
        return patterns;
    }

    /** The rows of a whole query. */
    List<Row> rows(Query query) {
        return rows(query, _ -> Row.EMPTY, false);
    }

    /**
     * The rows of a query or subquery.
     *
     * @param start the row with which each part begins
     * @param stays whether its variables stay in scope after a {@code WITH}
     */
    List<Row> rows(Query query, Function<Query.Part, Row> start, boolean stays) {
        var all = new ArrayList<Row>();
        for (Query.Part part : query.parts()) {
            List<Row> rows = List.of(start.apply(part));
            for (Clause clause : part.clauses()) {
                rows = apply(clause, rows);
                if (stays && clause instanceof Clause.With) {
                    rows =
                            rows.stream()
                                    .map(row -> start.apply(part).withAll(row.values()))
                                    .toList();
                }
            }
            all.addAll(rows);
        }
        boolean distinct =
                query.distinct()
                        && query.parts().size() > 1
                        && !makes(Mutant.UNION_KEEPS_EQUAL_ROWS);
        return distinct ? distinct(all) : all;
    }

    private List<Row> apply(Clause clause, List<Row> rows) {
        if (clause instanceof Clause.With(Projection projection, Expression where)) {
            return project(projection, where, rows);
        }
        if (clause instanceof Clause.Return(Projection projection)) {
            return project(projection, null, rows);
        }
        var results = new ArrayList<Row>();
        for (Row row : rows) {
            work();
            switch (clause) {
                case Clause.Match match -> results.addAll(match(match, row));
                case Clause.Unwind(Expression list, Variable variable) -> {
                    Object value = evaluation.value(list, row);
                    for (Object each : value == null ? List.of() : (List<?>) value) {
                        results.add(row.with(variable.name(), each));
                    }
                }
                case Clause.CallSubquery call -> results.addAll(call(call, row));
                default -> throw new IllegalArgumentException(clause.toString());
            }
        }
        return results;
    }

    private List<Row> match(Clause.Match match, Row row) {
        List<Row> found =
                patterns.find(match.patterns(), row).stream()
                        .filter(each -> evaluation.holds(match.where(), each))
                        .toList();
        if (!found.isEmpty() || !match.optional() || makes(Mutant.OPTIONAL_MATCH_DROPS_ROWS)) {
            return found;
        }
        var nulls = new HashMap<String, @Nullable Object>();
        match.patterns().stream()
                .flatMap(pattern -> pattern.variables())
                .filter(name -> !row.has(name))
                .forEach(name -> nulls.put(name, null));
        return List.of(row.withAll(nulls));
    }

    private List<Row> call(Clause.CallSubquery call, Row row) {
        List<Row> found =
                rows(call.query(), part -> imported(call, part, row), call.scope() != null);
        if (found.isEmpty() && call.optional()) {
            var last = (Clause.Return) call.query().parts().getFirst().clauses().getLast();
            var nulls = new HashMap<String, @Nullable Object>();
            last.projection().items().forEach(item -> nulls.put(item.name(), null));
            return List.of(row.withAll(nulls));
        }
        return found.stream().map(each -> row.withAll(each.values())).toList();
    }

    /** Each part of a union imports variables of its own. */
    private static Row imported(Clause.CallSubquery call, Query.Part part, Row row) {
        if (call.importsAll()) {
            return row;
        }
        if (call.scope() != null) {
            var values = new HashMap<String, @Nullable Object>();
            call.scope().forEach(each -> values.put(each.name(), row.get(each.name())));
            return Row.of(values);
        }
        boolean imports =
                part.clauses().getFirst() instanceof Clause.With(Projection projection, _)
                        && projection.items().stream()
                                .allMatch(each -> each.expression() instanceof Variable);
        return imports ? row : Row.EMPTY;
    }

    private List<Row> project(Projection projection, @Nullable Expression where, List<Row> input) {
        boolean grouped =
                projection.items().stream().anyMatch(each -> Aggregates.isIn(each.expression()));
        boolean distinct = projection.distinct() && !makes(Mutant.DISTINCT_IGNORED);
        var columns = new ArrayList<Row>();
        for (Row row : grouped ? groups(projection, input) : input) {
            columns.add(columns(projection, row, grouped || projection.distinct()));
        }
        List<Row> rows = distinct ? distinct(columns) : columns;
        if (makes(Mutant.LIMIT_BEFORE_ORDER)) {
            rows = sorted(projection.order(), part(projection, rows));
        } else {
            rows = part(projection, sorted(projection.order(), rows));
        }
        return rows.stream()
                .filter(row -> evaluation.holds(where, row))
                .map(row -> Row.of(only(row.values(), names(projection, row))))
                .toList();
    }

    /** A row for each group, which has the values of the first row in the group. */
    private List<Row> groups(Projection projection, List<Row> input) {
        List<Item> keys =
                projection.items().stream()
                        .filter(each -> !Aggregates.isIn(each.expression()))
                        .toList();
        var groups = new LinkedHashMap<List<Object>, List<Row>>();
        if (keys.isEmpty() && !projection.all()) {
            groups.put(List.of(), new ArrayList<>());
        }
        for (Row row : input) {
            var key = new ArrayList<Object>();
            keys.forEach(each -> key.add(DistinctKey.of(evaluation.value(each.expression(), row))));
            if (projection.all()) {
                new TreeMap<>(row.values())
                        .forEach((name, value) -> {
                            if (!name.startsWith(" ")) {
                                key.add(DistinctKey.of(value));
                            }
                        });
            }
            if (!makes(Mutant.NULL_IS_NO_GROUP) || !key.contains(DistinctKey.of(null))) {
                groups.computeIfAbsent(key, _ -> new ArrayList<>()).add(row);
            }
        }
        return groups.values().stream()
                .map(rows ->
                        new Row(
                                rows.isEmpty() ? Map.of() : rows.getFirst().values(),
                                Map.of(),
                                rows))
                .toList();
    }

    /**
     * Computes the columns. Without groups and DISTINCT, the old variables stay visible until the
     * end of the clause.
     */
    private Row columns(Projection projection, Row row, boolean columnsOnly) {
        var columns = new HashMap<String, @Nullable Object>();
        if (projection.all()) {
            row.values()
                    .forEach((name, value) -> {
                        if (!name.startsWith(" ")) {
                            columns.put(name, value);
                        }
                    });
        }
        var projected = new HashMap<Expression, @Nullable Object>();
        for (Item item : projection.items()) {
            Object value = evaluation.value(item.expression(), row);
            columns.put(item.name(), value);
            projected.put(item.expression(), value);
        }
        projected
                .keySet()
                .removeIf(each ->
                        each instanceof Literal
                                || (each instanceof Variable(String name, _)
                                        && columns.containsKey(name)));
        var visible = new HashMap<>(columnsOnly ? Map.of() : row.values());
        visible.putAll(columns);
        return new Row(visible, projected, row.group());
    }

    private static Collection<String> names(Projection projection, Row row) {
        if (projection.all()) {
            return row.values().keySet().stream().filter(name -> !name.startsWith(" ")).toList();
        }
        return projection.items().stream().map(Item::name).toList();
    }

    private static Map<String, @Nullable Object> only(
            Map<String, @Nullable Object> values, Collection<String> names) {
        var some = new HashMap<String, @Nullable Object>();
        names.forEach(name -> some.put(name, values.get(name)));
        return some;
    }

    private static List<Row> distinct(List<Row> rows) {
        var seen = new HashSet<Object>();
        return rows.stream()
                .filter(row -> {
                    var key = new HashMap<String, Object>();
                    row.values().forEach((name, value) -> key.put(name, DistinctKey.of(value)));
                    return seen.add(key);
                })
                .toList();
    }

    private List<Row> sorted(List<SortItem> order, List<Row> rows) {
        if (order.isEmpty()) {
            return rows;
        }
        record Sorted(Row row, List<@Nullable Object> keys) {}
        var sorted = new ArrayList<Sorted>();
        for (Row row : rows) {
            var keys = new ArrayList<@Nullable Object>();
            order.forEach(each -> keys.add(evaluation.value(each.expression(), row)));
            sorted.add(new Sorted(row, keys));
        }
        sorted.sort((left, right) -> {
            for (int i = 0; i < order.size(); i++) {
                Object first = left.keys().get(i);
                Object second = right.keys().get(i);
                int compared = Comparisons.order(first, second);
                if (makes(Mutant.NULLS_FIRST) && (first == null || second == null)) {
                    compared = -compared;
                }
                if (compared != 0) {
                    return order.get(i).descending() ? -compared : compared;
                }
            }
            return 0;
        });
        return sorted.stream().map(Sorted::row).toList();
    }

    private List<Row> part(Projection projection, List<Row> rows) {
        long skip = count(projection.skip(), 0);
        long limit = count(projection.limit(), Long.MAX_VALUE);
        return rows.stream().skip(skip).limit(limit).toList();
    }

    private long count(@Nullable Expression expression, long otherwise) {
        return expression == null ? otherwise : (Long) evaluation.value(expression, Row.EMPTY);
    }
}
