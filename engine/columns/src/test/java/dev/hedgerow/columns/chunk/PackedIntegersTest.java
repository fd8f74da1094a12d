package dev.hedgerow.columns.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Seeds;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PackedIntegersTest {
    private static int roundTrip(int[] values) {
        ByteBuffer bytes = ChunkFormat.INTEGERS.write(values);
        int length = bytes.remaining();
        ByteBuffer exact = ByteBuffer.allocate(3 + length).position(3).slice().put(bytes).flip();
        assertThat(PackedIntegers.read(exact)).isEqualTo(values);
        assertThat(exact.remaining()).isZero();
        return length;
    }

    @Test
    void valuesAndStepsOfEveryWidthAreReadAsWritten() {
        var random = new SplittableRandom(Seeds.next());
        for (int width = 0; width <= Integer.SIZE; width++) {
            for (int count : new int[] {0, 1, 2, 127, 128, 129, random.nextInt(1_000)}) {
                int least = random.nextInt();
                int[] values =
                        random.longs(count, 0, 1L << width)
                                .mapToInt(each -> least + (int) each)
                                .toArray();
                var _ = roundTrip(values);
                Arrays.parallelPrefix(values, Integer::sum);
                var _ = roundTrip(values);
            }
        }
        var _ =
                roundTrip(
                        new int[] {Integer.MIN_VALUE, Integer.MAX_VALUE, 0, -1, Integer.MIN_VALUE});
    }

    @Test
    void smallValuesAndSmallStepsNeedFewBits() {
        assertThat(roundTrip(IntStream.range(0, 1_024).map(i -> 1_000_000 + i * 7 % 16).toArray()))
                .isLessThan(600);
        assertThat(roundTrip(IntStream.range(0, 1_024).map(i -> 1_000 * i + i % 2).toArray()))
                .isLessThan(400);
    }

    @Test
    void longsAreReadAsWritten() {
        long[] values = {
            Long.MIN_VALUE, Long.MAX_VALUE, -1, 0, 1L << 31, 1L << 32, -(1L << 31) - 1
        };
        ByteBuffer bytes = ByteBuffer.allocate(2 * PackedIntegers.bytesMax(values.length));
        PackedIntegers.writeLongs(values, bytes);
        assertThat(PackedIntegers.readLongs(bytes.flip())).isEqualTo(values);
    }
}
