package dev.hedgerow.reviews;

import dev.hedgerow.api.Excerpts;
import dev.hedgerow.api.History;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.core.catalog.GraphViews;
import dev.hedgerow.core.change.ChangeViews;
import dev.hedgerow.core.change.ValueTexts;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.core.row.RowViews;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.SchemaAdvice;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Relaxation;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Values;
import dev.hedgerow.store.Store;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts the outcomes and conflicts of merges to records of the API, and parses resolutions. */
public final class ConflictViews {
    private ConflictViews() {}

    /**
     * @param target the state that gets the merge
     */
    static List<History.Conflict> conflicts(
            Store store, Graph graph, ViewAddress target, List<MergeConflict> conflicts) {
        var captions = new ConflictCaptions(store, graph, target, conflicts);
        return conflicts.stream().map(each -> conflict(each, captions)).toList();
    }

    private static History.Conflict conflict(MergeConflict conflict, ConflictCaptions captions) {

        return new History.Conflict(
                conflict.id(),
                conflict.kind() == MergeConflict.Kind.DUPLICATE
                        ? conflict.id()
                        : conflict.entity().toString(),
                conflict.entity().type(),
                keys(conflict.entity()),
                captions.of(conflict),
                conflict.row().map(OpenRow::type),
                conflict.kind().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                conflict.property().orElse(""),
                side(conflict, conflict.base(), null, captions),
                side(conflict, conflict.ours(), conflict.base().value(), captions),
                side(conflict, conflict.theirs(), conflict.base().value(), captions),
                conflict.digest(),
                captions.problem(conflict),
                conflict.choices().stream()
                        .map(each -> each.name().toLowerCase(Locale.ROOT))
                        .toList());
    }

    private static List<String> keys(EntityKey entity) {
        List<List<Object>> keys =
                switch (entity) {
                    case EntityKey.NodeKey node -> List.of(node.key());
                    case EntityKey.EdgeKey edge -> List.of(edge.from(), edge.to(), edge.key());
                };
        return keys.stream()
                .filter(key -> !key.isEmpty())
                .map(key -> key.stream().map(String::valueOf).collect(Collectors.joining(", ")))
                .toList();
    }

    private static History.Side side(
            MergeConflict conflict,
            MergeConflict.Side side,
            @Nullable Object base,
            ConflictCaptions captions) {
        Optional<String> target =
                conflict.kind() == MergeConflict.Kind.TO_ONE && side.value() instanceof String text
                        ? Optional.of(captions.mentioned(conflict, text))
                        : Optional.empty();
        return new History.Side(
                target.isPresent() ? target.get() : value(side.value(), conflict.row().isPresent()),
                target.map(text -> Excerpts.cut(ValueTexts.visible(text), ChangeViews.VALUE_MAX))
                        .orElseGet(() -> ChangeViews.side(base, side.value())),
                side.commit().map(commit -> commit.id().toString()),
                side.commit().flatMap(Commit::author),
                side.commit().map(commit -> ResponseFormats.time(commit.time())),
                side.commit().map(Commit::message));
    }

    private static @Nullable Object value(@Nullable Object value, boolean isOpen) {
        return switch (value) {
            case null -> null;
            case Node node -> RowViews.values(node, false);
            case Edge edge -> RowViews.values(edge, false);
            // no schema tells the type of an open graph's value, so it is tagged
            case Object any
                    when isOpen
                            && Values.toJson(OpenValues.ByName.of(Map.of("", any)), true)
                                    instanceof Map<?, ?> tagged ->
                    tagged.get("");
            default -> Values.toJson(value, false);
        };
    }

    /** The result of a merge. Any other outcome throws, conflicts with their list. */
    public static WriteResult written(Store store, Graph open, String into, MergeOutcome outcome) {
        String graph = open.entry().name();
        return switch (outcome) {
            case MergeOutcome.Merged(CommitTimestamp commit, Counts counts, boolean replayed, _) ->
                    written(graph, into, commit, counts, replayed)
                            .with(RowViews.schemaSteps(open, into, commit));
            case MergeOutcome.UpToDate(CommitTimestamp head) ->
                    written(graph, into, head, Counts.NONE, false);
            case MergeOutcome.Conflicts conflicts -> throw refused(store, open, into, conflicts);
            case MergeOutcome.Rejected(var violations, long total) -> {
                Schema schema = open.schema(into);
                throw new MergeOutcome.Rejected(
                                violations.stream()
                                        .flatMap(each ->
                                                (each.advice()
                                                                        .filter(advice ->
                                                                                Relaxation.changes(
                                                                                        advice,
                                                                                        schema))
                                                                        .isPresent()
                                                                ? SchemaAdvice.addressed(
                                                                        List.of(each), graph, into)
                                                                : List.of(each))
                                                        .stream())
                                        .toList(),
                                total)
                        .failure();
            }
            case MergeOutcome.HeadMoved moved -> throw moved.failure();
        };
    }

    /** The failure MERGE_CONFLICT, with the listed conflicts. */
    public static HedgerowException refused(
            Store store, Graph graph, String into, MergeOutcome.Conflicts conflicts) {
        int listed = conflicts.conflicts().size();
        return HedgerowException.of(
                Failure.MERGE_CONFLICT,
                "%d %s%s; nothing was merged, each needs a resolution%s%s"
                        .formatted(
                                conflicts.total(),
                                conflicts.total() == 1 ? "conflict" : "conflicts",
                                listed < conflicts.total()
                                        ? ", the first %d listed".formatted(listed)
                                        : "",
                                listed < conflicts.total() ? ", or take one side for all" : "",
                                conflicts.conflicts().stream()
                                                .map(MergeConflict::kind)
                                                .anyMatch(kind ->
                                                        kind == MergeConflict.Kind.DUPLICATE
                                                                || kind
                                                                        == MergeConflict.Kind
                                                                                .ID_COLLISION)
                                        ? "; taking a side does not resolve a duplicate or an id collision: see its problem"
                                        : ""),
                Map.of(
                        "conflicts",
                        conflicts(
                                store, graph, new ViewAddress.Head(into), conflicts.conflicts())));
    }

    private static WriteResult written(
            String graph, String branch, CommitTimestamp commit, Counts counts, boolean replayed) {
        return WriteResult.committed(
                graph, branch, commit.toString(), GraphViews.counts(counts), replayed);
    }

    /** The resolution of all conflicts; empty for {@code manual}. */
    public static Optional<MergeRequest.Resolution> policy(String word) {
        return switch (word) {
            case "manual" -> Optional.empty();
            case "ours" -> Optional.of(new MergeRequest.Resolution.Ours());
            case "theirs" -> Optional.of(new MergeRequest.Resolution.Theirs());
            case "sum" -> Optional.of(new MergeRequest.Resolution.Sum());
            default ->
                    throw Call.invalid(
                            "'take' must be manual, ours, theirs or sum, got '%s'".formatted(word));
        };
    }

    /** The choice of a request: a side, or a value. */
    public static MergeRequest.Resolution.Choice choice(
            Optional<String> take, Optional<Object> value) {
        if (value.isPresent()) {
            return new MergeRequest.Resolution.Value(value.get());
        }
        return switch (take.orElse("")) {
            case "ours" -> new MergeRequest.Resolution.Ours();
            case "theirs" -> new MergeRequest.Resolution.Theirs();
            case "base" -> new MergeRequest.Resolution.Base();
            case "sum" -> new MergeRequest.Resolution.Sum();
            default ->
                    throw Call.invalid(
                            "A conflict resolution must either set 'take' to 'ours', 'theirs', 'base' or 'sum', or give a 'value'");
        };
    }
}
