package dev.hedgerow.core.access;

import dev.hedgerow.kernel.Actors;
import dev.hedgerow.kernel.FairShare;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.operations.Origin;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The authenticated caller of a request. Only {@link Authorizer} draws conclusions from its grants.
 *
 * @param account whose quotas apply: a token with its sessions, or a user with all tokens and
 *     agents. It {@linkplain FairShare#account names its tenant}.
 * @param actor the name in commits and operations: that of a token, of a user, or {@code USER via
 *     CLIENT}
 * @param tenant whose graphs the caller can access
 * @param grants one of them must allow the whole request
 * @param ceiling must allow it too: the grant of a token or agent that acts for a user
 * @param query the stored query that it runs, with the text of main
 * @param maskedRoute the entry of {@link MaskedCallers} through which it has come. Without one, it
 *     gets no graph whose hidden properties it may not read.
 */
public record Principal(
        String account,
        String actor,
        String tenant,
        List<Grant> grants,
        Optional<Grant> ceiling,
        Optional<String> query,
        Credential credential,
        Optional<String> maskedRoute) {
    /** A caller who has not come through an entry of {@link MaskedCallers}. */
    Principal(
            String account,
            String actor,
            String tenant,
            List<Grant> grants,
            Optional<Grant> ceiling,
            Optional<String> query,
            Credential credential) {
        this(account, actor, tenant, grants, ceiling, query, credential, Optional.empty());
    }

    /** How a caller is known. */
    public enum Kind {
        /** Work of the server itself. */
        SERVER,
        /** A token without an owner. */
        TOKEN,
        /** A user who has signed in. */
        PERSON,
        /** A token that a user owns. */
        DELEGATE,
        /** A client of MCP to which a user has consented. */
        AGENT;

        /** Whether it is a sign-in of a user, and no token. */
        boolean isSession() {
            return this == PERSON || this == AGENT;
        }
    }

    /**
     * What a request has presented.
     *
     * @param id of the token or session
     * @param client whose idempotency keys apply: a token with its sessions, or a user with one
     *     client, whose JWTs change
     * @param hash of its secret, in hexadecimal
     * @param user the id of the user for whom it acts
     * @param address of the client
     * @param memoryOnly whether it is a token that is limited to the endpoints of a memory
     * @param memoryScope the scope of that memory to which it is bound
     */
    public record Credential(
            Kind kind,
            String id,
            String client,
            String hash,
            Optional<String> user,
            String address,
            boolean memoryOnly,
            Optional<String> memoryScope) {}

    /** The server's own work for a tenant. */
    public static Principal ofServer(
            String account, String actor, String tenant, Privilege privilege) {
        var grant = new Grant("", Set.of(privilege), Set.of(), Grant.ALL, Grant.ALL, Set.of());
        return new Principal(
                FairShare.account(tenant, account),
                actor,
                tenant,
                List.of(grant),
                Optional.empty(),
                Optional.empty(),
                new Credential(
                        Kind.SERVER,
                        account,
                        account,
                        "",
                        Optional.empty(),
                        "",
                        false,
                        Optional.empty()));
    }

    public Kind kind() {
        return credential.kind();
    }

    /** The server's own work with the grants and quotas of this caller, who is not its author. */
    public Principal named(String other) {
        var server =
                new Credential(
                        Kind.SERVER,
                        "",
                        credential.client(),
                        "",
                        Optional.empty(),
                        "",
                        false,
                        Optional.empty());
        return new Principal(account, other, tenant, grants, ceiling, query, server);
    }

    public Principal running(String name) {
        return new Principal(
                account,
                actor,
                tenant,
                grants,
                ceiling,
                Optional.of(name),
                credential,
                maskedRoute);
    }

    /** The caller with its own rights, without those of a stored query. */
    public Principal outsideQueries() {
        return new Principal(
                account, actor, tenant, grants, ceiling, Optional.empty(), credential, maskedRoute);
    }

    Principal through(String route) {
        return new Principal(
                account, actor, tenant, grants, ceiling, query, credential, Optional.of(route));
    }

    /** See {@link Actors#person}. */
    public static String person(String actor) {
        return Actors.person(actor);
    }

    /** The origin of the operations that the caller starts. */
    public Origin origin() {
        return Origin.of(actor, tenant);
    }

    /** The idempotency key in its stored form. Two clients can use the same key independently. */
    public Optional<String> own(Optional<String> key) {
        return key.map(text -> credential.client() + ":" + text);
    }

    /** The first grant that allows a request. */
    Optional<Grant> allowing(Predicate<Grant> request) {
        Predicate<Grant> test =
                query.isEmpty() ? request : grant -> request.test(grant.running(query.get()));
        if (ceiling.isEmpty() || test.test(ceiling.get())) {
            for (Grant grant : grants) {
                if (test.test(grant)) {
                    return Optional.of(grant);
                }
            }
        }
        return Optional.empty();
    }

    /** The grant of its token; empty for a person. */
    Optional<Grant> ofToken() {
        return credential.user().isPresent() ? ceiling : Optional.of(grants.getFirst());
    }

    /** All accessible graphs, if they are a fixed set. */
    public Optional<NavigableSet<GraphId>> onlyIds() {
        return ofToken()
                .filter(grant -> grant.graphs().isEmpty())
                .map(grant -> new TreeSet<>(grant.ids()));
    }
}
