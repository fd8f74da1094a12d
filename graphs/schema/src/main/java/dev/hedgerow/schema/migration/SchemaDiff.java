package dev.hedgerow.schema.migration;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Annotation;
import dev.hedgerow.schema.Cardinality;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.PartOrigin;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaLineage;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.language.PartNumbers;
import dev.hedgerow.schema.language.Printer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans the migration from one schema to another, type by type. */
public final class SchemaDiff {
    private static final RowDefinition EMPTY =
            new RowDefinition(List.of(), List.of(), List.of(), RowDefinition.NextNumbers.FIRST);

    private final Schema current;
    private final Schema wanted;
    private final SchemaLineage lineage;
    private final List<SchemaStep> steps = new ArrayList<>();

    /** The types whose rows get another identity. */
    private final Set<Integer> rekeyed = new HashSet<>();

    private final Map<String, NodeType> nodes = new LinkedHashMap<>();
    private final List<EdgeType> edges = new ArrayList<>();
    private final Set<Integer> kept = new HashSet<>();
    private final Map<Integer, Optional<EdgeType>> predecessors = new HashMap<>();
    private final boolean byNumber;
    private int nextNumber;

    private SchemaDiff(Schema current, Schema requested, SchemaLineage lineage, boolean byNumber) {
        this.byNumber = byNumber;
        this.current = current;
        this.wanted = requested;
        this.lineage = lineage;
        this.nextNumber = lineage.nextType();
    }

    /** See {@link dev.hedgerow.schema.Schemas#evolve}. */
    public static Schemas.Plan plan(Schema current, Schema requested, SchemaLineage lineage) {
        var diff = new SchemaDiff(current, requested, lineage, false);
        diff.findSteps();
        return diff.steps.isEmpty() && diff.rekeyed.isEmpty()
                ? new Schemas.Plan(current, List.of())
                : diff.plan();
    }

    /** See {@link dev.hedgerow.schema.Schemas#compare}. */
    public static List<SchemaStep> compare(Schema before, Schema after) {
        var diff = new SchemaDiff(before, after, new SchemaLineage.Single(before), true);
        diff.findSteps();
        return List.copyOf(diff.steps);
    }

    private void findSteps() {
        wanted.nodes().forEach(this::node);
        wanted.edges().forEach(this::edge);
        current.nodes().forEach(this::dropped);
        current.edges().forEach(this::dropped);
        interfaces();
    }

    /**
     * A type with another key gets a new number, as do the relationship types whose keys contain
     * it.
     */
    private Schemas.Plan plan() {
        nodes.replaceAll((_, type) ->
                rekeyed.contains(type.number())
                        ? renumbered(type, PartNumbers.with(type, nextNumber++, copied(type)))
                        : type);
        edges.replaceAll(type -> {
            boolean moves =
                    current.find(type.number()).isPresent()
                            && Stream.of(type, type.from(), type.to())
                                    .anyMatch(each -> rekeyed.contains(each.number()));
            EdgeType linked =
                    PartNumbers.with(
                            type,
                            moves ? nextNumber++ : type.number(),
                            moves ? copied(type) : type.shape(),
                            nodes);
            return moves ? renumbered(type, linked) : linked;
        });
        int version = lineage.newest() + 1;
        return new Schemas.Plan(
                new Schema(
                        version,
                        nextNumber,
                        wanted.interfaces(),
                        List.copyOf(nodes.values()),
                        edges),
                steps);
    }

    private RowDefinition copied(EntityType type) {
        return type.shape().copiedFrom(current.version(), type.number());
    }

    /** The type with the same number, or the one that it has replaced. */
    private Optional<EntityType> numbered(EntityType type) {
        return current.find(type.number())
                .or(() ->
                        Optional.ofNullable(type.shape().conversions().get(RowDefinition.ROWS))
                                .map(RowDefinition.Conversion::replaces)
                                .filter(number -> wanted.find(number).isEmpty())
                                .flatMap(current::find));
    }

    private <T extends EntityType> T renumbered(T type, T after) {
        steps.add(new SchemaStep.ChangeKey(current.find(type.number()).orElseThrow(), after));
        return after;
    }

    private void node(NodeType type) {
        Optional<NodeType> before = before(type);
        if (before.isEmpty()) {
            NodeType empty = PartNumbers.with(type, newNumber(type), EMPTY);
            NodeType added = PartNumbers.with(type, empty.number(), newShape(empty, type));
            steps.add(new SchemaStep.AddType(added));
            nodes.put(type.name(), added);
            return;
        }
        RowDefinition shape = common(before.get(), type);
        if (!before.get().interfaces().equals(type.interfaces())) {
            steps.add(new SchemaStep.ChangeInterfaces(type, before.get().interfaces()));
        }
        nodes.put(type.name(), PartNumbers.with(type, before.get().number(), shape));
    }

    private void edge(EdgeType type) {
        Optional<EdgeType> before = before(type);
        if (before.isEmpty()) {
            EdgeType linked = PartNumbers.with(type, type.number(), type.shape(), nodes);
            EdgeType empty = PartNumbers.with(type, newNumber(linked), EMPTY, nodes);
            EdgeType added = PartNumbers.with(type, empty.number(), newShape(empty, type), nodes);
            steps.add(new SchemaStep.AddType(added));
            needs(type, added, true);
            needs(type, added, false);
            edges.add(added);
            return;
        }
        RowDefinition shape = common(before.get(), type);
        EdgeType after = PartNumbers.with(type, before.get().number(), shape, nodes);
        rules(before.get(), type, after);
        declaration(before.get(), type);
        edges.add(after);
    }

    private int newNumber(EntityType added) {
        return byNumber
                ? added.number()
                : lineage.typeNumber(PartOrigin.ofType(added)).orElseGet(() -> nextNumber++);
    }

    private RowDefinition newShape(EntityType empty, EntityType requested) {
        return byNumber
                ? requested.shape()
                : new RowDefinitionDiff(empty, requested, current.version(), lineage, false, steps)
                        .newShape();
    }

    private static List<Integer> keyOf(RowDefinition shape) {
        return shape.key().stream().map(Property::number).toList();
    }

    private static boolean haveSameEnds(EdgeType one, EdgeType other) {
        return one.from().number() == other.from().number()
                && one.to().number() == other.to().number();
    }

    /**
     * Checks a new relationship type that requires relationships, which existing nodes do not have.
     * They have them if the new type only adds an end to a declaration.
     */
    private void needs(EdgeType requested, EdgeType added, boolean outgoing) {
        NodeType end = added.end(outgoing);
        if (added.cardinality(outgoing).min() > 0
                && current.find(end.number()).isPresent()
                && existing(wanted.countedTogether(requested, outgoing)).isEmpty()) {
            steps.add(new SchemaStep.TightenCardinality(added, outgoing));
        }
    }

    /** The numbers of those requested types that the current schema has. */
    private Set<Integer> existing(List<EdgeType> requested) {
        return numbers(requested.stream().flatMap(type -> before(type).stream()).toList());
    }

    private static Set<Integer> numbers(List<EdgeType> types) {
        return types.stream().map(EdgeType::number).collect(Collectors.toSet());
    }

    private void declaration(EdgeType before, EdgeType requested) {
        if (before.declaredName().equals(requested.declaredName())
                && !before.name().equals(requested.name())) {
            steps.add(new SchemaStep.ChangeRowName(before, requested.name()));
        }
        EdgeType.Declaration old = before.declaration();
        EdgeType.Declaration now = requested.declaration();
        List<EdgeType> pairs = wanted.pairs(requested);
        if (!old.sourceInterfaces().equals(now.sourceInterfaces())
                || !old.targetInterfaces().equals(now.targetInterfaces())
                || !numbers(current.pairs(before)).equals(existing(pairs))) {
            steps.add(new SchemaStep.ChangeEnds(requested, Printer.ends(pairs)));
        }
    }

    private void rules(EdgeType before, EdgeType requested, EdgeType after) {
        if (before.isMulti() != after.isMulti()) {
            rekeyed.add(before.number());
        }
        int known = steps.size();
        for (boolean outgoing : List.of(true, false)) {
            if (isStricter(before, requested, outgoing)) {
                steps.add(new SchemaStep.TightenCardinality(after, outgoing));
            }
        }
        if (steps.size() == known
                && !(before.outgoing().equals(after.outgoing())
                        && before.incoming().equals(after.incoming()))) {
            steps.add(new SchemaStep.RelaxCardinality(after));
        }
    }

    /** A limit is also stricter if a maximum counts more existing pairs, or a minimum fewer. */
    private boolean isStricter(EdgeType before, EdgeType requested, boolean outgoing) {
        Cardinality old = before.cardinality(outgoing);
        Cardinality now = requested.cardinality(outgoing);
        if (!now.isLimited()) {
            return false;
        }
        Set<Integer> counted = numbers(current.countedTogether(before, outgoing));
        Set<Integer> counts = existing(wanted.countedTogether(requested, outgoing));
        return now.min() > old.min()
                || now.max() < old.max()
                || (now.isBounded() && !counted.containsAll(counts))
                || (now.min() > 0 && !counts.containsAll(counted));
    }

    private RowDefinition common(EntityType before, EntityType after) {
        if (!kept.add(before.number()) && !byNumber) {
            throw renamedTwice(before.name());
        }
        if (byNumber && before.number() != after.number()) {
            steps.add(new SchemaStep.ChangeKey(before, after));
        }
        if (!before.declaredName().equals(after.declaredName())) {
            steps.add(new SchemaStep.RenameType(before, after.name()));
        }
        if (!before.annotations().equals(after.annotations())) {
            steps.add(notes(after.name(), before.annotations(), after.annotations()));
        }
        RowDefinition shape =
                new RowDefinitionDiff(before, after, current.version(), lineage, byNumber, steps)
                        .shape();
        if (!keyOf(shape).equals(keyOf(before.shape()))) {
            rekeyed.add(before.number());
        }
        return shape;
    }

    /**
     * The old version of the type: the one with the same name, else the one from which it was
     * renamed.
     */
    private Optional<NodeType> before(NodeType type) {
        if (byNumber) {
            return numbered(type).map(old -> current.node(old.number()));
        }
        return current.node(type.name())
                .or(() ->
                        type.renamedFrom()
                                .filter(name -> wanted.node(name).isEmpty())
                                .flatMap(current::node));
    }

    /**
     * The same for a relationship type, among those with the same ends. All node types are planned
     * before.
     */
    private Optional<EdgeType> before(EdgeType type) {
        return predecessors.computeIfAbsent(type.number(), _ -> predecessor(type));
    }

    private Optional<EdgeType> predecessor(EdgeType type) {
        if (byNumber) {
            return numbered(type).map(old -> current.edge(old.number()));
        }
        EdgeType linked = PartNumbers.with(type, type.number(), type.shape(), nodes);
        return pair(current, type.declaredName(), linked)
                .or(() ->
                        type.renamedFrom()
                                .filter(name -> pair(wanted, name, type).isEmpty())
                                .flatMap(name -> pair(current, name, linked)));
    }

    private static Optional<EdgeType> pair(Schema schema, String name, EdgeType ends) {
        return schema.edges(name).stream().filter(each -> haveSameEnds(each, ends)).findFirst();
    }

    private void dropped(EntityType type) {
        if (kept.contains(type.number())) {
            return;
        }
        // between distant versions, a pair can have been dropped and added again
        steps.add(
                type instanceof EdgeType edge
                                && !wanted.edges(edge.declaredName()).isEmpty()
                                && wanted.edges(edge.qualifiedName()).isEmpty()
                        ? new SchemaStep.RemoveEnds(edge)
                        : new SchemaStep.DropType(type));
    }

    private void interfaces() {
        if (!current.interfaces().equals(wanted.interfaces())) {
            steps.add(
                    SchemaStep.ChangeNotes.between(
                            "interfaces",
                            current.interfaces().stream().map(Printer::declaration).toList(),
                            wanted.interfaces().stream().map(Printer::declaration).toList()));
        }
    }

    static HedgerowException renamedTwice(String part) {
        return HedgerowException.of(
                Failure.SCHEMA_INVALID,
                "%s must have one new name, got several: keep only one @rename_from for it"
                        .formatted(part));
    }

    static SchemaStep notes(String of, List<Annotation> before, List<Annotation> after) {
        return SchemaStep.ChangeNotes.between(
                of,
                before.stream().map(Printer::declaration).toList(),
                after.stream().map(Printer::declaration).toList());
    }
}
