package dev.hedgerow.columns.table;

import dev.hedgerow.columns.chunk.Footprint;
import dev.hedgerow.columns.chunk.Paged;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The adjacency list of a high-degree node (a supernode), in blocks. An update copies one or two
 * blocks, regardless of the degree. Immutable.
 */
final class DenseNode {
    /** A node with more relationships is dense. */
    static final int MIN = 4_096;

    private static final int SHIFT = 10;
    private static final int MASK = (1 << SHIFT) - 1;

    private final int size;
    private final Paged<int[]> neighbours;
    private final Paged<int[]> relationships;

    private DenseNode(int size, Paged<int[]> neighbours, Paged<int[]> relationships) {
        this.size = size;
        this.neighbours = neighbours;
        this.relationships = relationships;
    }

    /** The relationships in a part of two arrays. */
    static DenseNode of(int[] neighbours, int[] relationships, int from, int to) {
        return new DenseNode(
                to - from, blocks(neighbours, from, to), blocks(relationships, from, to));
    }

    private static Paged<int[]> blocks(int[] values, int from, int to) {
        Paged.Editor<int[]> blocks = Paged.<int[]>empty().edit();
        for (int begin = from; begin < to; begin += 1 << SHIFT) {
            int end = Math.min(to, begin + (1 << SHIFT));
            blocks.set(blocks.size(), Arrays.copyOfRange(values, begin, end));
        }
        return blocks.build();
    }

    int size() {
        return size;
    }

    private static int[] block(Paged<int[]> blocks, int place) {
        return Objects.requireNonNull(blocks.get(place >>> SHIFT));
    }

    /** Copies {@code count} relationships, as {@link Adjacency#copy} describes. */
    void copy(
            int from,
            int count,
            long @Nullable [] toRelationships,
            long[] toNodes,
            int at,
            long ofRelationships,
            long ofNodes) {
        for (int done = 0; done < count; ) {
            int[] nodes = block(neighbours, from + done);
            int begin = (from + done) & MASK;
            int some = Math.min(count - done, (1 << SHIFT) - begin);
            for (int i = 0; i < some; i++) {
                toNodes[at + done + i] = ofNodes | nodes[begin + i];
            }
            if (toRelationships != null) {
                int[] numbers = block(relationships, from + done);
                for (int i = 0; i < some; i++) {
                    toRelationships[at + done + i] = ofRelationships | numbers[begin + i];
                }
            }
            done += some;
        }
    }

    /** The number of the first relationship that is accepted, or -1. */
    int find(Adjacency.Test test) {
        for (int place = 0; place < size; place += 1 << SHIFT) {
            int[] nodes = block(neighbours, place);
            int[] numbers = block(relationships, place);
            for (int i = 0; i < Math.min(nodes.length, size - place); i++) {
                if (test.accepts(numbers[i], nodes[i])) {
                    return numbers[i];
                }
            }
        }
        return -1;
    }

    DenseNode with(int neighbour, int relationship) {
        return new DenseNode(
                size + 1, added(neighbours, neighbour), added(relationships, relationship));
    }

    private Paged<int[]> added(Paged<int[]> blocks, int value) {
        Paged.Editor<int[]> edited = blocks.edit();
        int number = size >>> SHIFT;
        int[] old = number < edited.size() ? edited.get(number) : null;
        int[] block = old == null ? new int[1] : Arrays.copyOf(old, (size & MASK) + 1);
        block[size & MASK] = value;
        edited.set(number, block);
        return edited.build();
    }

    /** The last relationship takes the place of the removed one, which must exist. */
    DenseNode without(int relationship) {
        int place = place(relationship);
        return new DenseNode(
                size - 1, withLastAt(neighbours, place), withLastAt(relationships, place));
    }

    private int place(int relationship) {
        for (int from = 0; from < size; from += 1 << SHIFT) {
            int[] numbers = block(relationships, from);
            for (int i = 0; i < Math.min(numbers.length, size - from); i++) {
                if (numbers[i] == relationship) {
                    return from + i;
                }
            }
        }
        throw new IllegalStateException("The node does not have the relationship");
    }

    private Paged<int[]> withLastAt(Paged<int[]> blocks, int place) {
        Paged.Editor<int[]> edited = blocks.edit();
        int[] block = block(blocks, place).clone();
        block[place & MASK] = block(blocks, size - 1)[(size - 1) & MASK];
        edited.set(place >>> SHIFT, block);
        return edited.build();
    }

    int[] neighbours() {
        return all(neighbours);
    }

    int[] relationships() {
        return all(relationships);
    }

    private int[] all(Paged<int[]> blocks) {
        var all = new int[size];
        for (int from = 0; from < size; from += 1 << SHIFT) {
            int[] block = block(blocks, from);
            System.arraycopy(block, 0, all, from, Math.min(block.length, size - from));
        }
        return all;
    }

    void measure(Footprint.Visitor visitor) {
        neighbours.measure(visitor, Footprint.INTEGERS);
        relationships.measure(visitor, Footprint.INTEGERS);
    }
}
