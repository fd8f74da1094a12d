package dev.hedgerow.reviews;

import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.change.Captions;
import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.core.change.ValueTexts;
import dev.hedgerow.core.row.RowViews;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.EntityKey.EdgeKey;
import dev.hedgerow.graph.EntityKey.NodeKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeConflict.Mention;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Store;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the rows of some conflicts as a review names its changes. */
final class ConflictCaptions {
    private final Graph graph;
    private final Schema schema;
    private final Captions captions;

    /** By node, whether its caption says more than its key. It lacks those that no view has. */
    private final Map<NodeKey, Boolean> isNamed = new HashMap<>();

    /** A node has its caption in the target, or else that of a side which still has it. */
    ConflictCaptions(Store store, Graph graph, ViewAddress target, List<MergeConflict> conflicts) {
        this.graph = graph;
        try (GraphView view = graph.view(target)) {
            this.schema = view.schema();
        }
        this.captions = new Captions(GraphSettings.captions(store, graph.id()));
        for (MergeConflict conflict : conflicts) {
            sides(conflict)
                    .map(MergeConflict.Side::value)
                    .filter(Node.class::isInstance)
                    .findFirst()
                    .ifPresent(node -> add((Node) node));
        }
        read(target, conflicts.stream().flatMap(this::nodes));
        for (MergeConflict conflict : conflicts) {
            sides(conflict)
                    .flatMap(side -> side.commit().stream())
                    .forEach(
                            commit -> read(new ViewAddress.AtCommit(commit.id()), nodes(conflict)));
        }
        conflicts.stream()
                .flatMap(conflict -> conflict.mentions().stream())
                .flatMap(mention -> mention.imported().stream())
                .filter(node -> !isNamed.containsKey(node.entity()))
                .forEach(this::add);
        var _ = captions.complete(List.of());
    }

    private static Stream<MergeConflict.Side> sides(MergeConflict conflict) {
        return Stream.of(conflict.ours(), conflict.theirs(), conflict.base());
    }

    private Stream<NodeKey> nodes(MergeConflict conflict) {
        return Stream.concat(
                        Stream.of(entity(conflict)),
                        conflict.mentions().stream().map(Mention::entity))
                .flatMap(key -> nodes(key).stream());
    }

    /** The node, or the ends of a relationship unless the target lacks its type. */
    private List<NodeKey> nodes(EntityKey key) {
        return switch (key) {
            case NodeKey node -> List.of(node);
            case EdgeKey edge ->
                    schema.edge(edge.type())
                            .map(type ->
                                    List.of(
                                            new NodeKey(type.from().name(), edge.from()),
                                            new NodeKey(type.to().name(), edge.to())))
                            .orElse(List.of());
        };
    }

    /** A duplicate has two nodes, and the one of the target remains. */
    private static EntityKey entity(MergeConflict conflict) {
        return conflict.ours().value() instanceof Node node ? node.entity() : conflict.entity();
    }

    private void read(ViewAddress at, Stream<NodeKey> nodes) {
        List<NodeKey> missing = nodes.filter(key -> !isNamed.containsKey(key)).distinct().toList();
        if (!missing.isEmpty()) {
            try (GraphView view = graph.view(at)) {
                missing.forEach(key -> RowViews.find(view, key).ifPresent(this::add));
            } catch (HedgerowException _) {
                // That state is no longer kept, and the conflict must still be listed.
            }
        }
    }

    private void add(Node node) {
        captions.add(ChangedRow.of(Change.between(null, node)));
        isNamed.put(node.entity(), OpenRow.isOpen(node.type()) || !captions.isKey(node.entity()));
    }

    /** Empty if only keys name the row. */
    Optional<String> of(MergeConflict conflict) {
        return of(entity(conflict))
                .or(() -> conflict.row().map(OpenRow::caption).map(ValueTexts::escaped));
    }

    private Optional<String> of(EntityKey key) {
        List<NodeKey> nodes = nodes(key);
        if (!isNamed.keySet().containsAll(nodes) || nodes.stream().noneMatch(isNamed::get)) {
            return Optional.empty();
        }
        List<Object> own = key instanceof EdgeKey edge ? edge.key() : List.of();
        boolean isOpen = key.type().equals(OpenRow.RELATIONSHIP);
        return Optional.of(
                captions.subject(
                                nodes,
                                ValueTexts.escaped(isOpen ? own.getFirst().toString() : key.type()))
                        + (own.isEmpty() || own.stream().anyMatch(ValueTexts::isIdentifier)
                                ? ""
                                : " " + ValueTexts.of(own)));
    }

    /** The problem of a conflict, with captions. */
    String problem(MergeConflict conflict) {
        String subject = conflict.subject();
        return conflict.problem().startsWith(subject + ": ")
                ? of(conflict).orElse(subject)
                        + mentioned(conflict, conflict.problem().substring(subject.length()))
                : conflict.problem();
    }

    /** A string with the captions of the rows that it mentions. An ambiguous mention stays. */
    String mentioned(MergeConflict conflict, String text) {
        Map<String, List<Mention>> byText =
                conflict.mentions().stream()
                        .distinct()
                        .collect(Collectors.groupingBy(Mention::text));
        if (byText.isEmpty()) {
            return text;
        }
        // One pass, so that no caption is taken for a mention.
        String any =
                byText.keySet().stream()
                        .sorted(Comparator.comparingInt(String::length).reversed())
                        .map(Pattern::quote)
                        .collect(Collectors.joining("|"));
        return Pattern.compile(any)
                .matcher(text)
                .replaceAll(found -> {
                    List<Mention> rows = byText.getOrDefault(found.group(), List.of());
                    return Matcher.quoteReplacement(
                            rows.size() == 1
                                    ? of(rows.getFirst().entity()).orElse(found.group())
                                    : found.group());
                });
    }
}
