package dev.hedgerow.dynamodb.item;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.value.StoredItem;
import java.util.List;
import java.util.Optional;

/** A transaction was cancelled and had no effect. */
public final class TransactionFailed extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient List<Reason> reasons;

    public TransactionFailed(List<Reason> reasons) {
        super("a transaction was cancelled", null, false, false);
        this.reasons = reasons;
    }

    /** The reason for each member, in order. */
    public List<Reason> reasons() {
        return reasons;
    }

    /**
     * The reason of one member.
     *
     * @param message empty if the member is not the cause
     * @param item if its condition failed and the request asked for the item
     */
    public record Reason(String code, String message, Optional<StoredItem> item) {
        public static final Reason NONE = new Reason("None", "", Optional.empty());
        public static final String CONDITION = "ConditionalCheckFailed";
        public static final String CONFLICT = "TransactionConflict";
        public static final String VALIDATION = "ValidationError";

        public static Reason of(ConditionFailed failed) {
            return new Reason(CONDITION, ErrorMessage.CONDITION_FAILED.text(), failed.item());
        }
    }
}
