package dev.hedgerow.core.access;

import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Summaries of the grants of a caller, for lists, routing and explanations. {@link Authorizer}
 * decides about requests.
 */
public final class Permissions {
    private Permissions() {}

    /** The highest right that the caller has anywhere. */
    public static String right(Principal principal) {
        AccessLevel most =
                principal.grants().stream()
                        .map(Grant::level)
                        .max(Comparator.naturalOrder())
                        .orElse(AccessLevel.READ);
        return ResponseFormats.word(
                principal
                        .ceiling()
                        .map(Grant::level)
                        .filter(own -> own.compareTo(most) < 0)
                        .orElse(most));
    }

    /** The stored queries to which the caller is limited on a graph; empty if it may read. */
    public static Optional<NavigableSet<String>> queries(Principal principal, CatalogEntry graph) {
        return Authorizer.allows(principal, Privilege.READ, graph)
                ? Optional.empty()
                : Optional.of(
                        Stream.concat(principal.ceiling().stream(), principal.grants().stream())
                                .flatMap(grant -> grant.queries().stream())
                                .filter(name ->
                                        Authorizer.allows(
                                                principal.running(name), Privilege.READ, graph))
                                .collect(Collectors.toCollection(TreeSet::new)));
    }

    /** Whether a grant lets the caller write a branch of this name, which need not exist. */
    public static boolean mayWrite(Principal principal, CatalogEntry graph, String branch) {
        return Authorizer.allows(
                principal,
                grant ->
                        grant.has(Privilege.WRITE)
                                && grant.includes(graph.id(), graph.name())
                                && grant.includesBranch(branch));
    }

    /** How the names of the caller's new branches must begin. */
    public static String branchPrefix(Principal principal, Predicate<Grant> ofGraph) {
        return Stream.concat(principal.ceiling().stream(), principal.grants().stream())
                .filter(grant -> grant.has(Privilege.WRITE))
                .flatMap(grant -> grant.branches().stream())
                .filter(pattern -> pattern.indexOf('*') == pattern.length() - 1)
                .map(pattern -> pattern.replace("*", ""))
                .filter(prefix ->
                        Authorizer.allows(
                                principal,
                                ofGraph.and(grant ->
                                        grant.has(Privilege.WRITE)
                                                && grant.includesBranch(prefix + "-"))))
                .min(Comparator.comparingInt(String::length))
                .orElse("");
    }

    /** The id of the first rule that gives a user a privilege on a name, which need not exist. */
    public static Optional<String> rule(
            Principal user, Privilege needed, String graph, String branch) {
        boolean isOfGraph =
                needed == Privilege.RUN || needed == Privilege.READ || needed == Privilege.CREATE;
        return user.allowing(grant ->
                        grant.has(needed)
                                && grant.includesName(graph)
                                && (isOfGraph || grant.includesBranch(branch)))
                .map(Grant::rule);
    }

    /** Whether a statement of the caller could change something. */
    public static boolean mayChange(Principal principal) {
        return principal.kind() == Principal.Kind.PERSON
                || Authorizer.allows(principal, grant -> grant.level() != AccessLevel.READ);
    }

    public static boolean readsAll(Principal principal) {
        return Authorizer.allows(
                principal, grant -> grant.has(Privilege.READ) && grant.hasAllGraphs());
    }

    /** Refuses a caller who can do nothing but run stored queries, or use a memory. */
    public static void checkUnlimited(Principal principal) {
        if (principal.credential().memoryOnly()) {
            throw Refusal.outsideOfMemory(principal);
        }
        if (Authorizer.has(principal, Privilege.RUN)
                && !Authorizer.has(principal, Privilege.READ)) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "The token of %s can only run its stored queries, over REST or MCP; 'hedgerow token self' names them"
                            .formatted(principal.actor()),
                    Map.of(
                            Reason.ACTOR.key(),
                            principal.actor(),
                            "needs",
                            "a token that is not limited to queries"));
        }
    }

    /**
     * @param ofCredential its present grants; empty if it has ended
     */
    static void requireGrants(Principal principal, Optional<List<Grant>> ofCredential) {
        List<Grant> present =
                ofCredential.orElseThrow(() ->
                        AccessTokens.expired(
                                "The access token %s was revoked or has expired; ask for another one"
                                        .formatted(principal.credential().id()),
                                principal.kind() == Principal.Kind.PERSON));
        if (principal.credential().user().isPresent()
                && !present.equals(principal.grants())
                && !principal.grants().stream()
                        .allMatch(old -> present.stream().anyMatch(each -> each.covers(old)))) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "A policy change altered the grants of %s while this request was running; try again"
                            .formatted(principal.actor()));
        }
    }
}
