package dev.hedgerow.schema.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Repository;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Schemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The examples on the page about the schema language are valid. */
class SchemaLanguagePageTest {
    private static final Path PAGE = Repository.file("docs/reference/schema-language.md");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    /** The fenced blocks in the schema language. */
    static List<String> examples() throws IOException {
        return Pattern.compile("```pg\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(PAGE))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("examples")
    void exampleCompiles(String example) {
        assertThat(Schemas.parse("page.pg", example).nodes()).isNotEmpty();
    }

    @Test
    void pageHasExamples() throws IOException {
        assertThat(examples()).hasSizeGreaterThanOrEqualTo(4);
    }

    /** The first column of the table after a heading. */
    private static List<String> firstColumn(String heading) throws IOException {
        var codes = new ArrayList<String>();
        boolean inside = false;
        for (String line : Files.readAllLines(PAGE)) {
            inside = line.startsWith("## ") ? line.equals(heading) : inside;
            if (inside && line.startsWith("| `")) {
                CODE.matcher(line.split(" \\| ", 2)[0])
                        .results()
                        .forEach(code -> codes.add(code.group(1)));
            }
        }
        return codes;
    }

    static List<String> types() throws IOException {
        return firstColumn("## Types");
    }

    @ParameterizedTest
    @MethodSource("types")
    void typeCompiles(String type) {
        String some =
                type.replace("(p,s)", "(12,2)").replace("(n)", "(3)").replace("[T]", "[Date]");
        assertThat(Schemas.parse("page.pg", "node A { a: %s? }".formatted(some)).nodes())
                .hasSize(1);
    }

    static List<String> annotations() throws IOException {
        return firstColumn("## Annotations of properties");
    }

    /** Each annotation is accepted after a property of some type, or in the body. */
    @ParameterizedTest
    @MethodSource("annotations")
    void annotationCompiles(String annotation) {
        List<String> places =
                List.of("%s", "x: I32 %s", "x: String %s", "x: Vector(3) %s", "x: [String] %s");
        assertThat(places).anyMatch(place -> isAccepted(place.formatted(annotation)));
    }

    private static boolean isAccepted(String inBody) {
        try {
            String schema = "node A { a: String  b: String  text: String  %s }".formatted(inBody);
            return Schemas.parse("page.pg", schema).nodes().size() == 1;
        } catch (HedgerowException _) {
            return false;
        }
    }
}
