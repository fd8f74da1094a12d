package dev.hedgerow.graph.erase;

import dev.hedgerow.graph.NodeSelection;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/**
 * What an erasure removes, by the numbers of the schema.
 *
 * @param description without a key, such as {@code a node of Customer}
 * @param nodes one node, with each key that it has had; or the nodes of the batch
 * @param types with all their rows
 * @param words the values besides its keys by which people have known the node
 * @param notes what the erasure cannot reach, for its report
 * @param batch present if a selection finds the nodes
 */
public record Subject(
        String description,
        List<NodeRef> nodes,
        List<Integer> types,
        List<PropertyRef> properties,
        List<String> words,
        List<String> notes,
        Optional<Batch> batch) {
    public Subject {
        nodes = List.copyOf(nodes);
        types = List.copyOf(types);
        properties = List.copyOf(properties);
        words = List.copyOf(words);
        notes = List.copyOf(notes);
    }

    Subject(
            String description,
            List<NodeRef> nodes,
            List<Integer> types,
            List<PropertyRef> properties,
            List<String> words,
            List<String> notes) {
        this(description, nodes, types, properties, words, notes, Optional.empty());
    }

    /** A subject must fit into one row, so a large selection is erased in batches. */
    public record Batch(NodeSelection selection, boolean isFirst) {
        static final int NODES_MAX = 10_000;

        private Tuple encode() {
            return Tuple.of(
                    Tuple.ofAll(selection.labels()),
                    selection.property(),
                    selection.value(),
                    isFirst);
        }

        private static Batch decode(Tuple row) {
            return new Batch(
                    new NodeSelection(
                            list(row.tuple(0), Tuple::string), row.string(1), row.string(2)),
                    Boolean.TRUE.equals(row.get(3)));
        }
    }

    /** The subject that follows a full batch. */
    Optional<Subject> next() {
        return batch.filter(_ -> nodes.size() >= Batch.NODES_MAX)
                .map(full ->
                        new Subject(
                                description,
                                List.of(),
                                types,
                                properties,
                                words,
                                notes,
                                Optional.of(new Batch(full.selection(), false))));
    }

    /** A property of a type. */
    public record PropertyRef(int type, int number) {}

    Tuple encode() {
        return Tuple.of(
                description,
                Tuple.ofAll(nodes.stream().map(node -> Tuple.of(node.type(), node.key())).toList()),
                Tuple.ofAll(types),
                Tuple.ofAll(
                        properties.stream()
                                .map(each -> Tuple.of(each.type(), each.number()))
                                .toList()),
                Tuple.ofAll(words),
                Tuple.ofAll(notes),
                batch.map(Batch::encode).orElse(null));
    }

    static Subject decode(Tuple row) {
        return new Subject(
                row.string(0),
                list(
                        row.tuple(1),
                        (all, i) -> new NodeRef(integer(all.tuple(i), 0), all.tuple(i).tuple(1))),
                list(row.tuple(2), Subject::integer),
                list(
                        row.tuple(3),
                        (all, i) ->
                                new PropertyRef(
                                        integer(all.tuple(i), 0), integer(all.tuple(i), 1))),
                list(row.tuple(4), Tuple::string),
                list(row.tuple(5), Tuple::string),
                row.isNull(6) ? Optional.empty() : Optional.of(Batch.decode(row.tuple(6))));
    }

    private static <T> List<T> list(Tuple all, BiFunction<Tuple, Integer, T> element) {
        return IntStream.range(0, all.size()).mapToObj(i -> element.apply(all, i)).toList();
    }

    private static int integer(Tuple tuple, int index) {
        return Math.toIntExact(tuple.number(index));
    }
}
