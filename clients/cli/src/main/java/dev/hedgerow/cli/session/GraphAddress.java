package dev.hedgerow.cli.session;

import java.util.Optional;

/** A graph and a view of it: {@code flights}, {@code flights@closing}, {@code flights@co_…}. */
public record GraphAddress(String graph, Optional<String> at) {
    public static final String MAIN = "main";

    public static GraphAddress parse(String text) {
        int mark = text.indexOf('@');
        if (mark == 0 || mark == text.length() - 1 || text.isBlank()) {
            throw new IllegalArgumentException(
                    "Invalid graph address '" + text + "': expected GRAPH or GRAPH@BRANCH");
        }
        return mark < 0
                ? new GraphAddress(text, Optional.empty())
                : new GraphAddress(text.substring(0, mark), Optional.of(text.substring(mark + 1)));
    }

    /** The branch to write on, or the view to read. */
    public String branch() {
        return at.orElse(MAIN);
    }

    /** The default target of a merge: the current branch, as in Git, unless that is merged. */
    public String targetOf(String from) {
        return branch().equals(from) ? MAIN : branch();
    }

    /** The address as on the command line. */
    public String address() {
        return at.map(view -> graph + "@" + view).orElse(graph);
    }

    @Override
    public String toString() {
        return graph + "@" + branch();
    }
}
