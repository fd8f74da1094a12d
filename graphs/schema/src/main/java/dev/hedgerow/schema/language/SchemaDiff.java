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
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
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
        Optional<NodeType> before = before(type, current::node, wanted::node);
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
        Optional<EdgeType> before = before(type, current::edge, wanted::edge);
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
            needs(added.outgoing(), added.from(), added);
            needs(added.incoming(), added.to(), added);
            edges.add(added);
            return;
        }
        RowDefinition shape = common(before.get(), type);
        EdgeType after = PartNumbers.with(type, before.get().number(), shape, nodes);
        rules(before.get(), after);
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
                                version.node(type.name()).stream(),
                                version.edge(type.name()).stream()))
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

    /** Reports a new edge type that requires edges, which existing nodes do not have. */
    private void needs(Cardinality cardinality, NodeType end, EdgeType edge) {
        if (cardinality.min() > 0 && current.find(end.number()).isPresent()) {
            schemaDiffResult.refuse(
                    edge.name(),
                    "the nodes of %s would have too few edges of the new type"
                            .formatted(end.name()),
                    "begin with 0..");
        }
    }

    private void rules(EdgeType before, EdgeType after) {
        if (!haveSameEnds(before, after)) {
            schemaDiffResult.refuse(
                    after.name(), "its edges would connect other types", "add another type");
        }
        if (before.isMulti() != after.isMulti()) {
            schemaDiffResult.refuse(
                    after.name(), "@multi cannot be added or removed", "add another type");
        }
        boolean contained =
                contains(after.outgoing(), before.outgoing())
                        && contains(after.incoming(), before.incoming());
        if (!contained) {
            schemaDiffResult.refuse(
                    after.name(),
                    "@card would be stricter, which needs a check of all edges",
                    SchemaDiffResult.NOT_YET);
        } else if (!before.rules().equals(after.rules())) {
            schemaDiffResult.step(new SchemaStep.RelaxCardinality(after));
        }
    }

    private static boolean contains(Cardinality outer, Cardinality inner) {
        return outer.min() <= inner.min() && outer.max() >= inner.max();
    }

    private RowDefinition common(EntityType before, EntityType after) {
        kept.add(before.number());
        if (!before.name().equals(after.name())) {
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
    private <T extends EntityType> Optional<T> before(
            T type, Function<String, Optional<T>> old, Function<String, Optional<T>> still) {
        if (byNumber) {
            return current.find(type.number()).map(EntityType::name).flatMap(old);
        }
        Optional<T> same = old.apply(type.name());
        return same.isPresent()
                ? same
                : type.renamedFrom().filter(name -> still.apply(name).isEmpty()).flatMap(old);
    }

    private void dropped(EntityType type) {
        if (!kept.contains(type.number())) {
            schemaDiffResult.drop(
                    new SchemaStep.DropType(type),
                    type.name(),
                    "the type would be dropped with all its rows");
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
