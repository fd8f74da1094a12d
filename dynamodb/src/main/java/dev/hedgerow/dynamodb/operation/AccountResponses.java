package dev.hedgerow.dynamodb.operation;

import dev.hedgerow.dynamodb.access.RequestContext;
import dev.hedgerow.dynamodb.wire.JsonOutput;

/** Answers DescribeLimits, which reports the limits of an account. */
public final class AccountResponses {
    /** The limits of a new AWS account. This server does not enforce them. */
    private static final int ACCOUNT_UNITS = 80_000;

    private static final int TABLE_UNITS = 40_000;

    private AccountResponses() {}

    public static byte[] limits() {
        RequestContext.checkAll();
        return JsonOutput.object(out -> {
            out.writeNumberProperty("AccountMaxReadCapacityUnits", ACCOUNT_UNITS);
            out.writeNumberProperty("AccountMaxWriteCapacityUnits", ACCOUNT_UNITS);
            out.writeNumberProperty("TableMaxReadCapacityUnits", TABLE_UNITS);
            out.writeNumberProperty("TableMaxWriteCapacityUnits", TABLE_UNITS);
        });
    }
}
