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
     * A request with either {@code text} or {@code addRule}.
     *
     * @param text the new policy in YAML
     * @param addRule appends a rule, and keeps the rest of the text. Nothing changes if a rule of
     *     the user has the same patterns and all of the actions.
     * @param dryRun only validate the policy and list the changes
     * @param ifVersion fails unless the current policy has this version
     */
    public record ApplyPolicy(
            Optional<String> text,
            Optional<UserRule> addRule,
            Optional<Boolean> dryRun,
            Optional<Long> ifVersion) {}

    /**
     * A rule that grants one user actions.
     *
     * @param graphs names or patterns
     * @param branches names or patterns of the branches that the user may change; default: all
     */
    public record UserRule(
            String user,
            List<String> actions,
            List<String> graphs,
            Optional<List<String>> branches) {}

    /**
     * Whether a user may do something.
     *
     * @param rule the first rule that grants the action
     * @param reason an explanation, which also covers branch protection
     */
    public record Explanation(boolean allowed, Optional<String> rule, String reason) {}
}
