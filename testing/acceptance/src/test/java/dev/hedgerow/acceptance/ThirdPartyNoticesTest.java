package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.packagedserver.PackagedServer;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the third-party notices of the distribution with its content. */
class ThirdPartyNoticesTest {
    private static final Pattern JAR = Pattern.compile("(.+?)-([0-9].*)\\.jar");
    private static final Pattern NAMED =
            Pattern.compile("  ([A-Za-z][\\w-]+ [0-9][\\w.-]*) +\\S.*");

    private static final Pattern HEADING =
            Pattern.compile("(@?[a-z][\\w/.-]* [0-9][\\w.-]*) \\([\\w.-]+\\)");
    private static final Pattern LIBRARY =
            Pattern.compile("  (@?[a-z][\\w/.-]* [0-9][\\w.-]*) +[A-Z]\\S*");

    @Test
    void everyBundledLibraryIsNamedWithItsVersionAndNoOther() throws IOException {
        Set<String> bundled = new TreeSet<>();
        try (var files = Files.list(PackagedServer.distribution().resolve("lib"))) {
            files.map(file -> JAR.matcher(file.getFileName().toString()))
                    .filter(Matcher::matches)
                    .forEach(jar -> bundled.add(jar.group(1) + " " + jar.group(2)));
        }
        Set<String> named = new TreeSet<>();
        notice().lines()
                .dropWhile(line -> !line.startsWith("Java libraries"))
                .takeWhile(line -> !line.startsWith("The native library"))
                .map(NAMED::matcher)
                .filter(Matcher::matches)
                .forEach(line -> named.add(line.group(1)));

        assertThat(bundled).hasSizeGreaterThan(20);
        assertThat(named).isEqualTo(bundled);
    }

    @Test
    void everyLibraryOfTheConsoleIsNamedWithItsVersionAndNoOther() throws IOException {
        Path jar = PackagedServer.distribution().resolve("lib/hedgerow-console.jar");
        Set<String> bundled;
        try (var files = FileSystems.newFileSystem(jar)) {
            String licences = Files.readString(files.getPath("META-INF/LICENCES.txt"));
            bundled = names(licences.lines(), HEADING);
        }
        Set<String> named =
                names(notice().lines().dropWhile(line -> !line.startsWith("Console (")), LIBRARY);

        assertThat(bundled).hasSizeGreaterThan(10);
        assertThat(named).isEqualTo(bundled);
    }

    private static Set<String> names(Stream<String> lines, Pattern pattern) {
        return lines.map(pattern::matcher)
                .filter(Matcher::matches)
                .map(line -> line.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void distributionHasItsLicence() {
        assertThat(PackagedServer.distribution().resolve("LICENSE")).isNotEmptyFile();
    }

    private static String notice() throws IOException {
        return Files.readString(PackagedServer.distribution().resolve("NOTICE"));
    }
}
