package dev.hedgerow.dynamodb.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.dynamodb.error.ApiException;
import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.harness.Seeds;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProjectionTest {
    private static final String ITEM =
            "{'a':{'N':'1'},'m':{'M':{'x':{'S':'y'},'z':{'L':[{'N':'0'},{'N':'1'},{'N':'2'}]}}},"
                    + "'l':{'L':[{'M':{'k':{'N':'1'},'q':{'N':'2'}}},{'S':'b'}]}}";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "a|{'a':{'N':'1'}}",
                "b|{}",
                "a, b|{'a':{'N':'1'}}",
                "m.x|{'m':{'M':{'x':{'S':'y'}}}}",
                "m.z[2], m.z[0]|{'m':{'M':{'z':{'L':[{'N':'0'},{'N':'2'}]}}}}",
                "l[0].q|{'l':{'L':[{'M':{'q':{'N':'2'}}}]}}",
                "l[1], l[7]|{'l':{'L':[{'S':'b'}]}}",
                "l[7]|{}",
                "a.b|{}",
                "a[0]|{}",
                "m[0]|{}",
                "l.k|{}",
                "m.gone|{}"
            })
    void projectionHasThePartsThatAreThereAtTheirPlaces(String text, String parts) {
        Projection projection = ExpressionFixture.nothing().placeholders().projection(text);
        assertThat(ExpressionFixture.json(projection.of(ItemView.of(ExpressionFixture.item(ITEM)))))
                .isEqualTo(parts);
        var stored = StoredItem.of(ExpressionFixture.item(ITEM));
        assertThat(ExpressionFixture.json(projection.of(ItemView.of(stored)))).isEqualTo(parts);
    }

    @Test
    void pathsThatMeetAreRefused() {
        assertThatThrownBy(() -> ExpressionFixture.nothing().placeholders().projection("a.b, a"))
                .isInstanceOf(ApiException.class)
                .hasMessage(
                        "Invalid ProjectionExpression: Two document paths overlap with each other; must remove or rewrite one of these paths; path one: [a, b], path two: [a]");
        assertThatThrownBy(() ->
                        ExpressionFixture.name("#a", "a")
                                .andName("#b", "a")
                                .placeholders()
                                .projection("#a, #b"))
                .hasMessageEndingWith("path one: [a], path two: [a]");
    }

    @Test
    void everyTextIsParsedOrRefused() {
        long seed = Seeds.next();
        var random = new SplittableRandom(seed);
        String[] pieces = {
            "a",
            "b.c",
            "l[0]",
            "#n",
            ":v",
            "=",
            "<>",
            "<",
            "AND",
            "OR",
            "NOT",
            "(",
            ")",
            "((",
            ",",
            "BETWEEN",
            "IN",
            "size(",
            "contains(",
            "SET",
            "REMOVE",
            "ADD",
            "DELETE",
            "+",
            "-",
            "[",
            "]",
            ".",
            "_",
            "9",
            "\u00e9",
            "\ud83d\ude00",
            "if_not_exists(",
            "list_append(",
            "name"
        };
        int parsed = 0;
        for (int i = 0; i < 60_000; i++) {
            var text = new StringBuilder();
            for (int n = random.nextInt(1, 12); n > 0; n--) {
                text.append(pieces[random.nextInt(pieces.length)]).append(' ');
            }
            var bound =
                    ExpressionFixture.name("#n", "n").andValue(":v", "{'N':'1'}").placeholders();
            try {
                switch (random.nextInt(4)) {
                    case 0 -> bound.condition(ExpressionKind.FILTER, text.toString());
                    case 1 -> bound.update(text.toString());
                    case 2 -> bound.projection(text.toString());
                    default -> bound.keyConditions(text.toString());
                }
                parsed++;
            } catch (ApiException apiException) {
                assertThat(apiException.message()).as("seed %d: %s", seed, text).isNotEmpty();
            }
        }
        assertThat(parsed).as("seed %d", seed).isGreaterThan(100);
    }

    @Test
    void cacheOfParsedTextsIsBounded() {
        var expressions = new Expressions();
        Condition first = expressions.condition(ExpressionKind.FILTER, "a = :v");
        assertThat(expressions.condition(ExpressionKind.FILTER, "a = :v")).isSameAs(first);
        String padding = " ".repeat(4_000);
        long most = Expressions.CACHE_BYTES / (Expressions.CHARACTER_BYTES * padding.length());
        for (int i = 0; i < 5 * (most + 1); i++) {
            expressions.condition(ExpressionKind.FILTER, "a" + i + padding + "= :v");
        }
        assertThat(expressions.kept()).isBetween(1L, most + 1);
        assertThat(expressions.condition(ExpressionKind.FILTER, "a = :v")).isEqualTo(first);
    }
}
