package dev.hedgerow.dynamodb.access;

import dev.hedgerow.dynamodb.ApiAction;
import dev.hedgerow.dynamodb.Permission;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.schema.Arns;
import dev.hedgerow.store.Reader;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The context of a request: the caller and the operation. It is bound for the whole request and
 * checked wherever a table is found by name. A thread that works for a request {@linkplain
 * #propagate inherits} it.
 */
public record RequestContext(Permission permission, ApiAction operation) {
    private static final ScopedValue<RequestContext> CURRENT = ScopedValue.newInstance();
    private static final String TABLES = "arn:aws:dynamodb:us-east-1:000000000000:table/";

    /** Runs a request in this context. */
    public <T> T run(Supplier<T> request) {
        return ScopedValue.where(CURRENT, this).call(request::get);
    }

    /** A task with the same context, for another thread of this request. */
    static <T> Supplier<T> propagate(Supplier<T> part) {
        RequestContext requestContext = CURRENT.get();
        return () -> requestContext.run(part);
    }

    /** Checks that the permissions were not revoked when the reader was created. */
    static void checkValid(Reader now) {
        if (!CURRENT.get().permission.isValid(now)) {
            throw ErrorMessage.KEY_REVOKED.refusal();
        }
    }

    /** Checks the permission for the current operation on the table. */
    public static void check(String table) {
        RequestContext requestContext = CURRENT.get();
        requestContext.check(requestContext.operation, Optional.of(table));
    }

    /** Checks the permission for another action on the table. */
    public static void check(ApiAction action, String nameOrArn) {
        CURRENT.get().check(action, Optional.of(Arns.tableName(nameOrArn)));
    }

    /** Checks the permission for the table, or for all tables if none is named. */
    public static void checkOneOrAll(Optional<String> table) {
        RequestContext requestContext = CURRENT.get();
        requestContext.check(requestContext.operation, table);
    }

    /** Checks the permission for the current operation, which has no single table. */
    public static void checkAll() {
        RequestContext requestContext = CURRENT.get();
        requestContext.check(requestContext.operation, Optional.empty());
    }

    private void check(ApiAction action, Optional<String> table) {
        if (!permission.allows(action, table)) {
            throw ErrorMessage.ACCESS_DENIED.refusal(
                    permission.principal(),
                    action.wireName(),
                    TABLES + table.orElse("*"),
                    action.wireName());
        }
    }
}
