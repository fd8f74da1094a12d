package dev.hedgerow.cypher;

import java.util.Set;

/**
 * Where the stored values that a statement reads can end up, as far as its text shows. A value that
 * only filters or orders rows ends up nowhere.
 *
 * @param returned the properties on which a column can depend
 * @param returnsEntities whether a column can have nodes or relationships
 */
public record PropertyFlow(Assignments assignments, Set<String> returned, boolean returnsEntities) {
    /** In place of a name: the statement chooses the property while it runs, or takes all. */
    public static final String ANY = "*";

    public static final PropertyFlow NONE = new PropertyFlow(Assignments.NONE, Set.of(), false);

    /** Whether the client can get a stored value. */
    public boolean revealsValues() {
        return returnsEntities || !returned.isEmpty();
    }

    /** Whether a column can depend on a property. */
    public boolean returns(String property) {
        return returned.contains(property) || returned.contains(ANY);
    }
}
