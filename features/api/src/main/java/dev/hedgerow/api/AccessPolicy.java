package dev.hedgerow.api;

import java.util.List;
import java.util.Optional;

/**
 * The policy of a tenant.
 *
 * @param version the version number; 0 if no policy was ever applied
 * @param text the policy in YAML, as it was applied
 * @param changes the rules and groups that changed, or that would change in a dry run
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
     * @param dryRun only validate the policy and list the changes
     * @param ifVersion fails unless the current policy has this version
     */
    public record ApplyPolicy(String text, Optional<Boolean> dryRun, Optional<Long> ifVersion) {}

    /**
     * Whether a user may do something.
     *
     * @param rule the first rule that grants the action
     * @param reason an explanation, which also covers branch protection
     */
    public record Explanation(boolean allowed, Optional<String> rule, String reason) {}
}
