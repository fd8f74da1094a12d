package dev.hedgerow.graph;

import java.nio.file.Path;

/**
 * Limits for memory and disk space of a load or a large merge.
 *
 * @param folder for temporary files, which have no name
 * @param transactionBytes the approximate size up to which a load or merge is one ordinary
 *     transaction; a larger one uses a bulk load
 * @param partBytes the size of a sort buffer; a load uses up to three at once, a merge up to five
 */
public record LoadLimits(Path folder, long transactionBytes, int partBytes) {
    /** The default limits, with temporary files in the folder. */
    public static LoadLimits in(Path folder) {
        return new LoadLimits(folder, 15L << 20, 32 << 20);
    }

    /** The default limits, with temporary files in the system's temporary folder. */
    public static LoadLimits temporary() {
        return in(Path.of(System.getProperty("java.io.tmpdir")));
    }
}
