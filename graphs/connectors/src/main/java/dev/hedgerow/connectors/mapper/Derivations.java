package dev.hedgerow.connectors.mapper;

import dev.hedgerow.connectors.MappedTables;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.schema.HiddenProperties.Derivation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the properties that a mapping computes from the columns of other properties. It searches
 * expressions and queries for column names, and errs towards too many inputs.
 */
public final class Derivations {
    private static final String IDENTIFIER_CHAR = "[\\p{L}\\p{N}_$]";

    /** SQL that reads all columns of a row without naming them. */
    private static final Pattern WHOLE_ROW =
            Pattern.compile("(?i)(select|distinct|,|\\.)\\s*\\*|\\b(table|natural)\\b");

    /** The keywords that can follow a table name, and must not be taken for its alias. */
    private static final String CLAUSE =
            "(?:where|join|inner|left|right|full|cross|on|using|group|order|limit|having|union|except|intersect|window)(?!%s)"
                    .formatted(IDENTIFIER_CHAR);

    private Derivations() {}

    public static List<Derivation> of(MappedTables mapping) {
        var all = new ArrayList<Derivation>();
        for (TableMap table : mapping.all()) {
            for (TableMap.Computed each : table.computed()) {
                all.add(
                        new Derivation(
                                List.of(table.type() + "." + each.property()),
                                properties(
                                                table,
                                                column ->
                                                        mentionsColumn(
                                                                each.expression(), table, column))
                                        .toList()));
            }
            table.query()
                    .map(text -> unquoted(text + " ; " + table.nextQuery().orElse("")))
                    .ifPresent(text -> all.addAll(ofQuery(mapping, table, text)));
        }
        all.removeIf(each -> each.inputs().isEmpty() || each.outputs().isEmpty());
        return all;
    }

    /**
     * A database does not report the inputs of a result column, so each one is taken to depend on
     * all columns that the query reads.
     */
    private static List<Derivation> ofQuery(MappedTables mapping, TableMap query, String text) {
        // A view can read any column.
        boolean takesAll =
                WHOLE_ROW.matcher(text).find()
                        || query.reads().stream()
                                .anyMatch(read -> mapping.find(read.table()).isEmpty());
        List<TableMap> tables =
                mapping.tables().stream().filter(table -> reads(query, text, table)).toList();
        var inputs = new ArrayList<String>();
        for (TableMap table : tables) {
            boolean isWhole =
                    takesAll
                            || simpleNames(table)
                                    .anyMatch(name -> usesWholeRows(text, table, name));
            properties(table, column -> isWhole || mentionsColumn(text, table, column))
                    .forEach(inputs::add);
        }
        var all = new ArrayList<Derivation>();
        all.add(
                new Derivation(
                        Stream.concat(
                                        properties(query, column -> !query.key().contains(column)),
                                        query.computed().stream()
                                                .map(each -> query.type() + "." + each.property()))
                                .toList(),
                        inputs));
        // The key of a query that extends a table only finds its nodes, and is not stored.
        if (mapping.tables().stream().noneMatch(table -> table.type().equals(query.type()))) {
            for (String key : query.key()) {
                all.add(
                        new Derivation(
                                properties(query, key::equals).toList(),
                                copiedBy(key, text, tables).orElse(inputs)));
            }
        }
        return all;
    }

    /** The properties of the table column that a result column copies; empty if it is computed. */
    private static Optional<List<String>> copiedBy(
            String result, String text, List<TableMap> tables) {
        String name = Pattern.quote(unquoted(result));
        if (pattern("\\)\\s*(as\\s+)?%s(?!%s)".formatted(name, IDENTIFIER_CHAR))
                .matcher(text)
                .find()) {
            return Optional.empty();
        }
        return pattern(
                        "(?:select|distinct|,)\\s*(?:%s+\\.)?(?:(%1$s+)\\s+(?:as\\s+)?)?%s\\s*(?:,|from\\b)"
                                .formatted(IDENTIFIER_CHAR, name))
                .matcher(text)
                .results()
                .findFirst()
                .map(item -> Objects.requireNonNullElse(item.group(1), result))
                .filter(column -> tables.stream().anyMatch(table -> hasColumn(table, column)))
                .map(column ->
                        tables.stream()
                                .flatMap(table ->
                                        properties(
                                                table, each -> mentionsColumn(column, table, each)))
                                .toList());
    }

    /** Whether a query uses a table, or an alias of it, other than to name one of its columns. */
    private static boolean usesWholeRows(String text, TableMap table, String name) {
        Matcher declaration =
                pattern(
                                "\\b(?:from|join)\\s+(?:%s+\\.)?%s(?!%1$s)(?:\\s+(?:as\\s+)?(?!%s)(%1$s+))?(\\s*\\()?"
                                        .formatted(IDENTIFIER_CHAR, Pattern.quote(name), CLAUSE))
                        .matcher(text);
        List<MatchResult> declarations = declaration.results().toList();
        String rest = declaration.replaceAll(" ");
        // A list after an alias renames the columns by position.
        return declarations.stream().anyMatch(each -> each.group(2) != null)
                || Stream.concat(
                                Stream.of(name),
                                declarations.stream()
                                        .flatMap(each -> Stream.ofNullable(each.group(1))))
                        .flatMap(alias ->
                                pattern(
                                                "(?<!%s)%s(?!%1$s)(?:\\.(%1$s+))?"
                                                        .formatted(
                                                                IDENTIFIER_CHAR,
                                                                Pattern.quote(alias)))
                                        .matcher(rest)
                                        .results())
                        .anyMatch(use -> use.group(1) == null || !hasColumn(table, use.group(1)));
    }

    private static boolean hasColumn(TableMap table, String name) {
        return table.columns().stream()
                .anyMatch(column -> mentionsColumn(name, table, column.name()));
    }

    private static Stream<String> simpleNames(TableMap table) {
        return Stream.concat(Stream.of(table.table()), table.renamedTo().stream())
                .map(name -> unquoted(name.substring(name.lastIndexOf('.') + 1)));
    }

    private static boolean reads(TableMap query, String text, TableMap table) {
        return query.reads().stream().anyMatch(read -> read.table().equals(table.table()))
                || simpleNames(table).anyMatch(name -> containsWord(text, name));
    }

    private static Stream<String> properties(TableMap table, Predicate<String> column) {
        return table.mapped().stream()
                .filter(each -> column.test(each.name()))
                .map(each -> table.type() + "." + each.property().orElseThrow());
    }

    private static boolean mentionsColumn(String text, TableMap table, String column) {
        return containsWord(text, column)
                || table.otherName(column).filter(name -> containsWord(text, name)).isPresent();
    }

    private static boolean containsWord(String text, String word) {
        return pattern(
                        "(?<!%s)%s(?!%1$s)"
                                .formatted(IDENTIFIER_CHAR, Pattern.quote(unquoted(word))))
                .matcher(unquoted(text))
                .find();
    }

    private static String unquoted(String text) {
        return text.replace("`", "").replace("\"", "");
    }

    private static Pattern pattern(String regex) {
        return Pattern.compile(regex, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
    }
}
