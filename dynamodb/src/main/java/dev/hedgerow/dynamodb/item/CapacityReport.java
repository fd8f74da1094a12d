package dev.hedgerow.dynamodb.item;

import org.jspecify.annotations.Nullable;

/** The level of detail about consumed capacity that a request asks for. */
public enum CapacityReport {
    NONE,
    TOTAL,
    INDEXES;

    public static CapacityReport of(@Nullable String parameter) {
        return parameter == null ? NONE : valueOf(parameter);
    }
}
