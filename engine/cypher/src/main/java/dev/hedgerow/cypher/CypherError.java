package dev.hedgerow.cypher;

import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import java.time.DateTimeException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The closed list of errors in queries. The context of the exception has the type, the detail and,
 * if the error has a place in the text, its line and column.
 */
public enum CypherError {
    AMBIGUOUS_AGGREGATION_EXPRESSION(Type.SYNTAX),
    COLUMN_NAME_CONFLICT(Type.SYNTAX),
    CREATING_VAR_LENGTH(Type.SYNTAX),
    DELETE_CONNECTED_NODE(Type.CONSTRAINT),
    DELETED_ENTITY_ACCESS(Type.ENTITY),
    DIFFERENT_COLUMNS_IN_UNION(Type.SYNTAX),
    DIVISION_BY_ZERO(Type.ARITHMETIC),
    EQUIVALENT_SCHEMA_RULE_ALREADY_EXISTS(Type.SEMANTIC),
    EXTERNAL_RESOURCE_FAILED(Type.ARGUMENT),
    FLOATING_POINT_OVERFLOW(Type.SYNTAX),
    INDEX_NOT_FOUND(Type.PROCEDURE),
    INTEGER_OVERFLOW(Type.SYNTAX),
    IN_EXPLICIT_TRANSACTION(Type.SEMANTIC),
    INVALID_AGGREGATION(Type.SYNTAX),
    INVALID_ARGUMENT_PASSING_MODE(Type.SYNTAX),
    INVALID_ARGUMENT_TYPE(Type.SYNTAX),
    INVALID_ARGUMENT_VALUE(Type.TYPE),
    INVALID_CLAUSE_COMPOSITION(Type.SYNTAX),
    INVALID_DELETE(Type.SYNTAX),
    INVALID_NUMBER_LITERAL(Type.SYNTAX),
    INVALID_NUMBER_OF_ARGUMENTS(Type.SYNTAX),
    INVALID_PARAMETER_USE(Type.SYNTAX),
    INVALID_PROPERTY_TYPE(Type.TYPE),
    INVALID_RELATIONSHIP_PATTERN(Type.SYNTAX),
    INVALID_UNICODE_CHARACTER(Type.SYNTAX),
    INVALID_UNICODE_LITERAL(Type.SYNTAX),
    MAP_ELEMENT_ACCESS_BY_NON_STRING(Type.TYPE),
    MERGE_READ_OWN_WRITES(Type.SEMANTIC),
    MISSING_PARAMETER(Type.PARAMETER),
    NEGATIVE_INTEGER_ARGUMENT(Type.SYNTAX),
    NESTED_AGGREGATION(Type.SYNTAX),
    NO_EXPRESSION_ALIAS(Type.SYNTAX),
    NO_SINGLE_RELATIONSHIP_TYPE(Type.SYNTAX),
    NO_VARIABLES_IN_SCOPE(Type.SYNTAX),
    NON_CONSTANT_EXPRESSION(Type.SYNTAX),
    NUMBER_OUT_OF_RANGE(Type.ARGUMENT),
    PROCEDURE_CALL_FAILED(Type.PROCEDURE),
    PROCEDURE_NOT_FOUND(Type.PROCEDURE),
    RELATIONSHIP_UNIQUENESS_VIOLATION(Type.SYNTAX),
    REQUIRES_DIRECTED_RELATIONSHIP(Type.SYNTAX),
    UNDEFINED_VARIABLE(Type.SYNTAX),
    UNEXPECTED_SYNTAX(Type.SYNTAX),
    UNKNOWN_FUNCTION(Type.SYNTAX),
    UNKNOWN_NAME(Type.SYNTAX),
    UNSUPPORTED(Type.SYNTAX),
    UNSUPPORTED_COMMAND(Type.SYNTAX),
    VARIABLE_ALREADY_BOUND(Type.SYNTAX),
    VARIABLE_TYPE_CONFLICT(Type.SYNTAX);

    /** The type of an error as openCypher names it. */
    public enum Type {
        ARGUMENT("ArgumentError"),
        ARITHMETIC("ArithmeticError"),
        CONSTRAINT("ConstraintVerificationFailed"),
        ENTITY("EntityNotFound"),
        PARAMETER("ParameterMissing"),
        PROCEDURE("ProcedureError"),
        SEMANTIC("SemanticError"),
        SYNTAX("SyntaxError"),
        TYPE("TypeError");

        private final String title;

        Type(String title) {
            this.title = title;
        }

        @Override
        public String toString() {
            return title;
        }
    }

    private final Type type;
    private final String title;

    CypherError(Type type) {
        this.type = type;
        var words = new StringBuilder();
        for (String word : name().split("_", -1)) {
            words.append(word.charAt(0))
                    .append(word.substring(1).toLowerCase(java.util.Locale.ROOT));
        }
        this.title = words.toString();
    }

    /** Whether a failure is this error. */
    public boolean is(HedgerowException failure) {
        return title.equals(failure.context().get("detail"));
    }

    /** An error at a place in the text; its message begins with the place. */
    public HedgerowException at(Position position, String sentence) {
        return at(position, type, sentence);
    }

    /** {@link #at(Position, String)} with another type than the usual one. */
    public HedgerowException at(Position position, Type other, String sentence) {
        return at(position, sentence, context(other));
    }

    private static HedgerowException at(
            Position position, String sentence, Map<String, Object> context) {
        context.put("line", position.line());
        context.put("column", position.column());
        String problem =
                sentence.endsWith(".") ? sentence.substring(0, sentence.length() - 1) : sentence;
        return HedgerowException.refused(
                Failure.CYPHER_INVALID,
                position + ": " + sentence,
                context,
                List.of(new Violation(position.toString(), problem)));
    }

    /** Appends a hint to the message. The context has the message without it as {@code summary}. */
    public HedgerowException withHint(Position position, String sentence, String hint) {
        Map<String, Object> context = context(type);
        context.put("summary", position + ": " + sentence);
        return at(position, (sentence + " " + hint).stripTrailing(), context);
    }

    /** An error that a value causes while the query runs. */
    public HedgerowException of(String sentence) {
        // a wrong type is a syntax error only if the analysis finds it
        boolean isOfType = this == INVALID_ARGUMENT_TYPE || this == VARIABLE_TYPE_CONFLICT;
        return of(isOfType ? Type.TYPE : type, sentence);
    }

    /** {@link #of(String)} with another type than the usual one. */
    public HedgerowException of(Type other, String sentence) {
        return HedgerowException.of(Failure.CYPHER_INVALID, sentence, context(other));
    }

    /**
     * The error of an expression with its place. An error that has a place already, or does not
     * come from the query, stays as it is.
     */
    public static RuntimeException placed(RuntimeException error, Position position) {
        if (error instanceof ArithmeticException
                || error instanceof DateTimeException
                || error instanceof NumberFormatException) {
            return NUMBER_OUT_OF_RANGE.at(position, "A value is out of range.");
        }
        boolean misplaced =
                error instanceof HedgerowException failure
                        && failure.failure() == Failure.CYPHER_INVALID
                        && failure.violations().isEmpty();
        if (!misplaced) {
            return error;
        }
        return at(
                position,
                String.valueOf(error.getMessage()),
                new LinkedHashMap<>(((HedgerowException) error).context()));
    }

    /** An error that was {@link #placed} as a Cypher value, which a row can carry. */
    public static List<String> toValue(HedgerowException error) {
        return Stream.concat(
                        Stream.of("type", "detail", "line", "column").map(error.context()::get),
                        Stream.of(error.getMessage()))
                .map(String::valueOf)
                .toList();
    }

    /** The inverse of {@link #toValue}. */
    public static HedgerowException ofValue(List<?> value) {
        List<String> parts = value.stream().map(String::valueOf).toList();
        var position = new Position(Integer.parseInt(parts.get(2)), Integer.parseInt(parts.get(3)));
        var context = new LinkedHashMap<String, Object>();
        context.put("type", parts.get(0));
        context.put("detail", parts.get(1));
        return at(position, parts.get(4).replaceFirst("^" + position + ": ", ""), context);
    }

    private Map<String, Object> context(Type other) {
        var context = new LinkedHashMap<String, Object>();
        context.put("type", other.toString());
        context.put("detail", title);
        return context;
    }
}
