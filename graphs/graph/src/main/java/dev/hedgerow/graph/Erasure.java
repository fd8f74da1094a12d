package dev.hedgerow.graph;

import dev.hedgerow.files.Row;
import dev.hedgerow.graph.erase.ErasedNodeGuard;
import dev.hedgerow.graph.erase.Eraser;
import dev.hedgerow.graph.erase.Subject;
import dev.hedgerow.graph.erase.Traces;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * Removes rows, their earlier values, a selection of nodes, or dropped types and properties, from
 * every commit of every branch of a graph, regardless of retention and protections. The caller
 * plans the erasure in a transaction, and then calls {@link #run}, {@link #finish} and {@link
 * Store.Versions#purge}, with no other erasure or schema change of the graph in between. Each call
 * can be repeated after a crash.
 */
public final class Erasure {
    private final GraphContext graph;
    private final Eraser eraser;

    Erasure(GraphContext graph, String id) {
        this.graph = graph;
        eraser = new Eraser(graph, id);
    }

    /**
     * Plans the erasure of rows. They need not exist any more.
     *
     * @return a description without the keys
     * @throws HedgerowException INVALID_REQUEST if no schema version has such a key or property
     */
    public String plan(Transaction tx, RowSelection rows) {
        return eraser.plan(tx, rows);
    }

    /**
     * Lists what such an erasure would remove, and changes nothing.
     *
     * @param otherTexts passes texts from outside of the graph, which are searched too
     */
    public ErasurePreview preview(RowSelection rows, Consumer<Consumer<String>> otherTexts) {
        return eraser.preview(rows, otherTexts);
    }

    /** Whether there is anything to erase. If not, {@link #abandon} replaces the further steps. */
    public boolean search(LongConsumer progress, Consumer<String> waiting) {
        return eraser.subject()
                .map(subject -> eraser.search(subject, progress, waiting))
                .orElse(true);
    }

    /**
     * Whether it erases a {@link NodeSelection}. Texts can {@linkplain #mentions mention} such
     * nodes even if no row is left.
     */
    public boolean isOfSelection() {
        return eraser.subject().flatMap(Subject::batch).isPresent();
    }

    /**
     * Deletes the plan, and changes no commit.
     *
     * @param upTo from {@link Store.Versions#settle}
     * @return the number of earlier erased nodes that may now {@linkplain RowSelection#mayReturn
     *     return}
     */
    public long abandon(Transaction tx, CommitTimestamp upTo) {
        return eraser.abandon(tx, upTo);
    }

    /**
     * Plans the erasure of the nodes that {@link #run} finds, with their relationships.
     *
     * @param description for the log, so it must not contain the value
     * @param words texts that contain one of them are erased too
     * @return the description
     */
    public String plan(
            Transaction tx, String description, NodeSelection nodes, List<String> words) {
        return eraser.plan(tx, Subject.of(description, nodes, words));
    }

    /**
     * Plans the erasure of the types and properties that a schema change drops, with their values
     * from before conversions and changes of the key.
     *
     * @return a description; empty if the steps drop nothing
     * @throws HedgerowException SCHEMA_INVALID with the {@link #obstacles}
     */
    public Optional<String> plan(Transaction tx, String branch, List<SchemaStep> steps) {
        return eraser.plan(tx, branch, steps);
    }

    /**
     * Lists why such an erasure would be rejected: other branches have the values, or they were a
     * key.
     */
    public List<Violation> obstacles(Reader reader, String branch, List<SchemaStep> steps) {
        return eraser.obstacles(reader, branch, steps);
    }

    /**
     * Checks that no branch has the dropped parts. This must succeed once before {@link #run}.
     *
     * @throws HedgerowException SCHEMA_INVALID if a branch has them, for example because the schema
     *     change has failed
     */
    public void check(Reader reader) {
        eraser.check(reader);
    }

    /**
     * Erases rows, index entries and log entries. A node is first deleted from each branch by an
     * ordinary commit.
     *
     * @param progress receives the number of versions that the current pass has read
     * @param waiting as in {@link Store.Versions}
     * @return sentences about what could not be reached
     * @throws HedgerowException ROWS_INVALID if the schema of a branch does not allow the deletion
     *     of the node; LOCKED while a bulk load writes to the graph
     */
    public List<String> run(String actor, LongConsumer progress, Consumer<String> waiting) {
        eraser.subject().ifPresent(subject -> eraser.run(subject, actor, progress, waiting));
        return eraser.subject().map(Subject::notes).orElse(List.of());
    }

    /**
     * Recognizes the erased data outside of the graph.
     *
     * @param conflicts accepts the ids of merge conflicts that can concern the erased data
     * @param texts accepts texts that have a key, name or unique value of the node as a word
     */
    public record Mentions(Predicate<String> conflicts, Predicate<String> texts) {}

    /**
     * Returns predicates that are valid after {@link #run}, and accept nothing after {@link
     * #finish}.
     */
    public Mentions mentions() {
        Optional<Traces> traces = eraser.subject().map(eraser::traces);
        return traces.map(each ->
                        new Mentions(
                                id -> !each.hasAllNodes() || each.isInConflict(id),
                                each::isNamedIn))
                .orElse(new Mentions(_ -> false, _ -> false));
    }

    /**
     * Records the erasure in the log of main, and deletes the record of its subject.
     *
     * @param upTo from {@link Store.Versions#settle}, after {@link #run}
     * @return the numbers of removed versions by kind
     */
    public Map<String, Long> finish(Transaction tx, String actor, CommitTimestamp upTo) {
        return eraser.finish(tx, actor, upTo);
    }

    /**
     * Wraps the rows in an iterator that fails with ROWS_INVALID at a row that would create an
     * erased node again.
     */
    public Iterator<Row> withoutErased(String branch, Iterator<Row> rows) {
        return ErasedNodeGuard.wrap(graph, branch, rows);
    }
}
