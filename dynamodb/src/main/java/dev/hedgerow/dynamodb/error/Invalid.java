package dev.hedgerow.dynamodb.error;

/** Common beginnings of error messages about invalid parameters. */
final class Invalid {
    static final String WERE = "One or more parameter values were invalid: ";
    static final String WERE_STOP = "One or more parameter values were invalid. ";
    static final String ARE = "One or more parameter values are not valid. ";
    static final String SEARCH_CONDITION = "Invalid SearchConditionExpression: ";

    private Invalid() {}
}
