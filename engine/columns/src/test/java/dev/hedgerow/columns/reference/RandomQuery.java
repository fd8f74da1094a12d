package dev.hedgerow.columns.reference;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Writes a valid query whose result does not depend on the order in which an engine finds things.
 */
final class RandomQuery implements GeneratedQuery {
    private static final List<GeneratedType> SCALARS =
            List.of(
                    GeneratedType.INTEGER,
                    GeneratedType.TEXT,
                    GeneratedType.TRUTH,
                    GeneratedType.FLOAT,
                    GeneratedType.DATE,
                    GeneratedType.MOMENT,
                    GeneratedType.DECIMAL,
                    GeneratedType.INTEGERS,
                    GeneratedType.TEXTS,
                    GeneratedType.MIXED,
                    GeneratedType.MAP);

    private final RandomChoices choices;
    private final RandomPattern patterns;
    private final RandomExpression expressions;
    private final Set<String> used = new HashSet<>();
    private List<Variable> visible = new ArrayList<>();

    /** The variables of the enclosing {@code CALL (…)}, which no projection drops or renames. */
    private List<Variable> imports = List.of();

    private int names;
    private final String text;
    private Map<String, GeneratedType> columns = Map.of();
    private boolean ordered;

    record Variable(String name, GeneratedType kind) {}

    RandomQuery(RandomChoices choices) {
        this.choices = choices;
        this.patterns = new RandomPattern(choices, this);
        this.expressions = new RandomExpression(choices, this, patterns);
        this.text = choices.oneIn(12) ? union() : clauses(3) + projection("RETURN", true);
    }

    @Override
    public String text() {
        return text;
    }

    @Override
    public Map<String, GeneratedType> columns() {
        return columns;
    }

    @Override
    public boolean isOrdered() {
        return ordered;
    }

    List<Variable> visible() {
        return visible;
    }

    String fresh() {
        return "v" + names++;
    }

    /** Marks a relationship as used in this clause; false when it was. */
    boolean use(String name) {
        return used.add(name);
    }

    /** Runs a generator with some more variables. */
    <T> T with(List<Variable> more, Supplier<T> generator) {
        List<Variable> before = visible;
        visible = new ArrayList<>(before);
        visible.addAll(more);
        T result = generator.get();
        visible = before;
        return result;
    }

    private String union() {
        var wanted = new ArrayList<Variable>();
        for (int i = choices.below(2); i >= 0; i--) {
            wanted.add(new Variable(fresh(), choices.of(SCALARS)));
        }
        var parts = new ArrayList<String>();
        for (int i = 0; i < 2; i++) {
            visible = new ArrayList<>();
            parts.add(clauses(2) + returned(wanted));
        }
        columns = columns(wanted);
        return String.join(choices.below(2) == 0 ? " UNION " : " UNION ALL ", parts);
    }

    private static Map<String, GeneratedType> columns(List<Variable> variables) {
        var columns = new LinkedHashMap<String, GeneratedType>();
        variables.forEach(each -> columns.put(each.name(), each.kind()));
        return columns;
    }

    private String returned(List<Variable> wanted) {
        return "RETURN "
                + String.join(
                        ", ",
                        wanted.stream()
                                .map(each -> expressions.of(each.kind()) + " AS " + each.name())
                                .toList());
    }

    private String clauses(int most) {
        var text = new StringBuilder();
        if (visible.isEmpty() && choices.oneIn(150)) {
            String row = fresh();
            visible.add(new Variable(row, GeneratedType.INTEGER));
            text.append("UNWIND range(1, %d) AS %s ".formatted(1_020 + choices.below(10), row));
        }
        for (int i = choices.below(most); i >= 0; i--) {
            text.append(clause()).append(' ');
        }
        return text.toString();
    }

    private String clause() {
        return switch (choices.below(visible.isEmpty() ? 6 : 11)) {
            case 0, 1, 2, 3 -> match("MATCH ");
            case 4, 6 -> match("OPTIONAL MATCH ");
            case 5, 7 -> {
                GeneratedType kind =
                        choices.below(2) == 0 ? GeneratedType.INTEGERS : GeneratedType.TEXTS;
                String list = expressions.of(kind);
                var each =
                        new Variable(
                                fresh(),
                                kind == GeneratedType.INTEGERS
                                        ? GeneratedType.INTEGER
                                        : GeneratedType.TEXT);
                visible.add(each);
                yield "UNWIND %s AS %s".formatted(list, each.name());
            }
            case 8, 9 -> projection("WITH", false);
            default -> call();
        };
    }

    private String match(String keyword) {
        used.clear();
        var introduced = new ArrayList<Variable>();
        String pattern = patterns.match(introduced, expressions);
        visible = new ArrayList<>(visible);
        visible.addAll(introduced);
        List<Variable> all = visible;
        if (pattern.contains("hortestPath")) {
            // a predicate on the path changes the search; the comparison with Neo4j covers that
            visible = all.stream().filter(each -> !pattern.contains(each.name() + " = ")).toList();
        }
        String where = choices.below(3) == 0 ? "" : " WHERE " + condition();
        visible = all;
        return keyword + pattern + where;
    }

    private String condition() {
        String condition = expressions.truth(1);
        List<String> nodes =
                visible.stream()
                        .filter(each -> each.kind() == GeneratedType.NODE)
                        .map(Variable::name)
                        .toList();
        if (!nodes.isEmpty() && choices.oneIn(4)) {
            condition +=
                    " AND %s.%s"
                            .formatted(
                                    choices.of(nodes),
                                    choices.below(2) == 0
                                            ? "id = " + expressions.of(GeneratedType.MIXED, 1)
                                            : "name = " + expressions.of(GeneratedType.TEXT, 1));
        }
        if (!nodes.isEmpty() && choices.oneIn(8)) {
            condition +=
                    choices.of(List.of(" AND ", " OR NOT ", " OR "))
                            + patterns.predicate(choices.of(nodes));
        }
        return condition;
    }

    private String call() {
        List<Variable> outer = visible;
        List<Variable> imported = outer.stream().filter(_ -> choices.below(2) == 0).toList();
        var wanted = List.of(new Variable(fresh(), choices.of(SCALARS)));
        visible = new ArrayList<>(imported);
        String names = String.join(", ", imported.stream().map(Variable::name).toList());
        boolean old = choices.oneIn(3) && !imported.isEmpty();
        List<Variable> outerImports = imports;
        imports = old ? List.of() : imported;
        String begin = old ? "WITH " + names + " " : "";
        String inner =
                choices.below(3) == 0
                        ? clauses(1) + "RETURN count(*) AS " + wanted.getFirst().name()
                        : clauses(2) + returned(wanted);
        boolean counts = inner.contains("RETURN count(*) AS " + wanted.getFirst().name());
        if (!counts && choices.oneIn(5)) {
            visible = new ArrayList<>(old ? List.of() : imported);
            inner += " UNION " + clauses(1) + returned(wanted);
        }
        imports = outerImports;
        visible = new ArrayList<>(outer);
        visible.add(
                counts
                        ? new Variable(wanted.getFirst().name(), GeneratedType.INTEGER)
                        : wanted.getFirst());
        String keyword = choices.oneIn(4) ? "OPTIONAL CALL" : "CALL";
        return old
                ? "%s { %s%s }".formatted(keyword, begin, inner)
                : "%s (%s) { %s }".formatted(keyword, names, inner);
    }

    /** One column of a projection. */
    private record Column(String expression, Variable variable) {}

    private String projection(String keyword, boolean last) {
        boolean distinct = choices.oneIn(5);
        boolean limited = choices.oneIn(6);
        boolean grouped = choices.oneIn(4);
        boolean certain = distinct || limited;
        var chosen = new ArrayList<Column>();
        if (!last && !grouped) {
            visible.stream()
                    .filter(each -> (!certain || each.kind().isCertain()) && choices.below(3) > 0)
                    .forEach(each -> chosen.add(new Column(each.name(), each)));
        }
        for (int i = choices.below(3); i >= 0; i--) {
            chosen.add(grouped && i == 0 ? aggregate(chosen, last) : column(certain || grouped));
        }
        swap(chosen);
        var results = new ArrayList<>(chosen.stream().map(Column::variable).toList());
        var text = new StringBuilder(keyword).append(distinct ? " DISTINCT " : " ");
        List<Column> all = everything(certain || grouped, chosen);
        if (!all.isEmpty()) {
            text.append("*, ");
        }
        text.append(
                String.join(
                        ", ",
                        chosen.stream()
                                .map(each ->
                                        each.expression().equals(each.variable().name())
                                                ? each.expression()
                                                : each.expression()
                                                        + " AS "
                                                        + each.variable().name())
                                .toList()));
        results.addAll(0, all.stream().map(Column::variable).toList());
        boolean hidden = distinct || grouped;
        List<Variable> before = visible;
        var during = new ArrayList<Variable>(results);
        if (!hidden) {
            before.stream()
                    .filter(each ->
                            results.stream().noneMatch(one -> one.name().equals(each.name())))
                    .forEach(during::add);
        }
        visible = during;
        if (grouped && !distinct && choices.oneIn(6)) {
            text.append(order(results, limited, last, List.of("count(*)")));
        } else {
            text.append(order(results, limited, last, List.of()));
        }
        if (!last && choices.oneIn(3)) {
            // equal sort keys do not decide which row a limit keeps, so only the columns are
            // certain
            visible = limited ? new ArrayList<>(results) : visible;
            text.append(" WHERE ").append(expressions.truth(1));
        }
        visible = new ArrayList<>(results);
        imports.stream().filter(each -> !results.contains(each)).forEach(visible::add);
        if (last) {
            columns = columns(results);
        }
        return text.toString();
    }

    /** Sometimes all variables are columns too, and the new columns have other names. */
    private List<Column> everything(boolean certain, List<Column> chosen) {
        boolean possible =
                !visible.isEmpty()
                        && imports.isEmpty()
                        && visible.stream()
                                .allMatch(each ->
                                        (!certain || each.kind().isCertain())
                                                && chosen.stream()
                                                        .noneMatch(column ->
                                                                column.variable()
                                                                        .name()
                                                                        .equals(each.name())));
        return possible && choices.oneIn(5)
                ? visible.stream()
                        .sorted(Comparator.comparing(Variable::name))
                        .map(each -> new Column(each.name(), each))
                        .toList()
                : List.of();
    }

    /** Sometimes two variables change their names. */
    private void swap(List<Column> chosen) {
        if (chosen.size() > 1 && imports.isEmpty() && choices.oneIn(8)) {
            Column first = chosen.get(0);
            Column second = chosen.get(1);
            boolean variables =
                    first.expression().equals(first.variable().name())
                            && second.expression().equals(second.variable().name());
            if (variables) {
                chosen.set(
                        0,
                        new Column(
                                first.expression(),
                                new Variable(second.expression(), first.variable().kind())));
                chosen.set(
                        1,
                        new Column(
                                second.expression(),
                                new Variable(first.expression(), second.variable().kind())));
            }
        }
    }

    private Column column(boolean certain) {
        List<Variable> known =
                visible.stream().filter(each -> !certain || each.kind().isCertain()).toList();
        if (!known.isEmpty() && choices.below(3) > 0) {
            Variable variable = choices.of(known);
            boolean entity =
                    variable.kind() == GeneratedType.NODE
                            || variable.kind() == GeneratedType.RELATIONSHIP;
            String value =
                    entity && choices.oneIn(4)
                            ? "head([" + variable.name() + "])"
                            : variable.name();
            return new Column(value, new Variable(fresh(), variable.kind()));
        }
        GeneratedType kind =
                certain || choices.below(6) > 0 ? choices.of(SCALARS) : GeneratedType.BAG;
        return new Column(expressions.of(kind), new Variable(fresh(), kind));
    }

    private Column aggregate(List<Column> keys, boolean last) {
        String distinct = choices.oneIn(3) ? "DISTINCT " : "";
        GeneratedType kind = choices.of(SCALARS);
        String value = distinct + expressions.of(kind);
        String integer = distinct + expressions.of(GeneratedType.INTEGER);
        Map<String, GeneratedType> options = new LinkedHashMap<>();
        options.put("count(*)", GeneratedType.INTEGER);
        options.put("count(" + value + ")", GeneratedType.INTEGER);
        options.put("sum(" + integer + ")", GeneratedType.INTEGER);
        options.put("min(" + value + ")", kind);
        options.put("max(" + value + ")", kind);
        options.put("collect(" + value + ")", GeneratedType.BAG);
        options.put("count(" + value + ") + size(collect(" + value + "))", GeneratedType.INTEGER);
        options.put("sum(" + expressions.of(GeneratedType.FLOAT) + ")", GeneratedType.FLOAT);
        options.put("percentileDisc(" + integer + ", 0.5)", GeneratedType.INTEGER);
        for (Column key : keys) {
            if (key.expression().matches("v\\d+(\\.\\w+)?")) {
                switch (key.variable().kind()) {
                    case INTEGER ->
                            options.put(key.expression() + " + count(*)", GeneratedType.INTEGER);
                    case NODE ->
                            options.put(
                                    key.expression() + " {.uid, c: count(*)}", GeneratedType.MAP);
                    default -> {}
                }
            }
            if (key.expression().matches("v\\d+")) {
                // an inner variable hides the column of the same name
                options.put(
                        "size([%1$s IN collect(%2$s) WHERE %1$s IS NOT NULL])"
                                .formatted(key.expression(), value),
                        GeneratedType.INTEGER);
                if (key.variable().kind() == GeneratedType.NODE) {
                    options.put(
                            "count(*) + COUNT { (%s)--() }".formatted(key.expression()),
                            GeneratedType.INTEGER);
                }
            }
        }
        if (last) {
            options.put("avg(" + integer + ")", GeneratedType.FLOAT);
            options.put("stDev(" + integer + ")", GeneratedType.FLOAT);
        }
        String expression = choices.of(List.copyOf(options.keySet()));
        return new Column(expression, new Variable(fresh(), options.get(expression)));
    }

    private String order(
            List<Variable> results, boolean limited, boolean last, List<String> first) {
        var keys = new ArrayList<>(first);
        if (choices.oneIn(4)) {
            keys.add(
                    expressions.of(
                            choices.of(
                                    List.of(
                                            GeneratedType.INTEGER,
                                            GeneratedType.TEXT,
                                            GeneratedType.FLOAT))));
        }
        boolean wanted = limited || choices.oneIn(4);
        // rows with equal keys have no order, so a limit could keep any of them
        boolean total = wanted && results.stream().allMatch(each -> each.kind().isCertain());
        if (total) {
            results.forEach(each -> keys.add(key(each)));
            ordered |= last;
        }
        if (keys.isEmpty()) {
            return "";
        }
        var text = new StringBuilder(" ORDER BY ");
        text.append(
                String.join(
                        ", ",
                        keys.stream()
                                .map(each -> choices.oneIn(3) ? each + " DESC" : each)
                                .toList()));
        if (limited && total) {
            text.append(choices.oneIn(3) ? " SKIP 1" : "");
            text.append(
                    choices.below(4) > 0
                            ? " LIMIT " + choices.of(List.of("1", "$integer", "3", "size([1, 2])"))
                            : "");
        }
        return text.toString();
    }

    private String key(Variable variable) {
        String name = variable.name();
        return switch (variable.kind()) {
            case NODE -> name + ".uid";
            case RELATIONSHIP -> name + ".rid";
            case PATH -> {
                String each = fresh();
                yield "[%s IN relationships(%s) | %s.rid], [%s IN nodes(%s) | %s.uid]"
                        .formatted(each, name, each, each, name, each);
            }
            case RELATIONSHIPS -> {
                String each = fresh();
                yield "[%s IN %s | %s.rid]".formatted(each, name, each);
            }
            default -> name;
        };
    }

    /** The parameters that queries use. */
    static Map<String, Object> parameters() {
        return new TreeMap<>(
                Map.of(
                        "integer",
                        2L,
                        "float",
                        1.0,
                        "text",
                        "a",
                        "truth",
                        true,
                        "integers",
                        List.of(0L, 1L, 1L)));
    }
}
