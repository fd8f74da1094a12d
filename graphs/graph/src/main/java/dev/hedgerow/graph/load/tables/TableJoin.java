package dev.hedgerow.graph.load.tables;

import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.commit.SourceLocations;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.kernel.ShellWords;
import java.util.Optional;
import java.util.function.Predicate;

/** Chooses and runs the join that gives the rows of tables their ids. */
public record TableJoin(
        TableLoad tables,
        GraphContext context,
        RowMapper rowMapper,
        LoadRequest request,
        SourceLocations locations) {
    /** The rows for one state of the branch. The caller closes them. */
    public JoinedRows run(BranchOverlay branch, Violations violations) {
        if (tables.held().holds()
                && rowMapper.schema().nodes().stream().allMatch(branch::isEmpty)) {
            Violations trial = violations.fresh();
            Optional<JoinedRows> first =
                    attempt(
                            branch,
                            trial,
                            rows ->
                                    HashKeyJoin.run(tables.held(), context, new FirstTables(rows))
                                            && trial.isEmpty());
            if (first.isPresent()) {
                tables.held().close();
                return first.get();
            }
        }
        return attempt(branch, violations, this::sortMerge).orElseThrow();
    }

    /** Closes the rows unless the join succeeds. */
    private Optional<JoinedRows> attempt(
            BranchOverlay branch, Violations violations, Predicate<JoinedRows> join) {
        var rows =
                new JoinedRows(
                        tables, context, rowMapper, branch, request.mode(), locations, violations);
        boolean isJoined = false;
        try {
            isJoined = join.test(rows);
            return isJoined ? Optional.of(rows) : Optional.empty();
        } finally {
            if (!isJoined) {
                rows.close();
            }
        }
    }

    private boolean sortMerge(JoinedRows rows) {
        tables.held().sort();
        new StoredNodes(rows)
                .keylessLabel()
                .ifPresent(label ->
                        request.progress()
                                .warn(
                                        "%s already has nodes, and its rows have no key, so each becomes a new node. To update nodes instead, add %s"
                                                .formatted(
                                                        label,
                                                        ShellWords.of(
                                                                "--by", label + "=PROPERTY"))));
        try (var ends = new Endpoints(rows.newSorter())) {
            new NodeJoin(rows, ends).run();
            new RelationshipJoin(rows).run(ends);
        }
        return true;
    }
}
