package dev.hedgerow.cypher.gq;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * JSON arrays of strings in their shortest form (RFC 8785), which are the ids of composite keys.
 */
final class JsonTexts {
    private static final String ESCAPED = "\"\\\b\f\n\r\t";
    private static final String ESCAPES = "\"\\bfnrt";
    private static final int HEX_DIGITS = 4;

    private JsonTexts() {}

    static String quoted(String text) {
        var json = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            int escape = ESCAPED.indexOf(c);
            if (escape >= 0) {
                json.append('\\').append(ESCAPES.charAt(escape));
            } else if (c < ' ') {
                json.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                json.append(c);
            }
        }
        return json.append('"').toString();
    }

    /**
     * The strings of an array. For any other text the result has no meaning, so callers compare the
     * whole id too.
     */
    static List<String> parse(String json) {
        var texts = new ArrayList<String>();
        int at = json.indexOf('"');
        while (at >= 0) {
            var text = new StringBuilder();
            for (at++; at < json.length() && json.charAt(at) != '"'; at++) {
                char c = json.charAt(at);
                if (c == '\\' && ++at < json.length()) {
                    int escape = ESCAPES.indexOf(json.charAt(at));
                    if (escape < 0 && !isHex(json, at + 1)) {
                        return List.of();
                    }
                    c =
                            escape >= 0
                                    ? ESCAPED.charAt(escape)
                                    : (char)
                                            HexFormat.fromHexDigits(
                                                    json, at + 1, at + 1 + HEX_DIGITS);
                    at += escape >= 0 ? 0 : HEX_DIGITS;
                }
                text.append(c);
            }
            texts.add(text.toString());
            at = json.indexOf('"', at + 1);
        }
        return texts;
    }

    private static boolean isHex(String json, int from) {
        return from + HEX_DIGITS <= json.length()
                && json.substring(from, from + HEX_DIGITS).chars().allMatch(HexFormat::isHexDigit);
    }
}
