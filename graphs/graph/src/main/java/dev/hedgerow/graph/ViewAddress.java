package dev.hedgerow.graph;

import dev.hedgerow.graph.storage.BranchName;
import dev.hedgerow.graph.storage.ViewTime;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The address of a view: the head of a branch, a commit, or a branch at a time. Its text is {@code
 * main}, {@code co_…}, {@code 2026-01-01T00:00:00Z} (of main), {@code dev@2026-01-01T00:00:00Z} or
 * {@code dev@co_…}. A commit id can be {@link Abbreviated}, and {@code ~2} after any address names
 * an {@link Ancestor}. The parser also accepts times in the form that commands print.
 */
public sealed interface ViewAddress {
    /** The newest commit of main. */
    ViewAddress MAIN = new Head(Branch.MAIN);

    /** The newest commit of a branch at the time when the view is opened. */
    record Head(String branch) implements ViewAddress {
        @Override
        public String toString() {
            return branch;
        }
    }

    /** A commit on any branch. The only address whose meaning never changes. */
    record AtCommit(CommitTimestamp commit) implements ViewAddress {
        @Override
        public String toString() {
            return commit.toString();
        }
    }

    /** A branch at the end of a millisecond. */
    record AtTime(String branch, Instant time) implements ViewAddress {
        @Override
        public String toString() {
            return branch.equals(Branch.MAIN) ? time.toString() : branch + "@" + time;
        }
    }

    /** The branch that now has this name, at a timestamp of the store. */
    record AtTimestamp(String branch, CommitTimestamp timestamp) implements ViewAddress {
        @Override
        public String toString() {
            return branch + "@" + timestamp;
        }
    }

    /** The commit that is some entries earlier in the log of a view, like {@code main~2} in git. */
    record Ancestor(ViewAddress of, int steps) implements ViewAddress {
        /** Each step reads a log entry. */
        private static final int STEPS_MAX = 10_000;

        private static Ancestor parse(String text) {
            List<String> parts = List.of(text.split("~", -1));
            long steps = 0;
            for (String part : parts.subList(1, parts.size())) {
                steps +=
                        part.isEmpty()
                                ? 1
                                : part.matches("[0-9]{1,9}") ? Long.parseLong(part) : STEPS_MAX + 1;
            }
            if (steps > STEPS_MAX) {
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "The number after '~' must be between 0 and %,d, got '%.120s'"
                                .formatted(STEPS_MAX, text));
            }
            return new Ancestor(ViewAddress.parse(parts.getFirst()), (int) steps);
        }

        @Override
        public String toString() {
            return of + "~" + steps;
        }
    }

    /**
     * {@link AtCommit}, or with a branch {@link AtTimestamp}, for the only commit whose id has an
     * abbreviation.
     *
     * @param id see {@link CommitTimestamp#isAbbreviation}
     */
    record Abbreviated(Optional<String> branch, String id) implements ViewAddress {
        @Override
        public String toString() {
            return branch.map(name -> name + "@").orElse("") + id;
        }
    }

    /**
     * Parses the text after {@code graph@}.
     *
     * @throws HedgerowException INVALID_REQUEST if the text is invalid
     */
    static ViewAddress parse(String text) {
        if (text.endsWith("^")) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Invalid version '%.120s': write ~1 instead of ^, as in main~1"
                            .formatted(text));
        }
        if (text.indexOf('~') > 0) {
            return Ancestor.parse(text);
        }
        if (CommitTimestamp.isAbbreviation(text)) {
            return new Abbreviated(Optional.empty(), text);
        }
        int at = text.indexOf('@');
        if (at > 0) {
            String branch = BranchName.checked(text.substring(0, at));
            String moment = text.substring(at + 1);
            if (CommitTimestamp.isAbbreviation(moment)) {
                return new Abbreviated(Optional.of(branch), moment);
            }
            return CommitTimestamp.parse(moment)
                    .<ViewAddress>map(timestamp -> new AtTimestamp(branch, timestamp))
                    .orElseGet(() -> new AtTime(branch, ViewTime.parse(moment)));
        }
        var commit = CommitTimestamp.parse(text);
        if (commit.isPresent()) {
            return new AtCommit(commit.get());
        }
        if (ViewTime.isTime(text)) {
            return new AtTime(Branch.MAIN, ViewTime.parse(text));
        }
        return new Head(BranchName.checked(text));
    }

    /** A graph's name and a view of it, from {@code graph} or {@code graph@view}. */
    record OfGraph(String graph, ViewAddress view) {
        /** Parses {@code graph@view}. Without a view, it is the head of main. */
        public static OfGraph parse(String text) {
            int at = text.indexOf('@');
            return at < 0
                    ? new OfGraph(text, MAIN)
                    : new OfGraph(text.substring(0, at), ViewAddress.parse(text.substring(at + 1)));
        }

        @Override
        public String toString() {
            return graph + "@" + view;
        }
    }
}
