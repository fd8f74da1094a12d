package dev.hedgerow.cypher.tck;

import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reads a value as the tables of the test suite write it, and gives the text of {@link ValueText}.
 */
public final class ExpectedValue {
    private final String text;
    private int at;

    private ExpectedValue(String text) {
        this.text = text;
    }

    public static String of(String text) {
        return new ExpectedValue(text).value();
    }

    private void spaces() {
        while (at < text.length() && text.charAt(at) == ' ') {
            at++;
        }
    }

    private boolean takes(String token) {
        spaces();
        if (text.startsWith(token, at)) {
            at += token.length();
            return true;
        }
        return false;
    }

    private String value() {
        spaces();
        return switch (text.charAt(at)) {
            case '\'' -> quoted();
            case '(' -> node();
            case '<' -> path();
            case '[' -> list();
            case '{' -> map();
            default -> simple();
        };
    }

    private String quoted() {
        int from = at++;
        while (text.charAt(at) != '\'') {
            at += text.charAt(at) == '\\' ? 2 : 1;
        }
        at++;
        return text.substring(from, at);
    }

    private String simple() {
        int from = at;
        while (at < text.length() && ",]})>|".indexOf(text.charAt(at)) < 0) {
            at++;
        }
        String word = text.substring(from, at).strip();
        boolean plain = word.matches("-?[0-9]+|null|true|false|NaN|-?Infinity|-?Inf");
        return plain
                ? word.replaceAll("Inf$", "Infinity")
                : ValueText.number(Double.parseDouble(word));
    }

    private String list() {
        at++;
        if (takes(":")) {
            String type = word();
            spaces();
            String properties = text.charAt(at) == '{' ? " " + map() : "";
            takes("]");
            return "[:" + type + (properties.equals(" {}") ? "" : properties) + "]";
        }
        var items = new StringJoiner(", ", "[", "]");
        while (!takes("]")) {
            items.add(value());
            takes(",");
        }
        return items.toString();
    }

    private String map() {
        at++;
        var entries = new TreeMap<String, String>();
        while (!takes("}")) {
            String key = word();
            takes(":");
            entries.put(key, value());
            takes(",");
        }
        var map = new StringJoiner(", ", "{", "}");
        entries.forEach((key, value) -> map.add(key + ": " + value));
        return map.toString();
    }

    private String word() {
        spaces();
        if (text.charAt(at) == '`') {
            int end = text.indexOf('`', at + 1);
            String word = text.substring(at + 1, end);
            at = end + 1;
            return word;
        }
        int from = at;
        while (Character.isLetterOrDigit(text.charAt(at)) || text.charAt(at) == '_') {
            at++;
        }
        return text.substring(from, at);
    }

    private String node() {
        at++;
        var labels = new TreeSet<String>();
        while (takes(":")) {
            labels.add(":" + word());
        }
        spaces();
        String properties = text.charAt(at) == '{' ? map() : "{}";
        takes(")");
        String separator = labels.isEmpty() ? "" : " ";
        return "("
                + String.join("", labels)
                + (properties.equals("{}") ? "" : separator + properties)
                + ")";
    }

    private String path() {
        at++;
        var path = new StringBuilder("<").append(node());
        while (!takes(">")) {
            boolean backwards = takes("<-");
            if (!backwards) {
                takes("-");
            }
            path.append(backwards ? "<-" : "-").append(value());
            path.append(takes("->") ? "->" : takes("-") ? "-" : "?");
            path.append(node());
        }
        return path.append('>').toString();
    }
}
