package dev.hedgerow.cli.session;

import dev.hedgerow.cli.terminal.OutputClosed;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.kernel.Violation;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints an error as one sentence with its problems, and chooses the exit code. */
public final class Failures {
    private static final int PLACES = 20;
    private static final int SUGGESTIONS = 3;

    /** The exit code that a shell reports for a program ended by SIGPIPE. */
    private static final int OUTPUT_CLOSED = 128 + 13;

    private final Options options;
    private final Terminal terminal;

    public Failures(Options options, Terminal terminal) {
        this.options = options;
        this.terminal = terminal;
    }

    /** Reports a command that failed. */
    public int failed(Exception exception) {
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
        PrintStream err = terminal.err();
        boolean noVerb =
                !command.getSubcommands().isEmpty()
                        && String.valueOf(exception.getMessage())
                                .startsWith("Missing required subcommand");
        if (noVerb) {
            command.usage(command.getErr());
            return Failure.Kind.WRONG_USE.exitCode();
        }
        Optional<String> misspelt = misspelt(command, arguments);
        if (misspelt.isPresent()) {
            command = root(command);
        }
        err.println(
                "hedgerow: "
                        + (misspelt.isPresent()
                                ? unknown(command, misspelt.get())
                                : sentence(exception)));
        String name = command.getCommandSpec().qualifiedName();
        err.println("See '" + name + " --help'.");
        return Failure.Kind.WRONG_USE.exitCode();
    }

    private static CommandLine root(CommandLine command) {
        CommandLine root = command;
        while (root.getParent() != null) {
            root = root.getParent();
        }
        return root;
    }

    /**
     * The first word, if it is not a command. Picocli continues after it: in {@code hlep load} it
     * reports the missing arguments of {@code load}.
     */
    private static Optional<String> misspelt(CommandLine command, String[] arguments) {
        CommandLine root = root(command);
        for (int i = 0; i < arguments.length; i++) {
            String word = arguments[i];
            if (!word.startsWith("-")) {
                return Optional.of(word).filter(it -> !root.getSubcommands().containsKey(it));
            }
            OptionSpec option = root.getCommandSpec().findOption(word);
            i += option != null && option.arity().max() > 0 ? 1 : 0;
        }
        return Optional.empty();
    }

    private static String sentence(ParameterException exception) {
        if (exception instanceof UnmatchedArgumentException unmatched) {
            return unmatched(unmatched);
        }
        Throwable cause = exception.getCause();
        return cause instanceof IllegalArgumentException && cause.getMessage() != null
                ? cause.getMessage()
                : String.valueOf(exception.getMessage());
    }

    /** Reports a word that is neither a command nor an option here, with the most similar one. */
    private static String unmatched(UnmatchedArgumentException exception) {
        return unknown(exception.getCommandLine(), exception.getUnmatched().getFirst());
    }

    private static String unknown(CommandLine command, String word) {
        boolean option = word.startsWith("-");
        List<String> known =
                option
                        ? command.getCommandSpec().options().stream()
                                .flatMap(each -> Stream.of(each.names()))
                                .toList()
                        : command.getSubcommands().keySet().stream().sorted().toList();
        if (!option && known.isEmpty()) {
            return "Unexpected argument '%s'".formatted(word);
        }
        String meant =
                nested(command, word)
                        .limit(SUGGESTIONS)
                        .reduce("%s' or '%s"::formatted)
                        .or(() -> SpellingSuggester.word(word, known))
                        .map(": did you mean '%s'?"::formatted)
                        .orElse("");
        return "'%s' is not %s of '%s'%s"
                .formatted(
                        word,
                        option ? "an option" : "a command",
                        command.getCommandSpec().qualifiedName(),
                        meant);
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
        err.println("hedgerow: " + failureReport.headline());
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
