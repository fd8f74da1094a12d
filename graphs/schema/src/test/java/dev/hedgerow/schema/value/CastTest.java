package dev.hedgerow.schema.value;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.Values;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Conversions without an expression, compared with the safe casts of Apache Arrow. */
class CastTest {
    private static Property property(String type) {
        return Schemas.parse("t.pg", "node T { v: %s }".formatted(type))
                .node(1)
                .properties()
                .getFirst();
    }

    private static String text(Values.Outcome outcome) {
        return outcome instanceof Values.Typed(Object value)
                ? String.valueOf(Values.toJson(value, false))
                : "!";
    }

    @ParameterizedTest
    @CsvFileSource(resources = "arrow-casts.csv", delimiter = ';')
    void castAgreesWithArrow(
            String from, String value, String to, String arrow, @Nullable String ours) {
        var typed = (Values.Typed) Values.typed(property(from), value, "");
        String expected = ours == null ? arrow : ours;

        assertThat(text(Values.cast(property(to), Objects.requireNonNull(typed.value()), "")))
                .isEqualTo(
                        expected.equals("!")
                                ? expected
                                : text(Values.typed(property(to), expected, "")));
    }
}
