package dev.hedgerow.reviews;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.branch.ReviewLog;
import dev.hedgerow.core.event.Events;
import dev.hedgerow.database.host.GraphPart;
import dev.hedgerow.database.host.TextEraser;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.Erasure;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The reviews of a graph, their decisions and notes, and its rules for merges. */
record ReviewPart(Core core, Events events, ReviewChanges indexes) implements GraphPart, ReviewLog {
    @Override
    public String name() {
        return "reviews";
    }

    @Override
    public List<KeyRange> keys(GraphId graph) {
        return Stream.concat(ReviewStore.keys(graph).stream(), ReviewNotes.keys(graph).stream())
                .toList();
    }

    @Override
    public List<Graphs.Attachment> attachments() {
        return Stream.concat(ReviewStore.attachments().stream(), ReviewNotes.attachments().stream())
                .toList();
    }

    @Override
    public void branchDeleted(Transaction tx, GraphId graph, String branch, String actor) {
        var end =
                new StoredReview.End(actor, core.environment().clock().instant(), Optional.empty());
        ReviewStore.closeAll(tx, events, graph, branch, end);
        ReviewNotes.branchDeleted(tx, graph, branch);
    }

    @Override
    public void deleted(Transaction tx, GraphId graph) {
        indexes.forget(graph);
    }

    @Override
    public List<Omission> replaced(Transaction tx, CatalogEntry graph, GraphId successor) {
        Graph restored =
                core.graphs()
                        .peek(
                                new CatalogEntry(
                                        successor,
                                        graph.tenant(),
                                        graph.name(),
                                        graph.created(),
                                        graph.actor(),
                                        graph.hidden()));
        ReviewStore.inheritIds(tx, graph.id(), successor);
        List<String> lost =
                ReviewNotes.inherit(
                        tx,
                        graph.id(),
                        successor,
                        branch -> restored.findBranch(tx, branch).isPresent());
        return lost.isEmpty()
                ? List.of()
                : List.of(
                        new Omission(
                                "merge rules",
                                "The backup lacks the branches %s, which had rules for automatic merges"
                                        .formatted(String.join(", ", lost))));
    }

    @Override
    public boolean hasOpenFrom(Reader reader, GraphId graph, String branch) {
        return ReviewStore.hasOpenFrom(reader, graph, branch);
    }

    @Override
    public Set<String> underReview(Reader reader, GraphId graph) {
        return ReviewStore.underReview(reader, graph);
    }

    @Override
    public void auditClosing(Transaction tx, Principal principal, Graph graph, String branch) {
        var audit = new ReviewAudit(core);
        for (String id : ReviewStore.openOf(tx, graph.id(), branch)) {
            audit.write(tx, principal, "close a review", graph, id, "by deleting " + branch);
        }
    }

    /** Erases decisions, which have to be made again, and texts. */
    @Override
    public long redact(GraphId graph, Erasure.Mentions mentions, CommitTimestamp upTo) {
        var eraser = new TextEraser(core.store(), upTo);
        indexes.forget(graph);
        long ofScope;
        try (var now = core.store().snapshot()) {
            ofScope = ReviewStore.redactScope(now, eraser, graph, mentions.texts());
        }
        // The next scan must not write the texts back from a replica that lacks these edits.
        core.store().catchUp();
        return ofScope
                + ReviewNotes.redact(eraser, graph, mentions.texts())
                + eraser.erase(
                        ReviewStore.keys(graph).getLast(),
                        key -> mentions.conflicts().test(key.tuple().string(3)))
                + ReviewStore.redact(eraser, graph, mentions.texts());
    }

    @Override
    public KeyRange changes(GraphId graph) {
        return ReviewStore.changes(graph);
    }

    @Override
    public Map<String, CommitTimestamp> changed(Reader reader, GraphId graph) {
        return ReviewStore.changed(reader, graph);
    }
}
