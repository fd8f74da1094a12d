package dev.hedgerow.cli.session;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;

/** Creates errors about invalid command lines. */
public final class UsageErrors {
    private UsageErrors() {}

    /** Creates the error for invalid usage, with a sentence that says what was expected. */
    public static HedgerowException of(String sentence) {
        return HedgerowException.of(Failure.INVALID_REQUEST, sentence);
    }
}
