package dev.hedgerow.cells;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The cells that were considered for a graph.
 *
 * @param candidates the eligible ones first, the best of them at the top
 */
public record Explanation(List<Candidate> candidates) {
    /**
     * A cell with its verdict.
     *
     * @param load its graphs with the new one, divided by the free GiB of its disk; the lowest wins
     * @param refusal empty if it is eligible
     */
    public record Candidate(
            Cell cell, long graphs, long freeBytes, double load, Optional<String> refusal) {
        static Candidate of(CellStatus status, Optional<String> refusal) {
            return new Candidate(
                    status.cell(),
                    status.graphs(),
                    status.report().load().free(),
                    (status.graphs() + 1) / status.weight(),
                    refusal);
        }
    }

    public Optional<Cell> chosen() {
        return candidates.stream()
                .filter(each -> each.refusal().isEmpty())
                .map(Candidate::cell)
                .findFirst();
    }

    /**
     * @throws HedgerowException NO_CAPACITY, with the refusals
     */
    public Cell require(String graph) {
        if (chosen().isPresent()) {
            return chosen().get();
        }
        String reasons =
                candidates.stream()
                        .limit(Placements.NAMED_MAX)
                        .map(each ->
                                "Not %s, because %s"
                                        .formatted(
                                                each.cell().name(), each.refusal().orElseThrow()))
                        .collect(Collectors.joining(". "));
        throw HedgerowException.of(
                Failure.NO_CAPACITY,
                "No cell can take the graph '%s'. %s".formatted(graph, reasons));
    }
}
