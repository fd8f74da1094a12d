package dev.hedgerow.database;

import java.util.List;

/**
 * A step of a planned schema migration.
 *
 * @param description the step, for people
 * @param dropsData whether the step drops a type or property, whose values then remain only in the
 *     history
 * @param rows the number of nodes or relationships that the step checks, converts or drops
 * @param violations the first 20 problems that prevent the step
 * @param violationCount the number of problems found
 * @param fullyChecked false if the plan checked only a sample, so that the migration can still fail
 */
public record SchemaStep(
        String description,
        boolean dropsData,
        long rows,
        List<Violation> violations,
        long violationCount,
        boolean fullyChecked) {}
