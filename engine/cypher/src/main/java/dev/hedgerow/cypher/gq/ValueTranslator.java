package dev.hedgerow.cypher.gq;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.GraphVocabulary.DeclaredType;
import dev.hedgerow.cypher.ast.BinaryOperator;
import dev.hedgerow.cypher.ast.ComparisonOperator;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.UnaryOperator;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.function.ScalarFunction;
import dev.hedgerow.cypher.gq.Syntax.Value;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the types of expressions, and translates them. Logic has three values, as in Cypher. */
final class ValueTranslator {
    static final Set<String> AGGREGATES = Set.of("count", "sum", "avg", "min", "max");
    private static final Set<String> FUNCTIONS_OF_EDITION_3 =
            Set.of(
                    "match_terms",
                    "terms",
                    "distance",
                    "collect",
                    "stddev",
                    "percentile",
                    "contains",
                    "starts_with",
                    "if",
                    "coalesce",
                    "concat",
                    "cast",
                    "lower",
                    "upper",
                    "trim",
                    "ltrim",
                    "rtrim",
                    "left",
                    "right",
                    "size",
                    "length",
                    "substring",
                    "abs",
                    "sqrt",
                    "exp",
                    "ln",
                    "log10",
                    "power",
                    "round",
                    "floor",
                    "ceil");

    private final Context context;
    private final Scope scope;
    private final Ids ids;
    private final Function<Value, @Nullable Term> special;

    ValueTranslator(Context context, Scope scope) {
        this(context, scope, _ -> null);
    }

    /**
     * @param special translates what only some clauses allow, such as aggregates and bare names;
     *     null for the rest
     */
    ValueTranslator(Context context, Scope scope, Function<Value, @Nullable Term> special) {
        this.context = context;
        this.scope = scope;
        this.ids = new Ids(context);
        this.special = special;
    }

    Entity entity(Token variable) {
        if (context.parameters().containsKey(variable.text())) {
            throw variable.error(
                    CypherError.INVALID_ARGUMENT_TYPE,
                    "%s is a parameter, and has no properties.",
                    variable);
        }
        return scope.get(variable, context);
    }

    /** A value that is read, which a {@code Blob} cannot be. */
    Term term(Value value) {
        Term term = any(value);
        if (term.type().kind() == Type.Kind.BLOB) {
            throw value.at()
                    .error(
                            CypherError.INVALID_ARGUMENT_TYPE,
                            "%s is a Blob, which a .gq query can only assign. Read it with Cypher.",
                            value.at());
        }
        return term;
    }

    Term any(Value value) {
        context.budget().step();
        Term known = special.apply(value);
        if (known != null) {
            return known;
        }
        Position position = value.at().position();
        return switch (value) {
            case Syntax.Variable(Token name) -> variable(name);
            case Syntax.Property(Token variable, Token name) ->
                    property(entity(variable), variable.position(), name);
            case Syntax.Name(Token name) ->
                    throw name.error(
                            CypherError.UNDEFINED_VARIABLE,
                            "Unknown name %s. Write a property as $x.name, a parameter as $name, and a string as \"name\".",
                            name);
            case Syntax.Constant(_, Object constant) ->
                    new Term(Ast.literal(constant), type(constant));
            case Syntax.ListOf list -> list(list);
            case Syntax.Call call -> call(call);
            case Syntax.Logical(Token operator, List<Value> operands) -> {
                List<Term> terms = operands.stream().map(this::condition).toList();
                yield test(
                        Ast.chain(
                                operator.is("and") ? BinaryOperator.AND : BinaryOperator.OR,
                                terms.stream().map(Term::expression).toList(),
                                position),
                        terms);
            }
            case Syntax.Not(_, Value operand) -> {
                Term term = condition(operand);
                yield test(
                        Ast.unary(UnaryOperator.NOT, term.expression(), position), List.of(term));
            }
            case Syntax.IsNull(_, Value operand, boolean negated) ->
                    new Term(
                            Ast.unary(
                                    negated ? UnaryOperator.IS_NOT_NULL : UnaryOperator.IS_NULL,
                                    term(operand).expression(),
                                    position),
                            Type.BOOL);
            case Syntax.Test test -> test(test, false);
        };
    }

    private static Term test(Expression expression, List<Term> operands) {
        return new Term(
                expression,
                Type.BOOL.orNull(operands.stream().anyMatch(each -> each.type().nullable())));
    }

    private Term condition(Value value) {
        Term term = term(value);
        if (term.type().kind() != Type.Kind.BOOL) {
            throw value.at()
                    .error(
                            CypherError.INVALID_ARGUMENT_TYPE,
                            "Expected a condition, but %s has the type %s.",
                            value.at(),
                            term.type());
        }
        return term;
    }

    /** The conditions that a filter needs to be true. False and null are the same to it. */
    List<Expression> conjuncts(Value value) {
        if (value instanceof Syntax.Logical(Token operator, List<Value> operands)
                && operator.is("and")) {
            return operands.stream().flatMap(each -> conjuncts(each).stream()).toList();
        }
        return List.of(
                (value instanceof Syntax.Test test ? test(test, true) : condition(value))
                        .expression());
    }

    /**
     * The condition of {@code $p: Person { name: value }}. A list property must contain the value.
     */
    Expression hasProperty(Token variable, Syntax.Assignment assignment) {
        Token name = assignment.name();
        Term property = term(new Syntax.Property(variable, name));
        Term value = term(assignment.value());
        var equal = new Token(Token.Kind.SYMBOL, "=", name.position());
        boolean isMember =
                property.type().kind() == Type.Kind.LIST && value.type().kind() != Type.Kind.LIST;
        return (isMember ? member(value, equal, property, true) : compare(property, equal, value))
                .expression();
    }

    private Term variable(Token name) {
        Type type = context.parameters().get(name.text());
        if (type != null) {
            return new Term(new Expression.Parameter(name.text(), name.position()), type);
        }
        Entity entity = entity(name);
        return new Term(
                entity.at(name.position()),
                new Type(
                        entity.isNode() ? Type.Kind.NODE : Type.Kind.EDGE,
                        entity.typeName(),
                        null,
                        false),
                entity);
    }

    /** A property or a system field. Each type of an alternation must have the property. */
    Term property(Entity entity, Position owner, Token name) {
        Position position = name.position();
        if (name.is("@id")) {
            return ids.of(entity, position);
        }
        if (!entity.isNode() && (name.is("@src") || name.is("@dst"))) {
            return new Term(
                    ids.ofEnd(
                            entity.at(position), entity.types(), name.is("@src") ? 0 : 1, position),
                    Type.STRING);
        }
        if (!entity.isNode() && name.is("@type")) {
            return new Term(Ast.call("type", position, entity.at(position)), Type.STRING);
        }
        if (name.kind() == Token.Kind.META) {
            throw name.error(
                    CypherError.UNKNOWN_NAME,
                    "Unknown field %s. Nodes have @id; relationships have @id, @src, @dst and @type.",
                    name);
        }
        Type type = Type.of(Context.property(entity.type(), name));
        for (DeclaredType each : entity.types()) {
            Type other = Type.of(Context.property(each, name));
            if (!other.isCompatible(type)) {
                throw name.error(
                        CypherError.INVALID_ARGUMENT_TYPE,
                        "The property %s is %s in %s, but %s in %s. Match each relationship type in a clause of its own.",
                        name,
                        type,
                        entity.type().name(),
                        other,
                        each.name());
            }
            type = type.orNull(other.nullable());
        }
        return new Term(
                new Expression.PropertyAccess(entity.at(owner), name.text(), position), type);
    }

    private static Type type(Object constant) {
        return switch (constant) {
            case String _ -> Type.STRING;
            case Boolean _ -> Type.BOOL;
            case Double _ -> Type.FLOAT;
            case LocalDate _ -> Type.parse("Date");
            case ZonedDateTime _ -> Type.DATE_TIME;
            default -> Type.INTEGER;
        };
    }

    private static Term list(Syntax.ListOf list) {
        Type element = null;
        var items = new ArrayList<Expression>();
        for (Syntax.Constant item : list.items()) {
            Type next = type(item.value());
            if (element != null && !element.isCompatible(next)) {
                throw item.at()
                        .error(
                                CypherError.INVALID_ARGUMENT_TYPE,
                                "A list of %s cannot have an element of the type %s.",
                                element,
                                next);
            }
            element = element == null || element.isInteger() ? next : element;
            items.add(Ast.literal(item.value()));
        }
        return new Term(new Expression.ListLiteral(items), Type.listOf(element));
    }

    private Term test(Syntax.Test test, boolean isFilter) {
        Token operator = test.at();
        Term left = term(test.left());
        Term right = term(test.right());
        if (operator.is("in")) {
            return member(left, operator, right, isFilter);
        }
        if (operator.is("contains") && left.type().kind() == Type.Kind.LIST) {
            return member(right, operator, left, isFilter);
        }
        if (operator.kind() == Token.Kind.SYMBOL) {
            return compare(left, operator, right);
        }
        if (!left.type().isCompatible(Type.STRING) || !right.type().isCompatible(Type.STRING)) {
            throw operator.error(
                    CypherError.INVALID_ARGUMENT_TYPE,
                    "%s needs two strings, not %s and %s.",
                    operator,
                    left.type(),
                    right.type());
        }
        BinaryOperator search =
                operator.is("contains") ? BinaryOperator.CONTAINS : BinaryOperator.STARTS_WITH;
        return test(
                new Expression.BinaryOperation(
                        search, left.expression(), right.expression(), operator.position()),
                List.of(left, right));
    }

    /** Unlike in Cypher, a null element gives null also for the empty list. */
    private Term member(Term element, Token operator, Term list, boolean isFilter) {
        if (!element.type().isOrdered() || !list.type().isCompatible(Type.listOf(element.type()))) {
            throw operator.error(
                    CypherError.INVALID_ARGUMENT_TYPE,
                    "A value of the type %s cannot be an element of %s.",
                    element.type(),
                    list.type());
        }
        Position position = operator.position();
        Expression in =
                new Expression.BinaryOperation(
                        BinaryOperator.IN, element.expression(), list.expression(), position);
        if (element.type().nullable() && !isFilter) {
            in = Ast.apply(Null.PROPAGATION, position, List.of(element.expression(), in));
            if (element.type().kind() == Type.Kind.BOOL
                    && !(element.expression() instanceof Expression.PropertyAccess
                            || element.expression() instanceof Expression.Parameter)) {
                // the element occurs twice, so nested tests would grow exponentially
                throw operator.error(
                        CypherError.UNSUPPORTED,
                        "A condition cannot be an element of a list. Compare it with '='.");
            }
        }
        return test(in, List.of(element, list));
    }

    /** The second argument, or null if the first is null. */
    private enum Null implements ScalarFunction.Body {
        PROPAGATION;

        @Override
        public @Nullable Object call(CallContext context, @Nullable Object[] arguments) {
            return arguments[0] == null ? null : arguments[1];
        }
    }

    Term compare(Term left, Token operator, Term right) {
        ComparisonOperator comparison =
                operator.is("!=")
                        ? ComparisonOperator.NOT_EQUAL
                        : Stream.of(ComparisonOperator.values())
                                .filter(each -> operator.is(each.toString()))
                                .findFirst()
                                .orElseThrow();
        boolean hasEquality = left.isEntity() || left.type().kind() == Type.Kind.LIST;
        boolean isDefined =
                left.type().isOrdered() || (hasEquality && (operator.is("=") || operator.is("!=")));
        if (!isDefined || !left.type().isCompatible(right.type())) {
            throw operator.error(
                    CypherError.INVALID_ARGUMENT_TYPE,
                    "%s cannot compare %s with %s.",
                    operator,
                    left.type(),
                    right.type());
        }
        Position position = operator.position();
        Term id = left.isConstant() ? right : left;
        Term other = left.isConstant() ? left : right;
        Entity node = id.entity();
        boolean isLookup = operator.is("=") && node != null && node.isNode() && other.isConstant();
        return test(
                node != null && isLookup
                        ? ids.has(node, other.expression(), position)
                        : Ast.compare(left.expression(), comparison, right.expression(), position),
                List.of(left, right));
    }

    private Term call(Syntax.Call call) {
        Token name = call.at();
        if (name.is("now")) {
            requireArguments(call, 0, 0);
            Expression now = Ast.call("datetime", name.position());
            return new Term(
                    Ast.call("datetime.truncate", name.position(), Ast.literal("millisecond"), now),
                    Type.DATE_TIME);
        }
        if (SearchTranslator.FILTERS.contains(name.text())) {
            return new SearchTranslator(context, this).filter(call);
        }
        if (AGGREGATES.contains(name.text())) {
            throw name.error(
                    CypherError.INVALID_AGGREGATION,
                    "The aggregate %s is allowed only as an item of 'return', or with a block in 'match'.",
                    name);
        }
        if (SearchTranslator.RANKS.contains(name.text())) {
            throw name.error(
                    CypherError.UNSUPPORTED,
                    "%s ranks the rows. It must be the first key of 'order', and only 'return' can repeat it.",
                    name);
        }
        if (FUNCTIONS_OF_EDITION_3.contains(name.text())) {
            throw name.ofEdition3("function " + name, "Use Cypher for this query.");
        }
        throw Context.unknown(
                name,
                "Unknown function " + name,
                Stream.of(
                                Set.of("now"),
                                AGGREGATES,
                                SearchTranslator.FILTERS,
                                SearchTranslator.RANKS)
                        .flatMap(Set::stream)
                        .sorted()
                        .toList());
    }

    static void requireArguments(Syntax.Call call, int min, int max) {
        int count = call.arguments().size();
        if (count < min || count > max) {
            throw call.at()
                    .error(
                            CypherError.INVALID_NUMBER_OF_ARGUMENTS,
                            "Wrong number of arguments for %s: expected %s, got %d.",
                            call.at(),
                            min == max ? String.valueOf(min) : min + " or " + max,
                            count);
        }
        if (call.distinct() && !call.at().is("count")) {
            throw call.at()
                    .error(CypherError.INVALID_AGGREGATION, "Only 'count' accepts 'distinct'.");
        }
    }

    /** An aggregate. Unlike in Cypher, a sum is a float, and null without values. */
    Term aggregate(Syntax.Call call) {
        requireArguments(call, 1, 1);
        Token name = call.at();
        Position position = name.position();
        Term argument = term(call.arguments().getFirst());
        Expression result =
                new Expression.FunctionCall(
                        name.text(), call.distinct(), List.of(argument.expression()), position);
        if (name.is("count")) {
            return new Term(result, Type.INTEGER);
        }
        boolean isExtreme = name.is("min") || name.is("max");
        if (isExtreme ? !argument.type().isOrdered() : argument.type().kind() != Type.Kind.NUMBER) {
            throw name.error(
                    CypherError.INVALID_ARGUMENT_TYPE,
                    "%s does not accept the type %s.",
                    name,
                    argument.type());
        }
        if (isExtreme) {
            return new Term(result, argument.type().orNull(true));
        }
        Expression isEmpty =
                Ast.equal(
                        Ast.call("count", position, argument.expression()),
                        Ast.literal(0L),
                        position);
        // a sum of integers could overflow
        Expression real =
                Ast.call(
                        name.text(),
                        position,
                        Ast.call("tofloat", position, argument.expression()));
        return new Term(
                name.is("sum") ? Ast.when(isEmpty, Ast.NULL, real) : real, Type.FLOAT.orNull(true));
    }
}
