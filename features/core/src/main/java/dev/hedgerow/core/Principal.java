package dev.hedgerow.core;

import dev.hedgerow.database.host.GraphPattern;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph.CatalogEntry;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.operations.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The authenticated caller of a request.
 *
 * @param token id of the access token
 * @param account id of the token whose quotas apply: its own, or that from which a session is
 *     derived
 * @param actor the name in commits and operations
 * @param tenant whose graphs the caller can access
 * @param scope the accessible part of the tenant
 */
public record Principal(
        String token, String account, String actor, String tenant, AccessLevel right, Scope scope) {
    /** The origin of the operations that the caller starts. */
    public Origin origin() {
        return Origin.of(actor, tenant);
    }

    /** Whether the scope has a graph of the caller's tenant. */
    boolean sees(CatalogEntry graph) {
        return scope.includes(graph.id(), graph.name());
    }

    /**
     * The idempotency key in its stored form. It belongs to the token, so two tokens can use the
     * same key independently.
     */
    public Optional<String> own(Optional<String> key) {
        return key.map(text -> token + ":" + text);
    }

    /**
     * The part of a tenant that a token can access.
     *
     * @param graphs the accessible graphs; none for an empty set, all of the tenant if absent
     * @param patterns for the names of further graphs, which need not exist yet
     * @param branches the prefix of the branches that it can write to, or one name and {@code $};
     *     none for an empty text, all if absent
     * @param queries the names of stored queries; if present, the token can run these and do
     *     nothing else
     */
    public record Scope(
            Optional<NavigableSet<GraphId>> graphs,
            List<String> patterns,
            Optional<String> branches,
            Optional<NavigableSet<String>> queries) {
        /** The maximum number of graphs in the scope of one token. */
        public static final int GRAPHS_MAX = 100;

        /** The complete tenant. */
        public static final Scope TENANT =
                new Scope(Optional.empty(), List.of(), Optional.empty(), Optional.empty());

        public Scope {
            graphs = graphs.map(TreeSet::new);
            queries = queries.map(TreeSet::new);
        }

        public boolean includes(GraphId graph, String name) {
            return graphs.isEmpty()
                    || graphs.get().contains(graph)
                    || patterns.stream()
                            .anyMatch(pattern -> new GraphPattern(pattern).matches(name));
        }

        /** All accessible graphs, if they are a fixed set. */
        public Optional<NavigableSet<GraphId>> onlyIds() {
            return graphs.filter(_ -> patterns.isEmpty());
        }

        public boolean includesBranch(String branch) {
            return branches.map(prefix -> !prefix.isEmpty() && (branch + "$").startsWith(prefix))
                    .orElse(true);
        }

        /** Whether the scope is the complete tenant. */
        public boolean isWhole() {
            return graphs.isEmpty() && branches.isEmpty() && queries.isEmpty();
        }

        /** What a scope that is not {@link #isWhole whole} allows, to follow "restricted to". */
        public String restriction() {
            var limits = new ArrayList<String>();
            patterns.forEach(pattern -> limits.add("the graphs " + pattern));
            graphs.filter(some -> !some.isEmpty() || patterns.isEmpty())
                    .ifPresent(some ->
                            limits.add(some.size() == 1 ? "1 graph" : some.size() + " graphs"));
            branches.ifPresent(prefix ->
                    limits.add(
                            prefix.isEmpty()
                                    ? "reading"
                                    : prefix.endsWith("$")
                                            ? "the branch '" + prefix.replace("$", "") + "'"
                                            : "branches that begin with '" + prefix + "'"));
            return String.join(" and to ", limits);
        }

        /** {@code all graphs}, for logs. */
        @Override
        public String toString() {
            String which =
                    graphs.map(some ->
                                    switch (some.size()) {
                                        case 0 -> "no graph";
                                        case 1 -> "1 graph";
                                        default -> some.size() + " graphs";
                                    })
                            .orElse("all graphs");
            return which
                    + (patterns.isEmpty() ? "" : ", patterns " + patterns)
                    + branches.map(Scope::writable).orElse("")
                    + queries.map(names -> ", only %d stored queries".formatted(names.size()))
                            .orElse("");
        }

        private static String writable(String prefix) {
            return prefix.isEmpty()
                    ? ", no branch"
                    : ", branches " + prefix + "…, not " + Branch.MAIN;
        }
    }
}
