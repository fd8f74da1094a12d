package dev.hedgerow.graph.write;

import dev.hedgerow.graph.migration.DegreeLimit;
import dev.hedgerow.graph.migration.TypeChange;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowMapper;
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

    private void cardinality() {
        var touched = new LinkedHashMap<End, StagedEntity>();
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

    private void touch(Map<End, StagedEntity> touched, EdgeRef edge, StagedEntity cause) {
        EdgeType type = rowMapper.schema().edge(edge.type());
        for (boolean outgoing : List.of(true, false)) {
            Tuple node = outgoing ? edge.from() : edge.to();
            if (type.cardinality(outgoing).isLimited()) {
                touched.putIfAbsent(
                        new End(DegreeLimit.of(rowMapper.schema(), type, outgoing), node), cause);
            }
            for (DegreeLimit limit : rowMapper.pending().limits()) {
                if (limit.counts(edge.type(), outgoing)) {
                    touched.putIfAbsent(new End(limit, node), cause);
                }
            }
        }
        for (DegreeLimit limit :
                cause.isNew() ? rowMapper.labelLimits(edge) : List.<DegreeLimit>of()) {
            touched.putIfAbsent(new End(limit, edge.from()), cause);
        }
    }

    private void relabel(Map<End, StagedEntity> touched, NodeRef node, StagedEntity cause) {
        for (DegreeLimit limit : rowMapper.labelLimits()) {
            if (limit.end().number() == node.type()
                    && limit.beginsToApply(
                            Objects.requireNonNull(cause.before()),
                            Objects.requireNonNull(cause.after()))) {
                touched.putIfAbsent(new End(limit, node.key()), cause);
            }
        }
    }

    private void touch(Map<End, StagedEntity> touched, NodeRef node, StagedEntity cause) {
        for (DegreeLimit limit : rowMapper.minima()) {
            if (limit.end().number() == node.type()) {
                touched.putIfAbsent(new End(limit, node.key()), cause);
            }
        }
    }

    private void count(End end, StagedEntity cause) {
        DegreeLimit limit = end.limit();
        var node = new NodeRef(limit.end().number(), end.node());
        if (limit.rule().isPresent() || reader.exists(node)) {
            limit.check(
                            end.node(),
                            () -> reader.values(node),
                            () -> reader.degree(limit, node),
                            cause::place)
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
                type.hasGeneratedId()
                        ? "%s has no @key, so relationships refer to its nodes by id: load them with @id=COLUMN"
                                        .formatted(type.name())
                                + ", or create the graph with a @key"
                        : "add the node in the same request, or correct the key");
    }
}
