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
    private boolean hasPoint;
    private Optional<String> withComma = Optional.empty();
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
        hasPoint |= text.contains(".");
        if (withComma.isEmpty() && text.contains(",")) {
            withComma = Optional.of(text);
        }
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

    /** Whether all values have one currency other than percent. */
    boolean isMoney() {
        return currency().filter(each -> !each.equals("%")).isPresent();
    }

    /** Whether a comma in these values is surely no separator of a list. */
    boolean hasPointOrCurrency() {
        return hasPoint || currency().isPresent();
    }

    /** The first value with a comma. */
    Optional<String> withComma() {
        return withComma;
    }
}
