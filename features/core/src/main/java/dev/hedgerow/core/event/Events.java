package dev.hedgerow.core.event;

import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Transaction;
import java.util.Map;
import java.util.Optional;

/**
 * Where features announce what has happened. An event is delivered if, and only if, its transaction
 * commits. It has ids, names and error codes, but no free text, which could quote rows.
 */
public interface Events {
    /** An event of a graph. A deleted graph has none. */
    void emit(Transaction tx, GraphId graph, EventType type, Map<String, String> data);

    /** An event of a tenant. */
    void emit(
            Transaction tx,
            String tenant,
            Optional<CatalogEntry> graph,
            EventType type,
            Map<String, String> data);
}
