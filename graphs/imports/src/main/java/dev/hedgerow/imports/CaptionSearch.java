package dev.hedgerow.imports;

import dev.hedgerow.imports.column.WordNames;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the property by which people know the nodes of a type. */
public final class CaptionSearch {
    private CaptionSearch() {}

    /** The best string property by its name; empty if none is better than the key. */
    public static Optional<String> of(NodeType type) {
        String own = Pattern.quote(String.join("", WordNames.words(type.declaredName())));
        // A person's title is a job, and the name of something else, such as a player's team_name,
        // would mislead.
        var patterns =
                new ArrayList<>(
                        List.of(
                                "name",
                                "(full|display)name",
                                own + "s?(name|title|label)",
                                "(last|family|sur)name",
                                "(first|given)name",
                                "title",
                                "label|caption|subject",
                                "(company|user)name",
                                own + "description"));
        if (type.key().size() != 1 || type.key().getFirst().type() != ValueType.Scalar.STRING) {
            patterns.add("handle|email|company");
        }
        return patterns.stream()
                .flatMap(pattern ->
                        type.properties().stream()
                                .filter(each -> each.type() == ValueType.Scalar.STRING)
                                .map(Property::name)
                                .filter(name ->
                                        String.join("", WordNames.words(name))
                                                .matches("(?i)" + pattern)))
                .findFirst();
    }
}
