package dev.hedgerow.server.openapi;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.Endpoints;
import dev.hedgerow.api.RequestFormat;
import dev.hedgerow.harness.GeneratedFile;
import dev.hedgerow.harness.Repository;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.util.TreeSet;
import java.util.stream.Stream;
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

    /** The help of the commands that only call an endpoint. */
    @Test
    void helpOfArgumentsMatchesTheRequestRecords() throws Exception {
        var lines = new TreeSet<String>();
        for (Endpoint<?, ?> endpoint : Endpoints.all()) {
            for (RequestFormat.Part part : new RequestFormat<>(endpoint).parts()) {
                (part.location() == RequestFormat.Location.BODY
                                ? Stream.of(part.type().getRecordComponents())
                                : part.component().stream())
                        .flatMap(GeneratedFilesTest::help)
                        .forEach(lines::add);
            }
        }
        GeneratedFile.assertCurrent(
                "clients/cli/src/main/resources/dev/hedgerow/cli/session/arguments.properties",
                "# Generated from the Javadoc of features/api by GeneratedFilesTest.\n"
                        + String.join("", lines));
    }

    private static Stream<String> help(RecordComponent component) {
        Class<?> owner = component.getDeclaringRecord();
        return Stream.ofNullable(RecordComments.of(owner).components().get(component.getName()))
                .map(text -> text.replace("`", "").replace("\\", "\\\\"))
                .map(text -> "%s.%s=%s\n".formatted(owner.getName(), component.getName(), text));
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
                "server/console/src/main/typescript/base/api.ts",
                TypeScriptTypes.of(YAML.readTree(OpenapiDocument.text())));
    }
}
