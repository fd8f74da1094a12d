package dev.hedgerow.server.openapi;

import static java.util.stream.Collectors.joining;

import dev.hedgerow.harness.GeneratedFile;
import dev.hedgerow.harness.Repository;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The committed schemas and TypeScript types equal those generated from the records of api. */
final class GeneratedFilesTest {
    private static final String COMMAND = "./hedgerow test server GeneratedFilesTest -Dgenerate";
    private static final String SCHEMAS = "\n  schemas:\n";
    private static final YAMLMapper YAML = new YAMLMapper();

    private static final String OPENAPI =
            "node/server/src/main/resources/dev/hedgerow/server/openapi/openapi.yaml";

    @Test
    void openapiSchemasMatchTheRecords() throws Exception {
        GeneratedFile.assertCurrent(OPENAPI, document());
    }

    @Test
    void typeScriptTypesMatchTheSchemas() throws Exception {
        GeneratedFile.assertCurrent(
                "node/console/src/main/typescript/base/api.ts",
                TypeScriptTypes.of(YAML.readTree(document())));
    }

    /** The handwritten part of the document, followed by the generated schemas. */
    private String document() throws IOException, ClassNotFoundException {
        String committed = Files.readString(Repository.file(OPENAPI));
        String handwritten = committed.substring(0, committed.indexOf(SCHEMAS) + SCHEMAS.length());
        var text = new StringBuilder(handwritten);
        text.append("    # Generated from the records in node/api: %s\n".formatted(COMMAND));
        RecordSchemas.of(YAML.readTree(handwritten))
                .forEach((name, schema) ->
                        text.append("    %s:\n%s".formatted(name, block(schema))));
        return text.toString();
    }

    /** Block style down to the properties, so that each property is one line of a diff. */
    private static String block(JsonNode schema) {
        var text = new StringBuilder();
        for (var keyword : schema.properties()) {
            if (keyword.getKey().equals("properties")) {
                text.append("      properties:\n");
                keyword.getValue()
                        .forEachEntry((name, property) ->
                                text.append("        %s\n".formatted(entry(name, property))));
            } else {
                text.append("      %s\n".formatted(entry(keyword.getKey(), keyword.getValue())));
            }
        }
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
            return node.valueStream()
                    .map(GeneratedFilesTest::flow)
                    .collect(joining(", ", "[", "]"));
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
}
