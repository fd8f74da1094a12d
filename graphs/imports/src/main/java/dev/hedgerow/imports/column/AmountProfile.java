package dev.hedgerow.imports.column;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The currencies of a column of numbers, and a value that can be two numbers. */
final class AmountProfile {
    private static final String NONE = "";

    /** Currency to the first value with it. */
    private final Map<String, String> currencies = new TreeMap<>();

    private boolean hasPlain;
    private Optional<String> ambiguous = Optional.empty();

    /** Adds a whole number without separators and without a currency. */
    void addPlain(String text) {
        if (!hasPlain) {
            hasPlain = true;
            currencies.putIfAbsent(NONE, text);
        }
    }

    void add(String text) {
        currencies.putIfAbsent(Amounts.currency(text).orElse(NONE), text);
        if (ambiguous.isEmpty()) {
            BigDecimal point = Amounts.withPoint(text);
            BigDecimal comma = Amounts.withComma(text);
            if (point != null && comma != null && point.compareTo(comma) != 0) {
                ambiguous = Optional.of(text);
            }
        }
    }

    /** Whether values have different currencies, or only some have one. */
    boolean isMixed() {
        return currencies.size() > 1;
    }

    /** The currency of all values. */
    Optional<String> currency() {
        return isMixed()
                ? Optional.empty()
                : currencies.keySet().stream().filter(each -> !each.equals(NONE)).findFirst();
    }

    /** A value for each currency. */
    List<String> examples() {
        return List.copyOf(currencies.values());
    }

    /** A value such as 1.000, which is another number with a decimal comma. */
    Optional<String> ambiguous() {
        return ambiguous;
    }
}
