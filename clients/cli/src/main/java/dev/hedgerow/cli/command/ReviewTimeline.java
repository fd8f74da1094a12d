package dev.hedgerow.cli.command;

import dev.hedgerow.api.Review;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.TextFormat;
import java.util.List;

/** Prints the conversation of a review. Texts are quoted, so that none can pose as an event. */
record ReviewTimeline(Session session) {
    private static final String INDENT = " ".repeat(7);

    void print(Review review) {
        session.print("Review %s: %s".formatted(review.id(), TextFormat.plain(review.title())));
        session.print(
                "%s asks for the merge of %s into %s (%s)"
                        .formatted(review.author(), review.from(), review.into(), review.state()));
        quote(review.description());
        review.earlier()
                .ifPresent(event ->
                        print(
                                "Earlier work on this branch was rejected in review %s: "
                                        .formatted(event.review()),
                                event));
        review.timeline()
                .orElseThrow()
                .forEach(event ->
                        print(
                                "%3d  %s  ".formatted(event.id(), TextFormat.moment(event.at())),
                                event));
        review.notAutomatic()
                .ifPresent(why -> session.print("It waits for a person. " + TextFormat.plain(why)));
    }

    void print(Review.Feedback feedback) {
        feedback.events().forEach(event -> print("Review %s: ".formatted(event.review()), event));
        int more = feedback.total() - feedback.events().size();
        session.print(
                feedback.total() == 0
                        ? "There is no unanswered feedback."
                        : "Answer with 'hedgerow review comment', or resubmit with 'hedgerow review open'."
                                + (more == 0 ? "" : " Then %d more follow.".formatted(more)));
    }

    private void print(String prefix, Review.Event event) {
        session.print(
                prefix
                        + event.headline()
                        + event.change().map(" on "::concat).orElse("")
                        + event.redactedBy().map(" (redacted by %s)"::formatted).orElse(""));
        event.text().ifPresent(this::quote);
        event.changes().forEach(line -> session.print(INDENT + line));
    }

    private void quote(String text) {
        text.lines().forEach(line -> session.print(INDENT + "> " + TextFormat.plain(line)));
    }

    void printNextSteps(Review review, Review.Effect effect, boolean isSince) {
        List<Object> name = List.of(review.graph(), review.id());
        review.newerFacts()
                .ifPresent(count ->
                        session.print(
                                "%s has proposed %s since. Finish this review first, or add them: %s"
                                        .formatted(
                                                review.author(),
                                                TextFormat.plural(count, "more fact"),
                                                session.command("review update", name))));
        review.lastReview()
                .flatMap(id -> review.timeline().orElseThrow().get(id - 1).commit())
                .filter(seen -> !isSince && !seen.equals(effect.fromCommit()))
                .ifPresent(_ ->
                        session.print(
                                "Only what is new to you: "
                                        + session.command(
                                                "review show", name, "--since-last-review")));
        List<Object> seen = List.of("--if-version", effect.version(), "-m", "TEXT");
        session.print(
                "Comment: " + session.command("review comment", name, seen) + " [--change ID]");
        session.print("Request changes: " + session.command("review request-changes", name, seen));
    }
}
