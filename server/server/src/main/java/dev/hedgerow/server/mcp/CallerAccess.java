package dev.hedgerow.server.mcp;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.BranchEndpoints;
import dev.hedgerow.api.GraphEndpoints;
import dev.hedgerow.api.NoParameters;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.kernel.HedgerowException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tells a model what its token can do: which tools are listed, and where it writes. The routes that
 * a tool uses decide about each call.
 */
final class CallerAccess {
    private static final int GRAPHS_MAX = 5;
    private static final int BRANCHES_READ_MAX = 50;
    private static final int BRANCHES_NAMED_MAX = 10;

    private CallerAccess() {}

    /** Whether the consent of a user excludes a tool, whatever its arguments. */
    static boolean exceedsScope(Principal principal, ToolDescription tool) {
        return principal.kind() == Principal.Kind.AGENT
                && !principal.ceiling().orElseThrow().has(Privilege.WRITE)
                && tool.effect() != ToolDescription.Effect.READ;
    }

    /**
     * Whether a tool can do its job for the caller on some graph. A mere preview does not count.
     */
    static boolean canUse(Principal principal, ToolDescription tool) {
        return !exceedsScope(principal, tool)
                && switch (tool.name()) {
                    // these also have actions that only read
                    case "run_stored_query", "operation", "release", "source" -> true;
                    case "create_graph" -> Authorizer.mayCreateSome(principal);
                    case "change_schema" -> Authorizer.has(principal, Privilege.SCHEMA);
                    case "merge", "comment" ->
                            Authorizer.has(principal, Privilege.WRITE)
                                    || Authorizer.has(principal, Privilege.APPROVE);
                    default ->
                            tool.effect() == ToolDescription.Effect.READ
                                    || Authorizer.has(principal, Privilege.WRITE);
                };
    }

    /** The sentences that follow the instructions; empty for a token that writes anywhere. */
    static String describe(ToolCall call) {
        Map<String, Object> self = call.send(AccessEndpoints.SHOW_OWN_TOKEN, NoParameters.NONE);
        if ("read".equals(self.get("right"))) {
            return "\nYour token is read-only.";
        }
        if (!(self.get("branches") instanceof String prefix) || prefix.isEmpty()) {
            return "";
        }
        if (prefix.endsWith("$")) {
            return "\nYour token writes only to the branch %s."
                    .formatted(prefix.substring(0, prefix.length() - 1));
        }
        var waiting = new ArrayList<String>();
        List<String> own = ownBranches(call, prefix, waiting);
        return "\nYour token writes only to branches whose names begin with %s.".formatted(prefix)
                + (own.isEmpty()
                        ? " list_branches finds branches from earlier conversations."
                        : " Your branches from earlier conversations: %s. Read them with `at`, because main lacks unmerged changes. list_branches lists all."
                                .formatted(String.join(", ", own)))
                + (waiting.isEmpty()
                        ? ""
                        : "\nReviewers are waiting for your answer: call reviews for %s."
                                .formatted(String.join(", ", waiting)));
    }

    /**
     * A model trusts the instructions, so they name no branch that someone else has named, and
     * quote no feedback.
     *
     * @param waiting receives the graphs with unanswered feedback
     */
    private static List<String> ownBranches(ToolCall call, String prefix, List<String> waiting) {
        var own = new ArrayList<String>();
        var graphs =
                new GraphEndpoints.ListGraphsRequest(
                        Optional.empty(), Optional.empty(), PageRequest.first(GRAPHS_MAX));
        // A page begins after its cursor, and a branch can have the prefix as its name.
        var page = new PageRequest(BRANCHES_READ_MAX, Optional.of(before(prefix)));
        try {
            for (Object each :
                    ReadTools.list(call.send(GraphEndpoints.LIST_GRAPHS, graphs), "graphs")) {
                String graph = String.valueOf(((Map<?, ?>) each).get("name"));
                if (!ReadTools.list(
                                call.send(ReviewEndpoints.SHOW_FEEDBACK, new OfGraph(graph)),
                                "events")
                        .isEmpty()) {
                    waiting.add(graph);
                }
                var request = new BranchEndpoints.PageOfGraph(graph, page);
                ReadTools.list(call.send(BranchEndpoints.LIST_BRANCHES, request), "branches")
                        .stream()
                        .map(branch -> (Map<?, ?>) branch)
                        .filter(branch ->
                                call.caller().principal().actor().equals(branch.get("owner")))
                        .limit(BRANCHES_NAMED_MAX - own.size())
                        .forEach(branch ->
                                own.add("%s in the graph %s".formatted(branch.get("name"), graph)));
            }
        } catch (HedgerowException _) {
            // An unavailable graph must not prevent the conversation; list_branches reports it.
        }
        return own;
    }

    /** A string that sorts directly before the names with a prefix, which are ASCII. */
    private static String before(String prefix) {
        int last = prefix.length() - 1;
        return prefix.substring(0, last) + (char) (prefix.charAt(last) - 1) + "~";
    }
}
