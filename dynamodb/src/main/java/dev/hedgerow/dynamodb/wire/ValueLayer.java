package dev.hedgerow.dynamodb.wire;

/**
 * The validation layer of DynamoDB that reads the values of a request. A newer layer replaces an
 * older one, operation by operation, and both have their own messages for the same errors.
 */
public enum ValueLayer {
    /** Operations on single items, BatchGetItem, Query and Scan. */
    NEWER,
    /**
     * Batches of writes and transactions. It also answers other operations if a value is nested
     * very deeply.
     */
    OLDER,
    /** Parameters of statements. Numbers must fit Java's {@code BigDecimal}. */
    STATEMENT
}
