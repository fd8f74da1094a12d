package dev.hedgerow.graph.commit;

import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.branch.DeletedAnnotations;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.CommitWriter;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The result of a {@link ChangeChecker}: the changes in its sink, which no reader sees yet. */
public final class CheckedChanges {
    private final GraphContext context;
    private final BranchKeys space;
    private final ChangeSink sink;
    private final List<Map.Entry<EntityType, Counts.OfType>> byType;
    private final DeletedAnnotations annotations;
    private final Counts counts;

    CheckedChanges(
            GraphContext context,
            BranchKeys space,
            ChangeSink sink,
            List<Map.Entry<EntityType, Counts.OfType>> byType,
            DeletedAnnotations annotations) {
        this.context = context;
        this.space = space;
        this.sink = sink;
        this.byType = byType;
        this.annotations = annotations;
        counts =
                new Counts(
                        byType.stream()
                                .collect(
                                        Collectors.toMap(
                                                each -> each.getKey().name(),
                                                Map.Entry::getValue)));
    }

    public Counts counts() {
        return counts;
    }

    /**
     * Makes a transaction the commit of these changes: rows, index entries, counters, log entry and
     * head. The checker must have found no violation.
     */
    public void publish(Transaction tx, CommitCodec.Head head) {
        for (Map.Entry<EntityType, Counts.OfType> each : byType) {
            long delta = each.getValue().inserted() - each.getValue().deleted();
            if (delta != 0) {
                tx.add(space.count(each.getKey().number()), delta);
            }
        }
        sink.publish(
                new CommitWriter(context, tx, space), annotations.report(head, counts), counts);
    }
}
