package dev.hedgerow.core;

import dev.hedgerow.files.BatchSource;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.OpenRow;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the rows of one request from changing {@code RetiredId}. That type decides which entities
 * later merges take for one, and no review shows it. An export must still load, so a graph's first
 * rows, the rows that the branch has, and those of administrators pass. Not thread-safe.
 */
final class RetiredIdGuard {
    private final Principal principal;
    private final Graph graph;
    private final String branch;
    private @Nullable Boolean allowsAll;

    RetiredIdGuard(Principal principal, Graph graph, String branch) {
        this.principal = principal;
        this.graph = graph;
        this.branch = branch;
    }

    /** Fails with FORBIDDEN for a row that the caller may not write. */
    void check(Row row) {
        if (row instanceof Row.NodeRow node && isGuarded(node) && !isStored(node)) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "%s: rows of %s decide which entities merges take for one, so only an administrator can change them in %s@%s: leave them out, or load the export into a new graph"
                            .formatted(
                                    node.place(), OpenRow.RETIRED, graph.entry().name(), branch));
        }
    }

    /** The sources of a load, which fail as {@link #check} does. */
    List<RowSource> checked(List<RowSource> sources, LoadRequest.Mode mode) {
        return sources.stream().<RowSource>map(each -> new Checked(each, mode)).toList();
    }

    private boolean isGuarded(RowSource.Part part) {
        String type =
                switch (part) {
                    case Row.NodeRow node -> node.type();
                    case RowBatch batch when !batch.isOfEdges() -> batch.type();
                    default -> "";
                };
        if (!type.equals(OpenRow.RETIRED)) {
            return false;
        }
        if (allowsAll == null) {
            allowsAll =
                    !graph.schema(branch).isOpen()
                            || graph.findBranch(branch).filter(this::isAdministered).isPresent()
                            || (branch.equals(Branch.MAIN) && GraphCreation.hasHadNoRows(graph));
        }
        return !allowsAll;
    }

    private boolean isAdministered(Branch found) {
        return Authorizer.allows(principal, Privilege.ADMINISTER, graph.entry(), found);
    }

    private boolean isStored(Row.NodeRow row) {
        List<Object> ids =
                Stream.<Object>concat(row.id().stream(), Stream.ofNullable(row.values().get("id")))
                        .toList();
        try (GraphView head = graph.view(new ViewAddress.Head(branch))) {
            return row.op() != RowOperation.DELETE
                    && !ids.isEmpty()
                    && ids.stream()
                            .map(id -> EntityKey.NodeKey.of(OpenRow.RETIRED, id))
                            .allMatch(key -> head.node(key).isPresent());
        }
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
                if (part.isEmpty() || !isGuarded(part.get())) {
                    return part;
                }
                switch (part.get()) {
                    case Row row -> check(row);
                    case RowBatch batch ->
                            IntStream.range(0, batch.size())
                                    .mapToObj(batch::row)
                                    .forEach(RetiredIdGuard.this::check);
                }
                // with one row of the type, a sync would delete the others
                if (mode != LoadRequest.Mode.SYNC) {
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
