package dev.hedgerow.files.text;

import dev.hedgerow.files.CsvLayout;
import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.kernel.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;

/** A {@link CsvLayout} that is resolved against the names of a file's columns. */
public final class TablePlan {
    /** Each target gets a copy of a value, which can have megabytes. */
    private static final int TARGETS_MAX = 4;

    private final CsvLayout mapping;
    private final Map<String, List<Integer>> targets;
    private final Set<Integer> mapped;

    private TablePlan(CsvLayout mapping, Map<String, List<Integer>> targets, Set<Integer> mapped) {
        this.mapping = mapping;
        this.targets = targets;
        this.mapped = mapped;
    }

    /** A plan, or the reason why the header does not fit the mapping. */
    public sealed interface Outcome {}

    public record Made(TablePlan plan) implements Outcome {}

    public record Refused(Violation violation) implements Outcome {}

    /**
     * @param hasOwnName whether a column that the mapping does not mention becomes a property
     */
    public static Outcome of(
            CsvLayout mapping,
            List<String> names,
            SourceLocation sourceLocation,
            IntPredicate hasOwnName) {
        var resolved = new LinkedHashMap<String, List<Integer>>();
        var taken = new LinkedHashSet<Integer>();
        var uses = new int[names.size()];
        for (var entry : targets(mapping).entrySet()) {
            var columns = new ArrayList<Integer>();
            for (var column : columns(mapping, entry.getKey(), entry.getValue(), names)) {
                int index = names.indexOf(column);
                if (index < 0) {
                    return new Refused(
                            CsvErrors.noColumn(sourceLocation, entry.getKey(), column, names));
                }
                if (++uses[index] > TARGETS_MAX) {
                    return new Refused(
                            new Violation(
                                    sourceLocation.toString(),
                                    "the column '%s' is mapped to more than %d targets"
                                            .formatted(column, TARGETS_MAX),
                                    "copy its values with Cypher after the load"));
                }
                columns.add(index);
            }
            taken.addAll(columns);
            resolved.put(entry.getKey(), columns);
        }
        for (var column : mapping.leftOut()) {
            int index = names.indexOf(column);
            if (index < 0) {
                return new Refused(CsvErrors.noColumn(sourceLocation, "_", column, names));
            }
            taken.add(index);
        }
        return new TablePlan(mapping, resolved, taken)
                .withOwnNames(names, sourceLocation, hasOwnName);
    }

    private Outcome withOwnNames(
            List<String> names, SourceLocation sourceLocation, IntPredicate hasOwnName) {
        for (int i = 0; i < names.size(); i++) {
            boolean own = !mapped.contains(i) && hasOwnName.test(i);
            // the ends have their columns by now, so another column called from or to is a property
            String name = names.get(i);
            String target =
                    name.equals(CsvLayout.ID) ? name : CsvLayout.target(mapping.shape(), name);
            if (own && targets.putIfAbsent(target, List.of(i)) != null) {
                var problem = "two columns are mapped to '" + names.get(i) + "'";
                var fix = "leave one out with _=" + names.get(i);
                return new Refused(new Violation(sourceLocation.toString(), problem, fix));
            }
        }
        return new Made(this);
    }

    private static Map<String, String> targets(CsvLayout mapping) {
        var targets = new LinkedHashMap<>(mapping.targets());
        if (mapping.shape() == CsvLayout.Shape.EDGE) {
            targets.putIfAbsent(CsvLayout.FROM, CsvLayout.FROM);
            targets.putIfAbsent(CsvLayout.TO, CsvLayout.TO);
        }
        return targets;
    }

    /**
     * The columns of a target. A plus sign separates the columns of a key, unless it is part of a
     * name.
     */
    private static List<String> columns(
            CsvLayout mapping, String target, String columns, List<String> names) {
        boolean isKey = mapping.isSpecial(target) && !target.equals(CsvLayout.ID);
        return isKey && !names.contains(columns)
                ? Arrays.asList(columns.split("\\+", -1))
                : List.of(columns);
    }

    /** Whether the mapping mentions the column. */
    boolean isMapped(int column) {
        return mapped.contains(column);
    }

    /** The columns that have a target. */
    int[] used() {
        return targets.values().stream()
                .flatMap(List::stream)
                .mapToInt(i -> i)
                .distinct()
                .toArray();
    }

    /**
     * @param columns all columns of the file, of which only those with a target need values
     */
    public RowBatch batch(long[] lines, List<RawVector> columns) {
        var values = new LinkedHashMap<String, RawVector>();
        targets.forEach((target, own) -> {
            if (!mapping.isSpecial(target)) {
                values.put(mapping.property(target), columns.get(own.getFirst()));
            }
        });
        return new RowBatch(
                mapping.file().toString(),
                lines,
                mapping.type(),
                values,
                special(CsvLayout.ID, columns).stream().findFirst(),
                special(CsvLayout.FROM, columns),
                special(CsvLayout.TO, columns));
    }

    private List<RawVector> special(String target, List<RawVector> columns) {
        return mapping.isSpecial(target)
                ? targets.getOrDefault(target, List.of()).stream().map(columns::get).toList()
                : List.of();
    }
}
