package dev.hedgerow.columns.reference;

/** What a generated expression returns. */
enum GeneratedType {
    INTEGER,
    FLOAT,
    DECIMAL,
    TEXT,
    TRUTH,
    DATE,
    MOMENT,
    INTEGERS,
    TEXTS,
    /** A number whose type depends on the type of the node. */
    MIXED,
    MAP,
    NODE,
    RELATIONSHIP,
    RELATIONSHIPS,
    PATH,
    /** One of several paths, of which only the length is certain. */
    SOME_PATH,
    /** A list whose order is not certain. */
    BAG;

    /** Whether equal results of both sides have equal texts, so that rows can be grouped by it. */
    boolean isCertain() {
        return this != BAG && this != SOME_PATH;
    }
}
