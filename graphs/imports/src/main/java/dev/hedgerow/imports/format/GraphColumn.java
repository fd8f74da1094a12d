package dev.hedgerow.imports.format;

import dev.hedgerow.files.GraphMl;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A column in the header of {@code neo4j-admin database import}, such as {@code id:ID(Person)} or
 * {@code born:int}, or of Neptune's Gremlin load format, such as {@code ~id} or {@code
 * tags:String[]}.
 *
 * @param name of the property; empty if there is none
 * @param type in lower case
 * @param space in which ids are unique
 */
public record GraphColumn(Role role, String name, String type, String space, boolean isList) {
    private static final Pattern HEADER =
            Pattern.compile(
                    "(?s)(.{0,256}?):([A-Za-z_]++)(?:\\(([^)]*+)\\))?(\\[])?(?:\\{[^}]*+})?");
    private static final Pattern SEPARATOR = Pattern.compile("(?<!\\\\);");
    private static final int NUMBER_MAX = 400;

    /** What the values mean. */
    public enum Role {
        ID,
        LABEL,
        FROM,
        TO,
        IGNORED,
        PROPERTY
    }

    public static GraphColumn parse(String header) {
        Matcher parts =
                HEADER.matcher(
                        switch (header) {
                            case "~id" -> ":ID";
                            case "~label" -> ":LABEL";
                            case "~from" -> ":START_ID";
                            case "~to" -> ":END_ID";
                            case GraphMl.UNDIRECTED, GraphMl.MARKUP -> ":IGNORE";
                            default -> header;
                        });
        if (!parts.matches()) {
            return new GraphColumn(Role.PROPERTY, header, "string", "", false);
        }
        Role role =
                switch (parts.group(2)) {
                    case "ID" -> Role.ID;
                    case "LABEL", "TYPE" -> Role.LABEL;
                    case "START_ID" -> Role.FROM;
                    case "END_ID" -> Role.TO;
                    case "IGNORE" -> Role.IGNORED;
                    default -> Role.PROPERTY;
                };
        return new GraphColumn(
                role,
                parts.group(1),
                parts.group(2).toLowerCase(Locale.ROOT),
                Objects.requireNonNullElse(parts.group(3), ""),
                parts.group(4) != null);
    }

    /** Whether a header is that of nodes or relationships. */
    public static boolean isGraph(Collection<String> header) {
        return header.stream()
                .map(each -> parse(each).role())
                .anyMatch(role -> role == Role.ID || role == Role.FROM);
    }

    private String scalar() {
        return switch (type) {
            case "byte", "short", "int", "integer", "long" -> "I64";
            case "float", "double" -> "F64";
            case "bool", "boolean" -> "Bool";
            case "json" -> "Json";
            default -> "String";
        };
    }

    /** The type in the schema language; empty for dates and times, whose values decide. */
    public Optional<String> valueType() {
        return isList
                ? Optional.of("[" + scalar() + "]")
                : Optional.of(scalar()).filter(_ -> !type.contains("date"));
    }

    /** The elements of a field, which semicolons separate. */
    public static List<String> split(String text) {
        return text.isEmpty()
                ? List.of()
                : Stream.of(SEPARATOR.split(text, -1))
                        .map(each -> each.replace("\\;", ";"))
                        .toList();
    }

    /**
     * @throws IllegalArgumentException if the text does not have the type
     */
    public @Nullable Object value(String text) {
        try {
            if (isList) {
                return split(text).stream().map(this::element).toList();
            }
            return text.isBlank() && !type.equals("string") ? null : element(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the value of '%s' is not a valid %s".formatted(name, type), e);
        }
    }

    private Object element(String text) {
        return switch (scalar()) {
            case "I64" -> Long.valueOf(text.strip());
            case "F64" -> {
                double number = text.length() > NUMBER_MAX ? Double.NaN : Double.parseDouble(text);
                if (!Double.isFinite(number)) {
                    throw new NumberFormatException();
                }
                yield number;
            }
            case "Bool" ->
                    switch (text.strip().toLowerCase(Locale.ROOT)) {
                        case "true", "1" -> true;
                        case "false", "0" -> false;
                        default -> throw new IllegalArgumentException();
                    };
            default -> text;
        };
    }
}
