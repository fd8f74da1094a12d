package dev.hedgerow.reviews;

import static dev.hedgerow.reviews.AutomaticMerges.require;

import dev.hedgerow.core.ChangedRow;
import dev.hedgerow.core.RowViews;
import dev.hedgerow.core.ValueTexts;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.reviews.ReviewNotes.Rule;
import dev.hedgerow.reviews.memory.MemoryIndexes;
import dev.hedgerow.schema.OpenRow;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Holds the rows of a merge against a rule, which lists what it allows (decision 0132).
 *
 * <table>
 * <caption>What a change needs</caption>
 * <tr><td>a new node, or a new relationship between two<td>nothing
 * <tr><td>a new relationship at an existing node<td>its type in {@link Rule#attach}
 * <tr><td>another value of a property<td>that property in {@link Rule#updates}
 * <tr><td>a deletion, or an update after which the old row is not found<td>a share of the deletions
 * <tr><td>a new label of an existing node<td>a person
 * </table>
 */
final class AllowedChanges {
    private final Rule rule;
    private final Set<EntityKey> deleted = new HashSet<>();

    /** The labels of the new nodes. */
    private final Map<EntityKey, List<String>> created = new LinkedHashMap<>();

    /** The new relationships whose types the rule does not name. */
    private final Set<Link> links = new LinkedHashSet<>();

    private record Link(String type, EntityKey.NodeKey source, EntityKey.NodeKey target) {}

    private AllowedChanges(Rule rule) {
        this.rule = rule;
    }

    /**
     * Returns how many rows of the merge count as deleted.
     *
     * @throws AutomaticMerges.Declined for the first change that the rule does not allow
     */
    static long deletions(Graph graph, MergeRequest merge, Effect effect, Rule rule) {
        var changes = new AllowedChanges(rule);
        var page = MergePreview.Page.visiting((_, change, _) -> changes.add(change));
        require(
                graph.previewMerge(merge, page, effect.into()).from().equals(effect.from()),
                "The branch has got another commit: open it again");
        try (GraphView target = graph.view(new ViewAddress.Head(merge.into()), effect.into())) {
            changes.links.forEach(link -> changes.requireAmongNewNodes(link, target));
        }
        return changes.deleted.size();
    }

    private void add(Change change) {
        if (change.kind() == Change.Kind.DELETED) {
            deleted.add(change.key());
        }
        if (!RowViews.isShown(change)) {
            return;
        }
        ChangedRow row = ChangedRow.of(change);
        rule.labels().ifPresent(allowed -> requireLabels(row, allowed));
        if (change.kind() == Change.Kind.UPDATED) {
            addUpdate(row);
        } else if (change.kind() == Change.Kind.INSERTED) {
            List<String> labels = row.after().orElseThrow().labels();
            if (change instanceof Change.OfNode) {
                created.put(change.key(), labels);
            } else if (!rule.attach().contains(labels.getFirst())) {
                links.add(
                        new Link(labels.getFirst(), row.nodes().getFirst(), row.nodes().getLast()));
            }
        }
    }

    private static void requireLabels(ChangedRow row, List<String> allowed) {
        Stream.concat(row.before().stream(), row.after().stream())
                .map(ChangedRow.State::labels)
                .flatMap(all -> all.isEmpty() ? Stream.of("") : all.stream())
                .forEach(label ->
                        require(
                                allowed.contains(label),
                                "It changes %s, which the rule does not allow",
                                label.isEmpty()
                                        ? "a node without a label"
                                        : ValueTexts.escaped(label)));
    }

    private void addUpdate(ChangedRow row) {
        List<String> before = row.before().orElseThrow().labels();
        List<String> after = row.after().orElseThrow().labels();
        after.forEach(label ->
                require(
                        before.contains(label),
                        "It gives an existing node the label %s, which no rule can allow",
                        ValueTexts.escaped(label)));
        for (String property : row.differing()) {
            require(
                    before.stream()
                            .anyMatch(label ->
                                    rule.updates()
                                            .getOrDefault(label, List.of())
                                            .contains(property)),
                    "It updates %s.%s, which the rule does not allow (--update)",
                    before.isEmpty() ? "()" : ValueTexts.escaped(before.getFirst()),
                    ValueTexts.escaped(property));
        }
        if (!after.containsAll(before) || row.losesIdentity()) {
            deleted.add(row.change().key());
        }
    }

    private void requireAmongNewNodes(Link link, GraphView target) {
        require(
                (created.containsKey(link.source()) && created.containsKey(link.target()))
                        || isAboutOfNewFact(link, target),
                "It attaches %s to an existing node, which the rule does not allow (--attach)",
                ValueTexts.escaped(link.type()));
    }

    /** An entity is only a name, so a fact about it changes nothing that the memory had. */
    private boolean isAboutOfNewFact(Link link, GraphView target) {
        return link.type().equals("ABOUT")
                && MemoryIndexes.isMemory(target.schema())
                && List.of("Fact").equals(created.get(link.source()))
                && RowViews.find(target, link.target())
                        .filter(node -> OpenRow.of(node.values()).labels().contains("Entity"))
                        .isPresent();
    }
}
