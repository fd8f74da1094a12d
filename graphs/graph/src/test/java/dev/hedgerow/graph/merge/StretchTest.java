package dev.hedgerow.graph.merge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A list that is too long for the cache is read ahead in stretches without gaps. */
final class StretchTest {
    /** Three values of this size fit. */
    private static final long LARGE = Stretch.BYTES_MAX / 4;

    private static Iterable<Integer> following(Stretch<Integer, Long> stretch, int position) {
        return stretch.following(Optional.of(position)).orElseThrow().keySet();
    }

    @Test
    void keepsTheLowestPositionsAfterItsStart() {
        var stretch = new Stretch<Integer, Long>(Optional.of(2), size -> size);
        for (int position : new int[] {9, 7, 2, 6, 4, 1, 3, 4}) {
            stretch.add(position, () -> LARGE);
        }
        // There is room for it, but a position before it is missing.
        stretch.add(8, () -> 1L);

        assertThat(stretch.reachesEnd()).isFalse();
        assertThat(following(stretch, 2)).containsExactly(3, 4, 6);
        assertThat(following(stretch, 3)).containsExactly(4, 6);
        assertThat(following(stretch, 5)).containsExactly(6);
        assertThat(stretch.following(Optional.of(1))).isEmpty();
        assertThat(stretch.following(Optional.empty())).isEmpty();
    }

    @Test
    void shortListIsKeptWhole() {
        var stretch = new Stretch<Integer, Long>(Optional.empty(), size -> size);
        stretch.add(1, () -> LARGE);

        assertThat(stretch.reachesEnd()).isTrue();
        assertThat(stretch.following(Optional.empty()).orElseThrow()).containsOnlyKeys(1);
    }
}
