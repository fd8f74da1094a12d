package dev.hedgerow.server.openapi;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import dev.hedgerow.kernel.Violation;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Derives the JSON Schemas of Java types, and collects those of the records among them. */
final class RecordSchemas {
    static final String REFERENCE = "#/components/schemas/";

    private static final String API = "dev.hedgerow.api";
    private static final JsonMapper JSON = JsonMapper.shared();

    private final Map<String, Class<?>> records = new HashMap<>();
    private final Map<String, ObjectNode> schemas = new TreeMap<>();

    /** The schemas of all records so far, by name. */
    Map<String, ObjectNode> named() {
        return schemas;
    }

    private static Stream<String> references(JsonNode node) {
        return node.findValuesAsString("$ref").stream()
                .filter(reference -> reference.startsWith(REFERENCE))
                .map(reference -> reference.substring(REFERENCE.length()));
    }

    private String register(Class<?> type) {
        SchemaName given = type.getAnnotation(SchemaName.class);
        String outer =
                type.isMemberClass() && !type.getPackageName().equals(API)
                        ? type.getNestHost().getSimpleName()
                        : "";
        String name = given == null ? outer + type.getSimpleName() : given.value();
        Class<?> other = records.put(name, type);
        if (other != null && !other.equals(type)) {
            throw new IllegalStateException(
                    "%s and %s are both '%s'; give one a @SchemaName".formatted(type, other, name));
        }
        return name;
    }

    /** The server rejects unknown fields in everything that a request can contain. */
    void close(JsonNode request) {
        close(request, new HashSet<>());
    }

    private void close(JsonNode request, Set<String> closed) {
        for (String name : references(request).filter(closed::add).toList()) {
            ObjectNode schema = define(name);
            (schema.has("oneOf") ? (ObjectNode) schema.at("/oneOf/1") : schema)
                    .put("additionalProperties", false);
            close(schema, closed);
        }
    }

    private ObjectNode define(String name) {
        ObjectNode known = schemas.get(name);
        if (known != null) {
            return known;
        }
        Class<?> type = Objects.requireNonNull(records.get(name));
        var comments = RecordComments.of(type);
        ObjectNode schema = JSON.createObjectNode().put("description", comments.summary());
        // before the components, which can refer to this record
        schemas.put(name, schema);
        ObjectNode object =
                acceptsString(type)
                        ? schema.putArray("oneOf").add(typed("string")).addObject()
                        : schema;
        ArrayNode required = object.put("type", "object").putArray("required");
        ObjectNode properties = object.putObject("properties");
        for (RecordComponent component : type.getRecordComponents()) {
            JsonProperty renamed = component.getAccessor().getAnnotation(JsonProperty.class);
            String field = renamed == null ? component.getName() : renamed.value();
            properties.set(field, property(component, comments));
            if (isRequired(component)) {
                required.add(field);
            }
        }
        if (required.isEmpty()) {
            object.remove("required");
        }
        return schema;
    }

    private static boolean acceptsString(Class<?> type) {
        return Stream.of(type.getDeclaredMethods())
                .map(method -> method.getAnnotation(JsonCreator.class))
                .anyMatch(creator ->
                        creator != null && creator.mode() == JsonCreator.Mode.DELEGATING);
    }

    private static boolean isRequired(RecordComponent component) {
        JsonInclude include = component.getAccessor().getAnnotation(JsonInclude.class);
        if (include != null) {
            return include.value() == JsonInclude.Include.ALWAYS;
        }
        // JsonBodies leaves it out when it is empty
        boolean isFix =
                component.getDeclaringRecord() == Violation.class
                        && component.getName().equals("fix");
        return !isFix
                && component.getType() != Optional.class
                && !component.getAnnotatedType().isAnnotationPresent(Nullable.class);
    }

    ObjectNode property(RecordComponent component, RecordComments comments) {
        Constraint constraint = component.getAnnotation(Constraint.class);
        ObjectNode schema = schema(component.getGenericType());
        if (constraint != null) {
            constrain(schema, constraint);
        }
        String description = comments.components().get(component.getName());
        if (description != null) {
            if (description.endsWith(", in Base64")) {
                schema.put("format", "byte");
            }
            schema.put("description", description);
        }
        return schema;
    }

    private void constrain(ObjectNode schema, Constraint constraint) {
        String type = schema.path("type").asString("");
        String bound =
                switch (type) {
                    case "string" -> "Length";
                    case "array" -> "Items";
                    default -> "imum";
                };
        if (constraint.min() != Constraint.NONE) {
            schema.put("min" + bound, constraint.min());
        }
        if (constraint.max() != Constraint.NONE) {
            schema.put("max" + bound, constraint.max());
        }
        if (!constraint.pattern().isEmpty()) {
            schema.put("pattern", constraint.pattern());
        }
        if (constraint.oneOf().length > 0) {
            (type.equals("array") ? (ObjectNode) schema.get("items") : schema)
                    .set("enum", JSON.valueToTree(constraint.oneOf()));
        }
        String value = constraint.byDefault();
        if (!value.isEmpty()) {
            schema.set(
                    "default",
                    type.equals("string") ? JSON.valueToTree(value) : JSON.readTree(value));
        }
        if (constraint.examples().length > 0) {
            schema.set("examples", JSON.valueToTree(constraint.examples()));
        }
        if (constraint.elements() != Record.class) {
            schema.set("items", schema(constraint.elements()));
        }
    }

    ObjectNode schema(Type type) {
        if (!(type instanceof ParameterizedType generic)) {
            return plain((Class<?>) type);
        }
        Class<?> raw = (Class<?>) generic.getRawType();
        ObjectNode content = schema(List.of(generic.getActualTypeArguments()).getLast());
        if (raw == Optional.class) {
            return content;
        } else if (raw == Map.class) {
            // Without this keyword, openapi-typescript makes it an object that takes no member.
            return typed("object").set("additionalProperties", content);
        } else if (Collection.class.isAssignableFrom(raw)) {
            return typed("array").set("items", content);
        }
        throw new IllegalStateException("There is no JSON Schema for " + type);
    }

    private ObjectNode plain(Class<?> type) {
        if (type.isRecord()) {
            String name = register(type);
            define(name);
            return JSON.createObjectNode().put("$ref", REFERENCE + name);
        } else if (type.isEnum()) {
            return typed("string").set("enum", JSON.valueToTree(type.getEnumConstants()));
        } else if (type == Instant.class) {
            return typed("string").put("format", "date-time");
        }
        return switch (type.getSimpleName()) {
            case "String" -> typed("string");
            case "int", "long", "Integer", "Long" -> typed("integer");
            case "double", "Double" -> typed("number");
            case "boolean", "Boolean" -> typed("boolean");
            case "Object" -> JSON.createObjectNode();
            case "Object[]" -> typed("array");
            case "byte[]" -> typed("string").put("contentMediaType", Endpoint.BYTES);
            default -> throw new IllegalStateException("There is no JSON Schema for " + type);
        };
    }

    private static ObjectNode typed(String type) {
        return JSON.createObjectNode().put("type", type);
    }
}
