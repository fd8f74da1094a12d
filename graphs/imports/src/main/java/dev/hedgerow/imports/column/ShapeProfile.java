package dev.hedgerow.imports.column;

import dev.hedgerow.files.JsonTree;
import dev.hedgerow.files.RealList;
import dev.hedgerow.schema.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the strings or lists of a column have in common: UUIDs, JSON, arrays as PostgreSQL prints
 * them, or vectors.
 */
public final class ShapeProfile {
    private static final Pattern UUID_TEXT =
            Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final Pattern ELEMENT =
            Pattern.compile("\\G(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|([^\\s\"\\\\{},]++))(?:,(?!$)|$)");
    private static final Pattern INTEGER = Pattern.compile("0|-?[1-9][0-9]{0,17}");

    /** Of one string that is split. */
    public static final int PARTS_MAX = 10_000;

    private boolean areUuids = true;
    private boolean areJson = true;
    private boolean areLists = true;
    private boolean areIntegers = true;
    private boolean areNumbers = true;
    private boolean areFloats = true;
    private int shortest = Integer.MAX_VALUE;
    private int longest;
    private Optional<String> separator = Optional.empty();

    void add(Object value) {
        areUuids = areUuids && isUuid(value);
        areJson =
                areJson
                        && value instanceof String text
                        && (text.startsWith("{") || text.startsWith("["))
                        && JsonTree.parse(text).isPresent();
        List<?> list = areLists ? elements(value) : null;
        areLists = list != null;
        if (list != null) {
            shortest = Math.min(shortest, list.size());
            longest = Math.max(longest, list.size());
            addElements(list);
        }
    }

    private void addElements(List<?> list) {
        if (list instanceof RealList reals) {
            areIntegers &= reals.isEmpty();
            areFloats = areFloats && reals.fitsFloats();
            return;
        }
        for (Object each : list) {
            areIntegers = areIntegers && INTEGER.matcher(each.toString()).matches();
            areNumbers &= each instanceof Number;
            areFloats =
                    areFloats
                            && each instanceof Number number
                            && (float) number.doubleValue() == number.doubleValue();
        }
    }

    /** Whether all values so far have one of the shapes. */
    boolean hasAny() {
        return areUuids || areJson || areLists;
    }

    /** Only in lower case, because a {@code Uuid} would not print capitals again. */
    public static boolean isUuid(Object value) {
        return value instanceof String text && UUID_TEXT.matcher(text).matches();
    }

    /**
     * The elements of a list of strings and numbers, also one written {@code {a,"b c"}}; else null.
     */
    public static @Nullable List<?> elements(@Nullable Object cell) {
        if (cell instanceof List<?> list) {
            return list instanceof RealList
                            || list.stream()
                                    .allMatch(each ->
                                            each instanceof String || each instanceof Number)
                    ? list
                    : null;
        }
        if (!(cell instanceof String text) || !text.startsWith("{") || !text.endsWith("}")) {
            return null;
        }
        var elements = new ArrayList<String>();
        Matcher element = ELEMENT.matcher(text.substring(1, text.length() - 1));
        int end = 0;
        while (element.find() && !"NULL".equals(element.group(2))) {
            elements.add(
                    element.group(1) == null
                            ? element.group(2)
                            : element.group(1).replaceAll("\\\\(.)", "$1"));
            end = element.end();
        }
        return end == text.length() - 2 ? elements : null;
    }

    public boolean areUuids() {
        return areUuids;
    }

    public boolean areLists() {
        return separator.isPresent() || (areLists && longest > 0);
    }

    /** Makes the strings lists of references, as in {@code Ann, Bob}. */
    public void splitAt(String text) {
        separator = Optional.of(text);
    }

    public Optional<String> separator() {
        return separator;
    }

    /**
     * The parts of a string, without the spaces around them. After {@link #PARTS_MAX}, the rest is
     * one.
     */
    public static List<String> split(String text, String separator) {
        return Stream.of(text.split(Pattern.quote(separator), PARTS_MAX + 1))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .toList();
    }

    /** The type for the text of a CSV file. */
    String textType() {
        if (areLists && longest > 0) {
            return areIntegers ? "[I64]" : "[String]";
        }
        return areUuids ? "Uuid" : areJson ? "Json" : "String";
    }

    /** The type for lists that a file declares to have numbers. A vector must not round them. */
    String listType(String declared) {
        if (!areLists || !areNumbers) {
            return "Json";
        }
        boolean isVector =
                (declared.equals("[F32]") || (declared.equals("[F64]") && areFloats))
                        && shortest == longest
                        && longest > 1
                        && longest <= ValueType.VectorOf.DIMENSIONS_MAX;
        return isVector ? "Vector(%d)".formatted(longest) : declared;
    }
}
