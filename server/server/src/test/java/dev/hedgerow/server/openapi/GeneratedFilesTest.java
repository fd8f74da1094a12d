package dev.hedgerow.server.openapi;

import dev.hedgerow.harness.GeneratedFile;
import dev.hedgerow.harness.Repository;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * The committed OpenAPI document, TypeScript types and Python models equal those generated from
 * api.
 */
final class GeneratedFilesTest {

    private static final YAMLMapper YAML = new YAMLMapper();

    private static final String OPENAPI =
            "server/server/src/main/resources/dev/hedgerow/server/openapi/openapi.yaml";

    @Test
    void openapiDocumentMatchesTheEndpoints() throws Exception {
        GeneratedFile.assertCurrent(OPENAPI, OpenapiDocument.text());
    }

    @Test
    void pythonModelsMatchTheSchemas() throws Exception {
        GeneratedFile.assertCurrent(
                "clients/python/src/hedgerow/models.py",
                PythonModels.of(
                        YAML.readTree(OpenapiDocument.text()),
                        Files.readString(Repository.file("clients/python/models.txt"))));
    }

    @Test
    void typeScriptTypesMatchTheSchemas() throws Exception {
        GeneratedFile.assertCurrent(
                "clients/typescript/src/api.ts",
                TypeScriptTypes.of(YAML.readTree(OpenapiDocument.text())));
    }
}
