package dev.hedgerow.core.row;

import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Grant;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphCreation;
import dev.hedgerow.files.BatchSource;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.EntityKey.EdgeKey;
import dev.hedgerow.graph.EntityKey.NodeKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the rows of one request from making two entities look like one, which no review would show:
 *
 * <ul>
 *   <li>A new relationship cannot have a chosen id. Its row is found by ends, type and id, so
 *       nothing else would notice that a relationship with other ends has that id.
 *   <li>{@code RetiredId} cannot change. That type decides which entities later merges take for
 *       one.
 * </ul>
 *
 * <p>An export must still load, so a graph's first rows, the rows that the branch has, and those of
 * administrators pass. A row that is deleted after its check does no harm: it returns with the ends
 * and type that its id has always had. Not thread-safe.
 */
final class IdGuard {
    private static final String ID = "id";

    /**
     * Keys are looked up in groups of about so many characters, because opening a view can cost a
     * call to the leader.
     */
    private static final int GROUP_CHARS = 256 << 10;

    private static final int CLAIM_CHARS = 100;

    private final Principal principal;
    private final Graph graph;
    private final String branch;
    private final boolean isFromClone;
    private final List<Claim> claims = new ArrayList<>();
    private long chars;
    private @Nullable Schema schema;
    private @Nullable Boolean allowsAll;

    /** An entity that the branch must have, or the row is refused. */
    private record Claim(SourceLocation place, EntityKey key) {}

    /**
     * @param isFromClone whether the load replaces the ids of new relationships
     */
    IdGuard(Principal principal, Graph graph, String branch, boolean isFromClone) {
        this.isFromClone = isFromClone;
        this.principal = principal;
        this.graph = graph;
        this.branch = branch;
    }

    /** Fails with FORBIDDEN if the caller may not write one of the rows. */
    void check(List<Row> rows) {
        rows.stream().filter(this::isGuarded).forEach(this::claim);
        checkClaims();
    }

    /** The sources of a load, which fail as {@link #check} does, at the latest at their end. */
    List<RowSource> checked(List<RowSource> sources, LoadRequest.Mode mode) {
        return sources.stream().<RowSource>map(each -> new Checked(each, mode)).toList();
    }

    private boolean isGuarded(RowSource.Part part) {
        boolean choosesIds =
                switch (part) {
                    case Row.NodeRow node -> isRetired(node.type());
                    case Row.EdgeRow edge ->
                            edge.op() != RowOperation.DELETE
                                    && edge.op() != RowOperation.UPDATE
                                    && (edge.id().isPresent() || edge.values().get(ID) != null)
                                    && hasIds(edge.type());
                    case RowBatch batch when batch.isOfEdges() ->
                            (batch.id().isPresent() || batch.values().containsKey(ID))
                                    && hasIds(batch.type());
                    case RowBatch batch -> isRetired(batch.type());
                    case Row.BadRow _ -> false;
                };
        return choosesIds && !allowsAll();
    }

    private boolean isRetired(String nodeType) {
        return nodeType.equals(OpenRow.RETIRED) && schema().isOpen();
    }

    /** Other relationships are identified by their ends and values. */
    private boolean hasIds(String edgeType) {
        return !isFromClone
                && schema().edge(edgeType)
                        .filter(type ->
                                schema().isOpen() || (type.isMulti() && type.key().isEmpty()))
                        .isPresent();
    }

    private Schema schema() {
        if (schema == null) {
            schema = graph.schema(branch);
        }
        return schema;
    }

    private boolean allowsAll() {
        if (allowsAll == null) {
            allowsAll =
                    Authorizer.allows(principal, this::administersAllBranches)
                            || (branch.equals(Branch.MAIN) && GraphCreation.hasHadNoRows(graph));
        }
        return allowsAll;
    }

    /** Merges take the rows to other branches. */
    private boolean administersAllBranches(Grant grant) {
        return grant.has(Privilege.ADMINISTER)
                && grant.includes(graph.id(), graph.entry().name())
                && grant.hasAllBranches();
    }

    private void claim(Row row) {
        switch (row) {
            case Row.NodeRow node -> {
                List<Object> ids = ids(node.id(), node.values().get(ID));
                if (node.op() == RowOperation.DELETE || ids.isEmpty()) {
                    throw retiredIdRefusal(node.place());
                }
                for (Object id : ids) {
                    add(node.place(), NodeKey.of(OpenRow.RETIRED, id), id);
                }
            }
            case Row.EdgeRow edge -> claim(edge);
            case Row.BadRow _ -> {}
        }
    }

    private void claim(Row.EdgeRow edge) {
        boolean isOpen = schema().isOpen();
        boolean isValue =
                !isOpen && schema().edge(edge.type()).orElseThrow().property(ID).isPresent();
        for (Object id : ids(edge.id(), isValue ? null : edge.values().get(ID))) {
            List<Object> own =
                    isOpen
                            ? Stream.concat(
                                            Stream.ofNullable(edge.values().get("type")),
                                            Stream.of(id))
                                    .toList()
                            : List.of(id.toString());
            add(
                    edge.place(),
                    new EdgeKey(edge.type(), edge.from(), edge.to(), own),
                    List.of(edge.from(), edge.to(), own));
        }
    }

    private void add(SourceLocation place, EntityKey key, Object values) {
        claims.add(new Claim(place, key));
        chars += CLAIM_CHARS + values.toString().length();
        if (chars > GROUP_CHARS) {
            checkClaims();
        }
    }

    private static List<Object> ids(Optional<String> ofRow, @Nullable Object amongValues) {
        return Stream.<Object>concat(ofRow.stream(), Stream.ofNullable(amongValues)).toList();
    }

    private void checkClaims() {
        if (claims.isEmpty()) {
            return;
        }
        try (GraphView head = graph.view(new ViewAddress.Head(branch))) {
            for (Claim claim : claims) {
                if (!isStored(head, claim)) {
                    throw claim.key() instanceof EdgeKey
                            ? relationshipRefusal(claim.place())
                            : retiredIdRefusal(claim.place());
                }
            }
        }
        claims.clear();
        chars = 0;
    }

    private static boolean isStored(GraphView head, Claim claim) {
        try {
            return switch (claim.key()) {
                case NodeKey node -> head.node(node).isPresent();
                case EdgeKey edge -> head.edge(edge).isPresent();
            };
        } catch (HedgerowException e) {
            throw e.failure() == Failure.INVALID_REQUEST
                    ? HedgerowException.causedBy(
                            e, Failure.ROWS_INVALID, claim.place() + ": " + e.getMessage())
                    : e;
        }
    }

    private HedgerowException relationshipRefusal(SourceLocation place) {
        return HedgerowException.of(
                Failure.FORBIDDEN,
                ("%s: %s@%s has no relationship with these endpoints, type and id, and only an"
                                + " administrator can choose the id of a new one: leave the id out, or bring a deleted one"
                                + " back with 'hedgerow revert'")
                        .formatted(place, graph.entry().name(), branch));
    }

    private HedgerowException retiredIdRefusal(SourceLocation place) {
        return HedgerowException.of(
                Failure.FORBIDDEN,
                ("%s: rows of %s determine which entities a merge treats as identical, so only an"
                                + " administrator can change them in %s@%s: leave them out, or load the export into a new graph")
                        .formatted(place, OpenRow.RETIRED, graph.entry().name(), branch));
    }

    private final class Checked extends BatchSource {
        private final RowSource source;
        private final LoadRequest.Mode mode;

        Checked(RowSource source, LoadRequest.Mode mode) {
            this.source = source;
            this.mode = mode;
        }

        @Override
        public Optional<Part> nextPart() {
            while (true) {
                Optional<Part> part = source.nextPart();
                if (part.isEmpty()) {
                    checkClaims();
                }
                if (part.isEmpty() || !isGuarded(part.get())) {
                    return part;
                }
                boolean isOfEdges =
                        switch (part.get()) {
                            case Row row -> {
                                claim(row);
                                yield row instanceof Row.EdgeRow;
                            }
                            case RowBatch batch -> {
                                IntStream.range(0, batch.size())
                                        .mapToObj(batch::row)
                                        .forEach(IdGuard.this::claim);
                                yield batch.isOfEdges();
                            }
                        };
                // With one row of RetiredId, a sync would delete the others.
                if (isOfEdges || mode != LoadRequest.Mode.SYNC) {
                    return part;
                }
            }
        }

        @Override
        public String name() {
            return source.name();
        }

        @Override
        public long bytesRead() {
            return source.bytesRead();
        }

        @Override
        public OptionalLong bytesTotal() {
            return source.bytesTotal();
        }

        @Override
        public boolean isBroken() {
            return source.isBroken();
        }

        @Override
        public void close() {
            source.close();
        }
    }
}
