package dev.hedgerow.reviews;

import dev.hedgerow.api.Excerpts;
import dev.hedgerow.core.change.Captions;
import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.core.change.ValueTexts;
import dev.hedgerow.core.row.RowViews;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.EntityKey.NodeKey;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.schema.OpenRow;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Words for the resolutions of a review. A stored one has only the id of its conflict, which in an
 * open graph consists of element ids.
 *
 * @param views in which the nodes of those ids are looked for
 * @param settings the graph's caption properties
 */
record ResolutionTexts(StoredReview review, List<GraphView> views, Map<String, String> settings) {
    private static final int CHARS_MAX = 200;
    private static final String ID = "\\[([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})]";
    private static final Pattern OPEN =
            Pattern.compile("\\w+" + ID + "(?:->" + ID + "\\[([^,\\]]*)[^\\]]*])?(?:\\.(.+))?");

    /** The row and the property of a conflict, escaped. */
    String subject(String conflict) {
        Matcher parts = OPEN.matcher(conflict);
        return Optional.of(parts)
                .filter(each -> views.getFirst().schema().isOpen() && each.matches())
                .flatMap(this::captioned)
                .orElseGet(() -> cut(conflict));
    }

    private Optional<String> captioned(Matcher parts) {
        List<NodeKey> nodes =
                Stream.of(parts.group(1), parts.group(2))
                        .filter(Objects::nonNull)
                        .map(id -> NodeKey.of(OpenRow.NODE, UUID.fromString(id)))
                        .toList();
        var captions = new Captions(settings);
        for (NodeKey key : nodes) {
            var node =
                    views.stream().flatMap(view -> RowViews.find(view, key).stream()).findFirst();
            if (node.isEmpty()) {
                return Optional.empty();
            }
            captions.add(ChangedRow.of(Change.between(null, node.get())));
        }
        var _ = captions.complete(List.of());
        String row = captions.subject(nodes, cut(Objects.toString(parts.group(3), "")));
        return Optional.of(parts.group(4) == null ? row : row + ", " + cut(parts.group(4)));
    }

    private static String cut(String text) {
        return ValueTexts.escaped(Excerpts.cut(text, CHARS_MAX));
    }

    /** What a resolution takes, with the names of the branches. */
    String choice(String take) {
        return switch (take) {
            case "ours" -> "the version of " + review.into();
            case "theirs" -> "the version of " + review.from();
            case "base" -> "the version before both changes";
            case "sum" -> "the sum of both changes";
            default -> "another value";
        };
    }
}
