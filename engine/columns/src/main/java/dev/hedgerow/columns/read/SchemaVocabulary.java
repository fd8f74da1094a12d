package dev.hedgerow.columns.read;

import dev.hedgerow.columns.SchemaRules;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.InterfaceType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The names of a schema. An interface is a label of all types that implement it. */
record SchemaVocabulary(Schema schema) implements GraphVocabulary {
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

    private static Set<String> names(List<Property> properties) {
        return properties.stream()
                .map(Property::name)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
