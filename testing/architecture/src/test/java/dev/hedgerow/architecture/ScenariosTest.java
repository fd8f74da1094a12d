package dev.hedgerow.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Each scenario of {@code docs/explanation/scenarios.md} has a test with its id, and each id has a
 * scenario.
 */
final class ScenariosTest {
    private static final Pattern SCENARIO = Pattern.compile("(?m)^- \\*\\*([A-Z]\\d+)\\*\\*");

    /** One test can cover several scenarios: {@code G2_G8_…}. */
    private static final Pattern TEST = Pattern.compile("void ((?:[A-Z]\\d+_)+)\\w+\\(");

    /** The rest of a class of the long tier, or the name of such a method. */
    private static final Pattern LONG =
            Pattern.compile("(?ms)^@LongTier.*|^ +@LongTier.*?void \\w+");

    @Test
    void scenariosAndTestsHaveTheSameIds() throws IOException {
        assertThat(idsOfTests(source -> source)).hasSizeGreaterThan(50).isEqualTo(scenarios());
    }

    @Test
    void everyScenarioHasATestThatRunsInCi() throws IOException {
        assertThat(scenarios())
                .isSubsetOf(idsOfTests(source -> LONG.matcher(source).replaceAll("")));
    }

    private static Set<String> scenarios() throws IOException {
        return SCENARIO.matcher(Files.readString(Repository.file("docs/explanation/scenarios.md")))
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> idsOfTests(UnaryOperator<String> filter) throws IOException {
        var ids = new TreeSet<String>();
        for (Path file : Checkout.files(".java")) {
            if (file.toString().contains("/src/test/")) {
                String source = Files.readString(file);
                if (TEST.matcher(source).find()) {
                    TEST.matcher(filter.apply(source))
                            .results()
                            .forEach(found -> ids.addAll(List.of(found.group(1).split("_"))));
                }
            }
        }
        return ids;
    }
}
