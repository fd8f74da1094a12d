package dev.hedgerow.schema.language;

import dev.hedgerow.schema.Annotation;
import dev.hedgerow.schema.Cardinality;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.InterfaceType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaPlan;
import dev.hedgerow.schema.SchemaPlan.Drops;
import dev.hedgerow.schema.SchemaStep;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans the migration from one schema to another, type by type. */
public final class SchemaDiff {
    private final Schema current;
    private final Schema wanted;
    private final List<Schema> versions;
    private final SchemaDiffResult schemaDiffResult;
    private final Map<String, NodeType> nodes = new LinkedHashMap<>();
    private final List<EdgeType> edges = new ArrayList<>();
    private final Set<Integer> kept = new HashSet<>();
    private final Map<Integer, Optional<EdgeType>> predecessors = new HashMap<>();
    private final boolean byNumber;
    private int nextNumber;

    private SchemaDiff(
            Schema current,
            Schema requested,
            List<Schema> versions,
            Drops drops,
            boolean byNumber) {
        this.byNumber = byNumber;
        this.current = current;
        this.wanted = requested;
        this.versions = versions;
        this.schemaDiffResult = new SchemaDiffResult(drops);
        this.nextNumber = versions.stream().mapToInt(Schema::nextNumber).max().orElseThrow();
    }

    /**
     * See {@link dev.hedgerow.schema.Schemas#evolve}.
     *
     * @param versions all schemas of the graph, on any branch, oldest first
     */
    public static SchemaPlan plan(
            Schema current, Schema requested, List<Schema> versions, Drops drops) {
        return new SchemaDiff(current, requested, versions, drops, false).plan();
    }

    /** See {@link dev.hedgerow.schema.Schemas#compare}. */
    public static List<SchemaStep> compare(Schema before, Schema after) {
        var diff = new SchemaDiff(before, after, List.of(before), Drops.ALLOWED, true);
        var _ = diff.plan();
        return List.copyOf(diff.schemaDiffResult.steps());
    }

    private SchemaPlan plan() {
        wanted.nodes().forEach(this::node);
        wanted.edges().forEach(this::edge);
        current.nodes().forEach(this::dropped);
        current.edges().forEach(this::dropped);
        interfaces();
        if (!schemaDiffResult.refusals().isEmpty()) {
            return new SchemaPlan.Refused(schemaDiffResult.refusals());
        }
        if (schemaDiffResult.steps().isEmpty()) {
            return new SchemaPlan.Ready(current, List.of());
        }
        var result =
                new Schema(
                        versions.stream().mapToInt(Schema::version).max().orElseThrow() + 1,
                        nextNumber,
                        wanted.interfaces(),
                        List.copyOf(nodes.values()),
                        edges);
        return new SchemaPlan.Ready(result, schemaDiffResult.steps());
    }

    private void node(NodeType type) {
        Optional<NodeType> before = before(type);
        if (before.isEmpty()) {
            Optional<EntityType> twin =
                    twin(
                            type,
                            other ->
                                    other instanceof NodeType node
                                            && node.interfaces().equals(type.interfaces()));
            NodeType added = PartNumbers.with(type, number(type, twin), twin.orElse(type).shape());
            schemaDiffResult.step(new SchemaStep.AddType(added));
            nodes.put(type.name(), added);
            return;
        }
        RowDefinition shape = common(before.get(), type);
        if (!before.get().interfaces().equals(type.interfaces())) {
            schemaDiffResult.step(new SchemaStep.ChangeInterfaces(type, before.get().interfaces()));
        }
        nodes.put(type.name(), PartNumbers.with(type, before.get().number(), shape));
    }

    private void edge(EdgeType type) {
        Optional<EdgeType> before = before(type);
        if (before.isEmpty()) {
            EdgeType linked = PartNumbers.with(type, type.number(), type.shape(), nodes);
            Optional<EntityType> twin =
                    twin(
                            type,
                            other ->
                                    other instanceof EdgeType edge
                                            && edge.rules().equals(type.rules())
                                            && haveSameEnds(edge, linked));
            EdgeType added =
                    PartNumbers.with(type, number(type, twin), twin.orElse(type).shape(), nodes);
            schemaDiffResult.step(new SchemaStep.AddType(added));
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

    /**
     * The equal type that another branch has added. With its numbers, a merge of the branches finds
     * one type, and not two of the same name.
     */
    private Optional<EntityType> twin(EntityType type, Predicate<EntityType> sameKind) {
        return versions.stream()
                .flatMap(version ->
                        Stream.<EntityType>concat(
                                version.node(type.declaredName()).stream(),
                                version.edges(type.declaredName()).stream()))
                .filter(other -> current.find(other.number()).isEmpty() && sameKind.test(other))
                .filter(other -> {
                    var differences = new SchemaDiffResult(Drops.REFUSED);
                    var _ =
                            new RowDefinitionDiff(other, type, List.of(), false, differences)
                                    .shape();
                    return other.annotations().equals(type.annotations())
                            && differences.steps().stream()
                                    .allMatch(SchemaStep.ReorderProperties.class::isInstance)
                            && differences.refusals().isEmpty();
                })
                .findFirst();
    }

    private int number(EntityType added, Optional<EntityType> twin) {
        return byNumber
                ? added.number()
                : twin.map(EntityType::number).orElseGet(() -> nextNumber++);
    }

    private static boolean haveSameEnds(EdgeType one, EdgeType other) {
        return one.from().number() == other.from().number()
                && one.to().number() == other.to().number();
    }

    /**
     * Reports a new edge type that requires edges, which existing nodes do not have. They have them
     * if the new type only adds an end to a declaration.
     */
    private void needs(EdgeType requested, EdgeType added, boolean outgoing) {
        NodeType end = added.end(outgoing);
        if (added.cardinality(outgoing).min() > 0
                && current.find(end.number()).isPresent()
                && existing(wanted.countedTogether(requested, outgoing)).isEmpty()) {
            schemaDiffResult.refuse(
                    added.name(),
                    "the nodes of %s would have too few edges of the new type"
                            .formatted(end.name()),
                    "begin with 0..");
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
            schemaDiffResult.step(new SchemaStep.ChangeRowName(before, requested.name()));
        }
        EdgeType.Declaration old = before.declaration();
        EdgeType.Declaration now = requested.declaration();
        List<EdgeType> pairs = wanted.pairs(requested);
        if (!old.sourceInterfaces().equals(now.sourceInterfaces())
                || !old.targetInterfaces().equals(now.targetInterfaces())
                || !numbers(current.pairs(before)).equals(existing(pairs))) {
            schemaDiffResult.step(new SchemaStep.ChangeEnds(requested, Printer.ends(pairs)));
        }
    }

    private void rules(EdgeType before, EdgeType requested, EdgeType after) {
        if (before.isMulti() != after.isMulti()) {
            schemaDiffResult.refuse(
                    after.name(), "@multi cannot be added or removed", "add another type");
        }
        if (isStricter(before, requested, true) || isStricter(before, requested, false)) {
            schemaDiffResult.refuse(
                    after.name(),
                    "@card would be stricter, which needs a check of all edges",
                    SchemaDiffResult.NOT_YET);
        } else if (!before.rules().equals(after.rules())) {
            schemaDiffResult.step(new SchemaStep.RelaxCardinality(after));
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
        kept.add(before.number());
        if (!before.declaredName().equals(after.declaredName())) {
            schemaDiffResult.step(new SchemaStep.RenameType(before, after.name()));
        }
        if (!before.annotations().equals(after.annotations())) {
            schemaDiffResult.step(notes(after.name(), before.annotations(), after.annotations()));
        }
        List<EntityType> others =
                versions.stream()
                        .flatMap(version -> version.find(before.number()).stream())
                        .toList();
        return new RowDefinitionDiff(before, after, others, byNumber, schemaDiffResult).shape();
    }

    /**
     * The old version of the type: the one with the same name, else the one from which it was
     * renamed.
     */
    private Optional<NodeType> before(NodeType type) {
        if (byNumber) {
            return current.find(type.number()).map(old -> current.node(old.number()));
        }
        return current.node(type.name())
                .or(() ->
                        type.renamedFrom()
                                .filter(name -> wanted.node(name).isEmpty())
                                .flatMap(current::node));
    }

    /**
     * The same for an edge type, among those with the same ends. All node types are planned before.
     */
    private Optional<EdgeType> before(EdgeType type) {
        return predecessors.computeIfAbsent(type.number(), _ -> predecessor(type));
    }

    private Optional<EdgeType> predecessor(EdgeType type) {
        if (byNumber) {
            return current.find(type.number()).map(old -> current.edge(old.number()));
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
        var step = new SchemaStep.DropType(type);
        if (type instanceof EdgeType edge && !wanted.edges(edge.declaredName()).isEmpty()) {
            schemaDiffResult.drop(
                    step,
                    edge.declaredName(),
                    "its edges from %s to %s would be dropped"
                            .formatted(edge.from().name(), edge.to().name()),
                    "keep these ends, and add the others");
        } else {
            schemaDiffResult.drop(
                    step, type.declaredName(), "the type would be dropped with all its rows");
        }
    }

    private void interfaces() {
        if (!current.interfaces().equals(wanted.interfaces())) {
            schemaDiffResult.step(
                    SchemaStep.ChangeNotes.between(
                            "interfaces",
                            current.interfaces().stream().map(SchemaDiff::text).toList(),
                            wanted.interfaces().stream().map(SchemaDiff::text).toList()));
        }
    }

    private static String text(InterfaceType type) {
        return type.name() + type.properties();
    }

    static SchemaStep notes(String of, List<Annotation> before, List<Annotation> after) {
        return SchemaStep.ChangeNotes.between(
                of,
                before.stream().map(SchemaDiff::text).toList(),
                after.stream().map(SchemaDiff::text).toList());
    }

    private static String text(Annotation annotation) {
        String options = annotation.options().isEmpty() ? "" : " " + annotation.options();
        return "@%s(%s%s)".formatted(annotation.name(), annotation.argument().orElse(""), options);
    }
}
