package dev.hedgerow.columns.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.columns.chunk.ChunkLedger;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.HashKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class KeyIndexTest {
    private static final HashKey SECRET = new HashKey(0, 0);

    private final long seed = Seeds.next();
    private final Random random = new Random(seed);

    private record Version(KeyIndex index, BitSet rows) {}

    @Test
    void versionsKeepTheirKeysWhileOthersGrowFromThem() {
        int[] hashes = random.ints(10_000).toArray();
        var all =
                new ArrayList<>(List.of(new Version(KeyIndex.of(SECRET, hashes, 0), new BitSet())));
        for (int step = 0; step < 60; step++) {
            Version old = all.get(Math.max(0, all.size() - 1 - random.nextInt(3)));
            KeyIndex.Editor editor = old.index().edit();
            var rows = (BitSet) old.rows().clone();
            for (int left = random.nextInt(1_000); left > 0; left--) {
                int row = random.nextInt(hashes.length);
                if (rows.get(row)) {
                    editor.remove(hashes[row], row);
                } else {
                    editor.add(hashes[row], row);
                }
                rows.flip(row);
            }
            all.add(new Version(editor.build(), rows));
        }

        for (Version each : all) {
            var found = new BitSet();
            for (int hash : hashes) {
                Arrays.stream(each.index().candidates(hash))
                        .mapToInt(entry -> KeyIndex.row(entry, hash))
                        .filter(row -> row >= 0)
                        .forEach(found::set);
            }
            assertThat(found).as("-Dseed=%d", seed).isEqualTo(each.rows());
        }
    }

    @Test
    void newKeyCopiesLittleOfALargeIndex() {
        int rows = 1 << 20;
        KeyIndex index = KeyIndex.of(SECRET, random.ints(rows).toArray(), rows);
        var ledger = new ChunkLedger();
        var _ = ledger.add(index::measure);
        long before = ledger.bytes();

        var _ = ledger.add(index.edit().build()::measure);
        assertThat(ledger.bytes()).isEqualTo(before);

        KeyIndex.Editor editor = index.edit();
        editor.add(random.nextInt(), rows);
        var _ = ledger.add(editor.build()::measure);
        assertThat(before).isGreaterThan((long) Long.BYTES * rows);
        assertThat(ledger.bytes() - before).isBetween(1L, 1_500L);
    }
}
