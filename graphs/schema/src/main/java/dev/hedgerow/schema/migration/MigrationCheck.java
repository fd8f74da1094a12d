package dev.hedgerow.schema.migration;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that a schema text, which has only names, means the same as the numbers of two versions.
 *
 * <p>A merge or revert can take several steps at once that no single text expresses: it exchanges
 * two names, drops a property and adds another one with its name, or adds a property and changes
 * its default. The check plans the text as any other graph would, and compares the outcome.
 */
public final class MigrationCheck {
    private MigrationCheck() {}

    /** See {@link Schemas#reproduces}. */
    public static boolean reproduces(Schema before, String text, Schema after) {
        if (after.isOpen()) {
            return true; // its stored types never change
        }
        Schema planned;
        try {
            planned = Schemas.evolve(before, Schemas.parse("migration", text)).result();
        } catch (HedgerowException e) {
            if (e.failure() != Failure.SCHEMA_INVALID) {
                throw e;
            }
            return false; // such as a schema that the renames take beyond the size limit
        }
        return Stream.<EntityType>concat(after.nodes().stream(), after.edges().stream())
                .allMatch(type ->
                        namesake(planned, type)
                                .filter(other -> hasSameRows(before, type, other))
                                .isPresent());
    }

    private static Optional<? extends EntityType> namesake(Schema schema, EntityType type) {
        return type instanceof EdgeType edge
                ? schema.edge(edge.qualifiedName())
                : schema.node(type.name());
    }

    /** Whether both types continue the same rows, or both start empty. */
    private static boolean hasSameRows(Schema before, EntityType actual, EntityType planned) {
        EntityType old = before.find(actual.number()).orElse(null);
        if (old == null) {
            return before.find(planned.number()).isEmpty()
                    && !isComputed(actual, RowDefinition.ROWS)
                    && !isComputed(planned, RowDefinition.ROWS);
        }
        return planned.number() == actual.number()
                && actual.properties().stream()
                        .allMatch(property -> hasSameValues(old, actual, planned, property));
    }

    /** Whether both properties continue the same values, or both start with the same filler. */
    private static boolean hasSameValues(
            EntityType old, EntityType actual, EntityType planned, Property property) {
        Property other = planned.property(property.name()).orElseThrow();
        if (old.shape().find(property.number()).isPresent()) {
            return other.number() == property.number();
        }
        return old.shape().find(other.number()).isEmpty()
                && !isComputed(actual, property.number())
                && !isComputed(planned, other.number())
                && other.filler().equals(property.filler());
    }

    private static boolean isComputed(EntityType type, int number) {
        return type.shape().conversions().containsKey(number);
    }
}
