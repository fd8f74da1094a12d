package dev.hedgerow.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class QuestionTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    What did her son eat? | son eat
                    When will Will come? | Will come
                    Who is he? | Who is he
                    """)
    void stopWordsGoOnlyIfOthersRemain(String text, String words) {
        assertThat(Question.of(text).words()).isEqualTo(words);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    on 7th of May, 2023 | 2023-05-07
                    between May 7, 2023 and June 2023 | 2023-05-07 2023-06
                    since 2023-05-07 | 2023-05-07
                    in 2023 | 2023
                    in November | 2025-11 2026-11
                    May I use port 2049 on 31 June 2023? | ''
                    """)
    void datesAreRead(String text, String periods) {
        assertThat(
                        String.join(
                                " ",
                                Question.of(text).periods(LocalDate.of(2026, 3, 1)).stream()
                                        .map(Period::text)
                                        .toList()))
                .isEqualTo(periods);
    }

    @Test
    @Timeout(10)
    void punctuationTakesLinearTime() {
        String text = ".".repeat(1_000) + "a b" + " It".repeat(325);
        for (int i = 0; i < 100; i++) {
            assertThat(Question.of(text).words()).isEqualTo("b It");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"2026-13", "2026-03-07/2026-03-01", "26-03-01", "2026-03T10:00", "March"})
    void periodThatDoesNotExistIsRejected(String text) {
        assertThat(Period.parse(text)).isEmpty();
    }
}
