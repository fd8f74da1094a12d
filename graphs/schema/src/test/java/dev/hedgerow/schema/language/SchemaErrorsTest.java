package dev.hedgerow.schema.language;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Schemas;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The errors of invalid schemas. */
class SchemaErrorsTest {
    private static List<Violation> violations(String text) {
        var refusal =
                catchThrowableOfType(HedgerowException.class, () -> Schemas.parse("bad.pg", text));
        assertThat(refusal).as(text).isNotNull();
        assertThat(refusal.failure()).isEqualTo(Failure.SCHEMA_INVALID);
        return refusal.violations();
    }

    @ParameterizedTest
    @MethodSource("badSchemas")
    void badSchemaIsReportedWithTheFix(String text, List<String> expected) {
        assertThat(violations(text)).extracting(Violation::toString).isEqualTo(expected);
    }

    /** Types with one rule each; {@code #} in the pattern is the number of the type. */
    private static String checks(int types, String pattern) {
        return IntStream.range(0, types)
                .mapToObj(i ->
                        "node T# { p: String @check(\"%s\") }\n"
                                .formatted(pattern)
                                .replace("#", String.valueOf(i)))
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @ValueSource(strings = {"a{999}b{999}c{999}d{999}e{#}", "\\\\p{L}#"})
    void patternsOfAllTypesShareOneLimit(String pattern) {
        assertThat(violations(checks(300, pattern)))
                .singleElement()
                .asString()
                .contains("the patterns of the schema are too large");
    }

    @Test
    void usualAndRepeatedPatternsFitTheLimit() {
        Schemas.parse("many.pg", checks(300, "^[A-Z]{2}-[0-9]+#$"));
        Schemas.parse("same.pg", checks(1_000, "^\\\\p{L}.{1,255}$"));
    }

    /** Pairs from a file: a line with a schema, and indented lines with the reported errors. */
    static List<Arguments> badSchemas() throws IOException {
        var pairs = new ArrayList<Arguments>();
        var expected = new ArrayList<String>();
        try (var in = SchemaErrorsTest.class.getResourceAsStream("bad-schemas.txt")) {
            var text = new String(requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
            for (String line : text.lines().toList().reversed()) {
                if (line.startsWith("    ")) {
                    expected.addFirst(line.strip());
                } else {
                    pairs.add(Arguments.of(line, List.copyOf(expected)));
                    expected.clear();
                }
            }
        }
        return pairs.reversed();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "Int I64",
                "Integer I64",
                "Float F64",
                "DOUBLE F64",
                "Text String",
                "Boolean Bool",
                "Timestamp DateTime",
                "Money Decimal(12,2)"
            })
    void typeOfAnotherLanguageNamesTheOneOfThis(String written, String meant) {
        assertThat(violations("node A { a: %s }".formatted(written)))
                .extracting(Violation::fix)
                .containsExactly("did you mean `%s`?".formatted(meant));
        assertThat(Schemas.parse("a.pg", "node A { a: %s }".formatted(meant)).nodes()).hasSize(1);
    }

    @Test
    void everyErrorOfAFileIsReportedInItsOrder() {
        assertThat(
                        violations(
                                """
                                node Person {
                                  name: Strin
                                  age: I32 @range(aeg, 0..1)
                                  age: I64
                                  @unique(name)
                                  9: I32
                                }
                                edge Knows: Person -> Persn
                                noed Company {
                                  x: String
                                }
                                node City { mayor: Person null: String
                                """))
                .extracting(Violation::toString)
                .containsExactly(
                        "bad.pg:2:9: unknown type `Strin` (did you mean `String`?)",
                        "bad.pg:3:19: unknown property `aeg` (did you mean `age`?)",
                        "bad.pg:4:3: the property `age` is already declared in line 3 (choose another"
                                + " name)",
                        "bad.pg:6:3: expected a property, a rule or `}`, found `9`",
                        "bad.pg:8:23: unknown node type `Persn` (did you mean `Person`?)",
                        "bad.pg:9:1: expected `interface`, `node` or `edge`, found `noed` (did you"
                                + " mean `node`?)",
                        "bad.pg:12:11: the body of `City` is not closed (add `}`)",
                        "bad.pg:12:20: unknown type `Person` (the types are String, Bool, I32,"
                                + " I64, U32, U64, F32, F64, Date, DateTime, Uuid, Json, Blob,"
                                + " Decimal, Vector, enum)",
                        "bad.pg:12:27: `null` is a keyword of the schema language (write it in backticks)");
    }

    @Test
    void fileOfOneMebibyteIsReadAndNoLargerOne() {
        String small = "node A {}";
        String padded = small + " ".repeat((1 << 20) - small.length());
        assertThat(Schemas.parse("large.pg", padded).nodes()).hasSize(1);
        assertThat(violations(padded + " ").getFirst().problem()).contains("1,048,576 bytes");
    }

    @Test
    void schemaHasAtMostAThousandTypes() {
        var text = new StringBuilder();
        for (int i = 0; i < 1_000; i++) {
            text.append("node T").append(i).append(" {}\n");
        }
        assertThat(Schemas.parse("many.pg", text.toString()).nodes()).hasSize(1_000);
        assertThat(violations(text + "node Last {}"))
                .extracting(Violation::toString)
                .containsExactly("bad.pg:1001:6: a schema must have at most 1,000 types");
    }

    @Test
    void typeHasAtMostFiveHundredProperties() {
        var text = new StringBuilder("node T {\n");
        for (int i = 0; i < 500; i++) {
            text.append("p").append(i).append(": I32\n");
        }
        assertThat(Schemas.parse("many.pg", text + "}").node(1).properties()).hasSize(500);
        assertThat(violations(text + "last: I32 }"))
                .extracting(Violation::toString)
                .containsExactly("bad.pg:1:6: a type must have at most 500 properties");
    }

    @Test
    void hundredErrorsAreReportedAtMost() {
        assertThat(violations("node A { ; }\n".repeat(500))).hasSize(100);
    }

    @Test
    void oversizedEntriesAreRefused() {
        var text = new StringBuilder("interface I {");
        for (int i = 0; i < 80; i++) {
            text.append("p%d: I32 @description(\"%s\")\n".formatted(i, "x".repeat(900)));
        }
        text.append('}');
        for (int i = 0; i < 20; i++) {
            text.append("node N").append(i).append(" implements I {}\n");
        }
        assertThat(violations(text.toString()).getFirst().problem())
                .contains("the expanded schema must have at most 1,000,000 bytes");
    }

    @ParameterizedTest
    @CsvSource({"64,true", "65,false"})
    void namesHaveAtMostSixtyFourCharacters(int length, boolean good) {
        String name = "x".repeat(length - 1);
        String text = "node X%s { x%s: enum(x%s) }".formatted(name, name, name);
        if (good) {
            assertThat(Schemas.parse("names.pg", text).nodes()).hasSize(1);
        } else {
            assertThat(violations(text)).hasSize(3);
        }
    }
}
