package dev.hedgerow.cypher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cypher.function.FunctionLibrary;
import dev.hedgerow.cypher.function.Signature;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.procedure.Procedures;
import dev.hedgerow.harness.GeneratedFile;
import java.io.IOException;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Generates the references of functions and procedures from their registries. */
final class ReferencePagesTest {
    private static final String GENERATED =
            "<!-- Generated from the code. './hedgerow test cypher ReferencePagesTest -Dgenerate' updates it. -->\n";

    @Test
    void functionReferenceIsCurrent() throws IOException {
        var page =
                new StringBuilder(
                        """
                        # Cypher functions

                        Every function that a [Cypher](cypher.md) query can call. Names are case-insensitive.

                        - `?` marks an optional parameter. `NUMBER` is `INTEGER`, `FLOAT` or `DECIMAL`. `TEMPORAL` is any date or time.
                        - Aggregates skip nulls and accept `DISTINCT`.
                        - Other functions return null if an argument is null, except those under [Nulls and types](#nulls-and-types).
                        - APOC's functions of lists, maps and types treat null as APOC does, mostly as an empty list or map.
                        """);
        FunctionLibrary.categories()
                .forEach((title, signatures) -> {
                    page.append("\n## ").append(title);
                    page.append("\n\n| function | description |\n|---|---|\n");
                    signatures.forEach(each -> page.append(row(each.text(), each.description())));
                });
        page.append("\n## Other names\n\n| name | function |\n|---|---|\n");
        new TreeMap<>(FunctionLibrary.ALIASES)
                .forEach((alias, name) -> page.append(row(alias, "`" + name + "`")));
        GeneratedFile.assertCurrent("docs/reference/functions.md", page + "\n" + GENERATED);
    }

    @Test
    void procedureReferenceIsCurrent() throws IOException {
        var page =
                new StringBuilder(
                        """
                        # Cypher procedures

                        Every procedure that a [Cypher](cypher.md) query can call, as in `CALL db.labels() YIELD label`.
                        Names are case-sensitive, and `?` marks an optional argument. An option that is not listed is an error.
                        A procedure runs within the deadline and memory of its query. One that writes makes its query a change.

                        | procedure | description |
                        |---|---|
                        """);
        for (Procedure procedure : Procedures.BUILT_IN) {
            page.append(row(procedure.signature(), procedure.description()));
        }
        GeneratedFile.assertCurrent("docs/reference/procedures.md", page + "\n" + GENERATED);
    }

    @Test
    void signatureGivesNameAndArity() {
        assertThat(new Signature("a.subString(x: STRING | LIST, n?: INTEGER): STRING", ""))
                .extracting(Signature::name, Signature::min, Signature::max)
                .containsExactly("a.substring", 1, 2);
        assertThat(new Signature("pi(): FLOAT", "").max()).isZero();
        assertThat(new Signature("first(value: ANY, ...): ANY", ""))
                .extracting(Signature::min, Signature::max)
                .containsExactly(1, 1_000);
    }

    private static String row(String signature, String description) {
        return "| `" + signature.replace("|", "\\|") + "` | " + description + " |\n";
    }
}
