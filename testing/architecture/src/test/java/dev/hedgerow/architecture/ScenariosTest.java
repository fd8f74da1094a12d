package dev.hedgerow.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Each scenario of {@code docs/scenarios.md} has a test with its id, and each id has a scenario.
 */
final class ScenariosTest {
    private static final Pattern SCENARIO = Pattern.compile("(?m)^- \\*\\*([A-Z]\\d+)\\*\\*");

    /** One test can cover two scenarios: {@code G2_G8_…}. */
    private static final Pattern TEST =
            Pattern.compile("\\bvoid ([A-Z]\\d+)_(?:([A-Z]\\d+)_)?\\w+\\(");

    @Test
    void scenariosAndTestsHaveTheSameIds() throws IOException {
        Path root = Repository.root();
        var scenarios = new TreeSet<String>();
        SCENARIO.matcher(Files.readString(root.resolve("docs/scenarios.md")))
                .results()
                .forEach(found -> scenarios.add(found.group(1)));
        var tests = new TreeSet<String>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(ScenariosTest::isTest).toList()) {
                TEST.matcher(Files.readString(file))
                        .results()
                        .flatMap(found -> Stream.of(found.group(1), found.group(2)))
                        .filter(id -> id != null)
                        .forEach(tests::add);
            }
        }

        assertThat(tests).hasSizeGreaterThan(50).isEqualTo(scenarios);
    }

    private static boolean isTest(Path file) {
        String path = file.toString();
        return path.endsWith(".java") && path.contains("/src/test/") && !path.contains("/target/");
    }
}
