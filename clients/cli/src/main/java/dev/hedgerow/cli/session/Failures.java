package dev.hedgerow.cli.session;

import dev.hedgerow.cli.terminal.OutputClosed;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.kernel.Violation;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Prints an error as one sentence with its problems and any {@link Advice}, and chooses the exit
 * code.
 */
public final class Failures {
    private static final int PLACES = 20;
    private static final int SUGGESTIONS = 3;
    private static final int EXAMPLES = 3;

    /** The exit code that a shell reports for a program ended by SIGPIPE. */
    private static final int OUTPUT_CLOSED = 128 + 13;

    private final Options options;
    private final Session session;
    private final Terminal terminal;

    public Failures(Options options, Session session) {
        this.options = options;
        this.session = session;
        this.terminal = session.terminal();
    }

    /** Reports a command that failed. */
    public int failed(Exception exception, CommandSpec command) {
        if (exception instanceof OutputClosed) {
            return OUTPUT_CLOSED;
        }
        FailureReport failureReport = report(exception);
        if (options.json()) {
            Map<String, Object> json = failureReport.json();
            if (exception instanceof ClientException refusal && !refusal.conflicts().isEmpty()) {
                json.put("conflicts", refusal.conflicts());
            }
            if (exception instanceof ClientException refusal && !refusal.questions().isEmpty()) {
                json.put("questions", refusal.questions());
            }
            terminal.err().lines(JsonOutput.MAPPER.writeValueAsString(json));
        } else {
            print(failureReport);
            similarFile(exception)
                    .map("Did you mean %s?"::formatted)
                    .ifPresent(terminal.err()::println);
            advise(failureReport, command);
        }
        if (options.verbose) {
            exception.printStackTrace(
                    new PrintWriter(terminal.err()) {
                        @Override
                        public void println(Object line) {
                            terminal.err().println(String.valueOf(line).replace("\t", "    "));
                        }
                    });
        }
        return failureReport.kind().exitCode();
    }

    /** Reports invalid arguments. */
    public int misused(ParameterException exception, String[] arguments) {
        CommandLine command = exception.getCommandLine();
        boolean noVerb =
                !command.getSubcommands().isEmpty()
                        && String.valueOf(exception.getMessage())
                                .startsWith("Missing required subcommand");
        if (noVerb) {
            command.usage(command.getErr());
            return Failure.Kind.WRONG_USE.exitCode();
        }
        CommandLine root = root(command);
        List<String> words = operands(root, arguments);
        // An unknown option comes first, because the missing argument would not make it valid.
        List<String> unmatched =
                exception instanceof UnmatchedArgumentException unknown
                        ? unknown.getUnmatched()
                        : command.getUnmatchedArguments();
        // Picocli continues after an unknown command: 'hlep load' lacks the arguments of 'load'.
        if (!words.isEmpty() && !root.getSubcommands().containsKey(words.getFirst())) {
            Optional<CommandSpec> swapped = swapped(root, words);
            if (swapped.isPresent()) {
                terminal.err()
                        .println(
                                "hedgerow: The verb comes second: did you mean '%s'?"
                                        .formatted(HelpText.path(swapped.get())));
                usage(swapped.get());
            } else {
                unknown(root, words.getFirst(), words);
            }
        } else if (!unmatched.isEmpty()) {
            int depth = command.getCommandSpec().qualifiedName().split(" ", -1).length - 1;
            unknown(
                    command,
                    UsageErrors.withoutPasswords(unmatched.getFirst()),
                    words.stream().skip(depth).toList());
        } else {
            terminal.err()
                    .println("hedgerow: " + UsageErrors.withoutPasswords(sentence(exception)));
            usage(command.getCommandSpec());
        }
        return Failure.Kind.WRONG_USE.exitCode();
    }

    /** The command that has the first two words in the other order, as in 'list branches'. */
    private static Optional<CommandSpec> swapped(CommandLine root, List<String> words) {
        return root.getSubcommands().entrySet().stream()
                .filter(each -> words.size() > 1 && words.get(1).matches(each.getKey() + "(e?s)?"))
                .flatMap(each ->
                        Stream.ofNullable(each.getValue().getSubcommands().get(words.getFirst())))
                .map(CommandLine::getCommandSpec)
                .findFirst();
    }

    /** A file of this machine with nearly the name of the one that is missing. */
    private static Optional<String> similarFile(Exception exception) {
        if (!(Objects.requireNonNullElse(exception.getCause(), exception)
                        instanceof NoSuchFileException missing)
                || missing.getFile() == null) {
            return Optional.empty();
        }
        var file = new File(missing.getFile());
        return Optional.ofNullable(file.getAbsoluteFile().getParentFile())
                .map(File::list)
                .flatMap(names -> SpellingSuggester.word(file.getName(), List.of(names)))
                .map(name -> new File(file.getParentFile(), name).getPath());
    }

    private static CommandLine root(CommandLine command) {
        CommandLine root = command;
        while (root.getParent() != null) {
            root = root.getParent();
        }
        return root;
    }

    /** The arguments without options, and without the values of global options. */
    private static List<String> operands(CommandLine root, String[] arguments) {
        var words = new ArrayList<String>();
        for (int i = 0; i < arguments.length; i++) {
            if (!arguments[i].startsWith("-")) {
                words.add(arguments[i]);
                continue;
            }
            OptionSpec option = root.getCommandSpec().findOption(arguments[i]);
            i += option != null && option.arity().max() > 0 ? 1 : 0;
        }
        return words;
    }

    private static String sentence(ParameterException exception) {
        if (exception instanceof MissingParameterException missing
                && missing.getMissing().stream().allMatch(ArgSpec::isPositional)) {
            // Picocli blames the last argument, but people more often leave out the first.
            List<PositionalParamSpec> all =
                    exception.getCommandLine().getCommandSpec().positionalParameters();
            List<String> given =
                    all.stream().flatMap(each -> each.originalStringValues().stream()).toList();
            return "Too few arguments: expected %s, got %s"
                    .formatted(
                            all.stream()
                                    .filter(ArgSpec::required)
                                    .map(ArgSpec::paramLabel)
                                    .collect(Collectors.joining(" and ")),
                            given.isEmpty()
                                    ? "none"
                                    : "only '" + String.join("' and '", given) + "'");
        }
        Throwable cause = exception.getCause();
        return cause instanceof IllegalArgumentException && cause.getMessage() != null
                ? cause.getMessage()
                : String.valueOf(exception.getMessage());
    }

    /**
     * Reports a word that is neither a command nor an option here, with advice or a similar word.
     *
     * @param operands those after the command
     */
    private void unknown(CommandLine command, String word, List<String> operands) {
        CommandSpec spec = command.getCommandSpec();
        boolean option = word.startsWith("-");
        Optional<Advice> advice =
                Advice.find(spec, word.split("[= ]", 2)[0].toLowerCase(Locale.ROOT));
        // A known habit is a verb, whereas the word in 'branch NAME' is the name.
        var names = new ArrayList<>(operands);
        advice.ifPresent(_ -> names.remove(word));
        Optional<String> meant = advice.isPresent() ? Optional.empty() : similar(command, word);
        if (advice.isEmpty() && meant.isEmpty() && !option) {
            advice = Advice.find(spec, "*");
        }
        terminal.err()
                .println(
                        !option && spec.subcommands().isEmpty()
                                ? "hedgerow: Unexpected argument '%s'".formatted(word)
                                : "hedgerow: '%s' is not %s of '%s'%s"
                                        .formatted(
                                                word,
                                                option ? "an option" : "a command",
                                                spec.qualifiedName(),
                                                meant.map(": did you mean '%s'?"::formatted)
                                                        .orElse("")));
        // Among several operands, any could be the name that the advice needs.
        Optional<String> name = names.stream().findFirst().filter(_ -> names.size() == 1);
        advice.ifPresent(found -> found.text(session, _ -> name).forEach(terminal.err()::println));
        if (advice.filter(Advice::hasCommand).isEmpty()) {
            usage(spec);
        }
    }

    private static Optional<String> similar(CommandLine command, String word) {
        // Every option of one letter is similar to every other.
        List<String> known =
                word.startsWith("-")
                        ? command.getCommandSpec().options().stream()
                                .map(OptionSpec::longestName)
                                .toList()
                        : command.getSubcommands().keySet().stream().sorted().toList();
        return nested(command, word)
                .limit(SUGGESTIONS)
                .reduce("%s' or '%s"::formatted)
                .or(() -> SpellingSuggester.word(word, known));
    }

    /** Prints the synopsis of a command with its first examples. */
    private void usage(CommandSpec command) {
        if (command.parent() != null) {
            terminal.err().println("Usage: " + HelpLayout.synopsis(command));
            HelpText.examples(command).limit(EXAMPLES).forEach(terminal.err()::println);
        }
        terminal.err().println("See '" + command.qualifiedName() + " --help'.");
    }

    private void advise(FailureReport report, CommandSpec command) {
        Stream.concat(
                        report.context().keySet().stream(),
                        Stream.of(report.context().get("detail"), report.code()))
                .flatMap(trigger -> Advice.find(command, "!" + trigger).stream())
                .limit(1)
                .flatMap(advice ->
                        advice
                                .text(
                                        session,
                                        label ->
                                                argument(command, label)
                                                        .or(() ->
                                                                Optional.ofNullable(
                                                                                report.context()
                                                                                        .get(label))
                                                                        .map(String::valueOf)))
                                .stream())
                .forEach(terminal.err()::println);
    }

    private static Optional<String> argument(CommandSpec command, String label) {
        return command.args().stream()
                .filter(each -> HelpText.name(each).split("[\\[@]", 2)[0].equals(label))
                .findFirst()
                .flatMap(each -> each.originalStringValues().stream().findFirst())
                .map(value -> label.equals("GRAPH") ? value.split("@", 2)[0] : value);
    }

    /** The paths of the subcommands with this name, at any depth below a command. */
    private static Stream<String> nested(CommandLine command, String name) {
        return command.getSubcommands().entrySet().stream()
                .flatMap(each ->
                        each.getKey().equals(name)
                                ? Stream.of(name)
                                : nested(each.getValue(), name)
                                        .map(path -> each.getKey() + " " + path));
    }

    private void print(FailureReport failureReport) {
        PrintStream err = terminal.err();
        // Any other line break comes from a quoted value, and could forge a line of output.
        boolean quotesLog = failureReport.context().containsKey(Reason.QUOTES_LOG.key());
        String[] lines = failureReport.headline().split("\\R", quotesLog ? 0 : 1);
        for (int i = 0; i < lines.length; i++) {
            err.println((i == 0 ? "hedgerow: " : "  ") + lines[i]);
        }
        List<Violation> violations = failureReport.places();
        int shown = options.verbose ? violations.size() : Math.min(PLACES, violations.size());
        for (Violation violation : violations.subList(0, shown)) {
            err.println("  " + violation);
        }
        if (shown < violations.size()) {
            err.printf("  and %s more; --verbose lists them%n", violations.size() - shown);
        }
        if (options.verbose && !failureReport.context().isEmpty()) {
            err.println("  " + failureReport.code() + " " + failureReport.context());
        }
    }

    private static FailureReport report(Exception exception) {
        return switch (exception) {
            case ClientException e ->
                    new FailureReport(e.kind(), e.code(), e.detail(), e.violations(), e.context());
            case HedgerowException e ->
                    new FailureReport(
                            e.failure().kind(),
                            e.failure().code(),
                            String.valueOf(e.getMessage()),
                            e.violations(),
                            e.context());
            case NoSuchFileException e ->
                    of(Failure.NOT_FOUND, "No such file or directory: %s".formatted(e.getFile()));
            case AccessDeniedException e ->
                    of(Failure.INPUT_OUTPUT, "Permission denied: %s".formatted(e.getFile()));
            case IOException e -> of(Failure.INPUT_OUTPUT, String.valueOf(e.getMessage()));
            default ->
                    of(
                            Failure.INTERNAL,
                            "Unexpected error, which is a bug in hedgerow: %s (--verbose"
                                            .formatted(exception)
                                    + " prints the stack trace)");
        };
    }

    private static FailureReport of(Failure failure, String sentence) {
        return new FailureReport(failure.kind(), failure.code(), sentence, List.of(), Map.of());
    }

    private record FailureReport(
            Failure.Kind kind,
            String code,
            String sentence,
            List<Violation> violations,
            Map<String, Object> context) {
        /** The sentence, without the position at its start if that position is listed below. */
        String headline() {
            List<Violation> places = places();
            String first = places.isEmpty() ? "" : places.getFirst().toString();
            boolean repeats = !first.isEmpty() && sentence.endsWith(": " + first);
            return repeats
                    ? sentence.substring(0, sentence.length() - first.length() - 2)
                    : sentence;
        }

        /** The problems to list after the sentence: none if the sentence contains the only one. */
        List<Violation> places() {
            boolean tellsAll =
                    violations.size() == 1 && sentence.contains(violations.getFirst().problem());
            return tellsAll ? List.of() : violations;
        }

        Map<String, Object> json() {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put("code", code);
            json.put("detail", sentence);
            json.put("violations", violations);
            json.put("context", context);
            return json;
        }
    }
}
