package dev.hedgerow.moves;

import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What the activation installs besides the pages: an entry for each graph of a move, in the order
 * of {@link Custody#graphs}. It keeps its encoded form, which is compared by value.
 */
record Manifest(Tuple tuple) {
    /**
     * The part of one graph.
     *
     * @param state see {@link Cargo#state}
     * @param history the retention, horizon and protections of its extent
     * @param copies the cells that have had its rows
     */
    record Entry(Tuple state, byte[] history, List<Integer> copies) {
        Entry withState(Tuple accepted) {
            return new Entry(accepted, history, copies);
        }
    }

    static Manifest of(List<Entry> entries) {
        return new Manifest(
                Tuple.ofAll(
                        entries.stream()
                                .map(each ->
                                        Tuple.of(
                                                each.state(),
                                                each.history(),
                                                Tuple.ofAll(each.copies())))
                                .toList()));
    }

    int size() {
        return tuple.size();
    }

    Entry entry(int index) {
        Tuple entry = tuple.tuple(index);
        Tuple cells = entry.tuple(2);
        return new Entry(
                entry.tuple(0),
                entry.bytes(1),
                IntStream.range(0, cells.size())
                        .mapToObj(i -> Math.toIntExact(cells.number(i)))
                        .toList());
    }
}
