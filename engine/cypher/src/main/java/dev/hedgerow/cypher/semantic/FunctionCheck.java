package dev.hedgerow.cypher.semantic;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.ast.ExpressionTree;
import dev.hedgerow.cypher.ast.Keywords;
import dev.hedgerow.cypher.function.FunctionLibrary;
import dev.hedgerow.cypher.function.Signature;
import dev.hedgerow.cypher.gds.Gds;
import dev.hedgerow.kernel.SpellingSuggester;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks calls of functions and aggregates. */
final class FunctionCheck {
    /** Types of first arguments that a function never accepts. */
    private static final Map<String, Set<StaticType>> UNSUITABLE =
            Map.of(
                    "type", Set.of(StaticType.NODE),
                    "labels", Set.of(StaticType.RELATIONSHIP, StaticType.PATH),
                    "size", Set.of(StaticType.PATH, StaticType.NODE, StaticType.RELATIONSHIP),
                    "length", Set.of(StaticType.NODE, StaticType.RELATIONSHIP),
                    "properties",
                            Set.of(
                                    StaticType.NUMBER,
                                    StaticType.STRING,
                                    StaticType.BOOLEAN,
                                    StaticType.LIST));

    /** The declared types of a parameter that accept a literal. */
    private static final Map<StaticType, List<String>> DECLARATIONS =
            Map.of(
                    StaticType.NUMBER,
                    List.of("ANY", "NUMBER", "INTEGER", "FLOAT"),
                    StaticType.STRING,
                    List.of("ANY", "STRING"),
                    StaticType.BOOLEAN,
                    List.of("ANY", "BOOLEAN"));

    private static final Map<String, String> EQUIVALENTS =
            Map.ofEntries(
                    Map.entry("exists", "IS NOT NULL"),
                    Map.entry("rels", "relationships"),
                    Map.entry("hedgerow.embed", "CALL hedgerow.embed(text) YIELD vector"),
                    Map.entry("count_star", "count(*)"),
                    Map.entry("list_contains", "IN"),
                    Map.entry("to_string", "toString"),
                    Map.entry("to_float", "toFloat"),
                    Map.entry("to_int64", "toInteger"),
                    Map.entry("date_part", "a component, like x.year"),
                    Map.entry("year", "a component, like x.year"),
                    Map.entry("len", "size"),
                    Map.entry("now", "datetime"),
                    Map.entry("concat", "+"),
                    Map.entry("ifnull", "coalesce"),
                    Map.entry("substr", "substring"));

    private final ExpressionAnalyzer expressions;

    FunctionCheck(ExpressionAnalyzer expressions) {
        this.expressions = expressions;
    }

    void check(FunctionCall call, Variables variables) {
        Signature signature =
                FunctionLibrary.signature(call.name()).orElseThrow(() -> unknown(call));
        boolean aggregate = FunctionLibrary.isAggregate(call.name());
        if (call.distinct() && !aggregate) {
            throw CypherError.INVALID_AGGREGATION.at(
                    call.position(),
                    "Only aggregates accept DISTINCT, not %s.".formatted(call.name()));
        }
        int count = call.arguments().size();
        int min = signature.min();
        int max = signature.max();
        if (count < min || count > max) {
            throw CypherError.INVALID_NUMBER_OF_ARGUMENTS.at(
                    call.position(),
                    "%s accepts %s, not %d."
                            .formatted(
                                    call.name(),
                                    min == max
                                            ? min + (min == 1 ? " argument" : " arguments")
                                            : "%d to %d arguments".formatted(min, max),
                                    count));
        }
        for (Expression argument : call.arguments()) {
            expressions.check(argument, variables);
            if (aggregate) {
                checkAggregated(call, argument);
            }
        }
        if (count > 0) {
            checkType(call, signature, expressions.type(call.arguments().getFirst(), variables));
        }
    }

    private static RuntimeException unknown(FunctionCall call) {
        String lower = Keywords.lower(call.name());
        String equivalent = Gds.insteadOf(lower).orElse(EQUIVALENTS.get(lower));
        var names = new ArrayList<>(FunctionLibrary.names());
        String fix =
                equivalent != null
                        ? "use " + equivalent
                        : SpellingSuggester.word(lower, names)
                                .map(name -> "did you mean '" + name + "'?")
                                .orElse("");
        return CypherError.UNKNOWN_FUNCTION.at(
                call.position(),
                "The function '%s' does not exist%s"
                        .formatted(call.name(), fix.isEmpty() ? "." : "; " + fix));
    }

    private static void checkAggregated(FunctionCall call, Expression argument) {
        if (Aggregates.isIn(argument)) {
            throw CypherError.NESTED_AGGREGATION.at(
                    call.position(),
                    "An aggregate cannot contain another one. Compute the inner one in a WITH.");
        }
        boolean random =
                ExpressionTree.contains(
                        argument,
                        each -> each instanceof FunctionCall inner && inner.name().equals("rand"));
        if (random) {
            throw CypherError.NON_CONSTANT_EXPRESSION.at(
                    call.position(), "An aggregate cannot contain rand().");
        }
    }

    private static void checkType(FunctionCall call, Signature signature, StaticType type) {
        List<String> accepted = DECLARATIONS.get(type);
        // openCypher has an ArgumentError at run time for range
        boolean isWrongLiteral =
                call.arguments().getFirst() instanceof Expression.Literal
                        && !call.name().equals("range")
                        && accepted != null
                        && accepted.stream().noneMatch(signature.firstType()::contains);
        if (isWrongLiteral || UNSUITABLE.getOrDefault(call.name(), Set.of()).contains(type)) {
            throw CypherError.INVALID_ARGUMENT_TYPE.at(
                    call.position(), "%s does not accept a %s.".formatted(call.name(), type));
        }
    }

    static StaticType type(FunctionCall call) {
        return switch (call.name()) {
            case "count", "size", "length" -> StaticType.NUMBER;
            case "collect", "nodes", "relationships", "keys", "labels", "range", "split" ->
                    StaticType.LIST;
            case "tostring", "type" -> StaticType.STRING;
            default -> StaticType.ANY;
        };
    }
}
