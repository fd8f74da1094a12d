package dev.hedgerow.cli.imports;

import dev.hedgerow.api.Import;
import dev.hedgerow.cli.session.UsageErrors;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of {@code import} that say how files are merged with a graph. */
final class MergeOptions {
    @Option(names = "--dataset", paramLabel = "NAME")
    Optional<String> dataset = Optional.empty();

    @Option(names = "--sync")
    boolean sync;

    @Option(names = "--overwrite")
    boolean overwrite;

    @Option(names = "--take", paramLabel = "ours|theirs|sum")
    Optional<String> take = Optional.empty();

    @Option(names = "--resolve", paramLabel = "ENTITY[.PROPERTY]=SIDE")
    List<String> resolve = new ArrayList<>();

    @Option(names = "--answer", paramLabel = "FILE[.COLUMN]=ANSWER")
    List<String> answers = new ArrayList<>();

    /** The answers by subject; the last one counts. The name of a column can contain '='. */
    Map<String, String> answersBySubject() {
        var all = new HashMap<String, String>();
        for (String each : answers) {
            String[] sides = each.split("=(?=dropped$|kept$|renamed:)", 2);
            if (sides.length < 2) {
                throw UsageErrors.of(
                        "--answer must end with =dropped, =kept or =renamed:NAME, got '%s'"
                                .formatted(each));
            }
            all.put(sides[0], sides[1]);
        }
        return all;
    }

    void add(Import.ImportAnswer answer) {
        answer.answers().forEach((subject, value) -> answers.add(subject + "=" + value));
        dataset = answer.dataset().or(() -> dataset);
    }

    boolean isGiven() {
        return !answers.isEmpty()
                || dataset.isPresent()
                || sync
                || overwrite
                || take.isPresent()
                || !resolve.isEmpty();
    }
}
