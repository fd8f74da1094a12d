package dev.hedgerow.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.simulation.SetChecker.Addition;
import dev.hedgerow.simulation.SetChecker.Content;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class SetCheckerTest {
    private static final List<Addition> ACKNOWLEDGED = List.of(new Addition(7, 3, 6));
    private static final List<Addition> UNKNOWN =
            List.of(new Addition(7, 3, RegisterOperation.NEVER));

    private static Content read(long begin, Long... values) {
        return new Content(Set.of(values), begin, begin + 1);
    }

    @Test
    void acknowledgedValueIsInLaterReads() {
        SetChecker.check(ACKNOWLEDGED, List.of(read(4), read(7, 7L)));
        assertThatThrownBy(() -> SetChecker.check(ACKNOWLEDGED, List.of(read(7))))
                .hasMessageContaining("7 is in the set since 6");
    }

    @Test
    void unknownValueCanAppearAndThenStays() {
        SetChecker.check(UNKNOWN, List.of(read(7), read(9, 7L)));
        assertThatThrownBy(() -> SetChecker.check(UNKNOWN, List.of(read(7, 7L), read(9))))
                .hasMessageContaining("7 is in the set since 8");
    }

    @Test
    void valueNeedsAnEarlierAddition() {
        assertThatThrownBy(() -> SetChecker.check(UNKNOWN, List.of(read(1, 7L))))
                .hasMessageContaining("7 was not added");
        assertThatThrownBy(() -> SetChecker.check(UNKNOWN, List.of(read(9, 8L))))
                .hasMessageContaining("8 was not added");
    }
}
