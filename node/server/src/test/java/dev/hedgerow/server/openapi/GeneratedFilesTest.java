package dev.hedgerow.server.openapi;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The committed schemas and TypeScript types equal those generated from the records of api. */
final class GeneratedFilesTest {
    private static final String COMMAND =
            "HEDGEROW_GENERATE=1 ./hedgerow test server GeneratedFilesTest";
    private static final String SCHEMAS = "\n  schemas:\n";
    private static final YAMLMapper YAML = new YAMLMapper();

    private final Path openapi =
            Repository.file(
                    "node/server/src/main/resources/dev/hedgerow/server/openapi/openapi.yaml");

    @Test
    void openapiSchemasMatchTheRecords() throws Exception {
        assertCurrent(openapi, document());
    }

    @Test
    void typeScriptTypesMatchTheSchemas() throws Exception {
        assertCurrent(
                Repository.file("node/console/src/main/typescript/base/api.ts"),
                TypeScriptTypes.of(YAML.readTree(document())));
    }

    private static void assertCurrent(Path file, String generated) throws IOException {
        if (System.getenv("HEDGEROW_GENERATE") != null) {
            Files.writeString(file, generated);
        }
        assertThat(file)
                .as("%s is out of date; run: %s", file.getFileName(), COMMAND)
                .hasContent(generated);
    }

    /** The handwritten part of the document, followed by the generated schemas. */
    private String document() throws IOException, ClassNotFoundException {
        String committed = Files.readString(openapi);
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
