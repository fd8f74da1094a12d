package dev.hedgerow.cypher.apoc;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.PathValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ast.Keywords;
import dev.hedgerow.cypher.function.Adjacency;
import dev.hedgerow.cypher.procedure.Call;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A breadth-first or depth-first search with the filters of {@code apoc.path}. */
final class Traversal {
    private static final int BRANCH_BYTES = 160;
    private static final int STEPS_MAX = 100;

    private final Call call;
    private final Call.Options options;
    private final Uniqueness uniqueness;
    private final long minLevel;
    private final List<Filter> labelSteps;
    private final List<Adjacency> hopSteps;

    /** Whether the sequences begin with the first hop, which is not repeated. */
    private final boolean skipsStart;

    private final Filter nodes;
    private final Set<Object> visited = new HashSet<>();

    /** What may occur only once, and where. */
    private enum Uniqueness {
        NODE_GLOBAL,
        RELATIONSHIP_GLOBAL,
        NODE_PATH,
        RELATIONSHIP_PATH,
        NONE
    }

    /** A path, as its last step and the path before that. */
    record Branch(
            NodeValue node,
            @Nullable RelationshipValue relationship,
            @Nullable Branch parent,
            int length) {
        Branch after(Adjacency.Hop hop) {
            return new Branch(hop.node(), hop.relationship(), this, length + 1);
        }

        boolean repeatsNode(Call call) {
            call.budget().step(length);
            return Stream.iterate(parent, Objects::nonNull, Branch::parent)
                    .anyMatch(each -> each.node.equals(node));
        }

        PathValue path(Call call) {
            call.reserve(16L * length);
            var nodes = new ArrayList<NodeValue>();
            var relationships = new ArrayList<RelationshipValue>();
            for (Branch each = this; each != null; each = each.parent) {
                nodes.add(each.node);
                if (each.relationship != null) {
                    relationships.add(each.relationship);
                }
            }
            return new PathValue(nodes.reversed(), relationships.reversed());
        }
    }

    /**
     * Each part is null if its list is empty. Only paths to ends and terminators are results, if
     * there are any.
     */
    private record Filter(
            @Nullable Predicate<NodeValue> allowed,
            @Nullable Predicate<NodeValue> denied,
            @Nullable Predicate<NodeValue> ends,
            @Nullable Predicate<NodeValue> terminators) {
        private static boolean has(@Nullable Predicate<NodeValue> list, NodeValue node) {
            return list != null && list.test(node);
        }

        boolean isEnd(NodeValue node) {
            return has(ends, node) || has(terminators, node);
        }

        boolean admits(NodeValue node) {
            return !has(denied, node) && (allowed == null || allowed.test(node) || isEnd(node));
        }

        boolean stopsAt(NodeValue node) {
            return has(terminators, node);
        }

        boolean returnsAll() {
            return ends == null && terminators == null;
        }
    }

    /**
     * @param isTree whether each node is reached once, whatever the option says
     */
    Traversal(Call call, Call.Options options, boolean isTree) {
        this.call = call;
        this.options = options;
        String name =
                Keywords.upper(
                        options.get(
                                String.class,
                                "uniqueness",
                                isTree ? "NODE_GLOBAL" : "RELATIONSHIP_PATH"));
        List<Uniqueness> supported =
                isTree ? List.of(Uniqueness.NODE_GLOBAL) : List.of(Uniqueness.values());
        this.uniqueness =
                supported.stream()
                        .filter(each -> each.name().equals(name))
                        .findAny()
                        .orElseThrow(() ->
                                call.failure(
                                        "'uniqueness' must be one of %s for this procedure."
                                                .formatted(supported)));
        this.minLevel = options.get(Number.class, "minLevel", 0).longValue();
        if (isTree && minLevel > 1) {
            throw call.failure(
                    "'minLevel' must be 0 or 1 for this procedure, got " + minLevel + ".");
        }
        this.skipsStart = !options.get(Boolean.class, "beginSequenceAtStart", true);
        this.labelSteps =
                steps("labelFilter", skipsStart ? 1 : 0).stream().map(this::labelFilter).toList();
        this.hopSteps =
                steps("relationshipFilter", skipsStart ? 0 : 1).stream()
                        .map(each ->
                                Adjacency.parse(each, Direction.BOTH, call.execution().context()))
                        .toList();
        this.nodes =
                new Filter(
                        listed("allowlistNodes", "whitelistNodes"),
                        listed("denylistNodes", "blacklistNodes"),
                        listed("endNodes"),
                        listed("terminatorNodes"));
    }

    /**
     * @param first the position of its first filter in a {@code sequence}, where labels and
     *     relationships alternate
     */
    private List<String> steps(String option, int first) {
        String sequence = options.get(String.class, "sequence", "");
        String own = options.get(String.class, option, "");
        if (!sequence.isBlank() && !own.isBlank()) {
            throw call.failure("Cannot combine 'sequence' with '%s'.".formatted(option));
        }
        String[] all = (sequence.isBlank() ? own : sequence).split(",", STEPS_MAX + 1);
        List<String> steps =
                IntStream.range(0, all.length)
                        .filter(i -> sequence.isBlank() || i % 2 == first)
                        .mapToObj(i -> all[i].strip())
                        .toList();
        if (steps.isEmpty() || all.length > STEPS_MAX) {
            throw call.failure(
                    "A 'sequence' must contain both label and relationship filters, and a comma-separated list can have at most %d filters."
                            .formatted(STEPS_MAX));
        }
        return steps;
    }

    private Filter labels(int depth) {
        return labelSteps.get(Math.floorMod(skipsStart ? depth - 1 : depth, labelSteps.size()));
    }

    private Adjacency hops(int depth) {
        return hopSteps.get(
                skipsStart && depth > 0 && hopSteps.size() > 1
                        ? 1 + (depth - 1) % (hopSteps.size() - 1)
                        : depth % hopSteps.size());
    }

    private @Nullable Predicate<NodeValue> listed(String... names) {
        Set<NodeValue> listed =
                Stream.of(names)
                        .flatMap(each -> call.nodes(options.values().get(each)).stream())
                        .collect(Collectors.toSet());
        return listed.isEmpty() ? null : listed::contains;
    }

    /** Such as {@code +A|B|-C|>D|/E:F}. A label without an operator has the one before it. */
    private Filter labelFilter(String text) {

        var lists = new HashMap<Character, List<List<String>>>();
        char operator = '+';
        for (String part : text.split("\\|", -1)) {
            call.reserve(BRANCH_BYTES);
            String label = part.strip();
            if (!label.isEmpty() && "+->/".indexOf(label.charAt(0)) >= 0) {
                operator = label.charAt(0);
                label = label.substring(1);
            }
            if (!label.isEmpty()) {
                lists.computeIfAbsent(operator, _ -> new ArrayList<>())
                        .add(
                                Stream.of(label.split(":", -1))
                                        .filter(each -> !each.isEmpty() && !each.equals("*"))
                                        .toList());
            }
        }
        return new Filter(
                anyOf(lists.get('+')),
                anyOf(lists.get('-')),
                anyOf(lists.get('>')),
                anyOf(lists.get('/')));
    }

    private @Nullable Predicate<NodeValue> anyOf(@Nullable List<List<String>> alternatives) {
        return alternatives == null
                ? null
                : node -> {
                    call.budget().step(alternatives.size());
                    return alternatives.stream().anyMatch(node.labels()::containsAll);
                };
    }

    /** The paths that the options accept, in the order of the search. */
    List<Branch> from(List<NodeValue> starts) {

        boolean isBreadthFirst = options.get(Boolean.class, "bfs", true);
        boolean filtersStart = options.get(Boolean.class, "filterStartNode", false);
        long maxLevel = options.limit("maxLevel", -1);
        long limit = options.limit("limit", -1);
        boolean hasEndLabels = !labelSteps.stream().allMatch(Filter::returnsAll);
        var found = new ArrayList<Branch>();
        var pending = new ArrayDeque<Branch>();
        starts.forEach(each -> pending.add(new Branch(each, null, null, 0)));
        while (!pending.isEmpty() && found.size() < limit) {
            Branch branch = isBreadthFirst ? pending.removeFirst() : pending.removeLast();
            NodeValue node = branch.node();
            Filter labels = labels(branch.length());
            boolean isFiltered = filtersStart || branch.length() > 0;
            if (!visit(branch) || (isFiltered && !(labels.admits(node) && nodes.admits(node)))) {
                continue;
            }
            boolean isDeep = branch.length() >= minLevel;
            if (isDeep
                    && (!hasEndLabels || (isFiltered && labels.isEnd(node)))
                    && (nodes.returnsAll() || (isFiltered && nodes.isEnd(node)))) {
                found.add(branch);
            }
            if (branch.length() < maxLevel
                    && !(isFiltered && isDeep && (labels.stopsAt(node) || nodes.stopsAt(node)))) {
                for (Adjacency.Hop hop : hops(branch.length()).of(node)) {
                    if (!visited.contains(hop.node()) && !visited.contains(hop.relationship())) {
                        call.reserve(BRANCH_BYTES);
                        pending.add(branch.after(hop));
                    }
                }
            }
        }
        return found;
    }

    /** Whether the last step of a path repeats nothing that must be unique. */
    private boolean visit(Branch branch) {
        call.budget().step(1L + branch.length());
        Stream<Branch> earlier = Stream.iterate(branch.parent(), Objects::nonNull, Branch::parent);
        return switch (uniqueness) {
            case NODE_GLOBAL -> visited.add(branch.node());
            case RELATIONSHIP_GLOBAL ->
                    branch.relationship() == null || visited.add(branch.relationship());
            case NODE_PATH -> !branch.repeatsNode(call);
            case RELATIONSHIP_PATH ->
                    earlier.noneMatch(
                            each -> Objects.equals(each.relationship(), branch.relationship()));
            // as in APOC, a path still does not turn back
            case NONE ->
                    earlier.limit(1)
                            .noneMatch(each ->
                                    Objects.equals(each.relationship(), branch.relationship()));
        };
    }
}
