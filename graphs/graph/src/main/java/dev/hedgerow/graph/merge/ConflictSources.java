package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.branch.RowFields.Part;
import dev.hedgerow.graph.branch.ValueOrigins;
import dev.hedgerow.graph.branch.ValueOrigins.State;
import dev.hedgerow.graph.merge.Conflicts.ConflictRow;
import dev.hedgerow.graph.merge.value.OpenMerge;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.schema.OpenRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The states of the two branches and their merge base, for the commits that set the values of
 * conflicts.
 *
 * @param base several if the branches have several merge bases
 */
record ConflictSources(GraphContext graphContext, List<State> base, State ours, State theirs) {
    /** The conflicts with the commits of their sides. */
    List<MergeConflict> of(List<ConflictRow> conflicts) {
        var complete = new ArrayList<MergeConflict>(conflicts.size());
        try (var origins = new ValueOrigins(graphContext)) {
            for (ConflictRow each : conflicts) {
                MergeConflict conflict = each.conflict();
                boolean isToOne = conflict.kind() == MergeConflict.Kind.TO_ONE;
                Part part = new Part(conflict.property().filter(_ -> !isToOne), reader(each));
                Optional<Commit> own = origins.of(ours, each.ours(), part);
                if (each.row().ref() instanceof Ref.EdgeRef && each.ours() instanceof Ref.NodeRef) {
                    conflict =
                            conflict.withProblem(
                                    conflict.problem()
                                            + own.map(commit ->
                                                            ", which %s deleted"
                                                                    .formatted(
                                                                            commit.author()
                                                                                    .orElse(
                                                                                            commit
                                                                                                    .actor())))
                                                    .orElse(", which is missing"));
                }
                complete.add(
                        conflict.withCommits(
                                base(origins, each, part),
                                own,
                                origins.of(theirs, each.theirs(), part)));
            }
        }
        return complete;
    }

    /** The commit of the base that has the value. */
    private Optional<Commit> base(ValueOrigins origins, ConflictRow conflict, Part part) {
        if (conflict.row().base() == null) {
            return Optional.empty();
        }
        Object value = part.apply(conflict.row().base());
        return base.stream()
                .filter(state -> origins.has(state, conflict.row().ref(), part, value))
                .findFirst()
                .flatMap(state -> origins.of(state, conflict.row().ref(), part));
    }

    private static Function<@Nullable Map<Integer, Object>, @Nullable Object> reader(
            ConflictRow conflict) {
        int property = conflict.property();
        if (property == OpenRow.PROPERTIES && conflict.conflict().row().isPresent()) {
            return row ->
                    OpenMerge.properties(row).get(conflict.conflict().property().orElseThrow());
        }
        return property == RowVersions.WHOLE_ROW
                ? row -> row
                : row -> row == null ? null : row.get(property);
    }
}
