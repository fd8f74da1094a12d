package dev.hedgerow.imports;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Rewrites the commands for indexes and constraints of Neo4j 3 and 4, and of Memgraph's {@code DUMP
 * DATABASE}. These drop one by its definition, so its name follows from that.
 */
final class LegacyCypher {
    private static final String NAME = "(?:\\w++|`[^`]++`)";
    private static final Pattern NAMES = Pattern.compile(NAME);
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

    /** The statement in its present form; empty if it has no effect here. */
    static Optional<String> current(String statement, Consumer<String> notes) {
        Matcher index = INDEX.matcher(statement);
        if (!index.matches()) {
            return Optional.of(constraint(statement));
        }
        if (index.group(4) == null) {
            notes.accept("Indexes of a label or type alone are left out: the graph needs none.");
            return Optional.empty();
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
        return Optional.of(
                index.group(1).matches("(?i)DROP")
                        ? "DROP INDEX %s IF EXISTS".formatted(name)
                        : "CREATE %sINDEX %s IF NOT EXISTS FOR %s"
                                .formatted(isEdge ? "" : kind, name, definition));
    }

    private static String constraint(String statement) {
        String text = named(statement);
        Matcher old = ASSERTION.matcher(text);
        if (!old.matches()) {
            return text;
        }
        String condition =
                old.group(3)
                        .strip()
                        .replaceFirst("(?is)^EXISTS\\s*+\\((.*)\\)$", "$1 IS NOT NULL")
                        .replaceFirst("(?is)^([^(,]++,.*\\S)\\s++IS UNIQUE$", "($1) IS UNIQUE");
        return "%sFOR%sREQUIRE %s".formatted(old.group(1), old.group(2), condition);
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
