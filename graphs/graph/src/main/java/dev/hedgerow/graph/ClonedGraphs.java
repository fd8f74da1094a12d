package dev.hedgerow.graph;

import java.util.function.Consumer;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.branch.Ownership;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Reader;
import java.util.Set;
import java.util.Optional;
import java.util.List;
import java.util.function.Supplier;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.kernel.CommitTimestamp;
import java.util.stream.Stream;
import dev.hedgerow.store.Tuple;
import java.util.Map;
import dev.hedgerow.graph.storage.OriginIndex;
import dev.hedgerow.graph.storage.Replay;

/** What a graph needs to be the clone of another one: a main that only pulls change, and the origin's commit ids. */
public final class ClonedGraphs {
private ClonedGraphs() {}

/**
 * Reserves all of main for pulls, and forgets the commit ids of earlier ones.
 */
public static void begin(Transaction tx, GraphId graph) {
Ownership.write(tx, graph, Map.of(Ownership.ALL, Set.of()));
tx.put(OriginIndex.generation(graph), Tuple.of(tx.stamp()));
}

/** Makes a clone an ordinary graph. */
public static void end(Transaction tx, GraphId graph) {
Ownership.write(tx, graph, Map.of());
tx.delete(OriginIndex.generation(graph));
}

/**
 * Runs the writes that repeat a commit of the origin. They retire no ids, because the origin lists those as rows.
 *
 * @param inCommit joins the transaction of the commit on main, if there is one
 */
public static <T> T replay(CommitTimestamp origin, Consumer<Transaction> inCommit, Supplier<T> writes) {
return new Replay(origin).during(() -> Ownership.asOwner(inCommit, writes));
}

/** Records that main has the state of an origin's commit after this transaction. */
public static void reached(Transaction tx, GraphId graph, CommitTimestamp origin) {
tx.put(OriginIndex.of(tx, graph).orElseThrow().key(origin), Tuple.of());
}

/**
 * The first local commit of a clone that contains a commit of its origin; empty for another graph.
 *
 * @throws HedgerowException BEHIND if it has not been pulled
 */
public static Optional<CommitTimestamp> localCommit(Reader now, Graph graph, CommitTimestamp origin) {
return OriginIndex.of(now, graph.id()).map(index -> index.ceiling(origin).orElseThrow(() -> HedgerowException.of(Failure.BEHIND,
"The clone '%s' has not pulled the commit %s of its origin: try again, or ask the origin".formatted(graph.entry().name(), origin))))
.map(at -> graph.commit(new ViewAddress.AtTimestamp(Branch.MAIN, at)));
}

/** The names of the first branches besides main, and of the first tags. */
public static List<String> localNames(Reader reader, GraphId graph, int limit) {
return Stream.of(GraphKeys.branches(graph), GraphKeys.tags(graph)).flatMap(keys -> reader.scan(keys, limit + 1, Reader.Direction.ASCENDING).stream())
.map(row -> row.key().tuple().string(2)).filter(name -> !name.equals(Branch.MAIN)).limit(limit).toList();
}
}
