package dev.hedgerow.graph.storage;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import java.util.regex.Pattern;

/** The syntax of branch names and graph names. */
public final class BranchName {
    private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9._/-]{0,99}");

    private BranchName() {}

    public static String checked(String name) {
        return checked("branch", name);
    }

    public static String checked(String what, String name) {
        if (what.equals("graph") && GraphId.matches(name)) {
            // wherever a name or an id is accepted, it would mean the graph with this id
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "'%s' has the form of a graph id: choose another name".formatted(name));
        }
        boolean commit =
                CommitTimestamp.parse(name).isPresent() || CommitTimestamp.isAbbreviation(name);
        if (commit || !NAME.matcher(name).matches()) {
            String reason =
                    commit
                            ? "has the form of a commit id"
                            : "is not a valid %s name".formatted(what);
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "'%s' %s: use a letter, then at most 99 letters, digits or . _ / -"
                            .formatted(shortened(name), reason));
        }
        return name;
    }

    private static String shortened(String name) {
        return name.length() <= 120 ? name : name.substring(0, 120) + "…";
    }
}
