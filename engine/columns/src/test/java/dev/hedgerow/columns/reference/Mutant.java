package dev.hedgerow.columns.reference;

/** Rules that the reference can break on purpose, to see whether the comparison notices it. */
enum Mutant {
    RELATIONSHIP_USED_TWICE,
    NULL_IS_FALSE,
    NULL_EQUALS_NULL,
    LIMIT_BEFORE_ORDER,
    NULLS_FIRST,
    DISTINCT_IGNORED,
    DISTINCT_IN_AGGREGATE_IGNORED,
    NULLS_COUNTED,
    NULL_IS_NO_GROUP,
    UNION_KEEPS_EQUAL_ROWS,
    OPTIONAL_MATCH_DROPS_ROWS,
    LOOP_FOUND_TWICE,
    INTERFACE_IS_NO_LABEL,
    DIRECTION_IGNORED,
    PATH_WITHOUT_RELATIONSHIPS_MISSING,
    LONGER_PATH_IS_SHORTEST
}
