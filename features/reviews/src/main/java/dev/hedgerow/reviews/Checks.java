package dev.hedgerow.reviews;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.CheckOverride;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.database.host.CheckResult;
import dev.hedgerow.database.host.CheckRunner;
import dev.hedgerow.database.host.CheckedMerges;
import dev.hedgerow.database.host.SavedQuery;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.Comparison;
import java.util.List;

/** Runs checks for a caller, and lets only an administrator override them. */
public final class Checks {
    private final Core core;

    Checks(Core core) {
        this.core = core;
    }

    /** See {@link CheckRunner#run}. */
    public CheckResult run(
            Principal principal,
            Graph graph,
            String branch,
            Comparison.Versions versions,
            List<SavedQuery> all) {
        return core.engine()
                .checks()
                .run(principal.actor(), principal.account(), graph, branch, versions, all);
    }

    /** See {@link CheckRunner#check}. */
    CheckRunner.Checked check(Principal principal, Graph graph, MergeRequest merge) {
        return core.engine().checks().check(principal.origin(), principal.account(), graph, merge);
    }

    /**
     * Merges without a review, as {@link CheckedMerges} does. An override has an entry in the audit
     * log.
     *
     * @param reason with which an administrator merges although a check fails; may be empty
     * @param remedy how to give a reason
     */
    public MergeOutcome merge(
            CommitPolicy policy,
            Principal principal,
            Graph graph,
            MergeRequest request,
            String reason,
            String remedy,
            MergeRequest.Progress progress) {
        CheckedMerges.Gate gate =
                new CheckOverride(
                                core.authorizer(), principal, graph, request.into(), reason, remedy)
                        .gate(CheckedMerges.subject(request));
        return core.engine()
                .merges()
                .merge(
                        policy,
                        principal.origin(),
                        principal.account(),
                        graph,
                        request,
                        gate,
                        progress);
    }

    /**
     * Passes if no check has failed, or an administrator gives a reason.
     *
     * @param subject what was checked, at the start of a sentence
     * @param remedy how to give a reason
     * @throws HedgerowException CHECK_FAILED; FORBIDDEN
     */
    public void requirePassed(
            Principal principal,
            Graph graph,
            String branch,
            CheckResult result,
            String reason,
            String subject,
            String remedy) {
        new CheckOverride(core.authorizer(), principal, graph, branch, reason, remedy)
                .require(result, subject);
    }
}
