package dev.hedgerow.imports.column;

import dev.hedgerow.files.Parts;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes names of the schema language from the names of files and columns. */
public final class WordNames {
    private static final int LENGTH_MAX = 56;
    private static final Pattern BORDER =
            Pattern.compile("[^A-Za-z0-9]+|(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])");
    private static final Pattern ACCENTS = Pattern.compile("\\p{M}+");
    private static final Pattern PLAIN = Pattern.compile("[a-z][A-Za-z0-9_]{0,55}");
    private static final Pattern FOLDER = Pattern.compile("^.*[/\\\\]");

    /** The corrected rows of {@code a.csv} come as {@code a.corrected.csv}. */
    private static final Pattern ENDING =
            Pattern.compile(
                    "(?i)(\\.(csv|tsv|txt|dat|jsonl|ndjson|json|parquet|pq|graphml|gz|zst|corrected))+$");

    /** The date or number of an export, as in {@code customers-2026-12-01}. */
    private static final Pattern NUMBERS =
            Pattern.compile("^[-_ .0-9]+|[-_ .]+[-_ .0-9]+$|[(].*[)]$");

    private static final Set<String> RESERVED = Set.of("true", "false", "null", "from", "to");
    private static final Set<String> FILLERS = Set.of("dataset", "dump");
    private static final Set<String> SINGULAR =
            Set.of(
                    "series",
                    "species",
                    "news",
                    "sms",
                    "gps",
                    "pandas",
                    "polars",
                    "postgres",
                    "analytics",
                    "kubernetes");
    private static final Map<String, String> IRREGULAR =
            Map.of(
                    "people",
                    "person",
                    "children",
                    "child",
                    "men",
                    "man",
                    "women",
                    "woman",
                    "movies",
                    "movie",
                    "indices",
                    "index",
                    "vertices",
                    "vertex",
                    "cookies",
                    "cookie",
                    "data",
                    "data");

    private WordNames() {}

    /** The lower-case words of a name: {@code customer, id} for {@code CustomerID}. */
    public static List<String> words(String name) {
        String plain = Normalizer.normalize(name.replace("ß", "ss"), Normalizer.Form.NFD);
        return Arrays.stream(BORDER.split(ACCENTS.matcher(plain).replaceAll(""), -1))
                .filter(word -> !word.isEmpty())
                .map(word -> word.toLowerCase(Locale.ROOT))
                .toList();
    }

    /** The name of the type for the rows of a file: {@code OrderItem} for order_items.csv. */
    public static String type(String file) {
        String table = FOLDER.matcher(Parts.table(file)).replaceFirst("");
        String base = ENDING.matcher(table).replaceFirst("");
        String plain = NUMBERS.matcher(base).replaceAll("");
        String name = capitals(words(plain));
        return name.isEmpty() || !Character.isLetter(name.charAt(0)) ? "Row" + name : name;
    }

    /** Whether a name ends like that of a file with rows. */
    public static boolean isFile(String name) {
        return ENDING.matcher(name).find();
    }

    /**
     * The names of types without the words that most of them begin with, and without a last word
     * such as dataset.
     *
     * @param meaningful words that stay, because they name things
     * @return in the same order; unchanged if two would become equal
     */
    public static List<String> shortened(List<String> types, Set<String> meaningful) {
        List<List<String>> names =
                types.stream().<List<String>>map(type -> new ArrayList<>(words(type))).toList();
        names.stream()
                .filter(name -> name.size() > 1 && FILLERS.contains(name.getLast()))
                .forEach(List::removeLast);
        for (List<String> name : names) {
            boolean isCommon = true;
            while (isCommon && name.size() > 1) {
                String first = singular(name.getFirst());
                List<List<String>> sharing =
                        names.stream()
                                .filter(other -> singular(other.getFirst()).equals(first))
                                .toList();
                isCommon =
                        sharing.size() > Math.max(1, names.size() / 2)
                                && !meaningful.contains(first)
                                && sharing.stream()
                                        .allMatch(other ->
                                                other.size() > 1
                                                        && Character.isLetter(
                                                                other.get(1).charAt(0)));
                if (isCommon) {
                    sharing.forEach(List::removeFirst);
                }
            }
        }
        var result = new ArrayList<String>();
        for (int i = 0; i < types.size(); i++) {
            result.add(
                    names.get(i).equals(words(types.get(i)))
                            ? types.get(i)
                            : capitals(names.get(i)));
        }
        return result.stream().map(name -> name.toLowerCase(Locale.ROOT)).distinct().count()
                        == types.size()
                ? result
                : types;
    }

    /** The words with capitals and the last one in the singular. */
    public static String capitals(List<String> words) {
        int last = words.size() - 1;
        String name =
                java.util.stream.IntStream.rangeClosed(0, last)
                        .mapToObj(i -> i == last ? singular(words.get(i)) : words.get(i))
                        .map(word ->
                                word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
                        .collect(Collectors.joining());
        return name.substring(0, Math.min(LENGTH_MAX, name.length()));
    }

    /** The name of the property for a column. */
    public static String property(String column) {
        if (PLAIN.matcher(column).matches()
                && !RESERVED.contains(column.toLowerCase(Locale.ROOT))) {
            return column;
        }
        String name = String.join("_", words(column));
        name = name.substring(0, Math.min(LENGTH_MAX, name.length()));
        if (name.isEmpty() || !Character.isLetter(name.charAt(0))) {
            name = name.isEmpty() ? "column" : "column_" + name;
        }
        return RESERVED.contains(name) ? name + "_value" : name;
    }

    /** The singular of an English noun; an unknown one stays as it is. */
    public static String singular(String word) {
        if (IRREGULAR.containsKey(word)) {
            return IRREGULAR.getOrDefault(word, word);
        }
        boolean stays =
                SINGULAR.contains(word)
                        || word.length() < 4
                        || !word.endsWith("s")
                        || word.endsWith("ss")
                        || word.endsWith("us")
                        || word.endsWith("is");
        if (stays) {
            return word;
        }
        if (word.endsWith("ies")) {
            return word.substring(0, word.length() - 3) + "y";
        }
        boolean es =
                List.of("sses", "shes", "ches", "xes", "zzes", "tuses", "buses").stream()
                        .anyMatch(word::endsWith);
        return word.substring(0, word.length() - (es ? 2 : 1));
    }
}
