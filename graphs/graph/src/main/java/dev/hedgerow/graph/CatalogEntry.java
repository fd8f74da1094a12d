package dev.hedgerow.graph;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import java.util.List;

/**
 * A graph in the catalog.
 *
 * @param name unique in its tenant
 * @param created the commit that created it, the first of main
 * @param actor who created it
 * @param hidden the marks that hide properties, such as {@code Person.salary}
 */
public record CatalogEntry(
        GraphId id,
        String tenant,
        String name,
        CommitTimestamp created,
        String actor,
        List<String> hidden) {}
