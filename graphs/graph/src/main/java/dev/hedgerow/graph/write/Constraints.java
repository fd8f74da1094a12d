package dev.hedgerow.graph.write;

import dev.hedgerow.graph.storage.DegreeLimit;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeChange;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.write.ChangeSet.StagedEntity;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.store.Tuple;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Checks the endpoints, cardinality and uniqueness of a change set. Its reads are part of the
 * transaction. If two writers violate a constraint together, one of them runs again and sees the
 * other.
 */
public final class Constraints {
    /** The location of a row that comes from a merge, in violations. */
    public static final String MERGE_LOCATION = "merge";

    private final ChangeSet changeSet;
    private final ChangeSetReader reader;
    private final RowMapper rowMapper;
    private final Violations violations;

    Constraints(
            ChangeSet changeSet,
            ChangeSetReader reader,
            RowMapper rowMapper,
            Violations violations) {
        this.changeSet = changeSet;
        this.reader = reader;
        this.rowMapper = rowMapper;
        this.violations = violations;
    }

    void check(Uniqueness uniqueness) {
        for (StagedEntity entry : changeSet.all()) {
            if (entry.after() != null && entry.ref() instanceof EdgeRef edge) {
                endpoint(entry, edge, changeSet.from(edge), true);
                endpoint(entry, edge, changeSet.to(edge), false);
            }
            TypeChange change = rowMapper.pending().of(entry.ref().type());
            Map<Integer, Object> after = entry.after();
            // Few rows are invalid, and only they need their place as a text.
            TypeRowCodec type = rowMapper.of(entry.ref());
            if (entry.isChanged() && !type.violations(after, "").isEmpty()) {
                type.violations(after, entry.place()).forEach(violations::add);
            }
            if (change != null && after != null && entry.isChanged()) {
                var _ = change.prepare(after, entry.place(), violations::add);
            }
        }
        cardinality();
        uniqueness.check(violations);
    }

    private void endpoint(StagedEntity entry, EdgeRef edge, NodeRef node, boolean source) {
        // a stored relationship has its ends, unless the same request deletes them
        boolean doubtful = entry.isNew() || changeSet.find(node) != null;
        if (doubtful && !reader.isEnd(node)) {
            violations.add(endMissing(entry.place(), rowMapper, edge, source));
        }
    }

    /** A node whose number of relationships may have changed. */
    private record End(DegreeLimit limit, Tuple node) {}

    /** Why a node is checked, and by how much its degree changes. */
    private record Cause(StagedEntity entry, int change, boolean isOfNode) {
        Cause plus(Cause other) {
            return new Cause(entry, change + other.change, isOfNode || other.isOfNode);
        }

        /** A moved relationship keeps the degree, and conflicts with others that delete it. */
        boolean needsCheck() {
            return isOfNode || change != 0;
        }
    }

    private void cardinality() {
        var touched = new LinkedHashMap<End, Cause>();
        for (StagedEntity entry : changeSet.all()) {
            if (entry.isNew() || entry.isGone()) {
                switch (entry.ref()) {
                    case EdgeRef edge -> touch(touched, edge, entry);
                    case NodeRef node when entry.isNew() -> touch(touched, node, entry);
                    case NodeRef _ -> {}
                }
            } else if (entry.isChanged() && entry.ref() instanceof NodeRef node) {
                relabel(touched, node, entry);
            }
        }
        touched.forEach(this::count);
    }

    private void touch(Map<End, Cause> touched, EdgeRef edge, StagedEntity entry) {
        var cause = new Cause(entry, entry.isNew() ? 1 : -1, false);
        EdgeType type = rowMapper.schema().edge(edge.type());
        for (boolean outgoing : List.of(true, false)) {
            Tuple node = outgoing ? edge.from() : edge.to();
            if (type.cardinality(outgoing).isLimited()) {
                touched.merge(
                        new End(DegreeLimit.of(rowMapper.schema(), type, outgoing), node),
                        cause,
                        Cause::plus);
            }
            for (DegreeLimit limit : rowMapper.pending().limits()) {
                if (limit.counts(edge.type(), outgoing)) {
                    touched.merge(new End(limit, node), cause, Cause::plus);
                }
            }
        }
        for (DegreeLimit limit : rowMapper.labelLimits(edge)) {
            touched.merge(new End(limit, edge.from()), cause, Cause::plus);
        }
    }

    private void relabel(Map<End, Cause> touched, NodeRef node, StagedEntity cause) {
        for (DegreeLimit limit : rowMapper.labelLimits()) {
            if (limit.end().number() == node.type()
                    && limit.beginsToApply(
                            Objects.requireNonNull(cause.before()),
                            Objects.requireNonNull(cause.after()))) {
                touched.merge(new End(limit, node.key()), new Cause(cause, 0, true), Cause::plus);
            }
        }
    }

    private void touch(Map<End, Cause> touched, NodeRef node, StagedEntity cause) {
        for (DegreeLimit limit : rowMapper.minima()) {
            if (limit.end().number() == node.type()) {
                touched.merge(new End(limit, node.key()), new Cause(cause, 0, true), Cause::plus);
            }
        }
    }

    private void count(End end, Cause cause) {
        DegreeLimit limit = end.limit();
        var node = new NodeRef(limit.end().number(), end.node());
        if (cause.needsCheck() && (limit.rule().isPresent() || reader.exists(node))) {
            limit.check(
                            end.node(),
                            () -> reader.values(node),
                            () -> reader.degree(limit, node),
                            cause.entry()::place)
                    .ifPresent(violations::add);
        }
    }

    /** Reports a relationship to a node that does not exist. */
    public static Violation endMissing(
            String place, RowMapper rowMapper, EdgeRef edge, boolean source) {
        NodeRef node = rowMapper.endOf(edge.type(), source ? edge.from() : edge.to(), source);
        NodeType type = rowMapper.schema().node(node.type());
        return new Violation(
                place,
                "%s: the node %s ('%s') does not exist"
                        .formatted(
                                rowMapper.key(edge), rowMapper.key(node), source ? "from" : "to"),
                place.equals(MERGE_LOCATION)
                        ? "a branch has deleted that node: resolve the conflict with another side, such as 'ours', or restore the node first"
                        : type.hasGeneratedId()
                                ? "%s has no @key, so relationships refer to its nodes by id: load them with @id=COLUMN"
                                                .formatted(type.name())
                                        + ", or create the graph with a @key"
                                : "add the node in the same request, or correct the key");
    }
}
