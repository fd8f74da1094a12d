package dev.hedgerow.uploads;

import static java.util.stream.Collectors.averagingDouble;
import static java.util.stream.Collectors.groupingBy;

import dev.hedgerow.graph.GraphView;
import dev.hedgerow.imports.InputFile;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collector;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the first rows of files with the baseline of a dataset, to propose renames. It keeps
 * only hashes of the sampled values. A hash collision can only raise a question or reorder its
 * answers.
 */
record ValueComparison(GraphView graph, String dataset) implements StructureCheck.Evidence {
    /** From this share of equal values, a rename is likely. */
    static final double LIKELY = 0.5;

    private static final int ROWS = 100;
    private static final int PAIRS_MAX = 3_000;
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,15}\\.\\d{1,30}");

    /** Booleans and UUIDs. The case of other text tells similar columns apart. */
    private static final Pattern CASELESS = Pattern.compile("(?i)true|false|[0-9a-f-]{36}");

    /**
     * A property of a table, as {@link GraphView#eachTableRow} names them.
     *
     * @param key by property, the column that finds the row; empty for any row
     */
    record Source(String table, Map<String, String> key, String property) {}

    /**
     * Evidence for a rename: a column of a file may have the values of a source.
     *
     * @param subject the table or column of the mapping
     * @param candidate the new file or name
     */
    record Pair(String subject, String candidate, String column, Source source) {}

    @Override
    public InputFile read(InputFile file, TableOptions stored) {
        return stored.withDialect(file);
    }

    @Override
    public Set<String> header(InputFile file, Predicate<Set<String>> suffice) {
        return file.names(suffice);
    }

    /** It scans the baseline once. */
    @Override
    public Map<String, Map<String, Double>> shares(
            List<InputFile> files, Function<InputFile, Stream<Pair>> pairsOf) {
        var sampled = new HashMap<Pair, List<Long>>();
        for (InputFile file : files) {
            List<Pair> pairs = pairsOf.apply(file).limit(PAIRS_MAX - sampled.size()).toList();
            List<Map<String, @Nullable Object>> rows =
                    pairs.isEmpty() ? List.of() : file.first(ROWS);
            pairs.forEach(pair -> sampled.put(pair, hashes(rows, pair)));
        }
        var unmatched = new HashMap<Source, Set<Long>>();
        sampled.forEach((pair, hashes) ->
                unmatched.computeIfAbsent(pair.source(), _ -> new HashSet<>()).addAll(hashes));
        var byTable =
                unmatched.entrySet().stream().collect(groupingBy(each -> each.getKey().table()));
        graph.eachTableRow(
                dataset,
                byTable.keySet(),
                (table, row) -> {
                    for (var each : byTable.getOrDefault(table, List.of())) {
                        Source source = each.getKey();
                        each.getValue().remove(hash(row, source.key().keySet(), source.property()));
                    }
                });
        var shares = new HashMap<Pair, Double>();
        sampled.forEach((pair, hashes) -> {
            Set<Long> lacking = unmatched.getOrDefault(pair.source(), Set.of());
            long equal = hashes.stream().filter(hash -> !lacking.contains(hash)).count();
            shares.put(pair, (double) equal / Math.max(1, hashes.size()));
        });
        Collector<Pair, ?, Map<String, Double>> byCandidate =
                groupingBy(Pair::candidate, averagingDouble(shares::get));
        return shares.keySet().stream().collect(groupingBy(Pair::subject, byCandidate));
    }

    private static List<Long> hashes(List<Map<String, @Nullable Object>> rows, Pair pair) {
        return rows.stream()
                .filter(row -> row.get(pair.column()) != null)
                .map(row -> hash(row, pair.source().key().values(), pair.column()))
                .toList();
    }

    @Override
    public Set<String> usedProperties(String table) {
        var used = new HashSet<String>();
        graph.eachTableRow(dataset, Set.of(table), (_, row) -> used.addAll(row.keySet()));
        return used;
    }

    private static long hash(Map<String, ?> row, Collection<String> key, String name) {
        int ofKey = 0;
        for (String each : key) {
            ofKey = 1_000_003 * ofKey + text(row.get(each)).hashCode();
        }
        return ((long) ofKey << Integer.SIZE) + text(row.get(name)).hashCode();
    }

    /** One spelling for a cell and the value that it has become, such as 1.50 and 1.5. */
    private static String text(@Nullable Object value) {
        String text =
                value instanceof Double number && Double.isFinite(number)
                        ? BigDecimal.valueOf(number).toPlainString()
                        : String.valueOf(value).strip();
        return NUMBER.matcher(text).matches()
                ? new BigDecimal(text).stripTrailingZeros().toPlainString()
                : CASELESS.matcher(text).matches() ? text.toLowerCase(Locale.ROOT) : text;
    }
}
