package dev.hedgerow.core.change;

import com.github.difflib.DiffUtils;
import com.github.difflib.algorithm.DiffAlgorithmListener;
import com.github.difflib.algorithm.myers.MyersDiff;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.DeltaType;
import dev.hedgerow.api.ChangeView.Span;
import dev.hedgerow.api.WordDiff;
import dev.hedgerow.kernel.FloatList;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.schema.Json;
import dev.hedgerow.schema.Values;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Values as texts that are safe to show: none can control a terminal or hide a character. */
public final class ValueTexts {
    /** A longer list of floats is shown as a vector. */
    private static final int NUMBERS_MAX = 32;

    /** Myers' algorithm takes quadratic time in the number of differing words. */
    private static final int EDITS_MAX = 200;

    private static final Pattern NAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_]*");
    private static final Pattern IDENTIFIER =
            Pattern.compile(
                    "\\p{XDigit}{8}-?\\p{XDigit}{4}[-\\p{XDigit}]{20,52}|\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:[-+:.\\dZ]{2,24}");

    /**
     * Controls, formats, separators, unassigned code points, and letters and marks without a glyph.
     */
    private static final Pattern INVISIBLE =
            Pattern.compile(
                    "[\\\\\\p{C}\\p{Zl}\\p{Zp}\\x{34F}\\x{115F}\\x{1160}\\x{17B4}\\x{17B5}\\x{180B}-\\x{180F}\\x{2800}\\x{3164}\\x{FE00}-\\x{FE0E}\\x{FFA0}\\x{E0100}-\\x{E01EF}]");

    private ValueTexts() {}

    public static String escaped(String text) {
        return escaped(text, "\\\\");
    }

    /** The same for a text in a language that has escaped its backslashes itself. */
    public static String visible(String text) {
        return escaped(text, "\\");
    }

    private static String escaped(String text, String backslash) {
        // Most texts are plain ASCII, and a review escapes several for each of its rows.
        if (text.chars().allMatch(each -> each >= ' ' && each <= '~' && each != '\\')) {
            return text;
        }
        return INVISIBLE
                .matcher(text)
                .replaceAll(found ->
                        Matcher.quoteReplacement(
                                switch (found.group()) {
                                    case "\\" -> backslash;
                                    case "\n" -> "\\n";
                                    case "\t" -> "\\t";
                                    default ->
                                            "\\u{"
                                                    + Integer.toHexString(
                                                                    found.group().codePointAt(0))
                                                            .toUpperCase(Locale.ROOT)
                                                    + "}";
                                }));
    }

    /** An escaped text in double quotes. */
    public static String quoted(String escaped) {
        return '"' + escaped.replace("\"", "\\\"") + '"';
    }

    /** An escaped name as in Cypher. */
    static String name(String escaped) {
        return NAME.matcher(escaped).matches() ? escaped : '`' + escaped.replace("`", "``") + '`';
    }

    /** The name of a property, escaped and as in Cypher. */
    public static String property(String name) {
        return name(escaped(name));
    }

    /** A value of a row, with its texts in quotes. */
    public static String of(@Nullable Object value) {
        Optional<double[]> vector = vector(value);
        return vector.isPresent()
                ? "vector(%d)".formatted(vector.get().length)
                : switch (value) {
                    case String text -> quoted(escaped(text));
                    case Json(String text) -> escaped(text);
                    case List<?> list ->
                            list.stream()
                                    .map(ValueTexts::of)
                                    .collect(Collectors.joining(", ", "[", "]"));
                    case Map<?, ?> map ->
                            map.entrySet().stream()
                                    .map(each ->
                                            name(escaped(each.getKey().toString()))
                                                    + ": "
                                                    + of(each.getValue()))
                                    .collect(Collectors.joining(", ", "{", "}"));
                    case null, default -> {
                        Object json = Values.toJson(value, false);
                        yield escaped(
                                String.valueOf(
                                        json instanceof Map<?, ?> tagged
                                                ? tagged.values().iterator().next()
                                                : json));
                    }
                };
    }

    public static boolean isIdentifier(Object value) {
        return value instanceof UUID
                || value instanceof Instant
                || value instanceof ZonedDateTime
                || value instanceof LocalDateTime
                || (value instanceof String text && IDENTIFIER.matcher(text).matches());
    }

    public static Optional<double[]> vector(@Nullable Object value) {
        return switch (value) {
            case VectorValue(float[] components, _) when components.length > NUMBERS_MAX ->
                    Optional.of(doubles(new FloatList(components)));
            case List<?> list
                    when list.size() > NUMBERS_MAX
                            && list.stream().allMatch(ValueTexts::isComponent) ->
                    Optional.of(doubles(list));
            case null, default -> Optional.empty();
        };
    }

    /** Cypher finds the id 7 in a list that has 7.0, so such a float is no component either. */
    private static boolean isComponent(Object element) {
        if (!(element instanceof Double || element instanceof Float)) {
            return false;
        }
        double number = ((Number) element).doubleValue();
        return Math.abs(number) <= 1 || number != Math.rint(number);
    }

    private static double[] doubles(List<?> numbers) {
        return numbers.stream().mapToDouble(each -> ((Number) each).doubleValue()).toArray();
    }

    /** Empty for different dimensions, and without a direction. */
    static Optional<Double> cosine(double[] one, double[] other) {
        if (one.length != other.length) {
            return Optional.empty();
        }
        return Optional.of(dot(one, other) / Math.sqrt(dot(one, one) * dot(other, other)))
                .filter(Double::isFinite);
    }

    /** The length of the second vector as a multiple of that of the first. */
    static double scale(double[] one, double[] other) {
        return Math.sqrt(dot(other, other) / dot(one, one));
    }

    private static double dot(double[] one, double[] other) {
        return IntStream.range(0, one.length).mapToDouble(i -> one[i] * other[i]).sum();
    }

    static Optional<List<Span>> words(String before, String after, UnaryOperator<String> escape) {
        return WordDiff.of(before, after, ValueTexts::align, escape);
    }

    private static List<Span> align(List<String> before, List<String> after) {
        try {
            var patch =
                    DiffUtils.diff(before, after, new MyersDiff<String>(), new EditLimit(), true);
            return patch.getDeltas().stream().flatMap(ValueTexts::spans).toList();
        } catch (CancellationException _) {
            return List.of();
        }
    }

    private static Stream<Span> spans(AbstractDelta<String> delta) {
        String source = String.join("", delta.getSource().getLines());
        return delta.getType() == DeltaType.EQUAL
                ? Stream.of(new Span("keep", source))
                : Stream.of(
                        new Span("delete", source),
                        new Span("insert", String.join("", delta.getTarget().getLines())));
    }

    private static final class EditLimit implements DiffAlgorithmListener {
        @Override
        public void diffStart() {}

        @Override
        public void diffStep(int edits, int max) {
            if (edits > EDITS_MAX) {
                throw new CancellationException();
            }
        }

        @Override
        public void diffEnd() {}
    }
}
