package dev.hedgerow.schema.value;

import dev.hedgerow.files.JsonTree;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes JSON trees as canonical text: members sorted by name, no spaces, numbers in their shortest
 * form. A number with a point or an exponent keeps one.
 */
final class CanonicalJson {
    private static final int DIGITS_MAX = 1000;
    private static final int PLAIN_DIGITS_MAX = 21;

    private CanonicalJson() {}

    /**
     * The canonical text of a tree; empty if it is nested too deeply or has values that JSON does
     * not know.
     */
    static Optional<String> canonical(@Nullable Object tree) {
        var out = new StringBuilder();
        return write(tree, out, 0) ? Optional.of(out.toString()) : Optional.empty();
    }

    private static boolean write(@Nullable Object tree, StringBuilder out, int depth) {
        if (depth > JsonTree.DEPTH_MAX) {
            return false;
        }
        switch (tree) {
            case null -> out.append("null");
            case Boolean flag -> out.append(flag);
            case String text -> {
                quote(text, out);
                return JsonTree.isWellFormed(text);
            }
            case Byte _, Short _, Integer _, Long _, BigInteger _ -> out.append(tree);
            case Float f when Float.isFinite(f) -> out.append(number(new BigDecimal(f.toString())));
            case Double d when Double.isFinite(d) ->
                    out.append(number(new BigDecimal(d.toString())));
            case BigDecimal decimal -> {
                if (Math.abs((long) decimal.scale()) > DIGITS_MAX) {
                    return false;
                }
                out.append(number(decimal));
            }
            case List<?> list -> {
                return array(list, out, depth);
            }
            case Map<?, ?> map -> {
                return object(map, out, depth);
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private static boolean array(List<?> list, StringBuilder out, int depth) {
        char before = '[';
        for (Object element : list) {
            out.append(before);
            before = ',';
            if (!write(element, out, depth + 1)) {
                return false;
            }
        }
        out.append(list.isEmpty() ? "[]" : "]");
        return true;
    }

    private static boolean object(Map<?, ?> map, StringBuilder out, int depth) {
        var sorted = new TreeMap<String, @Nullable Object>();
        map.forEach((name, value) -> sorted.put(String.valueOf(name), value));
        char before = '{';
        for (var member : sorted.entrySet()) {
            out.append(before);
            before = ',';
            quote(member.getKey(), out);
            out.append(':');
            if (!JsonTree.isWellFormed(member.getKey())
                    || !write(member.getValue(), out, depth + 1)) {
                return false;
            }
        }
        out.append(sorted.isEmpty() ? "{}" : "}");
        return true;
    }

    private static String number(BigDecimal decimal) {
        if (decimal.signum() == 0) {
            return "0.0";
        }
        BigDecimal shortest = decimal.stripTrailingZeros();
        if (shortest.precision() - shortest.scale() > PLAIN_DIGITS_MAX
                || shortest.scale() > PLAIN_DIGITS_MAX + shortest.precision()) {
            String text = shortest.toString();
            return text.indexOf('E') >= 0 || text.indexOf('.') >= 0 ? text : text + "E+0";
        }
        return shortest.scale() <= 0 ? shortest.toBigInteger() + ".0" : shortest.toPlainString();
    }

    private static void quote(String text, StringBuilder out) {
        out.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '"', '\\' -> out.append('\\').append(c);
                case '\n' -> out.append("\\n");
                case '\r' -> out.append("\\r");
                case '\t' -> out.append("\\t");
                default -> {
                    if (c < ' ') {
                        out.append("\\u%04x".formatted((int) c));
                    } else {
                        out.append(c);
                    }
                }
            }
        }
        out.append('"');
    }
}
