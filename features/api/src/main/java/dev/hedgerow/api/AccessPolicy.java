package dev.hedgerow.api;

import java.util.List;
import java.util.Optional;

/**
 * The policy of a tenant.
 *
 * @param version 0 before the first
 * @param text in YAML, as it was applied
 * @param changes of an application or its preview: the rules and groups that differ
 * @param unconfirmed servers that did not confirm it. It holds for them after {@code
 *     token-cache-grace} at the latest.
 */
public record AccessPolicy(
        long version,
        String text,
        Optional<List<String>> changes,
        Optional<List<String>> unconfirmed) {
    /**
     * A request to replace the policy.
     *
     * @param preview only checks it, and lists the changes
     * @param ifVersion fails unless the present policy has this version
     */
    public record ApplyPolicy(String text, Optional<Boolean> preview, Optional<Long> ifVersion) {}

    /**
     * Whether a user may do something.
     *
     * @param rule the first one that grants it
     * @param reason a sentence, also about the protection of the branch
     */
    public record Explanation(boolean allowed, Optional<String> rule, String reason) {}
}
