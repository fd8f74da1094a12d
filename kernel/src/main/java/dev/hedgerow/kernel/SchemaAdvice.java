package dev.hedgerow.kernel;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code hedgerow schema} command that would allow a rejected write. Validators know only the
 * schema, so the command appears in a message when a caller {@linkplain #addressed names the
 * graph}.
 *
 * @param command {@code add-property}, {@code add-relationship} or {@code relax}
 * @param graph its first argument, such as {@code shop@next}
 * @param arguments the others
 */
public record SchemaAdvice(String command, Optional<String> graph, List<String> arguments) {
    /** The placeholder for a property type that the write does not show. */
    public static final String ANY_VALUE = "VALUE_TYPE";

    private static final String RELAX = "relax";

    /** Its key in the context of a failure. */
    private static final String KEY = "advice";

    public SchemaAdvice {
        arguments = List.copyOf(arguments);
    }

    public static SchemaAdvice addProperty(String type, String name, String valueType) {
        return new SchemaAdvice("add-property", Optional.empty(), List.of(type, name, valueType));
    }

    public static SchemaAdvice addRelationship(String name, String from, String to) {
        return new SchemaAdvice("add-relationship", Optional.empty(), List.of(name, from, to));
    }

    /** The command that loosens a rule of a type, such as the {@code range} of a property. */
    public static SchemaAdvice relax(String type, String rule, List<String> arguments) {
        return new SchemaAdvice(
                RELAX,
                Optional.empty(),
                Stream.concat(Stream.of(type, rule), arguments.stream()).toList());
    }

    /** The same failure with this advice. */
    public HedgerowException addedTo(HedgerowException e) {
        return addedTo(e, String.valueOf(e.getMessage()), e.violations());
    }

    private HedgerowException addedTo(
            HedgerowException e, String message, List<Violation> violations) {
        var context = new LinkedHashMap<>(e.context());
        context.put(KEY, this);
        return HedgerowException.refused(e.failure(), message, context, violations);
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

    /** Appends to the fix of each violation the command that it advises, unless that is done. */
    public static List<Violation> addressed(List<Violation> all, String graph, String branch) {
        return all.stream()
                .map(each ->
                        pending(each.advice(), graph, branch)
                                .map(advice -> advice.appendedTo(each))
                                .orElse(each))
                .toList();
    }

    /** The same for a failure and its message. Returns the failure itself if it advises nothing. */
    public static HedgerowException addressed(HedgerowException e, String graph, String branch) {
        String message = String.valueOf(e.getMessage());

        Optional<SchemaAdvice> own =
                Optional.ofNullable(e.context().get(KEY))
                        .filter(SchemaAdvice.class::isInstance)
                        .map(SchemaAdvice.class::cast);
        List<Violation> violations =
                addressed(
                        e.violations().stream()
                                .map(each ->
                                        own.filter(_ -> each.advice().isEmpty())
                                                .map(each::advising)
                                                .orElse(each))
                                .toList(),
                        graph,
                        branch);
        // A message quotes the first violation.
        return pending(
                        own.or(() ->
                                e.violations().stream().findFirst().flatMap(Violation::advice)),
                        graph,
                        branch)
                .map(advice ->
                        advice.addedTo(
                                e,
                                "%s%s To %s."
                                        .formatted(
                                                message,
                                                message.endsWith(".") || message.endsWith("?")
                                                        ? ""
                                                        : ".",
                                                advice.suggestion()),
                                violations))
                .orElseGet(() ->
                        violations.equals(e.violations())
                                ? e
                                : HedgerowException.refused(
                                        e.failure(), message, e.context(), violations));
    }

    /** The advice with its graph; empty if it had one before. */
    private static Optional<SchemaAdvice> pending(
            Optional<SchemaAdvice> advice, String graph, String branch) {
        String address = branch.equals("main") ? graph : graph + "@" + branch;
        return advice.filter(each -> each.graph.isEmpty())
                .map(each -> new SchemaAdvice(each.command, Optional.of(address), each.arguments));
    }

    private Violation appendedTo(Violation violation) {
        String fix = violation.fix();
        String joint = fix.isEmpty() ? "to " : fix.endsWith("?") ? " To " : "; to ";
        return violation.reworded(violation.problem(), fix + joint + suggestion()).advising(this);
    }

    private String suggestion() {
        // A name from a file must not become an option.
        List<String> start =
                arguments.stream().anyMatch(word -> word.startsWith("-"))
                        ? List.of("--")
                        : List.of();
        return "%s it, use `%s`"
                .formatted(
                        command.equals(RELAX) ? "allow" : "add",
                        ShellWords.of(
                                "hedgerow schema", command, graph.orElseThrow(), start, arguments));
    }
}
