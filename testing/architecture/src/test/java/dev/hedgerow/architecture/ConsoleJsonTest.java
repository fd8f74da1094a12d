package dev.hedgerow.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The console reads values only with its codec, because JavaScript's own JSON rounds numbers. */
final class ConsoleJsonTest {
    private static final Path SOURCE = Repository.file("server/console/src/main/typescript");
    private static final Pattern INEXACT =
            Pattern.compile("JSON\\.parse|\\.json\\(\\)|numbers=safe");

    @Test
    void onlyTheCodecParsesValues() throws IOException {
        var parsers = new ArrayList<Path>();
        try (Stream<Path> files = Files.walk(SOURCE)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (INEXACT.matcher(Files.readString(file)).find()) {
                    parsers.add(SOURCE.relativize(file));
                }
            }
        }

        // Drafts have their numbers in the codec's tagged form, and events have no values.
        assertThat(parsers)
                .containsExactlyInAnyOrder(
                        Path.of("base/json.ts"),
                        Path.of("base/storage.ts"),
                        Path.of("base/events.ts"));
    }
}
