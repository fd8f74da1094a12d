package dev.hedgerow.dynamodb.error;

/** The error messages about vector indexes and searches in them. */
public enum VectorMessage implements Message {
    // definitions of indexes
    ON_DEMAND(Invalid.WERE + "Vector indexes are only supported for PAY_PER_REQUEST tables"),
    STAYS_ON_DEMAND(Invalid.WERE + "Tables with vector indexes must be in PAY_PER_REQUEST mode"),
    DIMENSIONS(Invalid.WERE + "Number of dimensions must be between 1 and %s inclusive."),
    SCHEMA_UNDEFINED(
            Invalid.WERE + "One element in SearchSchema is not defined in attribute definitions"),
    SCHEMA_HASH(
            Invalid.WERE
                    + "Value '%s' at 'SearchSchema' failed to satisfy constraint: Member must have HASH count less than or equal to 1"),
    SCHEMA_TWICE(Invalid.WERE + "SearchSchema contains a duplicate AttributeName"),
    // AWS's documentation gives the number, 18, but no message
    SCHEMA_FILTERS(
            Invalid.WERE
                    + "Value '%s' at 'SearchSchema' failed to satisfy constraint: Member must have INLINE_FILTER count less than or equal to %s"),
    OTHER_DIMENSIONS(
            Invalid.WERE
                    + "Conflicting attribute definition for '%s'. All VectorIndexes on the same vector attribute must use the same dimensions."),
    ALSO_DEFINED(
            Invalid.WERE
                    + "Conflicting attribute definition for '%s'. An attribute cannot be defined in AttributeDefinitions when used as a VectorAttribute."),
    UPDATE_ONE_OF(
            Invalid.WERE
                    + "One of VectorIndexUpdate.Create, VectorIndexUpdate.Delete must not be null"),
    UPDATE_BOTH(
            Invalid.WERE + "Only one vector index action is allowed per VectorIndexUpdate object"),
    REDEFINED(
            Invalid.WERE
                    + "Attributes cannot be redefined. Please check that your attribute has the same type as previously defined. Existing schema: VectorIndexSchema:[VectorAttribute: key{%1$s:L:%2$s}] New schema: Schema:[SchemaElement: key{%1$s:%3$s:%4$s}]"),

    // items; the punctuation is that of AWS
    NO_LIST(
            Invalid.WERE_STOP
                    + "Invalid type for parameter %s, Expected: 32-bit floating point number list IndexName: %s"),
    SIZE(
            Invalid.WERE_STOP
                    + "Invalid size for parameter %s, Expected: %s, Actual: %s IndexName: %s"),
    ELEMENT_TYPE(
            Invalid.WERE_STOP
                    + "Invalid type for parameter %s[%s], Expected: 32-bit floating point number, Actual: %s. IndexName: %s"),
    ELEMENT_RANGE(
            Invalid.WERE_STOP
                    + "Invalid value for parameter %s[%s], Value: %s is outside valid range [-3.4028235E38, 3.4028235E38]. IndexName: %s"),
    ATTRIBUTE_TYPE(
            Invalid.WERE_STOP
                    + "Attribute '%s' type mismatch. Expected: %s, Actual: %s. IndexName: %s"),

    // searches
    MEMBER_MISSING("missing field `%s` at line 1 column %s"),
    MEMBER_SHORT(
            "Value at '%s' failed to satisfy constraint: Member must have length greater than or equal to %s"),
    // some errors of members have no text around them here
    MEMBER("%s"),
    TOP(
            "Provided TopK value '%s' is out of valid range. The value must be between 1 and %s inclusive"),
    VECTOR(
            "Search vector contains invalid values. All values in the search vector must be a 32-bit floating-point number attribute"),
    CONDITION_COMPARATOR(
            Invalid.SEARCH_CONDITION + "Invalid comparator used in SearchConditionExpression"),
    CONDITION_NESTED(
            Invalid.SEARCH_CONDITION
                    + "SearchConditionExpression cannot have conditions on nested attributes"),
    CONDITION_TWICE(
            Invalid.SEARCH_CONDITION
                    + "SearchConditionExpression must only contain one condition per attribute"),
    CONDITION_ATTRIBUTE(
            "SearchConditionExpression must not contain any attributes that is not in SearchSchema. Invalid attribute: %s"),
    CONDITION_MISSING(
            "SearchConditionExpression must be provided when SearchSchema has a HASH key"),
    CONDITION_TYPE(
            "Type of '%s' attribute in SearchConditionExpression (%s) does not match type in search schema (%s)"),
    CONDITION_EMPTY(
            Invalid.ARE
                    + "The AttributeValue for a key attribute cannot contain an empty string value. Key: %s"),
    BACKFILLING("Cannot search backfilling vector index: %s"),
    SEARCH_DIMENSIONS("Input search vector dimension %s does not match vector index dimension %s"),
    // not of AWS, whose search is not exact
    TOO_LONG(
            "The search timed out after %s seconds. Use an index with a HASH attribute to search fewer items"),
    QUERY("Query operation not supported on this index type."),
    SCAN("Scan operation not supported on this index type");

    private final String template;

    VectorMessage(String template) {
        this.template = template;
    }

    @Override
    public ErrorType type() {
        return ErrorType.VALIDATION;
    }

    @Override
    public String template() {
        return template;
    }
}
