package dev.hedgerow.cells;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.List;
import java.util.Optional;

/**
 * A class of cells, with the limits of the graphs in them.
 *
 * @param slots graphs in one cell; subgraphs take none
 * @param graphBytes of one graph on disk, with its history; 0 for no limit
 * @param queryBytes the working memory of one token on one server; 0 for the limit of the server
 * @param tenants that may create graphs in it; absent for all
 */
public record Tier(
        String name, int slots, long graphBytes, long queryBytes, Optional<List<String>> tenants) {
    private static final int TENANTS_MAX = 1_000;
    private static final int SLOTS_MAX = 1_000_000;
    public static final Tier STANDARD = new Tier("standard", 100_000, 0, 0);

    public Tier {
        Rows.checkName("tier", name);
        if (slots < 1 || slots > SLOTS_MAX || graphBytes < 0 || queryBytes < 0) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The tier '%s' must have 1 to %,d slots (graphs per cell), and its size limits must not be negative"
                            .formatted(name, SLOTS_MAX));
        }
        if (tenants.filter(all -> all.size() > TENANTS_MAX).isPresent()) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "The tier '%s' must list at most %,d tenants: open it to all tenants instead"
                            .formatted(name, TENANTS_MAX));
        }
    }

    /** A tier for all tenants. */
    public Tier(String name, int slots, long graphBytes, long queryBytes) {
        this(name, slots, graphBytes, queryBytes, Optional.empty());
    }

    public boolean isOpenTo(String tenant) {
        return tenants.map(all -> all.contains(tenant)).orElse(true);
    }
}
