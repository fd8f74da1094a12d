package dev.hedgerow.connectors;

import dev.hedgerow.kernel.ValueMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the key that a foreign key refers to, where PostgreSQL's equality is not that of bytes:
 * {@code char(n)} ignores trailing spaces, and {@code citext} ignores case. Keys keep their
 * spelling in the graph. One thread uses it, for one state of the tables.
 */
public final class KeySpellings {
    /** Of one table. A reference to a further key with capitals needs its exact spelling. */
    private static final int IRREGULAR_MAX = 200_000;

    private static final Pattern PADDED = Pattern.compile("bpchar\\(([0-9]{1,8})\\)");

    private final Map<String, TableMap> tables = new HashMap<>();
    private final Function<TableMap, Iterator<List<Object>>> keys;
    private final BiPredicate<TableMap, List<Object>> isKnown;
    private final Map<String, Map<List<Object>, List<Object>>> irregular = new HashMap<>();

    /**
     * @param keys all of a table; read at most once, and only for {@code citext}
     * @param isKnown whether a key certainly exists, which saves reading them
     */
    public KeySpellings(
            List<TableMap> mapping,
            Function<TableMap, Iterator<List<Object>>> keys,
            BiPredicate<TableMap, List<Object>> isKnown) {
        mapping.forEach(each -> tables.put(each.table(), each));
        this.keys = keys;
        this.isKnown = isKnown;
    }

    /** The key of the target for the values of a foreign key; these themselves if one is null. */
    List<Object> target(TableMap from, List<String> columns, String name, List<Object> values) {
        if (values.size() < columns.size()) {
            return values;
        }
        TableMap target = Objects.requireNonNull(tables.get(name));
        var key = new ArrayList<>(values);
        for (int i = 0; i < key.size(); i++) {
            if (key.get(i) instanceof String text) {
                key.set(
                        i,
                        padded(
                                text,
                                declared(from, columns.get(i)),
                                declared(target, target.key().get(i))));
            }
        }
        if (!ignoresCase(target) || isKnown.test(target, key)) {
            return key;
        }
        List<Object> folded = folded(target, key);
        if (isKnown.test(target, folded)
                && folded.equals(mapped(target, key, KeySpellings::asciiLower))) {
            return folded;
        }
        var spellings = irregular.computeIfAbsent(name, _ -> irregular(target));
        return spellings.getOrDefault(
                mapped(target, key, KeySpellings::asciiLower),
                spellings.getOrDefault(folded, spellings.size() < IRREGULAR_MAX ? folded : key));
    }

    private static String padded(String text, String from, String to) {
        if (!from.startsWith("bpchar") && !to.startsWith("bpchar")) {
            return text;
        }
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) == ' ') {
            end--;
        }
        Matcher width = PADDED.matcher(to);
        if (!width.matches()) {
            return to.startsWith("bpchar") ? text : text.substring(0, end);
        }
        int missing = Integer.parseInt(width.group(1)) - text.codePointCount(0, end);
        return text.substring(0, end) + " ".repeat(Math.max(0, missing));
    }

    /**
     * The keys that are not lower-case ASCII, by their lower case. Whether the database also folds
     * other letters depends on its locale, so a key that differs only in ASCII comes first.
     */
    private Map<List<Object>, List<Object>> irregular(TableMap table) {
        var spellings = new ValueMap<List<Object>, List<Object>>();
        keys.apply(table)
                .forEachRemaining(key -> {
                    boolean isRegular =
                            key.equals(
                                    mapped(
                                            table,
                                            key,
                                            text -> text.replaceAll("[A-Z\\P{ASCII}]", "")));
                    if (!isRegular && spellings.size() < IRREGULAR_MAX) {
                        spellings.put(mapped(table, key, KeySpellings::asciiLower), key);
                        spellings.putIfAbsent(folded(table, key), key);
                    }
                });
        return spellings;
    }

    /** Whether a part of the table's key is {@code citext}. */
    public static boolean ignoresCase(TableMap table) {
        return table.key().stream().anyMatch(each -> declared(table, each).equals("citext"));
    }

    /** A key of a table with its {@code citext} in lower case. */
    public static List<Object> folded(TableMap table, List<Object> key) {
        return mapped(table, key, text -> text.toLowerCase(Locale.ROOT));
    }

    private static List<Object> mapped(
            TableMap table, List<Object> key, UnaryOperator<String> change) {
        var changed = new ArrayList<>(key);
        for (int i = 0; i < key.size(); i++) {
            if (key.get(i) instanceof String text
                    && declared(table, table.key().get(i)).equals("citext")) {
                changed.set(i, change.apply(text));
            }
        }
        return changed;
    }

    private static String asciiLower(String text) {
        var lower = new StringBuilder(text.length());
        text.chars()
                .forEach(each ->
                        lower.append((char) (each < 0x80 ? Character.toLowerCase(each) : each)));
        return lower.toString();
    }

    private static String declared(TableMap table, String column) {
        return table.column(column).flatMap(TableMap.Column::declared).orElse("");
    }
}
