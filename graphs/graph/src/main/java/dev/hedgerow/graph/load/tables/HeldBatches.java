package dev.hedgerow.graph.load.tables;

import dev.hedgerow.files.RowBatch;
import dev.hedgerow.graph.load.rows.LoadMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjIntConsumer;

/**
 * The tables of a first load into an open graph, which stay in memory for a hash join. Sources can
 * be read only once, so they are also what the sort-merge join gets if that is not possible.
 */
public final class HeldBatches implements AutoCloseable {
    private final List<Held> batches = new ArrayList<>();
    private final LoadMemory memory;
    private final ObjIntConsumer<RowBatch> sorter;
    private boolean holds;

    /**
     * @param file its number in the {@link SourceLocations}
     */
    public record Held(RowBatch batch, int file) {}

    /**
     * @param holds false to hold nothing
     * @param sorter gets the batches that are not held, in their order
     */
    public HeldBatches(LoadMemory memory, boolean holds, ObjIntConsumer<RowBatch> sorter) {
        this.memory = memory;
        this.holds = holds;
        this.sorter = sorter;
    }

    public void add(RowBatch batch, int file) {
        if (holds && memory.take(batch.allocatedBytes())) {
            batches.add(new Held(batch, file));
        } else {
            sort();
            sorter.accept(batch, file);
        }
    }

    /** Whether it has all batches so far. */
    public boolean holds() {
        return holds;
    }

    /** The tables of nodes, or those of relationships. */
    public List<Held> of(boolean ofEdges) {
        return batches.stream().filter(each -> each.batch().isOfEdges() == ofEdges).toList();
    }

    public int rows(boolean ofEdges) {
        return of(ofEdges).stream().mapToInt(each -> each.batch().size()).sum();
    }

    /** Passes these and all later batches to the sorter. */
    public void sort() {
        batches.forEach(each -> sorter.accept(each.batch(), each.file()));
        close();
    }

    @Override
    public void close() {
        holds = false;
        batches.clear();
        memory.close();
    }
}
