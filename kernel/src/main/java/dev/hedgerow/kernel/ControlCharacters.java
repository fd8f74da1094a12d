package dev.hedgerow.kernel;

import java.util.HexFormat;

/**
 * Escapes the characters with which a string can control a terminal, begin a line or reorder one:
 * C0, DEL and C1 (ECMA-48), the line and paragraph separators, and the directional formatting
 * characters (Unicode Standard Annex 9, section 2). The escapes are those of JSON, so JSON without
 * indentation keeps its values. Backslashes stay, so escaping twice changes nothing.
 */
public final class ControlCharacters {
    private ControlCharacters() {}

    public static boolean isControl(int c) {
        return Character.isISOControl(c)
                || c == 0x061c
                || c == 0x200e
                || c == 0x200f
                || (c >= 0x2028 && c <= 0x202e)
                || (c >= 0x2066 && c <= 0x2069);
    }

    /** The text on one line. */
    public static String escaped(String text) {
        return escaped(text, false);
    }

    /** A document with its line breaks and tabs, such as a schema or indented JSON. */
    public static String escapedLines(String text) {
        return escaped(text.replace("\r\n", "\n"), true);
    }

    private static String escaped(String text, boolean keepsLayout) {
        int first = 0;
        while (first < text.length() && !isControl(text.charAt(first))) {
            first++;
        }
        if (first == text.length()) {
            return text;
        }
        var escaped = new StringBuilder().append(text, 0, first);
        for (int i = first; i < text.length(); i++) {
            char c = text.charAt(i);
            if (!isControl(c) || (keepsLayout && (c == '\n' || c == '\t'))) {
                escaped.append(c);
            } else {
                escaped.append(
                        switch (c) {
                            case '\n' -> "\\n";
                            case '\r' -> "\\r";
                            case '\t' -> "\\t";
                            default -> "\\u" + HexFormat.of().toHexDigits(c);
                        });
            }
        }
        return escaped.toString();
    }
}
