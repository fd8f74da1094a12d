package dev.hedgerow.core.access;

import dev.hedgerow.database.host.CheckResult;
import dev.hedgerow.database.host.CheckedMerges;
import dev.hedgerow.graph.Graph;

/**
 * Lets only an administrator who gives a reason proceed although a check fails.
 *
 * @param reason may be empty
 * @param remedy how to give a reason
 */
public record CheckOverride(
        Authorizer authorizer,
        Principal principal,
        Graph graph,
        String branch,
        String reason,
        String remedy) {
    /**
     * Passes if no check has failed, or the caller overrides them.
     *
     * @param subject what was checked, at the start of a sentence
     * @throws dev.hedgerow.kernel.HedgerowException CHECK_FAILED; FORBIDDEN
     */
    public void require(CheckResult result, String subject) {
        result.require(reason, subject, remedy + ", which needs the right 'administer'");
        if (!result.failed().isEmpty()) {
            authorizer.checkBranch(
                    principal,
                    Privilege.ADMINISTER,
                    "proceed although a check fails",
                    graph.entry(),
                    branch);
        }
    }

    /** The same for a commit without a review. An override has an entry in the audit log. */
    public CheckedMerges.Gate gate(String subject) {
        return failed -> {
            require(failed, subject);
            String names = String.join(", ", failed.failed());
            return tx ->
                    authorizer
                            .audit()
                            .record(
                                    tx,
                                    principal,
                                    "override checks",
                                    graph.entry().name(),
                                    branch,
                                    names);
        };
    }
}
