package dev.hedgerow.dynamodb.error;

/** The error messages about PartiQL statements. */
public enum StatementMessage implements Message {
    MALFORMED("Statement wasn't well formed, can't be processed: %s"),
    PARAMETERS("Number of parameters in request and statement don't match."),
    KEY("Where clause does not contain a mandatory equality on all key attributes"),
    DUPLICATE(ErrorType.DUPLICATE_ITEM, "Duplicate primary key exists in table"),
    SELECT_KEY("Select statements within %s must specify the primary key in the where clause."),
    ALIAS("Aliasing is not supported"),
    PATH_EMPTY("Path component cannot be an empty string"),
    PATH_COMPONENT("Unexpected path component at %s"),
    PATH_LONG("A path may contain at most 2 components in the FROM clause"),
    ONE_TABLE("FROM clause may only contain a single table name"),
    INDEX_NOT_FOUND("The table does not have the specified index"),
    INDEX_FILTER(
            Invalid.WERE
                    + "Secondary index %s does not project one or more filter attributes: [%s]"),
    OVERLAP("Overlapping conditions with range keys are not supported in where clause"),
    RETURNING_DELETE(
            "Invalid returning clause: %s. Only RETURNING ALL OLD * is allowed in DELETE statements."),
    SET_FIRST("The first argument to %s must equal the assignment value at %s"),
    SET_SECOND("The second argument to %s must be a value with type SET at %s"),
    SET_COUNT("%s must have exactly two arguments at %s"),
    IN_TRANSACTION("Validation failed in TransactStatements[%s]: %s"),
    INDEX_KEYS(
            "PartiQL statements cannot be executed on tables with multi-attribute HASH keys or multi-attribute RANGE keys."),
    KEY_SCALAR("Key value must be of type S, N, or B. Key name: %s, Key type: %s"),
    KEY_TYPE("Key attribute's data type should match its data type in table's schema: Key %s"),
    ORDER_ALONE("Must have WHERE clause in the statement when using ORDER BY clause."),
    ORDER(
            "Must have at least one non-optional hash key condition in WHERE clause when using ORDER BY clause."),
    ORDER_SEVERAL(
            "Must have hash key in ORDER BY clause when more than one hash key condition specified in WHERE clause."),
    ORDER_KEY("Attribute %s in ORDER BY clause must be part of the primary key"),
    EXISTS("EXISTS can only be used in ExecuteTransaction write requests."),
    EXPRESSION("Unsupported operation: %s"),
    TYPE(
            "Unsupported data type for IS operator: %s. Supported data types are [MISSING, NULL, BOOLEAN, BLOB, STRING, NUMERIC, STRUCT, TUPLE, LIST] at %s"),
    NESTING("Nesting Levels have exceeded supported limits under %s"),
    // the following messages were not seen on AWS word for word
    TOKEN("Invalid NextToken"),
    MIXED("Cannot mix read and write statements in one request"),
    INDEX("Statements that change or check an item cannot name an index");

    private final ErrorType type;
    private final String template;

    StatementMessage(String template) {
        this(ErrorType.VALIDATION, template);
    }

    StatementMessage(ErrorType type, String template) {
        this.type = type;
        this.template = template;
    }

    @Override
    public ErrorType type() {
        return type;
    }

    @Override
    public String template() {
        return template;
    }
}
