package dev.hedgerow.cli.command;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.Counts;
import dev.hedgerow.api.History;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Review;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.api.RowEndpoints;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.TextFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Prints the changes of a review, each after its id, and leaves some out. */
record ReviewChangeList(
        Session session,
        String graph,
        String review,
        Optional<String> since,
        List<Review.Event> timeline) {
    private static final String INDENT = " ".repeat(16);

    ReviewChangeList(Session session, String graph, String review) {
        this(session, graph, review, Optional.empty(), List.of());
    }

    /** Also prints each comment below its change. */
    ReviewChangeList(Session session, Review review, Optional<String> since) {
        this(session, review.graph(), review.id(), since, review.timeline().orElseThrow());
    }

    private ChangeView.Groups page(
            Optional<String> label, Optional<String> into, PageRequest page) {
        return session.server()
                .call(
                        ReviewEndpoints.LIST_REVIEW_GROUPS,
                        new ReviewEndpoints.ListReviewGroupsRequest(
                                graph, review, label, into, since, page));
    }

    /** What {@code review show} prints: 100 groups, or 1,000 in a memory. */
    ChangeView.Groups first(Optional<String> into, boolean isStanding) {
        ChangeView.Groups first = page(Optional.empty(), into, PageRequest.FIRST);
        return first.next().isPresent() && (isStanding || hasEntries(first))
                ? page(Optional.empty(), into, PageRequest.first(PageRequest.LIMIT_MAX))
                : first;
    }

    static boolean hasRows(ChangeView.Groups groups) {
        return groups.groups().stream().anyMatch(ChangeView.Group::hasRows);
    }

    static boolean hasEntries(ChangeView.Groups groups) {
        return entries(groups).findAny().isPresent();
    }

    private static Stream<ChangeView.Entry> entries(ChangeView.Groups groups) {
        return groups.groups().stream().flatMap(group -> group.entry().stream());
    }

    void printFirst(ChangeView.Groups groups, String version) {
        printWithRest(groups);
        if (since.isPresent() || !hasRows(groups)) {
            return;
        }
        session.print(
                "Leave some out: "
                        + session.command(
                                "review leave-out",
                                graph,
                                review,
                                "ID…",
                                "--if-version",
                                version,
                                "--reason",
                                "TEXT"));
        if (entries(groups).anyMatch(ChangeView.Entry::erasable)) {
            session.print(
                    "  With --erase, a new fact is also removed from all commits and files. That is permanent.");
        }
        if (entries(groups).anyMatch(each -> each.text().isPresent() && !each.before().isEmpty())) {
            session.print(
                    "  For a replacement, the old text returns, and the rejected text stays in the history of the branch.");
        }
    }

    private String allChanges(ChangeView.Groups groups) {
        return (groups.next().isPresent() ? "There are more: " : "All values: ")
                + session.command("review changes", graph, review)
                + since.map(_ -> " --since-last-review").orElse("")
                + " [ID]";
    }

    void printEnded(boolean isStanding) {
        printWithRest(first(Optional.empty(), isStanding));
    }

    void printWithRest(ChangeView.Groups groups) {
        print(groups, Optional.empty());
        if (hasEntries(groups)) {
            session.print("");
        }
        if (hasRows(groups) || groups.next().isPresent()) {
            session.print(allChanges(groups));
        }
    }

    /**
     * @param continued the heading with which the page before has ended
     */
    private void print(ChangeView.Groups page, Optional<String> continued) {
        Optional<String> last = continued;
        for (ChangeView.Group group : page.groups()) {
            if (!heading(group).equals(last)) {
                last = heading(group);
                last.ifPresent(session::paragraph);
            }
            session.lines(
                    "  %-12s  %s"
                            .formatted(
                                    group.hasRows() ? group.id() : group.kind(),
                                    group.text().replace("\n", "\n" + INDENT)));
            printComments(page, group.id(), "");
            group.samples().stream()
                    .map(History.Change::view)
                    .filter(row -> !row.id().equals(group.id()))
                    .forEach(row -> printComments(page, row.id(), " on " + row.subject()));
        }
    }

    void print(Review.StaleChanges stale) {
        session.print(stale.summary() + (stale.changes().isEmpty() ? "" : ":"));
        for (Review.StaleChange each : stale.changes()) {
            session.lines(
                    "  %s  %s".formatted(each.id(), each.text().replace("\n", "\n" + INDENT)));
        }
    }

    /** The row can have had another value when a comment was written. */
    private void printComments(ChangeView.Groups page, String id, String subject) {
        for (Review.Event event : timeline) {
            if (event.change().equals(Optional.of(id))) {
                event.text().stream()
                        .flatMap(String::lines)
                        .forEach(line ->
                                session.print(
                                        "%s> %s%s: %s"
                                                .formatted(
                                                        INDENT,
                                                        event.actor(),
                                                        subject
                                                                + (event.commit()
                                                                                .equals(
                                                                                        Optional.of(
                                                                                                page
                                                                                                        .fromCommit()))
                                                                        ? ""
                                                                        : " (on an earlier version)"),
                                                        TextFormat.plain(line))));
            }
        }
    }

    /** An agent names its entities, so the sign keeps a name from posing as another line. */
    private static Optional<String> heading(ChangeView.Group group) {
        return group.entry()
                .map(entry -> (entry.warnings().isEmpty() ? "# " : "! ") + entry.heading());
    }

    void printAll(Optional<String> label) {
        Optional<String> into = Optional.empty();
        Optional<String> after = Optional.empty();
        Optional<String> heading = Optional.empty();
        do {
            ChangeView.Groups page = page(label, into, PageRequest.of(Optional.empty(), after));
            Optional<String> continued = heading;
            var _ = session.answer(page, each -> print(each, continued));
            heading =
                    page.groups().reversed().stream()
                            .findFirst()
                            .flatMap(ReviewChangeList::heading);
            into = Optional.of(page.intoCommit());
            after = page.next();
        } while (after.isPresent());
    }

    void printRows(String group) {
        Optional<String> into = Optional.empty();
        Optional<String> after = Optional.empty();
        do {
            var selection =
                    new RowEndpoints.Selection(
                            Optional.empty(), Optional.empty(), PageRequest.LIMIT_MAX, after);
            History.Diff page =
                    session.server()
                            .call(
                                    ReviewEndpoints.LIST_REVIEW_CHANGES,
                                    new ReviewEndpoints.ListReviewChangesRequest(
                                            graph,
                                            review,
                                            Optional.of(group),
                                            into,
                                            since,
                                            selection));
            var _ = session.answer(page, each -> each.changes().forEach(this::print));
            into = Optional.of(page.from());
            after = page.next();
        } while (after.isPresent());
    }

    private void print(History.Change change) {
        ChangeView view = change.view();
        session.print(
                "  %s  %s %s".formatted(view.id(), ChangeView.sign(change.op()), view.subject()));
        if (view.fields().stream().anyMatch(field -> field.words().isPresent())) {
            session.print(INDENT + "  " + view.details());
        }
        for (ChangeView.Field field : view.fields()) {
            if (field.kept().orElse(false)) {
                session.print(
                        "%s    %s: %s"
                                .formatted(INDENT, field.name(), field.after().orElseThrow()));
                continue;
            }
            field.before()
                    .ifPresent(value ->
                            session.print("%s  - %s: %s".formatted(INDENT, field.name(), value)));
            field.after()
                    .ifPresent(value ->
                            session.print("%s  + %s: %s".formatted(INDENT, field.name(), value)));
        }
    }

    /** Returns the exit code. */
    int leaveOut(Review.LeaveOut request) {
        Review.Trimmed trimmed =
                session.server()
                        .call(
                                ReviewEndpoints.LEAVE_OUT,
                                new ReviewEndpoints.LeaveOutRequest(graph, review, request));
        var _ = session.answer(trimmed, result -> printResult(request, result));
        return trimmed.commit().isPresent() ? 0 : 1;
    }

    private void printResult(Review.LeaveOut request, Review.Trimmed result) {
        printOutlines("What depends on them", result.dependents(), result.changes());
        printOutlines(
                "Warning: this may be half of a moved relationship. Possible other halves",
                result.counterpartCount(),
                result.counterparts());
        result.erasures()
                .forEach(id -> session.print("The operation %s erases a fact.".formatted(id)));
        if (result.commit().isPresent()) {
            String next =
                    result.version()
                            .map(version ->
                                    "Merge the rest with: "
                                            + session.command(
                                                    "review merge",
                                                    graph,
                                                    review,
                                                    "--if-version",
                                                    version))
                            .orElseGet(() ->
                                    "Read the rest with: "
                                            + session.command("review show", graph, review));
            session.print(
                    "Left out %s. %s".formatted(TextFormat.plural(result.rows(), "row"), next));
            return;
        }
        session.print("Nothing was left out.");
        if (result.dependents() > 0 && !request.withDependents().orElse(false)) {
            session.print("To leave out the dependent rows too, add --with-dependents");
        }
        if (result.counterpartCount() > 0 && !request.splitMoves().orElse(false)) {
            session.print(
                    "Add the ids of the other halves to leave them out too, and --split-moves if any should stay");
        }
    }

    private void printOutlines(String heading, long count, List<ChangeView.Outline> first) {
        if (count > 0) {
            session.print("%s (%s):".formatted(heading, TextFormat.plural(count, "row")));
            first.forEach(row -> session.print("  %s  %s".formatted(row.id(), row.text())));
        }
    }

    /** In a memory, these rows come and go with the facts. */
    private static Map<String, Counts> summary(ChangeView.Groups groups) {
        var counts = new LinkedHashMap<>(groups.summary());
        if (hasEntries(groups)) {
            counts.keySet().removeAll(List.of("ABOUT", "Entity"));
        }
        return counts.isEmpty() ? groups.summary() : counts;
    }

    /** The conflicts of a page that still need a resolution. */
    static Stream<History.Conflict> open(Review.Effect effect, Review.Conflicts conflicts) {
        return conflicts.conflicts().stream()
                .filter(each -> each.resolution().isEmpty() && effect.openConflicts() > 0)
                .map(Review.ReviewConflict::conflict);
    }

    /**
     * The merge with the resolutions of the review, in the form of other previews.
     *
     * @param rivals the conflicts that are printed in another form
     */
    static History.MergePreview preview(
            Review review,
            Review.Effect effect,
            ChangeView.Groups groups,
            Review.Conflicts conflicts,
            List<History.Conflict> rivals) {
        return new History.MergePreview(
                review.graph(),
                review.from(),
                review.into(),
                effect.fromCommit(),
                effect.intoCommit(),
                summary(groups),
                effect.recreated(),
                List.of(),
                List.of(),
                open(effect, conflicts).filter(each -> !rivals.contains(each)).toList(),
                effect.openConflicts(),
                effect.violations(),
                conflicts.next().isPresent(),
                conflicts.next(),
                Optional.empty());
    }

    /** What a reviewer can do about id collisions. */
    String unifyStep(Review review) {
        return "Keep the colliding entities of both branches with: "
                + session.command(
                        "branch unify", review.graph(), review.from(), "--into", review.into());
    }

    /** What a reviewer can do now. */
    String nextStep(Review review, Review.Effect effect) {
        if (effect.openConflicts() > 0) {
            return "Resolve the conflicts in the console, or with: "
                    + session.command(
                            "review resolve",
                            review.graph(),
                            review.id(),
                            "ENTITY[.PROPERTY]=ours|theirs|base|sum",
                            "…");
        }
        if (!effect.violations().isEmpty()) {
            return "Cannot merge this review: change its conflict resolutions, or use 'hedgerow review request-changes'";
        }
        String merge =
                session.command(
                        "review merge",
                        review.graph(),
                        review.id(),
                        "--if-version",
                        effect.version());
        if (effect.foreignCommits().isPresent()) {
            return "%s. An administrator can merge anyway: %s --reason TEXT"
                    .formatted(effect.foreignCommits().get(), merge);
        }
        if (review.approvals().filter(all -> all.users().size() < all.needed()).isPresent()) {
            return "Approve it with: " + merge.replaceFirst("review merge", "review approve");
        }
        String advice =
                effect.failedChecks().size() > effect.checksNotRun().size()
                        ? "See the rows with "
                                + session.quotedCommand(
                                        "check run", review.graph() + "@" + review.from())
                        : "A review runs the checks defined on %s: see %s"
                                .formatted(
                                        review.into(),
                                        session.quotedCommand(
                                                "check list",
                                                review.graph() + "@" + review.into()));
        return effect.objection()
                .orElse(
                        effect.failedChecks().isEmpty()
                                ? "Merge it with: " + merge
                                : "%s. An administrator can merge anyway: %s --reason TEXT"
                                        .formatted(advice, merge));
    }

    static String describe(Review.Approvals approvals) {
        return "It has %d of %s%s%s"
                .formatted(
                        approvals.users().size(),
                        TextFormat.plural(approvals.needed(), "needed approval"),
                        approvals.users().isEmpty()
                                ? ""
                                : ": " + String.join(", ", approvals.users()),
                        approvals.overridden() ? ". An administrator has overridden the rule" : "");
    }
}
