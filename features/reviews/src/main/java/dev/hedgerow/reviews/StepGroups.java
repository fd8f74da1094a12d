package dev.hedgerow.reviews;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.ChangeView.Group;
import dev.hedgerow.api.ChangeView.Step;
import dev.hedgerow.api.Excerpts;
import dev.hedgerow.api.Review;
import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.core.change.ValueTexts;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.reviews.StoredReview.Decision;
import dev.hedgerow.schema.DescribedStep;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The groups of everything besides rows that the digest of a review covers. */
final class StepGroups {
    /** Begins the ids of these groups, and no hexadecimal id of a row. */
    static final String ID_PREFIX = "step-";

    private static final int RESOLUTIONS_MAX = 100;
    private static final int VALUE_MAX = 300;

    private final List<Group> groups = new ArrayList<>();

    private StepGroups() {}

    /** Charges the current account. */
    static List<Group> of(
            MergePreview preview,
            Collection<Decision> decisions,
            ResolutionTexts texts,
            ChangeInterpreter interpreter) {
        var all = new StepGroups();
        all.addSchema(preview, interpreter);
        for (Dataset.Consequence each : preview.datasets()) {
            String kind = each.subject().name().toLowerCase(Locale.ROOT);
            all.add(kind, "update", sentence(ValueTexts.escaped(each.sentence())));
        }
        all.addResolutions(decisions, texts);
        return all.groups;
    }

    /** The only group of an ended review whose commits cannot be compared. */
    static List<Group> unavailable(String reason) {
        var all = new StepGroups();
        all.add(
                "unavailable",
                "update",
                sentence("The changes cannot be shown. " + ValueTexts.visible(reason)));
        return all.groups;
    }

    private void addSchema(MergePreview preview, ChangeInterpreter interpreter) {
        boolean isMemory = interpreter.appliesTo(preview.schema());
        Map<Boolean, List<DescribedStep>> byBuiltIn =
                preview.describedSteps().stream()
                        .collect(
                                Collectors.partitioningBy(
                                        each -> isMemory && interpreter.isBuiltIn(each.step())));
        for (DescribedStep each : byBuiltIn.getOrDefault(false, List.of())) {
            String op =
                    switch (each.step().kind()) {
                        case ADD -> "insert";
                        case CHANGE -> "update";
                        case REMOVE -> "delete";
                    };
            add("schema", op, step(each));
        }
        List<Step> builtIn =
                byBuiltIn.getOrDefault(true, List.of()).stream().map(StepGroups::step).toList();
        if (!builtIn.isEmpty()) {
            String title =
                    "add the built-in schema of a memory (%s)"
                            .formatted(count(builtIn.size(), "declaration"));
            add("schema", "insert", Optional.of(title), builtIn, Stream.of(title));
        }
    }

    private void addResolutions(Collection<Decision> decisions, ResolutionTexts texts) {
        if (decisions.isEmpty()) {
            return;
        }
        List<Step> steps =
                decisions.stream()
                        .limit(RESOLUTIONS_MAX)
                        .map(each -> resolution(each, texts))
                        .toList();
        String title =
                count(decisions.size(), "resolution")
                        + (texts.review().state().isOpen()
                                ? ", void if the conflict has changed since"
                                : "")
                        + (steps.size() < decisions.size() ? "; the first " + steps.size() : "");
        add(
                "resolution",
                "update",
                Optional.of(title),
                steps,
                Stream.concat(Stream.of(title), steps.stream().map(Step::summary)));
    }

    private static Step resolution(Decision decision, ResolutionTexts texts) {
        Review.Resolution chosen = decision.view();
        return sentence(
                "resolved by %s: %s = %s"
                        .formatted(
                                ValueTexts.escaped(decision.actor()),
                                texts.subject(decision.conflict()),
                                chosen.take().equals("value")
                                        ? Excerpts.cut(ValueTexts.of(chosen.value()), VALUE_MAX)
                                        : texts.choice(chosen.take())));
    }

    private static String count(int number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }

    private static Step step(DescribedStep described) {
        return new Step(
                ValueTexts.visible(described.step().toString()),
                described.before().map(ValueTexts::visible),
                described.after().map(ValueTexts::visible),
                Optional.of(ValueTexts.visible(described.step().effect())));
    }

    private static Step sentence(String text) {
        return new Step(text, Optional.empty(), Optional.empty(), Optional.empty());
    }

    private void add(String kind, String op, Step step) {
        Stream<String> lines =
                Stream.of(
                                Optional.of(step.summary()),
                                step.before().map("before: "::concat),
                                step.after().map("after:  "::concat),
                                step.effect())
                        .flatMap(Optional::stream);
        add(kind, op, Optional.empty(), List.of(step), lines);
    }

    private void add(
            String kind,
            String op,
            Optional<String> title,
            List<Step> steps,
            Stream<String> lines) {
        String text = lines.collect(Collectors.joining("\n    ", ChangeView.sign(op) + " ", ""));
        ResourceAccount.current().reserve(2 * HeapSize.of(text));
        groups.add(
                new Group(
                        ID_PREFIX + ChangedRow.id(groups.size() + text),
                        kind,
                        op,
                        0,
                        false,
                        false,
                        false,
                        title,
                        List.of(),
                        List.of(),
                        0,
                        text,
                        Optional.empty(),
                        steps));
    }
}
