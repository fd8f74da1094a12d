package dev.hedgerow.core.access;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The rules that give the users of a tenant their grants.
 *
 * @param groups the names of their members
 * @param newGraphs for main of each graph that is created, forked or loaded
 */
public record Policy(
        Map<String, List<String>> groups, List<Rule> rules, Optional<Protection> newGraphs) {
    static final Policy NONE = new Policy(Map.of(), List.of(), Optional.empty());

    /** Begins the name of a group of the identity provider. */
    public static final String OF_PROVIDER = "oidc:";

    /** In a pattern, the name of the user. */
    public static final String USER = "{user}";

    /** A grant for one user, or for the members of one group. The other name is empty. */
    public record Rule(String user, String group, Grant grant) {}

    /** The settings of a protected branch. */
    public record Protection(int approvals, boolean allowsSelfMerge) {
        public static final int APPROVALS_MAX = 10;

        /** As in the audit log. */
        @Override
        public String toString() {
            return "approvals %d, self-merge %s".formatted(approvals, allowsSelfMerge);
        }
    }

    /**
     * @param ofProvider the groups that the provider has named
     */
    public List<Grant> grants(String user, List<String> ofProvider) {
        var own = new HashSet<String>();
        ofProvider.forEach(group -> own.add(OF_PROVIDER + group));
        groups.forEach((group, members) -> {
            if (members.contains(user)) {
                own.add(group);
            }
        });
        UnaryOperator<List<String>> filled =
                patterns -> patterns.stream().map(each -> each.replace(USER, user)).toList();
        return rules.stream()
                .filter(rule -> rule.user().equals(user) || own.contains(rule.group()))
                .map(Rule::grant)
                .map(each ->
                        new Grant(
                                each.rule(),
                                each.privileges(),
                                each.ids(),
                                filled.apply(each.graphs()),
                                filled.apply(each.branches()),
                                each.queries()))
                .toList();
    }

    /**
     * Whether {@link #USER} would give a user of this name what a rule names itself, as {@code
     * {user}/*} gives {@code release/*} to a user called release.
     */
    public boolean reserves(String name) {
        return overlap(Grant::graphs, name) || overlap(Grant::branches, name);
    }

    private boolean overlap(Function<Grant, List<String>> kind, String name) {
        List<String> patterns =
                rules.stream()
                        .flatMap(rule -> kind.apply(rule.grant()).stream())
                        .distinct()
                        .toList();
        return patterns.stream()
                .filter(each -> each.contains(USER))
                .map(each -> each.substring(0, each.indexOf(USER)) + name + "/")
                .distinct()
                .anyMatch(own -> patterns.stream().anyMatch(each -> (each + "/").startsWith(own)));
    }
}
