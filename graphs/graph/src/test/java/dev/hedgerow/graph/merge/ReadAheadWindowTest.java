package dev.hedgerow.graph.merge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A list that is too long for the cache is read ahead in windows without gaps. */
final class ReadAheadWindowTest {
    /** Three values of this size fit. */
    private static final long LARGE = ReadAheadWindow.BYTES_MAX / 4;

    private static Iterable<Integer> following(
            ReadAheadWindow<Integer, Long> window, int position) {
        return window.following(Optional.of(position)).orElseThrow().keySet();
    }

    @Test
    void keepsTheLowestPositionsAfterItsStart() {
        var window = new ReadAheadWindow<Integer, Long>(Optional.of(2), size -> size);
        for (int position : new int[] {9, 7, 2, 6, 4, 1, 3, 4}) {
            window.add(position, () -> LARGE);
        }
        // There is room for it, but a position before it is missing.
        window.add(8, () -> 1L);

        assertThat(window.reachesEnd()).isFalse();
        assertThat(following(window, 2)).containsExactly(3, 4, 6);
        assertThat(following(window, 3)).containsExactly(4, 6);
        assertThat(following(window, 5)).containsExactly(6);
        assertThat(window.following(Optional.of(1))).isEmpty();
        assertThat(window.following(Optional.empty())).isEmpty();
    }

    @Test
    void shortListIsKeptWhole() {
        var window = new ReadAheadWindow<Integer, Long>(Optional.empty(), size -> size);
        window.add(1, () -> LARGE);

        assertThat(window.reachesEnd()).isTrue();
        assertThat(window.following(Optional.empty()).orElseThrow()).containsOnlyKeys(1);
    }
}
