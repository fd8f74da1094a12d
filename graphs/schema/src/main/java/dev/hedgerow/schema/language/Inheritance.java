package dev.hedgerow.schema.language;

import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.schema.language.Syntax.InterfaceSyntax;
import dev.hedgerow.schema.language.Syntax.NodeSyntax;
import dev.hedgerow.schema.language.Syntax.PropertySyntax;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Copies the properties of interfaces to node types. */
final class Inheritance {
    private final Problems problems;
    private final Map<String, InterfaceSyntax> interfaces;

    Inheritance(Problems problems, Map<String, InterfaceSyntax> interfaces) {
        this.problems = problems;
        this.interfaces = interfaces;
    }

    /**
     * Reads the names of the interfaces that a node type implements.
     *
     * @param properties of the type; the missing ones of the interfaces are added
     */
    List<String> implemented(NodeSyntax node, List<PropertySyntax> properties) {
        var names = new ArrayList<String>();
        Map<String, PropertySyntax> known = new LinkedHashMap<>();
        properties.forEach(property -> known.putIfAbsent(property.name().text(), property));
        for (Token name : node.interfaces()) {
            InterfaceSyntax type = interfaces.get(name.text());
            if (type == null) {
                problems.report(
                        name,
                        "unknown interface " + name,
                        SpellingSuggester.fix(name.text(), interfaces.keySet()));
            } else if (names.contains(name.text())) {
                problems.report(name, name + " occurs twice", "remove one");
            } else {
                names.add(name.text());
                for (PropertySyntax requested : type.body().properties()) {
                    PropertySyntax present = known.putIfAbsent(requested.name().text(), requested);
                    if (present == null) {
                        properties.add(requested);
                    } else {
                        compatible(node, name, requested, present);
                    }
                }
            }
        }
        return names;
    }

    /**
     * Whether the property fits the interface. A node type can forbid null where its interface
     * allows it, and change nothing else.
     */
    private void compatible(
            NodeSyntax node, Token type, PropertySyntax requested, PropertySyntax present) {
        if (requested.type() == null || present.type() == null) {
            return;
        }
        boolean good =
                requested.type().equals(present.type())
                        && (requested.nullable() || !present.nullable());
        if (!good) {
            boolean own = node.body().properties().contains(present);
            problems.report(
                    own ? present.name() : type,
                    "%s of %s is %s, but interface %s requires %s"
                            .formatted(
                                    present.name(),
                                    node.name(),
                                    written(present),
                                    type,
                                    written(requested)),
                    "write `%s: %s`".formatted(requested.name().text(), written(requested)));
        }
    }

    private static String written(PropertySyntax property) {
        return property.type() + (property.nullable() ? "?" : "");
    }
}
