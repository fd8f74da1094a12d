package dev.hedgerow.core.access;

import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.kernel.Actors;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Tuple;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * An access token or a session, without its secret.
 *
 * @param id {@code to_…}, identifies the token and is not a secret
 * @param name of the token or client; for the session of a person, empty
 * @param issuer the actor who created it
 * @param expires the end of its validity; empty for unlimited
 * @param account the {@link Principal.Credential#client}; of a token, its id
 */
public record AccessToken(
        String id,
        String name,
        String tenant,
        AccessLevel right,
        Scope scope,
        String issuer,
        Instant created,
        Optional<Instant> expires,
        String account,
        Optional<Owner> owner) {

    /**
     * The user whose grants a credential has, as far as its right and scope go.
     *
     * @param groups of a session, those that the provider has named at its beginning
     */
    public record Owner(Principal.Kind kind, String id, String name, List<String> groups) {}

    /**
     * The part of a tenant that a token can access.
     *
     * @param graphs the accessible graphs; none for an empty set, all of the tenant if absent
     * @param patterns for the names of further graphs, which need not exist yet
     * @param branches the prefix of the branches that it can write to, or one name and {@code $};
     *     none for an empty text, all if absent
     * @param queries the names of stored queries; if present, the token can run these and do
     *     nothing else
     * @param memoryOnly whether it can only use its one graph as a memory
     * @param memoryScope the scope of that memory to which it is bound
     * @param unmasks whether it reads hidden properties
     */
    public record Scope(
            Optional<NavigableSet<GraphId>> graphs,
            List<String> patterns,
            Optional<String> branches,
            Optional<NavigableSet<String>> queries,
            boolean memoryOnly,
            Optional<String> memoryScope,
            boolean unmasks) {
        /** The maximum number of graphs in the scope of one token. */
        public static final int GRAPHS_MAX = 100;

        /** The complete tenant. */
        public static final Scope TENANT =
                new Scope(
                        Optional.empty(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        false,
                        Optional.empty(),
                        false);
    }

    /** The first token of a tenant. */
    public static AccessToken administrator(String id, String tenant, String issuer, Instant now) {
        return new AccessToken(
                id,
                "admin",
                tenant,
                AccessLevel.ADMINISTER,
                Scope.TENANT,
                issuer,
                now,
                Optional.empty(),
                id,
                Optional.empty());
    }

    Principal.Kind kind() {
        return owner.map(Owner::kind).orElse(Principal.Kind.TOKEN);
    }

    /**
     * The name in commits and operations. Branches, reviews and feedback belong to an actor, so
     * each memory scope has its own.
     */
    public String actor() {
        String actor =
                owner.map(user -> name.isEmpty() ? user.name() : user.name() + Actors.VIA + name)
                        .orElse(name);
        return scope.memoryScope()
                .map(each -> Actors.inScope(actor, Digests.ofScope(each)))
                .orElse(actor);
    }

    /**
     * What it allows, for the audit log.
     *
     * @param graphs the patterns of its scope, and the names of its graphs
     */
    public String summary(List<String> graphs) {
        var parts = new ArrayList<>(List.of(name, "to " + ResponseFormats.word(right)));
        expires.ifPresent(end -> parts.add("until " + ResponseFormats.time(end)));
        owner.ifPresent(_ -> parts.add("for its creator"));
        scope.branches().ifPresent(prefix -> parts.add("branches '%s'".formatted(prefix)));
        scope.graphs().ifPresent(_ -> parts.add("graphs " + graphs));
        scope.queries().ifPresent(names -> parts.add("queries " + names));
        if (scope.memoryOnly()) {
            parts.add("only as a memory");
        }
        scope.memoryScope().ifPresent(each -> parts.add("scope " + Digests.ofScope(each)));
        if (scope.unmasks()) {
            parts.add("with hidden properties");
        }
        return String.join(", ", parts);
    }

    /** Rewrites a stored token for the successor of a graph; empty if it lacks that graph. */
    static Optional<Tuple> transferred(NamedFields row, GraphId replaced, GraphId successor) {
        var ids = new TreeSet<>(row.strings("graphs"));
        if (!ids.remove(replaced.value())) {
            return Optional.empty();
        }
        ids.add(successor.value());
        return Optional.of(row.with("graphs", ids).tuple());
    }

    Grant grant() {
        var privileges = EnumSet.copyOf(right.privileges());
        scope.queries().ifPresent(_ -> privileges.add(Privilege.RUN));
        if (scope.unmasks()) {
            privileges.add(Privilege.UNMASK);
        }
        if (owner.isPresent() || scope.branches().isPresent()) {
            privileges.remove(Privilege.APPROVE);
        }
        if (kind() == Principal.Kind.AGENT || scope.branches().isPresent()) {
            privileges.remove(Privilege.RELEASE);
        }
        return new Grant(
                "",
                privileges,
                ValueMap.setOf(scope.graphs().orElseGet(TreeSet::new)),
                // a token that names graphs is restricted, whatever its patterns match
                scope.graphs().isEmpty()
                        ? Grant.ALL
                        : scope.patterns().stream()
                                .map(each -> each.equals("*") ? "**" : each)
                                .toList(),
                scope.branches().map(AccessToken::patterns).orElse(Grant.ALL),
                ValueMap.setOf(scope.queries().orElseGet(TreeSet::new)));
    }

    private static List<String> patterns(String prefix) {
        if (prefix.isEmpty() || prefix.contains("*")) {
            return List.of();
        }
        return List.of(
                prefix.endsWith("$") ? prefix.substring(0, prefix.length() - 1) : prefix + "*");
    }

    Tuple encode() {
        return NamedFields.NONE
                .with("id", id)
                .with("name", name)
                .with("tenant", tenant)
                .with("right", right)
                .with("issuer", issuer)
                .with("created", created)
                .with("expires", expires)
                .with("account", account)
                .with(
                        "graphs",
                        scope.graphs().map(ids -> ids.stream().map(GraphId::value).toList()))
                .with("patterns", scope.patterns())
                .with("branches", scope.branches())
                .with("queries", scope.queries())
                .withFlag("memoryOnly", scope.memoryOnly())
                .with("memoryScope", scope.memoryScope())
                .withFlag("unmasks", scope.unmasks())
                .with("ownerKind", owner.map(Owner::kind))
                .with("ownerId", owner.map(Owner::id))
                .with("ownerName", owner.map(Owner::name))
                .with("ownerGroups", owner.map(Owner::groups))
                .tuple();
    }

    /** Decodes a token to act on its behalf. Throws UNAUTHENTICATED for an unknown restriction. */
    static AccessToken decodeForUse(Tuple stored) {
        AccessToken token = decode(stored);
        if (Suspensions.isSuspended(NamedFields.of(stored))) {
            throw AccessTokens.unauthenticated(
                    "The access token %s %s".formatted(token.id(), Suspensions.ADVICE));
        }
        NamedFields.of(stored)
                .unknownRestriction()
                .ifPresent(name -> {
                    throw AccessTokens.unauthenticated(
                            NamedFields.unsupported("The access token " + token.id(), name));
                });
        return token;
    }

    /** Decodes a token to list or revoke it. */
    static AccessToken decode(Tuple stored) {
        var row = NamedFields.of(stored);
        var scope =
                new Scope(
                        row.findStrings("graphs")
                                .map(ids -> new TreeSet<>(ids.stream().map(GraphId::new).toList())),
                        row.strings("patterns"),
                        row.find("branches", String.class),
                        row.findStrings("queries").map(TreeSet::new),
                        row.flag("memoryOnly"),
                        row.find("memoryScope", String.class),
                        row.flag("unmasks"));
        Optional<Owner> owner =
                row.find("ownerId", String.class)
                        .map(id ->
                                new Owner(
                                        Principal.Kind.valueOf(row.string("ownerKind")),
                                        id,
                                        row.string("ownerName"),
                                        row.strings("ownerGroups")));
        return new AccessToken(
                row.string("id"),
                row.string("name"),
                row.string("tenant"),
                AccessLevel.valueOf(row.string("right")),
                scope,
                row.string("issuer"),
                row.time("created"),
                row.findTime("expires"),
                row.string("account"),
                owner);
    }
}
