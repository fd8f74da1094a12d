package dev.hedgerow.uploads;

import dev.hedgerow.files.Row;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.imports.TargetGraph;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the first rows of a file with the baseline, to propose renames. It keeps only hashes of
 * the sampled values, and reads the baseline once for all pairs of column and property. A hash
 * collision can only change the order of the proposed answers.
 */
final class ValueComparison {
    /** From this share of equal values, a rename is likely. */
    static final double LIKELY = 0.5;

    private static final int ROWS = 100;
    private static final int PAIRS_MAX = 1_000;
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,15}\\.\\d{1,30}");

    /** Booleans and UUIDs. The case of other text tells similar columns apart. */
    private static final Pattern CASELESS = Pattern.compile("(?i)true|false|[0-9a-f-]{36}");

    /**
     * A property of a node type.
     *
     * @param key by property, the column that finds the row; empty to find a value in any row
     */
    record Source(String type, Map<String, String> key, String property) {}

    private final List<Map<String, @Nullable Object>> rows;

    /** For the hash of each sampled value, whether the baseline has it. */
    private final Map<Source, Map<Long, Boolean>> found = new HashMap<>();

    private int pairs;

    ValueComparison(InputFile file) {
        rows = file.first(ROWS);
    }

    /** Adds a pair before {@link #run}. */
    void add(Source source, String column) {
        if (pairs++ < PAIRS_MAX) {
            hashes(source, column)
                    .forEach(hash ->
                            found.computeIfAbsent(source, _ -> new HashMap<>()).put(hash, false));
        }
    }

    void run(TargetGraph graph) {
        Map<String, List<Source>> byType =
                found.keySet().stream().collect(Collectors.groupingBy(Source::type));
        if (byType.isEmpty()) {
            return;
        }
        graph.read(
                byType.keySet(),
                (row, _) -> {
                    if (row instanceof Row.NodeRow node) {
                        for (Source source : byType.getOrDefault(node.type(), List.of())) {
                            Objects.requireNonNull(found.get(source))
                                    .replace(
                                            hash(
                                                    node.values(),
                                                    source.key().keySet(),
                                                    source.property()),
                                            true);
                        }
                    }
                });
    }

    /** The share of a column's sampled values that the source has. */
    double share(Source source, String column) {
        Map<Long, Boolean> known = found.getOrDefault(source, Map.of());
        return hashes(source, column)
                .mapToInt(hash -> known.getOrDefault(hash, false) ? 1 : 0)
                .average()
                .orElse(0);
    }

    private Stream<Long> hashes(Source source, String column) {
        return rows.stream()
                .filter(row -> row.get(column) != null)
                .map(row -> hash(row, source.key().values(), column));
    }

    private static long hash(
            Map<String, @Nullable Object> row, Collection<String> key, String name) {
        int ofKey = 0;
        for (String each : key) {
            ofKey = 1_000_003 * ofKey + text(row.get(each)).hashCode();
        }
        return ((long) ofKey << Integer.SIZE) + text(row.get(name)).hashCode();
    }

    /** One spelling for a cell and the value that it has become, such as 1.50 and 1.5. */
    private static String text(@Nullable Object value) {
        String text = String.valueOf(value).strip();
        return NUMBER.matcher(text).matches()
                ? new BigDecimal(text).stripTrailingZeros().toPlainString()
                : CASELESS.matcher(text).matches() ? text.toLowerCase(Locale.ROOT) : text;
    }
}
