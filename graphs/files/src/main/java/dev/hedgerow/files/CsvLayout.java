package dev.hedgerow.files;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ValueMap;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Maps the columns of a CSV file, written {@code Type=file} or {@code Type=file:target=column,…}. A
 * target is a property; {@code from} and {@code to} of a relationship (by default the columns with
 * these names; {@code from=a+b} is a key of several columns); {@code @id} for the id of the row; or
 * {@code _} for a column to leave out. A column without a target becomes the property with its
 * name. Column names with a comma cannot be mapped. A relationship type with several ends is {@code
 * Source:TYPE:Target}. A name that is not a word needs backticks, and so does a property of a
 * relationship that is called {@code from} or {@code to}.
 *
 * @param shape whether rows are nodes or relationships
 * @param type the name of the node or relationship type
 * @param file the file, as error positions name it
 * @param targets target to column, in the order written (see {@link #property}); columns left out
 *     are in {@code leftOut}
 * @param leftOut the columns to leave out
 * @param nullWords unquoted fields that mean null; a quoted field is always a value
 */
public record CsvLayout(
        Shape shape,
        String type,
        Path file,
        Map<String, String> targets,
        Set<String> leftOut,
        Set<String> nullWords) {
    /** The default null words: only the empty field. */
    public static final Set<String> NULL_WORDS = Set.of("");

    public static final String FROM = "from";
    public static final String TO = "to";
    public static final String ID = "@id";
    private static final String LEAVE_OUT = "_";

    /** A word, or any characters in backticks. */
    private static final String NAME = "(?:[\\p{L}_][\\p{L}\\p{Nd}_]*+|(?:`[^`]*+`){1,64}+)";

    private static final Pattern TYPE = Pattern.compile(NAME + "(?::" + NAME + ":" + NAME + ")?=");
    private static final Pattern TARGET = Pattern.compile("(@id|" + NAME + ")=([^,]+)(,|$)");
    private static final Pattern COLUMNS = Pattern.compile(":(?=(@id|" + NAME + ")=)");
    private static final Pattern QUOTED = Pattern.compile("`((?:[^`]++|``)*+)`");

    public CsvLayout {
        targets = Collections.unmodifiableMap(new LinkedHashMap<>(targets));
        leftOut = ValueMap.setOf(leftOut);
        nullWords = ValueMap.setOf(nullWords);
    }

    /** Whether rows are nodes or relationships. */
    public enum Shape {
        NODE,
        EDGE
    }

    /**
     * Parses the mapping of a node file, such as {@code Airport=airports.csv:name=airport_name}.
     *
     * @throws HedgerowException {@code INVALID_REQUEST} if the text is invalid
     */
    public static CsvLayout node(String text) {
        return parse(Shape.NODE, text);
    }

    /**
     * Parses the mapping of a relationship file, such as {@code
     * Route=routes.csv:from=origin,to=dest}.
     *
     * @throws HedgerowException {@code INVALID_REQUEST} if the text is invalid
     */
    public static CsvLayout edge(String text) {
        return parse(Shape.EDGE, text);
    }

    /** This mapping with other null words. */
    public CsvLayout withNullWords(Set<String> words) {
        return new CsvLayout(shape, type, file, targets, leftOut, words);
    }

    /** This mapping for the same content in another file. */
    public CsvLayout withFile(Path path) {
        return new CsvLayout(shape, type, path, targets, leftOut, nullWords);
    }

    private static CsvLayout parse(Shape shape, String text) {
        Matcher type = TYPE.matcher(text);
        if (!type.lookingAt()) {
            throw invalid(text, "it must begin with a type and =, as in Airport=airports.csv");
        }
        var rest = text.substring(type.end());
        var columns = COLUMNS.matcher(rest);
        Optional<String> list = Optional.empty();
        if (columns.find()) {
            list = Optional.of(rest.substring(columns.end()));
            rest = rest.substring(0, columns.start());
        }
        if (rest.isEmpty()) {
            throw invalid(text, "a file name must follow the =");
        }
        var targets = new LinkedHashMap<String, String>();
        var leftOut = new java.util.LinkedHashSet<String>();
        list.ifPresent(pairs -> addPairs(shape, text, pairs, targets, leftOut));
        String name = unquoted(text.substring(0, type.end() - 1));
        return new CsvLayout(shape, name, path(text, rest), targets, leftOut, NULL_WORDS);
    }

    private static void addPairs(
            Shape shape,
            String text,
            String pairs,
            Map<String, String> targets,
            Set<String> leftOut) {
        Matcher pair = TARGET.matcher(pairs);
        int at = 0;
        do {
            if (!pair.region(at, pairs.length()).lookingAt()) {
                String found = pairs.substring(at).split(",", -1)[0];
                throw invalid(text, "'" + found + "' is not of the form property=column");
            }
            String written = pair.group(1);
            String target = written.startsWith("`") ? target(shape, unquoted(written)) : written;
            if (written.equals(LEAVE_OUT)) {
                leftOut.add(pair.group(2));
            } else if (targets.putIfAbsent(target, pair.group(2)) != null) {
                throw invalid(text, "'" + target + "' is mapped twice");
            }
            at = pair.end();
        } while (!pair.group(3).isEmpty());
    }

    private static String unquoted(String names) {
        return QUOTED.matcher(names)
                .replaceAll(name -> Matcher.quoteReplacement(name.group(1).replace("``", "`")));
    }

    /** Whether a target is the id of the row or an end of a relationship, and not a property. */
    public boolean isSpecial(String target) {
        return isSpecial(shape, target);
    }

    private static boolean isSpecial(Shape shape, String target) {
        return target.equals(ID)
                || (shape == Shape.EDGE && (target.equals(FROM) || target.equals(TO)));
    }

    /**
     * The target for a property: its name, in backticks if the name alone is {@linkplain #isSpecial
     * special}.
     */
    public static String target(Shape shape, String property) {
        return isSpecial(shape, property) ? "`" + property + "`" : property;
    }

    /** The inverse of {@link #target}. */
    public String property(String target) {
        String name = unquoted(target);
        return isSpecial(name) ? name : target;
    }

    private static Path path(String text, String path) {
        try {
            return Path.of(path);
        } catch (InvalidPathException e) {
            throw invalid(text, "'" + path + "' is not a valid path: " + e.getReason());
        }
    }

    private static HedgerowException invalid(String text, String expected) {
        return HedgerowException.of(
                Failure.INVALID_REQUEST, "The mapping '" + text + "' is not valid: " + expected);
    }
}
