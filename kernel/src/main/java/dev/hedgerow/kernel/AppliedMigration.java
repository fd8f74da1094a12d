package dev.hedgerow.kernel;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The record that a branch has had a migration, so that {@code apply} skips its file.
 *
 * @param file the name of the migration's file
 * @param checksum the SHA-256 of its text, in hexadecimal
 * @param execution a random id, if it has changed rows. Branches that have executed it separately
 *     conflict in a merge.
 */
public record AppliedMigration(
        long number, String file, String checksum, Optional<String> execution) {
    /** The most files of a directory of migrations, and so the most records of a branch. */
    public static final int MAX = 2_000;

    private static final Pattern FILE = Pattern.compile("[\\p{L}\\p{M}\\p{N}_.-]{1,230}");
    private static final Pattern CHECKSUM = Pattern.compile("[0-9a-f]{64}");
    private static final Pattern EXECUTION = Pattern.compile("\\w{1,40}");

    /** Fails with INVALID_REQUEST unless {@code apply} could have written the record. */
    public AppliedMigration {
        if (number < 0
                || !FILE.matcher(file).matches()
                || !CHECKSUM.matcher(checksum).matches()
                || !execution.stream().allMatch(EXECUTION.asMatchPredicate())) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The record of migration %d must have a file name and a SHA-256, as the change feed lists them"
                            .formatted(number));
        }
    }
}
