package dev.hedgerow.cypher.execution;

import dev.hedgerow.kernel.Clock;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Counts the rows and measures the time of each step of one execution. */
public final class Profile {
    private final Clock clock;
    private final IdentityHashMap<Step, Measurement> measurements = new IdentityHashMap<>();

    public Profile(Clock clock) {
        this.clock = clock;
    }

    /** The figures of a step, with the time of the steps that it read from. */
    public static final class Measurement {
        private final Set<String> remarks = new TreeSet<>();
        private long rows;
        private long nanos;

        Set<String> remarks() {
            return remarks;
        }

        public long rows() {
            return rows;
        }

        public long nanos() {
            return nanos;
        }
    }

    /** The figures of a step; those of a subquery are the sum of all its runs. */
    public Measurement of(Step step) {
        return measurements.computeIfAbsent(step, _ -> new Measurement());
    }

    /** An operator that is measured. */
    Operator measured(Step step, Operator operator) {
        Measurement measurement = of(step);
        return new Operator() {
            @Override
            public void open() {
                long begun = clock.nanos();
                operator.open();
                measurement.nanos += clock.nanos() - begun;
            }

            @Override
            public @Nullable Batch next() {
                long begun = clock.nanos();
                Batch batch = operator.next();
                measurement.nanos += clock.nanos() - begun;
                measurement.rows += batch == null ? 0 : batch.size();
                return batch;
            }
        };
    }
}
