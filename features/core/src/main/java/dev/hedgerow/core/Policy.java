package dev.hedgerow.core;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The rules that give the users of a tenant their grants.
 *
 * @param groups the names of their members
 */
public record Policy(Map<String, List<String>> groups, List<Rule> rules) {
    /** Begins the name of a group of the identity provider. */
    public static final String OF_PROVIDER = "oidc:";

    /** In a pattern, the name of the user. */
    public static final String USER = "{user}";

    /** A grant for one user, or for the members of one group. The other name is empty. */
    public record Rule(String user, String group, Grant grant) {}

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
}
