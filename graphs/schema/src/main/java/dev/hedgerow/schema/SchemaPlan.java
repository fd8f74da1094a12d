package dev.hedgerow.schema;

import java.util.List;

/**
 * The migration from one schema to another. Whether the rows allow it is not known here.
 *
 * @param result the new schema, with the next version; the current one without steps
 * @param steps in order; empty if nothing changes
 */
public record SchemaPlan(Schema result, List<SchemaStep> steps) {
    public SchemaPlan {
        steps = List.copyOf(steps);
    }

    /** Whether rows must be checked or converted before the commit. */
    public boolean readsRows() {
        return steps.stream().anyMatch(step -> step.category().readsRows());
    }
}
