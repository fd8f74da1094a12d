package dev.hedgerow.files;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A source that reads {@linkplain RowBatch batches}, and makes single rows only on request. */
public abstract class BatchSource implements RowSource {
    private @Nullable RowBatch batch;
    private int taken;

    @Override
    public abstract Optional<Part> nextPart();

    @Override
    public final Optional<Row> next() {
        while (batch == null || taken == batch.size()) {
            Optional<Part> part = nextPart();
            if (!(part.orElse(null) instanceof RowBatch next)) {
                return part.map(Row.class::cast);
            }
            batch = next;
            taken = 0;
        }
        return Optional.of(batch.row(taken++));
    }
}
