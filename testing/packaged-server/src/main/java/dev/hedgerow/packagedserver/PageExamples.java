package dev.hedgerow.packagedserver;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The shell examples of a Markdown page, with the output that the page shows. Tests run them as a
 * reader would copy them, so that a wrong example fails.
 *
 * <p>In a fenced block of the language {@code console}, a command follows {@code $}, and other
 * lines are its output. In one of {@code bash}, a command begins with a program that tests have, or
 * with an assignment. A command continues after a backslash and inside single quotes.
 */
public final class PageExamples {
    private static final Pattern COMMAND =
            Pattern.compile(
                    "(hedgerow|curl|printf|gzip|gunzip|export) .*|([A-Z]+|HEDGEROW_TOKEN)=.*");

    /** Parts of a shown output that differ from run to run. */
    private static final Pattern VARIABLE =
            Pattern.compile(
                    "(?<any>(\\bAK\\w+)?…|\\b[0-9a-f]{12}\\b)"
                            + "|(?<space>\\s+)|\\b(?<kind>co|to|rv)_\\w+|(?<size>\\b[\\d.]+ (ms|kB|MB|GB)\\b)"
                            + "|(?<time>\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d)");

    /** Makes curl fail after an error status, and ends streams that have begun. */
    private static final String PREAMBLE =
            """
            curl() {
                local code=0 most=60
                [[ ${!#} == */v1/events ]] && most=2
                command curl --fail-with-body --max-time $most "$@" || code=$?
                [[ $code == 28 && $most == 2 ]] || return $code
            }
            """;

    private static final String END = "\u001e";

    /**
     * A command of a page.
     *
     * @param line the number of its first line
     * @param output what the page shows as its output; empty if nothing
     */
    public record Example(int line, String command, String output) {}

    private PageExamples() {}

    /** The examples of a page in their order. */
    public static List<Example> of(String page) {
        var examples = new ArrayList<Example>();
        @Nullable Example last = null;
        String language = "";
        int number = 0;
        for (String line : page.split("\n", -1)) {
            number++;
            boolean console = language.equals("console");
            if (line.startsWith("```")) {
                language = line.substring(3);
                last = null;
            } else if (last != null && isOpen(last.command())) {
                last = new Example(last.line(), last.command() + "\n" + line, "");
                examples.set(examples.size() - 1, last);
            } else if (console
                    ? line.startsWith("$ ")
                    : language.equals("bash") && COMMAND.matcher(line).matches()) {
                last = new Example(number, line.substring(console ? 2 : 0), "");
                examples.add(last);
            } else if (console && last != null) {
                last = new Example(last.line(), last.command(), last.output() + line + "\n");
                examples.set(examples.size() - 1, last);
            }
        }
        return examples;
    }

    private static boolean isOpen(String command) {
        return command.endsWith("\\") || command.chars().filter(c -> c == '\'').count() % 2 == 1;
    }

    /**
     * Runs the examples in one shell, so that later ones see the variables of earlier ones.
     *
     * @param folder the working folder
     * @return the problems: examples that failed, or printed something else than the page shows
     */
    public static List<String> run(PackagedServer server, Path folder, List<Example> examples) {
        var script = new StringBuilder(PREAMBLE);
        for (Example example : examples) {
            script.append("{ ").append(example.command()).append("\n} 2>&1\n");
            script.append("printf '%s%d%s' '").append(END).append("' $? '").append(END);
            script.append("'\n");
        }
        String[] printed = printed(server, folder, script.toString()).split(END, -1);
        var problems = new ArrayList<String>();
        for (int i = 0; i < examples.size(); i++) {
            Example example = examples.get(i);
            boolean ran = 2 * i + 1 < printed.length;
            String code = ran ? printed[2 * i + 1] : "none";
            String output = ran ? printed[2 * i] : "";
            if (code.equals("0")
                            == example.output()
                                    .lines()
                                    .anyMatch(line -> line.startsWith("hedgerow: "))
                    || !expected(example.output()).matcher(output).find()) {
                problems.add(
                        "line %d: %s\nended with code %s and printed:\n%s"
                                .formatted(example.line(), example.command(), code, output));
            }
        }
        return problems;
    }

    private static String printed(PackagedServer server, Path folder, String script) {
        try {
            Path file = Files.writeString(folder.resolve("examples.sh"), script);
            Path out = folder.resolve("examples.out");
            var builder =
                    new ProcessBuilder("bash", file.toString())
                            .directory(folder.toFile())
                            .redirectErrorStream(true)
                            .redirectInput(Path.of("/dev/null").toFile())
                            .redirectOutput(out.toFile());
            Map<String, String> environment = builder.environment();
            environment.put("HOME", folder.toString());
            environment.put("HEDGEROW_URL", server.url());
            environment.put("HEDGEROW_TOKEN", server.token().orElse(""));
            server.trust()
                    .authorities()
                    .ifPresent(ca -> environment.put("HEDGEROW_CA", ca.toString()));
            environment.merge(
                    "PATH",
                    PackagedServer.distribution().resolve("bin").toString(),
                    (path, bin) -> bin + ":" + path);
            int _ = builder.start().waitFor();
            return Files.readString(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "";
        }
    }

    /** A pattern for the shown output: an ellipsis, ids, times and sizes stand for any others. */
    private static Pattern expected(String shown) {
        var pattern = new StringBuilder();
        Matcher variable = VARIABLE.matcher(shown.strip());
        int end = 0;
        while (variable.find()) {
            pattern.append(Pattern.quote(shown.strip().substring(end, variable.start())));
            end = variable.end();
            String kind = variable.group("kind");
            if (variable.group("any") != null) {
                pattern.append("[\\s\\S]*?");
            } else if (variable.group("space") != null) {
                pattern.append("\\s*");
            } else if (kind != null) {
                pattern.append(kind).append("_\\w+");
            } else {
                pattern.append("[\\d.:-]+ \\S+");
            }
        }
        return Pattern.compile(pattern + Pattern.quote(shown.strip().substring(end)));
    }
}
