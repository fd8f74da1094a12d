package dev.hedgerow.cli.command;

import dev.hedgerow.cli.session.UsageErrors;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of {@code --if-version}: what a reviewer has read, as {@code DIGEST.FROM.INTO}. Its
 * parts are the preconditions of the API (decision 0176).
 *
 * @param digest of the changes and resolutions. Empty, and written {@code rest}, after a leave-out,
 *     which has bound the review on the server.
 */
record ReviewVersion(Optional<String> digest, String from, String into) {
    private static final Pattern FORM =
            Pattern.compile("(?:rest|([0-9a-f]{24}))\\.(co_\\w{13})\\.(co_\\w{13})");

    static ReviewVersion parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw UsageErrors.of(
                    "--if-version must be the complete version that 'review show' prints, got '%s'"
                            .formatted(text));
        }
        return new ReviewVersion(
                Optional.ofNullable(parts.group(1)), parts.group(2), parts.group(3));
    }

    /** The version that remains after a leave-out, which has made this commit. */
    String rest(String commit) {
        return "rest.%s.%s".formatted(commit, into);
    }
}
