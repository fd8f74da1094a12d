package dev.hedgerow.schema;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.index.SearchDeclarations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The properties that the marks of a graph hide, in all versions of its schema. Immutable.
 *
 * <p>A mark is {@code Type.property}, or {@code *.property} for all types. It hides each property
 * that has had this name in any version, and whatever was computed from one. A writer of an open
 * graph can change labels, so there a mark holds for all nodes and relationships.
 */
public final class HiddenProperties {
    public static final HiddenProperties NONE = new HiddenProperties(Set.of(), new TreeSet<>());

    /** Begins a mark for all types. */
    public static final String ANY_TYPE = "*.";

    /** A property of a typed graph, whatever its name. */
    private record PropertyId(int type, int property) {}

    /**
     * @param isReplaced whether the computed property has replaced this input, so that a mark hides
     *     both
     */
    private record Input(PropertyId part, boolean isReplaced) {}

    /** Properties that are computed outside of the schema, and their inputs, all as marks. */
    public record Derivation(List<String> outputs, List<String> inputs) {}

    private final Set<PropertyId> parts;

    /** By the number of a type, the hidden former key whose values are still its ids. */
    private final Map<Integer, String> formerKeys = new HashMap<>();

    private final NavigableSet<String> marks;

    private HiddenProperties(Set<PropertyId> parts, NavigableSet<String> marks) {
        this.parts = parts;
        this.marks = marks;
    }

    /**
     * @param versions all versions of the graph's schema, by number
     */
    public static HiddenProperties of(
            Collection<String> marks,
            List<Derivation> derivations,
            Map<Integer, Schema> versions,
            Schemas.Expressions expressions) {
        var hidden = new HiddenProperties(new HashSet<>(), new TreeSet<>(marks));
        int known;
        do {
            known = hidden.size();
            for (Derivation each : derivations) {
                if (each.inputs().stream().anyMatch(hidden::isMarked)) {
                    hidden.marks.addAll(each.outputs());
                }
            }
            for (Schema schema : versions.values()) {
                if (schema.isOpen()) {
                    hidden.addOfOpen(schema);
                } else {
                    types(schema).forEach(type -> hidden.add(type, versions, expressions));
                }
            }
        } while (known < hidden.size());
        return hidden;
    }

    private int size() {
        return parts.size() + marks.size() + formerKeys.size();
    }

    private boolean isMarked(String mark) {
        return marks.contains(mark) || marks.contains(forAnyType(mark));
    }

    /** The mark of the same property for all types. */
    public static String forAnyType(String mark) {
        return ANY_TYPE + mark.substring(mark.indexOf('.') + 1);
    }

    private void addOfOpen(Schema schema) {
        List.copyOf(marks).forEach(mark -> marks.add(forAnyType(mark)));
        schema.embedded().stream()
                .filter(each -> hidesEverywhere(each.source()))
                .forEach(each -> marks.add(ANY_TYPE + each.vector()));
    }

    private void add(
            EntityType type, Map<Integer, Schema> versions, Schemas.Expressions expressions) {
        for (Property property : type.properties()) {
            List<Input> inputs = inputs(type, property, versions, expressions);
            if (hides(type, property)
                    || marksOf(type, property).anyMatch(marks::contains)
                    || property.embedding()
                            .flatMap(embed -> type.property(embed.source()))
                            .filter(source -> hides(type, source))
                            .isPresent()
                    || inputs.stream().map(Input::part).anyMatch(parts::contains)) {
                parts.add(new PropertyId(type.number(), property.number()));
                marks.add(mark(type, property));
                inputs.stream().filter(Input::isReplaced).forEach(each -> parts.add(each.part()));
            }
        }
        if (type.key().isEmpty()) {
            original(type, versions)
                    .flatMap(this::key)
                    .ifPresent(name -> formerKeys.put(type.number(), name));
        }
    }

    /** The marks that name a property. */
    public static Stream<String> marksOf(EntityType type, Property property) {
        List<String> interfaces = type instanceof NodeType node ? node.interfaces() : List.of();
        return Stream.concat(Stream.of(type.declaredName(), "*"), interfaces.stream())
                .map(owner -> owner + "." + property.name());
    }

    private static String mark(EntityType type, Property property) {
        return type.declaredName() + "." + property.name();
    }

    /** The type whose rows a change of the key has copied to one with another number. */
    private static Optional<EntityType> original(EntityType type, Map<Integer, Schema> versions) {
        return Optional.ofNullable(type.shape().conversions().get(RowDefinition.ROWS))
                .flatMap(copy ->
                        Optional.ofNullable(versions.get(copy.from()))
                                .flatMap(before -> before.find(copy.replaces())));
    }

    /** The properties from which a conversion or a change of the key has filled a property. */
    private List<Input> inputs(
            EntityType type,
            Property property,
            Map<Integer, Schema> versions,
            Schemas.Expressions expressions) {
        var inputs = new ArrayList<Input>();
        Optional<EntityType> original = original(type, versions);
        original.filter(each -> each.shape().find(property.number()).isPresent())
                .ifPresent(each ->
                        inputs.add(
                                new Input(new PropertyId(each.number(), property.number()), true)));
        RowDefinition.Conversion conversion = type.shape().conversions().get(property.number());
        Schema before = conversion == null ? null : versions.get(conversion.from());
        if (conversion == null || before == null) {
            return inputs;
        }
        before.find(type.number())
                .or(() -> original.flatMap(each -> before.find(each.number())))
                .filter(each -> hides(type, property) || !namesIn(each).isEmpty())
                .ifPresent(owner ->
                        conversion
                                .inputs(owner, property, expressions)
                                .forEach(number ->
                                        inputs.add(
                                                new Input(
                                                        new PropertyId(owner.number(), number),
                                                        number == conversion.replaces()
                                                                || !keeps(type, number)))));
        return inputs;
    }

    /** Whether a type still has a property, as it was or converted. */
    private static boolean keeps(EntityType type, int property) {
        return type.shape().find(property).isPresent()
                || type.shape().conversions().entrySet().stream()
                        .anyMatch(each ->
                                each.getKey() != RowDefinition.ROWS
                                        && each.getValue().replaces() == property
                                        && keeps(type, each.getKey()));
    }

    /** The node types of a schema, then its relationship types. */
    public static Stream<EntityType> types(Schema schema) {
        return Stream.concat(schema.nodes().stream(), schema.edges().stream());
    }

    public boolean isEmpty() {
        return marks.isEmpty();
    }

    /** Whether a typed graph has, or has had, one of the properties. */
    public boolean matchesAny() {
        return !parts.isEmpty();
    }

    /** The marks with which a copy hides the same, although it lacks the history. */
    public NavigableSet<String> marks() {
        return Collections.unmodifiableNavigableSet(marks);
    }

    /** The marks of what is hidden in one version, with its names. */
    public List<String> marksIn(Schema schema) {
        return schema.isOpen()
                ? marks.stream().filter(each -> each.startsWith(ANY_TYPE)).toList()
                : types(schema)
                        .flatMap(type ->
                                type.properties().stream()
                                        .filter(each -> hides(type, each))
                                        .map(each -> mark(type, each)))
                        .distinct()
                        .sorted()
                        .toList();
    }

    private boolean hidesEverywhere(String name) {
        return marks.contains(ANY_TYPE + name);
    }

    private boolean hides(EntityType type, Property property) {
        return parts.contains(new PropertyId(type.number(), property.number()));
    }

    /** The names that the rows of a type hide. */
    public Set<String> namesIn(EntityType type) {
        var names = new HashSet<String>();
        if (OpenRow.isOpen(type)) {
            marks.stream()
                    .filter(each -> each.startsWith(ANY_TYPE))
                    .forEach(each -> names.add(each.substring(ANY_TYPE.length())));
        } else {
            type.properties().stream()
                    .filter(each -> hides(type, each))
                    .forEach(each -> names.add(each.name()));
        }
        return names;
    }

    /** A hidden property of a schema that is a part of a key, which ids and changes reveal. */
    public Optional<String> key(Schema schema) {
        return schema.isOpen()
                ? schema.labelRules().stream()
                        .filter(rule -> rule.kind() == LabelRule.Kind.KEY)
                        .flatMap(rule ->
                                rule.properties().stream()
                                        .filter(this::hidesEverywhere)
                                        .map(name -> rule.label() + "." + name))
                        .findFirst()
                : types(schema).flatMap(type -> key(type).stream()).findFirst();
    }

    private Optional<String> key(EntityType type) {
        return type.key().stream()
                .filter(each -> hides(type, each))
                .map(each -> mark(type, each))
                .findFirst()
                .or(() -> Optional.ofNullable(formerKeys.get(type.number())));
    }

    private void requireVisibleKey(EntityType type) {
        key(type)
                .ifPresent(name -> {
                    throw HedgerowException.of(
                            Failure.FORBIDDEN,
                            "The hidden property %s is a key in this version of the schema, or has given the rows their ids, so reading it needs the right 'unmask'"
                                    .formatted(name));
                });
    }

    /** The values of a stored row without the hidden ones. */
    public Map<Integer, Object> mask(EntityType type, Map<Integer, Object> values) {
        if (OpenRow.isOpen(type)) {
            return mask(OpenRow.of(values)).values(type instanceof NodeType);
        }
        requireVisibleKey(type);
        var visible = new HashMap<>(values);
        visible.keySet().removeIf(number -> parts.contains(new PropertyId(type.number(), number)));
        return visible;
    }

    /**
     * A row without the hidden values, and without its identity, which would reveal whether it has
     * had a unique value.
     */
    public OpenRow mask(OpenRow row) {
        var visible = new HashMap<String, Object>(row.properties());
        visible.keySet().removeIf(this::hidesEverywhere);
        return new OpenRow(row.id(), row.labels(), List.of(), OpenValues.ByName.of(visible));
    }

    /**
     * A schema without the hidden properties and their rules. Types keep their order and numbers.
     *
     * @throws HedgerowException FORBIDDEN if a key is hidden
     */
    public Schema mask(Schema schema) {
        if (isEmpty()) {
            return schema;
        }
        return new Schema(
                schema.version(),
                schema.nextNumber(),
                schema.interfaces().stream().map(each -> masked(each, schema)).toList(),
                schema.nodes().stream().map(this::mask).toList(),
                schema.edges().stream().map(this::mask).toList());
    }

    public NodeType mask(NodeType type) {
        requireVisibleKey(type);
        return namesIn(type).isEmpty()
                ? type
                : new NodeType(
                        type.number(),
                        type.name(),
                        type.interfaces(),
                        shape(type),
                        type.annotations());
    }

    public EdgeType mask(EdgeType type) {
        requireVisibleKey(type);
        return new EdgeType(
                type.number(),
                type.name(),
                type.declaration(),
                mask(type.from()),
                mask(type.to()),
                type.rules(),
                namesIn(type).isEmpty() ? type.shape() : shape(type),
                type.annotations());
    }

    /** An interface keeps only what all its types show. */
    private InterfaceType masked(InterfaceType type, Schema schema) {
        var names = new HashSet<String>();
        schema.implementing(type).forEach(node -> names.addAll(namesIn(node)));
        return new InterfaceType(
                type.name(),
                type.properties().stream().filter(each -> !names.contains(each.name())).toList(),
                type.annotations());
    }

    private RowDefinition shape(EntityType type) {
        var rules = new ArrayList<Constraint>();
        type.constraints().forEach(rule -> masked(type, rule).ifPresent(rules::add));
        return new RowDefinition(
                type.properties().stream().filter(each -> !hides(type, each)).toList(),
                type.key().stream().map(Property::number).toList(),
                rules,
                type.shape().next());
    }

    /**
     * A full-text index keeps its other properties. Any other rule on a hidden property is removed.
     */
    private Optional<Constraint> masked(EntityType type, Constraint rule) {
        if (rule.labelRule().isPresent()) {
            LabelRule open = rule.labelRule().get();
            List<String> visible =
                    open.properties().stream().filter(name -> !hidesEverywhere(name)).toList();
            if (visible.equals(open.properties())) {
                return Optional.of(rule);
            }
            return open.kind() != LabelRule.Kind.FULLTEXT_INDEX || visible.isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            Constraint.of(
                                    rule.number(),
                                    new LabelRule(
                                            open.name(),
                                            open.kind(),
                                            open.isOfNodes(),
                                            open.label(),
                                            visible,
                                            open.argument(),
                                            open.options())));
        }
        List<Integer> visible =
                rule.properties().stream()
                        .filter(number -> !parts.contains(new PropertyId(type.number(), number)))
                        .toList();
        if (visible.equals(rule.properties())) {
            return Optional.of(rule);
        }
        if (!(rule instanceof Constraint.Index index) || !index.isFullText() || visible.isEmpty()) {
            return Optional.empty();
        }
        // Its default name has the names of all its properties.
        var options = new LinkedHashMap<>(index.options());
        options.putIfAbsent(Constraint.Index.NAME, SearchDeclarations.name(type, index));
        return Optional.of(
                new Constraint.Index(
                        index.number(), new Constraint.Columns(visible, false, false), options));
    }
}
