package dev.hedgerow.cli.terminal;

import dev.hedgerow.api.Counts;
import dev.hedgerow.api.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Shows a log. An application makes a commit for each transaction, so runs with one author and
 * message or summary are folded into a line.
 */
public final class CommitTable {
    /** The commits of a further page. */
    public static final int PAGE = 500;

    private static final int PAGES_MAX = 10;
    private static final int RUN_MIN = 5;

    private CommitTable() {}

    /**
     * @param older reads the page after a position, to fill the lines that folding has freed; empty
     *     if nothing is to be folded
     */
    public static Table of(
            History.Log first, Optional<Function<String, History.Log>> older, int lines) {
        var commits = new ArrayList<>(first.commits());
        Optional<String> next = first.next();
        for (int pages = 0;
                older.isPresent()
                        && next.isPresent()
                        && pages < PAGES_MAX
                        && folded(commits, RUN_MIN).size() < lines;
                pages++) {
            History.Log page = older.get().apply(next.get());
            commits.addAll(page.commits());
            next = page.next();
        }
        Table table = Table.of("COMMIT", "AT", "BY", "WHAT", "MESSAGE");
        folded(commits, older.isPresent() ? RUN_MIN : Integer.MAX_VALUE).stream()
                .limit(lines)
                .forEach(run -> {
                    History.Commit newest = run.getFirst();
                    table.row(
                            newest.origin().orElse(newest.commit()),
                            TextFormat.moment(newest.at()),
                            newest.author()
                                    .filter(author ->
                                            !author.equals(newest.actor())
                                                    && newest.mergedFrom().isPresent())
                                    .map(author ->
                                            "%s (merged by %s)".formatted(author, newest.actor()))
                                    .orElse(newest.actor()),
                            what(run),
                            title(newest));
                });
        return table;
    }

    private static List<List<History.Commit>> folded(List<History.Commit> commits, int runMin) {
        var lines = new ArrayList<List<History.Commit>>();
        int start = 0;
        while (start < commits.size()) {
            int end = start + 1;
            while (end < commits.size() && repeats(commits.get(start), commits.get(end))) {
                end++;
            }
            List<History.Commit> run = commits.subList(start, end);
            lines.addAll(run.size() < runMin ? run.stream().map(List::of).toList() : List.of(run));
            start = end;
        }
        return lines;
    }

    private static String title(History.Commit commit) {
        return commit.summary().orElse(commit.message());
    }

    private static boolean repeats(History.Commit one, History.Commit other) {
        return !title(one).isEmpty()
                && title(one).equals(title(other))
                && one.actor().equals(other.actor())
                && one.readable() == other.readable()
                && one.mergedFrom().or(other::mergedFrom).isEmpty();
    }

    private static String what(List<History.Commit> run) {
        var counts = new TreeMap<String, Counts>();
        run.forEach(commit ->
                commit.counts()
                        .forEach((type, count) ->
                                counts.merge(
                                        type,
                                        count,
                                        (a, b) ->
                                                new Counts(
                                                        a.inserted() + b.inserted(),
                                                        a.updated() + b.updated(),
                                                        a.deleted() + b.deleted()))));
        return (run.size() == 1 ? "" : TextFormat.plural(run.size(), "commit") + ": ")
                + CellFormat.counts(counts)
                + (run.getFirst().converts() ? ", including conversions" : "")
                + run.getFirst()
                        .review()
                        .map(" (review #%s)"::formatted)
                        .or(() -> run.getFirst().mergedFrom().map(" (merge of %s)"::formatted))
                        .orElse("")
                + (run.getFirst().readable() ? "" : " (expired)");
    }
}
