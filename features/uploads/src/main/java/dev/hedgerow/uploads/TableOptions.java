package dev.hedgerow.uploads;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.hedgerow.api.Import;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.imports.Dialect;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.imports.ProposedTable;
import java.nio.charset.Charset;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.json.JsonMapper;

/**
 * How the files of a table were parsed, which the next import repeats unless it chooses otherwise.
 * Keys, types and references are in the table's type instead. It is stored as JSON.
 *
 * @param chosen which of {@code type} and {@code key} a user has chosen
 * @param answers mutable, for the {@link KnownTable} that has parsed them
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
        List<String> chosen,
        List<StoredAnswer> answers,
        @JsonInclude(NON_EMPTY) Optional<Integer> skipLines,
        @JsonInclude(NON_EMPTY) Optional<Boolean> skipTotals,
        @JsonInclude(NON_EMPTY) Map<String, String> dateFormats,
        @JsonInclude(NON_EMPTY) Optional<String> timeZone) {
    TableOptions {
        // As in all metadata, a missing field has its default (docs/internals/store.md).
        answers = new ArrayList<>(Objects.requireNonNullElse(answers, List.of()));
        dateFormats = new TreeMap<>(Objects.requireNonNullElse(dateFormats, Map.of()));
    }

    static Optional<TableOptions> of(Dataset.Table table) {
        return Optional.of(table.options())
                .filter(json -> !json.isEmpty() && !table.name().equals(Dataset.GRAPH_FILES))
                .map(json -> JsonMapper.shared().readValue(json, TableOptions.class));
    }

    /**
     * @param files those of the table, with the stored options
     */
    static TableOptions of(
            ProposedTable table,
            List<InputFile> files,
            Optional<Import.MissingNode> missing,
            Optional<Boolean> dayFirst,
            Optional<TableOptions> earlier) {
        InputFile first = files.getFirst();
        // One file's encoding must not be applied to the others.
        Dialect dialect =
                files.stream().map(InputFile::dialect).allMatch(first.dialect()::equals)
                        ? first.dialect()
                        : Dialect.DEFAULT;

        var leftOut = new TreeSet<>(earlier.map(TableOptions::leftOut).orElse(List.of()));
        files.forEach(file -> leftOut.addAll(file.leftOut()));
        table.columns().forEach(column -> leftOut.remove(column.name()));
        table.references().forEach(reference -> leftOut.remove(reference.column()));
        var dateFormats = new TreeMap<>(earlier.map(TableOptions::dateFormats).orElse(Map.of()));
        files.forEach(file -> dateFormats.putAll(file.dialect().dateFormats()));
        var chosen = new ArrayList<String>();
        if (files.stream().anyMatch(file -> file.choice().type().isPresent())) {
            chosen.add("type");
        }
        if (!first.choice().key().isEmpty()
                || earlier.filter(TableOptions::statesKey).isPresent()) {
            chosen.add("key");
        }
        return new TableOptions(
                dialect.encoding()
                        .map(Charset::name)
                        .or(() ->
                                earlier.flatMap(TableOptions::encoding)
                                        .filter(_ -> first.hasByteOrderMark())),
                dialect.separator(),
                dialect.header(),
                dialect.columns(),
                dialect.dayFirst().or(() -> dayFirst),
                first.nulls().stream().sorted().toList(),
                first.decimalMark(),
                missing,
                List.copyOf(leftOut),
                chosen,
                earlier.map(TableOptions::answers).orElse(List.of()),
                dialect.skipLines(),
                dialect.skipTotals(),
                dateFormats,
                first.dialect().timeZone().map(ZoneId::getId));
    }

    boolean statesKey() {
        return chosen.contains("key");
    }

    String json() {
        return JsonMapper.shared().writeValueAsString(this);
    }

    InputFile withDialect(InputFile file) {
        Dialect own = file.dialect();
        var dialect =
                new Dialect(
                        own.encoding()
                                .or(() ->
                                        encoding.filter(_ -> !file.hasByteOrderMark())
                                                .map(Dialect::charset)),
                        own.separator().or(() -> separator),
                        own.header().or(() -> header),
                        own.header().isPresent() ? own.columns() : names,
                        own.dayFirst().or(() -> dayFirst),
                        own.skipBadRows(),
                        own.padShortRows(),
                        own.skipLines().or(() -> skipLines),
                        own.skipTotals().or(() -> skipTotals),
                        own.dateFormats(),
                        own.timeZone().or(() -> timeZone.map(Dialect::zone)));
        InputFile read =
                own.isForCsv() ? file.with(file.choice(), dialect) : file.withShared(dialect);
        var formats = new TreeMap<>(dateFormats);
        if (!formats.isEmpty()) {
            formats.keySet()
                    .retainAll(read.names(found -> found.containsAll(dateFormats.keySet())));
        }
        formats.putAll(own.dateFormats());
        return read.with(read.choice(), read.dialect().with(read.dialect().columns(), formats));
    }
}
