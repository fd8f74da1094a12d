package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Cardinality;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Relaxation;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One side of a {@code @card}: the number of relationships that may leave ({@code outgoing}) or
 * enter a node.
 *
 * @param counted the numbers of the types whose relationships count
 * @param rule in an open graph, selects the nodes by label and their relationships by type
 */
public record DegreeLimit(
        EdgeType type, boolean outgoing, List<Integer> counted, Optional<LabelRule> rule) {
    private static final Cardinality TO_ONE = new Cardinality(0, 1);
    private static final int PAGE = 256;

    public static DegreeLimit of(Schema schema, EdgeType type, boolean outgoing) {
        List<EdgeType> counted = schema.countedTogether(type, outgoing);
        return new DegreeLimit(
                counted.getFirst(),
                outgoing,
                counted.stream().map(EdgeType::number).toList(),
                Optional.empty());
    }

    /** The limit of an open graph's rule; empty unless that is a cardinality constraint. */
    public static Optional<DegreeLimit> of(Schema schema, LabelRule rule) {
        if (rule.kind() != LabelRule.Kind.CARDINALITY) {
            return Optional.empty();
        }
        EdgeType type = schema.edges().getFirst();
        return Optional.of(new DegreeLimit(type, true, List.of(type.number()), Optional.of(rule)));
    }

    /** The limits that the steps tighten, each with its first step. */
    public static Map<DegreeLimit, SchemaStep> tightened(List<SchemaStep> steps, Schema after) {
        var limits = new LinkedHashMap<DegreeLimit, SchemaStep>();
        for (SchemaStep step : steps) {
            if (step instanceof SchemaStep.TightenCardinality(EdgeType type, boolean outgoing)
                    && after.find(type.number()).isPresent()) {
                limits.putIfAbsent(of(after, after.edge(type.number()), outgoing), step);
            } else if (step instanceof SchemaStep.CheckRule(_, Constraint.OnLabel own, _)) {
                of(after, own.rule()).ifPresent(limit -> limits.putIfAbsent(limit, step));
            }
        }
        return limits;
    }

    /** Hashing the whole type would cost more than the check of a node. */
    @Override
    public int hashCode() {
        return rule.isPresent()
                ? rule.get().name().hashCode()
                : 2 * type.number() + (outgoing ? 1 : 0);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof DegreeLimit limit
                && limit.type.number() == type.number()
                && limit.outgoing == outgoing
                && limit.allowed().equals(allowed())
                && limit.counted.equals(counted)
                && limit.rule.equals(rule);
    }

    public NodeType end() {
        return type.end(outgoing);
    }

    public Cardinality allowed() {
        return rule.isPresent() ? TO_ONE : type.cardinality(outgoing);
    }

    /** Whether it counts all relationships of a stored type, as no limit on a label does. */
    public boolean counts(int edgeType, boolean leaving) {
        return rule.isEmpty() && leaving == outgoing && counted.contains(edgeType);
    }

    /** Whether it counts a relationship of one of the {@link #counted} types. */
    public boolean counts(EdgeRef edge) {
        return rule.isEmpty() || rule.get().argument().equals(edge.key().string(0));
    }

    /** Whether an update gives a node of an open graph the label of this limit. */
    public boolean beginsToApply(Map<Integer, Object> before, Map<Integer, Object> after) {
        return appliesTo(after) && !appliesTo(before);
    }

    private boolean appliesTo(Map<Integer, Object> node) {
        return OpenRow.names(node.get(OpenRow.LABELS)).contains(rule.orElseThrow().label());
    }

    /** The number of relationships from which on more do not matter. */
    public int enough() {
        return allowed().isBounded() ? allowed().max() + 1 : allowed().min();
    }

    /** Checks a stored node. */
    public Optional<Violation> check(BranchOverlay stored, TypeRowCodec nodes, Entry node) {
        Tuple key = GraphKeys.node(node.key()).key();
        return check(
                key,
                () -> Optional.of(nodes.decode(node.value())),
                () -> degree(stored, key, 0),
                () -> name(key));
    }

    private String name(Tuple node) {
        return new EntityKey.NodeKey(end().name(), EntityKeyCodec.decode(end().key(), node))
                .toString();
    }

    /**
     * Checks a node.
     *
     * @param values of the node, or empty if it is deleted; only a limit on a label reads them
     * @param degree its number of relationships, up to {@link #enough}
     */
    public Optional<Violation> check(
            Tuple node,
            Supplier<Optional<Map<Integer, Object>>> values,
            LongSupplier degree,
            Supplier<String> place) {
        Optional<Map<Integer, Object>> labelled =
                rule.flatMap(_ -> values.get()).filter(this::appliesTo);
        long count = rule.isPresent() && labelled.isEmpty() ? 0 : degree.getAsLong();
        boolean over = count > allowed().max();
        if (!over && count >= allowed().min()) {
            return Optional.empty();
        }
        String caption = labelled.map(row -> OpenRow.of(row).caption()).orElseGet(() -> name(node));
        var violation =
                new Violation(
                        place.get(),
                        "%s would have %s%d %s relationships of type %s; %s are allowed"
                                .formatted(
                                        caption,
                                        over ? "at least " : "",
                                        count,
                                        outgoing ? "outgoing" : "incoming",
                                        rule.map(LabelRule::argument).orElse(type.declaredName()),
                                        allowed()),
                        over
                                ? "remove a relationship in the same request, or " + removal()
                                : "add relationships in the same request, or " + removal());
        return Optional.of(
                rule.isPresent()
                        ? violation
                        : violation.advising(
                                Relaxation.Rule.CARD.advice(type, outgoing ? "out" : "in")));
    }

    private String removal() {
        return rule.map(each ->
                        "remove the limit with DROP CONSTRAINT " + Schemas.quoted(each.name()))
                .orElse("remove @card from " + type.declaredName());
    }

    /**
     * The number of relationships of a node, up to {@link #enough}.
     *
     * @param change the number that it gets in addition to the stored ones
     */
    public long degree(BranchOverlay stored, Tuple node, long change) {
        long count = change;
        for (int pair : counted) {
            Iterator<Entry> edges =
                    count < enough()
                            ? scan(stored, pair, node).iterator()
                            : Collections.emptyIterator();
            while (count < enough() && edges.hasNext()) {
                Entry edge = edges.next();
                count += rule.isEmpty() || counts(GraphKeys.edge(edge.key())) ? 1 : 0;
            }
        }
        return Math.min(count, enough());
    }

    /**
     * The stored relationships of a node with one of the {@link #counted} types. An open graph
     * sorts them by target, so a limit on a label reads those of all its relationship types.
     */
    public Iterable<Entry> scan(BranchOverlay stored, int pair, Tuple node) {
        return stored.scan(
                space -> outgoing ? space.outgoing(pair, node) : space.incoming(pair, node),
                rule.isPresent() ? PAGE : Math.min(enough() + 1, PAGE));
    }
}
