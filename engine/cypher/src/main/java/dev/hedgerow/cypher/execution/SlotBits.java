package dev.hedgerow.cypher.execution;

import java.util.BitSet;
import java.util.Collection;

/** Sets of slot numbers. */
public final class SlotBits {
    public static final BitSet NONE = new BitSet();

    private SlotBits() {}

    public static BitSet of(Slot... slots) {
        var bits = new BitSet();
        for (Slot slot : slots) {
            bits.set(slot.index());
        }
        return bits;
    }

    public static BitSet of(Collection<Slot> slots) {
        return of(slots.toArray(Slot[]::new));
    }

    /** The slots that some expressions read. */
    public static BitSet reads(Collection<CompiledExpression> expressions) {
        var bits = new BitSet();
        expressions.forEach(each -> bits.or(each.reads()));
        return bits;
    }

    public static BitSet union(BitSet... sets) {
        var bits = new BitSet();
        for (BitSet set : sets) {
            bits.or(set);
        }
        return bits;
    }
}
