package dev.hedgerow.cells;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Reader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Chooses the least loaded of a few eligible cells (Mitzenmacher, "The Power of Two Choices in
 * Randomized Load Balancing", TPDS 2001). So the cost grows neither with the graphs nor, while most
 * cells are eligible, with the cells.
 */
final class Allocator {
    private static final int CHOICES = 16;
    private static final int SHOWN_MAX = 100;
    private final CellRegistry cells;

    Allocator(CellRegistry cells) {
        this.cells = cells;
    }

    /**
     * @param name decides where the sample begins, so that an explanation predicts the placement
     */
    Explanation explain(Reader reader, String tenant, String name, Requirements wanted) {
        wanted.tier().ifPresent(tier -> requireOpen(reader, tenant, tier));
        if (wanted.cell().isPresent()) {
            Cell cell = cells.require(reader, wanted.cell().get());
            requireOpen(reader, tenant, cell.tier());
            return only(reader, cell, wanted);
        }
        var inTier =
                new Requirements(
                        Optional.of(wanted.tier().orElse(Tier.STANDARD.name())),
                        wanted.zone(),
                        Optional.empty(),
                        Optional.empty());
        requireOpen(reader, tenant, inTier.tier().orElseThrow());
        int count = CellRegistry.count(reader);
        int first =
                Math.floorMod(
                        UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).hashCode(),
                        count);
        var eligible = new ArrayList<Explanation.Candidate>();
        var refused = new ArrayList<Explanation.Candidate>();
        for (int i = 0; i < count && eligible.size() < CHOICES; i++) {
            Cell cell = cells.require(reader, (first + i) % count);
            if (cell.state() != Cell.State.REMOVED) {
                Explanation.Candidate candidate = judge(reader, cell, inTier);
                (candidate.refusal().isEmpty() ? eligible : refused).add(candidate);
            }
        }
        eligible.sort(Comparator.comparingDouble(Explanation.Candidate::load));
        eligible.addAll(refused);
        return new Explanation(eligible.stream().limit(SHOWN_MAX).toList());
    }

    /** Fails with INVALID_REQUEST. A tenant does not learn which tiers are reserved for others. */
    void requireOpen(Reader reader, String tenant, String tier) {
        List<String> open =
                cells.tiers(reader).stream()
                        .filter(each -> each.isOpenTo(tenant))
                        .map(Tier::name)
                        .toList();
        if (!open.contains(tier)) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The requested tier or cell is not available to the tenant %s; choose one of %s, or ask the operator"
                            .formatted(tenant, open));
        }
    }

    Explanation only(Reader reader, Cell cell, Requirements wanted) {
        return new Explanation(List.of(judge(reader, cell, wanted)));
    }

    /** A subgraph has no choice, so only its own requirements can refuse it. */
    private Explanation.Candidate judge(Reader reader, Cell cell, Requirements wanted) {
        CellStatus status = cells.status(reader, cell);
        return Explanation.Candidate.of(
                status,
                wanted.unmetBy(status)
                        .or(() -> status.refusal(0).filter(_ -> wanted.parent().isEmpty())));
    }
}
