package dev.hedgerow.store;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.Optional;

/**
 * The format version of stored rows, in all layers. Stores, backups, dumps and the pages of moved
 * or hibernated graphs record it, and their readers check it here before they decode a row.
 */
public final class DataFormat {
    /** The only format that this release reads and writes. */
    public static final int CURRENT = 11;

    private DataFormat() {}

    /** Explains why data of a format is unreadable; empty if it is readable. */
    public static Optional<String> mismatch(int format, String subject) {
        if (format == CURRENT) {
            return Optional.empty();
        }
        String hint =
                format > CURRENT
                        ? "upgrade Hedgerow"
                        : "a build before 0.1.0 wrote it, so export the graphs with that build and import them here";
        return Optional.of(
                "%s has format %d, but this release reads format %d: %s"
                        .formatted(subject, format, CURRENT, hint));
    }

    /** Throws INVALID_CONFIGURATION if data of a format is unreadable. */
    public static void check(int format, String subject) {
        mismatch(format, subject)
                .ifPresent(reason -> {
                    throw HedgerowException.of(Failure.INVALID_CONFIGURATION, reason);
                });
    }
}
