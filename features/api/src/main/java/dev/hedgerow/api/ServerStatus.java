package dev.hedgerow.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Records for the version and the health of a server. */
public final class ServerStatus {
    private ServerStatus() {}

    /**
     * The versions of the server and its parts.
     *
     * @param storage the storage engine
     */
    public record Version(String version, String java, String storage, Instant startedAt) {}

    /** Whether the server is alive or accepts requests, and the checks that decide it. */
    public record Health(
            @Constraint(oneOf = {"alive", "ready"}) String status,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Check> checks) {}

    /**
     * The result of one check.
     *
     * @param detail the problem; empty when there is none
     */
    @SchemaName("HealthCheck")
    public record Check(String name, boolean ok, String detail) {
        public static Check passed(String name) {
            return new Check(name, true, "");
        }
    }

    /**
     * A backup on the server's machine, and the newest transaction in it.
     *
     * @param commit the newest transaction in the backup
     */
    public record Backup(String directory, String commit, Instant at, long bytes) {

        /**
         * A request to create a backup.
         *
         * @param directory an absolute path that does not exist yet
         */
        public record CreateBackup(String directory) {}
    }

    /**
     * What a server can read of the archives of its cell.
     *
     * @param location absent without the setting {@code archive-location}
     * @param keys the ids of the server's keys; the first one writes
     * @param neededKeys those of the cell's hibernated graphs and backups, and of the backups of
     *     its graphs
     * @param plaintext whether some of these are not encrypted
     * @param checked the number of checks: one for each hibernated graph and series of backups, and
     *     one for writes
     * @param skipped the checks that were left after ten seconds or ten problems
     */
    @SchemaName("ArchiveStatus")
    public record Archive(
            Optional<String> location,
            List<String> keys,
            List<String> neededKeys,
            boolean plaintext,
            int checked,
            int skipped,
            List<String> problems) {}
}
