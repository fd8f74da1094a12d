package dev.hedgerow.memory;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.OpenRow;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What a commit of a memory has changed, for the answer to a repeated request. The idempotency
 * record has only the commit.
 *
 * @param created the element ids of the new nodes
 * @param deleted those of the first deleted entities and then facts, each in their order
 */
record CommittedWrite(Set<String> created, List<String> deleted, long deletedFacts) {
    static CommittedWrite read(Graph graph, String branch, CommitTimestamp commit) {
        var created = new HashSet<String>();
        var entities = new TreeSet<String>();
        var facts = new TreeSet<String>();
        long deletedFacts = 0;
        var parent =
                new ViewAddress.AtCommit(graph.log(branch, Optional.of(commit), 1).getFirst().id());
        try (Change.Cursor changes = graph.candidates(parent, new ViewAddress.AtCommit(commit))) {
            for (Change next = changes.next(_ -> {}); next != null; next = changes.next(_ -> {})) {
                if (!(next instanceof Change.OfNode) || next.kind() == Change.Kind.UPDATED) {
                    continue;
                }
                OpenRow node = OpenRow.of(next.oldValues().or(next::newValues).orElseThrow());
                if (next.kind() == Change.Kind.INSERTED) {
                    created.add(node.id().toString());
                } else if (MemorySchema.isEntity(node.labels())) {
                    entities.add(node.id().toString());
                } else if (node.labels().contains("Fact")) {
                    deletedFacts++;
                    facts.add(node.id().toString());
                    if (facts.size() > Arguments.ITEMS_MAX) {
                        facts.removeLast();
                    }
                }
            }
        }
        return new CommittedWrite(
                created,
                Stream.concat(entities.stream(), facts.stream())
                        .limit(Arguments.ITEMS_MAX)
                        .toList(),
                deletedFacts);
    }
}
