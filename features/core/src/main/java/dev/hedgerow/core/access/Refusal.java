package dev.hedgerow.core.access;

import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.kernel.ShellWords;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a request needs, to explain why no grant allows it.
 *
 * @param what the action, such as {@code create a graph}
 * @param graph {@code *} for all; empty if it is not known yet
 * @param branch the same
 */
record Refusal(Privilege needed, String what, String graph, String branch) {
    private static final int BRANCHES_NAMED = 10;

    /**
     * @param token its grant, if that is the obstacle
     */
    HedgerowException failure(Principal principal, Optional<Grant> token) {
        String word = ResponseFormats.word(needed);
        if (token.isEmpty()) {
            String user = Principal.person(principal.actor());
            String place =
                    graph.isEmpty()
                            ? ""
                            : graph.equals("*")
                                    ? " on all graphs"
                                    : " on " + graph + (branch.isEmpty() ? "" : "@" + branch);
            return of(
                    principal,
                    "%s may not %s: no rule of the policy gives %s '%s'%s. %s"
                            .formatted(
                                    principal.actor(), what, user, word, place, advice(principal)),
                    "needs",
                    word);
        }
        return ofToken(principal, token.get());
    }

    private HedgerowException ofToken(Principal principal, Grant grant) {
        String word = ResponseFormats.word(needed);
        String begin = "The token of %s may not %s: ".formatted(principal.actor(), what);
        if (!grant.has(needed)
                && !grant.hasAllBranches()
                && grant.level().compareTo(AccessLevel.of(needed)) >= 0) {
            return unlisted(principal);
        }
        if (!grant.has(needed)) {
            String right = ResponseFormats.word(AccessLevel.of(needed));
            return of(
                    principal,
                    begin
                            + (grant.level().compareTo(AccessLevel.of(needed)) >= 0
                                    ? "that needs '%s', which only a signed-in user can use"
                                            .formatted(word)
                                    : "that needs the right '%s', and it has only '%s'. An administrator can issue another with %s"
                                            .formatted(
                                                    right,
                                                    ResponseFormats.word(grant.level()),
                                                    ShellWords.cited(
                                                            "hedgerow token create NAME --right",
                                                            right))),
                    "needs",
                    right);
        }
        return switch (branch) {
            case "" ->
                    of(
                            principal,
                            begin
                                    + "it is restricted to %s. Use a token that is valid for all graphs and branches"
                                            .formatted(grant.restriction()),
                            "needs",
                            "a token for all graphs");
            case "*" ->
                    of(
                            principal,
                            begin
                                    + "that affects all branches, and it is restricted to "
                                    + grant.restriction(),
                            "needs",
                            "a token for all branches");
            default ->
                    of(
                            principal,
                            begin
                                    + "it cannot write to the branch '%s'. It is restricted to %s"
                                            .formatted(branch, grant.restriction()),
                            "branch",
                            branch);
        };
    }

    /** For what no restricted token may do. */
    HedgerowException unlisted(Principal principal) {
        return of(
                principal,
                ("The token of %s may not %s: it is restricted to %s, so it can only read, change its own"
                                + " branches and open reviews of them. Use a token for all branches")
                        .formatted(
                                principal.actor(),
                                what,
                                principal.ofToken().orElseThrow().restriction()),
                "needs",
                "a token for all branches");
    }

    static HedgerowException outsideOfMemory(Principal principal) {
        return of(
                principal,
                "The token of %s is limited to one memory: use it with 'hedgerow mcp --memory GRAPH', /mcp/memory/GRAPH or the memory's endpoints, or ask for another token"
                        .formatted(principal.actor()),
                "needs",
                "a token that is not limited to a memory");
    }

    private String advice(Principal user) {
        String allowed =
                user.grants().stream()
                        .filter(grant -> grant.has(needed) && grant.includesName(graph))
                        .flatMap(grant -> grant.branches().stream())
                        .distinct()
                        .limit(BRANCHES_NAMED)
                        .collect(Collectors.joining(", "));
        if (branch.isEmpty() || allowed.isEmpty()) {
            return "'hedgerow token self' shows the grants, and an administrator can add one";
        }
        return needed == Privilege.WRITE && what.equals(MergeRequest.Source.BRANCH.verb())
                ? "Ask for the merge with 'hedgerow review open'"
                : "The rules give it on the branches " + allowed;
    }

    private static HedgerowException of(
            Principal principal, String sentence, String key, String value) {
        return HedgerowException.of(
                Failure.FORBIDDEN,
                sentence,
                Map.of(Reason.ACTOR.key(), principal.actor(), key, value));
    }
}
