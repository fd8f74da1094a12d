package dev.hedgerow.cli.query;

import dev.hedgerow.api.Schema;
import dev.hedgerow.kernel.ControlCharacters;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;

/** Completes the names of the schema and the words of Cypher. */
final class CypherCompleter implements Completer {
    private static final Pattern WORD = Pattern.compile("([:.$]?)(\\w*)$");
    private static final List<String> KEYWORDS =
            List.of(
                    "MATCH",
                    "OPTIONAL MATCH",
                    "WHERE",
                    "RETURN",
                    "WITH",
                    "UNWIND",
                    "ORDER BY",
                    "SKIP",
                    "LIMIT",
                    "DISTINCT",
                    "AS",
                    "AND",
                    "OR",
                    "NOT",
                    "IN",
                    "IS NULL",
                    "IS NOT NULL",
                    "CREATE",
                    "MERGE",
                    "SET",
                    "REMOVE",
                    "DELETE",
                    "DETACH DELETE",
                    "UNION",
                    "CALL",
                    "EXISTS",
                    "COUNT",
                    "COLLECT",
                    "CASE",
                    "WHEN",
                    "THEN",
                    "ELSE",
                    "END",
                    "STARTS WITH",
                    "ENDS WITH",
                    "CONTAINS",
                    "EXPLAIN",
                    "PROFILE",
                    "shortestPath",
                    "count(*)");

    private final Set<String> labels = new TreeSet<>();
    private final Set<String> relationshipTypes = new TreeSet<>();
    private final Set<String> properties = new TreeSet<>();

    CypherCompleter(Schema schema) {
        schema.nodes().forEach(type -> labels.add(type.name()));
        schema.edges().forEach(type -> relationshipTypes.add(type.relationshipType()));
        Stream.concat(
                        schema.nodes().stream().flatMap(type -> type.properties().stream()),
                        schema.edges().stream().flatMap(type -> type.properties().stream()))
                .forEach(property -> properties.add(property.name()));
        // JLine draws the candidates itself
        for (Set<String> names : List.of(labels, relationshipTypes, properties)) {
            names.removeIf(name -> name.chars().anyMatch(ControlCharacters::isControl));
        }
    }

    @Override
    public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
        String before = line.line().substring(0, line.cursor());
        // the reader replaces the whole word, which can contain brackets
        String word = line.word().substring(0, line.wordCursor());
        for (String completion : completions(before)) {
            Matcher last = WORD.matcher(word);
            String kept = last.find() ? word.substring(0, last.start(2)) : word;
            candidates.add(
                    new Candidate(kept + completion, completion, null, null, null, null, false));
        }
    }

    /** The completions of the last word of a text, with their whole words. */
    List<String> completions(String text) {
        Matcher last = WORD.matcher(text);
        if (!last.find()) {
            return List.of();
        }
        String begun = last.group(2).toLowerCase(java.util.Locale.ROOT);
        var words = new ArrayList<String>();
        switch (last.group(1)) {
            case ":" -> words.addAll(isInRelationship(text) ? relationshipTypes : labels);
            case "." -> words.addAll(properties);
            case "$" -> {}
            default -> words.addAll(begun.isEmpty() ? List.of() : KEYWORDS);
        }
        words.removeIf(word -> !word.toLowerCase(java.util.Locale.ROOT).startsWith(begun));
        if (":".equals(last.group(1)) || ".".equals(last.group(1))) {
            words.replaceAll(CypherCompleter::quoted);
        }
        return words;
    }

    private static String quoted(String name) {
        return name.matches("[\\p{L}_][\\p{L}\\p{Nd}_]*")
                ? name
                : "`" + name.replace("`", "``") + "`";
    }

    private static boolean isInRelationship(String text) {
        return text.lastIndexOf('[') > text.lastIndexOf(']')
                && text.lastIndexOf('[') > text.lastIndexOf('(');
    }
}
