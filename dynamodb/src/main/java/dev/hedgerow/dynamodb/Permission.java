package dev.hedgerow.dynamodb;

import dev.hedgerow.store.Reader;
import java.util.Optional;

/**
 * The caller's permissions. They are checked as soon as operation and table are known, before
 * anything of the table is read.
 */
public interface Permission {
    /** All permissions. */
    Permission ALL =
            new Permission() {
                @Override
                public String principal() {
                    return "arn:aws:iam::000000000000:root";
                }

                @Override
                public boolean allows(ApiAction action, Optional<String> table) {
                    return true;
                }
            };

    /** The name of the caller in error messages. */
    String principal();

    /**
     * Whether the action is allowed.
     *
     * @param action the operation; for a member of a transaction its own action, such as {@link
     *     ApiAction#CONDITION_CHECK_ITEM}
     * @param table its name; empty if the action has no table or all tables
     */
    boolean allows(ApiAction action, Optional<String> table);

    /**
     * Whether the caller still has these permissions. They can come from a cache, and another
     * server may have revoked them. Called for every reader of a request.
     *
     * @param now sees everything that was acknowledged before the request
     */
    default boolean isValid(Reader now) {
        return true;
    }
}
