package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.operator.UsedRelationships;
import dev.hedgerow.cypher.optimizer.QueryGraph.Link;
import java.util.ArrayList;
import java.util.List;

/** Relationships that earlier steps of a pattern have bound, to enforce relationship uniqueness. */
final class Relationships {
    private final List<Found> found = new ArrayList<>();

    /** The slot with the relationship of a link, or with the list of them. */
    record Found(Slot slot, Link link) {}

    void add(Slot slot, Link link) {
        found.add(new Found(slot, link));
    }

    List<Found> found() {
        return found;
    }

    /** Those that a link could match again, and must not. */
    UsedRelationships used(Link link) {
        return new UsedRelationships(
                found.stream()
                        .filter(each -> link.excludes(each.link()))
                        .map(Found::slot)
                        .toList());
    }
}
