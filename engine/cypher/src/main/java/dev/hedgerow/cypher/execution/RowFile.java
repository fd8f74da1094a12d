package dev.hedgerow.cypher.execution;

import dev.hedgerow.cypher.SpillSpace;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.Reservation;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Runs of rows in a spill file, which exists from the first row until {@link #clear} or the end of
 * the query.
 */
public final class RowFile {
    private final Budget budget;
    private final Reservation memory;
    private SpillSpace.@Nullable RunFile file;
    private RowCodec codec;

    public RowFile(Execution execution) {
        this.budget = execution.budget();
        this.memory = new Reservation(budget);
        this.codec = new RowCodec(memory);
        execution.onEnd(this::clear);
    }

    /** Writes rows, and returns them for any number of reads. */
    public Iterable<@Nullable Object[]> write(Iterator<@Nullable Object[]> rows) {
        SpillSpace.RunFile open = file == null ? budget.spillSpace().create() : file;
        file = open;
        while (rows.hasNext()) {
            open.add(codec.encode(rows.next()));
        }
        Iterable<byte[]> run = open.endRun();
        return () ->
                new Iterator<>() {
                    private final Iterator<byte[]> records = run.iterator();

                    @Override
                    public boolean hasNext() {
                        return records.hasNext();
                    }

                    @Override
                    public @Nullable Object[] next() {
                        budget.step(4);
                        return codec.decode(records.next());
                    }
                };
    }

    /** Deletes all runs. */
    public void clear() {
        if (file != null) {
            file.close();
            file = null;
            memory.clear();
            codec = new RowCodec(memory);
        }
    }
}
