package dev.hedgerow.graph.merge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.graph.Counts;
import dev.hedgerow.store.Key;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A difference that is too long for the cache is read ahead in stretches without gaps. */
final class ReadAheadTest {
    /** Three such keys fit. */
    private static Key key(int number) {
        var bytes = new byte[(int) (ReadAhead.BYTES_MAX / 4)];
        bytes[0] = (byte) number;
        return Key.wrap(bytes);
    }

    private static Iterable<Integer> following(ReadAhead ahead, int number) {
        return ahead.following(Optional.of(key(number))).orElseThrow().stream()
                .map(key -> (int) key.bytes()[0])
                .toList();
    }

    @Test
    void keepsTheLowestPositionsAfterItsStart() {
        var builder = new ReadAhead.Builder(Optional.of(key(2)));
        for (int number : new int[] {9, 7, 2, 6, 4, 1, 3}) {
            builder.add(key(number));
        }
        // There is room for it, but a position before it is missing.
        builder.add(Key.wrap(new byte[] {8}));
        ReadAhead ahead = builder.build(Counts.NONE, true);

        assertThat(ahead.reachesEnd()).isFalse();
        assertThat(following(ahead, 2)).containsExactly(3, 4, 6);
        assertThat(following(ahead, 3)).containsExactly(4, 6);
        assertThat(following(ahead, 5)).containsExactly(6);
        assertThat(ahead.following(Optional.of(key(1))).isPresent()).isFalse();
        assertThat(ahead.following(Optional.empty()).isPresent()).isFalse();
    }

    @Test
    void incompleteComparisonHasNoEnd() {
        var builder = new ReadAhead.Builder(Optional.empty());
        builder.add(key(1));

        assertThat(builder.build(Counts.NONE, true).reachesEnd()).isTrue();
        assertThat(builder.build(Counts.NONE, false).reachesEnd()).isFalse();
    }
}
