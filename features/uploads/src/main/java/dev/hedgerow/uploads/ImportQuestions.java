package dev.hedgerow.uploads;

import dev.hedgerow.api.Import.ImportAnswer;
import dev.hedgerow.api.Import.ImportChoices;
import dev.hedgerow.api.Import.ImportQuestion;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.uploads.StoredAnswer.Kind;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The answers that a request for a proposal gives, and the questions that remain open. */
final class ImportQuestions {

    private static final int QUESTIONS_MAX = 200;

    private final String graph;
    private final Map<String, String> given;
    private final Map<String, ImportQuestion> open = new LinkedHashMap<>();

    ImportQuestions(ImportChoices choices) {
        graph = choices.graph().orElse("");
        given = new TreeMap<>(choices.answers().orElse(Map.of()));
        given.forEach((subject, answer) -> {
            if (!answer.matches("(?s)dropped|kept|renamed:.+")) {
                throw Call.invalid(
                        "The answer for '%.200s' must be dropped, kept or renamed:NAME, got '%.100s'"
                                .formatted(subject, answer));
            }
        });
    }

    /** The given answer for one of some files. */
    Optional<StoredAnswer> forFile(Collection<String> files) {
        return find("", files::contains);
    }

    /**
     * The given answer for a column. Dates and endings of file names do not count.
     *
     * @param names all that the column has had
     */
    Optional<StoredAnswer> forColumn(String file, String column, Collection<String> names) {
        return find(
                column, subject -> names.stream().anyMatch(name -> isColumn(subject, file, name)));
    }

    private static boolean isColumn(String subject, String file, String name) {
        int dot = subject.length() - name.length() - 1;
        return subject.endsWith("." + name)
                && InputFile.typeName(subject.substring(0, dot)).equals(InputFile.typeName(file));
    }

    private Optional<StoredAnswer> find(String column, Predicate<String> isSubject) {
        return given.keySet().stream()
                .filter(isSubject)
                .findFirst()
                .map(given::get)
                .map(answer -> {
                    String[] parts = answer.split(":", 2);
                    Kind kind = Kind.valueOf(parts[0].toUpperCase(Locale.ROOT));
                    return new StoredAnswer(kind, column, parts.length > 1 ? parts[1] : "", true);
                });
    }

    /**
     * @param value {@code dropped} or {@code kept}
     */
    static ImportAnswer answer(String subject, String value, String text) {
        return new ImportAnswer(
                text,
                ShellWords.of("--answer", subject + "=" + value),
                Map.of(subject, value),
                Optional.empty());
    }

    /**
     * @param share of the sampled values that equal the baseline
     */
    static ImportAnswer renamed(String subject, String name, String text, double share) {
        return answer(
                subject,
                "renamed:" + name,
                share == 0
                        ? text
                        : "%s (%.0f%% of the sampled values match)".formatted(text, 100 * share));
    }

    static ImportAnswer dataset(String name, String text) {
        return new ImportAnswer(
                text, ShellWords.of("--dataset", name), Map.of(), Optional.of(name));
    }

    void ask(String subject, String text, List<ImportAnswer> answers) {
        if (open.size() < QUESTIONS_MAX) {
            open.putIfAbsent(subject, new ImportQuestion(subject, text, answers));
        }
    }

    /**
     * @throws HedgerowException ANSWER_REQUIRED if a question is open
     */
    void requireAnswered() {
        if (!open.isEmpty()) {
            throw HedgerowException.of(
                    Failure.ANSWER_REQUIRED,
                    "Nothing was imported into %s: answer %s, and import again"
                            .formatted(
                                    graph,
                                    open.size() == 1
                                            ? "the question about "
                                                    + open.keySet().iterator().next()
                                            : open.size() + " questions"),
                    Map.of("questions", List.copyOf(open.values())));
        }
    }
}
