package dev.hedgerow.graph.erase;

import dev.hedgerow.graph.NodeSelection;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.store.Tuple;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What an erasure removes, by the numbers of the schema.
 *
 * @param description without a key, such as {@code a node of Customer}
 * @param nodes with each key that they have had; or the nodes of the batch
 * @param types with all their rows
 * @param words the values besides its keys by which people have known the node
 * @param notes what the erasure cannot reach, for its report
 * @param batch present if a selection finds the nodes
 * @param edges relationships whose nodes stay
 * @param mayReturn whether imports and pushes may create the nodes again
 */
public record Subject(
        String description,
        List<NodeRef> nodes,
        List<Integer> types,
        List<PropertyRef> properties,
        List<String> words,
        List<String> notes,
        Optional<Batch> batch,
        List<EdgeRef> edges,
        List<Earlier> earlier,
        boolean mayReturn) {
    public Subject {
        edges = List.copyOf(edges);
        earlier = List.copyOf(earlier);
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
        this(
                description,
                nodes,
                types,
                properties,
                words,
                notes,
                Optional.empty(),
                List.of(),
                List.of(),
                false);
    }

    /** The nodes that a selection finds. */
    public static Subject of(String description, NodeSelection nodes, List<String> words) {
        return new Subject(
                description,
                List.of(),
                List.of(),
                List.of(),
                words,
                List.of(),
                Optional.of(new Batch(nodes, true)),
                List.of(),
                List.of(),
                false);
    }

    /** A copy with the nodes, values, words and notes that a search of the history has found. */
    Subject with(
            Collection<NodeRef> allNodes,
            List<Earlier> allEarlier,
            List<String> allWords,
            List<String> allNotes) {
        return new Subject(
                description,
                List.copyOf(allNodes),
                types,
                properties,
                allWords,
                allNotes,
                batch,
                edges,
                allEarlier,
                mayReturn);
    }

    /** Whether it names rows, and not types and properties. */
    boolean erasesSingleRows() {
        return types.isEmpty() && properties.isEmpty();
    }

    /**
     * The values of a row that differ from those which it has on main.
     *
     * @param numbers of the properties in a typed graph
     * @param names of the properties in an open graph
     */
    public record Earlier(Ref row, List<Integer> numbers, List<String> names) {
        Earlier and(Earlier other) {
            return new Earlier(
                    row,
                    Stream.concat(numbers.stream(), other.numbers.stream()).distinct().toList(),
                    Stream.concat(names.stream(), other.names.stream()).distinct().toList());
        }

        private Tuple encode() {
            return Tuple.of(Subject.encode(row), Tuple.ofAll(numbers), Tuple.ofAll(names));
        }

        private static Earlier decode(Tuple stored) {
            return new Earlier(
                    ref(stored.tuple(0)),
                    list(stored.tuple(1), Subject::integer),
                    list(stored.tuple(2), Tuple::string));
        }
    }

    private static Tuple encode(Ref row) {
        return switch (row) {
            case NodeRef node -> Tuple.of(node.type(), node.key());
            case EdgeRef edge -> Tuple.of(edge.type(), edge.key(), edge.from(), edge.to());
        };
    }

    private static Ref ref(Tuple stored) {
        return stored.size() == 2
                ? new NodeRef(integer(stored, 0), stored.tuple(1))
                : new EdgeRef(
                        integer(stored, 0), stored.tuple(2), stored.tuple(3), stored.tuple(1));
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
                                Optional.of(new Batch(full.selection(), false)),
                                edges,
                                earlier,
                                mayReturn));
    }

    /** A property of a type. */
    public record PropertyRef(int type, int number) {}

    Tuple encode() {
        return Tuple.of(
                description,
                Tuple.ofAll(nodes.stream().map(Subject::encode).toList()),
                Tuple.ofAll(types),
                Tuple.ofAll(
                        properties.stream()
                                .map(each -> Tuple.of(each.type(), each.number()))
                                .toList()),
                Tuple.ofAll(words),
                Tuple.ofAll(notes),
                batch.map(Batch::encode).orElse(null),
                Tuple.ofAll(edges.stream().map(Subject::encode).toList()),
                Tuple.ofAll(earlier.stream().map(Earlier::encode).toList()),
                mayReturn);
    }

    static Subject decode(Tuple row) {
        return new Subject(
                row.string(0),
                list(row.tuple(1), (all, i) -> (NodeRef) ref(all.tuple(i))),
                list(row.tuple(2), Subject::integer),
                list(
                        row.tuple(3),
                        (all, i) ->
                                new PropertyRef(
                                        integer(all.tuple(i), 0), integer(all.tuple(i), 1))),
                list(row.tuple(4), Tuple::string),
                list(row.tuple(5), Tuple::string),
                row.isNull(6) ? Optional.empty() : Optional.of(Batch.decode(row.tuple(6))),
                row.isNull(7)
                        ? List.of()
                        : list(row.tuple(7), (all, i) -> (EdgeRef) ref(all.tuple(i))),
                row.isNull(8)
                        ? List.of()
                        : list(row.tuple(8), (all, i) -> Earlier.decode(all.tuple(i))),
                !row.isNull(9) && row.bool(9));
    }

    private static <T> List<T> list(Tuple all, BiFunction<Tuple, Integer, T> element) {
        return IntStream.range(0, all.size()).mapToObj(i -> element.apply(all, i)).toList();
    }

    private static int integer(Tuple tuple, int index) {
        return Math.toIntExact(tuple.number(index));
    }
}
