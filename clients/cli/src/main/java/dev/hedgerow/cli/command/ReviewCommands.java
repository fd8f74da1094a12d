package dev.hedgerow.cli.command;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.History;
import dev.hedgerow.api.Review;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.cli.session.Conflicts;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.PlainCommand;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands of {@code review}. */
@Command(name = "review")
public final class ReviewCommands implements PlainCommand.Group {
    private static final int BRANCHES_SHOWN = 10;

    private final Session session;

    public ReviewCommands(Session session) {
        this.session = session;
    }

    @Override
    public List<PlainCommand> plainCommands() {
        return List.of(
                PlainCommand.of("redact", ReviewEndpoints.REDACT_COMMENT)
                        .saying(r -> "Redacted the comment in review %s".formatted(r.id())),
                PlainCommand.of("update", ReviewEndpoints.UPDATE_REVIEW)
                        .saying(r ->
                                "Added the newer facts. Read them with: "
                                        + session.command("review show", r.graph(), r.id())),
                PlainCommand.of("feedback", ReviewEndpoints.SHOW_FEEDBACK)
                        .printing(new ReviewTimeline(session)::print),
                PlainCommand.of("undo", ReviewEndpoints.UNDO_REVIEW)
                        .saying(ReviewCommands::opened));
    }

    private static String opened(Review review) {
        boolean isNew =
                review.timeline().orElseThrow().stream()
                        .skip(1)
                        .allMatch(event -> event.kind().equals("merged"));
        return "%s review %s of %s: %s into %s"
                .formatted(
                        isNew ? "Opened" : "Updated",
                        review.id(),
                        review.graph(),
                        review.from(),
                        review.into());
    }

    @Command(name = "open")
    int open(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "FROM") String from,
            @Option(names = "--into", paramLabel = "BRANCH") Optional<String> target,
            @Option(
                            names = {"-m", "--message"},
                            paramLabel = "TEXT")
                    Optional<String> message,
            @Option(names = "--title", paramLabel = "TEXT") Optional<String> title) {
        String into = target.orElse(graphAddress.targetOf(from));
        Review opened =
                session.server()
                        .call(
                                ReviewEndpoints.OPEN_REVIEW,
                                new ReviewEndpoints.OpenReviewRequest(
                                        graphAddress.graph(),
                                        new Review.OpenReview(
                                                from, Optional.of(into), title, message)));
        return session.answer(
                opened,
                r -> {
                    session.print(opened(r));
                    r.merged()
                            .ifPresent(commit -> session.print("Merged automatically: " + commit));
                    r.notAutomatic()
                            .ifPresent(why ->
                                    session.print(
                                            "It waits for a person. " + TextFormat.plain(why)));
                    r.effect()
                            .flatMap(Review.Effect::stale)
                            .filter(_ -> r.notAutomatic().isEmpty())
                            .ifPresent(stale -> session.print(stale.summary()));
                });
    }

    @Command(name = "list")
    int list(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Option(names = "--all") boolean all) {
        List<Review> reviews =
                session.server().graph(graphAddress.graph()).reviews().stream()
                        .filter(review -> all || isOpen(review))
                        .toList();
        Table table = Table.of("REVIEW", "STATE", "FROM", "INTO", "BY", "AT", "TITLE");
        for (Review review : reviews) {
            table.row(
                    review.id(),
                    review.state(),
                    review.from(),
                    review.into(),
                    review.author(),
                    TextFormat.moment(Optional.of(review.createdAt())),
                    review.title());
        }
        return session.answer(reviews, _ -> session.table(table, "There are no open reviews."));
    }

    @Command(name = "show")
    int show(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "REVIEW") String id,
            @Option(names = "--since-last-review") boolean isSince) {
        GraphClient graph = session.server().graph(graphAddress.graph());
        Review review = graph.review(id);
        if (isSince && session.json()) {
            throw UsageErrors.of(
                    "JSON output of 'review show' does not include changes: use 'review changes --since-last-review'");
        }
        Optional<String> since = isSince ? lastReview(review) : Optional.empty();
        if (session.json() || !isOpen(review)) {
            return session.answer(
                    review,
                    ended -> {
                        print(ended);
                        ended.approvals().map(ReviewChangeList::describe).ifPresent(session::print);
                        new ReviewChangeList(session, ended, Optional.empty())
                                .printEnded(ended.standing());
                    });
        }
        print(review);
        printEffect(graph, review, since, true);
        return 0;
    }

    private static Optional<String> lastReview(Review review) {
        if (review.lastReview().isEmpty()) {
            throw UsageErrors.of(
                    "--since-last-review requires an open review that you already reviewed with a command printed by 'review show': omit it to see all of review %s"
                            .formatted(review.id()));
        }
        return review.lastReview().map(String::valueOf);
    }

    /**
     * @param advises whether to print the commands for the next steps
     */
    private void printEffect(
            GraphClient graph, Review review, Optional<String> since, boolean advises) {
        String id = review.id();
        // read after the effect, so the printed command is refused if they show anything newer
        Review.Effect effect =
                review.effect()
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.OVERLOADED,
                                        "The server is too busy to compute the merge of review %s: try again"
                                                .formatted(id)));
        if (effect.violations().stream()
                .anyMatch(each -> Review.Effect.WHOLE_MERGE.contains(each.place()))) {
            effect.violations().forEach(each -> session.print(each.problem()));
            return;
        }
        var changes = new ReviewChangeList(session, review, Optional.empty());
        ChangeView.Groups groups =
                changes.first(Optional.of(effect.intoCommit()), review.standing());
        if (effect.masked().isPresent()) {
            changes.printWithRest(groups);
            printChecks(effect);
            effect.objection().ifPresent(session::print);
        } else {
            printMerge(graph, review, groups, since, advises);
        }
    }

    private void printMerge(
            GraphClient graph,
            Review review,
            ChangeView.Groups groups,
            Optional<String> since,
            boolean advises) {
        Review.Effect effect = review.effect().orElseThrow();
        Review.Conflicts conflicts = graph.reviewConflicts(review.id(), Optional.empty());
        var changes = new ReviewChangeList(session, review, Optional.empty());
        boolean isMemory = review.standing() || ReviewChangeList.hasEntries(groups);
        List<History.Conflict> rivals =
                ReviewChangeList.open(effect, conflicts)
                        .filter(each -> isMemory && RivalFacts.matches(each))
                        .toList();
        new MergeCommands(session)
                .print(
                        "Merging %s (%s) into".formatted(review.from(), effect.fromCommit()),
                        ReviewChangeList.preview(review, effect, groups, conflicts, rivals),
                        () -> {
                            if (since.isPresent()) {
                                printSince(review, effect, since);
                            } else if (advises) {
                                changes.printFirst(groups, effect.version());
                            } else {
                                changes.printWithRest(groups);
                            }
                        });
        new RivalFacts(session, review).print(rivals);

        effect.stale().ifPresent(changes::print);
        printChecks(effect);
        review.approvals().map(ReviewChangeList::describe).ifPresent(session::print);
        if (advises) {
            new ReviewTimeline(session).printNextSteps(review, effect, since.isPresent());
            printCommands(review, effect, conflicts, changes);
        }
    }

    private void printSince(Review review, Review.Effect effect, Optional<String> since) {
        var changes = new ReviewChangeList(session, review, since);
        ChangeView.Groups groups =
                changes.first(Optional.of(effect.intoCommit()), review.standing());
        session.print(
                !ReviewChangeList.hasRows(groups)
                        ? "No row has changed since your last review."
                        : "Changed since your last review:");
        changes.printFirst(groups, effect.version());
    }

    /** Prints what the reviewer can do next. */
    private void printCommands(
            Review review,
            Review.Effect effect,
            Review.Conflicts conflicts,
            ReviewChangeList changes) {
        if (conflicts.conflicts().stream()
                .anyMatch(each ->
                        each.resolution().isEmpty()
                                && each.conflict().kind().equals(Conflicts.COLLISION)
                                && each.conflict().base().commit().isEmpty())) {
            session.print(changes.unifyStep(review));
        } else {
            session.print(changes.nextStep(review, effect));
        }
        if (review.standing()) {
            session.print(
                    "Reject it with: "
                            + session.command(
                                    "review close",
                                    review.graph(),
                                    review.id(),
                                    "--if-version",
                                    effect.version(),
                                    "--message",
                                    "TEXT"));
        }
    }

    private void printChecks(Review.Effect effect) {
        var others =
                new ArrayList<>(effect.otherBranches().stream().limit(BRANCHES_SHOWN).toList());
        if (effect.otherBranchCount() > others.size()) {
            others.add("and %,d more".formatted(effect.otherBranchCount() - others.size()));
        }
        list("The merge brings commits of the branches: ", others);
        list("The merge changes the checks: ", effect.changedChecks());
        list(
                "The result fails the checks: ",
                effect.failedChecks().stream()
                        .filter(name -> !effect.checksNotRun().containsKey(name))
                        .toList());
        effect.checksNotRun()
                .forEach((name, reason) ->
                        session.print("The check %s could not run: %s".formatted(name, reason)));
        list("These saved queries would fail: ", effect.brokenQueries());
    }

    private void list(String title, List<String> names) {
        if (!names.isEmpty()) {
            session.print(title + String.join(", ", names));
        }
    }

    @Command(name = "changes")
    int changes(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "REVIEW") String id,
            @Parameters(paramLabel = "ID", arity = "0..1") Optional<String> group,
            @Option(names = "--label", paramLabel = "LABEL") Optional<String> label,
            @Option(names = "--since-last-review") boolean isSince) {
        if (group.isPresent() && label.isPresent()) {
            throw UsageErrors.of("Specify either an ID or --label");
        }
        var changes =
                new ReviewChangeList(
                        session,
                        graphAddress.graph(),
                        id,
                        isSince
                                ? lastReview(
                                        session.server().graph(graphAddress.graph()).review(id))
                                : Optional.empty(),
                        List.of());
        group.ifPresentOrElse(changes::printRows, () -> changes.printAll(label));
        return 0;
    }

    @Command(name = "leave-out")
    int leaveOut(
            @Parameters(index = "0", paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(index = "1", paramLabel = "REVIEW") String id,
            @Parameters(index = "2..*", arity = "1..*", paramLabel = "ID") List<String> ids,
            @Option(names = "--if-version", paramLabel = "VERSION", required = true) String version,
            @Option(names = "--reason", paramLabel = "TEXT") Optional<String> reason,
            @Option(names = "--with-dependents") boolean withDependents,
            @Option(names = "--split-moves") boolean splitMoves,
            @Option(names = "--erase") boolean erase) {
        var seen = ReviewVersion.parse(version);
        return new ReviewChangeList(session, graphAddress.graph(), id)
                .leaveOut(
                        new Review.LeaveOut(
                                ids,
                                seen.from(),
                                Optional.of(seen.digest()),
                                reason,
                                Optional.of(withDependents),
                                Optional.of(erase),
                                Optional.of(splitMoves)));
    }

    @Command(name = "resolve")
    int resolve(
            @Parameters(index = "0", paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(index = "1", paramLabel = "REVIEW") String id,
            @Parameters(index = "2..*", arity = "1..*", paramLabel = "CONFLICT=SIDE")
                    List<String> choices) {
        GraphClient graph = session.server().graph(graphAddress.graph());
        Map<String, String> sides = sides(choices);
        var resolutions = new ArrayList<Review.ResolveConflict>();
        var used = new HashSet<String>();
        Optional<String> after = Optional.empty();
        do {
            Review.Conflicts page = graph.reviewConflicts(id, after);
            for (Review.ReviewConflict each : page.conflicts()) {
                History.Conflict conflict = each.conflict();
                String name = names(conflict).filter(sides::containsKey).findFirst().orElse("");
                String side = sides.get(name);
                if (side != null) {
                    if (!used.add(name) && !name.startsWith(":")) {
                        throw UsageErrors.of(
                                "%s matches several conflicts: use their ids, such as %s"
                                        .formatted(name, conflict.id()));
                    }
                    resolutions.add(
                            new Review.ResolveConflict(
                                    conflict.id(),
                                    conflict.digest(),
                                    Optional.of(side),
                                    Optional.empty()));
                }
            }
            after = page.next();
        } while (after.isPresent());
        sides.keySet().removeAll(used);
        if (!sides.isEmpty()) {
            throw UsageErrors.of(
                    "Review %s has no conflict %s: expected ENTITY.PROPERTY=SIDE, or ENTITY=SIDE if the whole row conflicts. See the columns CONFLICT and PROPERTY of %s"
                            .formatted(
                                    id,
                                    String.join(", ", sides.keySet()),
                                    session.quotedCommand(
                                            "review show", graphAddress.graph(), id)));
        }
        return session.answer(
                graph.resolveReview(id, new Review.ResolveReview(resolutions)),
                r ->
                        session.print(
                                "Stored %s. See the result with: %s"
                                        .formatted(
                                                TextFormat.plural(resolutions.size(), "resolution"),
                                                session.command(
                                                        "review show", r.graph(), r.id()))));
    }

    private static Map<String, String> sides(List<String> choices) {
        Map<String, String> sides = new LinkedHashMap<>();
        for (String choice : choices) {
            int equals = choice.lastIndexOf('=');
            if (equals < 1) {
                throw UsageErrors.of(
                        "Invalid resolution '%s': expected ENTITY.PROPERTY=ours".formatted(choice));
            }
            sides.put(choice.substring(0, equals), choice.substring(equals + 1));
        }
        return sides;
    }

    /**
     * A conflict is also named by its caption, or in an open graph with all others of its first
     * label and property.
     */
    private static Stream<String> names(History.Conflict conflict) {
        String property = conflict.property().isEmpty() ? "" : "." + conflict.property();
        return Stream.of(
                        Optional.of(conflict.id()),
                        conflict.caption().map(caption -> caption + property),
                        conflict.label()
                                .filter(_ -> !property.isEmpty())
                                .map(label -> ":" + label + property))
                .flatMap(Optional::stream);
    }

    private static boolean isOpen(Review review) {
        return review.state().equals("open") || review.state().equals("changes_requested");
    }

    private void print(Review review) {
        new ReviewTimeline(session).print(review);
    }

    @Command(name = "comment")
    int comment(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "REVIEW") String id,
            @Option(names = "--change", paramLabel = "ID") Optional<String> change,
            @Option(
                            names = {"-m", "--message"},
                            paramLabel = "TEXT",
                            required = true)
                    String message,
            @Mixin Seen seen) {
        var request =
                new ReviewEndpoints.CommentRequest(
                        graphAddress.graph(),
                        id,
                        new Review.Comment(message, change, seen.from(), seen.into()));
        return session.answer(
                session.server().call(ReviewEndpoints.COMMENT_ON_REVIEW, request),
                r -> session.print("Commented on review " + r.id()));
    }

    @Command(name = "request-changes")
    int requestChanges(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "REVIEW") String id,
            @Option(
                            names = {"-m", "--message"},
                            paramLabel = "TEXT",
                            required = true)
                    String message,
            @Mixin Seen seen) {
        return session.answer(
                session.server()
                        .graph(graphAddress.graph())
                        .requestChanges(
                                id, new Review.RequestChanges(message, seen.from(), seen.into())),
                r ->
                        session.print(
                                "Requested changes to review %s from %s"
                                        .formatted(r.id(), r.author())));
    }

    @Command(name = "approve")
    int approve(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "REVIEW") String id,
            @Mixin Seen seen) {
        var request =
                new ReviewEndpoints.ApproveReviewRequest(
                        graphAddress.graph(),
                        id,
                        new Review.ApproveReview(seen.from(), seen.digest()));
        return session.answer(
                session.server().call(ReviewEndpoints.APPROVE_REVIEW, request),
                r ->
                        session.print(
                                "Approved review %s. %s"
                                        .formatted(
                                                r.id(),
                                                r.approvals()
                                                        .map(ReviewChangeList::describe)
                                                        .orElse(""))
                                        .strip()));
    }

    @Command(name = "merge")
    int merge(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "REVIEW") String id,
            @Option(
                            names = {"-m", "--message"},
                            paramLabel = "TEXT")
                    Optional<String> message,
            @Option(names = "--reason", paramLabel = "TEXT") Optional<String> reason,
            @Mixin Seen seen)
            throws IOException {
        GraphClient graph = session.server().graph(graphAddress.graph());
        if (seen.version.isEmpty() && session.canAsk() && !confirm(graph, id, seen)) {
            session.print("Nothing was merged.");
            return 1;
        }
        var merge =
                new Review.MergeReview(
                        seen.from(), Optional.empty(), seen.digest(), message, reason);
        try {
            return session.answer(
                    graph.mergeReview(id, merge, _ -> {}),
                    r ->
                            session.print(
                                    "Merged review %s into %s of %s: %s"
                                            .formatted(id, r.branch(), r.graph(), r.commit())));
        } catch (ClientException e) {
            if (!session.json() && !e.conflicts().isEmpty()) {
                List<Object> review = List.of(graphAddress.graph(), id);
                session.print(
                        "List the conflicts with %s, and resolve them with %s"
                                .formatted(
                                        session.quotedCommand("review show", review),
                                        session.quotedCommand("review resolve", review, "…")));
            }
            throw e;
        }
    }

    /** Shows the review, and binds its merge to what was shown. */
    private boolean confirm(GraphClient graph, String id, Seen seen) throws IOException {
        Review review = graph.review(id);
        if (!isOpen(review)) {
            // an ended review never opens again, and the server says why it cannot be merged
            return true;
        }
        print(review);
        printEffect(graph, review, Optional.empty(), false);
        Review.Effect effect = review.effect().orElseThrow();
        if (effect.openConflicts() > 0 || !effect.violations().isEmpty()) {
            session.print(
                    new ReviewChangeList(session, review.graph(), id).nextStep(review, effect));
            return false;
        }
        seen.version = Optional.of(effect.version());
        String question =
                "Merge review %s into %s? [y]es, [N]o:".formatted(review.id(), review.into());
        return session.ask(question).filter(answer -> answer.matches("y|yes")).isPresent();
    }

    @Command(name = "close")
    int close(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "REVIEW") String id,
            @Option(
                            names = {"-m", "--message"},
                            paramLabel = "TEXT",
                            defaultValue = "")
                    String reason,
            @Mixin Seen seen) {
        return session.answer(
                session.server()
                        .graph(graphAddress.graph())
                        .closeReview(id, new Review.CloseReview(Optional.of(reason), seen.from())),
                r -> session.print("Closed review %s of %s".formatted(r.id(), r.graph())));
    }

    /** The version of a review that the caller has read, if they name one. */
    static final class Seen {
        @Option(names = "--if-version", paramLabel = "VERSION")
        Optional<String> version = Optional.empty();

        Optional<String> from() {
            return version.map(ReviewVersion::parse).map(ReviewVersion::from);
        }

        Optional<String> into() {
            return version.map(ReviewVersion::parse).map(ReviewVersion::into);
        }

        Optional<String> digest() {
            return version.map(ReviewVersion::parse).map(ReviewVersion::digest);
        }
    }
}
