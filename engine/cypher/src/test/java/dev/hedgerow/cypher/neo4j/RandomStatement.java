package dev.hedgerow.cypher.neo4j;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes a random statement with subqueries, paths and writes, from the grammar alone: nothing here
 * knows what it means. Its result rarely depends on the order of rows, because values are integers,
 * lists are sorted, and predicates do not read the properties that are written.
 */
final class RandomStatement {
    private static final int LENGTH_MAX = 400;

    private final Random random;

    /**
     * Neo4j allows either {@code shortestPath(…)} or the selectors and modes of GQL in a statement.
     */
    private final boolean gql;

    private int names;

    /** The variables at a place; a subquery cannot redefine its imports. */
    private record Scope(
            List<String> nodes,
            List<String> relationships,
            List<String> integers,
            Set<String> imports) {
        Scope() {
            this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), Set.of());
        }

        List<String> all() {
            return Stream.of(nodes, relationships, integers).flatMap(List::stream).toList();
        }

        Scope imported(List<String> kept) {
            var inner =
                    new Scope(
                            new ArrayList<>(nodes),
                            new ArrayList<>(relationships),
                            new ArrayList<>(integers),
                            Set.copyOf(kept));
            inner.retain(List.of());
            return inner;
        }

        void retain(List<String> kept) {
            Stream.of(nodes, relationships, integers)
                    .forEach(list ->
                            list.removeIf(each -> !kept.contains(each) && !imports.contains(each)));
        }
    }

    RandomStatement(Random random) {
        this.random = random;
        this.gql = !oneIn(3);
    }

    /**
     * The patterns of a small graph with cycles, loops and parallel relationships: nodes, then
     * relationships.
     */
    List<List<String>> graph() {
        int size = 3 + random.nextInt(3);
        List<String> nodes =
                IntStream.range(0, size)
                        .mapToObj(i ->
                                "(n%d:%s {id: %d, a: %s, s: 1, t: 2})"
                                        .formatted(i, of("A", "B"), i, of("0", "1", "2", "null")))
                        .toList();
        List<String> relationships =
                IntStream.range(0, 3 + random.nextInt(4))
                        .mapToObj(i ->
                                "(n%d)-[:%s {id: %d, a: %s}]->(n%d)"
                                        .formatted(
                                                random.nextInt(size),
                                                of("R", "R", "S"),
                                                i,
                                                of("0", "1", "2", "null"),
                                                random.nextInt(size)))
                        .toList();
        return List.of(nodes, relationships);
    }

    /** Neo4j needs seconds to plan long statements, so those are drawn again. */
    String statement() {
        String text = any();
        while (text.length() > LENGTH_MAX) {
            text = any();
        }
        return text;
    }

    private String any() {
        names = 0;
        var scope = new Scope();
        String text =
                (oneIn(2) ? match(scope, 2) : "MATCH " + node(scope) + " ") + clauses(scope, 2);
        if (oneIn(3)) {
            text += write(scope, 2);
            if (oneIn(2)) {
                return text + "RETURN count(*) AS c";
            }
            text += "WITH count(*) AS c MATCH (x) OPTIONAL MATCH (x)-[r]->() ";
            return text + "RETURN c, x.id AS x, x.s AS s, x.w AS w, count(r) AS r";
        }
        var columns = new ArrayList<>(scope.integers());
        Stream.concat(scope.nodes().stream(), scope.relationships().stream())
                .forEach(each -> columns.add(each + ".id"));
        columns.add((oneIn(4) ? aggregate(scope) : integer(scope, 2)) + " AS last");
        return text + "RETURN " + of("", "", "DISTINCT ") + String.join(", ", columns);
    }

    private String clauses(Scope scope, int depth) {
        var text = new StringBuilder();
        for (int i = random.nextInt(depth + 2); i > 0; i--) {
            text.append(
                    switch (random.nextInt(depth > 0 ? 10 : 8)) {
                        case 0, 1 -> match(scope, depth);
                        case 2 -> "OPTIONAL " + match(scope, depth);
                        case 3, 4, 5 -> with(scope, depth);
                        case 6 ->
                                "UNWIND [%s, 1] AS %s "
                                        .formatted(integer(scope, 0), add(scope.integers()));
                        case 7 ->
                                oneIn(2)
                                        ? "FILTER " + predicate(scope, depth) + " "
                                        : "LET %2$s = %1$s "
                                                .formatted(
                                                        integer(scope, depth),
                                                        add(scope.integers()));
                        default -> call(scope, depth - 1);
                    });
        }
        return text.toString();
    }

    private String with(Scope scope, int depth) {
        boolean star = oneIn(6);
        List<String> kept = star ? scope.all() : some(scope.all());
        boolean grouped = oneIn(3);
        String value = grouped ? aggregate(scope) : integer(scope, depth);
        scope.retain(kept);
        String name = add(scope.integers());
        var items = new ArrayList<>(star ? List.of("*") : kept);
        items.add(value + " AS " + name);
        String text = "WITH " + of("", "", "DISTINCT ") + String.join(", ", items) + " ";
        if (oneIn(5)) {
            text +=
                    "ORDER BY "
                            + scope.all().stream()
                                    .map(each ->
                                            (scope.integers().contains(each) ? each : each + ".id")
                                                    + of("", " DESC"))
                                    .collect(Collectors.joining(", "))
                            + of(" LIMIT 2 ", " SKIP 1 ", " LIMIT 1 ");
        }
        return text + (oneIn(4) ? "WHERE " + predicate(scope, depth) + " " : "");
    }

    private String call(Scope scope, int depth) {
        List<String> imports = oneIn(3) ? scope.all() : some(scope.all());
        String result = "v" + names++;
        String head = imports.equals(scope.all()) ? "*" : String.join(", ", imports);
        String body =
                switch (random.nextInt(7)) {
                    case 0 ->
                            returned(scope.imported(imports), depth, result)
                                    + of(" UNION ", " UNION ALL ")
                                    + returned(scope.imported(imports), depth, result);
                    case 1 ->
                            "WHEN "
                                    + predicate(scope.imported(imports), 0)
                                    + " THEN "
                                    + returned(scope.imported(imports), depth, result)
                                    + (oneIn(2)
                                            ? ""
                                            : " ELSE "
                                                    + returned(
                                                            scope.imported(imports),
                                                            depth,
                                                            result));
                    default -> returned(scope.imported(imports), depth, result);
                };
        scope.integers().add(result);
        return "%sCALL (%s) { %s } ".formatted(of("", "OPTIONAL "), head, body);
    }

    private String returned(Scope scope, int depth, String name) {
        return clauses(scope, depth)
                + (oneIn(2) ? match(scope, 0) : "")
                + "RETURN "
                + (oneIn(3) ? aggregate(scope) : integer(scope, depth))
                + " AS "
                + name;
    }

    private String write(Scope scope, int depth) {
        if (scope.nodes().isEmpty()) {
            return "MATCH " + node(scope) + " " + write(scope, depth);
        }
        String node = of(scope.nodes());
        String present = "WITH * WHERE " + node + " IS NOT NULL ";
        return switch (random.nextInt(depth > 0 ? 13 : 9)) {
            case 0 ->
                    "SET %1$s.w = coalesce(%1$s.w, 0) + coalesce(%2$s, 7) "
                            .formatted(node, integer(scope, 0));
            case 1 -> "SET %1$s.s = %1$s.t, %1$s.t = %1$s.s ".formatted(node);
            case 2 -> of("REMOVE %s.s ", "SET %s:C ", "SET %s += {s: null, u: 1} ").formatted(node);
            case 3 ->
                    present
                            + "CREATE (%s)-[:N {a: %s}]->(:C {id: 9}) "
                                    .formatted(node, integer(scope, 0));
            case 4 ->
                    "MERGE (m%1$d:C {id: coalesce(%2$s, 7)}) ON CREATE SET m%1$d.w = 1 ON MATCH SET m%1$d.w = m%1$d.w + 1 "
                            .formatted(names++, integer(scope, 0));
            case 5 -> present + "MERGE (%s)-[:N]->(:C {id: 9}) ".formatted(node);
            case 6 ->
                    "MATCH (%s)-[d%d:%s]->() DELETE d%2$d ".formatted(node, names++, of("R", "S"));
            case 7 ->
                    "FOREACH (i%d IN [1, 2] | SET %s.w = coalesce(%2$s.w, 0) + i%1$d) "
                            .formatted(names++, node);
            case 8 -> depth == 2 ? "DETACH DELETE " + node + " " : "SET " + node + ".u = 2 ";
            default -> {
                var imports = new LinkedHashSet<>(some(scope.all()));
                imports.add(node);
                Scope inner = scope.imported(List.copyOf(imports));
                yield "CALL (%s) { %s%s} "
                        .formatted(
                                String.join(", ", imports),
                                oneIn(2) ? with(inner, 0) : clauses(inner, 0),
                                write(inner, depth - 1));
            }
        };
    }

    private String match(Scope scope, int depth) {
        if (oneIn(5)) {
            return shortest(scope);
        }
        String prefix = gql ? of("", "", "", "ACYCLIC ", "REPEATABLE ELEMENTS ") : "";
        var text = new StringBuilder("MATCH " + prefix + node(scope));
        for (int i = of(0, 1, 1, 1, 2); i > 0; i--) {
            text.append(
                            oneIn(3)
                                    ? quantified(prefix)
                                    : relationship(oneIn(2) ? add(scope.relationships()) : ""))
                    .append(node(scope));
        }
        return text + (oneIn(3) ? " WHERE " + predicate(scope, depth) : "") + " ";
    }

    private String quantified(String mode) {
        String quantifier =
                switch (mode) {
                    case "" -> of("{1,2}", "{0,2}", "{2}", "+", "*");
                    // Neo4j takes a path of length 0 between two occurrences of a variable for a
                    // cycle
                    case "ACYCLIC " -> of("{1,2}", "+");
                    default -> of("{1,2}", "{0,1}");
                };
        if (oneIn(2)) {
            return relationship("") + quantifier;
        }
        String first = "g" + names++;
        String last = "g" + names++;
        return " ((%s)%s%s(%s)%s)%s "
                .formatted(
                        first,
                        relationship(""),
                        oneIn(3) ? "()" + relationship("") : "",
                        last + of("", "", ":A"),
                        oneIn(3)
                                ? " WHERE %s.id %s %s.id"
                                        .formatted(first, of("<", "<>", ">="), last)
                                : "",
                        quantifier);
    }

    /**
     * Only the length is kept, since paths of one length can be chosen freely. Without the SKIP, it
     * depends on Neo4j's plan whether the search sees the predicate.
     */
    private String shortest(Scope scope) {
        String path = "p" + names++;
        String from = add(scope.nodes());
        String to = add(scope.nodes());
        String mode = of("", "", "ACYCLIC ");
        // Neo4j's exhaustive search, which such predicates need, sets other variables to null
        String exhaustive =
                scope.all().size() > 2
                        ? ""
                        : of(
                                "WHERE length(%s) > 1 ",
                                "WHERE any(x IN relationships(%s) WHERE x.a = 1) ");
        String pattern =
                !gql
                        ? "MATCH (%2$s), (%3$s) WHERE %2$s <> %3$s WITH * SKIP 0 MATCH %1$s = %4$s((%2$s)-[%5$s]%6$s(%3$s)) %7$s"
                                .formatted(
                                        path,
                                        from,
                                        to,
                                        of("shortestPath", "allShortestPaths"),
                                        of("*", ":R*", "*..3", "*0.."),
                                        of("-", "->"),
                                        of(
                                                        "",
                                                        exhaustive,
                                                        exhaustive,
                                                        "WHERE all(x IN nodes(%s) WHERE x.id <> 1) ",
                                                        "WHERE none(x IN relationships(%s) WHERE x.a = 1) ")
                                                .formatted(path))
                        : "MATCH %s = %s (%s)%s%s(%s) "
                                .formatted(
                                        path,
                                        of(
                                                        "ANY SHORTEST %s",
                                                        "ALL SHORTEST %s",
                                                        "SHORTEST 2 %s",
                                                        "SHORTEST 2 %sGROUPS")
                                                .formatted(mode),
                                        from,
                                        quantified(mode),
                                        oneIn(3) ? "()" + relationship("") : "",
                                        to);
        var kept = new ArrayList<>(scope.all());
        kept.add("length(%s) AS %s".formatted(path, add(scope.integers())));
        return pattern + "WITH " + String.join(", ", kept) + " ";
    }

    private String node(Scope scope) {
        if (!scope.nodes().isEmpty() && !oneIn(3)) {
            return oneIn(3) ? "()" : "(" + of(scope.nodes()) + ")";
        }
        return "(" + add(scope.nodes()) + of("", "", "", ":A", ":B", ":A|B", " {a: 1}") + ")";
    }

    private String relationship(String name) {
        return of("-[%s]->", "<-[%s]-", "-[%s]-")
                .formatted(name + of(":R", ":R|S", ":R|S", ":S", ":!N"));
    }

    private String aggregate(Scope scope) {
        return of(
                                "count(*)",
                                "count(%s)",
                                "sum(%s)",
                                "max(%s)",
                                "count(DISTINCT %s)",
                                "size(collect(%s))")
                        .formatted(integer(scope, 0))
                + (!scope.imports().isEmpty() && oneIn(5)
                        ? " + " + integer(scope.imported(List.copyOf(scope.imports())), 0)
                        : "");
    }

    private String integer(Scope scope, int depth) {
        if (depth > 0 && oneIn(2)) {
            Scope inner = scope.imported(scope.all());
            return switch (random.nextInt(5)) {
                case 0 -> "COUNT { %s%s}".formatted(clauses(inner, depth - 1), match(inner, 0));
                case 1 ->
                        "coll.min(COLLECT { %s })"
                                .formatted(returned(inner, depth - 1, "v" + names++));
                case 2 ->
                        "CASE WHEN %s THEN %s ELSE %s END"
                                .formatted(
                                        predicate(scope, depth - 1),
                                        integer(scope, 0),
                                        integer(scope, 0));
                // Neo4j loses rows of an OPTIONAL MATCH whose WHERE has a comprehension between two
                // outer nodes
                case 3 -> "size([%s%s(v%d) | 1])".formatted(node(inner), relationship(""), names++);
                default ->
                        "(%s %s %s)"
                                .formatted(
                                        integer(scope, depth - 1),
                                        of("+", "-", "*"),
                                        integer(scope, 0));
            };
        }
        if (scope.all().isEmpty() || oneIn(6)) {
            return of("0", "1", "2");
        }
        String name = of(scope.all());
        return scope.integers().contains(name) ? name : name + of(".id", ".a");
    }

    private String predicate(Scope scope, int depth) {
        Scope inner = scope.imported(scope.all());
        return switch (random.nextInt(depth > 0 ? 7 : 4)) {
            case 0 ->
                    integer(scope, 0)
                            + of(" IS NOT NULL", " IS :: INTEGER NOT NULL", " IN [0, 1, null]");
            case 1 ->
                    scope.nodes().isEmpty()
                            ? "true"
                            : of("%s", "NOT %s", "exists(%s)")
                                    .formatted(
                                            "("
                                                    + of(scope.nodes())
                                                    + ")"
                                                    + relationship("")
                                                    + "()");
            case 2, 3 ->
                    integer(scope, depth) + of(" <= ", " <> ", " >= ", " = ") + integer(scope, 0);
            case 4 ->
                    "(%s %s %s)"
                            .formatted(
                                    predicate(scope, depth - 1),
                                    of("AND", "OR", "XOR"),
                                    predicate(scope, 0));
            default ->
                    "%sEXISTS { %s%s}"
                            .formatted(of("", "NOT "), clauses(inner, depth - 1), match(inner, 0));
        };
    }

    private String add(List<String> variables) {
        variables.add("v" + names++);
        return variables.getLast();
    }

    private List<String> some(List<String> all) {
        return all.stream().filter(_ -> oneIn(2)).toList();
    }

    private boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    @SafeVarargs
    private <T> T of(T... options) {
        return options[random.nextInt(options.length)];
    }

    private String of(List<String> options) {
        return options.get(random.nextInt(options.size()));
    }
}
