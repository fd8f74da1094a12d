package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.operator.UsedRelationships;
import dev.hedgerow.cypher.plan.QueryGraph.Link;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Relationships that earlier steps of a {@code MATCH} have bound, to enforce relationship
 * uniqueness.
 */
final class Relationships {
    private final List<Found> found = new ArrayList<>();

    private record Found(Slot slot, @Nullable LabelExpression types) {}

    void add(Slot slot, @Nullable LabelExpression types) {
        found.add(new Found(slot, types));
    }

    /** Those that a link could match again, and must not. */
    UsedRelationships used(Link link) {
        if (link.pattern().mode() == Pattern.Mode.WALK) {
            return UsedRelationships.NONE;
        }
        LabelExpression types = link.relationship().types();
        return new UsedRelationships(
                found.stream()
                        .filter(each -> !areDisjoint(each.types(), types))
                        .map(Found::slot)
                        .toList());
    }

    private static boolean areDisjoint(
            @Nullable LabelExpression first, @Nullable LabelExpression second) {
        return first instanceof LabelExpression.Name(String name, _)
                && second instanceof LabelExpression.Name(String other, _)
                && !name.equals(other);
    }
}
