package dev.hedgerow.core.branch;

import dev.hedgerow.api.History;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The branches of a graph in one snapshot, as a tree. Nothing here is recursive, because a tree can
 * be as deep as it has branches.
 *
 * <p>The layout is a heavy-path decomposition (Sleator and Tarjan, JCSS 1983): the fork with the
 * largest subtree stays in the column of its parent if it begins a long line. Every other fork has
 * at most half of its parent's subtree, or is near a leaf. So the indent is at most log2 of the
 * number of branches plus {@link #LONG_LINE}.
 */
public final class BranchTree {
    /** The generations below a fork from which on it is not indented. */
    private static final int LONG_LINE = 4;

    private final Graph graph;
    private final Map<String, List<Branch>> forks = new HashMap<>();
    private final Map<String, Branch> byName = new HashMap<>();

    BranchTree(Graph graph) {
        this.graph = graph;
        for (Branch branch : all(graph)) {
            byName.put(branch.name(), branch);
            branch.parent()
                    .ifPresent(parent ->
                            forks.computeIfAbsent(parent, _ -> new ArrayList<>()).add(branch));
        }
    }

    /** Ordered by name. The setting {@code max-branches-per-graph} bounds their number. */
    public static List<Branch> all(Graph graph) {
        return graph.branches(Optional.empty(), Integer.MAX_VALUE);
    }

    /** Reads something about a listed branch; empty if that was deleted meanwhile. */
    public static <T> Optional<T> unlessDeleted(Supplier<T> read) {
        try {
            return Optional.of(read.get());
        } catch (HedgerowException e) {
            if (e.failure() != Failure.BRANCH_NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private List<Branch> forksOf(Branch branch) {
        return forks.getOrDefault(branch.name(), List.of());
    }

    /** A branch and its descendants, each after its parent. Fails with BRANCH_NOT_FOUND. */
    List<Branch> subtree(String root) {
        Branch first = Optional.ofNullable(byName.get(root)).orElseGet(() -> graph.branch(root));
        var found = new ArrayList<>(List.of(first));
        for (int i = 0; i < found.size(); i++) {
            found.addAll(forksOf(found.get(i)));
        }
        return found;
    }

    /** A subtree with its number of descendants and of generations. */
    private record Node(
            Branch branch,
            Optional<CommitTimestamp> head,
            List<Node> forks,
            int descendants,
            int height) {
        CommitTimestamp changed() {
            return head.orElse(CommitTimestamp.ZERO).max(branch.created());
        }
    }

    private Node measured(String root) {
        var nodes = new HashMap<String, Node>();
        for (Branch branch : subtree(root).reversed()) {
            List<Node> below =
                    forksOf(branch).stream()
                            .map(fork -> nodes.get(fork.name()))
                            .sorted(Comparator.comparing(Node::changed).reversed())
                            .toList();
            nodes.put(
                    branch.name(),
                    new Node(
                            branch,
                            unlessDeleted(() -> graph.head(branch.name())),
                            below,
                            below.stream().mapToInt(each -> each.descendants() + 1).sum(),
                            below.stream().mapToInt(each -> each.height() + 1).max().orElse(0)));
        }
        return Objects.requireNonNull(nodes.get(root));
    }

    /** The subtree of a branch in preorder. */
    List<History.TreeEntry> layout(String root) {
        record Placed(Node node, int depth, int indent) {}
        var entries = new ArrayList<History.TreeEntry>();
        var pending = new ArrayDeque<>(List.of(new Placed(measured(root), 0, 0)));
        while (!pending.isEmpty()) {
            Placed next = pending.pop();
            Node node = next.node();
            entries.add(
                    new History.TreeEntry(
                            node.branch().name(),
                            node.head().map(CommitTimestamp::toString),
                            node.branch().parent(),
                            node.branch().rules().isProtected(),
                            node.descendants(),
                            next.depth(),
                            next.indent()));
            var indented = new ArrayList<>(node.forks());
            // Of equal ones the oldest, so that the latest stays first.
            node.forks().reversed().stream()
                    .max(Comparator.comparingInt(Node::descendants))
                    .filter(heavy -> heavy.height() >= LONG_LINE)
                    .ifPresent(heavy -> {
                        indented.removeIf(each -> each.branch().equals(heavy.branch()));
                        pending.push(new Placed(heavy, next.depth() + 1, next.indent()));
                    });
            for (Node fork : indented.reversed()) {
                pending.push(new Placed(fork, next.depth() + 1, next.indent() + 1));
            }
        }
        return entries;
    }
}
