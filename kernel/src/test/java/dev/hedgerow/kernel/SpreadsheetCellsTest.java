package dev.hedgerow.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SpreadsheetCellsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "=1", "+1", "-1+1", "-1\n+1", "@A", " =1", "\t=1", "\r=1", "＝1", "'=1", "'-5"
            })
    void formulaGetsAnApostropheThatCanBeRemoved(String text) {
        assertThat(SpreadsheetCells.escaped(text)).isEqualTo("'" + text);
        assertThat(SpreadsheetCells.unescaped("'" + text)).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a=1", "-5", "-0.50", "-1.0E-10", "'tis", "'"})
    void otherTextStays(String text) {
        assertThat(SpreadsheetCells.escaped(text)).isEqualTo(text);
        assertThat(SpreadsheetCells.unescaped(text)).isEqualTo(text);
    }
}
