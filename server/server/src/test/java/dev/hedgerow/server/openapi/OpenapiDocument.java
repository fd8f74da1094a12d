package dev.hedgerow.server.openapi;

import static java.util.stream.Collectors.joining;

import dev.hedgerow.api.ClusterEndpoints;
import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.Endpoints;
import dev.hedgerow.api.ImportEndpoints;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Problem;
import dev.hedgerow.api.RequestFormat;
import dev.hedgerow.api.RequestFormat.Location;
import dev.hedgerow.api.RequestFormat.Part;
import dev.hedgerow.api.schema.Preview;
import dev.hedgerow.cluster.JoinAnswer;
import dev.hedgerow.cluster.JoinRequest;
import dev.hedgerow.uploads.ImportProposal;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Generates the OpenAPI document from the endpoints, their records and their Javadoc. */
final class OpenapiDocument {

    private static final YAMLMapper YAML = new YAMLMapper();
    private static final Pattern PATH_PARAMETER = Pattern.compile("\\{(\\w+)}");

    private static final String PROGRESS =
            "With `Accept: text/event-stream` the response is a stream of `progress` events. The last event has the result (`written`) or is a `problem`.";

    /** Bodies that are records of modules which cannot use {@code api} or be used by it. */
    private static final Map<Endpoint<?, ?>, Class<?>> FOREIGN_REQUESTS =
            Map.of(ClusterEndpoints.JOIN_CLUSTER, JoinRequest.class);

    private static final Map<Endpoint<?, ?>, Class<?>> FOREIGN_RESPONSES =
            Map.of(
                    ClusterEndpoints.JOIN_CLUSTER,
                    JoinAnswer.class,
                    ImportEndpoints.PROPOSE_IMPORT,
                    ImportProposal.class);

    private final RecordSchemas schemas = new RecordSchemas();

    private OpenapiDocument() {}

    static String text() {
        return new OpenapiDocument().print();
    }

    private String print() {
        var tags = new StringBuilder();
        var paths = new LinkedHashMap<String, StringBuilder>();
        for (Class<?> group : Endpoints.GROUPS) {
            String tag = group.getSimpleName().replace("Endpoints", "");
            tags.append(
                    "  - {name: %s, description: %s}\n"
                            .formatted(tag, scalar(RecordComments.of(group).summary())));
            Endpoints.of(group)
                    .forEach((name, endpoint) -> {
                        ObjectNode operation = YAML.createObjectNode();
                        operation.putArray("tags").add(tag);
                        operation.put("operationId", camelCase(name));
                        if (isPreview(group, name)) {
                            operation.put("x-stability", "preview");
                        }
                        describe(operation, endpoint, RecordComments.of(group, name).summary());
                        paths.computeIfAbsent(
                                        endpoint.path(),
                                        path -> new StringBuilder("  %s:\n".formatted(path)))
                                .append(
                                        "    %s:\n%s"
                                                .formatted(
                                                        endpoint.method().toLowerCase(Locale.ROOT),
                                                        block(operation)));
                    });
        }
        String problem = flow(schemas.schema(Problem.class));
        var named = new StringBuilder();
        schemas.named()
                .forEach((name, schema) ->
                        named.append("    %s:\n%s".formatted(name, block(schema))));
        return frame().formatted(
                        scalar(RecordComments.of(Endpoints.class).summary()),
                        tags,
                        String.join("", paths.values()),
                        problem,
                        named);
    }

    /** The parts that no endpoint gives, with gaps for the others. */
    private static String frame() {
        return """
        openapi: 3.1.0
        # Generated from features/api: ./hedgerow test server GeneratedFilesTest -Dgenerate
        info:
          title: Hedgerow
          version: "1"
          summary: Typed, versioned property graphs with Cypher.
          description: %s
          license: {name: Apache-2.0, identifier: Apache-2.0}
        servers:
          - url: http://127.0.0.1:7420
        security:
          - token: []
        tags:
        %s
        paths:
        %s
        components:
          securitySchemes:
            token: {type: http, scheme: bearer, description: The administrator's token is in the file `token` of the data directory.}
          parameters:
            idempotencyKey: {name: Idempotency-Key, in: header, description: "Chosen by the client, different for each write", schema: {type: string, minLength: 1, maxLength: 128}}
          responses:
            problem: {description: The error, content: {application/problem+json: {schema: %s}}}
          schemas:
        %s\
        """;
    }

    private static String camelCase(String constant) {
        return Pattern.compile("_(.)")
                .matcher(constant.toLowerCase(Locale.ROOT))
                .replaceAll(match -> match.group(1).toUpperCase(Locale.ROOT));
    }

    private void describe(ObjectNode operation, Endpoint<?, ?> endpoint, String description) {
        if (!description.isEmpty()) {
            operation.put("description", description);
        }
        if (!endpoint.needsToken()) {
            operation.putArray("security");
        }
        List<Part> parts = new RequestFormat<>(endpoint).parts();
        ArrayNode parameters = parameters(endpoint, parts);
        if (!parameters.isEmpty()) {
            operation.set("parameters", parameters);
        }
        for (Part part : parts) {
            if (part.location() == Location.BODY) {
                body(
                        operation,
                        !part.isOptional(),
                        content(
                                List.of(new Endpoint.Content(Endpoint.JSON, part.type())),
                                Object.class));
            }
        }
        if (!endpoint.uploads().isEmpty()) {
            body(
                    operation,
                    true,
                    content(
                            endpoint.uploads(),
                            FOREIGN_REQUESTS.getOrDefault(endpoint, Object.class)));
        }
        responses(operation.putObject("responses"), endpoint);
    }

    private ArrayNode parameters(Endpoint<?, ?> endpoint, List<Part> parts) {
        ArrayNode parameters = YAML.createArrayNode();
        // the console reads its paths itself
        PATH_PARAMETER
                .matcher(endpoint.path())
                .results()
                .map(match -> match.group(1))
                .filter(name -> parts.stream().noneMatch(part -> part.name().equals(name)))
                .forEach(name ->
                        parameters
                                .addObject()
                                .put("name", name)
                                .put("in", "path")
                                .put("required", true)
                                .set("schema", schemas.schema(String.class)));
        parts.stream()
                .filter(part -> part.location() != Location.BODY)
                .map(this::parameter)
                .forEach(parameters::add);
        if (endpoint.effect() == Endpoint.Effect.KEYED_WRITE) {
            parameters.addObject().put("$ref", "#/components/parameters/idempotencyKey");
        }
        return parameters;
    }

    private ObjectNode parameter(Part part) {
        ObjectNode parameter =
                YAML.createObjectNode()
                        .put("name", part.name())
                        .put("in", part.location().name().toLowerCase(Locale.ROOT));
        if (!part.isOptional() && !part.type().isPrimitive()) {
            parameter.put("required", true);
        }
        RecordComponent component = part.component().orElseThrow();
        boolean isGraph = part.location() == Location.PATH && part.name().equals("graph");
        ObjectNode schema =
                schemas.property(
                        component,
                        RecordComments.of(
                                isGraph ? OfGraph.class : component.getDeclaringRecord()));
        if (schema.has("description")) {
            parameter.set("description", schema.remove("description"));
        }
        if (part.type() == boolean.class) {
            schema.put("default", false);
        }
        return parameter.set("schema", schema);
    }

    private void body(ObjectNode operation, boolean isRequired, ObjectNode content) {
        schemas.close(content);
        operation.putObject("requestBody").put("required", isRequired).set("content", content);
    }

    private void responses(ObjectNode responses, Endpoint<?, ?> endpoint) {
        boolean hasProgress =
                endpoint.responses().stream()
                        .anyMatch(each -> each.type() == Operation.Progress.class);
        ObjectNode content =
                content(
                        endpoint.responses(),
                        FOREIGN_RESPONSES.getOrDefault(endpoint, Object.class));
        for (int status : endpoint.statuses()) {
            String description =
                    switch (status) {
                        case 201 -> "Created";
                        case 202 -> "An operation does the work";
                        default -> hasProgress ? PROGRESS : "Success";
                    };
            responses
                    .putObject(Integer.toString(status))
                    .put("description", description)
                    .set("content", content);
        }
        responses.putObject("default").put("$ref", "#/components/responses/problem");
    }

    /**
     * @param foreign the type that {@code Object} stands for
     */
    private ObjectNode content(List<Endpoint.Content> kinds, Class<?> foreign) {
        ObjectNode content = YAML.createObjectNode();
        for (Endpoint.Content kind : kinds) {
            Class<?> type = kind.type() == Object.class ? foreign : kind.type();
            ObjectNode schema =
                    type == Object.class
                            ? YAML.createObjectNode().put("type", "object")
                            : schemas.schema(type);
            JsonNode other = content.path(kind.mediaType()).path("schema");
            ObjectNode entry = content.putObject(kind.mediaType());
            if (other.isMissingNode()) {
                entry.set("schema", schema);
            } else {
                entry.putObject("schema").putArray("oneOf").add(other).add(schema);
            }
        }
        return content;
    }

    /**
     * Block style down to the properties, parameters and responses, so that each is one line of a
     * diff.
     */
    private static String block(JsonNode object) {
        var text = new StringBuilder();
        object.forEachEntry((key, value) -> {
            switch (key) {
                case "properties", "responses" -> {
                    text.append("      %s:\n".formatted(key));
                    value.forEachEntry((name, each) ->
                            text.append("        %s\n".formatted(entry(name, each))));
                }
                case "parameters" -> {
                    text.append("      parameters:\n");
                    value.forEach(each -> text.append("        - %s\n".formatted(flow(each))));
                }
                default -> text.append("      %s\n".formatted(entry(key, value)));
            }
        });
        return text.toString();
    }

    private static String entry(String name, JsonNode value) {
        return scalar(name) + ": " + flow(value);
    }

    private static String flow(JsonNode node) {
        if (node.isObject()) {
            return node.propertyStream()
                    .map(each -> entry(each.getKey(), each.getValue()))
                    .collect(joining(", ", "{", "}"));
        } else if (node.isArray()) {
            return node.valueStream().map(OpenapiDocument::flow).collect(joining(", ", "[", "]"));
        }
        return node.isString() ? scalar(node.asString()) : node.toString();
    }

    /** Quotes all but single words, and the words that YAML 1.1 reads as booleans or null. */
    private static String scalar(String text) {
        boolean plain =
                text.matches("[$A-Za-z][\\w-]*")
                        && !text.matches("(?i)y|n|yes|no|on|off|true|false|null");
        return plain ? text : YAML.getNodeFactory().stringNode(text).toString();
    }

    private static boolean isPreview(Class<?> group, String constant) {
        return group.isAnnotationPresent(Preview.class)
                || Stream.of(group.getFields())
                        .anyMatch(each ->
                                each.getName().equals(constant)
                                        && each.isAnnotationPresent(Preview.class));
    }
}
