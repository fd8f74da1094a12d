package dev.hedgerow.columns.reference;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A random query on a {@link JoinGraph} of the shapes that the optimizer rewrites: trees and cycles
 * over several clauses, sargable predicates, joins on values, counts, distinct ends and top-k.
 */
final class JoinQuery implements GeneratedQuery {
    private final RandomChoices choices;
    private final int values;
    private final boolean isSmall;
    private final StringBuilder text = new StringBuilder();
    private final Map<String, GeneratedType> columns = new LinkedHashMap<>();

    /** The type of each node in scope. */
    private final Map<String, String> nodes = new LinkedHashMap<>();

    private final List<String> relationships = new ArrayList<>();
    private final List<String> joins = new ArrayList<>();
    private int names;
    private boolean ordered;

    /**
     * @param values properties are below it
     * @param isSmall whether the reference can afford Cartesian products and long paths
     */
    JoinQuery(RandomChoices choices, int values, boolean isSmall) {
        this.choices = choices;
        this.values = values;
        this.isSmall = isSmall;
        text.append("MATCH ");
        int links = choices.below(isSmall ? 5 : 4);
        String first = fresh(choices.oneIn(4) ? "B" : "A");
        text.append(links == 0 ? node(first) : link(first));
        for (int i = 1; i < links; i++) {
            separator();
            text.append(isSmall && choices.oneIn(6) ? unconnected() : link(anyNode()));
        }
        where();
        if (choices.oneIn(4)) {
            filteredProjection();
        }
        result();
    }

    @Override
    public String text() {
        return text.toString();
    }

    @Override
    public Map<String, GeneratedType> columns() {
        return columns;
    }

    @Override
    public boolean isOrdered() {
        return ordered;
    }

    /** Names are used again after a projection has dropped them. */
    private String fresh(String type) {
        int number = 0;
        while (nodes.containsKey("n" + number)) {
            number++;
        }
        nodes.put("n" + number, type);
        return "n" + number;
    }

    private String anyNode() {
        return choices.of(List.copyOf(nodes.keySet()));
    }

    private String node(String name) {
        return "("
                + name
                + choices.of(List.of(":" + nodes.get(name), ":" + nodes.get(name), "", ":Valued"))
                + ")";
    }

    private String link(String from) {
        String type =
                choices.oneIn(3) ? (nodes.get(from).equals("A") ? "B" : "A") : nodes.get(from);
        List<String> known =
                nodes.keySet().stream()
                        .filter(each -> nodes.get(each).equals(type) && !each.equals(from))
                        .toList();
        String to =
                !known.isEmpty() && choices.oneIn(3)
                        ? choices.of(known)
                        : choices.oneIn(25) && type.equals(nodes.get(from)) ? from : fresh(type);
        boolean same = type.equals(nodes.get(from));
        String inner =
                ":" + (choices.oneIn(8) ? "R|S" : !same ? "S" : type.equals("A") ? "R" : "T");
        String types = inner;
        if (same && choices.oneIn(5)) {
            if (choices.oneIn(3)) {
                inner = "p" + names + inner;
                joins.add("all(e IN p%d WHERE %s)".formatted(names++, bound("e.since")));
            }
            inner +=
                    choices.of(
                            isSmall
                                    ? List.of("*1..2", "*0..2", "*1..3", "*2..3", "*1..4")
                                    : List.of("*1..2", "*0..1"));
        } else if (choices.oneIn(5)) {
            relationships.add("r" + names++);
            inner = relationships.getLast() + inner;
        }
        if (!inner.contains("*0") && choices.oneIn(6)) {
            // divides by zero only for nodes that the link excludes
            joins.add(
                    "2 / COUNT { (%s)-[%s]-() } > 0"
                            .formatted(choices.oneIn(2) ? from : to, types));
        }
        boolean forwards = same ? choices.oneIn(2) : type.equals("B");
        return node(from)
                + (choices.oneIn(5) ? "-[%s]-" : forwards ? "-[%s]->" : "<-[%s]-").formatted(inner)
                + node(to);
    }

    private String unconnected() {
        String other = anyNode();
        String name = fresh(choices.of(List.of("A", "B")));
        if (!choices.oneIn(4)) {
            joins.add("%s.%s = %s.%s".formatted(name, number(), other, number()));
        }
        return choices.oneIn(2) ? node(name) : link(name);
    }

    private void separator() {
        int kind = choices.below(8);
        if (kind < 4) {
            text.append(", ");
            return;
        }
        where();
        if (kind == 4) {
            if (nodes.size() > 1 && choices.oneIn(2)) {
                nodes.remove(anyNode());
            }
            relationships.clear();
            text.append(choices.oneIn(5) ? " WITH DISTINCT " : " WITH ")
                    .append(String.join(", ", nodes.keySet()));
            where();
        }
        text.append(kind == 5 ? " OPTIONAL MATCH " : " MATCH ");
    }

    private void where() {
        var conjuncts = new ArrayList<>(joins);
        joins.clear();
        for (int i = choices.of(List.of(0, 0, 1, 1, 2)); i > 0; i--) {
            conjuncts.add(predicate(anyNode()));
        }
        text.append(conjuncts.isEmpty() ? "" : " WHERE " + String.join(" AND ", conjuncts));
    }

    private String number() {
        return choices.of(List.of("v", "w", "id"));
    }

    private String value() {
        return choices.oneIn(12)
                ? choices.of(List.of("null", "1.5", "2.0", "$integer", "$text"))
                : String.valueOf(choices.below(values));
    }

    private String predicate(String node) {
        return switch (choices.below(13)) {
            case 6 -> identity(node);
            case 7, 8 -> indirect(node + "." + number());
            case 9 ->
                    "%s.%s %s %s.%s"
                            .formatted(
                                    node,
                                    number(),
                                    choices.of(List.of("<", ">=", "<>")),
                                    anyNode(),
                                    number());
            case 0 ->
                    "(%s OR %s)"
                            .formatted(
                                    bound(node + "." + number()),
                                    bound((choices.oneIn(2) ? node : anyNode()) + "." + number()));
            case 1 ->
                    "%s.t %s '%s'"
                            .formatted(
                                    node,
                                    choices.of(
                                            List.of(
                                                    "=",
                                                    "STARTS WITH",
                                                    "CONTAINS",
                                                    "ENDS WITH",
                                                    ">=")),
                                    JoinGraph.text(choices.below(values))
                                            .substring(choices.oneIn(3) ? 6 : 0));
            case 2 ->
                    "%sEXISTS { (%s)%s(x) WHERE %s }"
                            .formatted(
                                    choices.oneIn(4) ? "NOT " : "",
                                    node,
                                    arrow(),
                                    bound("x." + number()));
            case 3 ->
                    choices.oneIn(2)
                            ? "COUNT { (%s)%s()%s } > 1"
                                    .formatted(
                                            node, arrow(), choices.oneIn(2) ? arrow() + "()" : "")
                            : "%s(%s)%s(%s)"
                                    .formatted(
                                            choices.oneIn(2) ? "NOT " : "",
                                            node,
                                            arrow(),
                                            choices.oneIn(2) ? anyNode() : ":B");
            case 4 ->
                    choices.oneIn(2)
                            ? node + " <> " + anyNode()
                            : "%s.%s %s"
                                    .formatted(
                                            node,
                                            number(),
                                            choices.of(List.of("IS NULL", "IS NOT NULL")));
            case 5 ->
                    bound(
                            relationships.isEmpty()
                                    ? node + ".id"
                                    : choices.of(relationships) + ".since");
            default -> bound(node + "." + number());
        };
    }

    private String identity(String node) {
        String id = "'%s[%d]'".formatted(choices.of(List.of("A", "B")), choices.below(values));
        if (relationships.size() > 1 && choices.oneIn(2)) {
            return choices.of(List.of("%s = %s", "elementId(%s) = elementId(%s)"))
                    .formatted(relationships.getFirst(), relationships.getLast());
        }
        return switch (choices.below(4)) {
            case 0 -> node + " = " + anyNode();
            case 1 -> "%s IN [%s, %s, null]".formatted(node, anyNode(), anyNode());
            case 2 -> "elementId(%s) = %s".formatted(node, id);
            default -> "elementId(%s) IN [elementId(%s), %s, 1]".formatted(node, anyNode(), id);
        };
    }

    /** A predicate from which a bound has to be derived. */
    private String indirect(String property) {
        String guard =
                choices.of(
                        List.of(
                                "$integer IS NULL",
                                "$integer IS NOT NULL",
                                "$text < 1",
                                bound(anyNode() + ".v")));
        return switch (choices.below(8)) {
            case 0, 1 -> "(%s OR %s)".formatted(guard, bound(property));
            case 2 ->
                    "%s >= coalesce(%s, %s)"
                            .formatted(property, choices.oneIn(2) ? "null" : value(), property);
            case 3 ->
                    "CASE WHEN %s THEN %s ELSE %s END"
                            .formatted(
                                    guard,
                                    choices.of(List.of("true", "null", bound(property))),
                                    choices.oneIn(3) ? "false" : bound(property));
            case 4 -> "coalesce(%s, %s)".formatted(bound(property), choices.oneIn(2));
            case 5 ->
                    "NOT (%s <> %s %s %s <> %s)"
                            .formatted(
                                    property,
                                    value(),
                                    choices.of(List.of("AND", "OR")),
                                    property,
                                    value());
            case 6 -> "(%s) = %s".formatted(bound(property), choices.oneIn(2));
            default ->
                    "[1, %s] IN [[1, %s], [%s, %s], [1]]"
                            .formatted(property, value(), value(), value());
        };
    }

    private String arrow() {
        return choices.of(
                List.of("-[:R]->", "<-[:R]-", "-[:S]->", "<-[:S]-", "-[:T]-", "-[:R|S]->"));
    }

    private String bound(String property) {
        return switch (choices.below(6)) {
            case 0 ->
                    "%s IN [%s]"
                            .formatted(
                                    property,
                                    Stream.generate(this::value)
                                            .limit(choices.oneIn(2) ? 2 : 9)
                                            .collect(Collectors.joining(", ")));
            case 1 -> "%s < %s <= %s".formatted(value(), property, value());
            case 2 -> "%s %s %s".formatted(value(), choices.of(List.of("<", ">=", "=")), property);
            default ->
                    "%s %s %s"
                            .formatted(
                                    property,
                                    choices.of(List.of("=", "=", "<", "<=", ">", ">=")),
                                    value());
        };
    }

    /** A predicate on an alias, which a limit or an aggregate must keep from moving. */
    private void filteredProjection() {
        String node = anyNode();
        nodes.keySet().retainAll(List.of(node));
        String property = number();
        text.append(
                switch (choices.below(3)) {
                    case 0 -> " WITH %s, %s.%s AS p".formatted(node, node, property);
                    case 1 ->
                            " WITH %s, %s.%s AS p ORDER BY %s.id, %s:A LIMIT 3"
                                    .formatted(node, node, property, node, node);
                    default -> " WITH %s, count(*) AS p".formatted(node);
                });
        text.append(" WHERE ").append(choices.oneIn(4) ? "p IS NULL" : bound("p"));
    }

    private void result() {
        String node = anyNode();
        String other = anyNode();
        List<String> items =
                switch (choices.below(10)) {
                    case 0, 1 -> List.of("count(*)");
                    case 2 -> List.of(node + ".t", "count(" + other + ")", "max(" + other + ".w)");
                    case 3 -> List.of(node + ".id", node + ".t", "count(*)");
                    case 4 -> List.of("count(DISTINCT " + node + ")", "min(" + other + ".w)");
                    case 5 -> List.of("DISTINCT " + node + ".id", other + ".id");
                    case 6 ->
                            List.of(
                                    node + ".t",
                                    other + ".w",
                                    choices.of(List.of("sum(", "avg(")) + other + ".v)");
                    case 7 -> nodes.keySet().stream().map(each -> each + ".id").toList();
                    default -> {
                        ordered = true;
                        yield List.of(
                                node + "." + choices.of(List.of("v", "t", "id")), other + ".w");
                    }
                };
        var named = new ArrayList<String>();
        for (String item : items) {
            named.add(item + " AS c" + columns.size());
            columns.put("c" + columns.size(), GeneratedType.MIXED);
        }
        text.append(" RETURN ").append(String.join(", ", named));
        if (ordered) {
            text.append(
                    " ORDER BY c0%s, c1 SKIP %d LIMIT %d"
                            .formatted(
                                    choices.oneIn(2) ? " DESC" : "",
                                    choices.below(2),
                                    choices.of(List.of(1, 3, 63, 70, 0))));
        }
    }
}
