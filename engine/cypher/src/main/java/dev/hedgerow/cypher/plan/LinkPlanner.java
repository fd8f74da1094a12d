package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.ast.Expression.LabelPredicate;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Pattern.RelationshipPattern;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.Step;
import dev.hedgerow.cypher.join.ExpandInto;
import dev.hedgerow.cypher.join.Intersect;
import dev.hedgerow.cypher.operator.Expand;
import dev.hedgerow.cypher.operator.Filter;
import dev.hedgerow.cypher.operator.Hop;
import dev.hedgerow.cypher.operator.Project;
import dev.hedgerow.cypher.operator.RelationshipEnds;
import dev.hedgerow.cypher.operator.SlotAssignment;
import dev.hedgerow.cypher.operator.UsedRelationships;
import dev.hedgerow.cypher.operator.ValueToEntity;
import dev.hedgerow.cypher.optimizer.QueryGraph.Link;
import dev.hedgerow.cypher.path.PathStep;
import dev.hedgerow.cypher.path.ReachableNodes;
import dev.hedgerow.cypher.path.Repeat;
import dev.hedgerow.cypher.path.ShortestPaths;
import dev.hedgerow.cypher.path.VariableExpand;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Translates the relationships of a pattern into steps, from whatever is bound of them. */
final class LinkPlanner {
    private final PlanContext context;
    private final PathPlanner paths;
    private final Bindings bindings;
    private final Relationships relationships;

    LinkPlanner(PlanContext context, PathPlanner paths, Bindings bindings) {
        this.context = context;
        this.paths = paths;
        this.bindings = bindings;
        this.relationships = bindings.relationships();
    }

    /**
     * @param rows the estimated rows afterwards
     */
    void follow(Link link, double rows) {
        RelationshipPattern relationship = link.relationship();
        Step step;
        if (relationship.length() == null && bindings.isKnown(link.variable())) {
            step = ends(link);
        } else if (link.isSelected()) {
            selected(link);
            return;
        } else if (relationship.group() != null) {
            repeat(link, relationship.group(), rows);
            return;
        } else {
            step = link.isSingle() ? expand(link) : variableExpand(link);
        }
        context.add(bindings.steps(), step, rows);
    }

    private String from(Link link) {
        return bindings.isKnown(link.left()) ? link.left() : link.right();
    }

    private Hop hop(Link link, String from, UsedRelationships used) {
        String to = link.opposite(from);
        LabelExpression types = link.relationship().types();
        LabelExpression labels = bindings.isKnown(to) ? null : bindings.graph().nodes().get(to);
        boolean implied =
                context.statistics()
                        .relationships(types)
                        .leadsOnlyTo(context.statistics().nodes(labels), link.leaving(from));
        Slot slot = bindings.introduce(link.variable(), Slot.Kind.RELATIONSHIP);
        relationships.add(slot, link);
        return new Hop(
                bindings.slot(from),
                slot,
                types,
                link.leaving(from),
                implied ? null : labels,
                used);
    }

    private Step expand(Link link) {
        String from = from(link);
        String to = link.opposite(from);
        Hop hop = hop(link, from, relationships.used(link));
        return bindings.isKnown(to)
                ? new ExpandInto(hop, bindings.slot(to))
                : new Expand(hop, bindings.introduce(to, Slot.Kind.NODE));
    }

    /** The one unknown node that two links have in common, with both other ends known; or null. */
    @Nullable String commonNeighbour(Link first, Link second) {
        String to = first.opposite(from(first));
        boolean closes =
                Stream.of(first, second)
                        .allMatch(each ->
                                each.isSingle()
                                        && !bindings.isKnown(each.variable())
                                        && bindings.isKnown(from(each))
                                        && each.opposite(from(each)).equals(to));
        return closes && !bindings.isKnown(to) && !first.variable().equals(second.variable())
                ? to
                : null;
    }

    /** Follows two links to their {@link #commonNeighbour}. */
    void intersect(Link first, Link second, String to, double rows) {
        UsedRelationships usedBySecond = relationships.used(second);
        Hop left = hop(first, from(first), relationships.used(first));
        Hop right = hop(second, from(second), usedBySecond);
        context.add(
                bindings.steps(),
                new Intersect(
                        left,
                        right,
                        bindings.introduce(to, Slot.Kind.NODE),
                        second.excludes(first)),
                rows);
    }

    private Step variableExpand(Link link) {
        boolean backwards = !bindings.isKnown(link.left());
        Slot source = bindings.slot(from(link));
        String to = link.opposite(from(link));
        boolean into = bindings.isKnown(to);
        UsedRelationships used = relationships.used(link);
        PathStep path = paths.step(link, bindings.scope());
        Slot target = into ? bindings.slot(to) : bindings.introduce(to, Slot.Kind.NODE);
        Slot list = list(link);
        relationships.add(list, link);
        var expand =
                new VariableExpand(
                        source,
                        list,
                        target,
                        path,
                        into,
                        backwards,
                        into ? null : bindings.graph().nodes().get(to),
                        used);
        return path.mode() == Pattern.Mode.DISTANCE ? new ReachableNodes(expand) : expand;
    }

    private void repeat(Link link, Pattern group, double rows) {
        boolean backwards = !bindings.isKnown(link.left());
        Slot source = bindings.slot(from(link));
        String to = link.opposite(from(link));
        boolean into = bindings.isKnown(to);
        Repeat.Group once = paths.group(link, group, backwards, bindings.scope());
        Slot target = into ? bindings.slot(to) : context.slot(Slot.Kind.NODE);
        if (!into) {
            end(to, target);
        }
        Slot list = bindings.introduce(link.variable(), Slot.Kind.VALUE);
        context.add(
                bindings.steps(),
                new Repeat(source, list, target, into, once, relationships.used(link)),
                rows);
        relationships.add(list, link);
        group.variables().forEach(bindings::skip);
        for (String name :
                group.variables().filter(each -> !each.startsWith(" ")).distinct().toList()) {
            assign(name, PathPlanner.groupVariable(name, group, bindings.slot(link.left()), list));
        }
    }

    /** The slot for a list of relationships. A list that exists already is compared with it. */
    private Slot list(Link link) {
        if (bindings.graph().introduced().contains(link.variable())) {
            return bindings.introduce(link.variable(), Slot.Kind.VALUE);
        }
        Slot slot = context.slot(Slot.Kind.VALUE);
        bindings.requireEqual(link.variable(), slot);
        return slot;
    }

    /**
     * The shortest paths do not depend on what other patterns found, since the order in which the
     * patterns are searched must not matter. So they can share relationships with them.
     */
    private void selected(Link link) {
        boolean single = link.relationship().length() == null;
        PathStep path = paths.step(link, bindings.scope());
        Slot list = single ? context.slot(Slot.Kind.VALUE) : list(link);
        bindings.steps()
                .add(
                        new ShortestPaths(
                                bindings.slot(link.left()),
                                list,
                                bindings.slot(link.right()),
                                path,
                                link.pattern().selector(),
                                paths.predicate(link, list, bindings.scope())));
        if (single) {
            Slot first = context.slot(Slot.Kind.VALUE);
            bindings.steps()
                    .add(
                            new Project(
                                    List.of(new SlotAssignment(first, PathPlanner.firstOf(list)))));
            bindings.steps()
                    .add(
                            new ValueToEntity(
                                    first,
                                    bindings.introduce(link.variable(), Slot.Kind.RELATIONSHIP)));
        }
    }

    /** The nodes of a relationship that an earlier clause or a seek found. */
    private Step ends(Link link) {
        if (link.isSelected()) {
            link.predicates().forEach(bindings.conditions()::add);
        }
        Slot slot = bindings.slot(link.variable());
        Slot left = context.slot(Slot.Kind.NODE);
        Slot right = context.slot(Slot.Kind.NODE);
        var step =
                new RelationshipEnds(
                        slot,
                        left,
                        right,
                        link.relationship().types(),
                        link.relationship().direction(),
                        relationships.used(link));
        relationships.add(slot, link);
        end(link.left(), left);
        end(link.right(), right);
        return step;
    }

    private void end(String node, Slot found) {
        if (bindings.isKnown(node)) {
            bindings.requireEqual(node, found);
            return;
        }
        bindings.bind(node, found);
        LabelExpression labels = bindings.graph().nodes().get(node);
        if (labels != null) {
            bindings.conditions()
                    .add(
                            new LabelPredicate(
                                    new Variable(node, Position.START), labels, Position.START));
        }
    }

    /** Builds the path of a pattern whose links are all matched, if it is named or acyclic. */
    void path(Pattern pattern) {
        if (pattern.mode() == Pattern.Mode.ACYCLIC) {
            bindings.steps()
                    .add(
                            new Filter(
                                    PathPlanner.isAcyclic(
                                            PathPlanner.path(pattern, bindings.scope()))));
        }
        if (pattern.path() != null) {
            assign(pattern.path(), PathPlanner.path(pattern, bindings.scope()));
        }
    }

    private void assign(String name, CompiledExpression value) {
        bindings.steps()
                .add(
                        new Project(
                                List.of(
                                        new SlotAssignment(
                                                bindings.introduce(name, Slot.Kind.VALUE),
                                                value))));
    }
}
