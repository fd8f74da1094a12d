package dev.hedgerow.core.event;

import dev.hedgerow.api.History.GraphChange;
import dev.hedgerow.api.Operation;
import dev.hedgerow.core.route.EventSink;
import dev.hedgerow.kernel.CommitTimestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Sends what has changed since the last call to a stream of events. Used by one thread. */
final class ChangeEvents {
    /** An operation can end a little before the commit that records it. */
    private static final Duration ENDING = Duration.ofSeconds(10);

    private final EventSink events;
    private final Optional<EventPosition> begin;
    private Map<String, Operation> operations = new LinkedHashMap<>();
    private Map<String, GraphChanges> graphs = new LinkedHashMap<>();
    private boolean isFirst = true;

    /**
     * @param begin the position of a client that was connected before
     */
    ChangeEvents(EventSink events, Optional<EventPosition> begin) {
        this.events = events;
        this.begin = begin;
    }

    /**
     * Sends the names of changed branches and reviews, each operation that has changed, and then
     * the position.
     *
     * @param at the last commit before the others were read
     */
    void send(CommitTimestamp at, List<GraphChanges> now, List<Operation> newest) {
        newest(newest);
        EventPosition position = EventPosition.of(at, now);
        if (!isFirst) {
            for (GraphChanges graph : now) {
                // a renamed graph has none
                Optional.ofNullable(graphs.get(graph.graph()))
                        .ifPresent(before -> changed(before, graph));
            }
        } else if (begin.isPresent()) {
            now.forEach(graph -> since(begin.get().at(), graph));
            if (begin.get().branches() != position.branches()) {
                now.forEach(graph -> events.send("branches", GraphChange.ofGraph(graph.graph())));
            }
        }
        isFirst = false;
        graphs = new LinkedHashMap<>();
        now.forEach(graph -> graphs.put(graph.graph(), graph));
        events.position(position.toString());
    }

    private void newest(List<Operation> newest) {
        var next = new LinkedHashMap<String, Operation>();
        for (Operation operation : newest) {
            if (!operation.equals(operations.get(operation.id())) && !isKnown(operation)) {
                events.send("operation", operation);
            }
            next.put(operation.id(), operation);
        }
        operations = next;
    }

    /** Whether the client saw the end of the operation before it connected again. */
    private boolean isKnown(Operation operation) {
        Optional<Instant> seen = begin.map(position -> position.at().instant().minus(ENDING));
        return isFirst
                && seen.isPresent()
                && operation.endedAt().filter(end -> end.isBefore(seen.get())).isPresent();
    }

    private void since(CommitTimestamp seen, GraphChanges now) {
        now.branches()
                .forEach((branch, head) -> {
                    if (head.isAfter(seen)) {
                        branch(now, branch);
                    }
                });
        now.reviews()
                .forEach((review, changed) -> {
                    if (changed.isAfter(seen)) {
                        events.send("review", GraphChange.ofReview(now.graph(), review));
                    }
                });
    }

    private void changed(GraphChanges before, GraphChanges now) {
        for (String branch : different(before.branches(), now.branches())) {
            branch(now, branch);
        }
        for (String review : different(before.reviews(), now.reviews())) {
            events.send("review", GraphChange.ofReview(now.graph(), review));
        }
    }

    private void branch(GraphChanges now, String branch) {
        Optional<CommitTimestamp> head = Optional.ofNullable(now.branches().get(branch));
        events.send(
                "branch",
                GraphChange.ofBranch(now.graph(), branch, head.map(CommitTimestamp::toString)));
    }

    private static Set<String> different(
            Map<String, CommitTimestamp> before, Map<String, CommitTimestamp> now) {
        var names = new TreeSet<String>(before.keySet());
        names.addAll(now.keySet());
        names.removeIf(name ->
                Optional.ofNullable(before.get(name)).equals(Optional.ofNullable(now.get(name))));
        return names;
    }
}
