package dev.hedgerow.cli.command;

import dev.hedgerow.cli.session.UsageErrors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of {@code --if-version}: what a reviewer has read, as {@code DIGEST.FROM.INTO}. Its
 * parts are the preconditions of the API (docs/internals/reviews.md).
 */
record ReviewVersion(String digest, String from, String into) {
    private static final Pattern FORM =
            Pattern.compile("([0-9a-f]{24})\\.(co_\\w{13})\\.(co_\\w{13})");

    static ReviewVersion parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw UsageErrors.of(
                    "--if-version must be the complete version that 'review show' prints, got '%s'"
                            .formatted(text));
        }
        return new ReviewVersion(parts.group(1), parts.group(2), parts.group(3));
    }
}
