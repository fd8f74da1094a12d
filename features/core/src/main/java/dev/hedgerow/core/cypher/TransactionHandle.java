package dev.hedgerow.core.cypher;

import dev.hedgerow.core.route.Call;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names a transaction of several requests, and what any server needs to find it or its commit.
 *
 * @param member the server of a cluster that has it; empty without a cluster
 */
public record TransactionHandle(String random, String branch, String member) {
    private static final Pattern FORM =
            Pattern.compile("(\\w{1,32})\\.([\\w-]{1,400})(?:\\.(\\w{1,32}))?");

    /** The member in an id, if it is well formed and has one. */
    public static Optional<String> member(String text) {
        Matcher parts = FORM.matcher(text);
        return parts.matches() ? Optional.ofNullable(parts.group(3)) : Optional.empty();
    }

    /** Reads the result of {@link #toString}, or fails with INVALID_REQUEST. */
    static TransactionHandle parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches() || parts.group(2).length() % 4 == 1) {
            throw Call.invalid(
                    "Invalid transaction id '%.80s': use the id that was returned when the transaction began"
                            .formatted(text));
        }
        return new TransactionHandle(
                parts.group(1),
                new String(Base64.getUrlDecoder().decode(parts.group(2)), StandardCharsets.UTF_8),
                Objects.requireNonNullElse(parts.group(3), ""));
    }

    @Override
    public String toString() {
        return random
                + "."
                + Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(branch.getBytes(StandardCharsets.UTF_8))
                + (member.isEmpty() ? "" : "." + member);
    }
}
