package dev.hedgerow.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Timeout.ThreadMode.SEPARATE_THREAD;

import dev.hedgerow.imports.column.LongSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class LongSetTest {
    @Test
    @Timeout(value = 20, threadMode = SEPARATE_THREAD)
    void hashesWithEqualLowBitsTakeLinearTime() {
        int count = 1 << 19;
        var set = new LongSet();
        for (long i = 0; i < count; i++) {
            var _ = set.add(i << Integer.SIZE);
        }
        assertThat(set.size()).isEqualTo(count);
    }
}
