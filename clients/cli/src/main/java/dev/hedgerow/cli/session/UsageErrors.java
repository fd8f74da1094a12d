package dev.hedgerow.cli.session;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;

/** Creates errors about invalid command lines. */
public final class UsageErrors {
    private UsageErrors() {}

    /** Creates the error for invalid usage, with a sentence that says what was expected. */
    public static HedgerowException of(String sentence) {
        return HedgerowException.of(Failure.INVALID_REQUEST, withoutPasswords(sentence));
    }

    /** Masks the passwords of URLs in a text that repeats arguments, because errors end in logs. */
    static String withoutPasswords(String text) {
        return text.replaceAll("(://[^/:@\\s]*:)[^/\\s]*@", "$1***@")
                .replaceAll("(?i)([?&;]password=)[^&;'\\s]+", "$1***");
    }
}
