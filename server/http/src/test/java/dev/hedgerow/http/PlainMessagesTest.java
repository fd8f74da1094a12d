package dev.hedgerow.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.core.route.PlainMessages;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PlainMessagesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    It must expire: set its lifetime, as in --valid 30d | It must expire: set its lifetime
                    Too slow. Allow more time (timeoutMs, or --timeout), or read less. | Too slow. Allow more time, or read less.
                    It has changed. Read it: 'show' prints --if-version. Over REST, send 'ifFrom' | It has changed. Read it.
                    It is older. Choose a later backup, or pass --allow-erased | It is older. Choose a later backup
                    """)
    void adviceForOtherClientsIsLeftOut(String message, String plain) {
        assertThat(PlainMessages.of(message)).isEqualTo(plain);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Invalid pattern: (a)--(b) -- and (a)--friend",
                "Town[3]: the value '--force' is too long; shorten it",
                "--all-rows must be given for one graph"
            })
    void valuesAndTheFailureItselfStay(String message) {
        assertThat(PlainMessages.of(message)).isEqualTo(message);
    }

    @Test
    void violationKeepsItsProblem() {
        var failure =
                HedgerowException.refused(
                        Failure.ROWS_INVALID,
                        "A row is invalid",
                        List.of(new Violation("a.csv:2", "it is short", "add --pad-short-rows")));

        assertThat(PlainMessages.of(failure).violations())
                .containsExactly(new Violation("a.csv:2", "it is short", ""));
    }
}
