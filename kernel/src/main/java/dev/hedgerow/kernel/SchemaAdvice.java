package dev.hedgerow.kernel;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The commands that errors suggest when the schema does not allow a write. Validators know only the
 * schema, so they write {@code GRAPH}, which a caller replaces with {@link #addressed}.
 */
public final class SchemaAdvice {
    /** The placeholder for a property type that the write does not show. */
    public static final String ANY_VALUE = "VALUE_TYPE";

    private SchemaAdvice() {}

    public static String addProperty(String type, String name, String valueType) {
        return command("add-property", type, name, valueType);
    }

    public static String addRelationship(String name, String from, String to) {
        return command("add-relationship", name, from, to);
    }

    /** Appends the command that relaxes a rule to a change, such as {@code remove @range}. */
    public static String relax(String change) {
        return change + " with 'hedgerow schema apply'";
    }

    private static String command(String verb, String... words) {
        // A name from a file must not become an option.
        String start = Stream.of(words).anyMatch(word -> word.startsWith("-")) ? " -- " : " ";
        return "`hedgerow schema "
                + verb
                + " GRAPH"
                + Stream.of(words)
                        .map(ShellWords::quoted)
                        .collect(Collectors.joining(" ", start, "`"));
    }

    /** A type of the schema language that can hold the value, or {@link #ANY_VALUE}. */
    public static String typeOf(@Nullable Object value) {
        return switch (value) {
            case String _ -> "String";
            case Boolean _ -> "Bool";
            case Long _, Integer _ -> "I64";
            case Number _ -> "F64";
            case LocalDate _ -> "Date";
            case Instant _, ZonedDateTime _ -> "DateTime";
            case Map<?, ?> _ -> "Json";
            case List<?> list when !list.isEmpty() ->
                    list.getFirst() instanceof List || list.getFirst() instanceof Map
                            ? "Json"
                            : "[" + typeOf(list.getFirst()) + "]";
            case null, default -> ANY_VALUE;
        };
    }

    /** Fills in the graph and branch of the command in a message, if it has one. */
    public static String addressed(String message, String graph, String branch) {
        String address = branch.equals("main") ? graph : graph + "@" + branch;
        return message.replaceFirst(
                "(`hedgerow schema add-\\w+ )GRAPH",
                "$1" + Matcher.quoteReplacement(ShellWords.quoted(address)));
    }

    public static List<Violation> addressed(List<Violation> all, String graph, String branch) {
        return all.stream()
                .map(v ->
                        v.reworded(
                                addressed(v.problem(), graph, branch),
                                addressed(v.fix(), graph, branch)))
                .toList();
    }

    /** Returns the failure itself unless it suggests a command. */
    public static HedgerowException addressed(HedgerowException e, String graph, String branch) {
        String message = addressed(String.valueOf(e.getMessage()), graph, branch);
        List<Violation> violations = addressed(e.violations(), graph, branch);
        return message.equals(e.getMessage()) && violations.equals(e.violations())
                ? e
                : HedgerowException.refused(e.failure(), message, e.context(), violations);
    }
}
