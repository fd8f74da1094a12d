package dev.hedgerow.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the modules bring onto the class path of their users, according to their POMs. */
final class DependenciesTest {
    private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
    private static final Pattern ARTIFACT = Pattern.compile("</parent>\\s*<artifactId>(.*?)<");
    private static final Pattern DEPENDENCY =
            Pattern.compile(
                    "(?s)<dependency>\\s*<groupId>(.*?)</groupId>\\s*<artifactId>(.*?)<.*?</dependency>");

    /** Each module with its dependencies outside the test scope, all as {@code group:artifact}. */
    private static final Map<String, List<String>> DECLARED = new TreeMap<>();

    @BeforeAll
    static void readPoms() throws IOException {
        String root = Files.readString(Repository.file("pom.xml"));
        for (String module : MODULE.matcher(root).results().map(each -> each.group(1)).toList()) {
            String pom = Files.readString(Repository.file(module + "/pom.xml"));
            DECLARED.put(
                    "dev.hedgerow:"
                            + ARTIFACT.matcher(pom).results().findFirst().orElseThrow().group(1),
                    DEPENDENCY
                            .matcher(pom)
                            .results()
                            .filter(each -> !each.group().contains("<scope>test"))
                            .map(each -> each.group(1) + ":" + each.group(2))
                            .toList());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"dev.hedgerow:hedgerow-onnx", "dev.hedgerow:hedgerow-ec2"})
    void onlyTheDistributionDependsOnAnOptionalModule(String optional) {
        assertThat(DECLARED.entrySet())
                .filteredOn(module -> module.getValue().contains(optional))
                .map(Map.Entry::getKey)
                .containsExactly("dev.hedgerow:hedgerow-dist");
    }

    @Test
    void databaseBringsNoLibraryOfTheServer() {
        var brought = new TreeSet<String>();
        collect("dev.hedgerow:hedgerow-database", brought);

        assertThat(brought)
                .contains("org.rocksdb:rocksdbjni")
                .noneMatch(
                        Pattern.compile("jetty|netty|ratis|awssdk|httpcore|onnx|ai\\.djl")
                                .asPredicate());
    }

    private static void collect(String artifact, Set<String> brought) {
        if (brought.add(artifact)) {
            DECLARED.getOrDefault(artifact, List.of()).forEach(each -> collect(each, brought));
        }
    }
}
