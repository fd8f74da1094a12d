package dev.hedgerow.columns.reference;

import dev.hedgerow.columns.reference.RandomQuery.Variable;
import java.util.ArrayList;
import java.util.List;

/** Writes patterns. */
final class RandomPattern {
    static final List<String> LABELS =
            List.of(
                    "Person",
                    "Named",
                    "City",
                    "Item",
                    "Rated",
                    "City|Item",
                    "!Item",
                    "Named&Rated");
    private static final List<String> TYPES =
            List.of("Knows", "Rates", "Lives", "Near", "Part", "Knows|Lives", "!Knows");
    private static final List<String> LENGTHS =
            List.of("*1..2", "*2", "*0..1", "*0..2", "*..3", "*0", "*");

    private final RandomChoices choices;
    private final RandomQuery query;

    RandomPattern(RandomChoices choices, RandomQuery query) {
        this.choices = choices;
        this.query = query;
    }

    /**
     * The patterns of a MATCH.
     *
     * @param introduced gets the new variables
     */
    String match(List<Variable> introduced, RandomExpression expressions) {
        if (choices.oneIn(9)) {
            return shortest(introduced);
        }
        String first = path(introduced, expressions, 2);
        return choices.oneIn(5) ? first + ", " + path(introduced, expressions, 1) : first;
    }

    private String path(
            List<Variable> introduced, RandomExpression expressions, int relationships) {
        int before = introduced.size();
        var text = new StringBuilder(node(introduced, expressions));
        for (int i = choices.below(relationships + 1); i > 0; i--) {
            text.append(relationship(introduced, expressions));
            text.append(node(introduced, expressions));
        }
        if (choices.oneIn(6)) {
            String name = query.fresh();
            introduced.add(before, new Variable(name, GeneratedType.PATH));
            return name + " = " + text;
        }
        return text.toString();
    }

    private String node(List<Variable> introduced, RandomExpression expressions) {
        List<Variable> known = new ArrayList<>(query.visible());
        known.addAll(introduced);
        known.removeIf(each -> each.kind() != GeneratedType.NODE);
        String name;
        if (!known.isEmpty() && choices.below(5) > 2) {
            name = choices.of(known).name();
        } else if (choices.oneIn(6)) {
            name = "";
        } else {
            name = query.fresh();
            introduced.add(new Variable(name, GeneratedType.NODE));
        }
        String labels = choices.below(5) > 2 ? ":" + choices.of(LABELS) : "";
        String more = "";
        if (choices.oneIn(7)) {
            more = " " + query.with(nodes(introduced), () -> key(expressions));
        } else if (choices.oneIn(15) && !name.isEmpty()) {
            more =
                    " WHERE "
                            + query.with(
                                    List.of(new Variable(name, GeneratedType.NODE)),
                                    () -> expressions.truth(1));
        }
        return "(" + name + labels + more + ")";
    }

    private static List<Variable> nodes(List<Variable> introduced) {
        return introduced.stream().filter(each -> each.kind() == GeneratedType.NODE).toList();
    }

    private String key(RandomExpression expressions) {
        return switch (choices.below(4)) {
            case 0 -> "{id: %s}".formatted(expressions.of(GeneratedType.INTEGER, 1));
            case 1 -> "{name: %s}".formatted(expressions.of(GeneratedType.TEXT, 1));
            case 2 ->
                    "{code: %s, num: %s}"
                            .formatted(
                                    expressions.of(GeneratedType.TEXT, 0),
                                    expressions.of(GeneratedType.MIXED, 0));
            default -> "{id: %s}".formatted(expressions.of(GeneratedType.FLOAT, 0));
        };
    }

    private String relationship(List<Variable> introduced, RandomExpression expressions) {
        boolean path = choices.oneIn(5);
        List<Variable> known =
                query.visible().stream()
                        .filter(each ->
                                each.kind()
                                        == (path
                                                ? GeneratedType.RELATIONSHIPS
                                                : GeneratedType.RELATIONSHIP))
                        .filter(each -> introduced.stream().noneMatch(each::equals))
                        .toList();
        String name = "";
        if (!known.isEmpty() && choices.oneIn(6)) {
            name = choices.of(known).name();
            if (!query.use(name)) {
                name = "";
            }
        } else if (choices.below(3) > 0) {
            name = query.fresh();
            introduced.add(
                    new Variable(
                            name, path ? GeneratedType.RELATIONSHIPS : GeneratedType.RELATIONSHIP));
        }
        String types = choices.below(2) == 0 ? "" : ":" + choices.of(TYPES);
        String length = path ? choices.of(LENGTHS) : "";
        String more =
                choices.oneIn(10)
                        ? query.with(
                                nodes(introduced),
                                () ->
                                        " {since: %s}"
                                                .formatted(
                                                        expressions.of(GeneratedType.INTEGER, 1)))
                        : choices.oneIn(12) && !name.isEmpty()
                                ? " WHERE %s.rid > 1".formatted(name)
                                : "";
        String inner = "[" + name + types + length + more + "]";
        return arrows(inner);
    }

    private String arrows(String inner) {
        return switch (choices.below(3)) {
            case 0 -> "-" + inner + "->";
            case 1 -> "<-" + inner + "-";
            default -> "-" + inner + "-";
        };
    }

    private String shortest(List<Variable> introduced) {
        String path = query.fresh();
        String from = query.fresh();
        String to = query.fresh();
        introduced.add(new Variable(from, GeneratedType.NODE));
        introduced.add(new Variable(to, GeneratedType.NODE));
        String type = choices.below(2) == 0 ? "" : ":" + choices.of(TYPES);
        int form = choices.below(5);
        introduced.add(new Variable(path, form < 2 ? GeneratedType.PATH : GeneratedType.SOME_PATH));
        String ends = "(" + from + ":" + choices.of(LABELS) + ")";
        String length = choices.of(List.of("*", "*0..", "*1..3", "*2..3"));
        String old = ends + arrows("[" + type + length + "]") + "(" + to + ")";
        String quantified = ends + arrows("[" + type + "]") + "+(" + to + ")";
        return path
                + " = "
                + switch (form) {
                    case 0 -> "allShortestPaths(" + old + ")";
                    case 1 -> "ALL SHORTEST " + quantified;
                    case 2 -> "shortestPath(" + old + ")";
                    case 3 -> "SHORTEST 2 " + quantified;
                    default -> "ANY SHORTEST " + quantified;
                };
    }

    /** A pattern as a condition, which introduces no names. */
    String predicate(String node) {
        return "(%s)%s(%s)"
                .formatted(
                        node,
                        arrows(choices.below(2) == 0 ? "[]" : "[:" + choices.of(TYPES) + "]"),
                        choices.below(2) == 0 ? "" : ":" + choices.of(LABELS));
    }

    /** The inside of EXISTS and COUNT. */
    String subquery(RandomExpression expressions) {
        var introduced = new ArrayList<Variable>();
        String pattern = path(introduced, expressions, 1);
        String where =
                choices.oneIn(3)
                        ? " WHERE " + query.with(introduced, () -> expressions.truth(0))
                        : "";
        if (choices.oneIn(5)) {
            String result = query.with(introduced, () -> expressions.of(GeneratedType.INTEGER, 0));
            return "MATCH %s%s RETURN DISTINCT %s AS %s"
                    .formatted(pattern, where, result, query.fresh());
        }
        return pattern + where;
    }

    /** A list that a subquery sorts. */
    String collected(RandomExpression expressions) {
        var introduced = new ArrayList<Variable>();
        String pattern = path(introduced, expressions, 1);
        String result = query.with(introduced, () -> expressions.of(GeneratedType.INTEGER, 1));
        String name = query.fresh();
        return "COLLECT { MATCH %s RETURN %s AS %s ORDER BY %s%s }"
                .formatted(pattern, result, name, name, choices.oneIn(3) ? " LIMIT 2" : "");
    }

    String comprehension(RandomExpression expressions) {
        var introduced = new ArrayList<Variable>();
        String pattern =
                node(introduced, expressions)
                        + relationship(introduced, expressions)
                        + node(introduced, expressions);
        return query.with(
                introduced,
                () ->
                        "[%s%s | %s]"
                                .formatted(
                                        pattern,
                                        choices.oneIn(3) ? " WHERE " + expressions.truth(0) : "",
                                        expressions.of(GeneratedType.INTEGER, 0)));
    }
}
