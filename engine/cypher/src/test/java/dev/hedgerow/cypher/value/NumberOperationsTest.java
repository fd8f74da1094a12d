package dev.hedgerow.cypher.value;

import static dev.hedgerow.cypher.value.NumberOperations.compare;
import static dev.hedgerow.cypher.value.NumberOperations.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.cypher.ast.BinaryOperator;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Integers, floats and decimals have one order, and keys that agree with it. */
class NumberOperationsTest {
    /** All forms of the numbers around the places where the types differ. */
    private static List<Number> numbers() {
        var numbers = new ArrayList<Number>();
        for (double size : new double[] {0, 0.1, 112.24, 0x1p53, 0x1p62, 0x1p63, 1e23}) {
            for (double each : new double[] {size, -size, Math.nextUp(size), Math.nextDown(size)}) {
                numbers.addAll(List.of(each, (long) each, (long) each + 1));
                numbers.addAll(List.of(new BigDecimal(each), BigDecimal.valueOf(each)));
            }
        }
        numbers.addAll(List.of(new BigDecimal("1e400"), new BigDecimal("1e401")));
        numbers.addAll(List.of(Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY, Double.NaN));
        return numbers;
    }

    @Test
    void orderIsTotalAndKeysAgreeWithIt() {
        List<Number> sorted = numbers();
        sorted.sort(NumberOperations::compare);
        var ranks = new int[sorted.size()];
        for (int i = 1; i < ranks.length; i++) {
            ranks[i] = ranks[i - 1] + (compare(sorted.get(i - 1), sorted.get(i)) == 0 ? 0 : 1);
        }
        for (int i = 0; i < ranks.length; i++) {
            for (int j = 0; j < ranks.length; j++) {
                Number left = sorted.get(i);
                Number right = sorted.get(j);
                assertThat(Integer.signum(compare(left, right)))
                        .as("%s and %s", left, right)
                        .isEqualTo(Integer.compare(ranks[i], ranks[j]));
                assertThat(key(left).equals(key(right)))
                        .as("keys of %s and %s", left, right)
                        .isEqualTo(ranks[i] == ranks[j]);
            }
        }
    }

    @Test
    void floatMeetsDecimalAsWrittenAndIntegerExactly() {
        assertThat(compare(new BigDecimal("112.240"), 112.24)).isZero();
        assertThat(compare(new BigDecimal("1e23"), 1e23)).isZero();
        assertThat(compare(1L << 62, 0x1p62)).isZero();
        assertThat(compare((1L << 53) + 1, 0x1p53)).isPositive();
    }

    @Test
    void divisionCannotGrowDecimalsWithoutLimit() {
        var tiny = new BigDecimal("1e-1000");
        assertThatThrownBy(
                        () -> {
                            Number number = tiny;
                            for (int i = 0; i < 5; i++) {
                                number =
                                        (Number)
                                                NumberOperations.compute(
                                                        BinaryOperator.DIVIDE, number, tiny);
                            }
                        })
                .hasMessageContaining("out of range");
    }
}
