package dev.hedgerow.cypher.ast;

import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The common parts of {@code WITH} and {@code RETURN}: items, order, skip and limit.
 *
 * @param all whether {@code *} keeps all variables
 */
public record Projection(
        boolean distinct,
        boolean all,
        List<Item> items,
        List<SortItem> order,
        @Nullable Expression skip,
        @Nullable Expression limit,
        Position position) {
    public Projection {
        Predicate<String> outer = outer(all, items, order);
        items = items.stream().map(each -> each.withLocal(outer)).toList();
        List<Item> columns = items;
        order = order.stream().map(each -> byColumn(each.withLocal(outer), columns)).toList();
    }

    /**
     * In {@code RETURN p {.name}, p.age AS age ORDER BY p.age}, the map hides the variable, but the
     * criterion is still the second column, as in Neo4j.
     */
    private static SortItem byColumn(SortItem sort, List<Item> items) {
        if (sort.expression() instanceof Expression.Variable
                || items.stream().noneMatch(Item::projectsItsVariable)) {
            return sort;
        }
        return items.stream()
                .filter(each -> each.expression().equals(sort.expression()))
                .map(each ->
                        new SortItem(
                                new Expression.Variable(each.name(), each.position()),
                                sort.descending()))
                .findFirst()
                .orElse(sort);
    }

    /** Whether a name belongs to a column or to a variable outside of list comprehensions. */
    private static Predicate<String> outer(boolean all, List<Item> items, List<SortItem> order) {
        if (all) {
            return _ -> true;
        }
        var names = new HashSet<String>();
        for (Item item : items) {
            names.add(item.name());
            LocalVariables.addOuter(item.expression(), names);
        }
        order.forEach(item -> LocalVariables.addOuter(item.expression(), names));
        return names::contains;
    }

    /**
     * A column.
     *
     * @param name the alias, or the text of the expression
     */
    public record Item(Expression expression, String name, Position position) {
        private boolean projectsItsVariable() {
            return expression instanceof Expression.MapProjection map
                    && map.target().name().equals(name);
        }

        private Item withLocal(Predicate<String> outer) {
            return LocalVariables.isIn(expression)
                    ? new Item(LocalVariables.renamed(expression, outer), name, position)
                    : this;
        }
    }

    /** A criterion of {@code ORDER BY}. */
    public record SortItem(Expression expression, boolean descending) {
        private SortItem withLocal(Predicate<String> outer) {
            return LocalVariables.isIn(expression)
                    ? new SortItem(LocalVariables.renamed(expression, outer), descending)
                    : this;
        }
    }

    /** Whether a variable is a column; with {@code *}, all variables are. */
    public boolean isColumn(String name) {
        return all || items.stream().anyMatch(each -> each.name().equals(name));
    }

    /**
     * An expression in which projected expressions are replaced by the names of their columns. A
     * column hides a variable of the same name.
     */
    public Expression renamed(Expression expression) {
        return renamed(expression, _ -> false);
    }

    /**
     * The same for an expression with parts that are computed before the projection.
     *
     * @param kept whether an expression stays as it is
     */
    public Expression renamed(Expression expression, Predicate<Expression> kept) {
        return ExpressionTree.replace(
                LocalVariables.renamed(expression, outer(all, items, order)),
                each -> {
                    if (each instanceof Expression.Variable(String name, _) && isColumn(name)) {
                        return each;
                    }
                    for (Item item : items) {
                        if (item.expression().equals(each)
                                && !(each instanceof Expression.Literal)
                                && ExpressionTree.outerVariables(each).stream()
                                        .noneMatch(this::hides)) {
                            return new Expression.Variable(item.name(), item.position());
                        }
                    }
                    return kept.test(each) ? each : null;
                });
    }

    /** Whether a column gives a variable's name to another value. */
    private boolean hides(String name) {
        return items.stream()
                .anyMatch(each ->
                        each.name().equals(name)
                                && !(each.expression() instanceof Expression.Variable(String own, _)
                                        && own.equals(name)));
    }
}
