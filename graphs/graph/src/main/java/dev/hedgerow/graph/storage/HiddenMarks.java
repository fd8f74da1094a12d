package dev.hedgerow.graph.storage;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.schema.HiddenProperties;
import dev.hedgerow.schema.HiddenProperties.Derivation;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Finds what the marks of a graph hide, from all versions of its schema. Thread-safe. */
public final class HiddenMarks {
    /** The field of the catalog entry that has the marks. */
    public static final String FIELD = "hidden";

    private static final int GRAPHS_MAX = 1_000;

    private record Inputs(GraphId graph, List<String> marks, List<Derivation> derivations) {}

    /**
     * @param next the key of the next schema version, which outdates it. Versions are consecutive,
     *     and a lookup costs less than a scan
     */
    private record Resolved(HiddenProperties hidden, Key next) {}

    private final Cache<Inputs, Resolved> resolved =
            Caffeine.newBuilder().maximumSize(GRAPHS_MAX).executor(Runnable::run).build();
    private final Schemas.Expressions expressions;

    HiddenMarks(Schemas.Expressions expressions) {
        this.expressions = expressions;
    }

    /** What the marks in the catalog hide. */
    public HiddenProperties of(Reader reader, GraphId graph) {
        return of(
                reader,
                graph,
                reader.get(Key.of(GraphKeys.GRAPH, GraphKeys.graph(graph)))
                        .map(row -> row.fields().strings(FIELD))
                        .orElse(List.of()));
    }

    /** What some marks would hide. */
    public HiddenProperties of(Reader reader, GraphId graph, List<String> marks) {
        if (marks.isEmpty()) {
            return HiddenProperties.NONE;
        }
        var inputs = new Inputs(graph, marks, derivations(reader, graph));
        Resolved known = resolved.getIfPresent(inputs);
        if (known == null || reader.get(known.next()).isPresent()) {
            var schemas = new TreeMap<Integer, Schema>();
            for (Reader.Entry row : reader.stream(GraphKeys.schemas(graph))) {
                Schema schema = Schemas.decode(row.tuple());
                schemas.put(schema.version(), schema);
            }
            known =
                    new Resolved(
                            HiddenProperties.of(marks, inputs.derivations(), schemas, expressions),
                            GraphKeys.schema(graph, schemas.lastKey() + 1));
            resolved.put(inputs, known);
        }
        return known.hidden();
    }

    /** Adds derivations. They are never removed, because the history keeps their outputs. */
    public static void addDerivations(Transaction tx, GraphId graph, List<Derivation> more) {
        var all = new LinkedHashSet<>(derivations(tx, graph));
        if (all.addAll(more)) {
            tx.put(
                    GraphKeys.derivations(graph),
                    Tuple.ofAll(
                            all.stream()
                                    .map(each ->
                                            Tuple.of(
                                                    Tuple.ofAll(each.outputs()),
                                                    Tuple.ofAll(each.inputs())))
                                    .toList()));
        }
    }

    public static List<Derivation> derivations(Reader reader, GraphId graph) {
        Tuple all =
                reader.get(GraphKeys.derivations(graph))
                        .map(Reader.Entry::tuple)
                        .orElse(Tuple.of());
        return IntStream.range(0, all.size())
                .mapToObj(all::tuple)
                .map(each -> new Derivation(strings(each.tuple(0)), strings(each.tuple(1))))
                .toList();
    }

    public static List<String> strings(Tuple tuple) {
        return IntStream.range(0, tuple.size()).mapToObj(tuple::string).toList();
    }
}
