package dev.hedgerow.cli.admin;

import dev.hedgerow.api.Cell;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Where a new graph may be placed. */
public final class PlacementOptions {
    @Option(names = "--tier", paramLabel = "TIER")
    Optional<String> tier = Optional.empty();

    @Option(names = "--zone", paramLabel = "ZONE")
    Optional<String> zone = Optional.empty();

    @Option(names = "--cell", paramLabel = "CELL")
    Optional<String> cell = Optional.empty();

    @Option(names = "--parent", paramLabel = "NAME")
    Optional<String> parent = Optional.empty();

    /** Empty if no option is given. */
    public Optional<Cell.Requirements> requirements() {
        return tier.or(() -> zone)
                .or(() -> cell)
                .or(() -> parent)
                .map(_ -> new Cell.Requirements(tier, zone, cell, parent));
    }
}
