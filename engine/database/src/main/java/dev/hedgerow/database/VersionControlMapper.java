package dev.hedgerow.database;

import dev.hedgerow.columns.SchemaValues;
import dev.hedgerow.columns.VisibleChanges;
import dev.hedgerow.cypher.GraphHistory;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts the engine's commits, changes and merge outcomes into public records. */
final class VersionControlMapper {
    /** The statement whose rows {@link #change} converts. */
    static final String DIFF =
            """
            CALL hedgerow.diff($from)
            YIELD kind, elementId, labels, addedLabels, removedLabels, startId, endId, before, after
            """;

    private VersionControlMapper() {}

    static Change change(Row row) {
        if (row.get("before") == null) {
            return new Change.Created(entity(row, "after", "removedLabels"));
        }
        Entity before = entity(row, "before", "addedLabels");
        return row.get("after") == null
                ? new Change.Deleted(before)
                : new Change.Updated(before, entity(row, "after", "removedLabels"));
    }

    @SuppressWarnings("unchecked")
    private static Entity entity(Row row, String state, String absentLabels) {
        Map<String, Object> properties = row.get(state, Map.class);
        var labels = new ArrayList<>((List<String>) row.list("labels"));
        labels.removeAll((List<String>) row.list(absentLabels));
        String id = row.string("elementId");
        return row.string("kind").equals("node")
                ? new Node(id, ResultValues.labels(labels), properties)
                : new Relationship(
                        id,
                        labels.getFirst(),
                        row.string("startId"),
                        row.string("endId"),
                        properties);
    }

    static Commit commit(dev.hedgerow.graph.Commit commit, Schema schema) {
        return new Commit(
                commit.id().toString(),
                commit.time(),
                commit.branch(),
                commit.actor(),
                commit.message(),
                commit.mergeParent().map(Object::toString),
                counts(commit.counts(), schema));
    }

    static WriteResult written(WriteOutcome.Committed write, Schema schema) {
        return new WriteResult(
                write.commit().toString(), counts(write.counts(), schema), write.replayed());
    }

    static Change.Counts counts(Counts counts, Schema schema) {
        List<Counts.OfType> visible =
                counts.byType().keySet().stream()
                        .filter(type -> VisibleChanges.isEntity(type, schema.isOpen()))
                        .map(counts::of)
                        .toList();
        return new Change.Counts(
                visible.stream().mapToLong(Counts.OfType::inserted).sum(),
                visible.stream().mapToLong(Counts.OfType::updated).sum(),
                visible.stream().mapToLong(Counts.OfType::deleted).sum());
    }

    static MergeOutcome outcome(dev.hedgerow.graph.MergeOutcome outcome, Schema schema) {
        return switch (outcome) {
            case dev.hedgerow.graph.MergeOutcome.Merged merged ->
                    new MergeOutcome.Merged(
                            merged.commit().toString(),
                            counts(merged.counts(), schema),
                            merged.replayed());
            case dev.hedgerow.graph.MergeOutcome.UpToDate(var head) ->
                    new MergeOutcome.UpToDate(head.toString());
            case dev.hedgerow.graph.MergeOutcome.Conflicts(var conflicts, long total) ->
                    conflicts(conflicts, total, schema);
            case dev.hedgerow.graph.MergeOutcome.Rejected rejected ->
                    new MergeOutcome.Rejected(ApiErrors.violations(rejected.violations()));
            case dev.hedgerow.graph.MergeOutcome.HeadMoved(String branch, var head) ->
                    new MergeOutcome.HeadMoved(branch, head.toString());
        };
    }

    static MergeOutcome dryRun(MergeRequest request, MergePreview preview, Schema schema) {
        if (!request.ifHeads().from().orElse(preview.from()).equals(preview.from())) {
            return new MergeOutcome.HeadMoved(request.from(), preview.from().toString());
        }
        if (!request.ifHeads().into().orElse(preview.into()).equals(preview.into())) {
            return new MergeOutcome.HeadMoved(request.into(), preview.into().toString());
        }
        if (preview.inConflict() > 0) {
            return conflicts(preview.conflicts(), preview.inConflict(), schema);
        }
        return preview.violations().isEmpty()
                ? new MergeOutcome.Mergeable(
                        preview.from().toString(),
                        preview.into().toString(),
                        counts(preview.counts(), schema))
                : new MergeOutcome.Rejected(ApiErrors.violations(preview.violations()));
    }

    private static MergeOutcome conflicts(
            List<MergeConflict> conflicts, long total, Schema schema) {
        return new MergeOutcome.Conflicts(
                conflicts.stream().map(each -> conflict(each, schema)).toList(), total);
    }

    private static Conflict conflict(MergeConflict conflict, Schema schema) {
        return new Conflict(
                conflict.id(),
                Conflict.Kind.valueOf(conflict.kind().name()),
                VisibleChanges.findElementId(schema, conflict.entity()),
                conflict.property(),
                side(conflict.base()),
                side(conflict.ours()),
                side(conflict.theirs()),
                conflict.digest(),
                conflict.problem(),
                conflict.choices().stream()
                        .filter(each -> each != MergeConflict.Choice.VALUE)
                        .map(each -> Conflict.Side.valueOf(each.name()))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    private static @Nullable Object side(MergeConflict.Side side) {
        var values = new ResultValues();
        Object value = side.value();
        return switch (value) {
            case null -> null;
            case dev.hedgerow.graph.Node node -> {
                GraphHistory.State state = VisibleChanges.state(node.type(), node.values());
                yield new Node(
                        VisibleChanges.id(node),
                        ResultValues.labels(state.labels()),
                        values.properties(state.properties()));
            }
            case Edge edge -> {
                GraphHistory.Ends ends = VisibleChanges.ends(edge);
                GraphHistory.State state = VisibleChanges.state(edge.type(), edge.values());
                yield new Relationship(
                        VisibleChanges.id(edge),
                        ends.type(),
                        ends.start(),
                        ends.end(),
                        values.properties(state.properties()));
            }
            default -> values.of(SchemaValues.visibleProperty(value));
        };
    }
}
