package dev.hedgerow.bench;

import java.nio.file.Path;

/** Finds the folder of the distribution. */
public final class DistributionFolder {
    private DistributionFolder() {}

    /** The folder of {@code -Dhedgerow.home}, or that of a build of this clone. */
    public static Path folder() {
        return Path.of(System.getProperty("hedgerow.home", "dist/target/hedgerow"))
                .toAbsolutePath();
    }
}
