package dev.hedgerow.columns.read;

import dev.hedgerow.columns.SchemaRules;
import dev.hedgerow.columns.table.ColumnType;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.InterfaceType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.ValueType;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The names of a schema. An interface is a label of all types that implement it. */
public record SchemaVocabulary(Schema schema) implements GraphVocabulary {
    @Override
    public boolean isClosed() {
        return true;
    }

    @Override
    public Set<String> labels() {
        var labels = new LinkedHashSet<String>();
        schema.nodes().forEach(type -> labels.add(type.name()));
        schema.interfaces().forEach(type -> labels.add(type.name()));
        return labels;
    }

    @Override
    public Set<String> relationshipTypes() {
        return schema.edges().stream()
                .map(EntityType::declaredName)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    @Override
    public Set<String> nodeProperties(String label) {
        return schema.node(label)
                .map(NodeType::properties)
                .or(() -> schema.interfaceType(label).map(InterfaceType::properties))
                .map(SchemaVocabulary::names)
                .orElse(Set.of());
    }

    @Override
    public Set<String> relationshipProperties(String type) {
        return names(
                schema.edges(type).stream().flatMap(each -> each.properties().stream()).toList());
    }

    @Override
    public List<SchemaRule> rules() {
        return SchemaRules.of(schema);
    }

    @Override
    public Map<String, Set<String>> labelsByNodeType() {
        var labels = new HashMap<String, Set<String>>();
        for (NodeType type : schema.nodes()) {
            var own = new LinkedHashSet<>(type.interfaces());
            own.add(type.name());
            labels.put(type.name(), own);
        }
        return labels;
    }

    @Override
    public Optional<DeclaredType> nodeType(String name) {
        return schema.node(name)
                .filter(_ -> !Schema.isSystem(name))
                .map(type -> declared(type, List.of(), false));
    }

    @Override
    public List<DeclaredType> edgeTypes(String name) {
        return schema.edges(name).stream()
                .filter(type -> type.declaredName().equals(name))
                .map(type ->
                        declared(
                                type,
                                List.of(type.from().name(), type.to().name()),
                                type.isMulti()))
                .toList();
    }

    private Stream<EntityType> types() {
        return Stream.concat(schema.nodes().stream(), schema.edges().stream());
    }

    /** The types of all properties; for a list, the type of its elements. */
    private Stream<ValueType> valueTypes() {
        return types().flatMap(type -> type.properties().stream())
                .map(each ->
                        each.type() instanceof ValueType.ListOf list
                                ? list.element()
                                : each.type());
    }

    @Override
    public boolean declares(String type) {
        return valueTypes().anyMatch(each -> (each + "(").startsWith(type + "("));
    }

    @Override
    public UnaryOperator<Object> conversion(String type) {
        return valueTypes()
                .filter(each -> each.toString().equals(type))
                .findFirst()
                .map(RawValues::conversion)
                .orElseGet(UnaryOperator::identity);
    }

    @Override
    public Object converted(String type, String property, Object value) {
        return types().filter(each -> each.declaredName().equals(type))
                .flatMap(each -> each.property(property).stream())
                .findFirst()
                .map(each -> RawValues.conversion(each.type()).apply(value))
                .orElse(value);
    }

    private static DeclaredType declared(EntityType type, List<String> ends, boolean isMulti) {
        RowCheck check = RowCheck.of(type);
        return new DeclaredType(
                type.declaredName(),
                ends,
                isMulti,
                type.key().stream().map(each -> declared(each, check)).toList(),
                type.properties().stream().map(each -> declared(each, check)).toList());
    }

    private static DeclaredProperty declared(Property property, RowCheck check) {
        return new DeclaredProperty(
                property.name(),
                property.type().toString(),
                property.nullable(),
                property.defaultValue().map(new ColumnType(property.type())::visible),
                property.embedding().flatMap(Property.Embed::model),
                value -> {
                    Map<String, @Nullable Object> row = new HashMap<>();
                    row.put(property.name(), RawValues.of(property.type(), value));
                    return check.check(row, "", RowCheck.Mode.PARTIAL)
                                    instanceof RowCheck.Refused refused
                            ? Optional.of(refused.violations().getFirst())
                            : Optional.empty();
                });
    }

    private static Set<String> names(List<Property> properties) {
        return properties.stream()
                .map(Property::name)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
