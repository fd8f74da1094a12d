package dev.hedgerow.columns.open;

import dev.hedgerow.columns.table.AdjacencyCursor;
import dev.hedgerow.columns.table.AdjacencyCursor.Source;
import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.GraphData.NodeSet;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The relationships of some types. No plan may rely on the labels of their ends, because plans
 * outlive commits. But a cursor belongs to one version, and skips the check of labels that all ends
 * have.
 */
final class OpenRelationships extends OpenEntities implements GraphData.RelationshipSet {
    private final OpenTable nodes;
    private final List<Member> members = new ArrayList<>();

    /** Whether the shared lists are needed, and have other types too. */
    private final boolean hasOthers;

    private record Member(Links links, long size) {}

    OpenRelationships(OpenTables tables, Set<String> indexed, Predicate<Set<String>> types) {
        super(tables.relationships(), indexed, types);
        nodes = tables.nodes();
        int[] counts = table().layout().counts();
        long shared = 0;
        boolean others = false;
        for (int code = 0; code < counts.length; code++) {
            Links own =
                    counts[code] == 0
                            ? Links.NONE
                            : tables.links()
                                    .get(table().layout().labels().labels(code).iterator().next());
            if (own == null) {
                shared += selects(code) ? counts[code] : 0;
                others |= !selects(code);
            } else if (selects(code)) {
                members.add(new Member(own, counts[code]));
            }
        }
        if (shared > 0) {
            members.add(
                    new Member(
                            Objects.requireNonNull(tables.links().get(OpenTableEditor.SHARED)),
                            shared));
        }
        hasOthers = shared > 0 && others;
    }

    @Override
    public long loops(long node) {
        for (Member each : members) {
            if (each.links().hasLoops()) {
                return GraphData.RelationshipSet.super.loops(node);
            }
        }
        return 0;
    }

    @Override
    public long size(NodeSet sources, NodeSet targets) {
        return members.stream()
                .filter(each ->
                        canHave(sources, each.links().sources())
                                && canHave(targets, each.links().targets()))
                .mapToLong(Member::size)
                .sum();
    }

    private static boolean canHave(NodeSet set, BitSet codes) {
        return !(set instanceof OpenEntities own) || codes.stream().anyMatch(own::selects);
    }

    private boolean hasAll(NodeSet set, BitSet codes) {
        return set instanceof OpenEntities own
                && codes.stream()
                        .allMatch(code -> own.selects(code) || nodes.layout().counts()[code] == 0);
    }

    @Override
    public NeighbourCursor neighbours(Direction direction) {
        return cursor(direction, null);
    }

    @Override
    public NeighbourCursor neighbours(Direction direction, NodeSet others) {
        return cursor(direction, others);
    }

    private NeighbourCursor cursor(Direction direction, @Nullable NodeSet others) {
        var sources = new ArrayList<Source>();
        boolean checksNodes = false;
        for (Member member : members) {
            Links links = member.links();
            if (direction != Direction.INCOMING
                    && (others == null || canHave(others, links.targets()))) {
                sources.add(new Source(links.outgoing(), 0, 0, false));
                checksNodes |= others != null && !hasAll(others, links.targets());
            }
            if (direction != Direction.OUTGOING
                    && (others == null || canHave(others, links.sources()))) {
                sources.add(new Source(links.incoming(), 0, 0, direction == Direction.BOTH));
                checksNodes |= others != null && !hasAll(others, links.sources());
            }
        }
        var all = new AdjacencyCursor(new Source[][] {sources.toArray(Source[]::new)});
        LongPredicate node = others != null && checksNodes ? others::contains : _ -> true;
        return hasOthers || checksNodes
                ? new SelectedNeighbours(all, hasOthers ? this::contains : null, node)
                : all;
    }
}
