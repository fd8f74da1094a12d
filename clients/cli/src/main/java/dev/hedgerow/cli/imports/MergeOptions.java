package dev.hedgerow.cli.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of {@code import} that say how files are merged with a graph. */
final class MergeOptions {
    @Option(names = "--dataset", paramLabel = "NAME")
    Optional<String> dataset = Optional.empty();

    @Option(names = "--sync")
    boolean sync;

    @Option(names = "--overwrite")
    boolean overwrite;

    @Option(names = "--take", paramLabel = "ours|theirs")
    Optional<String> take = Optional.empty();

    @Option(names = "--resolve", paramLabel = "ENTITY[.PROPERTY]=SIDE")
    List<String> resolve = new ArrayList<>();

    boolean isGiven() {
        return dataset.isPresent() || sync || overwrite || take.isPresent() || !resolve.isEmpty();
    }
}
