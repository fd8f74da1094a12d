package dev.hedgerow.graph;

import dev.hedgerow.graph.storage.IdempotencyRecord;
import dev.hedgerow.kernel.AppliedMigration;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * A numbered step that a branch gets at most once, like a row of Flyway's schema history table.
 *
 * @param file the name of its file
 * @param checksum of its text
 */
public record Migration(long number, String file, String checksum) {
    public static Migration of(AppliedMigration record) {
        return new Migration(record.number(), record.file(), record.checksum());
    }

    /** The number of the migration among these that a commit has run, if any. */
    public static Optional<Long> ranBy(Commit commit, List<AppliedMigration> records) {
        return records.stream()
                .filter(each -> of(each).identity() == commit.derivation().identity())
                .map(AppliedMigration::number)
                .findFirst();
    }

    /**
     * The {@linkplain Commit.Derivation#identity identity} of its commit. It is the same on every
     * branch and in every graph, so that merges apply its update once.
     */
    public long identity() {
        return ByteBuffer.wrap(IdempotencyRecord.digestOf(number, checksum)).getLong() >>> 1;
    }
}
