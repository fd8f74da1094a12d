package dev.hedgerow.cypher.parser;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Position;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Whether a query returns its result, its plan ({@code EXPLAIN}) or its measured plan ({@code
 * PROFILE}). The first word of its text decides.
 */
public enum QueryMode {
    /** Its result. */
    RUN,
    /** Its plan; it does not run. */
    EXPLAIN,
    /**
     * Its plan, with the rows and the time of each step. It runs, also when it changes the graph.
     */
    PROFILE;

    private static final String GAP = "(?:\\s|//[^\\r\\n]*+|/\\*(?s:.*?)\\*/)*+";

    private static final Pattern WORD =
            Pattern.compile(
                    GAP
                            + "(?<all>(?<mode>explain|profile)\\b|(?<cypher>cypher)\\b(?:\\s++(?<version>[0-9][\\w.]*+))?|(?<option>\\w{1,32}+)\\s*+=\\s*+(?<value>\\w++))",
                    Pattern.CASE_INSENSITIVE);

    private static final Pattern USE =
            Pattern.compile(
                    GAP + "use\\b" + GAP + "(?:graph\\s++(?=`))?(?:`([^`]++)`|([\\w.]++))",
                    Pattern.CASE_INSENSITIVE);

    /** Options that choose among Neo4j's planners and runtimes. None of them changes a result. */
    private static final Map<String, Set<String>> OPTIONS =
            Map.of(
                    "runtime",
                    Set.of("slotted", "pipelined", "parallel", "interpreted", "legacy"),
                    "planner",
                    Set.of("cost", "idp", "dp"),
                    "parallelruntimesupport",
                    Set.of("all", "disabled"),
                    "replan",
                    Set.of("default", "force", "skip"),
                    "expressionengine",
                    Set.of("default", "interpreted", "compiled"),
                    "operatorengine",
                    Set.of("default", "interpreted", "compiled"));

    /** A query text with spaces instead of its prefixes, so that positions stay. */
    public record Text(QueryMode mode, String query) {}

    public static Text of(String text) {
        QueryMode mode = RUN;
        boolean hasOptions = false;
        var query = new StringBuilder(text);
        Matcher word = WORD.matcher(text);
        while (word.lookingAt()) {
            if (word.group("mode") != null && mode == RUN) {
                mode = valueOf(word.group("mode").toUpperCase(Locale.ROOT));
            } else if (word.group("cypher") != null) {
                checkVersion(word.group("version"));
                hasOptions = true;
            } else if (word.group("option") != null && hasOptions) {
                checkOption(word.group("option"), word.group("value"));
            } else {
                break;
            }
            for (int i = word.start("all"); i < word.end(); i++) {
                query.setCharAt(i, text.charAt(i) == '\n' ? '\n' : ' ');
            }
            word.region(word.end(), text.length());
        }
        return new Text(mode, query.toString());
    }

    /** The name after a {@code USE} that follows the prefixes. */
    public static Optional<String> database(String text) {
        // Most statements begin with a letter that begins neither USE nor a prefix.
        if (text.isEmpty()
                || (Character.isLetter(text.charAt(0)) && "CEPUcepu".indexOf(text.charAt(0)) < 0)) {
            return Optional.empty();
        }
        Matcher word = WORD.matcher(text);
        while (word.lookingAt()) {
            word.region(word.end(), text.length());
        }
        Matcher use = USE.matcher(text).region(word.regionStart(), text.length());
        return use.lookingAt()
                ? Optional.of(Objects.requireNonNullElse(use.group(1), use.group(2)))
                : Optional.empty();
    }

    private static void checkVersion(@Nullable String version) {
        if (version != null && !version.equals("25") && !version.equals("5")) {
            throw CypherError.UNSUPPORTED.at(
                    Position.START, "This version of Cypher is not supported. Write CYPHER 25.");
        }
    }

    private static void checkOption(String name, String value) {
        if (!OPTIONS.getOrDefault(name.toLowerCase(Locale.ROOT), Set.of())
                .contains(value.toLowerCase(Locale.ROOT))) {
            throw CypherError.UNSUPPORTED.at(
                    Position.START,
                    "The query option '%.40s=%.40s' is not supported. Remove it."
                            .formatted(name, value));
        }
    }
}
