package dev.hedgerow.server.openapi;

import dev.hedgerow.harness.GeneratedFile;
import org.junit.jupiter.api.Test;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The committed OpenAPI document and TypeScript types equal those generated from api. */
final class GeneratedFilesTest {

    private static final YAMLMapper YAML = new YAMLMapper();

    private static final String OPENAPI =
            "node/server/src/main/resources/dev/hedgerow/server/openapi/openapi.yaml";

    @Test
    void openapiDocumentMatchesTheEndpoints() throws Exception {
        GeneratedFile.assertCurrent(OPENAPI, OpenapiDocument.text());
    }

    @Test
    void typeScriptTypesMatchTheSchemas() throws Exception {
        GeneratedFile.assertCurrent(
                "node/console/src/main/typescript/base/api.ts",
                TypeScriptTypes.of(YAML.readTree(OpenapiDocument.text())));
    }
}
