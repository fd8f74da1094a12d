package dev.hedgerow.reviews;

import static dev.hedgerow.reviews.AutomaticMerges.require;

import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.core.change.ValueTexts;
import dev.hedgerow.core.row.RowViews;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.reviews.ChangeInterpreter.Interpretation;
import dev.hedgerow.reviews.ReviewNotes.Amount;
import dev.hedgerow.reviews.ReviewNotes.Rule;
import dev.hedgerow.schema.OpenRow;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks the rows of a merge against a rule, which lists what it allows (docs/internals/access.md).
 *
 * <table>
 * <caption>What a change needs</caption>
 * <tr><td>a new node, or a new relationship between two<td>nothing
 * <tr><td>a new relationship at an existing node<td>its type in {@link Rule#attach}
 * <tr><td>another value of a property<td>that property in {@link Rule#updates}
 * <tr><td>a deletion, or an update after which the old row is not found<td>a share of the deletions
 * <tr><td>a join that leaves the existing node unchanged<td>nothing
 * <tr><td>a new label of an existing node<td>a person
 * <tr><td>a copy of a node that is pending on a standing branch<td>a person
 * <tr><td>a second node with the key of a dataset<td>a person
 * </table>
 *
 * <p>An entry of a {@link ChangeInterpreter} counts as one row, and can need a person in any case.
 */
final class AllowedChanges {
    private final Rule rule;
    private final DatasetKeys keys;
    private final Set<EntityKey> deleted = new HashSet<>();

    private final Set<EntityKey.NodeKey> created = new HashSet<>();
    private final Set<EntityKey.NodeKey> random = new HashSet<>();

    /** The new relationships whose types the rule does not name. */
    private final Set<Link> links = new LinkedHashSet<>();

    private record Link(
            EntityKey key, String type, EntityKey.NodeKey source, EntityKey.NodeKey target) {}

    private AllowedChanges(Rule rule, DatasetKeys keys) {
        this.keys = keys;
        this.rule = rule;
    }

    /**
     * Returns how many rows of the merge count, and how many of them as deleted.
     *
     * @param rows all that the merge changes
     * @param others the branches from which no new node may be copied
     * @throws AutomaticMerges.Declined for the first change that the rule does not allow
     */
    static Amount of(
            Graph graph,
            MergeRequest merge,
            Effect effect,
            Rule rule,
            long rows,
            Supplier<List<String>> others,
            Optional<Function<List<ChangedRow>, Interpretation>> interpreter) {
        var changes = new AllowedChanges(rule, new DatasetKeys(graph, effect.into()));
        var kept = new LinkedHashMap<EntityKey, ChangedRow>();
        var page =
                MergePreview.Page.visiting((_, change, bytes) -> {
                    if (interpreter.isEmpty() || !RowViews.isShown(change)) {
                        changes.add(change);
                    } else {
                        ResourceAccount.current().reserve(2 * bytes);
                        kept.put(change.key(), ChangedRow.of(change));
                    }
                });
        require(
                graph.previewMerge(merge, page, effect.into()).from().equals(effect.from()),
                "The branch has a new commit: open the review again");
        Interpretation meaning =
                interpreter
                        .map(each -> each.apply(List.copyOf(kept.values())))
                        .orElse(Interpretation.NONE);
        Set<EntityKey> interpreted = meaning.rows();
        var attached = new HashSet<EntityKey>();
        for (ChangeInterpreter.Entry entry : meaning.entries()) {
            require(entry.objection().isEmpty(), "%s", entry.objection().orElse(""));
            attached.addAll(entry.attachesFreely() ? entry.rows() : List.of());
        }
        kept.values().forEach(row -> changes.add(row.change()));
        changes.links.stream()
                .filter(link -> !attached.contains(link.key()))
                .forEach(link ->
                        changes.requireAmongNewNodes(link, interpreted.contains(link.key())));
        changes.requireNoCopies(graph, others);
        changes.keys.requireUnique();
        return new Amount(
                rows - interpreted.size() + meaning.entries().size(), changes.deleted.size());
    }

    /**
     * A cherry-pick, revert or unify copies a node with its id. A branch that then merges main
     * would join its pending node with the copy, and no review would show that.
     */
    private void requireNoCopies(Graph graph, Supplier<List<String>> others) {

        if (random.isEmpty()) {
            return;
        }
        for (String branch : others.get()) {
            ResourceAccount.current().checkpoint();
            try (GraphView view = graph.view(new ViewAddress.Head(branch))) {
                require(
                        random.stream().noneMatch(node -> has(view, node)),
                        "It copies a node that is pending on %s",
                        branch);
            } catch (HedgerowException e) {
                if (e.failure() != Failure.BRANCH_NOT_FOUND) {
                    throw e;
                }
            }
        }
    }

    private static boolean has(GraphView view, EntityKey.NodeKey node) {
        return view.schema()
                        .node(node.type())
                        .filter(type -> type.hasGeneratedId() || OpenRow.isOpen(type))
                        .isPresent()
                && view.node(node).isPresent();
    }

    private static boolean hasRandomId(Node node) {
        return node.type().hasGeneratedId()
                || (OpenRow.isOpen(node.type())
                        && !OpenRow.DerivedIds.isDerived((UUID) node.key().getFirst()));
    }

    private void add(Change change) {
        if (change.kind() == Change.Kind.DELETED) {
            deleted.add(change.key());
        }
        if (!RowViews.isShown(change)) {
            return;
        }
        keys.add(change);
        ChangedRow row = ChangedRow.of(change);
        rule.labels().ifPresent(allowed -> requireLabels(row, allowed));
        if (change.kind() == Change.Kind.UPDATED) {
            addUpdate(row);
        } else if (change.kind() == Change.Kind.INSERTED) {
            List<String> labels = row.after().orElseThrow().labels();
            if (change instanceof Change.OfNode node) {
                created.add(node.key());
                if (hasRandomId(node.after().orElseThrow())) {
                    random.add(node.key());
                }
            } else if (!rule.attach().contains(labels.getFirst())) {
                links.add(
                        new Link(
                                change.key(),
                                labels.getFirst(),
                                row.nodes().getFirst(),
                                row.nodes().getLast()));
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

    private void requireAmongNewNodes(Link link, boolean isInterpreted) {
        require(
                !isInterpreted,
                "It adds a link %s, which the rule does not allow (--attach)",
                ValueTexts.escaped(link.type()));
        require(
                created.contains(link.source()) && created.contains(link.target()),
                "It attaches %s to an existing node, which the rule does not allow (--attach)",
                ValueTexts.escaped(link.type()));
    }
}
