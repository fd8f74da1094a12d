package dev.hedgerow.query;

import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.query.ModelMerge.Version;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The values that the commits of {@link MergeModelTest} have computed from their old ones. */
final class ModelComputed {
    private static final Pattern COMPUTED = Pattern.compile("coalesce\\([^,]+, p\\.(\\w+)\\)");

    private record Cell(String row, String property) {}

    private final Map<Version, List<Cell>> cells = new HashMap<>();

    static String assignment(String property, Object value, boolean computes) {
        return (computes ? " SET p.%1$s = coalesce(%2$s, p.%1$s)" : " SET p.%s = %s")
                .formatted(property, literal(value));
    }

    static String literal(Object value) {
        return value instanceof String ? "'" + value + "'" : value.toString();
    }

    void record(Version commit, String row, String cypher) {
        cells.put(
                commit,
                COMPUTED.matcher(cypher)
                        .results()
                        .map(each -> new Cell(row, each.group(1)))
                        .toList());
    }

    /**
     * Marks the equal changes that a commit of only one side has computed, and the different values
     * whose merge bases have such a conflict.
     *
     * @param collected whether the retention has passed logs. A conflict of the preview is then
     *     right if a commit has computed its property in any row.
     */
    void dispute(
            Map<String, Map<String, Object>> rows,
            Map<String, Map<String, Object>> base,
            List<Version> sides,
            ModelSchema schema,
            boolean collected,
            MergePreview preview) {
        Version ours = sides.getFirst();
        Version theirs = sides.getLast();
        var our = ours.rowsIn(schema);
        var their = theirs.rowsIn(schema);
        Predicate<Cell> areEqual = cell -> value(our, cell).equals(value(their, cell));
        Stream<Cell> coarse =
                preview.conflicts().stream()
                        .map(each -> new Cell(each.entity().toString(), each.property().orElse("")))
                        .filter(each ->
                                collected
                                        && cells.values().stream()
                                                .flatMap(List::stream)
                                                .anyMatch(any ->
                                                        any.property().equals(each.property())));
        var disputed =
                new ArrayList<>(
                        Stream.concat(rivals(List.of(ours), theirs), coarse)
                                .filter(
                                        areEqual.and(cell ->
                                                !value(our, cell).equals("")
                                                        && !value(our, cell)
                                                                .equals(value(base, cell))))
                                .toList());
        List<Version> bases = ModelMerge.best(ours.reach(), theirs.reach());
        for (int i = 1; i < bases.size(); i++) {
            List<Version> earlier = bases.subList(0, i);
            Version next = bases.get(i);
            rivals(earlier, next)
                    .filter(areEqual.negate())
                    .filter(cell ->
                            our.containsKey(cell.row())
                                    && their.containsKey(cell.row())
                                    && !value(next.rowsIn(schema), cell).equals(""))
                    .filter(cell ->
                            earlier.stream()
                                    .anyMatch(each ->
                                            value(each.rowsIn(schema), cell)
                                                    .equals(value(next.rowsIn(schema), cell))))
                    .forEach(disputed::add);
        }
        disputed.forEach(cell ->
                Objects.requireNonNull(rows.get(cell.row()))
                        .put(cell.property(), ModelMerge.UNSETTLED));
    }

    private Stream<Cell> rivals(List<Version> some, Version other) {
        Set<Version> ours =
                some.stream().flatMap(each -> each.reach().stream()).collect(Collectors.toSet());
        Set<Version> theirs = other.reach();
        return Stream.concat(ours.stream(), theirs.stream())
                .filter(each -> ours.contains(each) != theirs.contains(each))
                .flatMap(each -> cells.getOrDefault(each, List.of()).stream());
    }

    private static Object value(Map<String, Map<String, Object>> rows, Cell cell) {
        return rows.getOrDefault(cell.row(), Map.of()).getOrDefault(cell.property(), "");
    }
}
