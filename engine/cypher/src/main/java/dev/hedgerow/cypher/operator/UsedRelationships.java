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
    private final int[] singles;
    private final int[] lists;

    /**
     * @param slots single relationships, or values that are lists of relationships
     */
    public UsedRelationships(List<Slot> slots) {
        this.slots = List.copyOf(slots);
        this.singles = slots.stream().filter(Slot::isEntity).mapToInt(Slot::index).toArray();
        this.lists =
                slots.stream().filter(each -> !each.isEntity()).mapToInt(Slot::index).toArray();
    }

    public List<Slot> slots() {
        return slots;
    }

    public boolean isEmpty() {
        return slots.isEmpty();
    }

    public BitSet reads() {
        return SlotBits.of(slots);
    }

    public boolean contains(Batch batch, int row, long relationship) {
        for (int slot : singles) {
            if (batch.entities(slot)[row] == relationship) {
                return true;
            }
        }
        for (int slot : lists) {
            if (batch.values(slot)[row] instanceof List<?> path) {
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
