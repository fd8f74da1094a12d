package dev.hedgerow.cli.command;

import dev.hedgerow.api.Review;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code review open|list|show|return|merge|undo|close}. */
@Command(
        name = "review",
        description = "Open, inspect and merge reviews (requests to merge a branch)")
public final class ReviewCommands {
    private final Session session;

    public ReviewCommands(Session session) {
        this.session = session;
    }

    @Command(name = "open", description = "Open a review of a branch")
    int open(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "FROM", description = "The branch to merge") String from,
            @Option(
                            names = "--into",
                            paramLabel = "BRANCH",
                            defaultValue = GraphAddress.MAIN,
                            description = "The branch to merge into; default: main")
                    String into,
            @Option(
                            names = {"-m", "--message"},
                            paramLabel = "TEXT",
                            description = "What the branch changes, and why")
                    Optional<String> message) {
        Review opened =
                session.node()
                        .graph(graphAddress.graph())
                        .openReview(from, into, message.orElse(""));
        return session.answer(
                opened,
                r ->
                        session.print(
                                "Opened a review of %s into %s of %s: %s"
                                        .formatted(r.from(), r.into(), r.graph(), r.id())));
    }

    @Command(name = "list", description = "List the reviews, newest first")
    int list(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Option(names = "--all", description = "Also those that are merged or closed")
                    boolean all) {
        List<Review> reviews =
                session.node().graph(graphAddress.graph()).reviews().stream()
                        .filter(review -> all || isOpen(review))
                        .toList();
        Table table = Table.of("REVIEW", "STATE", "FROM", "INTO", "BY", "AT", "MESSAGE");
        for (Review review : reviews) {
            table.row(
                    review.id(),
                    review.state(),
                    review.from(),
                    review.into(),
                    review.author(),
                    TextFormat.moment(Optional.of(review.createdAt())),
                    review.message());
        }
        return session.answer(reviews, _ -> session.table(table, "There are no open reviews."));
    }

    @Command(
            name = "show",
            description = "Show a review with its changes, conflicts and failed checks")
    int show(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "REVIEW") String id) {
        Review review = session.node().graph(graphAddress.graph()).review(id);
        if (session.json() || !isOpen(review)) {
            return session.answer(review, this::print);
        }
        print(review);
        var preview =
                session.node()
                        .graph(graphAddress.graph())
                        .previewMerge(review.from(), review.into());
        new BranchCommands(session).print(preview);
        List<String> failed = review.effect().map(Review.Effect::failedChecks).orElse(List.of());
        if (!failed.isEmpty()) {
            session.print("The result fails the checks: " + String.join(", ", failed));
        }
        session.print(nextStep(review, !preview.conflicts().isEmpty(), !failed.isEmpty()));
        return 0;
    }

    private static String nextStep(Review review, boolean hasConflicts, boolean failsChecks) {
        if (hasConflicts) {
            return "Resolve the conflicts in the console, or on the branch: hedgerow branch merge %s %s --into %s, with --resolve or --take"
                    .formatted(review.graph(), review.into(), review.from());
        }
        String merge = "hedgerow review merge %s %s".formatted(review.graph(), review.id());
        return failsChecks
                ? "See the rows with 'hedgerow check run %s@%s', or merge anyway: %s --reason TEXT"
                        .formatted(review.graph(), review.from(), merge)
                : "Merge it with: " + merge;
    }

    private static boolean isOpen(Review review) {
        return review.state().equals("open") || review.state().equals("returned");
    }

    private void print(Review review) {
        session.print(
                "%s asks for the merge of %s into %s: %s"
                        .formatted(
                                review.author(),
                                review.from(),
                                review.into(),
                                review.message().isEmpty() ? "(no message)" : review.message()));
        review.returned()
                .ifPresent(back -> session.print("%s: %s".formatted(back.actor(), back.message())));
        review.endedBy()
                .ifPresent(actor -> session.print("%s by %s".formatted(review.state(), actor)));
    }

    @Command(name = "return", description = "Return a review to its author")
    int giveBack(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "REVIEW") String id,
            @Option(
                            names = {"-m", "--message"},
                            paramLabel = "TEXT",
                            required = true,
                            description = "What the author should change")
                    String message) {
        return session.answer(
                session.node().graph(graphAddress.graph()).returnReview(id, message),
                r -> session.print("Returned %s to %s".formatted(r.id(), r.author())));
    }

    @Command(name = "merge", description = "Merge the branch of a review if its checks pass")
    int merge(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "REVIEW") String id,
            @Option(
                            names = {"-m", "--message"},
                            paramLabel = "TEXT",
                            description = "Message of the commit; default: that of the review")
                    Optional<String> message,
            @Option(
                            names = "--reason",
                            paramLabel = "TEXT",
                            description = "Why it is merged although a check fails")
                    Optional<String> reason) {
        var merge = new Review.MergeReview(Optional.empty(), Optional.empty(), message, reason);
        return session.answer(
                session.node().graph(graphAddress.graph()).mergeReview(id, merge, _ -> {}),
                r ->
                        session.print(
                                "Merged %s into %s of %s: %s"
                                        .formatted(id, r.branch(), r.graph(), r.commit())));
    }

    @Command(name = "undo", description = "Open a review that undoes a merged one")
    int undo(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "REVIEW") String id) {
        return session.answer(
                session.node().graph(graphAddress.graph()).undoReview(id),
                r ->
                        session.print(
                                "Opened a review of %s into %s of %s: %s"
                                        .formatted(r.from(), r.into(), r.graph(), r.id())));
    }

    @Command(name = "close", description = "Close a review without a merge")
    int close(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "REVIEW") String id,
            @Option(names = "--message", defaultValue = "", description = "The reason")
                    String reason) {
        return session.answer(
                session.node().graph(graphAddress.graph()).closeReview(id, reason),
                r -> session.print("Closed %s of %s".formatted(r.id(), r.graph())));
    }
}
