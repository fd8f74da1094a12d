package dev.hedgerow.store.sort;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.disk.SortBuffer;
import dev.hedgerow.harness.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class SortBufferTest {
    private final long seed = Seeds.next();

    private void assertSortsLikeASort(List<byte[]> keys) {
        var sortBuffer = new SortBuffer(1 << 20);
        var expected = new ArrayList<List<Object>>();
        for (int i = 0; i < keys.size(); i++) {
            byte[] value = {(byte) i, (byte) (i >> 8)};
            assertThat(sortBuffer.add(keys.get(i), value)).isTrue();
            expected.add(List.of(keys.get(i), value));
        }
        expected.sort(
                (a, b) -> Arrays.compareUnsigned((byte[]) a.getFirst(), (byte[]) b.getFirst()));
        sortBuffer.sort();
        var found = new ArrayList<List<Object>>();
        sortBuffer
                .iterator()
                .forEachRemaining(each -> found.add(List.of(each.key(), each.value())));
        assertThat(found.stream().map(SortBufferTest::text))
                .as("-Dseed=%d", seed)
                .isEqualTo(expected.stream().map(SortBufferTest::text).toList());
    }

    private static String text(List<Object> record) {
        return Arrays.toString((byte[]) record.getFirst())
                + Arrays.toString((byte[]) record.getLast());
    }

    private static List<byte[]> keys(Random random, int count, int lengthMax, int byteMax) {
        var keys = new ArrayList<byte[]>();
        for (int i = 0; i < count; i++) {
            var key = new byte[random.nextInt(lengthMax + 1)];
            for (int at = 0; at < key.length; at++) {
                key[at] = (byte) random.nextInt(-byteMax, byteMax + 1);
            }
            keys.add(key);
        }
        return keys;
    }

    @Test
    void keysThatShareAPrefixOrAreEqualAreSortedStably() {
        var random = new Random(seed);
        for (int round = 0; round < 40; round++) {
            assertSortsLikeASort(keys(random, random.nextInt(500), 3, 1));
            assertSortsLikeASort(keys(random, random.nextInt(500), 30, 1));
            assertSortsLikeASort(keys(random, random.nextInt(500), 20, 127));
        }
    }

    @Test
    void thousandsOfKeysAreSortedStably() {
        var random = new Random(seed);
        assertSortsLikeASort(keys(random, 20_000, 3, 1));
        assertSortsLikeASort(keys(random, 20_000, 20, 127));
    }

    @Test
    void zerosOfDifferentLengthAreSorted() {
        var keys = new ArrayList<byte[]>();
        for (int length = 200; length >= 0; length--) {
            keys.add(new byte[length]);
            keys.add(new byte[length]);
        }
        assertSortsLikeASort(keys);
    }

    @Test
    void emptyBufferAcceptsARecordAboveItsCapacity() {
        var sortBuffer = new SortBuffer(100);
        assertThat(sortBuffer.add(new byte[1], new byte[1000])).isTrue();
        assertThat(sortBuffer.add(new byte[1], new byte[1])).isFalse();
        sortBuffer.clear();
        assertThat(sortBuffer.add(new byte[1], new byte[1])).isTrue();
        assertThat(sortBuffer.add(new byte[1], new byte[100])).isFalse();
    }
}
