package dev.hedgerow.files.text;

import dev.hedgerow.files.CsvLayout;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.kernel.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A {@link CsvLayout} that is resolved against the header of a file. */
final class CsvPlan {
    private final CsvLayout mapping;
    private final List<String> header;
    private final List<Integer> from;
    private final List<Integer> to;
    private final Optional<Integer> id;
    private final Map<String, Integer> properties;

    /** Columns without a name, which are empty, and repeated ones, which repeat the values too. */
    private final List<Integer> unused = new ArrayList<>();

    private CsvPlan(
            CsvLayout mapping,
            List<String> header,
            Map<String, List<Integer>> resolved,
            Set<Integer> taken) {
        this.mapping = mapping;
        this.header = header;
        this.from = resolved.getOrDefault(CsvLayout.FROM, List.of());
        this.to = resolved.getOrDefault(CsvLayout.TO, List.of());
        this.id = Optional.ofNullable(resolved.get(CsvLayout.ID)).map(List::getFirst);
        this.properties = new LinkedHashMap<>();
        resolved.forEach((target, columns) -> {
            if (!mapping.isSpecial(target)) {
                properties.put(mapping.property(target), columns.getFirst());
            }
        });
        for (int i = 0; i < header.size(); i++) {
            boolean unnamed = i > 0 && header.get(i).isEmpty();
            if (unnamed || (!taken.contains(i) && isRepeated(header, i))) {
                unused.add(i);
            }
        }
    }

    /** A plan, or the reason why the header does not fit the mapping. */
    sealed interface Outcome {}

    record Made(CsvPlan plan) implements Outcome {}

    record Refused(Violation violation) implements Outcome {}

    static Outcome of(CsvLayout mapping, CsvRecords.Fields header) {
        var sourceLocation = new SourceLocation(mapping.file().toString(), header.line());
        for (int i = 0; i < header.texts().size(); i++) {
            if (header.texts().get(i).contains(CsvRecords.BROKEN)) {
                var problem = "the name of column " + (i + 1) + " is not UTF-8";
                return new Refused(
                        new Violation(sourceLocation.toString(), problem, CsvErrors.UTF_8));
            }
        }
        return resolve(mapping, unique(header.texts()), sourceLocation);
    }

    /** The names, with {@code .1}, {@code .2} appended to repeated ones, as pandas and R do. */
    private static List<String> unique(List<String> header) {
        var names = new ArrayList<String>(header);
        var seen = new HashSet<String>();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            for (int n = 1; !name.isEmpty() && !seen.add(names.get(i)); n++) {
                names.set(i, name + "." + n);
            }
        }
        return names;
    }

    private static Outcome resolve(
            CsvLayout mapping, List<String> names, SourceLocation sourceLocation) {
        var resolved = new LinkedHashMap<String, List<Integer>>();
        var taken = new LinkedHashSet<Integer>();
        for (var entry : targets(mapping).entrySet()) {
            var columns = new ArrayList<Integer>();
            for (var column : columns(mapping, entry.getKey(), entry.getValue(), names)) {
                int index = names.indexOf(column);
                if (index < 0) {
                    return new Refused(
                            CsvErrors.noColumn(sourceLocation, entry.getKey(), column, names));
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
        return addOwnNames(mapping, names, sourceLocation, resolved, taken);
    }

    private static Outcome addOwnNames(
            CsvLayout mapping,
            List<String> names,
            SourceLocation sourceLocation,
            Map<String, List<Integer>> resolved,
            Set<Integer> taken) {
        for (int i = 0; i < names.size(); i++) {
            boolean own = !taken.contains(i) && !names.get(i).isEmpty() && !isRepeated(names, i);
            // the ends have their columns by now, so another column called from or to is a property
            String name = names.get(i);
            String target =
                    name.equals(CsvLayout.ID) ? name : CsvLayout.target(mapping.shape(), name);
            if (own && resolved.putIfAbsent(target, List.of(i)) != null) {
                var problem = "two columns go to '" + names.get(i) + "'";
                var fix = "leave one out with _=" + names.get(i);
                return new Refused(new Violation(sourceLocation.toString(), problem, fix));
            }
        }
        return new Made(new CsvPlan(mapping, List.copyOf(names), resolved, taken));
    }

    /** Whether an earlier column has the same name, so that this one got a number. */
    private static boolean isRepeated(List<String> names, int column) {
        return firstOf(names, column) < column;
    }

    /** The first column with the same name; the column itself if it is not repeated. */
    private static int firstOf(List<String> names, int column) {
        String name = names.get(column);
        int dot = name.lastIndexOf('.');
        int first = dot < 0 ? -1 : names.subList(0, column).indexOf(name.substring(0, dot));
        return first >= 0 && name.substring(dot + 1).matches("[0-9]{1,4}") ? first : column;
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

    /** The row of a record. */
    Row row(CsvRecords.Fields record) {
        var sourceLocation = new SourceLocation(mapping.file().toString(), record.line());
        if (!fits(record.texts())) {
            return CsvErrors.wrongCount(sourceLocation, header.size(), record.texts().size());
        }
        int named = Math.min(header.size(), record.texts().size());
        for (int i = 0; i < named; i++) {
            if (record.texts().get(i).contains(CsvRecords.BROKEN)) {
                return CsvErrors.notUtf8(sourceLocation, header.get(i));
            }
        }
        for (int column : unused) {
            String text = column < named ? record.texts().get(column) : "";
            int first = firstOf(header, column);
            if (!text.equals(first == column ? "" : record.texts().get(first))) {
                return first == column
                        ? CsvErrors.noName(sourceLocation, column + 1)
                        : CsvErrors.differs(sourceLocation, header.get(first), header.get(column));
            }
        }
        var values = new LinkedHashMap<String, @Nullable Object>();
        properties.forEach((property, column) -> values.put(property, value(record, column)));
        var rowId = id.map(column -> value(record, column));
        return switch (mapping.shape()) {
            case NODE ->
                    new Row.NodeRow(
                            sourceLocation,
                            RowOperation.DEFAULT,
                            mapping.type(),
                            rowId,
                            Optional.empty(),
                            values);
            case EDGE -> edge(sourceLocation, record, rowId, values);
        };
    }

    /**
     * Whether the fields beyond the header are empty, and only columns without a name lack a field.
     */
    private boolean fits(List<String> fields) {
        int both = Math.min(fields.size(), header.size());
        return fields.subList(both, fields.size()).stream().allMatch(String::isEmpty)
                && header.subList(both, header.size()).stream().allMatch(String::isEmpty);
    }

    private Row edge(
            SourceLocation sourceLocation,
            CsvRecords.Fields record,
            Optional<String> rowId,
            Map<String, @Nullable Object> values) {
        for (var column : from) {
            if (value(record, column) == null) {
                return CsvErrors.noEndpoint(sourceLocation, CsvLayout.FROM, header.get(column));
            }
        }
        for (var column : to) {
            if (value(record, column) == null) {
                return CsvErrors.noEndpoint(sourceLocation, CsvLayout.TO, header.get(column));
            }
        }
        return new Row.EdgeRow(
                sourceLocation,
                RowOperation.DEFAULT,
                mapping.type(),
                rowId,
                texts(record, from),
                texts(record, to),
                Optional.empty(),
                values);
    }

    private static List<Object> texts(CsvRecords.Fields record, List<Integer> columns) {
        var texts = new ArrayList<Object>(columns.size());
        for (var column : columns) {
            texts.add(record.texts().get(column));
        }
        return texts;
    }

    private @Nullable String value(CsvRecords.Fields record, int column) {
        var text = record.texts().get(column);
        boolean isNull = !record.quoted().get(column) && mapping.nullWords().contains(text);
        return isNull ? null : text;
    }
}
