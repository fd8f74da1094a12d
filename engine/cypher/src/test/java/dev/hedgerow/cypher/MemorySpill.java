package dev.hedgerow.cypher;

import java.util.ArrayList;
import java.util.List;

/** Spill files in lists, which count the files that are open and the records. */
public final class MemorySpill implements SpillSpace {
    /** A threshold that even an empty table exceeds, so that every operator spills all rows. */
    public static final long ALWAYS = -8;

    private final long threshold;
    int open;
    long records;

    public MemorySpill(long threshold) {
        this.threshold = threshold;
    }

    @Override
    public long threshold() {
        return threshold;
    }

    @Override
    public RunFile create() {
        open++;
        return new RunFile() {
            private List<byte[]> run = new ArrayList<>();

            @Override
            public void add(byte[] record) {
                records++;
                run.add(record);
            }

            @Override
            public Iterable<byte[]> endRun() {
                List<byte[]> ended = run;
                run = new ArrayList<>();
                return ended;
            }

            @Override
            public void close() {
                open--;
            }
        };
    }
}
