package dev.hedgerow.server.openapi;

import static java.util.stream.Collectors.joining;

import tools.jackson.databind.JsonNode;

/** Prints the schemas of an OpenAPI document as TypeScript declarations. */
final class TypeScriptTypes {
    private TypeScriptTypes() {}

    static String of(JsonNode document) {
        var text =
                new StringBuilder(
                        """
                        // Generated from openapi.yaml by GeneratedFilesTest. Change the records in features/api instead.

                        export type Json = null | boolean | number | bigint | string | Json[] | { [name: string]: Json };
                        """);
        for (var named : document.at("/components/schemas").properties()) {
            JsonNode schema = named.getValue();
            String form =
                    schema.has("oneOf") ? "export type %s = %s;\n" : "export interface %s %s\n";
            text.append('\n')
                    .append(comment(schema, ""))
                    .append(form.formatted(named.getKey(), type(schema)));
        }
        return text.toString();
    }

    private static String comment(JsonNode schema, String indent) {
        return schema.has("description")
                ? "%s/** %s */\n".formatted(indent, schema.get("description").asString())
                : "";
    }

    private static String type(JsonNode schema) {
        if (schema.has("$ref")) {
            return schema.get("$ref").asString().substring(RecordSchemas.REFERENCE.length());
        } else if (schema.has("enum")) {
            return schema.get("enum").valueStream().map(JsonNode::toString).collect(joining(" | "));
        } else if (schema.has("oneOf")) {
            return schema.get("oneOf")
                    .valueStream()
                    .map(TypeScriptTypes::type)
                    .collect(joining(" | "));
        }
        String type = schema.path("type").asString("");
        return switch (type) {
            case "" -> "Json";
            case "string", "boolean" -> type;
            case "integer", "number" -> "number";
            case "array" ->
                    (schema.get("items").has("enum") ? "(%s)[]" : "%s[]")
                            .formatted(type(schema.get("items")));
            case "object" ->
                    schema.has("properties")
                            ? members(schema)
                            : "Record<string, %s>"
                                    .formatted(type(schema.path("additionalProperties")));
            default ->
                    throw new IllegalArgumentException("There is no TypeScript type for " + schema);
        };
    }

    private static String members(JsonNode schema) {
        var required = schema.path("required").valueStream().map(JsonNode::asString).toList();
        var text = new StringBuilder("{\n");
        for (var member : schema.get("properties").properties()) {
            String name = member.getKey() + (required.contains(member.getKey()) ? "" : "?");
            text.append(comment(member.getValue(), "    "))
                    .append("    %s: %s;\n".formatted(name, type(member.getValue())));
        }
        return text.append('}').toString();
    }
}
