package dev.hedgerow.cypher.gq;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.GraphVocabulary.DeclaredProperty;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.Projection;
import dev.hedgerow.cypher.ast.UnaryOperator;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.function.ScalarFunction;
import dev.hedgerow.cypher.gq.Syntax.Value;
import dev.hedgerow.kernel.HedgerowException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Translates {@code match}, {@code return}, {@code order} and {@code limit}. */
final class ReadTranslator {
    private final Context context;
    private final Syntax.Read read;
    private final BlockTranslator match;
    private final Ids ids;
    private final Map<String, Value> aliases = new HashMap<>();
    private final Set<Value> aggregates = new HashSet<>();
    private final Position position;

    /** The ranking call of the query, which is its first order key. */
    private final Syntax.@Nullable Call rankCall;

    private SearchTranslator.@Nullable Rank rank;

    private record Column(String name, Position position, Term term, boolean isAggregate) {}

    ReadTranslator(Context context, Syntax.Read read) {
        this.context = context;
        this.read = read;
        this.match = new BlockTranslator(context, null, read.match());
        this.ids = new Ids(context);
        this.position = read.match().start().position();
        for (Syntax.Item item : read.items()) {
            if (item.alias() != null) {
                aliases.putIfAbsent(item.alias().text(), resolved(item.value()));
            }
        }
        this.rankCall =
                !read.order().isEmpty()
                                && resolved(read.order().getFirst().value())
                                        instanceof Syntax.Call call
                                && SearchTranslator.RANKS.contains(call.at().text())
                        ? call
                        : null;
    }

    /**
     * The value of an alias. Only a whole item or order key can be one, so nothing is copied
     * repeatedly.
     */
    private Value resolved(Value value) {
        return value instanceof Syntax.Name(Token name)
                ? aliases.getOrDefault(name.text(), value)
                : value;
    }

    List<Clause> clauses() {
        List<Clause> pattern = match.clauses(rankCall == null);
        var clauses = new ArrayList<>(context.prelude());
        var kept = new ArrayList<Expression.Variable>();
        if (rankCall != null) {
            boolean isTop =
                    match.isWholeType()
                            && !read.distinct()
                            && read.order().size() == 1
                            && read.order().getFirst().direction() == null
                            && read.order().getFirst().value() instanceof Syntax.Call
                            && read.items().stream().allMatch(item -> isPlain(item.value()));
            rank =
                    new SearchTranslator(context, new ValueTranslator(context, match.scope()))
                            .rank(
                                    rankCall,
                                    match.isWholeType() ? List.of() : pattern,
                                    read.limit(),
                                    isTop);
            clauses.addAll(rank.clauses());
            kept.add(rank.score());
        }
        clauses.addAll(pattern);
        clauses.addAll(match.withoutRepetitions(kept));
        List<Column> columns = columns();
        if (read.distinct() || columns.stream().anyMatch(Column::isAggregate)) {
            clauses.addAll(grouped(columns));
        } else {
            clauses.add(result(columns, order()));
        }
        return clauses;
    }

    /** Whether an item certainly has no aggregate. */
    private boolean isPlain(Value item) {
        return item instanceof Syntax.Variable
                || item instanceof Syntax.Property
                || item.equals(rankCall);
    }

    private Term term(Value value) {
        return new ValueTranslator(context, match.scope(), this::special).term(resolved(value));
    }

    private @Nullable Term special(Value value) {
        if (!(value instanceof Syntax.Call call)) {
            return null;
        }
        if (rank != null && call.equals(rankCall)) {
            return new Term(rank.score(), Type.FLOAT);
        }
        if (SearchTranslator.FILTERS.contains(call.at().text())) {
            throw call.at()
                    .error(
                            CypherError.UNSUPPORTED,
                            "%s is a filter, which belongs in 'match'. To get a relevance score, use 'bm25'.",
                            call.at());
        }
        if (!ValueTranslator.AGGREGATES.contains(call.at().text())) {
            return null;
        }
        aggregates.add(call);
        return new ValueTranslator(context, match.scope(), this::inAggregate).aggregate(call);
    }

    private @Nullable Term inAggregate(Value value) {
        return value instanceof Syntax.Call call
                        && ValueTranslator.AGGREGATES.contains(call.at().text())
                ? null
                : special(value);
    }

    private List<Column> columns() {
        var columns = new LinkedHashMap<String, Column>();
        for (Syntax.Item item : read.items()) {
            aggregates.clear();
            Term term = term(item.value());
            Token at = item.alias() == null ? item.value().at() : item.alias();
            String name = item.alias() == null ? name(item.value()) : at.text();
            if (term.type().kind() == Type.Kind.EDGE) {
                throw at.error(
                        CypherError.INVALID_ARGUMENT_TYPE,
                        "A relationship cannot be returned as a whole. Return its properties, or its @id.");
            }
            if (read.distinct() && !aggregates.isEmpty()) {
                throw at.error(
                        CypherError.INVALID_AGGREGATION,
                        "'return distinct' cannot have aggregates.");
            }
            if (columns.put(name, new Column(name, at.position(), term, !aggregates.isEmpty()))
                    != null) {
                throw at.error(
                        CypherError.COLUMN_NAME_CONFLICT,
                        "Two columns have the name '%s'. Rename one with 'as'.",
                        name);
            }
        }
        return List.copyOf(columns.values());
    }

    /**
     * The name of a column without an alias. As in OmniGraph, an aggregate has that of its
     * argument.
     */
    private static String name(Value value) {
        return switch (value) {
            case Syntax.Property(Token variable, Token name) -> variable.text() + "." + name.text();
            case Syntax.Call call when ValueTranslator.AGGREGATES.contains(call.at().text()) ->
                    name(call.arguments().getFirst());
            case Syntax.Variable _, Syntax.Name _, Syntax.Call _ -> value.at().text();
            case Syntax.Constant _, Syntax.ListOf _ -> "literal";
            case Syntax.Logical _, Syntax.Test _, Syntax.Not _, Syntax.IsNull _ ->
                    throw value.at()
                            .error(
                                    CypherError.NO_EXPRESSION_ALIAS,
                                    "A condition in 'return' needs a name. Add 'as name'.");
        };
    }

    /** The order of rows that are not grouped. The ids of the variables make it total. */
    private List<Projection.SortItem> order() {
        var order = new LinkedHashSet<Projection.SortItem>();
        for (Syntax.SortKey key : read.order()) {
            aggregates.clear();
            Term term = sortable(key);
            if (!aggregates.isEmpty()) {
                throw notReturned(key);
            }
            addKey(order, term, isDescending(key));
        }
        if (!read.order().isEmpty()) {
            match.variables().stream()
                    .filter(each -> !each.isAnonymous())
                    .forEach(each -> addKey(order, ids.of(each, position), false));
        }
        return List.copyOf(order);
    }

    private Term sortable(Syntax.SortKey key) {
        Term term = term(key.value());
        if (!term.type().isOrdered() && term.type().kind() != Type.Kind.NODE) {
            throw key.value()
                    .at()
                    .error(
                            CypherError.INVALID_ARGUMENT_TYPE,
                            "Cannot order by values of type %s.",
                            term.type());
        }
        return term;
    }

    /** A ranking call without a direction puts the best row first. */
    private boolean isDescending(Syntax.SortKey key) {
        Token direction = key.direction();
        return direction == null
                ? rank != null && key.value().equals(rankCall) && !rank.isDistance()
                : direction.is("desc");
    }

    /** Null is the smallest value, whereas in Cypher it is the largest. A node sorts by its id. */
    private void addKey(Set<Projection.SortItem> order, Term term, boolean descending) {
        if (term.isConstant()) {
            return;
        }
        Entity entity = term.entity();
        Expression value =
                term.isEntity() && entity != null
                        ? ids.of(term.expression(), entity.types(), position)
                        : term.expression();
        if (term.type().nullable()) {
            order.add(
                    new Projection.SortItem(
                            Ast.unary(UnaryOperator.IS_NOT_NULL, value, position), descending));
        }
        order.add(new Projection.SortItem(value, descending));
    }

    private static HedgerowException notReturned(Syntax.SortKey key) {
        return key.value()
                .at()
                .error(
                        CypherError.INVALID_AGGREGATION,
                        "With aggregates or 'distinct', an order key must be an item of 'return'.");
    }

    /**
     * Groups the rows, then sorts by the keys of the text and by the group key. Constants are no
     * part of that key.
     */
    private List<Clause> grouped(List<Column> columns) {
        var items = new ArrayList<Projection.Item>();
        var projected = new LinkedHashMap<Expression, Term>();
        var result = new ArrayList<Column>();
        for (Column column : columns) {
            Term term = column.term();
            if (!term.isConstant() && !projected.containsKey(term.expression())) {
                Expression.Variable variable = context.variable("column", column.position());
                items.add(Ast.item(term.expression(), variable));
                projected.put(term.expression(), new Term(variable, term.type(), term.entity()));
            }
            result.add(
                    new Column(
                            column.name(),
                            column.position(),
                            projected.getOrDefault(term.expression(), term),
                            column.isAggregate()));
        }
        if (items.isEmpty()) {
            items.add(Ast.item(Ast.literal(true), context.variable("row", position)));
        }
        var order = new LinkedHashSet<Projection.SortItem>();
        for (Syntax.SortKey key : read.order()) {
            Term term = sortable(key);
            // a ranking that is not returned only selects the rows that are grouped
            if (projected.containsKey(term.expression())) {
                addKey(order, projected.get(term.expression()), isDescending(key));
            } else if (!term.isConstant() && !key.value().equals(rankCall)) {
                throw notReturned(key);
            }
        }
        if (!read.order().isEmpty()) {
            result.stream()
                    .filter(each -> !each.isAggregate())
                    .forEach(each -> addKey(order, each.term(), false));
        }
        return List.of(
                new Clause.With(Ast.projection(read.distinct(), items), null),
                result(result, List.copyOf(order)));
    }

    private Clause result(List<Column> columns, List<Projection.SortItem> order) {
        List<Projection.Item> items =
                columns.stream()
                        .map(each -> new Projection.Item(shown(each), each.name(), each.position()))
                        .toList();
        return new Clause.Return(
                new Projection(
                        false,
                        false,
                        items,
                        order,
                        null,
                        read.limit() == null ? null : Ast.literal(read.limit()),
                        position));
    }

    private Expression shown(Column column) {
        Term term = column.term();
        Entity node = term.entity();
        if (node == null || !term.isEntity()) {
            return term.expression();
        }
        var names = new ArrayList<>(List.of("@id"));
        var values =
                new ArrayList<>(
                        List.of(ids.of(term.expression(), node.types(), column.position())));
        for (DeclaredProperty property : node.type().properties()) {
            Type.Kind kind = Type.of(property).kind();
            if (kind != Type.Kind.BLOB && kind != Type.Kind.VECTOR) {
                names.add(property.name());
                values.add(
                        new Expression.PropertyAccess(
                                term.expression(), property.name(), column.position()));
            }
        }
        return Ast.apply(new NodeObject(names), column.position(), values);
    }

    /** A map of the arguments that are not null. */
    private record NodeObject(List<String> names) implements ScalarFunction.Body {
        @Override
        public Object call(CallContext context, @Nullable Object[] arguments) {
            var object = new LinkedHashMap<String, Object>();
            for (int i = 0; i < arguments.length; i++) {
                Object value = arguments[i];
                if (value != null) {
                    object.put(names.get(i), value);
                }
            }
            return object;
        }
    }
}
