package dev.hedgerow.reviews;

import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An immutable stored row whose fields have names: a tuple of alternating names and values. */
record NamedFields(Map<String, Object> values) {
    static final NamedFields NONE = new NamedFields(Map.of());

    /** In place of a commit: that of the transaction which stores the row. */
    static final CommitTimestamp THIS_COMMIT = CommitTimestamp.MAX;

    static NamedFields of(Tuple row) {
        var values = new TreeMap<String, Object>();
        for (int i = 0; i < row.size(); i += 2) {
            values.put(row.string(i), Objects.requireNonNull(row.get(i + 1)));
        }
        return new NamedFields(values);
    }

    /** Sets a field, or removes it for null. */
    NamedFields with(String name, @Nullable Object value) {
        var next = new TreeMap<>(values);
        next.compute(
                name,
                (_, _) ->
                        switch (value) {
                            case Instant time -> time.toEpochMilli();
                            case Enum<?> constant -> constant.name();
                            case List<?> list -> Tuple.ofAll(list);
                            case null, default -> value;
                        });
        return new NamedFields(next);
    }

    <T> Optional<T> find(String name, Class<T> type) {
        return Optional.ofNullable(values.get(name)).map(type::cast);
    }

    <T> T get(String name, Class<T> type) {
        return find(name, type)
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.CORRUPT,
                                "A stored row of a review lacks the field '%s'".formatted(name)));
    }

    String string(String name) {
        return get(name, String.class);
    }

    Instant time(String name) {
        return Instant.ofEpochMilli(get(name, Long.class));
    }

    /** Empty if the field is absent. */
    List<String> strings(String name) {
        return find(name, Tuple.class).orElse(Tuple.of()).elements().stream()
                .map(String::valueOf)
                .toList();
    }

    /** The nested rows of a field; empty if it is absent. */
    Stream<NamedFields> rows(String name) {
        Tuple rows = find(name, Tuple.class).orElse(Tuple.of());
        return IntStream.range(0, rows.size()).mapToObj(rows::tuple).map(NamedFields::of);
    }

    /** Stores the keys of an open graph's rows: type and key, and both ends of a relationship. */
    NamedFields withKeys(String name, Set<EntityKey> keys) {
        return with(
                name,
                keys.stream()
                        .map(key ->
                                switch (key) {
                                    case EntityKey.NodeKey node ->
                                            Tuple.of(node.type(), Tuple.ofAll(node.key()));
                                    case EntityKey.EdgeKey edge ->
                                            Tuple.of(
                                                    edge.type(),
                                                    Tuple.ofAll(edge.key()),
                                                    Tuple.ofAll(edge.from()),
                                                    Tuple.ofAll(edge.to()));
                                })
                        .toList());
    }

    Optional<Set<EntityKey>> keys(String name) {
        return find(name, Tuple.class)
                .map(rows ->
                        IntStream.range(0, rows.size())
                                .mapToObj(rows::tuple)
                                .map(NamedFields::key)
                                .collect(Collectors.toCollection(LinkedHashSet::new)));
    }

    private static EntityKey key(Tuple row) {
        Function<Integer, List<Object>> values =
                index ->
                        row.tuple(index).elements().stream()
                                .<Object>map(Objects::requireNonNull)
                                .toList();
        return row.size() == 2
                ? new EntityKey.NodeKey(row.string(0), values.apply(1))
                : new EntityKey.EdgeKey(
                        row.string(0), values.apply(2), values.apply(3), values.apply(1));
    }

    /** Replaces the text of a field if it mentions erased data. */
    NamedFields erased(String name, Predicate<String> isErased) {
        return find(name, String.class).filter(isErased).isPresent()
                ? with(name, "[erased]")
                : this;
    }

    Tuple tuple() {
        return Tuple.ofAll(
                values.entrySet().stream()
                        .flatMap(each ->
                                Stream.of(
                                        each.getKey(),
                                        each.getValue().equals(THIS_COMMIT)
                                                ? Tuple.COMMIT_STAMP
                                                : each.getValue()))
                        .toList());
    }

    void put(Transaction tx, Subspace subspace, Key key) {
        if (values.containsValue(THIS_COMMIT)) {
            tx.putVersionstamped(subspace, key.tuple(), tuple());
        } else {
            tx.put(key, tuple());
        }
    }
}
