package dev.hedgerow.imports;

import dev.hedgerow.imports.InputFile.TableChoice;
import dev.hedgerow.kernel.ValueMap;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives a file the columns of earlier releases while it is read. So descriptions in the schema and
 * the mapping of a dataset keep one name for each column, whatever a publisher calls it.
 *
 * @param renamed by name in the file, the earlier name
 * @param empty the columns that the file lacks, and that are read as nulls
 */
public record ColumnAliases(Map<String, String> renamed, List<String> empty) {
    /** The columns are read as they are. */
    public static final ColumnAliases UNCHANGED = new ColumnAliases(Map.of(), List.of());

    /** The values of a row or batch under their earlier names. */
    <T extends @Nullable Object> Map<String, T> apply(
            Map<String, T> values, Function<String, T> nulls) {
        if (renamed.isEmpty() && empty.isEmpty()) {
            return values;
        }
        Map<String, T> all = renamedKeys(values);
        empty.forEach(column -> all.put(column, nulls.apply(column)));
        return all;
    }

    <T extends @Nullable Object> Map<String, T> renamedKeys(Map<String, T> values) {
        var all = new LinkedHashMap<String, T>();
        values.forEach((column, value) -> all.put(name(column), value));
        return all;
    }

    /** It also renames the parts of a composite reference. */
    private String name(String column) {
        return renamed.containsKey(column) || !column.contains("+")
                ? renamed.getOrDefault(column, column)
                : String.join("+", names(List.of(column.split("\\+", -1))));
    }

    /** What the file calls a column, or several that commas separate. */
    String inFile(String columns) {
        if (renamed.isEmpty()) {
            return columns;
        }
        var names = new HashMap<String, String>();
        renamed.forEach((name, column) -> names.put(column, name));
        return names.getOrDefault(
                columns,
                Stream.of(columns.split(", ", -1))
                        .map(each -> names.getOrDefault(each, each))
                        .collect(Collectors.joining(", ")));
    }

    private List<String> names(Collection<String> columns) {
        return columns.stream().map(this::name).toList();
    }

    /** The file with this header. Its options can use either name of a column. */
    public InputFile on(InputFile file) {
        var targets = new HashMap<>(file.targets());
        targets.replaceAll((_, column) -> name(column));
        TableChoice own = file.choice();
        return new InputFile(
                file.path(),
                file.name(),
                targets,
                ValueMap.setOf(names(file.leftOut())),
                file.nulls(),
                file.decimalMark(),
                new TableChoice(
                        own.type(),
                        own.isNode(),
                        names(own.key()),
                        names(own.ends()),
                        renamedKeys(own.types()),
                        renamedKeys(own.edges()),
                        renamedKeys(own.references()),
                        own.isDeclared()),
                file.dialect(),
                this,
                file.progress());
    }
}
