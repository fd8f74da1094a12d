package dev.hedgerow.reviews;

import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.store.Tuple;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Encodes the keys of an open graph's rows: type and key, and both ends of a relationship. */
final class StoredKeys {
    private StoredKeys() {}

    static Tuple encode(Set<EntityKey> keys) {
        return Tuple.ofAll(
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

    static Set<EntityKey> decode(Tuple rows) {
        return IntStream.range(0, rows.size())
                .mapToObj(rows::tuple)
                .map(StoredKeys::key)
                .collect(Collectors.toCollection(LinkedHashSet::new));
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
}
