package dev.hedgerow.store.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ConflictWindowTest {
    private static final Subspace SPACE = new Subspace(100, "test");

    private static boolean conflicts(ConflictWindow window, long readAt, Key key) {
        return conflicts(
                window, new Proposal.Reads(new CommitTimestamp(readAt), Set.of(key), List.of()));
    }

    private static boolean conflicts(ConflictWindow window, long readAt, KeyRange range) {
        return conflicts(
                window, new Proposal.Reads(new CommitTimestamp(readAt), Set.of(), List.of(range)));
    }

    private static boolean conflicts(ConflictWindow window, Proposal.Reads reads) {
        return window.check(new Proposal(reads, Proposal.Writes.NONE, _ -> {})).isPresent();
    }

    @Test
    void K6_conflictWindowForgetsKeysThatCannotConflict() {
        var window = new ConflictWindow(new CommitTimestamp(0), 100);
        Key key = SPACE.key("a");
        window.wrote(key, new CommitTimestamp(10));
        window.wrote(SPACE.key("b"), new CommitTimestamp(20));
        window.wrote(KeyRange.below(SPACE, Tuple.of("c")), new CommitTimestamp(15));
        window.forget(new CommitTimestamp(15));
        assertThat(window.keys()).isEqualTo(1);
        assertThat(conflicts(window, 15, key)).isFalse();
        assertThat(conflicts(window, 15, SPACE.key("b"))).isTrue();
        assertThat(conflicts(window, 14, key)).isTrue();
    }

    @Test
    void K6_transactionOlderThanTheConflictWindowRunsAgain() {
        var window = new ConflictWindow(new CommitTimestamp(5), 3);
        assertThat(conflicts(window, 4, SPACE.key(1))).as("before the start").isTrue();
        assertThat(conflicts(window, 5, SPACE.key(1))).isFalse();
        for (int i = 0; i < 4; i++) {
            window.wrote(SPACE.key(i), new CommitTimestamp(10 + i));
        }
        assertThat(conflicts(window, 9, SPACE.key(0))).as("forgotten").isTrue();
        assertThat(conflicts(window, 9, SPACE.key(99))).as("who knows").isTrue();
        assertThat(conflicts(window, 10, SPACE.key(0))).isFalse();
        assertThat(conflicts(window, 10, SPACE.key(1))).isTrue();
        assertThat(conflicts(window, 12, SPACE.key(3))).isTrue();
        assertThat(conflicts(window, 13, SPACE.key(3))).isFalse();
    }

    @Test
    void K6_keyWrittenAgainIsNotForgottenWithItsFirstWrite() {
        var window = new ConflictWindow(CommitTimestamp.ZERO, 2);
        window.wrote(SPACE.key(1), new CommitTimestamp(1));
        window.wrote(SPACE.key(1), new CommitTimestamp(2));
        window.wrote(SPACE.key(2), new CommitTimestamp(3));
        assertThat(conflicts(window, 1, SPACE.key(1))).isTrue();
        assertThat(conflicts(window, 2, SPACE.key(1))).isFalse();
        assertThat(conflicts(window, 1, KeyRange.all(SPACE))).isTrue();
        assertThat(conflicts(window, 3, KeyRange.all(SPACE))).isFalse();
    }

    @Test
    void K6_writtenRangeMeetsEveryReadInItAndIsForgottenSafely() {
        var window = new ConflictWindow(CommitTimestamp.ZERO, 100);
        var range = KeyRange.below(SPACE, Tuple.of("a"));
        window.wrote(range, new CommitTimestamp(10));
        assertThat(conflicts(window, 9, SPACE.key("a", 1))).isTrue();
        assertThat(conflicts(window, 10, SPACE.key("a", 1))).isFalse();
        assertThat(conflicts(window, 9, SPACE.key("b"))).isFalse();
        assertThat(conflicts(window, 9, KeyRange.all(SPACE))).isTrue();
        assertThat(conflicts(window, 9, KeyRange.below(SPACE, Tuple.of("b")))).isFalse();
        for (int i = 0; i < 2_000; i++) {
            window.wrote(KeyRange.single(SPACE.key("c", i)), new CommitTimestamp(11 + i));
        }
        assertThat(conflicts(window, 9, SPACE.key("a", 1))).as("forgotten").isTrue();
        assertThat(conflicts(window, 3_000, SPACE.key("a", 1))).isFalse();
    }

    @Test
    void K6_segmentsHaveTheSameConflictsAsAListOfAllWrites() {
        long seed = Seeds.next();
        System.out.println("seed " + seed);
        var random = new SplittableRandom(seed);
        var window = new ConflictWindow(CommitTimestamp.ZERO, 20_000);
        var written = new long[50_000];
        for (int stamp = 1; stamp <= 40_000; stamp++) {
            int row = random.nextInt(written.length);
            written[row] = stamp;
            window.wrote(SPACE.key(row), new CommitTimestamp(stamp));
            long read = Math.max(0, stamp - random.nextInt(15_000));
            int from = random.nextInt(written.length - 2);
            assertThat(conflicts(window, read, SPACE.key(from))).isEqualTo(written[from] > read);
            assertThat(conflicts(window, read, new KeyRange(SPACE.key(from), SPACE.key(from + 2))))
                    .isEqualTo(Math.max(written[from], written[from + 1]) > read);
        }
        Set<Key> many =
                IntStream.range(0, written.length)
                        .filter(row -> written[row] <= 30_000)
                        .mapToObj(SPACE::key)
                        .collect(Collectors.toSet());
        assertThat(
                        conflicts(
                                window,
                                new Proposal.Reads(new CommitTimestamp(30_000), many, List.of())))
                .isFalse();
        assertThat(
                        conflicts(
                                window,
                                new Proposal.Reads(new CommitTimestamp(29_000), many, List.of())))
                .isTrue();
        assertThat(window.keys()).isLessThanOrEqualTo(20_000);
        assertThat(conflicts(window, 10_000, SPACE.key("unknown"))).isTrue();
    }
}
