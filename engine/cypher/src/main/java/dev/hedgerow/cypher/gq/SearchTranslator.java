package dev.hedgerow.cypher.gq;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.GraphVocabulary.DeclaredProperty;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.cypher.ast.BinaryOperator;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.gq.Syntax.Call;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Translates text filters and rankings to calls of the procedures {@code hedgerow.search.*}. */
final class SearchTranslator {
    static final Set<String> FILTERS = Set.of("search", "match_text", "fuzzy");
    static final Set<String> RANKS = Set.of("nearest", "bm25", "rrf");

    /** The defaults of OmniGraph, for properties without an index. */
    private static final String ANALYZER = "english_v1";

    private static final String METRIC = "l2";
    private static final long EDITS = 2;

    /** The rows of a {@code nearest} arm of {@code rrf} in a query without a limit. */
    private static final long ARM_ROWS = 100;

    private final Context context;
    private final ValueTranslator values;

    /**
     * Clauses that bind a node variable and its score.
     *
     * @param isDistance whether a lower score is better
     */
    record Rank(List<Clause> clauses, Expression.Variable score, boolean isDistance) {}

    /** The searched property of a node variable. */
    private record Field(Entity node, DeclaredProperty property, Position position) {}

    SearchTranslator(Context context, ValueTranslator values) {
        this.context = context;
        this.values = values;
    }

    /** A filter as the source of its variable. */
    Clause source(Call call) {
        Field field = field(call, Type.Kind.STRING);
        return text(
                call,
                field,
                Map.of(),
                List.of(new Clause.Yield("entity", field.node().at(field.position()))));
    }

    /** A filter as a condition. The search runs once, and each row probes its hashed result. */
    Term filter(Call call) {
        Field field = field(call, Type.Kind.STRING);
        Position position = field.position();
        Expression.Variable hit = context.variable("hit", position);
        Expression.Variable hits =
                collected(
                        List.of(
                                text(
                                        call,
                                        field,
                                        Map.of(),
                                        List.of(new Clause.Yield("entity", hit)))),
                        hit,
                        context.prelude());
        return new Term(
                new Expression.BinaryOperation(
                        BinaryOperator.IN, field.node().at(position), hits, position),
                Type.BOOL);
    }

    /** Adds a subquery that collects the distinct values of a variable, in their order. */
    private Expression.Variable collected(
            List<Clause> clauses, Expression.Variable element, List<Clause> into) {
        Position position = element.position();
        Expression.Variable list = context.variable("nodes", position);
        Expression all = new Expression.FunctionCall("collect", true, List.of(element), position);
        into.add(Ast.subquery(Ast.returning(clauses, all, list), position));
        return list;
    }

    /**
     * A ranking, which the pattern follows.
     *
     * @param population the clauses of the pattern, which {@code nearest} applies first; empty if
     *     it matches the whole type
     * @param limit of the query
     * @param isTop whether the result is the first rows of the ranking and nothing else
     */
    Rank rank(Call call, List<Clause> population, @Nullable Long limit, boolean isTop) {
        Position position = call.at().position();
        Expression.Variable score = context.variable("score", position);
        var clauses = new ArrayList<Clause>();
        var options = new LinkedHashMap<String, Expression>();
        if (call.at().is("rrf")) {
            clauses.add(fusion(call, limit, score, clauses));
        } else if (call.at().is("bm25")) {
            // scores do not depend on the population, so the pattern can filter afterwards
            Field field = field(call, Type.Kind.STRING);
            if (isTop && limit != null) {
                options.put("limit", atLeastOne(limit));
            }
            clauses.add(text(call, field, options, yields(field, "score", score)));
        } else {
            Field field = field(call, Type.Kind.VECTOR);
            if (limit == null) {
                throw call.at()
                        .error(
                                CypherError.INVALID_CLAUSE_COMPOSITION,
                                "'nearest' needs a 'limit'.");
            }
            options.put("limit", atLeastOne(limit));
            if (!population.isEmpty()) {
                options.put("among", collected(population, field.node().at(position), clauses));
            }
            clauses.addAll(vector(call, field, options, yields(field, "distance", score)));
        }
        return new Rank(clauses, score, call.at().is("nearest"));
    }

    private static Expression atLeastOne(long limit) {
        return Ast.literal(Math.max(1, limit));
    }

    private static List<Clause.Yield> yields(
            Field field, String column, Expression.Variable score) {
        return List.of(
                new Clause.Yield("entity", field.node().at(field.position())),
                new Clause.Yield(column, score));
    }

    /** Adds the arms, each of which ranks the whole type, and returns their fusion. */
    private Clause fusion(
            Call call, @Nullable Long limit, Expression.Variable score, List<Clause> into) {
        ValueTranslator.requireArguments(call, 2, 3);
        Position position = call.at().position();
        var fields = new ArrayList<Field>();
        var arms = new ArrayList<Expression>();
        for (Syntax.Value each : call.arguments().subList(0, 2)) {
            if (!(each instanceof Call arm) || !(arm.at().is("nearest") || arm.at().is("bm25"))) {
                throw each.at()
                        .error(
                                CypherError.INVALID_ARGUMENT_TYPE,
                                "Each ranking in 'rrf' must be 'nearest' or 'bm25'.");
            }
            boolean isText = arm.at().is("bm25");
            Field field = field(arm, isText ? Type.Kind.STRING : Type.Kind.VECTOR);
            fields.add(field);
            if (!field.node().name().equals(fields.getFirst().node().name())) {
                throw arm.at()
                        .error(
                                CypherError.UNSUPPORTED,
                                "Both rankings in 'rrf' must rank the same variable.");
            }
            Expression.Variable hit = context.variable("hit", position);
            List<Clause.Yield> yields = List.of(new Clause.Yield("entity", hit));
            Map<String, Expression> rows =
                    Map.of("limit", atLeastOne(limit == null ? ARM_ROWS : limit));
            arms.add(
                    collected(
                            isText
                                    ? List.of(text(arm, field, Map.of(), yields))
                                    : vector(arm, field, rows, yields),
                            hit,
                            into));
        }
        Map<String, Expression> options =
                call.arguments().size() == 3
                        ? Map.of("k", integer(call.arguments().getLast()))
                        : Map.of();
        return procedure(
                "hedgerow.search.fuse",
                List.of(new Expression.ListLiteral(arms), new Expression.MapLiteral(options)),
                yields(fields.getFirst(), "score", score),
                position);
    }

    private Field field(Call call, Type.Kind kind) {
        ValueTranslator.requireArguments(call, 2, call.at().is("fuzzy") ? 3 : 2);
        Syntax.Value first = call.arguments().getFirst();
        if (first instanceof Syntax.Property(Token variable, Token name)) {
            Entity node = values.entity(variable);
            DeclaredProperty property = Context.property(node.type(), name);
            if (node.isNode()
                    && (kind == Type.Kind.VECTOR
                            ? Type.of(property).kind() == kind
                            : property.type().equals("String"))) {
                return new Field(node, property, call.at().position());
            }
        }
        throw first.at()
                .error(
                        CypherError.INVALID_ARGUMENT_TYPE,
                        "%s needs a %s property of a node, as in $d.%s.",
                        call.at(),
                        kind == Type.Kind.VECTOR ? "Vector" : "String",
                        kind == Type.Kind.VECTOR ? "embedding" : "title");
    }

    private Term constant(Syntax.Value value) {
        Term term = values.term(value);
        if (!term.isConstant()) {
            throw value.at()
                    .error(
                            CypherError.NON_CONSTANT_EXPRESSION,
                            "This search argument must be a literal or a parameter.");
        }
        return term;
    }

    private Expression integer(Syntax.Value value) {
        Term term = constant(value);
        if (!term.type().isInteger()) {
            throw value.at()
                    .error(
                            CypherError.INVALID_ARGUMENT_TYPE,
                            "Expected an integer, not %s.",
                            term.type());
        }
        return term.expression();
    }

    private Clause text(
            Call call, Field field, Map<String, Expression> given, List<Clause.Yield> yields) {
        Syntax.Value words = call.arguments().get(1);
        Term query = constant(words);
        if (!query.type().isCompatible(Type.STRING)) {
            throw words.at()
                    .error(
                            CypherError.INVALID_ARGUMENT_TYPE,
                            "The query of %s must be a string, got %s.",
                            call.at(),
                            query.type());
        }
        var options = new LinkedHashMap<>(given);
        if (call.at().is("fuzzy")) {
            options.put(
                    "maxEdits",
                    call.arguments().size() == 3
                            ? integer(call.arguments().getLast())
                            : Ast.literal(EDITS));
        }
        // a null has no terms, so it matches nothing
        Expression text =
                Ast.call("coalesce", field.position(), query.expression(), Ast.literal(""));
        return procedure(
                "hedgerow.search.text",
                List.of(
                        target(field, SchemaRule.Kind.FULLTEXT_INDEX, "analyzer", ANALYZER),
                        text,
                        new Expression.MapLiteral(options)),
                yields,
                field.position());
    }

    private List<Clause> vector(
            Call call, Field field, Map<String, Expression> options, List<Clause.Yield> yields) {
        Syntax.Value wanted = call.arguments().getLast();
        Term query = constant(wanted);
        Position position = field.position();
        var clauses = new ArrayList<Clause>();
        Expression vector = query.expression();
        if (query.type().isCompatible(Type.STRING)) {
            Expression.Variable embedding = context.variable("vector", position);
            clauses.add(
                    procedure(
                            "hedgerow.embed",
                            List.of(vector, Ast.literal(field.property().model().orElse(null))),
                            List.of(new Clause.Yield("vector", embedding)),
                            position));
            vector = embedding;
        } else if (!Type.of(field.property()).accepts(query.type())) {
            throw wanted.at()
                    .error(
                            CypherError.INVALID_ARGUMENT_TYPE,
                            "'nearest' needs a %s or a string, not %s.",
                            field.property().type(),
                            query.type());
        }
        clauses.add(
                procedure(
                        "hedgerow.search.vector",
                        List.of(
                                target(field, SchemaRule.Kind.VECTOR_INDEX, "metric", METRIC),
                                vector,
                                new Expression.MapLiteral(options)),
                        yields,
                        position));
        return clauses;
    }

    /**
     * The property to search. A declared index decides about the setting; without one, it has the
     * default.
     */
    private Expression target(
            Field field, SchemaRule.Kind index, String setting, String byDefault) {
        String label = field.node().type().name();
        String property = field.property().name();
        var target = new LinkedHashMap<String, Expression>();
        target.put("labels", new Expression.ListLiteral(List.of(Ast.literal(label))));
        target.put("properties", new Expression.ListLiteral(List.of(Ast.literal(property))));
        if (context.rules().stream()
                .noneMatch(rule ->
                        rule.kind() == index
                                && rule.isOfNodes()
                                && rule.label().equals(label)
                                && rule.properties().equals(List.of(property)))) {
            target.put(setting, Ast.literal(byDefault));
        }
        return new Expression.MapLiteral(target);
    }

    private static Clause procedure(
            String name, List<Expression> arguments, List<Clause.Yield> yields, Position position) {
        return new Clause.CallProcedure(name, arguments, yields, false, null, position);
    }
}
