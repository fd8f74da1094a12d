package dev.hedgerow.architecture;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.GeneratedFile;
import dev.hedgerow.harness.Repository;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Generates the measurements of two pages from {@code results.yaml}, which describes its fields.
 */
final class FiguresTest {
    static final List<String> PAGES = List.of("README.md", "docs/explanation/performance.md");

    private static final Pattern BLOCK =
            Pattern.compile("(?s)<!-- results: ([a-z]+) -->.*?<!-- end -->");

    @ParameterizedTest
    @FieldSource("PAGES")
    void pageHasTheFiguresOfTheResults(String page) throws IOException {
        String yaml = Files.readString(Repository.file("docs/explanation/results.yaml"));
        var results =
                new Fields(
                        (Map<?, ?>) new Load(LoadSettings.builder().build()).loadFromString(yaml));
        String text = Files.readString(Repository.file(page));

        assertThat(text).containsPattern(BLOCK);
        GeneratedFile.assertCurrent(
                page,
                BLOCK.matcher(text)
                        .replaceAll(
                                block -> Matcher.quoteReplacement(block(results, block.group(1)))));
    }

    @ParameterizedTest
    @FieldSource("PAGES")
    @ValueSource(strings = "docs/explanation/comparison.md")
    void proseHasNoTimesOrRatiosOfItsOwn(String page) throws IOException {
        assertThat(BLOCK.matcher(Files.readString(Repository.file(page))).replaceAll(""))
                .doesNotContainPattern("\\d( ?[mµ]?s| times|/s)\\b|\\d ?[×%]");
    }

    private static String block(Fields results, String name) {
        String content =
                switch (name) {
                    case "summary" -> summary(results);
                    case "tck" ->
                            results.child(name)
                                    .fill(
                                            "{result} `{command}` repeats that, and did on {date} at commit `{commit}`.\n");
                    default -> details(results.child("benchmarks").child(name));
                };
        return "<!-- results: %s -->\n\n%s\n<!-- end -->".formatted(name, content);
    }

    private static String summary(Fields results) {
        var text = new StringBuilder("| work | peer | ratio | JIT compiler |\n|---|---|--:|---|\n");
        for (Object each : results.child("benchmarks").map().values()) {
            var benchmark = new Fields((Map<?, ?>) each);
            benchmark
                    .rows()
                    .filter(row -> row.map().containsKey("summary"))
                    .forEach(row ->
                            text.append(row.fill("| {summary} | "))
                                    .append(
                                            benchmark.fill(
                                                    "{peer} | " + ratio(row) + " | {jit} |\n")));
        }
        return text + results.child("tck").fill("\n{result}\n");
    }

    private static String details(Fields benchmark) {
        boolean hasValues = benchmark.rows().allMatch(row -> row.map().containsKey("ours"));
        String head =
                hasValues
                        ? "| work | Hedgerow | {peer} | ratio |\n|---|--:|--:|--:|\n"
                        : "| work | ratio |\n|---|--:|\n";
        String cells = hasValues ? "| {work} | {ours} | {theirs} | " : "| {work} | ";
        return benchmark.fill(head)
                + benchmark
                        .rows()
                        .map(row -> row.fill(cells) + ratio(row) + " |\n")
                        .collect(joining())
                + benchmark.fill(
                        """

                        {notes}
                        The JIT compiler is {jit}. We measured commit `{commit}` against {peer} on {date}:

                        ```sh
                        {command}
                        ```
                        """);
    }

    /** Two significant digits, in bold if Hedgerow loses. */
    private static String ratio(Fields row) {
        var digits = new MathContext(2);
        BigDecimal ratio;
        if (row.map().containsKey("ratio")) {
            ratio = new BigDecimal(row.fill("{ratio}"), digits);
        } else {
            String[] words = row.fill("{ours} {theirs}").split(" ", -1);
            assertThat(words[1]).as("the units of %s", row).isEqualTo(words[3]);
            ratio = new BigDecimal(words[0]).divide(new BigDecimal(words[2]), digits);
        }
        String mark = ratio.compareTo(BigDecimal.ONE) > 0 ? "**" : "";
        return mark + ratio.toPlainString() + mark;
    }

    /** A mapping of the YAML file. A missing field fails the test. */
    private record Fields(Map<?, ?> map) {
        private Object get(String name) {
            return requireNonNull(map.get(name), () -> name + " is missing in " + map);
        }

        Fields child(String name) {
            return new Fields((Map<?, ?>) get(name));
        }

        Stream<Fields> rows() {
            return ((List<?>) get("rows")).stream().map(row -> new Fields((Map<?, ?>) row));
        }

        String fill(String template) {
            return Pattern.compile("\\{(\\w+)}")
                    .matcher(template)
                    .replaceAll(name -> Matcher.quoteReplacement(get(name.group(1)).toString()));
        }
    }
}
