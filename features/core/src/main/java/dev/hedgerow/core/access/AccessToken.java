package dev.hedgerow.core.access;

import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.kernel.Actors;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.store.Tuple;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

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
    private static final String MEMORY = "memory";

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
     */
    public record Scope(
            Optional<NavigableSet<GraphId>> graphs,
            List<String> patterns,
            Optional<String> branches,
            Optional<NavigableSet<String>> queries,
            boolean memoryOnly,
            Optional<String> memoryScope) {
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
                        Optional.empty());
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

    /** What it allows, for the audit log. */
    public String summary() {
        var parts = new ArrayList<>(List.of(name, "to " + ResponseFormats.word(right)));
        expires.ifPresent(end -> parts.add("until " + ResponseFormats.time(end)));
        owner.ifPresent(_ -> parts.add("for its creator"));
        scope.branches().ifPresent(prefix -> parts.add("branches '%s'".formatted(prefix)));
        scope.graphs()
                .ifPresent(ids ->
                        parts.add(
                                "graphs "
                                        + Stream.concat(
                                                        scope.patterns().stream(),
                                                        ids.stream().map(GraphId::value))
                                                .toList()));
        scope.queries().ifPresent(names -> parts.add("queries " + names));
        if (scope.memoryOnly()) {
            parts.add("only as a memory");
        }
        scope.memoryScope().ifPresent(each -> parts.add("scope " + Digests.ofScope(each)));
        return String.join(", ", parts);
    }

    /** The same token for the successor of one of its graphs; empty if it lacks that graph. */
    Optional<AccessToken> transferred(GraphId replaced, GraphId successor) {
        NavigableSet<GraphId> ids = new TreeSet<>(scope.graphs().orElseGet(TreeSet::new));
        if (!ids.remove(replaced)) {
            return Optional.empty();
        }
        ids.add(successor);
        var next =
                new Scope(
                        Optional.of(ids),
                        scope.patterns(),
                        scope.branches(),
                        scope.queries(),
                        scope.memoryOnly(),
                        scope.memoryScope());
        return Optional.of(
                new AccessToken(
                        id, name, tenant, right, next, issuer, created, expires, account, owner));
    }

    Grant grant() {
        var privileges = EnumSet.copyOf(right.privileges());
        scope.queries().ifPresent(_ -> privileges.add(Privilege.RUN));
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
        return Tuple.of(
                id,
                name,
                tenant,
                right.name(),
                issuer,
                created.toEpochMilli(),
                expires.map(Instant::toEpochMilli).orElse(null),
                scope.graphs().map(AccessToken::encode).orElse(null),
                scope.branches().orElse(null),
                // A server that does not know the last field then allows the token nothing.
                scope.memoryOnly()
                        ? Tuple.of()
                        : scope.queries().map(names -> Tuple.of(names.toArray())).orElse(null),
                Tuple.ofAll(scope.patterns()),
                account,
                owner.map(user ->
                                Tuple.of(
                                        user.kind().name(),
                                        user.id(),
                                        user.name(),
                                        Tuple.ofAll(user.groups())))
                        .orElse(null),
                scope.memoryOnly() ? MEMORY : null,
                scope.memoryScope().orElse(null));
    }

    /** Older rows end before the account, the owner, or the limit to a memory. */
    static AccessToken decode(Tuple row) {
        boolean memoryOnly = row.size() > 13 && !row.isNull(13);
        var scope =
                new Scope(
                        row.isNull(7)
                                ? Optional.empty()
                                : Optional.of(set(row.tuple(7), GraphId::new)),
                        texts(row.tuple(10)),
                        row.isNull(8) ? Optional.empty() : Optional.of(row.string(8)),
                        row.isNull(9) || memoryOnly
                                ? Optional.empty()
                                : Optional.of(set(row.tuple(9), name -> name)),
                        memoryOnly,
                        row.size() <= 14 || row.isNull(14)
                                ? Optional.empty()
                                : Optional.of(row.string(14)));
        Optional<Tuple> owner =
                row.size() <= 12 || row.isNull(12) ? Optional.empty() : Optional.of(row.tuple(12));
        return new AccessToken(
                row.string(0),
                row.string(1),
                row.string(2),
                AccessLevel.valueOf(row.string(3)),
                scope,
                row.string(4),
                Instant.ofEpochMilli(row.number(5)),
                row.isNull(6) ? Optional.empty() : Optional.of(Instant.ofEpochMilli(row.number(6))),
                row.string(row.size() > 11 ? 11 : 0),
                owner.map(user ->
                        new Owner(
                                Principal.Kind.valueOf(user.string(0)),
                                user.string(1),
                                user.string(2),
                                texts(user.tuple(3)))));
    }

    static List<String> texts(Tuple texts) {
        return texts.elements().stream().map(String::valueOf).toList();
    }

    private static Tuple encode(NavigableSet<GraphId> graphs) {
        return Tuple.of(graphs.stream().map(GraphId::value).toArray());
    }

    private static <T> NavigableSet<T> set(Tuple texts, Function<String, T> element) {
        var set = new TreeSet<T>();
        for (int i = 0; i < texts.size(); i++) {
            set.add(element.apply(texts.string(i)));
        }
        return set;
    }
}
