package dev.hedgerow.database.host;

import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.Erasure;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.MaterializationLocks;
import dev.hedgerow.query.Releases;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The {@link GraphPart}s of this process. The store records their names as {@code ("part", name)}
 * in subspace 20, so that a process with fewer parts knows that it cannot remove a graph
 * completely.
 */
public final class GraphParts {
    private static final Subspace SERVICE = new Subspace(20, "service");

    private final Store store;
    private volatile List<GraphPart> all;
    private volatile List<String> absent = List.of();

    GraphParts(Store store) {
        this.store = store;
        all = List.of(new ReleaseRows(store), new CopyRows());
    }

    private record ReleaseRows(Store store) implements GraphPart {
        @Override
        public String name() {
            return "releases";
        }

        @Override
        public List<KeyRange> keys(GraphId graph) {
            return Releases.keys(graph);
        }

        @Override
        public List<Graphs.Attachment> attachments() {
            return Releases.attachments();
        }

        @Override
        public long redact(GraphId graph, Erasure.Mentions mentions, CommitTimestamp upTo) {
            return new TextEraser(store, upTo).redact(Releases.texts(graph), mentions.texts());
        }

        @Override
        public List<Omission> replaced(Transaction tx, CatalogEntry graph, GraphId successor) {
            return MaterializationLocks.inherit(tx, graph.id(), successor).stream()
                    .map(holder ->
                            new Omission(
                                    "lock",
                                    "'%s' no longer holds the materialization lock: acquire it again"
                                            .formatted(holder)))
                    .toList();
        }
    }

    private record CopyRows() implements GraphPart {
        @Override
        public String name() {
            return "copies";
        }

        @Override
        public List<KeyRange> keys(GraphId graph) {
            return List.of(Copies.keys(graph), GraphReplacement.keys(graph));
        }

        @Override
        public List<Omission> replaced(Transaction tx, CatalogEntry graph, GraphId successor) {
            Copies.inherit(tx, graph.id(), successor);
            return List.of();
        }
    }

    /** Adds the parts of the features, once, before the database serves. */
    public void install(List<GraphPart> features) {
        all = Stream.concat(features.stream(), all.stream()).toList();
        List<String> names = all.stream().map(GraphPart::name).toList();
        absent =
                store.transact(tx -> {
                    List<String> known = recorded(tx);
                    names.stream()
                            .filter(name -> !known.contains(name))
                            .forEach(name -> tx.put(SERVICE.key("part", name), Tuple.of()));
                    return known.stream().filter(name -> !names.contains(name)).toList();
                });
    }

    /** The names of the parts of all processes that have opened the store. */
    public static List<String> recorded(Reader reader) {
        var names = new ArrayList<String>();
        reader.stream(KeyRange.below(SERVICE, Tuple.of("part")))
                .forEach(row -> names.add(row.key().tuple().string(1)));
        return names;
    }

    /** In the order of their installation, which is that of their states in a move. */
    public List<GraphPart> all() {
        return all;
    }

    /** The {@link GraphPart#keys} of all parts. */
    public List<KeyRange> keys(GraphId graph) {
        return all.stream().flatMap(part -> part.keys(graph).stream()).toList();
    }

    public List<Graphs.Attachment> attachments() {
        return all.stream().flatMap(part -> part.attachments().stream()).toList();
    }

    boolean areComplete() {
        return absent.isEmpty();
    }

    /**
     * @param action such as {@code delete a graph}
     * @throws HedgerowException WRONG_STATE if the store can have rows of a part that is absent
     */
    public void requireComplete(String action) {
        if (!areComplete()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    ("Cannot %s in embedded mode: a server has used this directory and may have stored data"
                                    + " about the graph (%s). Start a server with 'hedgerow up'")
                            .formatted(action, String.join(", ", absent)));
        }
    }
}
