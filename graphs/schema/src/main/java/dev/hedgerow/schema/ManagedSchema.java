package dev.hedgerow.schema;

import dev.hedgerow.kernel.MemoryReservation;
import dev.hedgerow.schema.language.ManagedDeclarations;

/**
 * The types and properties that a branch has from the source of its graph. The text of a migration
 * need not repeat them.
 *
 * @param declared what the source declares
 * @param current the schema of the branch. It can be older than the declaration, so it decides
 *     which of those parts exist, and the types of their values
 */
public record ManagedSchema(Schema declared, Schema current) {
    /** The age of a schema text, which decides how its differences from the source are treated. */
    public enum Age {
        /**
         * The text can still be edited, so a property type that differs from the source's stays,
         * and is rejected later.
         */
        PRESENT,
        /**
         * The text cannot be edited any more, so the source's types of properties replace its own.
         */
        RECORDED,
        /**
         * A later text replaces this one, so it also loses what refers to parts that no longer
         * exist.
         */
        SUPERSEDED
    }

    /** Whether the source has declared nothing. */
    public boolean isEmpty() {
        return declared.nodes().isEmpty();
    }

    /**
     * Compiles a text together with the parts of the source, like {@link Schemas#parse}.
     *
     * @throws dev.hedgerow.kernel.HedgerowException SCHEMA_INVALID
     */
    public Schema complete(String file, String text, Age age) {
        if (isEmpty()) {
            return Schemas.parse(file, text);
        }
        try (var memory = new MemoryReservation()) {
            return Schemas.storable(
                    file, ManagedDeclarations.compile(this, file, text, age, memory));
        }
    }

    /**
     * Rejects a text that no source could complete.
     *
     * @throws dev.hedgerow.kernel.HedgerowException SCHEMA_INVALID
     */
    public static void validate(String file, String text) {
        try (var memory = new MemoryReservation()) {
            var _ = Schemas.storable(file, ManagedDeclarations.compileAlone(file, text, memory));
        }
    }
}
