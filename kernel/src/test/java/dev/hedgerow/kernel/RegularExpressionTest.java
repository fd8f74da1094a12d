package dev.hedgerow.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class RegularExpressionTest {
    private static final List<String> ATOMS =
            List.of(
                    "a",
                    "b",
                    "A",
                    "é",
                    "É",
                    "k",
                    "ß",
                    "😀",
                    ".",
                    "\\s",
                    "\\S",
                    "\\w",
                    "\\W",
                    "\\d",
                    "\\h",
                    "\\v",
                    "\\n",
                    "\\b",
                    "\\B",
                    "^",
                    "$",
                    "\\z",
                    "\\Z",
                    "\\A",
                    "[ab]",
                    "[^a]",
                    "[a-z&&[^b]]",
                    "[[:alpha:]]",
                    "[]a]",
                    "[^]a]",
                    "[à-ü]",
                    "[\\s\\d]",
                    "\\p{L}",
                    "\\p{Lu}",
                    "\\P{Alpha}",
                    "\\p{IsGreek}",
                    "\\Q.*\\E",
                    "\\x41",
                    "\\x{1F600}",
                    "\\0141",
                    "\\.",
                    "]",
                    "}",
                    "-");
    private static final List<String> CHARACTERS =
            List.of(
                    "a", "a", "b", "A", "é", "É", "K", "\u212a", "ß", "λ", "1", " ", "\n", "\r",
                    "\u000b", "\u2028", "\u0301", ":", "]", ".", "*", "😀");

    private static RegularExpression of(String pattern) {
        return RegularExpression.of(pattern, _ -> {});
    }

    private static String one(Random random, List<String> options) {
        return options.get(random.nextInt(options.size()));
    }

    private static String pattern(Random random, int depth) {
        var pattern =
                new StringBuilder(
                        random.nextInt(5) > 0
                                ? ""
                                : one(
                                        random,
                                        List.of("(?i)", "(?iu)", "(?s)", "(?m)", "(?U)", "(?-i)")));
        for (int i = random.nextInt(3); i >= 0; i--) {
            pattern.append(
                    depth > 0 && random.nextInt(4) == 0
                            ? one(random, List.of("(", "(?:", "(?i:"))
                                    + pattern(random, depth - 1)
                                    + ")"
                            : one(random, ATOMS));
            pattern.append(
                    one(random, List.of("", "", "", "*", "+", "?", "*?", "{2}", "{0,2}", "|")));
        }
        return pattern.toString();
    }

    @Test
    void countedGroupThatCanBeEmptyAtAnAnchorIsRejected() {
        assertThat(Pattern.matches("(^a?){2}", "a")).isFalse();
        assertThatThrownBy(() -> of("(^a?){2}").matches("a", _ -> {}))
                .hasMessageContaining("move the anchor");
        assertThat(of("^(a?){2}").matches("a", _ -> {})).isTrue();
    }

    @Test
    void answerIsThatOfJavaOrARejection() {
        long seed = Seeds.next();

        var random = new Random(seed);
        int asked = 0;
        int answered = 0;
        for (int i = Scale.of(10_000); i > 0; i--) {
            String pattern = pattern(random, 2);
            if (pattern.contains("(?U)") && (pattern.contains("\\b") || pattern.contains("\\B"))) {
                continue;
            }
            Pattern java = Pattern.compile(pattern);
            RegularExpression ours = of(pattern);
            for (int j = 0; j < 20; j++, asked++) {
                String text =
                        Stream.generate(() -> one(random, CHARACTERS))
                                .limit(random.nextInt(4))
                                .collect(Collectors.joining());
                try {
                    assertThat(ours.matches(text, _ -> {}))
                            .as("%s on %s", pattern, text)
                            .isEqualTo(java.matcher(text).matches());
                    answered++;
                    // Java also finds an empty match between the halves of a surrogate pair
                    if (!text.contains("😀")) {
                        assertThat(ours.replace(text, "<$0>", _ -> {}, _ -> {}))
                                .as("%s on %s", pattern, text)
                                .isEqualTo(java.matcher(text).replaceAll("<$0>"));
                    }
                } catch (IllegalArgumentException e) {
                    assertThat(e).hasMessageMatching(".*(ambiguous|empty|combining marks).*");
                }
            }
        }
        assertThat(answered).isGreaterThan(asked * 9 / 10);
    }

    @Test
    void unsupportedAndHugePatternsAreRejected() {
        for (String pattern :
                List.of(
                        "(a)\\1",
                        "(?=a)a",
                        "(?<!a)b",
                        "(?>a)",
                        "a++",
                        "(?x)a b",
                        "(?U)\\b",
                        "\\R",
                        "\\p{InGreek}",
                        "a{2}{3}",
                        "a{1001}",
                        "((a{100}){100}){100}",
                        "(".repeat(200) + ")".repeat(200),
                        "a".repeat(9_000),
                        "(")) {
            assertThatThrownBy(() -> of(pattern))
                    .as(pattern)
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    @Timeout(60)
    void backtrackingPatternsTakeLinearTime() {
        assertThat(of("(|)".repeat(60) + "x").matches("", _ -> {})).isFalse();
        var steps = new AtomicLong();
        assertThat(of("(a+)+b").matches("a".repeat(10_000), steps::addAndGet)).isFalse();
        assertThat(steps.get()).isBetween(10_000L, 1_000_000L);
    }

    @Test
    void callbackCancelsALongMatch() {
        var steps = new AtomicLong();
        LongConsumer work =
                more -> {
                    if (steps.addAndGet(more) > 10_000) {
                        throw new IllegalStateException("cancelled");
                    }
                };
        assertThatThrownBy(() -> of("(a?){100}.*b").matches("a".repeat(100_000), work))
                .hasMessage("cancelled");
    }
}
