package dev.hedgerow.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A value gets into a printed command or option only as an argument of {@code ShellWords}. */
final class PrintedCommandsTest {
    private static final String LITERAL = "\"(?:[^\"\\\\\\n]++|\\\\.)*+\"";

    /** Joined literals, with the plus of a value that follows. */
    private static final Pattern TEXT =
            Pattern.compile(
                    "(ShellWords\\.quoted\\(\\s*)?%1$s(?:\\s*\\+\\s*%1$s)*+(\\s*\\+)?"
                            .formatted(LITERAL));

    private static final String STRING = "%(\\d\\$|<)?[-.\\d]*s";
    private static final Pattern SPLICED =
            Pattern.compile(
                    "(?<![\\w./-])(hedgerow( [\\w=/@-]+)*|chmod \\d+|--[a-z][a-z-]*)[ =]['\"\\\\]*[\\w:.=@]*"
                            + STRING);

    /** The first parameter of these methods is not quoted. */
    private static final Pattern COMPUTED_START =
            Pattern.compile(
                    "(ShellWords\\.(of|cited)|(session|call)(\\(\\))?\\s*\\.(command|quotedCommand))\\(\\s*+(?!%s\\s*[,)]).*"
                            .formatted(LITERAL));

    /** The first two add the options of their server. The last takes only plain values. */
    private static final Set<String> BUILDERS =
            Set.of("cli/session/Session.java", "mcp/ToolCall.java", "cli/session/Advice.java");

    /** These name a version or a Spark job. */
    private static final Set<String> NO_COMMANDS =
            Set.of(
                    "ServerCommands.java: \"%s is %s: hedgerow %s, up since %s\"",
                    "Versions.java: \"hedgerow %s\"",
                    "Main.java: \"hedgerow %s\"",
                    "SparkEngine.java: \"hedgerow graph analyze %s\"");

    private static List<String> violations(String source) {
        Stream<String> spliced =
                TEXT.matcher(source)
                        .results()
                        .filter(text -> text.group(1) == null)
                        .map(text -> text.group().replaceAll("\"\\s*\\+\\s*\"", ""))
                        .map(text -> text.replaceFirst("\"\\s*\\+$", "%s\""))
                        .filter(text -> SPLICED.matcher(text).find());
        return Stream.concat(
                        spliced, COMPUTED_START.matcher(source).results().map(MatchResult::group))
                .toList();
    }

    @Test
    void shippedCodeSplicesNoValueIntoACommand() throws IOException {
        var found = new ArrayList<String>();
        for (Path source : Checkout.files(".java")) {
            Path path = Repository.root().relativize(source);
            if (path.toString().contains("/src/main/")
                    && !path.startsWith("testing")
                    && BUILDERS.stream().noneMatch(path::endsWith)) {
                violations(Files.readString(source))
                        .forEach(text -> found.add(path.getFileName() + ": " + text));
            }
        }
        assertThat(found)
                .as("pass the values as arguments to ShellWords.of or ShellWords.cited")
                .containsExactlyInAnyOrderElementsOf(NO_COMMANDS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"run 'hedgerow pull %1$s --reset'\".formatted(graph)",
                "\"hedgerow \" + words",
                "\"see hedgerow source\" + \" show \" + graph",
                "\"with --resolve '%s=theirs'\".formatted(key)",
                "\"with --node TYPE=\" + file",
                "session.command(\"review show \" + graph)",
                "ShellWords.of(\"erase %s\".formatted(graph))"
            })
    void splicedValueIsFound(String source) {
        assertThat(violations(source)).isNotEmpty();
    }
}
