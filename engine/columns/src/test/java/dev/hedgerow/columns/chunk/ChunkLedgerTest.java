package dev.hedgerow.columns.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Seeds;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ChunkLedgerTest {
    private final long seed = Seeds.next();

    /** Some lists, of which a derived version changes, adds or removes one. */
    private record Version(List<Paged<int[]>> lists) {
        void measure(Footprint.Visitor visitor) {
            lists.forEach(each -> each.measure(visitor, Footprint.INTEGERS));
        }

        Version derived(Random random) {
            var next = new ArrayList<>(lists);
            int at = random.nextInt(next.size() + 1);
            if (at == next.size() || random.nextInt(20) == 0) {
                next.add(at, Paged.empty());
            }
            Paged.Editor<int[]> edited = next.get(at).edit();
            for (int changes = random.nextInt(40); changes > 0; changes--) {
                int index =
                        random.nextBoolean() ? edited.size() : random.nextInt(edited.size() + 1);
                // a chunk can be in several places
                edited.set(
                        index,
                        index > 0 && random.nextInt(5) == 0
                                ? edited.get(index - 1)
                                : new int[random.nextInt(9)]);
            }
            next.set(at, edited.build());
            if (next.size() > 5) {
                next.remove(random.nextInt(next.size()));
            }
            return new Version(next);
        }
    }

    /** The bytes of the distinct parts, each with the same overhead. */
    private static long distinctBytes(Collection<Version> versions, long overhead) {
        var parts = new IdentityHashMap<Object, Long>();
        var visitor =
                new Footprint.Visitor() {
                    @Override
                    public <T> void visit(T part, Footprint<T> footprint) {
                        parts.put(part, overhead + footprint.bytes(part));
                        footprint.children(part, this);
                    }
                };
        versions.forEach(each -> each.measure(visitor));
        return parts.values().stream().mapToLong(Long::longValue).sum();
    }

    @Test
    void sharedPartsCountOnceWhileVersionsComeAndGo() {
        var random = new Random(seed);
        var ledger = new ChunkLedger();
        ChunkLedger.Charge empty = ledger.add(visitor -> visitor.visit(random, _ -> 0));
        long overhead = ledger.bytes();
        ledger.remove(empty);
        var all = new ArrayList<>(List.of(new Version(List.of())));
        var charged = new LinkedHashMap<ChunkLedger.Charge, Version>();

        for (int step = 0; step < 1_000; step++) {
            if (random.nextInt(8) < charged.size()) {
                ChunkLedger.Charge gone =
                        List.copyOf(charged.keySet()).get(random.nextInt(charged.size()));
                ledger.remove(gone);
                charged.remove(gone);
            } else {
                Version old = all.get(Math.max(0, all.size() - 1 - random.nextInt(4)));
                all.add(random.nextInt(4) == 0 ? old : old.derived(random));
                charged.put(ledger.add(all.getLast()::measure), all.getLast());
            }
            assertThat(ledger.bytes())
                    .as("-Dseed=%d", seed)
                    .isEqualTo(distinctBytes(charged.values(), overhead));
        }
    }
}
