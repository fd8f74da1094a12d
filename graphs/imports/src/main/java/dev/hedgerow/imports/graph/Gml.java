package dev.hedgerow.imports.graph;

import java.io.Reader;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * GML (Himsolt, "GML: A portable Graph File Format", 1997), with the conventions of NetworkX: a
 * repeated key is a list.
 */
public final class Gml {
    private static final int DEPTH_MAX = 32;
    private static final String END = "]";
    private static final Pattern ENTITY =
            Pattern.compile("&(?:#([0-9]{1,7})|#x(\\p{XDigit}{1,6})|(amp|quot|lt|gt));");

    private final Reader input;
    private int next;

    /** The characters of the current node or relationship. */
    private int length;

    private Gml(Reader input) {
        this.input = input;
        this.next = GraphFile.next(input);
    }

    public static void read(List<GraphFile> files, GraphSink sink) {
        files.forEach(
                file -> sink.begin(file).text(input -> new Gml(input).document(file.name(), sink)));
    }

    private void document(String scope, GraphSink sink) {
        boolean hasGraph = false;
        while (skipSpace()) {
            if (!token().equals("graph")) {
                var _ = value(0);
            } else if (hasGraph || !token().equals("[")) {
                throw new IllegalArgumentException(
                        "expected one graph [ … ] block: a GML file must contain exactly one");
            } else {
                hasGraph = true;
                graph(scope, sink);
            }
        }
    }

    private void graph(String scope, GraphSink sink) {
        for (String key = token(); !key.equals(END); key = token()) {
            length = 0;
            var holder = new Members(Map.of(key, value(0)));
            if (key.equals("node")) {
                Members node = holder.object(key);
                // NetworkX numbers the nodes anew in each file, and writes their names as labels.
                sink.key(node.values().containsKey("label") ? "label" : "id");
                sink.node(
                        GraphSink.scoped(scope, node.id("id")),
                        List.of(GraphSink.NODE),
                        node.values());
            } else if (key.equals("edge")) {
                Members edge = holder.object(key);
                sink.relationship(
                        GraphSink.scoped(scope, edge.id("source")),
                        GraphSink.EDGE,
                        GraphSink.scoped(scope, edge.id("target")),
                        edge.without("source", "target"));
            }
        }
    }

    private Object value(int depth) {
        String token = token();
        if (token.startsWith("\"")) {
            return ENTITY.matcher(token.substring(1))
                    .replaceAll(found -> Matcher.quoteReplacement(character(found)));
        }
        if (!token.equals("[")) {
            return number(token);
        }
        if (depth == DEPTH_MAX) {
            throw new IllegalArgumentException(
                    "lists are nested more than %d levels deep".formatted(DEPTH_MAX));
        }
        var all = new LinkedHashMap<String, List<Object>>();
        for (String key = token(); !key.equals(END); key = token()) {
            all.computeIfAbsent(key, _ -> new ArrayList<>()).add(value(depth + 1));
        }
        var members = new LinkedHashMap<String, Object>();
        all.forEach((key, values) ->
                members.put(
                        key,
                        values.remove("_networkx_list_start") || values.size() > 1
                                ? values
                                : values.getFirst()));
        return members;
    }

    private static Object number(String token) {
        if (token.matches("[-+]?[0-9]{1,18}")) {
            return Long.valueOf(token);
        }
        if (token.matches("[-+]?[0-9]{1,100}")) {
            BigInteger large = new BigInteger(token);
            return large.bitLength() < Long.SIZE ? (Object) large.longValue() : large;
        }
        if (token.matches(
                "(?i)[-+]?(([0-9]{1,400}\\.?[0-9]{0,400}|\\.[0-9]{1,400})(e[-+]?[0-9]{1,4})?|inf|nan)")) {
            return Double.valueOf(
                    token.replaceFirst("(?i)inf", "Infinity").replaceFirst("(?i)nan", "NaN"));
        }
        throw new IllegalArgumentException(
                "expected a number, a string or a list, got '%.40s'".formatted(token));
    }

    private static String character(MatchResult entity) {
        return switch (String.valueOf(entity.group(3))) {
            case "amp" -> "&";
            case "quot" -> "\"";
            case "lt" -> "<";
            case "gt" -> ">";
            default ->
                    Character.toString(
                            entity.group(1) != null
                                    ? Integer.parseInt(entity.group(1))
                                    : Integer.parseInt(entity.group(2), 16));
        };
    }

    /** Skips comments too. Returns whether something follows. */
    private boolean skipSpace() {
        for (boolean isComment = false;
                next >= 0 && (isComment || next == '#' || Character.isWhitespace(next));
                next = GraphFile.next(input)) {
            isComment = next != '\n' && (isComment || next == '#');
        }
        return next >= 0;
    }

    /** A bracket, a word, or a string with its opening quote. */
    private String token() {
        var _ = skipSpace();
        var text = new StringBuilder().append(take());
        if (text.charAt(0) == '"') {
            for (char each = take(); each != '"'; each = take()) {
                text.append(each);
            }
        } else if ("[]".indexOf(text.charAt(0)) < 0) {
            while (next >= 0 && !Character.isWhitespace(next) && "[]\"".indexOf(next) < 0) {
                text.append(take());
            }
        }
        return text.toString();
    }

    private char take() {
        if (next < 0) {
            throw new IllegalArgumentException("the file ends inside a list or string");
        }
        if (++length > 1 << 20) {
            throw new IllegalArgumentException("a node or relationship exceeds 1 MiB");
        }
        var taken = (char) next;
        next = GraphFile.next(input);
        return taken;
    }
}
