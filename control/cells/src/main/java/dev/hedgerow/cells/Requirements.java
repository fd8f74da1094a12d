package dev.hedgerow.cells;

import java.util.Optional;

/**
 * Where a new graph may be placed. All that are given must hold.
 *
 * @param tier standard by default, unless a cell or a parent decides
 * @param zone of a member of the cell
 * @param cell a name
 * @param parent name or id of a graph of the same tenant
 */
public record Requirements(
        Optional<String> tier,
        Optional<String> zone,
        Optional<String> cell,
        Optional<String> parent) {
    public static final Requirements NONE =
            new Requirements(
                    Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    /** The first one that a cell does not meet. */
    Optional<String> unmetBy(CellStatus status) {
        return tier.filter(name -> !name.equals(status.cell().tier()))
                .map(_ -> "its tier is " + status.cell().tier())
                .or(() ->
                        zone.filter(name -> !status.zones().contains(name))
                                .map(name -> "it has no server in the zone " + name))
                .or(() ->
                        cell.filter(name -> !name.equals(status.cell().name()))
                                .map(name -> "it is not " + name));
    }
}
