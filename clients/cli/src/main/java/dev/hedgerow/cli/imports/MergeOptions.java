package dev.hedgerow.cli.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of {@code import} that say how files are merged with a graph. */
final class MergeOptions {
    @Option(
            names = "--dataset",
            paramLabel = "NAME",
            description = "The series of imports to which the files belong; default: default")
    Optional<String> dataset = Optional.empty();

    @Option(
            names = "--sync",
            description = "Delete the rows that this dataset created and that the files now lack")
    boolean sync;

    @Option(names = "--overwrite", description = "Replace all manual edits of the files' rows")
    boolean overwrite;

    @Option(
            names = "--take",
            paramLabel = "ours|theirs",
            description = "Resolve all other conflicts: ours is the graph, theirs the files")
    Optional<String> take = Optional.empty();

    @Option(
            names = "--resolve",
            paramLabel = "ENTITY[.PROPERTY]=SIDE",
            description = "Resolve one conflict: ours, theirs or base")
    List<String> resolve = new ArrayList<>();

    boolean isGiven() {
        return dataset.isPresent() || sync || overwrite || take.isPresent() || !resolve.isEmpty();
    }
}
