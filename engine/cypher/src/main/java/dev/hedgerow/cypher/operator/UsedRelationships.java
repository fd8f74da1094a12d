package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.execution.SlotBits;
import java.util.BitSet;
import java.util.List;

/**
 * Relationships that a row of a pattern has already. No {@code MATCH} uses a relationship twice.
 */
public final class UsedRelationships {
    public static final UsedRelationships NONE = new UsedRelationships(List.of());

    private final List<Slot> slots;

    /**
     * @param slots single relationships, or values that are lists of relationships
     */
    public UsedRelationships(List<Slot> slots) {
        this.slots = List.copyOf(slots);
    }

    List<Slot> slots() {
        return slots;
    }

    boolean isEmpty() {
        return slots.isEmpty();
    }

    public BitSet reads() {
        return SlotBits.of(slots);
    }

    public boolean contains(Batch batch, int row, long relationship) {
        for (Slot slot : slots) {
            if (slot.isEntity()) {
                if (batch.entities(slot.index())[row] == relationship) {
                    return true;
                }
            } else if (batch.values(slot.index())[row] instanceof List<?> path) {
                for (Object each : path) {
                    if (each instanceof RelationshipValue used && used.number() == relationship) {
                        return true;
                    }
                }
            }
        }
        return false;
    }
}
