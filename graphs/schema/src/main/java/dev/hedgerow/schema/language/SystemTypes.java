package dev.hedgerow.schema.language;

import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.ValueType.Scalar;
import java.util.List;
import java.util.Optional;

/**
 * Types that every schema has and no schema text declares. Their names begin with an underscore,
 * which names of a schema cannot, and their numbers are below those of all other types.
 */
public final class SystemTypes {
    private static final int QUERIES = 0;

    /** The queries that belong to a graph. */
    public static final NodeType QUERY =
            new NodeType(
                    QUERIES,
                    Schema.QUERIES,
                    List.of(),
                    new RowDefinition(
                            List.of(
                                    property(1, "name", Scalar.STRING, false),
                                    property(2, "cypher", Scalar.STRING, false),
                                    property(3, "parameters", Scalar.JSON, true),
                                    property(
                                            4,
                                            "kind",
                                            new ValueType.Enumeration(
                                                    List.of("saved", "watched", "check")),
                                            false),
                                    property(5, "description", Scalar.STRING, true)),
                            List.of(1),
                            List.of(),
                            new RowDefinition.NextNumbers(6, 1)),
                    List.of());

    private SystemTypes() {}

    private static Property property(int number, String name, ValueType type, boolean nullable) {
        return new Property(
                number, name, type, nullable, Optional.empty(), Optional.empty(), List.of());
    }
}
