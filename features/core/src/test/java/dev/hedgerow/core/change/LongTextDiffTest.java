package dev.hedgerow.core.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.ChangeView.Span;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The excerpt of two long texts is where they differ. */
final class LongTextDiffTest {
    private static String words(int count) {
        return IntStream.range(0, count).mapToObj(i -> "w" + i).collect(Collectors.joining(" "));
    }

    private static String without(List<Span> spans, String op) {
        return spans.stream()
                .filter(span -> !span.op().equals(op))
                .map(Span::text)
                .collect(Collectors.joining());
    }

    private static String shown(String before, String after) {
        List<Span> spans = ValueTexts.words(before, after, text -> text).orElseThrow();
        assertThat(without(spans, "insert").equals(before)).as("has the old text").isTrue();
        assertThat(without(spans, "delete").equals(after)).as("has the new text").isTrue();
        return ChangeViews.side(before, after);
    }

    @Test
    void oneChangedWordIsShownAtAnyLength() {
        for (int count : List.of(100, 14_000, 20_000, 140_000)) {
            String before = words(count);
            String word = " w" + count / 2;

            assertThat(shown(before, before.replace(word + " ", " never ")))
                    .contains("[-" + word + "-]{+ never+}")
                    .hasSizeLessThan(200);
        }
    }

    @Test
    void distantChangesAreAllShown() {
        String before = words(100_000);
        String after =
                before.replace(" w7 ", " w7 and more ")
                        .replace(" w40000 ", " ")
                        .replace(" w90000 ", " never ");

        assertThat(shown(before, after))
                .contains("{+ and more+}", "[- w40000-]", "[- w90000-]{+ never+}")
                .hasSizeLessThan(400);
    }

    @Test
    void longWordIsSplitBetweenCodePoints() {
        String same = "😀".repeat(50_000);

        assertThat(shown(same + "😁" + same, same + "😂" + same)).contains("[-😁-]{+😂+}");
        assertThat(shown("a first " + same + "x last 1", "z first " + same + "y last 2"))
                .contains("[-x");
    }

    @Test
    void rewriteAfterACommonBeginningIsShownFromItsStart() {
        String same = words(200);

        assertThat(shown(same + " old".repeat(5_000), same + " new".repeat(5_000)))
                .contains("w199[- old old", "{+ new new", "more characters)");
    }
}
