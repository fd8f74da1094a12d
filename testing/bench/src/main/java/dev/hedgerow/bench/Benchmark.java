package dev.hedgerow.bench;

import java.nio.file.Path;

/** A group of measurements. */
public interface Benchmark {
    String name();

    /** Works in an empty folder and reports. */
    void run(Path folder, Report report) throws Exception;
}
