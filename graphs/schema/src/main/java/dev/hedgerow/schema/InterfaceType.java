package dev.hedgerow.schema;

import java.util.List;

/**
 * Properties that several node types share. Node types have copies of them with their own numbers.
 */
public record InterfaceType(String name, List<Property> properties, List<Annotation> annotations) {
    public InterfaceType {
        properties = List.copyOf(properties);
        annotations = List.copyOf(annotations);
    }

    @Override
    public String toString() {
        return "interface " + name;
    }
}
