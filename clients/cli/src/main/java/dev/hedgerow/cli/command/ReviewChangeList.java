package dev.hedgerow.cli.command;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.History;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Review;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.api.RowEndpoints;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.TextFormat;
import java.util.List;
import java.util.Optional;

/** Prints the changes of a review, each after its id, and leaves some out. */
record ReviewChangeList(Session session, String graph, String review) {
    private static final String INDENT = " ".repeat(16);

    ChangeView.Groups page(Optional<String> label, Optional<String> into, PageRequest page) {
        return session.node()
                .call(
                        ReviewEndpoints.LIST_REVIEW_GROUPS,
                        new ReviewEndpoints.ListReviewGroupsRequest(
                                graph, review, label, into, page));
    }

    void printFirst(ChangeView.Groups groups, String digest) {
        groups.groups().forEach(this::print);
        if (!groups.groups().isEmpty()) {
            session.print(allChanges(groups));
            session.print(
                    "Leave some out: "
                            + session.command(
                                    "review leave-out %s %s ID… --if-from %s --if-decisions %s --reason TEXT"
                                            .formatted(
                                                    graph, review, groups.fromCommit(), digest)));
        }
    }

    private String allChanges(ChangeView.Groups groups) {
        return (groups.next().isPresent() ? "There are more: " : "All values: ")
                + session.command("review changes %s %s".formatted(graph, review))
                + " [ID]";
    }

    void printMerged() {
        ChangeView.Groups groups = page(Optional.empty(), Optional.empty(), PageRequest.FIRST);
        groups.groups().forEach(this::print);
        session.print(allChanges(groups));
    }

    private void print(ChangeView.Group group) {
        session.lines("  %s  %s".formatted(group.id(), group.text().replace("\n", "\n" + INDENT)));
    }

    void printAll(Optional<String> label) {
        Optional<String> into = Optional.empty();
        Optional<String> after = Optional.empty();
        do {
            ChangeView.Groups page = page(label, into, PageRequest.of(Optional.empty(), after));
            var _ = session.answer(page, each -> each.groups().forEach(this::print));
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
                    session.node()
                            .call(
                                    ReviewEndpoints.LIST_REVIEW_CHANGES,
                                    new ReviewEndpoints.ListReviewChangesRequest(
                                            graph, review, Optional.of(group), into, selection));
            var _ = session.answer(page, each -> each.changes().forEach(this::print));
            into = Optional.of(page.from());
            after = page.next();
        } while (after.isPresent());
    }

    private void print(History.Change change) {
        ChangeView view = change.view().orElseThrow();
        session.print(
                "  %s  %s %s".formatted(view.id(), ChangeView.sign(change.op()), view.subject()));
        if (view.fields().stream().anyMatch(field -> field.words().isPresent())) {
            session.print(INDENT + "  " + view.details());
        }
        for (ChangeView.Field field : view.fields()) {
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
                session.node()
                        .call(
                                ReviewEndpoints.LEAVE_OUT,
                                new ReviewEndpoints.LeaveOutRequest(graph, review, request));
        var _ =
                session.answer(
                        trimmed,
                        result -> {
                            if (result.dependents() > 0) {
                                session.print(
                                        "What depends on them (%s):"
                                                .formatted(
                                                        TextFormat.plural(
                                                                result.dependents(), "row")));
                                result.changes().forEach(line -> session.print("  " + line));
                            }
                            session.print(
                                    result.commit()
                                            .map(commit ->
                                                    "Left out %s. Merge the rest with: %s"
                                                            .formatted(
                                                                    TextFormat.plural(
                                                                            result.rows(), "row"),
                                                                    session.command(
                                                                            "review merge %s %s --if-from %s"
                                                                                    .formatted(
                                                                                            graph,
                                                                                            review,
                                                                                            commit))))
                                            .orElse(
                                                    "Nothing was left out. To let these go too, add --with-dependents"));
                        });
        return trimmed.commit().isPresent() ? 0 : 1;
    }

    /** The merge with the decisions of the review, in the form of other previews. */
    static History.MergePreview preview(
            Review review,
            Review.Effect effect,
            ChangeView.Groups groups,
            Review.Conflicts conflicts) {
        return new History.MergePreview(
                review.graph(),
                review.from(),
                review.into(),
                effect.fromCommit(),
                effect.intoCommit(),
                groups.summary(),
                List.of(),
                effect.schema().stream().map(Review.SchemaChange::change).toList(),
                conflicts.conflicts().stream()
                        .filter(each -> each.decision().isEmpty() && effect.openConflicts() > 0)
                        .map(Review.ReviewConflict::conflict)
                        .toList(),
                effect.openConflicts(),
                effect.violations(),
                conflicts.next().isPresent(),
                conflicts.next());
    }

    /** What a reviewer can do about id collisions. */
    String unifyStep(Review review) {
        return "Keep the colliding entities of both branches with: "
                + session.command(
                        "branch unify %s %s --into %s"
                                .formatted(review.graph(), review.from(), review.into()));
    }

    /** What a reviewer can do now. */
    String nextStep(Review review, Review.Effect effect) {
        if (effect.openConflicts() > 0) {
            return "Resolve the conflicts in the console, or with: "
                    + session.command(
                            "review resolve %s %s 'CONFLICT=ours|theirs|base'…"
                                    .formatted(review.graph(), review.id()));
        }
        if (!effect.violations().isEmpty()) {
            return "It cannot be merged as it is: change its decisions, or return it with 'hedgerow review return'";
        }
        String merge =
                session.command(
                        "review merge %s %s --if-from %s --if-decisions %s"
                                .formatted(
                                        review.graph(),
                                        review.id(),
                                        effect.fromCommit(),
                                        effect.decisions()));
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
                                        "check run %s@%s".formatted(review.graph(), review.from()))
                        : "A review runs the checks as %s has them: see %s"
                                .formatted(
                                        review.into(),
                                        session.quotedCommand(
                                                "check list %s@%s"
                                                        .formatted(review.graph(), review.into())));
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
