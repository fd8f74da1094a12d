package dev.hedgerow.search.index;

import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.segment.Mask;
import dev.hedgerow.search.segment.Segment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * An index at one version. Each document is live in exactly one segment, or belongs to the tail.
 * Immutable.
 */
public final class IndexVersion {
    private static final int ENTRY_BYTES = 64;

    static final IndexVersion EMPTY = new IndexVersion(Map.of(), List.of(), Map.of());

    private final Map<Long, Block> blocks;
    private final List<Mask> segments;

    /** The positions that no segment covers. */
    private final Map<Block, int[]> tail;

    private final long tailWeight;

    private IndexVersion(Map<Long, Block> blocks, List<Mask> segments, Map<Block, int[]> tail) {
        this.blocks = blocks;
        this.segments = segments;
        this.tail = tail;
        long weight = 0;
        for (Map.Entry<Block, int[]> each : tail.entrySet()) {
            weight += Arrays.stream(each.getValue()).mapToLong(each.getKey()::weight).sum();
        }
        tailWeight = weight;
    }

    /** Each has a live document. */
    public List<Mask> segments() {
        return segments;
    }

    /** The entities that no segment covers. */
    public LongStream tail() {
        return tail(Long.MAX_VALUE);
    }

    /** The first entities of the tail: at least one, and beyond that up to a weight. */
    LongStream tail(long weightMax) {
        var entities = LongStream.builder();
        long weight = 0;
        for (Map.Entry<Block, int[]> each : tail.entrySet()) {
            for (int i = 0; i < each.getValue().length && weight < weightMax; i++) {
                weight += each.getKey().weight(each.getValue()[i]);
                entities.add(each.getKey().entity(each.getValue()[i]));
            }
        }
        return entities.build();
    }

    long tailWeight() {
        return tailWeight;
    }

    Map<Long, Block> blocks() {
        return blocks;
    }

    /**
     * The version with other blocks. Only the documents of changed blocks are looked up.
     *
     * @param others segments to look in after those of this version
     */
    IndexVersion derive(
            Map<Long, Block> next, Collection<Segment> others, ResourceAccount account) {
        var editors = new ArrayList<Mask.Editor>();
        Set<Segment> unused = new LinkedHashSet<>(others);
        for (Mask mask : segments) {
            editors.add(new Mask.Editor(mask));
            unused.remove(mask.segment());
        }
        unused.forEach(segment -> editors.add(new Mask.Editor(new Mask(segment))));
        var rest = new LinkedHashMap<>(tail);
        blocks.forEach((name, block) -> {
            if (!block.equals(next.get(name))) {
                account.checkpoint();
                hide(block, editors);
                rest.remove(block);
            }
        });
        next.forEach((name, block) -> {
            if (!block.equals(blocks.get(name))) {
                account.checkpoint();
                int[] missing =
                        IntStream.range(0, block.size())
                                .filter(position -> !show(block, position, editors))
                                .toArray();
                if (missing.length > 0) {
                    rest.put(block, missing);
                }
            }
        });
        return new IndexVersion(
                next,
                editors.stream().map(Mask.Editor::build).filter(mask -> mask.size() > 0).toList(),
                rest);
    }

    private static void hide(Block block, List<Mask.Editor> editors) {
        for (int position = 0; position < block.size(); position++) {
            for (Mask.Editor editor : editors) {
                int document = block.findIn(editor.segment(), position);
                if (document >= 0 && editor.hide(document)) {
                    break;
                }
            }
        }
    }

    private static boolean show(Block block, int position, List<Mask.Editor> editors) {
        for (Mask.Editor editor : editors) {
            int document = block.findIn(editor.segment(), position);
            if (document >= 0) {
                editor.show(document, block.entity(position));
                return true;
            }
        }
        return false;
    }

    /**
     * Chooses few segments for some blocks, by greedy set cover. So a merged segment replaces its
     * parts for each version that it serves better, and for no other.
     */
    static IndexVersion cover(
            Map<Long, Block> blocks, Collection<Segment> segments, ResourceAccount account) {
        var covered = new LinkedHashMap<Segment, BitSet>();
        for (Segment segment : segments) {
            var found = new BitSet();
            int number = 0;
            for (Block block : blocks.values()) {
                account.checkpoint();
                for (int position = 0; position < block.size(); position++) {
                    found.set(number++, block.findIn(segment, position) >= 0);
                }
            }
            covered.put(segment, found);
        }
        Comparator<Map.Entry<Segment, BitSet>> byUse =
                Comparator.<Map.Entry<Segment, BitSet>>comparingInt(
                                each -> each.getValue().cardinality())
                        .thenComparingInt(each -> -each.getKey().size());
        var chosen = new ArrayList<Segment>();
        covered.values().removeIf(BitSet::isEmpty);
        while (!covered.isEmpty()) {
            Map.Entry<Segment, BitSet> best = covered.entrySet().stream().max(byUse).orElseThrow();
            BitSet taken = best.getValue();
            chosen.add(best.getKey());
            covered.remove(best.getKey());
            covered.values().forEach(others -> others.andNot(taken));
            covered.values().removeIf(BitSet::isEmpty);
        }
        return EMPTY.derive(blocks, chosen, account);
    }

    /**
     * The version without a tail.
     *
     * @param added has the documents of the tail and of the absorbed segments
     * @param entities those of its documents, in their order
     */
    IndexVersion with(Segment added, long[] entities, List<Mask> absorbed) {
        var editor = new Mask.Editor(new Mask(added));
        for (int document = 0; document < entities.length; document++) {
            editor.show(document, entities[document]);
        }
        var masks = new ArrayList<>(segments);
        masks.removeAll(absorbed);
        masks.add(editor.build());
        return new IndexVersion(blocks, masks, Map.of());
    }

    /** Visits each part that versions can share, with its bytes. */
    void measure(ObjLongConsumer<Object> visitor) {
        visitor.accept(blocks, (long) ENTRY_BYTES * (1 + blocks.size()));
        blocks.values().forEach(block -> visitor.accept(block, block.bytes()));
        segments.forEach(mask -> mask.measure(visitor));
        tail.values()
                .forEach(positions ->
                        visitor.accept(positions, ENTRY_BYTES + 4L * positions.length));
    }
}
