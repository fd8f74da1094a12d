package dev.hedgerow.server.openapi;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Prints the schemas that {@code clients/python/models.txt} selects as Python dataclasses. */
final class PythonModels {
    private static final int WIDTH = 100;
    private static final String INDENT = "    ";

    /** An enum with more values is a {@code str}, so that its field fits on a line. */
    private static final int LITERALS_MAX = 5;

    private static final Pattern FIELD =
            Pattern.compile("(?<secret>!)?(?<json>\\w+)(>(?<name>\\w+))?(=(?<default>.*))?");
    private static final String HEAD =
            """
            # Generated from openapi.yaml and models.txt by GeneratedFilesTest. Do not edit.
            \"""Records of the REST API.\"""

            from __future__ import annotations

            from dataclasses import dataclass, field
            from datetime import datetime
            from typing import Any, Literal

            from . import _methods

            counts_text = _methods.counts_text
            """;

    private record Model(String name, List<JsonNode> schemas, List<String> members) {}

    private final List<Model> models = new ArrayList<>();
    private final Map<String, String> classOfSchema = new LinkedHashMap<>();

    private PythonModels(JsonNode schemas, String selection) {
        for (String entry : selection.replaceAll("(?m)^#.*", "").strip().split("\n(?! )", -1)) {
            String[] parts = entry.split(": ", 2);
            List<String> names = List.of(parts[0].split(" "));
            List<String> sources = names.size() == 1 ? names : names.subList(1, names.size());
            sources.forEach(source -> classOfSchema.put(source, names.getFirst()));
            models.add(
                    new Model(
                            names.getFirst(),
                            sources.stream().map(schemas::required).toList(),
                            List.of(parts[1].split("\\s+"))));
        }
    }

    static String of(JsonNode document, String selection) {
        var printer = new PythonModels(document.at("/components/schemas"), selection);
        return printer.models.stream().map(printer::dataclass).collect(joining("", HEAD, ""));
    }

    private String dataclass(Model model) {
        String summary =
                model.schemas().stream()
                        .map(PythonModels::description)
                        .filter(text -> !text.isEmpty())
                        .collect(joining(" Or: "));
        if (summary.isEmpty()) {
            throw new IllegalArgumentException(
                    "The record of %s needs Javadoc".formatted(model.name()));
        }
        String oneLine = INDENT + "\"\"\"" + summary + "\"\"\"";
        var fields = new StringBuilder();
        var methods = new StringBuilder();
        for (String member : model.members()) {
            if (member.startsWith("+")) {
                String function = snake(model.name()) + "_" + member.replaceAll("^\\+_*|_+$", "");
                methods.append("    %s = _methods.%s\n".formatted(member.substring(1), function));
            } else {
                fields.append(field(model, member));
            }
        }
        return "\n\n@dataclass(frozen=True, slots=True%s)\nclass %s:\n%s\n\n%s%s"
                .formatted(
                        model.members().contains("+__repr__") ? ", repr=False" : "",
                        model.name(),
                        oneLine.length() <= WIDTH
                                ? oneLine
                                : wrapped(INDENT, "\"\"\"" + summary) + INDENT + "\"\"\"",
                        fields,
                        methods.isEmpty() ? "" : "\n" + methods);
    }

    private String field(Model model, String member) {
        Matcher parts = FIELD.matcher(member);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "%s is no field of %s".formatted(member, model.name()));
        }
        String json = parts.group("json");
        List<JsonNode> properties =
                model.schemas().stream()
                        .map(schema -> schema.get("properties").path(json))
                        .filter(property -> !property.isMissingNode())
                        .toList();
        List<String> types = properties.stream().map(this::type).distinct().toList();
        if (types.size() != 1) {
            throw new IllegalArgumentException(
                    "%s.%s needs one type, but has %s".formatted(model.name(), json, types));
        }
        boolean isRequired =
                model.schemas().stream()
                        .allMatch(schema ->
                                schema.path("required")
                                        .valueStream()
                                        .anyMatch(each -> each.asString().equals(json)));
        String given = parts.group("default");
        String value = given != null ? given : isRequired ? "" : "None";
        boolean isNullable = value.equals("None") || (value.isEmpty() && !isRequired);
        String name = parts.group("name");
        return "%s    %s: %s%s%s\n"
                .formatted(
                        wrapped(INDENT + "#: ", description(properties.getFirst())),
                        name != null ? name : json.equals("from") ? "from_" : snake(json),
                        types.getFirst(),
                        isNullable && !types.getFirst().equals("Any") ? " | None" : "",
                        initializer(
                                value, parts.group("secret") != null, name == null ? null : json));
    }

    /**
     * @param json the name of the property, if the name of the field does not imply it
     */
    private static String initializer(String value, boolean isSecret, @Nullable String json) {
        if (!value.equals("{}") && !isSecret && json == null) {
            return value.isEmpty() ? "" : " = " + value;
        }
        var arguments = new ArrayList<String>();
        if (!value.isEmpty()) {
            arguments.add(value.equals("{}") ? "default_factory=dict" : "default=" + value);
        }
        if (isSecret) {
            arguments.add("repr=False");
        }
        if (json != null) {
            arguments.add("metadata={\"json\": \"%s\"}".formatted(json));
        }
        return " = field(%s)".formatted(String.join(", ", arguments));
    }

    private String type(JsonNode schema) {
        if (schema.has("$ref")) {
            String name = schema.get("$ref").asString().substring(RecordSchemas.REFERENCE.length());
            return classOfSchema.getOrDefault(name, "Any");
        } else if (schema.has("enum") && schema.get("enum").size() <= LITERALS_MAX) {
            return schema.get("enum")
                    .valueStream()
                    .map(JsonNode::toString)
                    .collect(joining(", ", "Literal[", "]"));
        }
        return switch (schema.path("type").asString("")) {
            case "" -> "Any";
            case "string" ->
                    schema.path("format").asString("").equals("date-time") ? "datetime" : "str";
            case "boolean" -> "bool";
            case "integer" -> "int";
            case "number" -> "float";
            case "array" -> "tuple[%s, ...]".formatted(type(schema.get("items")));
            case "object" -> "dict[str, %s]".formatted(type(schema.path("additionalProperties")));
            default -> throw new IllegalArgumentException("There is no Python type for " + schema);
        };
    }

    /** Converts Markdown's code spans to reStructuredText, and their names to those of Python. */
    private static String description(JsonNode schema) {
        return Pattern.compile("`([^`]+)`")
                .matcher(schema.path("description").asString(""))
                .replaceAll(code ->
                        Matcher.quoteReplacement(
                                "``%s``"
                                        .formatted(
                                                code.group(1).matches("[a-z]\\w*")
                                                        ? snake(code.group(1))
                                                        : code.group(1))));
    }

    private static String wrapped(String prefix, String text) {
        return Pattern.compile("\\S.{0,%d}(?=\\s|$)".formatted(WIDTH - prefix.length() - 1))
                .matcher(text)
                .results()
                .map(line -> prefix + line.group() + "\n")
                .collect(joining());
    }

    private static String snake(String name) {
        return name.replaceAll("(?<!^)[A-Z]", "_$0").toLowerCase(Locale.ROOT);
    }
}
