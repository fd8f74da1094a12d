package dev.hedgerow.reviews;

import dev.hedgerow.api.History;
import dev.hedgerow.core.ResponseFormats;
import dev.hedgerow.core.rest.RowViews;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.Node;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Values;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts conflicts of merges to records of the API. */
final class ConflictViews {
    private ConflictViews() {}

    public static History.Conflict conflict(MergeConflict conflict) {
        boolean isOpen = conflict.row().isPresent();
        return new History.Conflict(
                conflict.id(),
                conflict.kind() == MergeConflict.Kind.DUPLICATE
                        ? conflict.id()
                        : conflict.entity().toString(),
                conflict.row().map(OpenRow::caption),
                conflict.kind().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                conflict.property().orElse(""),
                side(conflict.base(), isOpen),
                side(conflict.ours(), isOpen),
                side(conflict.theirs(), isOpen),
                conflict.digest(),
                conflict.problem());
    }

    private static History.Side side(MergeConflict.Side side, boolean isOpen) {
        return new History.Side(
                value(side.value(), isOpen),
                side.commit().map(commit -> commit.id().toString()),
                side.commit().map(Commit::actor),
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
                            && Values.toJson(new OpenValues.ByName(Map.of("", any)), true)
                                    instanceof Map<?, ?> tagged ->
                    tagged.get("");
            default -> Values.toJson(value, false);
        };
    }
}
