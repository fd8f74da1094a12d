package dev.hedgerow.graph;

import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.HiddenMarks;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.HiddenProperties;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/**
 * Stores the marks of {@link HiddenProperties}. They are in the catalog entry, which every request
 * reads anyway, and which stays while a graph hibernates.
 */
public final class GraphMarks {
    private static final int CHARACTERS_MAX = 50_000;

    private final Store store;
    private final Graphs graphs;
    private final HiddenMarks marks;

    public GraphMarks(Graphs graphs) {
        this.graphs = graphs;
        this.store = graphs.store();
        this.marks = graphs.hidden();
    }

    /**
     * The hidden properties of a graph. The result covers only the schema versions that exist now,
     * so call it after choosing what to read.
     */
    public HiddenProperties of(GraphId graph) {
        try (var now = store.snapshot()) {
            return marks.of(now, graph);
        }
    }

    /** What some marks hide, or would hide, in a graph. */
    public HiddenProperties resolve(Reader reader, GraphId graph, Collection<String> some) {
        return marks.of(reader, graph, List.copyOf(some));
    }

    /** Replaces the marks of a graph. Fails with LIMIT_EXCEEDED. */
    public void put(Transaction tx, GraphId graph, Collection<String> all) {
        int characters = all.stream().mapToInt(String::length).sum();
        if (characters > CHARACTERS_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "The names of a graph's hidden properties must have at most %,d characters, got %,d"
                            .formatted(CHARACTERS_MAX, characters));
        }
        CatalogEntry old = graphs.entry(tx, graph);
        var entry =
                new CatalogEntry(
                        graph,
                        old.tenant(),
                        old.name(),
                        old.created(),
                        old.actor(),
                        List.copyOf(new TreeSet<>(all)));
        if (!entry.equals(old)) {
            Graphs.encode(entry).update(tx, Graphs.graphKey(graph));
            Graphs.flagTenantIfHiding(tx, entry);
        }
    }

    public void add(Transaction tx, GraphId graph, Collection<String> more) {
        if (!more.isEmpty()) {
            var all = new TreeSet<>(graphs.entry(tx, graph).hidden());
            all.addAll(more);
            put(tx, graph, all);
        }
    }

    /** Records what a source computes, so that it is hidden whenever one of its inputs is. */
    public static void addDerivations(
            Transaction tx, GraphId graph, List<HiddenProperties.Derivation> derivations) {
        HiddenMarks.addDerivations(tx, graph, derivations);
    }

    /** Whether any graph of a tenant has had hidden properties in this cell. */
    public static boolean existIn(Reader reader, String tenant) {
        return reader.get(GraphKeys.tenantHidingFlag(tenant)).isPresent();
    }
}
