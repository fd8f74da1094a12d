package dev.hedgerow.columns.reference;

import dev.hedgerow.columns.reference.RandomQuery.Variable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Writes expressions of a wanted kind. */
final class RandomExpression {
    private static final Map<GeneratedType, List<String>> NODE_PROPERTIES =
            Map.of(
                    GeneratedType.INTEGER, List.of("id", "uid", "num"),
                    GeneratedType.FLOAT, List.of("height"),
                    GeneratedType.DECIMAL, List.of("price"),
                    GeneratedType.TEXT, List.of("name", "code", "color"),
                    GeneratedType.TRUTH, List.of("active"),
                    GeneratedType.DATE, List.of("born"),
                    GeneratedType.MOMENT, List.of("seen"),
                    GeneratedType.INTEGERS, List.of("nums"),
                    GeneratedType.TEXTS, List.of("tags"),
                    GeneratedType.MIXED, List.of("rank"));
    private static final Map<GeneratedType, List<String>> RELATIONSHIP_PROPERTIES =
            Map.of(
                    GeneratedType.INTEGER,
                    List.of("rid", "since"),
                    GeneratedType.FLOAT,
                    List.of("weight"));
    private static final List<String> COMPARISONS = List.of("=", "<", "<>", "<=", ">", ">=");
    private static final List<GeneratedType> COMPARED =
            List.of(
                    GeneratedType.INTEGER,
                    GeneratedType.TEXT,
                    GeneratedType.FLOAT,
                    GeneratedType.MIXED,
                    GeneratedType.DATE,
                    GeneratedType.DECIMAL);

    private final RandomChoices choices;
    private final RandomQuery query;
    private final RandomPattern patterns;

    RandomExpression(RandomChoices choices, RandomQuery query, RandomPattern patterns) {
        this.choices = choices;
        this.query = query;
        this.patterns = patterns;
    }

    String of(GeneratedType kind) {
        return of(kind, 2);
    }

    String of(GeneratedType kind, int depth) {
        if (depth == 0 || choices.below(5) < 3) {
            return simple(kind);
        }
        return switch (kind) {
            case INTEGER -> integer(depth - 1);
            case FLOAT -> real(depth - 1);
            case TEXT -> text(depth - 1);
            case TRUTH -> truth(depth - 1);
            case INTEGERS -> integers(depth - 1);
            case TEXTS ->
                    choices.of(
                            List.of(
                                    "["
                                            + of(GeneratedType.TEXT, 0)
                                            + ", "
                                            + of(GeneratedType.TEXT, 0)
                                            + "]",
                                    "split(" + of(GeneratedType.TEXT, 0) + ", 'a')"));
            case MAP ->
                    "{a: %s, b: %s}"
                            .formatted(
                                    of(GeneratedType.INTEGER, depth - 1),
                                    of(GeneratedType.TEXT, 0));
            case BAG -> patterns.comprehension(this);
            case DATE -> "(%s + duration({days: 1}))".formatted(simple(kind));
            default -> either(kind, depth - 1);
        };
    }

    /** A constant, variable, parameter or property. */
    private String simple(GeneratedType kind) {
        var options = new ArrayList<String>();
        options.add(constant(kind));
        for (Variable variable : query.visible()) {
            String name = variable.name();
            if (variable.kind() == kind) {
                options.add(name);
                options.add(name);
            }
            boolean node = variable.kind() == GeneratedType.NODE;
            if (node || variable.kind() == GeneratedType.RELATIONSHIP) {
                (node ? NODE_PROPERTIES : RELATIONSHIP_PROPERTIES)
                        .getOrDefault(kind, List.of())
                        .forEach(property -> options.add(name + "." + property));
                if (kind == GeneratedType.TEXT && !node) {
                    options.add("type(" + name + ")");
                }
                if (kind == GeneratedType.MAP) {
                    options.add("properties(" + name + ")");
                    options.add(name + " {.*, x: 1}");
                }
            }
        }
        if (choices.oneIn(30)) {
            return "null";
        }
        return choices.of(options);
    }

    private String constant(GeneratedType kind) {
        return switch (kind) {
            case INTEGER -> choices.of(List.of("1", "0", "2", "(-1)", "$integer", "3"));
            case FLOAT -> choices.of(List.of("0.5", "1.0", "0.0", "(-0.5)", "$float"));
            case DECIMAL, NODE, RELATIONSHIP, RELATIONSHIPS, PATH, SOME_PATH -> "null";
            case TEXT -> choices.of(List.of("'a'", "'b'", "''", "'ab'", "$text", "'é'"));
            case TRUTH -> choices.of(List.of("true", "false", "null", "$truth"));
            case DATE -> "date('2001-02-0%d')".formatted(1 + choices.below(5));
            case MOMENT ->
                    choices.of(
                            List.of(
                                    "datetime('2024-01-01T10:00:00Z')",
                                    "datetime('2024-01-02T12:00:00+02:00')"));
            case INTEGERS -> choices.of(List.of("[1, 2]", "[]", "[0, null, 2]", "$integers"));
            case TEXTS -> choices.of(List.of("['a', 'b']", "[]", "['a', null]"));
            case MIXED -> choices.of(List.of("1", "1.0", "0.5", "$float"));
            case MAP -> "{a: 1}";
            case BAG -> "[1, 1]";
        };
    }

    /** Expressions that return one of two values of any kind. */
    private String either(GeneratedType kind, int depth) {
        String first = of(kind, depth);
        String second = of(kind, depth);
        return choices.below(3) == 0
                ? "coalesce(%s, %s)".formatted(first, second)
                : choices.below(2) == 0
                        ? "CASE WHEN %s THEN %s ELSE %s END"
                                .formatted(of(GeneratedType.TRUTH, depth), first, second)
                        : "CASE %s WHEN %s THEN %s WHEN 1 THEN %s END"
                                .formatted(
                                        of(GeneratedType.INTEGER, 0),
                                        of(GeneratedType.INTEGER, 0),
                                        first,
                                        second);
    }

    private String integer(int depth) {
        String first = of(GeneratedType.INTEGER, depth);
        return switch (choices.below(15)) {
            case 0 -> "(%s + %s)".formatted(first, of(GeneratedType.INTEGER, depth));
            case 1 -> "(%s - %s)".formatted(first, of(GeneratedType.INTEGER, depth));
            case 2 -> "(%s * 2)".formatted(first);
            case 3 -> "(%s %% 3)".formatted(first);
            case 4 -> "(%s / 2)".formatted(first);
            case 5 -> "size(%s)".formatted(of(GeneratedType.INTEGERS, depth));
            case 6 -> "size(%s)".formatted(of(GeneratedType.TEXT, depth));
            case 7 -> "COUNT { %s }".formatted(patterns.subquery(this));
            // "-(v) - -(v)" would contain the pattern "(v) - -(v)"
            case 8 -> "(-(%s))".formatted(first);
            case 9 -> {
                String sum = query.fresh();
                String each = query.fresh();
                yield "reduce(%s = 0, %s IN %s | %s + coalesce(%s, 1))"
                        .formatted(sum, each, of(GeneratedType.INTEGERS, depth), sum, each);
            }
            case 10 -> "%s[%d]".formatted(of(GeneratedType.INTEGERS, 0), choices.below(4) - 1);
            case 11 -> "head(%s)".formatted(of(GeneratedType.INTEGERS, depth));
            case 12 -> "%s.day".formatted(of(GeneratedType.DATE, 0));
            case 13 -> length();
            default -> either(GeneratedType.INTEGER, depth);
        };
    }

    private String length() {
        for (Variable variable : query.visible()) {
            if (variable.kind() == GeneratedType.PATH
                    || variable.kind() == GeneratedType.SOME_PATH) {
                return "length(" + variable.name() + ")";
            }
            if (variable.kind() == GeneratedType.RELATIONSHIP) {
                return "endNode(" + variable.name() + ").uid";
            }
            if (variable.kind() == GeneratedType.RELATIONSHIPS
                    || variable.kind() == GeneratedType.BAG) {
                return "size(" + variable.name() + ")";
            }
        }
        return "abs(" + of(GeneratedType.INTEGER, 0) + ")";
    }

    private String real(int depth) {
        String first = of(GeneratedType.FLOAT, depth);
        return switch (choices.below(5)) {
            case 0 -> "(%s + %s)".formatted(first, of(GeneratedType.FLOAT, depth));
            case 1 -> "(%s * 0.5)".formatted(first);
            case 2 -> "toFloat(%s)".formatted(of(GeneratedType.INTEGER, depth));
            case 3 -> "(%s - %s)".formatted(first, of(GeneratedType.INTEGER, depth));
            default -> either(GeneratedType.FLOAT, depth);
        };
    }

    private String text(int depth) {
        String first = of(GeneratedType.TEXT, depth);
        return switch (choices.below(7)) {
            case 0 -> "(%s + %s)".formatted(first, of(GeneratedType.TEXT, 0));
            case 1 -> "toUpper(%s)".formatted(first);
            case 2 -> "left(%s, 1)".formatted(first);
            case 3 -> "toString(%s)".formatted(of(GeneratedType.INTEGER, depth));
            case 4 -> "replace(%s, 'a', 'x')".formatted(first);
            case 5 -> "%s[0]".formatted(of(GeneratedType.TEXTS, depth));
            default -> either(GeneratedType.TEXT, depth);
        };
    }

    private String integers(int depth) {
        String first = of(GeneratedType.INTEGERS, depth);
        return switch (choices.below(10)) {
            case 7 -> patterns.collected(this);
            case 0 ->
                    "[%s, %s]"
                            .formatted(
                                    of(GeneratedType.INTEGER, depth), of(GeneratedType.INTEGER, 0));
            case 1 -> "range(0, 3)";
            case 2 -> "tail(%s)".formatted(first);
            case 3 -> "%s[%d..%d]".formatted(first, choices.below(3) - 1, choices.below(4));
            case 4 -> "reverse(%s)".formatted(first);
            case 5 -> "(%s + %s)".formatted(first, of(GeneratedType.INTEGER, 0));
            case 6 -> elements();
            default -> {
                var each = new Variable(query.fresh(), GeneratedType.INTEGER);
                String inner =
                        query.with(
                                List.of(each),
                                () ->
                                        "WHERE %s | %s"
                                                .formatted(
                                                        of(GeneratedType.TRUTH, depth),
                                                        of(GeneratedType.INTEGER, depth)));
                yield "[%s IN %s %s]".formatted(each.name(), first, inner);
            }
        };
    }

    private String elements() {
        for (Variable variable : query.visible()) {
            String each = query.fresh();
            if (variable.kind() == GeneratedType.PATH) {
                return "[%s IN nodes(%s) | %s.uid]".formatted(each, variable.name(), each);
            }
            if (variable.kind() == GeneratedType.RELATIONSHIPS) {
                return "[%s IN %s | %s.rid]".formatted(each, variable.name(), each);
            }
        }
        return "[1, 2, 3]";
    }

    String truth(int depth) {
        String first = of(GeneratedType.TRUTH, depth);
        return switch (choices.below(16)) {
            case 0, 1, 2, 3 -> comparison(depth);
            case 4 -> "(%s AND %s)".formatted(first, of(GeneratedType.TRUTH, depth));
            case 5 -> "(%s OR %s)".formatted(first, of(GeneratedType.TRUTH, depth));
            case 6 -> "(%s XOR %s)".formatted(first, of(GeneratedType.TRUTH, depth));
            case 7, 8 -> "(NOT %s)".formatted(first);
            case 9 ->
                    "(%s IS %sNULL)"
                            .formatted(
                                    of(choices.of(COMPARED), depth),
                                    choices.below(2) == 0 ? "" : "NOT ");
            case 10 ->
                    choices.below(2) == 0
                            ? "(%s IN %s)"
                                    .formatted(
                                            of(GeneratedType.MIXED, 0),
                                            of(GeneratedType.INTEGERS, depth))
                            : "(%s IN %s)"
                                    .formatted(
                                            of(GeneratedType.TEXT, 0),
                                            of(GeneratedType.TEXTS, depth));
            case 11 ->
                    "(%s %s %s)"
                            .formatted(
                                    of(GeneratedType.TEXT, depth),
                                    choices.of(
                                            List.of("STARTS WITH", "CONTAINS", "ENDS WITH", "=~")),
                                    of(GeneratedType.TEXT, 0));
            case 12 -> {
                var each = new Variable(query.fresh(), GeneratedType.INTEGER);
                String condition = query.with(List.of(each), () -> of(GeneratedType.TRUTH, depth));
                yield "%s(%s IN %s WHERE %s)"
                        .formatted(
                                choices.of(List.of("any", "all", "none", "single")),
                                each.name(),
                                of(GeneratedType.INTEGERS, depth),
                                condition);
            }
            case 13, 14 -> "EXISTS { %s }".formatted(patterns.subquery(this));
            default -> entities(depth);
        };
    }

    private String comparison(int depth) {
        GeneratedType kind = choices.of(COMPARED);
        GeneratedType other =
                kind == GeneratedType.MIXED || (kind == GeneratedType.FLOAT && choices.oneIn(3))
                        ? choices.of(
                                List.of(
                                        GeneratedType.INTEGER,
                                        GeneratedType.FLOAT,
                                        GeneratedType.MIXED,
                                        GeneratedType.DECIMAL))
                        : kind;
        String operator = choices.of(COMPARISONS);
        if (choices.oneIn(8)) {
            return "(%s < %s <= %s)".formatted(of(kind, depth), of(other, 0), of(kind, 0));
        }
        return "(%s %s %s)".formatted(of(kind, depth), operator, of(other, depth));
    }

    private String entities(int depth) {
        List<Variable> nodes =
                query.visible().stream().filter(each -> each.kind() == GeneratedType.NODE).toList();
        if (nodes.isEmpty()) {
            return "(%s = %s)"
                    .formatted(of(GeneratedType.INTEGERS, depth), of(GeneratedType.INTEGERS, 0));
        }
        String first = choices.of(nodes).name();
        return choices.below(2) == 0
                ? "(%s:%s)".formatted(first, choices.of(RandomPattern.LABELS))
                : "(%s = %s)".formatted(first, choices.of(nodes).name());
    }
}
