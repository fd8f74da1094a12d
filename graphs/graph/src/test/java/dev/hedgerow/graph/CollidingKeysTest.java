package dev.hedgerow.graph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Commits, loads, merges and transactions keep their rows in hash tables with these keys. */
class CollidingKeysTest {
    private static final int KEYS = 1024;

    @Test
    void keysWhoseValuesHaveOneHashCodeDoNotCollide() {
        List<LongFunction<Object>> values =
                List.of(
                        i -> new UUID(i, i),
                        i -> (i << Integer.SIZE) | i,
                        i -> Long.toBinaryString(KEYS + i).replace("0", "Aa").replace("1", "BB"));
        List<Function<Object, Object>> keys =
                List.of(
                        value -> new Ref.NodeRef(1, Tuple.of(value)),
                        value -> new Ref.EdgeRef(1, Tuple.of(1L), Tuple.of(1L), Tuple.of(value)),
                        value -> EntityKey.NodeKey.of("N", value),
                        value ->
                                new EntityKey.EdgeKey("E", List.of(value), List.of(1L), List.of()));
        for (LongFunction<Object> value : values) {
            for (Function<Object, Object> key : keys) {
                var all = LongStream.range(0, KEYS).mapToObj(value).map(key);
                assertThat(all.mapToInt(Object::hashCode).distinct().count())
                        .as("%s", key.apply(value.apply(1)))
                        .isGreaterThan(KEYS - 8);
            }
        }
    }
}
