package dev.hedgerow.core.access;

import dev.hedgerow.database.host.GraphPattern;
import dev.hedgerow.kernel.GraphId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Privileges on some branches of some graphs. Branches restrict only changes: commits, differences
 * and forks cross them, so the graph is the unit of secrecy.
 *
 * @param rule the id of the policy's rule; empty for the grant of a token
 * @param ids graphs that stay included when they are renamed
 * @param graphs patterns for the names of further graphs
 * @param branches patterns
 * @param queries with {@link Privilege#RUN}, the stored queries outside which the grant allows
 *     nothing
 */
public record Grant(
        String rule,
        Set<Privilege> privileges,
        Set<GraphId> ids,
        List<String> graphs,
        List<String> branches,
        Set<String> queries) {
    /** The patterns that make a grant hold for graphs or branches as a whole. */
    public static final List<String> ALL = List.of("*");

    public boolean has(Privilege needed) {
        return needed == Privilege.RUN
                || (!privileges.contains(Privilege.RUN)
                        && (needed == Privilege.READ
                                || privileges.contains(needed)
                                || privileges.contains(Privilege.ADMINISTER)));
    }

    public boolean includes(GraphId id, String name) {
        return ids.contains(id) || includesName(name);
    }

    public boolean includesName(String graph) {
        return matches(graphs, graph);
    }

    public boolean includesBranch(String branch) {
        return matches(branches, branch);
    }

    /** Whether it has the whole name of a branch, and not only its beginning. */
    boolean namesBranch(String branch) {
        return branches.contains(branch) || branches.contains(branch + "*");
    }

    private static boolean matches(List<String> patterns, String name) {
        for (String pattern : patterns) {
            if (GraphPattern.matches(pattern, name)) {
                return true;
            }
        }
        return false;
    }

    public boolean hasAllGraphs() {
        return graphs.contains("*");
    }

    public boolean hasAllBranches() {
        return branches.contains("*");
    }

    /** Whether it has all that another one has, word for word. */
    public boolean covers(Grant other) {
        return privileges.containsAll(other.privileges)
                && privileges.contains(Privilege.RUN) == other.privileges.contains(Privilege.RUN)
                && ids.containsAll(other.ids)
                && graphs.containsAll(other.graphs)
                && branches.containsAll(other.branches)
                && queries.containsAll(other.queries);
    }

    /** What it allows inside a stored query. */
    Grant running(String query) {
        return queries.contains(query) ? without(Privilege.RUN) : this;
    }

    Grant without(Privilege privilege) {
        return new Grant(
                rule,
                privileges.stream().filter(each -> each != privilege).collect(Collectors.toSet()),
                ids,
                graphs,
                branches,
                queries);
    }

    AccessLevel level() {
        return privileges.stream()
                .map(AccessLevel::of)
                .max(Comparator.naturalOrder())
                .orElse(AccessLevel.READ);
    }

    /** The words after "restricted to". */
    String restriction() {
        var limits = new ArrayList<String>();
        if (!hasAllGraphs()) {
            graphs.forEach(pattern -> limits.add("the graphs " + pattern.replace("**", "*")));
            if (!ids.isEmpty() || graphs.isEmpty()) {
                limits.add(ids.size() == 1 ? "1 graph" : ids.size() + " graphs");
            }
        }
        if (!hasAllBranches()) {
            branches.forEach(pattern ->
                    limits.add(
                            pattern.endsWith("*")
                                    ? "branches that begin with '%s'"
                                            .formatted(pattern.replace("*", ""))
                                    : "the branch '%s'".formatted(pattern)));
        }
        if (branches.isEmpty()) {
            limits.add("reading");
        }
        return String.join(" and to ", limits);
    }
}
