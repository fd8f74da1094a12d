package dev.hedgerow.graph;

import dev.hedgerow.graph.storage.BranchName;
import dev.hedgerow.graph.storage.ViewTime;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Instant;

/**
 * The address of a view: the head of a branch, a commit, or a branch at a time. Its text is {@code
 * main}, {@code co_…}, {@code 2026-01-01T00:00:00Z} (of main), {@code dev@2026-01-01T00:00:00Z} or
 * {@code dev@co_…}. The parser also accepts times in the form that commands print.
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

    /**
     * Parses the text after {@code graph@}.
     *
     * @throws HedgerowException INVALID_REQUEST if the text is invalid
     */
    static ViewAddress parse(String text) {
        int at = text.indexOf('@');
        if (at > 0) {
            String branch = BranchName.checked(text.substring(0, at));
            String moment = text.substring(at + 1);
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
