package dev.hedgerow.uploads;

import dev.hedgerow.api.Import;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.imports.ProposedTable;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import java.nio.charset.Charset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import tools.jackson.databind.json.JsonMapper;

/**
 * How the files of a table were parsed, which the next import repeats unless it chooses otherwise.
 * Keys, types and references are in the table's type instead. It is stored as JSON.
 *
 * @param properties by column, the property that it has become
 * @param statesType whether a user has chosen the type
 * @param statesKey whether a user has chosen the key
 */
record TableOptions(
        Optional<String> encoding,
        Optional<Character> separator,
        Optional<Boolean> header,
        List<String> names,
        Optional<Boolean> dayFirst,
        List<String> nulls,
        Optional<Character> decimalMark,
        Optional<Import.MissingNode> missing,
        List<String> leftOut,
        Map<String, String> properties,
        boolean statesType,
        boolean statesKey) {

    static Optional<TableOptions> of(Dataset.Table table) {
        return Optional.of(table.options())
                .filter(json -> !json.isEmpty() && !table.name().equals(Dataset.GRAPH_FILES))
                .map(json -> JsonMapper.shared().readValue(json, TableOptions.class));
    }

    /**
     * @param files those of the table, after {@link #applyTo}
     */
    static TableOptions of(
            ProposedTable table,
            List<InputFile> files,
            Optional<Import.MissingNode> missing,
            Optional<TableOptions> earlier) {
        InputFile first = files.getFirst();
        // One file's encoding must not be applied to the others.
        InputFile.Dialect dialect =
                files.stream().map(InputFile::dialect).allMatch(first.dialect()::equals)
                        ? first.dialect()
                        : InputFile.Dialect.DEFAULT;
        var properties = new TreeMap<>(earlier.map(TableOptions::properties).orElse(Map.of()));
        table.columns().forEach(column -> properties.put(column.name(), column.property()));
        var leftOut = new TreeSet<>(earlier.map(TableOptions::leftOut).orElse(List.of()));
        files.forEach(file -> leftOut.addAll(file.leftOut()));
        table.columns().forEach(column -> leftOut.remove(column.name()));
        table.references().forEach(reference -> leftOut.remove(reference.column()));
        return new TableOptions(
                dialect.encoding().map(Charset::name),
                dialect.separator(),
                dialect.header(),
                dialect.columns(),
                dialect.dayFirst(),
                first.nulls().stream().sorted().toList(),
                first.decimalMark(),
                missing,
                List.copyOf(leftOut),
                properties,
                first.choice().type().isPresent(),
                !first.choice().key().isEmpty()
                        || earlier.filter(TableOptions::statesKey).isPresent());
    }

    String json() {
        return JsonMapper.shared().writeValueAsString(this);
    }

    /**
     * Fills in what the caller has not chosen. A column whose property was dropped is left out.
     *
     * @param statesNulls whether the caller has named the null words, perhaps none
     * @param isIncluded whether the caller has asked for a column
     */
    InputFile applyTo(
            InputFile file, EntityType type, boolean statesNulls, Predicate<String> isIncluded) {
        InputFile.Dialect own = file.dialect();
        var dialect =
                new InputFile.Dialect(
                        own.encoding().or(() -> encoding.map(InputFile.Dialect::charset)),
                        own.separator().or(() -> separator),
                        own.header().or(() -> header),
                        own.header().isPresent() ? own.columns() : names,
                        own.dayFirst().or(() -> dayFirst),
                        own.skipBadRows());
        InputFile read =
                own.isForCsv() ? file.with(file.choice(), dialect) : file.withShared(dialect);
        InputFile.TableChoice choice = file.choice();
        Predicate<String> isOpen =
                column ->
                        !file.targets().containsValue(column)
                                && !file.leftOut().contains(column)
                                && !choice.references().containsKey(column);
        var ignored = new HashSet<>(file.leftOut());
        leftOut.stream().filter(isOpen).forEach(ignored::add);
        var targets = new HashMap<>(file.targets());
        Set<String> present = read.columns();
        properties.forEach((column, name) -> {
            if (isOpen.test(column) && !ignored.contains(column)) {
                Optional<Property> property =
                        type.property(name)
                                .or(() ->
                                        type.properties().stream()
                                                .filter(each ->
                                                        each.renamedFrom()
                                                                .equals(Optional.of(name)))
                                                .findFirst());
                if (property.isEmpty()) {
                    ignored.add(column);
                } else if (present.contains(column) && !present.contains(property.get().name())) {
                    targets.putIfAbsent(property.get().name(), column);
                }
            }
        });
        ignored.removeIf(isIncluded);
        return new InputFile(
                file.path(),
                targets,
                ignored,
                statesNulls ? file.nulls() : ValueMap.setOf(nulls),
                file.decimalMark().or(() -> decimalMark),
                new InputFile.TableChoice(
                        choice.type().or(() -> Optional.of(type.name()).filter(_ -> statesType)),
                        choice.isNode(),
                        choice.key(),
                        choice.ends(),
                        choice.types(),
                        choice.edges(),
                        choice.references(),
                        false),
                read.dialect(),
                file.progress());
    }
}
