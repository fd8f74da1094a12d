package dev.hedgerow.columns.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Seeds;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class RowSetTest {
    private final long seed = Seeds.next();

    @Test
    void rowsAscendAndCountOnce() {
        var random = new Random(seed);
        var rows = new RowSet();
        var model = new TreeSet<Integer>();
        for (int i = 0; i < 1_000; i++) {
            int row = random.nextInt(Integer.MAX_VALUE) >> random.nextInt(Integer.SIZE);
            rows.add(row);
            model.add(row);
        }

        assertThat(rows.stream()).as("-Dseed=%d", seed).containsExactlyElementsOf(model);
        assertThat(rows.size()).isEqualTo(model.size());
    }
}
