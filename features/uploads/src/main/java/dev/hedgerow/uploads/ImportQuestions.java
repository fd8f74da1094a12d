package dev.hedgerow.uploads;

import static dev.hedgerow.uploads.KnownTable.similarity;

import dev.hedgerow.api.Import.ImportAnswer;
import dev.hedgerow.api.Import.ImportChoices;
import dev.hedgerow.api.Import.ImportQuestion;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.uploads.StoredAnswer.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The answers that a request for a proposal gives, and the questions about whole datasets. */
final class ImportQuestions {

    private static final int QUESTIONS_MAX = 200;

    private final ImportChoices choices;
    private final Map<String, String> given;

    ImportQuestions(ImportChoices choices) {
        this.choices = choices;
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

    private static ImportAnswer dataset(Dataset dataset, String text) {
        String name = dataset.name();
        return new ImportAnswer(
                text, ShellWords.of("--dataset", name), Map.of(), Optional.of(name));
    }

    /**
     * Fails with a question unless the default dataset knows each file as well as the named ones
     * do.
     *
     * @param all begins with the dataset of the request
     */
    void requireDataset(List<Dataset> all, List<String> files) {
        Set<String> own = files(all.getFirst());
        List<String> unknown = files.stream().filter(file -> !own.contains(file)).toList();
        var offered = new ArrayList<ImportAnswer>();
        for (Dataset other :
                choices.dataset().isPresent() ? List.<Dataset>of() : all.subList(1, all.size())) {
            Set<String> others = files(other);
            if (unknown.stream()
                    .anyMatch(file -> similarity(others, file) > similarity(own, file))) {
                offered.add(
                        dataset(
                                other,
                                "To '%s': they are its next release".formatted(other.name())));
            }
        }
        if (!offered.isEmpty()) {
            String text =
                    "A named dataset has imported files like these. To which dataset do they belong?";
            offered.add(
                    dataset(
                            all.getFirst(),
                            "To '%s': they have another source".formatted(all.getFirst().name())));
            throw unanswered(List.of(new ImportQuestion("the dataset", text, offered)));
        }
    }

    private static Set<String> files(Dataset dataset) {
        return dataset.tables().stream()
                .flatMap(table -> table.files().stream())
                .collect(Collectors.toSet());
    }

    /**
     * A sync deletes the rows of a table's files that it lacks. A named dataset expects new names.
     */
    Optional<ImportQuestion> aboutReplacement(
            Dataset dataset, Dataset.Table old, List<String> names) {
        var absent = new ArrayList<>(old.files());
        absent.removeAll(ValueMap.setOf(names));
        boolean hasNewName =
                !ValueMap.setOf(old.files()).containsAll(names) || TableOptions.of(old).isEmpty();
        boolean isConfirmed =
                forFile(absent).filter(each -> each.kind() == Kind.DROPPED).isPresent();
        if (absent.isEmpty() || (choices.dataset().isPresent() && hasNewName) || isConfirmed) {
            return Optional.empty();
        }
        String file = absent.getFirst();
        String more = absent.size() > 1 ? " and %d more".formatted(absent.size() - 1) : "";
        String all = ": these are all current files of the table";
        String text =
                "The sync lacks %s%s, and would delete the rows that were imported from there. Add the missing files, or confirm this."
                        .formatted(file, more);
        ImportAnswer answer =
                hasNewName
                        ? dataset(dataset, "Replaced" + all)
                        : answer(file, "dropped", "Dropped" + all);
        return Optional.of(new ImportQuestion(file, text, List.of(answer)));
    }

    /** ANSWER_REQUIRED, with the first question about each subject. */
    HedgerowException unanswered(List<ImportQuestion> questions) {
        var subjects = new HashSet<String>();
        List<ImportQuestion> open =
                questions.stream()
                        .filter(each -> subjects.add(each.subject()))
                        .limit(QUESTIONS_MAX)
                        .toList();
        String what =
                open.size() == 1
                        ? "the question about " + open.getFirst().subject()
                        : open.size() + " questions";
        return HedgerowException.of(
                Failure.ANSWER_REQUIRED,
                "Nothing was imported into %s: answer %s, and import again"
                        .formatted(choices.graph().orElse(""), what),
                Map.of("questions", open));
    }
}
