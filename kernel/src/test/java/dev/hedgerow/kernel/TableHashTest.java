package dev.hedgerow.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TableHashTest {
    /** Values of each kind have one {@code hashCode}, and some have the same bits as others. */
    private static List<Object> colliding() {
        var values = new ArrayList<Object>();
        for (long i = 0; i < 256; i++) {
            String text = Long.toBinaryString(256 + i).replace("0", "Aa").replace("1", "BB");
            long number = (i << Integer.SIZE) | i;
            values.addAll(List.of(text, number, Double.longBitsToDouble(number), new UUID(i, i)));
            values.addAll(List.of(List.of(i, -31 * i), Set.of(text), Map.of(text, text)));
            values.addAll(List.of(BigDecimal.valueOf(number), Instant.ofEpochSecond(number)));
        }
        return values;
    }

    @Test
    void valuesWithOneHashCodeHaveDifferentHashes() {
        assertThat(colliding().stream().map(TableHash::ofValue)).doesNotHaveDuplicates();
    }

    @Test
    void equalCollectionsOfDifferentClassesHaveOneHash() {
        var map = new LinkedHashMap<String, Object>();
        map.put("b", new TreeSet<>(Set.of("x", "y")));
        map.put("a", new FloatList(new double[] {0.5}));
        assertThat(TableHash.ofValue(map))
                .isEqualTo(TableHash.ofValue(Map.of("a", List.of(0.5), "b", Set.of("y", "x"))));
    }

    @Test
    void copyKeepsTheOrderWhateverTheSeed() {
        Set<Object> copy = ValueMap.setOf(colliding());
        assertThat(List.copyOf(copy)).isEqualTo(colliding());
        assertThat(copy.containsAll(colliding())).isTrue();
        assertThat(copy.contains(List.of("other"))).isFalse();
    }
}
