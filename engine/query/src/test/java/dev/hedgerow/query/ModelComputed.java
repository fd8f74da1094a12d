package dev.hedgerow.query;

import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.query.ModelMerge.Version;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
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
     * Marks the equal changes that a commit of only one side has computed.
     *
     * @param allowed conflicts that are right if such a commit has computed the property in any
     *     row, because the retention has passed the log of its branch
     */
    void dispute(
            Map<String, Map<String, Object>> rows,
            Map<String, Map<String, Object>> base,
            List<Version> sides,
            List<MergeConflict> allowed) {
        Set<Version> ours = sides.getFirst().reach();
        Set<Version> theirs = sides.getLast().reach();
        List<Cell> rivals =
                Stream.concat(ours.stream(), theirs.stream())
                        .filter(each -> ours.contains(each) != theirs.contains(each))
                        .flatMap(each -> cells.getOrDefault(each, List.of()).stream())
                        .toList();
        Stream<Cell> coarse =
                allowed.stream()
                        .map(each -> new Cell(each.entity().toString(), each.property().orElse("")))
                        .filter(each ->
                                cells.values().stream()
                                        .flatMap(List::stream)
                                        .anyMatch(any -> any.property().equals(each.property())));
        Stream.concat(rivals.stream(), coarse)
                .forEach(cell -> {
                    Object value = value(sides.getFirst().rows(), cell);
                    if (!value.equals("")
                            && value.equals(value(sides.getLast().rows(), cell))
                            && !value.equals(value(base, cell))) {
                        Objects.requireNonNull(rows.get(cell.row()))
                                .put(cell.property(), ModelMerge.UNSETTLED);
                    }
                });
    }

    private static Object value(Map<String, Map<String, Object>> rows, Cell cell) {
        return rows.getOrDefault(cell.row(), Map.of()).getOrDefault(cell.property(), "");
    }
}
