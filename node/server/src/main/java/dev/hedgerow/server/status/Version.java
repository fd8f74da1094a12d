package dev.hedgerow.server.status;

import java.time.Instant;

/**
 * The version of the node.
 *
 * @param storage the storage and its version
 */
public record Version(String version, String java, String storage, Instant startedAt) {
    /** The version of this build, {@code development} outside an archive. */
    public static String ofBuild() {
        String version = Version.class.getPackage().getImplementationVersion();
        return version == null ? "development" : version;
    }
}
