package dev.hedgerow.dynamodb.item;

import dev.hedgerow.dynamodb.value.StoredItem;
import java.util.Optional;

/** The condition of a write was false. It contains the item if the request asked for it. */
public final class ConditionFailed extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient Optional<StoredItem> item;

    ConditionFailed(Optional<StoredItem> item) {
        super("a condition failed", null, false, false);
        this.item = item;
    }

    public Optional<StoredItem> item() {
        return item;
    }
}
