package dev.hedgerow.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** With quadratic time, each of these queries would need more than its deadline. */
@Timeout(120)
final class CollidingValuesTest {
    private static final int COUNT = 1 << 16;

    /** Its multiples all have the first slot under Fibonacci hashing. */
    private static final long INVERSE =
            BigInteger.valueOf(0x9E3779B97F4A7C15L)
                    .modInverse(BigInteger.ONE.shiftLeft(Long.SIZE))
                    .longValue();

    @TempDir Path folder;

    @Test
    void groupsOfValuesWithOneHashCodeTakeLinearTimeAndKeepTheirOrder() {
        List<LongFunction<Object>> kinds =
                List.of(
                        i -> i * INVERSE,
                        i -> List.of(i, 31 * (COUNT - i)),
                        i -> Map.of("a", (i << Integer.SIZE) | i));
        try (Database db = Database.open(folder)) {
            Session session = db.createGraph("g");
            for (LongFunction<Object> kind : kinds) {
                List<Object> values = LongStream.range(0, COUNT).mapToObj(kind).toList();
                Row row =
                        session.run(
                                        """
                                        UNWIND $values + $values AS value
                                        WITH value, count(*) AS n WHERE n = 2
                                        WITH collect(DISTINCT value) AS found
                                        RETURN CASE apoc.coll.toSet(found) WHEN $values THEN 1 ELSE 0 END AS same
                                        """,
                                        Map.of("values", values))
                                .single();
                assertThat(row.integer("same")).isEqualTo(1);
            }
        }
    }
}
