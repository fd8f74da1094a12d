package dev.hedgerow.graph.erase;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.baseline.Baseline;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.ErasedNodes;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Erases the {@link Subject.Earlier} values during one pass over the stored versions. A version
 * keeps a value only if main has the same now, and gets a null otherwise. Main is read after the
 * timestamp of the pass, so no pass changes the present value.
 */
final class EarlierValues {
    /** The most erased values that one transaction records. */
    private static final int VALUES_MAX = 1_000;

    private final GraphContext graph;
    private final TypeHistory schemas;
    private final StoredRows stored;
    private final Map<Ref, Subject.Earlier> selected = new LinkedHashMap<>();

    /** The selected values that each row has on main, by the number or name of the property. */
    private final Map<Ref, Map<?, ?>> present = new HashMap<>();

    /** The entries of indexes and unique constraints that the changed versions still have. */
    private final Map<Ref, Set<Tuple>> entries = new HashMap<>();

    EarlierValues(
            GraphContext graph,
            TypeHistory schemas,
            StoredRows stored,
            List<Subject.Earlier> earlier) {
        this.graph = graph;
        this.schemas = schemas;
        this.stored = stored;
        earlier.forEach(each -> selected.put(each.row(), each));
        try (var now = graph.store().snapshot()) {
            BranchRecord main = BranchRecord.read(now, graph.id(), Branch.MAIN);
            Schema schema = graph.rows(main).schema();
            for (Ref row : selected.keySet()) {
                schema.find(row.type())
                        .ifPresent(type ->
                                now.get(new BranchKeys(graph.id(), main.number()).row(row))
                                        .filter(entry -> entry.value().length > 0)
                                        .ifPresent(entry -> {
                                            Map<?, ?> values = values(row, entry.value());
                                            // a row keeps the values of dropped and converted
                                            // properties
                                            values.keySet()
                                                    .removeIf(part ->
                                                            part instanceof Integer number
                                                                    && type.shape()
                                                                            .find(number)
                                                                            .isEmpty());
                                            present.put(row, values);
                                        }));
            }
        }
    }

    /** The selected properties of a version. */
    private Map<?, ?> values(Ref row, byte[] version) {
        Subject.Earlier wanted = Objects.requireNonNull(selected.get(row));
        var values =
                new HashMap<Object, @Nullable Object>(
                        wanted.names().isEmpty()
                                ? TypeRowCodec.elements(version)
                                : OpenRow.of(codec(row).decode(version)).properties());
        values.keySet().removeIf(part -> !parts(wanted).contains(part));
        values.values().removeIf(Objects::isNull);
        return values;
    }

    private static List<?> parts(Subject.Earlier wanted) {
        return wanted.names().isEmpty() ? wanted.numbers() : wanted.names();
    }

    private TypeRowCodec codec(Ref row) {
        return schemas.newest(graph, row.type()).of(row);
    }

    /** The values that a version loses, by number or name. */
    Map<?, ?> lost(Ref row, byte[] version) {
        if (!selected.containsKey(row) || version.length == 0) {
            return Map.of();
        }
        Map<?, ?> now = present.getOrDefault(row, Map.of());
        Map<?, ?> values = values(row, version);
        values.entrySet()
                .removeIf(each -> isSame(each.getKey(), each.getValue(), now.get(each.getKey())));
        return values;
    }

    private static boolean isSame(Object part, Object value, @Nullable Object other) {
        return part instanceof Integer
                ? Arrays.equals(Tuple.of(value).encode(), Tuple.of(other).encode())
                : value.equals(other);
    }

    /** A version without its earlier values, also of a baseline; empty if it has none. */
    Optional<byte[]> stripped(Ref row, byte[] version) {
        if (row.type() == Schema.BASELINE.number()) {
            Ref subject = Baseline.subject(row);
            return Optional.ofNullable(selected.get(subject))
                    .filter(_ -> version.length > 0)
                    .flatMap(wanted ->
                            Baseline.without(
                                    version,
                                    new HashSet<>(parts(wanted)),
                                    values -> stripped(subject, values)));
        }
        Set<?> lost = lost(row, version).keySet();
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        if (!codec(row).isOpen()) {
            return TypeRowCodec.without(version, lost);
        }
        OpenRow before = OpenRow.of(codec(row).decode(version));
        var kept = new HashMap<>(before.properties());
        kept.keySet().removeAll(lost);
        var after =
                new OpenRow(
                        before.id(),
                        before.labels(),
                        before.identity(),
                        OpenValues.ByName.of(kept));
        return Optional.of(codec(row).encode(after.values(row instanceof NodeRef)));
    }

    /** Whether a row's entry in an index or a unique constraint has one of its earlier values. */
    boolean isOutdated(Ref row, Key entry) {
        if (!selected.containsKey(row)) {
            return false;
        }
        Tuple place = GraphKeys.inBranch(entry).from(2);
        return hasSelected(row, place.number(0))
                && !entries.computeIfAbsent(row, this::remainingEntries).contains(place);
    }

    private boolean hasSelected(Ref row, long rule) {
        Subject.Earlier wanted = Objects.requireNonNull(selected.get(row));
        return schemas.of(row.type()).stream()
                .flatMap(type -> type.constraints().stream())
                .filter(each -> each.number() == rule)
                .anyMatch(each ->
                        !Collections.disjoint(
                                parts(wanted),
                                each.labelRule()
                                        .<List<?>>map(LabelRule::properties)
                                        .orElseGet(each::properties)));
    }

    private Set<Tuple> remainingEntries(Ref row) {
        List<TypeRowCodec> codecs =
                schemas.of(row.type()).stream().distinct().map(TypeRowCodec::new).toList();
        var remaining = new HashSet<Tuple>();
        stored.of(row)
                .map(version -> stripped(row, version).orElse(version))
                .forEach(version -> {
                    for (TypeRowCodec codec : codecs) {
                        Map<Integer, Object> values = codec.decode(version);
                        codec.indexes()
                                .forEach(each ->
                                        codec.indexEntry(each, row, values)
                                                .ifPresent(remaining::add));
                        codec.uniques()
                                .forEach(each ->
                                        codec.unique(each, row, values).ifPresent(remaining::add));
                    }
                });
        return remaining;
    }

    /**
     * Bans imports from setting the erased values again, or with {@code mayReturn} lifts the rows'
     * bans.
     */
    void updateImportBans(boolean mayReturn) {
        for (Ref row : selected.keySet()) {
            if (mayReturn) {
                inTransaction((tx, erased) -> erased.values(row).forEach(tx::delete));
            } else {
                stored.of(row)
                        .flatMap(version -> lost(row, version).entrySet().stream())
                        .gather(Gatherers.windowFixed(VALUES_MAX))
                        .forEach(some ->
                                inTransaction((tx, erased) ->
                                        some.forEach(each ->
                                                tx.put(
                                                        erased.key(
                                                                row,
                                                                each.getKey(),
                                                                each.getValue()),
                                                        Tuple.of()))));
            }
        }
    }

    private void inTransaction(BiConsumer<Transaction, ErasedNodes> work) {
        var _ =
                graph.store()
                        .transact(tx -> {
                            work.accept(tx, new ErasedNodes(tx.snapshot(), graph.id()));
                            return true;
                        });
    }

    /** The strings in the erased values. */
    Stream<String> strings() {
        return selected.keySet().stream()
                .flatMap(row ->
                        stored.of(row).flatMap(version -> Words.strings(lost(row, version))));
    }

    boolean isEmpty() {
        return selected.keySet().stream()
                .allMatch(row -> stored.of(row).allMatch(version -> lost(row, version).isEmpty()));
    }
}
