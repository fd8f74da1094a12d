package dev.hedgerow.memory;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Permissions;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.cypher.CypherResource;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.query.QueryAnswer;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Reader;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The branch of a graph that is the memory of one caller.
 *
 * @param name {@code main}, or that of the caller's standing branch, which its first write creates
 * @param isWritable false for a caller who can only read {@code main}
 */
record MemoryBranch(Core core, Principal principal, Graph graph, String name, boolean isWritable) {

    private static final String PREFIX = "agent/";
    private static final int ACTOR_MAX = 40;
    private static final int HASH_BYTES = 4;

    /** Where the last twelve digits of a UUID begin. */
    private static final int RANDOM_FROM = 24;

    /**
     * The first search of a large memory builds its index, and the first use of a model loads it.
     */
    static final Duration TIMEOUT = Duration.ofSeconds(50);

    /**
     * @throws HedgerowException INVALID_REQUEST for a graph with a schema
     */
    static MemoryBranch of(Core core, Principal principal, Graph graph) {
        if (!graph.schema(Branch.MAIN).isOpen()) {
            throw Call.invalid(
                    ("The graph %s has a schema, but a memory must be an open graph: create one with"
                                    + " 'hedgerow graph create NAME'")
                            .formatted(graph.entry().name()));
        }
        Branch main = graph.branch(Branch.MAIN);
        if (!main.rules().isProtected()
                && principal.credential().memoryScope().isEmpty()
                && Authorizer.allows(principal, Privilege.WRITE, graph.entry(), main)) {
            return new MemoryBranch(core, principal, graph, Branch.MAIN, true);
        }
        Optional<String> own =
                candidates(principal, graph)
                        .filter(name ->
                                !name.equals(Branch.MAIN)
                                        && Permissions.mayWrite(principal, graph.entry(), name))
                        .findFirst();
        String name =
                own.map(
                                wanted -> {
                                    try (var now = core.store().snapshot()) {
                                        return GraphSettings.standingOf(
                                                        now, graph.id(), wanted, principal.actor())

                                                // An earlier token of this name can have had
                                                // another prefix.
                                                .or(() -> writableStanding(now, principal, graph))
                                                .orElse(wanted);
                                    }
                                })
                        .orElse(Branch.MAIN);
        return new MemoryBranch(core, principal, graph, name, own.isPresent());
    }

    private static Optional<String> writableStanding(Reader now, Principal principal, Graph graph) {
        return GraphSettings.standing(now, graph.id(), principal.actor()).stream()
                .filter(name -> Permissions.mayWrite(principal, graph.entry(), name))
                .findFirst();
    }

    /** The caller's name within its prefix, or the one branch that it may write. */
    private static Stream<String> candidates(Principal principal, Graph graph) {
        String actor = principal.actor().replace(' ', '-');
        String plain = actor.replaceAll("[^A-Za-z0-9._-]", "");
        String name =
                plain.equals(actor) && actor.length() <= ACTOR_MAX
                        ? actor
                        : plain.substring(0, Math.min(plain.length(), ACTOR_MAX))
                                + HexFormat.of().formatHex(Digests.sha256(actor), 0, HASH_BYTES);
        String prefix =
                Permissions.branchPrefix(
                        principal, grant -> grant.includes(graph.id(), graph.entry().name()));
        return Stream.concat(
                Stream.of(PREFIX + name, prefix + name),
                Stream.concat(principal.ceiling().stream(), principal.grants().stream())
                        .flatMap(grant -> grant.branches().stream())
                        .filter(pattern -> !pattern.contains("*")));
    }

    /** Whether the caller's token is bound to one scope. */
    boolean isBound() {
        return principal.credential().memoryScope().isPresent();
    }

    /**
     * The scope of a request, which for a bound token is always its own.
     *
     * @throws HedgerowException FORBIDDEN if a bound token names another one
     */
    Optional<String> scope(Optional<String> requested) {
        Optional<String> named = Arguments.scope(requested);
        Optional<String> bound = principal.credential().memoryScope();
        if (bound.isPresent() && named.isPresent() && !named.equals(bound)) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "The scope must be '%s', to which the token is bound, got '%s'"
                            .formatted(bound.get(), named.get()));
        }
        return bound.or(() -> named);
    }

    boolean isStanding() {
        return !name.equals(Branch.MAIN);
    }

    /**
     * Whether the standing branch exists. A branch of that name that another caller has made is not
     * it.
     */
    boolean exists() {
        try (var now = core.store().snapshot()) {
            return isStanding()
                    && GraphSettings.standingFor(now, graph.id(), name)
                            .equals(Optional.of(principal.actor()));
        }
    }

    /** The same memory on {@code main}. */
    MemoryBranch onMain() {
        return new MemoryBranch(core, principal, graph, Branch.MAIN, isWritable);
    }

    /**
     * Creates the standing branch and the indexes, if they are missing. Returns the memory, whose
     * branch has another name if this one was taken.
     *
     * @throws HedgerowException FORBIDDEN
     */
    MemoryBranch prepare() {
        if (!isWritable) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    ("The token of %s may not write to any branch of %s, so it can only recall: ask the user"
                                    + " for a token with a branch prefix that the policy lets that user write to")
                            .formatted(principal.actor(), graph.entry().name()));
        }
        MemoryBranch memory =
                isStanding() && !exists()
                        ? new MemoryBranch(core, principal, graph, create(), true)
                        : this;
        Schema schema = graph.schema(memory.name);
        List<LabelRule> missing =
                MemorySchema.missing(schema, core.queries().hasModel(Optional.empty()));
        if (!missing.isEmpty()) {
            core.cypher().declare(principal, graph, memory.name, missing);
        }
        return memory;
    }

    /**
     * Returns the name of the standing branch, which another conversation of the agent can have
     * made first.
     */
    private String create() {
        // Nobody can have taken a random name.
        String made =
                claims(name)
                        ? name
                        : name
                                + "-"
                                + new Ids(core.environment())
                                        .uuid()
                                        .toString()
                                        .substring(RANDOM_FROM);
        if (!made.equals(name)
                && !(Permissions.mayWrite(principal, graph.entry(), made) && claims(made))) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    ("The token of %s may write only to the branch %s, which someone else created: ask the"
                                    + " user to delete it, or for a token with a branch prefix")
                            .formatted(principal.actor(), name));
        }
        String standing =
                core.store()
                        .transact(tx ->
                                GraphSettings.standingOf(tx, graph.id(), name, principal.actor())
                                        .orElseGet(() -> {
                                            // The read conflicts with a deletion, which would leave
                                            // the mark to the next branch of this name.
                                            if (graph.findBranch(tx, made)
                                                    .filter(this::isOwn)
                                                    .isEmpty()) {
                                                throw HedgerowException.of(
                                                        Failure.BRANCH_NOT_FOUND,
                                                        "The branch %s was deleted meanwhile: try again"
                                                                .formatted(made));
                                            }
                                            GraphSettings.putStanding(
                                                    tx, graph.id(), made, principal.actor());
                                            return made;
                                        }));
        if (!made.equals(standing) && !made.equals(name)) {
            var _ = core.branches().delete(principal, graph.id().value(), made, Optional.empty());
        }
        return standing;
    }

    /** Creates a branch, and returns whether the caller has one of this name now. */
    private boolean claims(String branch) {
        try {
            core.branches().create(principal, graph.id().value(), branch, ViewAddress.MAIN);
        } catch (HedgerowException e) {
            if (e.failure() != Failure.ALREADY_EXISTS) {
                throw e;
            }
        }
        return graph.findBranch(branch).filter(this::isOwn).isPresent();
    }

    private boolean isOwn(Branch branch) {
        return branch.actor().equals(principal.actor());
    }

    /**
     * Merges {@code main} into the standing branch, if it has moved.
     *
     * @return the merge that a query has to preview, if a conflict, a quota or the disk prevents it
     */
    Optional<QueryRequest.Merged> follow() {
        return new MainMerge(this).run();
    }

    /** Whether an earlier request with the idempotency key has made its commit. */
    boolean hasCommitted(CypherResource.Derived commit) {
        return earlier(commit).isPresent();
    }

    /** What that commit has changed. */
    CommittedWrite committed(CypherResource.Derived commit) {
        return CommittedWrite.read(graph, name, earlier(commit).orElseThrow().commit());
    }

    private Optional<WriteOutcome.Committed> earlier(CypherResource.Derived commit) {
        return core.once()
                .commitKey(principal, commit.key())
                .flatMap(key -> graph.replay(key, name, commit.act()));
    }

    QueryAnswer write(
            String cypher,
            Map<String, @Nullable Object> parameters,
            CypherResource.Derived commit) {
        return core.cypher()
                .answer(
                        principal,
                        graph,
                        new ViewAddress.Head(name),
                        request(cypher, parameters),
                        Optional.of(commit));
    }

    /**
     * @param merged a merge to preview
     */
    QueryAnswer read(
            ViewAddress at,
            Optional<QueryRequest.Merged> merged,
            String cypher,
            Map<String, @Nullable Object> parameters) {
        return core.cypher()
                .answer(
                        principal,
                        graph,
                        at,
                        request(cypher, parameters).afterMerge(merged),
                        Optional.empty());
    }

    private static QueryRequest request(String cypher, Map<String, @Nullable Object> parameters) {
        return new QueryRequest(
                cypher,
                parameters,
                Optional.empty(),
                QueryRequest.Limits.INTERACTIVE.withTimeout(TIMEOUT));
    }

    /** A cell that is a list. */
    static List<?> list(List<?> row, int column) {
        return (List<?>) Objects.requireNonNull(row.get(column));
    }
}
