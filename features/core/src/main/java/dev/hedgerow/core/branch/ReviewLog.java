package dev.hedgerow.core.branch;

import dev.hedgerow.core.access.Principal;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.Map;
import java.util.Set;

/** What branches and events need to know of the reviews of a graph, which a feature keeps. */
public interface ReviewLog {
    KeyRange changes(GraphId graph);

    /** Whether a review from the branch has not ended. */
    boolean hasOpenFrom(Reader reader, GraphId graph, String branch);

    /** The sources and targets of the reviews that have not ended. It reads all of these. */
    Set<String> underReview(Reader reader, GraphId graph);

    /** Writes the entries of the reviews that the deletion of a branch is about to close. */
    void auditClosing(Transaction tx, Principal principal, Graph graph, String branch);

    /** The commit that changed each of the newest reviews last, by id. */
    Map<String, CommitTimestamp> changed(Reader reader, GraphId graph);
}
