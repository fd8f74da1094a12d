package dev.hedgerow.imports;

import java.util.List;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rewrites the commands for indexes and constraints of Neo4j 3 and 4, and of Memgraph's {@code DUMP
 * DATABASE}. These drop one by its definition, so its name follows from that.
 */
final class LegacyCypher {
    private static final String NAME = "(?:\\w++|`[^`]++`)";
    private static final Pattern NAMES = Pattern.compile(NAME);
    private static final Pattern NODE =
            Pattern.compile("\\s*+\\(\\s*+\\w++\\s*+:\\s*+(" + NAME + ")\\s*+\\)\\s*+");
    private static final Pattern PROPERTY = Pattern.compile("\\.(" + NAME + ")");
    private static final Pattern INDEX =
            Pattern.compile(
                    "(?is)(CREATE|DROP)\\s++(EDGE\\s++|POINT\\s++)?INDEX\\s++ON\\s*+:\\s*+("
                            + NAME
                            + ")\\s*+(?:\\(([\\w\\s,]*+(?:`[^`]*+`[\\w\\s,]*+){0,32}+)\\))?\\s*+");
    private static final Pattern UNNAMED_CONSTRAINT =
            Pattern.compile(
                    "(?is)(CREATE|DROP) CONSTRAINT\\s++ON\\s*+(\\(\\s*+(\\w++)[^()]*+\\)\\s*+ASSERT\\b.*)");

    private static final Pattern ASSERTION =
            Pattern.compile(
                    "(?is)(CREATE CONSTRAINT\\s[^(]{0,300}?)\\bON(\\s*+\\([^()]*+\\)\\s*+)ASSERT\\b(.*)");

    private LegacyCypher() {}

    /** The statements with the same effect; none if it has no effect here. */
    static List<String> current(String statement, Consumer<String> notes) {
        Matcher index = INDEX.matcher(statement);
        if (!index.matches()) {
            return constraint(statement);
        }
        if (index.group(4) == null) {
            notes.accept(
                    "Label-only and type-only indexes are skipped: the graph does not need them.");
            return List.of();
        }
        String kind = index.group(2) == null ? "" : index.group(2);
        String properties =
                NAMES.matcher(index.group(4))
                        .results()
                        .map(MatchResult::group)
                        .map("n."::concat)
                        .collect(Collectors.joining(", "));
        boolean isEdge = kind.matches("(?i)EDGE\\s+");
        String definition =
                (isEdge ? "()-[n:%s]-() ON (%s)" : "(n:%s) ON (%s)")
                        .formatted(index.group(3), properties);
        String name =
                "index_%08x".formatted((kind.strip() + definition.replace("`", "")).hashCode());
        return List.of(
                index.group(1).matches("(?i)DROP")
                        ? "DROP INDEX %s IF EXISTS".formatted(name)
                        : "CREATE %sINDEX %s IF NOT EXISTS FOR %s"
                                .formatted(isEdge ? "" : kind, name, definition));
    }

    private static List<String> constraint(String statement) {
        String text = named(statement);
        Matcher old = ASSERTION.matcher(text);
        if (!old.matches()) {
            return List.of(text);
        }
        String condition =
                old.group(3)
                        .strip()
                        .replaceFirst(
                                "(?i)\\bIS TYPED (STRING|INTEGER|FLOAT|BOOLEAN|DATE|DURATION|POINT)$",
                                "IS :: $1")
                        .replaceFirst("(?is)^EXISTS\\s*+\\((.*)\\)$", "$1 IS NOT NULL")
                        .replaceFirst("(?is)^([^(,]++,.*\\S)\\s++IS UNIQUE$", "($1) IS UNIQUE");
        String create = "%sFOR%sREQUIRE %s".formatted(old.group(1), old.group(2), condition);
        Matcher node = NODE.matcher(old.group(2));
        if (!node.matches() || !condition.matches("(?is).*IS UNIQUE")) {
            return List.of(create);
        }
        // Memgraph needs an index beside a uniqueness constraint, which here has its own
        String properties =
                PROPERTY.matcher(condition)
                        .results()
                        .map(each -> each.group(1))
                        .collect(Collectors.joining(", "));
        return Stream.concat(
                        current(
                                        "DROP INDEX ON :%s(%s)"
                                                .formatted(node.group(1), properties),
                                        _ -> {})
                                .stream()
                                .filter(each -> each.endsWith("IF EXISTS")),
                        Stream.of(create))
                .toList();
    }

    private static String named(String statement) {
        Matcher old = UNNAMED_CONSTRAINT.matcher(statement);
        if (!old.matches()) {
            return statement;
        }
        String name =
                "constraint_%08x"
                        .formatted(
                                old.group(2)
                                        .replace(old.group(3) + ".", "")
                                        .replaceFirst(old.group(3), "")
                                        .replaceAll("[\\s`();]", "")
                                        .hashCode());
        return old.group(1).matches("(?i)DROP")
                ? "DROP CONSTRAINT " + name
                : "CREATE CONSTRAINT %s IF NOT EXISTS ON %s".formatted(name, old.group(2));
    }
}
